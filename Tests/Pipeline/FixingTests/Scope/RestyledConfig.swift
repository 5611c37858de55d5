import FormatSupport
import Syntax
import TestSupport

/// Writes a YAML file again in a random style, with anchors, merge keys, flow collections, comments and empty keys.
struct RestyledConfig {
  indirect enum Node {
    case scalar(String)
    case list([Node])
    case mapping([(key: String, value: Node)])
    /// The one value that several keys share. Its first place has the anchor.
    case shared(Node)
    case empty

    init(_ node: DataNode) {
      switch node.kind {
      case .scalar: self = .scalar(node.flowText)
      case .sequence: self = .list(node.children.map(Node.init))
      case .mapping: self = .mapping(node.entries.map { ($0.flowText, Node($1)) })
      }
    }

    /// Returns the mapping with a value below some keys. A new key goes first or last.
    func setting(_ value: Node, at keys: ArraySlice<String>, _ random: inout SeededRandom) -> Node {
      guard let key = keys.first else { return value }
      var entries: [(key: String, value: Node)] =
        if case .mapping(let entries) = self { entries } else { [] }

      if !entries.contains(where: { $0.key == key }) {
        entries.insert((key, .empty), at: random.oneIn(2) ? 0 : entries.count)
      }
      for index in entries.indices where entries[index].key == key {
        entries[index].value = entries[index].value.setting(value, at: keys.dropFirst(), &random)
      }
      return .mapping(entries)
    }
  }

  var random: SeededRandom
  private var hasAnchor = false

  init(seed: UInt64) { random = SeededRandom(seed) }

  mutating func text(of documents: [Node]) -> String {
    let text = documents.map { block($0).joined(separator: "\n") + "\n" }.joined(separator: "---\n")
    return random.oneIn(3) ? text.replacing("\n", with: "\r\n") : text
  }

  private mutating func block(_ node: Node) -> [String] {
    switch node {
    case .mapping(let entries): entries.flatMap { lines(of: $0.value, after: "\($0.key):") }
    case .list(let items): items.flatMap { lines(of: $0, after: "-") }
    default: [flow(node)]
    }
  }

  private mutating func lines(of node: Node, after start: String) -> [String] {
    let comment = random.oneIn(4) ? "  # note" : ""
    switch node {
    case .empty: return [start + comment]
    case .shared(let value) where !hasAnchor:
      hasAnchor = true
      return lines(of: value, after: "\(start) &flags")
    case .shared(.mapping) where random.oneIn(2): return [start + comment, "  <<: *flags"]
    case .mapping(let entries) where !entries.isEmpty && !random.oneIn(6): break
    case .list(let items) where !items.isEmpty && !random.oneIn(4): break
    default: return ["\(start) \(flow(node))\(comment)"]
    }
    return [start + comment] + block(node).map { "  " + $0 }
  }

  private mutating func flow(_ node: Node) -> String {
    switch node {
    case .scalar(let text): return text
    case .empty: return "null"
    case .list(let items): return "[\(items.map { flow($0) }.joined(separator: ", "))]"
    case .mapping(let entries):
      return "{\(entries.map { "\($0.key): \(flow($0.value))" }.joined(separator: ", "))}"
    case .shared(let value):
      if hasAnchor { return "*flags" }
      hasAnchor = true
      return "&flags \(flow(value))"
    }
  }
}

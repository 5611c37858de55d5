package import Syntax

/// Adds, moves and removes machines in a haplan spec, preserving its list forms and formatting.
package struct SpecEditing {
  /// The lists of a spec.
  package enum List: Hashable, CaseIterable, Sendable {
    case nodes, members, balancers
  }

  /// A change to one machine. A failure domain is `nil` if it is unspecified.
  package enum Change {
    /// Moves the machine to a failure domain, or assigns its first one.
    case stand(String, from: String?, in: String)
    /// Adds a machine. For an etcd member, `node` is the control-plane node that it runs on.
    case add(String, to: String?, node: String?)
    case remove(String, from: String?)
  }

  private let spec: DataNode
  private let text: EditedText
  private let level: String

  /// Returns `nil` if the file has no spec at `anchor`.
  package init?(_ file: SourceFile, specAt anchor: Span, level: String?) {
    let roots = FormatInput(file).documents.documents.map(\.root)
    let specs = roots.filter { $0["kind"]?.text == ClusterSchema.kind }.compactMap { $0["spec"] }
    guard let spec = specs.first(where: { $0.span == anchor }) else { return nil }
    self.spec = spec
    text = EditedText(file)
    self.level = level ?? "zone"
  }

  /// Returns whether the spec lists the machines individually rather than by count.
  package func listsEachMachine(_ list: List) -> Bool {
    if case .items = form(of: list) { true } else { false }
  }

  /// Returns the edits for one list, or `nil` if its form cannot express the changes.
  package func edits(_ list: List, _ changes: [Change]) -> [TextEdit]? {
    guard !changes.isEmpty else { return [] }
    switch form(of: list) {
    case .items(let items): return edit(items, changes)
    case .zones(let zones): return level == "zone" ? countEdits(zones, changes) : nil
    case .count(let key, let value): return countEdits(key, value, changes)
    case nil: return nil
    }
  }

  // MARK: Forms

  private enum ListForm {
    case items(DataNode)
    case zones(DataNode)
    case count(key: DataNode, value: DataNode)
  }

  private func form(of list: List) -> ListForm? {
    let container: DataNode?
    let name: String
    switch list {
    case .nodes: (container, name) = (spec["controlPlane"], "nodes")
    case .members: (container, name) = (spec["etcd"], "members")
    case .balancers: (container, name) = (spec["loadBalancers"], "")
    }
    guard let container else { return nil }
    if container.kind == .sequence { return .items(container) }
    guard container.kind == .mapping else { return nil }
    let (items, zones, count) = (container[name], container["zones"], container.entry("count"))
    // Give up if the number is stated twice, because both would have to be kept in sync.
    guard [items, zones, count?.value].compactMap(\.self).count == 1 else { return nil }
    if let items, items.kind == .sequence, items.count > 0 { return .items(items) }
    if let zones, zones.kind == .mapping { return .zones(zones) }
    return count.map { .count(key: $0.key, value: $0.value) }
  }

  // MARK: Counts

  private func countEdits(_ zones: DataNode, _ changes: [Change]) -> [TextEdit]? {
    var counts: [(name: String, count: Int)] = zones.entries.map {
      ($0.key.text, $0.value.int() ?? 0)
    }
    func add(_ name: String?, _ count: Int) -> Bool {
      guard let name else { return false }
      if let index = counts.firstIndex(where: { $0.name == name }) {
        counts[index].count += count
      } else {
        counts.append((name, count))
      }
      return true
    }
    for change in changes {
      let isPlaced =
        switch change {
        case .stand(_, let from, let to): add(from, -1) && add(to, 1)
        case .add(_, let to, _): add(to, 1)
        case .remove(_, let from): add(from, -1)
        }
      guard isPlaced else { return nil }
    }
    guard counts.allSatisfy({ $0.count >= 0 }) else { return nil }
    if isFlow(zones) {
      return [TextEdit(zones.bodySpan, map(counts.filter { $0.count > 0 }))]
    }
    var edits: [TextEdit] = []
    let entries = Array(zones.entries)
    for (entry, new) in zip(entries, counts) where entry.value.int() != new.count {
      edits.append(
        new.count > 0
          ? TextEdit(entry.value.bodySpan, String(new.count))
          : text.removalOfLine(of: entry.key.span.union(entry.value.span).range))
    }
    guard let last = entries.last else { return nil }
    let further = counts.dropFirst(entries.count).map { "\(scalar($0.name)): \($0.count)" }
    return edits + lines(further, behind: last.key.span.union(last.value.span).range)
  }

  /// Updates `count: 3`, converting it to `zones: {a: 1, b: 1, c: 1}` if the changes assign zones.
  private func countEdits(_ key: DataNode, _ value: DataNode, _ changes: [Change]) -> [TextEdit]? {
    guard var total = value.int() else { return nil }
    var counts: [(name: String, count: Int)] = []
    for change in changes {
      var place: String?
      switch change {
      case .stand(_, _, let to): place = to
      case .add(_, let to, _): (place, total) = (to, total + 1)
      case .remove: total -= 1
      }
      guard let place else { continue }
      if let index = counts.firstIndex(where: { $0.name == place }) {
        counts[index].count += 1
      } else {
        counts.append((place, 1))
      }
    }
    if counts.isEmpty { return [TextEdit(value.bodySpan, String(total))] }
    guard level == "zone", counts.reduce(0, { $0 + $1.count }) == total else { return nil }
    let name = text.isJSON ? "\"zones\"" : "zones"
    return [TextEdit(key.span.union(value.span), "\(name): \(map(counts))")]
  }

  private func map(_ counts: [(name: String, count: Int)]) -> String {
    "{" + counts.map { "\(scalar($0.name)): \($0.count)" }.joined(separator: ", ") + "}"
  }

  // MARK: Entries

  private func edit(_ list: DataNode, _ changes: [Change]) -> [TextEdit]? {
    var edits: [TextEdit] = []
    var added: [String] = []
    func item(_ name: String) -> DataNode? {
      list.items.first { ($0.kind == .mapping ? $0["name"]?.text : $0.text) == name }
    }
    for change in changes {
      switch change {
      case .stand(let name, _, let domain):
        guard let item = item(name), let edit = stand(item, domain) else { return nil }
        edits.append(edit)
      case .remove(let name, _):
        guard let item = item(name) else { return nil }
        edits += remove(item)
      case .add(let name, let domain, let node):
        added.append(entry(name, domain, node, like: list.items.first { _ in true }))
      }
    }
    guard !added.isEmpty else { return edits }
    guard let last = list.item(list.count - 1) else { return nil }
    if isFlow(list) {
      return edits + text.addition(added.joined(separator: ", "), behind: last.span.range)
    }
    return edits + lines(added.map { "- \($0)" }, behind: last.span.range)
  }

  /// Returns a new entry, with `kind` and `vip` copied from an existing one.
  private func entry(
    _ name: String, _ domain: String?, _ node: String?, like other: DataNode?
  ) -> String {
    var parts = ["\(key("name")): \(scalar(name))"]
    if let node { parts.append("\(key("node")): \(scalar(node))") }
    for shared in ["kind", "vip"] {
      if let value = other?[shared], value.isNonEmptyScalar {
        parts.append("\(key(shared)): \(scalar(value.text))")
      }
    }
    if let domain { parts.append("\(key("domains")): \(domains(domain))") }
    return "{\(parts.joined(separator: ", "))}"
  }

  private func domains(_ domain: String) -> String { "{\(scalar(level)): \(scalar(domain))}" }

  private func stand(_ item: DataNode, _ domain: String) -> TextEdit? {
    guard item.kind == .mapping else {
      return TextEdit(
        item.bodySpan,
        "{\(key("name")): \(scalar(item.text)), \(key("domains")): \(domains(domain))}")
    }
    guard let old = item["domains"], old.kind == .mapping, old.count > 0 else {
      return item["domains"] == nil ? add("\(key("domains")): \(domains(domain))", to: item) : nil
    }
    if let place = old[level] { return TextEdit(place.bodySpan, scalar(domain)) }
    return add("\(scalar(level)): \(scalar(domain))", to: old)
  }

  private func add(_ entry: String, to mapping: DataNode) -> TextEdit? {
    guard let last = Array(mapping.entries).last, let first = Array(mapping.entries).first else {
      return nil
    }
    if isFlow(mapping) { return text.insertion(at: Int(last.value.span.end), ", \(entry)") }
    let indent = text.prefix(of: Int(first.key.span.start)).map {
      $0 == "\t" ? "\t" : " " as Character
    }
    return text.insertionOfLines([String(indent) + entry], below: Int(last.value.span.end))
  }

  private func remove(_ item: DataNode) -> [TextEdit] {
    let range = item.span.range
    guard text.prefix(of: range.lowerBound).filter({ !$0.isWhitespace }) == "-" else {
      return FlowRemoval(text: text, ranges: [range]).edits
    }
    return [text.removalOfLines(of: range)]
  }

  // MARK: Text

  /// Returns edits that insert lines after `last`, with the same indentation.
  private func lines(_ entries: [String], behind last: Range<Int>) -> [TextEdit] {
    guard !entries.isEmpty else { return [] }
    let indent = text.prefix(of: last.lowerBound).prefix { $0 == " " || $0 == "\t" }
    return [text.insertionOfLines(entries.map { indent + $0 }, below: last.upperBound)]
  }

  private func isFlow(_ node: DataNode) -> Bool {
    let first = text.bytes[safe: Int(node.bodySpan.start)]
    return first == UInt8(ascii: "{") || first == UInt8(ascii: "[")
  }

  private func key(_ name: String) -> String { text.isJSON ? "\"\(name)\"" : name }

  private func scalar(_ value: String) -> String {
    ScalarText.write(
      value, mustBeText: true, isFlow: true, quote: text.isJSON ? ScalarText.doubleQuote : nil)
  }
}

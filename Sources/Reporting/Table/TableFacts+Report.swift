internal import FaultTolerance
internal import Syntax

extension TableFacts {
  /// Returns the layout of a `table -o json` report from any release, and the facts of each cluster.
  static func all(inReport text: String) -> (layout: TableLayout, clusters: [TableFacts]) {
    let file = SourceFile(id: FileID(0), path: "", bytes: Array(text.utf8))
    let root = JSONParser.parse(file).documents.first?.root
    let layout = Self.text(root?["layout"]).flatMap { Int($0) }.map { TableLayout(number: $0) }
    let clusters: [TableFacts]? = root?["clusters"].map { $0.items.map { TableFacts(report: $0) } }
    return (layout ?? .first, clusters ?? [])
  }

  private init(report cluster: DataNode) {
    var lines = ["cluster \(Self.plain(Self.text(cluster["name"]) ?? ""))"]
    func etcd(_ key: String) -> String { Self.text(cluster["etcd"]?[key]) ?? "unknown" }
    let counts = ["members", "voters", "quorum"].map { "\($0) \(etcd($0))" }
    lines.append("etcd \(etcd("topology")) \(counts.joined(separator: " "))")
    for service in cluster["services"].map({ Array($0.items) }) ?? [] {
      var parts = ["\(service["name"]?.text ?? "") \(service["status"]?.text ?? "")"]
      parts += service["tolerance"].map { $0.items.compactMap(Self.row) } ?? []
      parts += Self.texts(service["singlePointsOfFailure"]).map { "stopped by \(Self.plain($0))" }
      if let share = Self.number(service["availability"]?["unavailability"]) {
        parts.append("unavailability \(share)")
      }
      lines.append(parts.joined(separator: ", "))
    }
    for timing in Timing.allCases {
      let found = cluster["timings"]?[timing.rawValue]
      guard let from = Self.number(found?["earliestSeconds"]),
        let to = Self.number(found?["latestSeconds"])
      else { continue }
      lines.append("\(timing.rawValue) \(from) to \(to)")
    }
    for gap in cluster["unknown"].map({ Array($0.items) }) ?? [] {
      let words = ["about", "fact"].map { gap[$0]?.text ?? "" }.joined(separator: " ")
      lines.append("unknown \(Self.plain(words))")
    }
    for result in cluster["requirements"].map({ Array($0.items) }) ?? [] {
      lines.append(
        Self.line(requirement: result["id"]?.text ?? "", status: result["status"]?.text ?? ""))
    }
    self.init(lines: lines)
  }

  private static func row(_ row: DataNode) -> String? {
    let name = plain(row["class"]?.text ?? "")
    guard let guaranteed = text(row["guaranteed"]) else { return "\(name) unknown" }
    let isBound = row["upperBound"]?.bool() == true
    guard !texts(row["weakestCut"]).isEmpty || isBound else { return nil }
    return "\(name) \(isBound ? "at most " : "")\(guaranteed) of \(row["total"]?.text ?? "")"
  }

  private static func texts(_ node: DataNode?) -> [String] { node?.items.map(\.text) ?? [] }

  private static func text(_ node: DataNode?) -> String? {
    node.flatMap { $0.kind == .scalar && !$0.isNull ? $0.text : nil }
  }

  private static func number(_ node: DataNode?) -> Double? { text(node).flatMap { Double($0) } }
}

internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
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

  /// Builds the same lines from a cluster in a JSON report as `init(_:)` does from an assessment.
  private init(report cluster: DataNode) {
    var lines = ["cluster \(Self.plain(Self.text(cluster["name"]) ?? ""))"]
    lines += cluster["parts"].map(Self.partsLines) ?? []
    func etcd(_ key: String) -> String { Self.text(cluster["etcd"]?[key]) ?? "unknown" }
    let counts = ["members", "voters", "quorum"].map { "\($0) \(etcd($0))" }
    lines.append("etcd \(etcd("topology")) \(counts.joined(separator: " "))")
    lines += Self.items(cluster["services"]).map(Self.serviceLine)
    lines += Self.items(cluster["services"]).flatMap(Self.replicaLines)

    for timing in Timing.allCases {
      let range = cluster["timings"]?[timing.rawValue]
      guard let from = Self.number(range?["earliestSeconds"]),
        let to = Self.number(range?["latestSeconds"])
      else { continue }
      lines.append("\(timing.rawValue) \(from) to \(to)")
    }

    for gap in Self.items(cluster["unknown"]) {
      let words = ["about", "fact"].map { gap[$0]?.text ?? "" }.joined(separator: " ")
      lines.append(Self.unknown + Self.plain(words))
    }

    for result in Self.items(cluster["requirements"]) {
      lines.append(
        Self.line(requirement: result["id"]?.text ?? "", status: result["status"]?.text ?? ""))
    }
    self.init(lines: lines)
  }

  /// Returns the line of the parts, and one for each VIP that it shows.
  private static func partsLines(_ node: DataNode) -> [String] {
    func count(_ node: DataNode?) -> Int { text(node).flatMap { Int($0) } ?? 0 }

    var parts = ClusterParts()
    parts.nodes = count(node["nodes"])
    parts.etcdMembers = count(node["etcdMembers"])
    parts.loadBalancers = count(node["loadBalancers"])
    parts.hasKubeVIP = node["kubeVIP"]?.bool() == true
    parts.vips = texts(node["vips"])
    for (level, value) in node["domains"]?.entries.map({ ($0.key, $0.value) }) ?? [] {
      parts.domains[level.text] = count(value)
    }
    return [line(for: parts)] + parts.vips.map { printed + plain("VIP \($0)") }
  }

  /// Returns a line such as `control-plane works, machine 1 of 3, stopped by zone:a`.
  private static func serviceLine(_ service: DataNode) -> String {
    var parts = ["\(service["name"]?.text ?? "") \(service["status"]?.text ?? "")"]
    parts += items(service["tolerance"]).compactMap(toleranceFact)
    parts += texts(service["singlePointsOfFailure"]).map { stoppedBy + plain($0) }
    if let share = number(service["availability"]?["unavailability"]) {
      parts.append("\(unavailability)\(share)")
    }
    return parts.joined(separator: ", ")
  }

  /// Returns lines such as `replicas api-server 3` for a control plane whose status is unknown.
  private static func replicaLines(_ service: DataNode) -> [String] {
    guard service["name"]?.text == Service.controlPlane.rawValue,
      service["status"]?.text == "unknown"
    else { return [] }

    return items(service["tolerance"]).compactMap {
      line(replicasOf: $0["class"]?.text ?? "", count: $0["total"]?.text ?? "")
    }
  }

  /// Returns a fact such as `machine 1 of 3`, or `nil` if that component type cannot cause an outage.
  private static func toleranceFact(_ row: DataNode) -> String? {
    let name = plain(row["class"]?.text ?? "")
    guard let guaranteed = text(row["guaranteed"]) else { return "\(name) unknown" }
    let isBound = row["upperBound"]?.bool() == true
    guard !texts(row["weakestCut"]).isEmpty || isBound else { return nil }
    return "\(name) \(isBound ? "at most " : "")\(guaranteed) of \(row["total"]?.text ?? "")"
  }

  private static func items(_ node: DataNode?) -> [DataNode] { node.map { Array($0.items) } ?? [] }

  private static func texts(_ node: DataNode?) -> [String] { node?.items.map(\.text) ?? [] }

  private static func text(_ node: DataNode?) -> String? {
    node.flatMap { $0.kind == .scalar && !$0.isNull ? $0.text : nil }
  }

  private static func number(_ node: DataNode?) -> Double? { text(node).flatMap { Double($0) } }
}

internal import ClusterModel
package import FaultTolerance

/// What clusters were built to survive, and what they survive now.
package struct StatusReport {
  /// Those that are told of: the changed ones where an earlier report is given.
  package let clusters: [Assessment]
  /// Whether something is down, or one failure more would stop what the design bears.
  package let isEndangered: Bool
  private let earlier: SavedStatus?
  private let missing: [String]

  package init(_ clusters: [Assessment], since earlier: SavedStatus? = nil) {
    self.earlier = earlier
    self.clusters =
      earlier.map { earlier in clusters.filter { !earlier.changes(to: $0).isEmpty } } ?? clusters
    isEndangered = clusters.contains { $0.isEndangered || $0.cluster.refusal != nil }
    missing = earlier?.missing(in: clusters) ?? []
  }

  /// Whether an earlier report said the same.
  package var isUnchanged: Bool { earlier != nil && clusters.isEmpty && missing.isEmpty }

  /// Two lines a cluster; of several, those that are well take one line together.
  package func text(_ theme: Theme) -> [UInt8] {
    func isWell(_ assessment: Assessment) -> Bool {
      assessment.presentSentence == nil && !assessment.isEndangered
    }
    let well = clusters.filter(isWell)
    let isMany = clusters.count > 1 && well.count > 1 && earlier == nil
    var lines: [String] = []
    for assessment in clusters where !(isMany && isWell(assessment)) {
      let name = theme.paint(Visible.text(assessment.cluster.name), .strong)
      lines.append("\(name): \(Visible.text(assessment.verdict))")
      lines.append("  now: \(Visible.text(Self.now(assessment)))")
      if let changes = earlier?.changes(to: assessment) {
        lines.append("  changed: \(Visible.text(changes.joined(separator: "; ")))")
      }
    }
    lines += missing.map { "\(Visible.text($0)): no longer in the input" }
    if isMany {
      let names = well.map { Visible.text($0.cluster.name) }.joined(separator: ", ")
      lines.append(
        "\(names): \(well.allSatisfy { $0.now != nil } ? "everything is up" : "nothing is known to be down")"
      )
    }
    return Array(lines.map { $0 + "\n" }.joined().utf8)
  }

  private static func now(_ assessment: Assessment) -> String {
    if assessment.now != nil, case .down(let service) = assessment.margin {
      return assessment.presentSentence ?? "nothing has failed, but \(Wording.stopped(service))"
    }
    let lost = assessment.cluster.etcd.members.filter { !$0.isThere && !$0.isLearner }.map(\.name)
    return assessment.presentSentence
      ?? (assessment.now == nil
        ? "the input does not show what is running"
        : lost.isEmpty
          ? "everything is up"
          : "etcd still counts \(Wording.listed(lost)), which \(lost.count == 1 ? "is" : "are") not running")
  }

  /// What the report says as JSON, in the shape of `schema status-report`.
  package static var form: JSONForm<StatusReport> {
    .report("The output of haplan status -o json.") {
      $0.key("clusters", .list(of: cluster), "The clusters.") { $0.clusters }
    }
  }

  private static var cluster: JSONForm<Assessment> {
    .object("A cluster.") {
      $0.key("name", .text, "The cluster name.") { $0.cluster.name }
      $0.key("verdict", .text, "The failures it survives when everything is up.") { $0.verdict }
      $0.key("conditions", .conditions) { $0.cluster.conditions }
      $0.key("etcd", .etcd) { EtcdFacts($0.cluster) }
      $0.optional("now", .present) { $0.now }
    }
  }

  // MARK: Metrics

  /// Gauges for a textfile collector.
  package var metrics: [UInt8] {
    var up: [String] = []
    var left: [String] = []
    var going: [String] = []
    for assessment in clusters {
      let present = assessment.now ?? assessment
      let cluster = "cluster=\"\(Self.label(assessment.cluster.name))\""
      for service in Service.allCases {
        let status = present.status(of: service)
        let labels = "\(cluster),service=\"\(service.rawValue)\""
        if status.reason == nil {
          up.append("haplan_service_up{\(labels)} \(status == .works ? 1 : 0)")
        }
        for row in present.tolerance(of: service) {
          guard let figures = row.figures else { continue }
          let name = Self.label(row.failureClass.name)
          left.append("haplan_failures_left{\(labels),class=\"\(name)\"} \(figures.guaranteed)")
        }
      }
      for node in present.elements(of: .node) {
        guard let answer = present.mayGoDown([node.name]).isYes else { continue }
        let name = Self.label(node.name)
        going.append("haplan_node_may_go{\(cluster),node=\"\(name)\"} \(answer ? 1 : 0)")
      }
    }
    let groups = [
      ("haplan_service_up", "Whether a control-plane service is up.", up),
      ("haplan_failures_left", "Number of additional failures that the service survives.", left),
      ("haplan_node_may_go", "Whether it is safe to take the node down now.", going),
    ]
    return Array(
      groups.filter { !$0.2.isEmpty }.map { name, help, lines in
        "# HELP \(name) \(help)\n# TYPE \(name) gauge\n" + lines.map { $0 + "\n" }.joined()
      }.joined().utf8)
  }

  private static func label(_ text: String) -> String {
    Visible.text(text).replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
  }
}

extension DrainAnswer {
  /// `nil` where it is not known.
  var isYes: Bool? {
    switch self {
    case .yes: true
    case .no, .leavesLess, .isDown: false
    case .unknown: nil
    }
  }
}

extension JSONForm<Assessment> {
  /// What is there at the moment.
  static var present: Self {
    .object("The current state: failed components and the remaining fault tolerance.") {
      $0.key(
        "gone",
        .list(
          of: .object("A machine or component that is down or cordoned.") {
            $0.key("name", .text, "Its type and name, such as node:m1.") { (outage: Outage) in
              outage.identifier
            }
            $0.key("why", .text, "The evidence.") { (outage: Outage) in outage.reason }
          }), "The machines and components that are down or cordoned."
      ) { $0.cluster.stated.outages ?? [] }
      $0.key("verdict", .text, "The failures that the cluster survives now.") { $0.verdict }
      $0.key("services", TableJSON.services, "The control-plane services.") { $0 }
    }
  }
}

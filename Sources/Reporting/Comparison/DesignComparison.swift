internal import ClusterModel
package import FaultTolerance
internal import Syntax

/// A table with one column for each design, independent of the output format.
package struct DesignComparison {
  /// One figure of every design.
  struct Row {
    /// Identifies the figure regardless of wording, such as `tolerance/zone`.
    let id: String
    let group: Group
    let title: String
    /// The value of each design; `nil` if the figure does not apply to it.
    var values: [String?]

    var differs: Bool { Set(values).count > 1 }
    var cells: [String] { values.map { $0 ?? "–" } }
  }

  /// The sections of the table. The raw value is the heading.
  enum Group: String, CaseIterable {
    case size = "Size"
    case tolerance = "Can lose"
    case failover = "Failover"
    case result = "Result"
    case requirements = "Requirements"
  }

  let names: [String]
  private(set) var rows: [Row] = []
  /// The assumptions and unknowns behind the figures, each with the designs that it applies to.
  private(set) var notes: [String] = []

  /// The rows by section, without empty sections.
  var groups: [(title: String, rows: [Row])] {
    Group.allCases.map { group in (group.rawValue, rows.filter { $0.group == group }) }.filter {
      !$0.1.isEmpty
    }
  }

  /// `costs` has the cost of each design, if they were planned.
  package init(_ designs: [(name: String, assessment: Assessment)], costs: [String] = []) {
    names = designs.map(\.name)
    var caveats: [(text: String, design: String)] = []
    for (column, design) in designs.enumerated() {
      let figures = DesignFigures(design.assessment)
      for figure in figures.all {
        let index = rows.firstIndex { $0.id == figure.id } ?? rows.count
        if index == rows.count {
          rows.append(
            Row(
              id: figure.id, group: figure.group, title: figure.title,
              values: names.map { _ in nil }))
        }
        rows[index].values[column] = figure.value
      }
      caveats += figures.caveats.map { ($0, design.name) }
    }
    if !costs.isEmpty { rows.append(Row(id: "cost", group: .result, title: "cost", values: costs)) }
    // A plan states its own assumptions.
    notes = (costs.isEmpty ? caveats : []).map(\.text).uniqued.map { text in
      let owners = caveats.filter { $0.text == text }.map(\.design)
      return text + (owners.count == names.count ? "" : " (\(Words.listed(owners)))") + "."
    }
  }

  /// Compares the clusters of several paths. Those with the same name go by their paths.
  package init(_ reports: [(path: String, table: TableReport)]) {
    let names = reports.flatMap(\.table.clusters).map(\.cluster.name)
    self.init(
      reports.flatMap { path, table in
        table.clusters.map { assessment in
          let name = assessment.cluster.name
          let place = table.clusters.count == 1 ? path : "\(path): \(name)"
          return (name: names.count { $0 == name } == 1 ? name : place, assessment: assessment)
        }
      })
  }
}

/// The column of one design, from the figures of `diff` and of its own table.
private struct DesignFigures {
  private(set) var all:
    [(id: String, group: DesignComparison.Group, title: String, value: String)] = []
  private(set) var caveats: [String] = []

  init(_ described: Assessment) {
    let assessment = described.typicalTopology?.assessment ?? described
    let figures = ClusterFigures.figures(of: assessment, besides: nil)
    addSize(assessment)
    addTolerance(assessment, figures)
    for row in assessment.isPartial ? [] : ComponentTable(assessment).rows {
      guard let failover = row.failover else { continue }
      all.append(
        (
          "failover/\(row.failureClass.name)", .failover, Words.noun(of: row.failureClass),
          failover
        ))
    }
    let isDown = assessment.status(of: .controlPlane) == .down
    let outage =
      ComponentTable.smallestOutage(assessment)?.map(Words.spoken).joined(separator: " + ")
      ?? "unknown"
    all.append(("smallestOutage", .result, "smallest outage", isDown ? "already down" : outage))
    if let (percentage, downtime) = described.availabilityWords {
      all += [
        ("availability", .result, "API availability", percentage),
        ("downtime", .result, "downtime", downtime),
      ]
    }
    for result in RequirementResult.all(of: described) {
      all.append(
        ("requirement/\(result.id)", .requirements, result.text, result.status.word))
    }
    let summary = described.summaryWithoutFix
    if !summary.errors.isEmpty {
      all.append(("errors", .result, "config errors", "\(summary.errors.count)"))
    }
    caveats =
      (described.typicalTopology.map { ["Evaluated \($0.words)"] } ?? [])
      + summary.caveatLines.map { "\($0.label): \($0.text)" }
    if assessment.timelineEvents.contains(where: \.needsBalancerConfig) {
      caveats.append(ReviewFacts.unknownTimeCaveat.sentenceCased)
    }
    if assessment.elements(of: .loadBalancer).isEmpty,
      assessment.cluster.balancers.contains(where: { $0.kind != .nodeLocal })
    {
      caveats.append("Assumed: the managed load balancer stays up")
    }
    if assessment.cluster.spansSites { caveats.append("Latency between sites is not modeled") }
  }

  private mutating func addSize(_ assessment: Assessment) {
    let cluster = assessment.cluster
    let etcd = EtcdFacts(cluster)
    let bound = cluster.isControlPlaneComplete ? "" : "at least "
    all += [
      ("machines", .size, "machines", "\(bound)\(assessment.elements(of: .machine).count)"),
      (
        "nodes", .size, "control-plane nodes",
        "\(bound)\(cluster.nodes.indices.count(where: cluster.isControlPlaneNode))"
      ),
    ]
    guard cluster.datastoreName == nil else { return }
    all += [
      (
        "members", .size, "etcd members (quorum)",
        etcd.voters.map { "\($0) (\(cluster.etcd.quorum))" } ?? "unknown"
      ),
      (
        "topology", .size, "etcd topology",
        etcd.topology == "mixed" ? "partly stacked" : etcd.topology
      ),
    ]
  }

  private mutating func addTolerance(_ assessment: Assessment, _ figures: [ClusterFigures.Figure]) {
    let cluster = assessment.cluster
    let isDown = assessment.status(of: .controlPlane) == .down
    for type in [.machine, .etcdMember, .loadBalancer]
      + cluster.levelsWidestFirst.map(FailureClass.domain)
    {
      let figure = figures.first {
        $0.metric == .tolerance && $0.service == .controlPlane && $0.failureClass == type
      }
      // A partial list of load balancers is not part of the model.
      let isUnlisted = type == .loadBalancer && cluster.stated.balancersStatedAt == nil
      guard let value = figure?.value.spoken else { continue }
      let title = (type == .machine ? "any " : "") + Words.plural(of: type)
      let found =
        isUnlisted
        ? assessment.foundBalancerTolerance.flatMap { $0 > 0 ? "\($0)" : nil } ?? "unknown" : value
      all.append(("tolerance/\(type.name)", .tolerance, title, isDown ? "down" : found))
      guard type == .machine else { continue }
      let nodes =
        ReviewGroup.machines(of: cluster).first { $0.kind == .controlPlaneNode }?.elements ?? []
      let count =
        figure?.value.number == nil
        ? nil : assessment.figures(of: .controlPlane, among: nodes)?.guaranteed
      let bound =
        assessment.tolerance(of: .controlPlane, against: .node)?.isUpperBound == true ? "≤ " : ""
      all.append(
        (
          "tolerance/control-plane-node", .tolerance, "control-plane nodes",
          isDown ? "down" : count.map { "\(bound)\($0)" } ?? "unknown"
        ))
    }
  }
}

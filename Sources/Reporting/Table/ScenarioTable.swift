internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The matrix of the detailed table: the status of each service after each failure.
struct ScenarioTable {
  /// The sections of the table, in display order.
  enum Group: CaseIterable {
    case fatal, survived, multipleFailures, unknown, cutLinks, dependencies

    var title: String {
      switch self {
      case .fatal: "Single points of failure"
      case .survived: "Survived"
      case .multipleFailures: "Multiple failures not survived"
      case .unknown: "Unknown"
      case .cutLinks: "Cut links"
      case .dependencies: "External services needed"
      }
    }
  }

  /// The status of one column's services after a failure.
  struct Answer {
    let outcome: MatrixOutcome
    /// The footnote marker, or an empty string.
    let footnoteMarker: String
    /// Whether the service is up, but a share of its requests fails.
    var isDegraded = false
    /// Whether the service stays down until an operator acts.
    var isStuck = false

    var word: String {
      switch outcome {
      case .works, .worksIfElsewhere: isDegraded ? "degraded" : "up"
      case .unknown: "unknown"
      case .mayFail: "down in some cases"
      case .down: isStuck ? "stuck" : "down"
      }
    }
  }

  struct Row {
    /// The failure.
    let title: String
    /// The machines lost with a failure domain, or an empty string.
    let contents: String
    /// The cause of the outage or the remaining redundancy, if worth showing.
    let remark: String
    let answers: [Answer]
    /// The failures in this row; empty for other events.
    var choices: [FailureMatrix.Choice] = []

    /// Whether a missing fact could change a result.
    var isUncertain: Bool {
      answers.contains { $0.outcome == .unknown || $0.outcome == .worksIfElsewhere }
    }
  }

  /// The headings of the status columns.
  let columnHeadings: [String]
  /// The non-empty sections.
  let groups: [(group: Group, rows: [Row])]
  /// The numbered footnotes in reading order, then a general note on outages.
  let footnotes: [String]

  private enum Footnote { case leader, address, notReady, unplaced, misrouted, hang }

  private static let footnoteMarkers = ["¹", "²", "³", "⁴", "⁵", "⁶"]

  init(_ assessment: Assessment) {
    let whole = FailureMatrix(assessment)
    let matrix = whole.rows
    let sorted = Group.allCases.compactMap { group -> (group: Group, rows: [FailureMatrix.Row])? in
      let own = matrix.filter { Self.group(of: $0) == group }
      // Failure domains come first, because design reviews focus on them.
      let rows = own.filter(\.failure.isDomainLoss) + own.filter { !$0.failure.isDomainLoss }
      return own.isEmpty ? nil : (group, rows)
    }
    let columns = whole.columns
    let notices = sorted.flatMap(\.rows).flatMap { row in
      columns.compactMap { Self.remark($0, row, assessment) }
    }.uniqued
    let footnoteMarkers = Dictionary(uniqueKeysWithValues: zip(notices, Self.footnoteMarkers))
    columnHeadings = columns.map(\.heading)
    func row(_ row: FailureMatrix.Row) -> Row {
      Row(
        title: Self.title(row.failure, in: assessment.cluster),
        contents: Self.contents(row.failure),
        remark: Self.remark(row, assessment),
        answers: columns.map { column in
          let remark = Self.remark(column, row, assessment)
          return Answer(
            outcome: row.outcome(in: column),
            footnoteMarker: remark.flatMap { footnoteMarkers[$0] } ?? "",
            isDegraded: remark == .misrouted, isStuck: Self.isStuck(row, assessment))
        }, choices: whole.choices(for: row.failure))
    }
    let rows: [(group: Group, rows: [Row])] = sorted.map {
      (
        $0.group,
        $0.rows.map(row)
          + ($0.group == .multipleFailures ? Self.restartRows(assessment, columns: columns) : [])
      )
    }
    let links =
      columns.isEmpty ? [] : Self.linkRows(assessment, services: columns.map(\.services[0]))
    let position = rows.firstIndex { $0.group == .dependencies } ?? rows.count
    groups = rows[..<position] + (links.isEmpty ? [] : [(.cutLinks, links)]) + rows[position...]
    let hasOutage = matrix.contains { $0.controllers.needsHighlight }
    footnotes =
      zip(Self.footnoteMarkers, notices).map { "\($0) \(Self.text($1, matrix, assessment))" }
      + (hasOutage ? [Self.outageNote(assessment)] : [])
  }

  var grid: ReviewGrid {
    let rows = groups.flatMap { group, rows in
      [ReviewGrid.Row(cells: [.init(group.title)], isHeading: true)]
        + rows.map { row in
          let detail = [row.contents, row.remark].filter { !$0.isEmpty }.joined(separator: "; ")
          let answers = row.answers.map { answer -> ReviewGrid.Cell in
            let loss: ReviewGrid.Tone = group == .fatal ? .alarm : .bad
            let isUp = answer.outcome == .works && !answer.isDegraded
            return .init(
              answer.word + answer.footnoteMarker,
              answer.outcome.needsHighlight ? loss : isUp ? .good : .doubtful)
          }
          return ReviewGrid.Row(
            cells: [.init(row.title, detail: detail, group == .fatal ? .alarm : .plain)] + answers,
            mark: group == .fatal ? "x" : row.isUncertain ? "?" : nil)
        }
    }
    return ReviewGrid(kind: .matrix, headings: ["Failure"] + columnHeadings, rows: rows)
  }

  private static func group(of row: FailureMatrix.Row) -> Group {
    if row.failure.dependencies != nil { return .dependencies }
    if row.outcomes.values.contains(where: \.needsHighlight) {
      return row.failure.isSingleFailure ? .fatal : .multipleFailures
    }
    return row.outcomes.values.contains(.unknown) ? .unknown : .survived
  }

  /// Returns a row for each dependency that keeps a service down after all machines restart.
  private static func restartRows(_ assessment: Assessment, columns: [FailureMatrix.Column])
    -> [Row]
  {
    assessment.cluster.dependencies.compactMap { dependency in
      guard let failure = dependency.restartFailure else { return nil }
      let states = assessment.afterFailing([dependency.element])
      guard states[.controlPlane] == .down else { return nil }
      let answers = columns.map(\.services[0]).map {
        Answer(outcome: states[$0] == .down ? .down : .works, footnoteMarker: "", isStuck: true)
      }
      return Row(title: "all machines restart", contents: "", remark: failure, answers: answers)
    }
  }

  private static func isStuck(_ row: FailureMatrix.Row, _ assessment: Assessment) -> Bool {
    guard case .each(let elements, _) = row.failure else { return false }
    return elements.allSatisfy {
      assessment.dependencies(stopping: .controlPlane, afterFailing: [$0]).recovery != nil
    }
  }

  // MARK: Footnotes

  private static func remark(
    _ column: FailureMatrix.Column, _ row: FailureMatrix.Row, _ assessment: Assessment
  ) -> Footnote? {
    guard misrouting(column, row, assessment).isEmpty else { return .misrouted }
    return switch row.outcome(in: column) {
    case .works:
      switch column {
      case .writes: row.movesVIP ? .address : leavesConnectionsOpen(row, assessment) ? .hang : nil
      case .controllers, .scheduling, .reconciliation: row.movesLeader ? .leader : nil
      case .heartbeats, .quorum: nil
      }
    case .worksIfElsewhere: .unplaced
    // Marking a node NotReady takes a controller manager that can still write.
    case .mayFail, .down: column == .heartbeats && row.controllers == .works ? .notReady : nil
    case .unknown: nil
    }
  }

  private static func misrouting(
    _ column: FailureMatrix.Column, _ row: FailureMatrix.Row, _ assessment: Assessment
  ) -> [Misrouting] {
    guard column == .writes || column == .heartbeats,
      [.works, .worksIfElsewhere].contains(row.outcome(in: column))
    else { return [] }
    return assessment.misrouting(
      of: column == .writes ? .apiWrite : .nodeHeartbeats, after: row.failure)
  }

  /// Returns whether the row loses a control-plane node whose connections are left open.
  private static func leavesConnectionsOpen(_ row: FailureMatrix.Row, _ assessment: Assessment)
    -> Bool
  {
    row.movesLeader && !assessment.balancersKeepingConnections.isEmpty
  }

  private static func text(
    _ remark: Footnote, _ rows: [FailureMatrix.Row], _ assessment: Assessment
  ) -> String {
    switch remark {
    case .misrouted:
      ConnectionNotes.misrouting(
        rows.flatMap {
          misrouting(.writes, $0, assessment) + misrouting(.heartbeats, $0, assessment)
        }
        .uniqued)
    case .hang: ConnectionNotes.hang(assessment)
    case .leader: ReviewFacts.takeover(assessment)
    case .address: "The VIP moves to another load balancer."
    case .notReady:
      "Kubelets cannot reach the API, but the controller manager can. It marks the nodes NotReady "
        + "and Services lose their endpoints, although the pods keep running."
    case .unplaced: "Unless a machine whose location is unknown is in the same failure domain."
    }
  }

  private static func outageNote(_ assessment: Assessment) -> String {
    "While scheduling is down, existing pods keep running but none are scheduled or replaced."
      + (assessment.cluster.datastoreName == nil
        ? " Failed etcd members still count toward the quorum size." : "")
  }

  // MARK: Rows

  private static func contents(_ failure: FailureMatrix.Failure) -> String {
    guard case .each(_, let contents) = failure, !contents.isEmpty else { return "" }
    return "loses \(Words.listed(contents.map { Words.counted([$0]) }))"
  }

  /// Returns the cause of the outage, or the further failures that can be tolerated.
  private static func remark(_ row: FailureMatrix.Row, _ assessment: Assessment) -> String {
    if let elements = row.failure.dependencies {
      let own = assessment.cluster.dependencies.filter { elements.contains($0.element) }
      return own.map { (own.count > 1 ? "\($0.name) " : "") + $0.failureCondition }.joined(
        separator: "; ")
    }
    if row.outcomes.values.contains(where: \.needsHighlight) {
      guard case .each(let elements, _) = row.failure else { return "" }
      let reasons = Set(elements.map { Words.left(assessment.aftermath(of: [$0])) })
      return reasons.count == 1
        ? reasons.first { $0 != "\(title(row.failure, in: assessment.cluster)) is down" } ?? "" : ""
    }
    let spare = row.left.filter { $0.count > 0 }
    let isSaid =
      switch row.failure {
      case .any: false
      case .each: row.failure.isDomainLoss && !row.left.isEmpty
      case .maintenance: !spare.isEmpty
      case .together(let failures): failures.count > 1 && !row.left.isEmpty
      }
    guard isSaid else { return "" }
    let more = spare.map { Words.counted($0.count, "more \(Words.noun(of: $0.kind))") }
    return spare.isEmpty
      ? "no redundancy left" : "can still lose \(Words.listed(more, "or"))"
  }

  private static func title(_ failure: FailureMatrix.Failure, in cluster: Cluster) -> String {
    switch failure {
    case .any(_, let group)
    where group.elements.count == 1 && cluster.title(of: group.elements[0]) != nil:
      return "the only load balancer"
    case .any(let count, let group): return title(count, group)
    case .each(let elements, _):
      let names = Words.listed(elements.map { cluster.title(of: $0) ?? $0.name }, "or")
      if case .domain(let level)? = elements.first?.failureClass {
        return Words.named(DomainType(level).noun, [names])
      }
      if case .dependency(let kind)? = elements.first?.failureClass {
        return "\(kind.noun) \(names)"
      }
      return names
    case .maintenance(let kind):
      return "1 \(Words.noun(of: kind)) while another is in maintenance"
    case .together(let failures):
      let counts = failures.map { Words.counted($0.count, Words.noun(of: $0.failureClass)) }
      return "any \(counts.joined(separator: " plus "))"
    }
  }

  /// Returns a title such as `any 2 control-plane nodes` or `both load balancers`. A sole machine
  /// is named.
  private static func title(_ count: Int, _ group: ReviewGroup) -> String {
    let total = group.elements.count
    let noun = Words.noun(of: group.kind)
    if total == 1, let name = group.elements.first?.name {
      // Do not say "the only": other members may run on control-plane nodes.
      return group.kind == .etcdMachine ? name : "\(name), the only \(noun)"
    }
    guard count == total else { return "any \(Words.counted(count, noun))" }
    return "\(count == 2 ? "both" : "all \(count)") \(Words.plural(noun))"
  }
}

extension FailureMatrix.Row {
  fileprivate func outcome(in column: FailureMatrix.Column) -> MatrixOutcome {
    outcomes[column] ?? .down
  }

  fileprivate var controllers: MatrixOutcome {
    outcomes[.controllers] ?? outcome(in: .reconciliation)
  }
}

extension FailureMatrix.Column {
  fileprivate var heading: String {
    switch self {
    case .writes: "API writes"
    case .controllers, .scheduling: "Scheduling"
    case .heartbeats: "Node heartbeats"
    case .quorum: "etcd quorum"
    case .reconciliation: "Controllers"
    }
  }
}

extension FailureMatrix.Failure {
  /// The dependencies that fail; `nil` for any other failure.
  fileprivate var dependencies: [Element]? {
    guard case .each(let elements, _) = self,
      case .dependency(let kind)? = elements.first?.failureClass,
      [.external, .webhook].contains(kind)
    else { return nil }
    return elements
  }

  /// Whether exactly one element fails.
  fileprivate var isSingleFailure: Bool {
    switch self {
    case .any(let count, _): count == 1
    case .each: true
    case .maintenance: false
    case .together(let failures): failures.reduce(0) { $0 + min($1.count, 2) } == 1
    }
  }

  /// Whether whole domains of one level are lost.
  fileprivate var isDomainLoss: Bool {
    switch self {
    case .any, .maintenance: false
    case .each(let elements, _): elements.first?.failureClass.isDomain == true
    case .together(let failures): failures.count == 1 && failures[0].failureClass.isDomain
    }
  }
}

extension FailureClass {
  fileprivate var isDomain: Bool { if case .domain = self { true } else { false } }
}

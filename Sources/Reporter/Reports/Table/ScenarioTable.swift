internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The matrix of the detailed table: the status of each service after each failure.
package struct ScenarioTable {
  /// The sections of the table, in display order.
  package enum Group: CaseIterable {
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
    var footnoteMarker = ""
    /// Whether the service is up, but a share of its requests fails.
    var isDegraded = false
    /// Whether the service stays down until an operator acts.
    var isStuck = false

    /// Returns the emphasis of the answer. An outage stands out only for a single point of failure.
    fileprivate func tone(in group: Group) -> ReviewGrid.Tone {
      if outcome.needsHighlight { return group == .fatal ? .alarm : .bad }
      return outcome == .works && !isDegraded ? .good : .doubtful
    }

    var word: String {
      switch outcome {
      case .works: isDegraded ? "degraded" : "up"
      case .unknown, .worksIfElsewhere: "unknown"
      case .mayFail: "down in some cases"
      case .down: isStuck ? "stuck" : "down"
      }
    }
  }

  /// One failure and its result.
  package struct Row {
    /// The failure.
    let title: String
    /// The machines lost with a failure domain, or an empty string.
    let contents: String
    /// The cause of the outage or the remaining redundancy, if worth showing.
    let remark: String
    let answers: [Answer]
    /// The failures in this row; empty for other events.
    package var choices: [Assessment.Choice] = []

    /// Whether a missing fact could change a result.
    var isUncertain: Bool {
      answers.contains { $0.outcome == .unknown || $0.outcome == .worksIfElsewhere }
    }
  }

  /// The headings of the status columns.
  let columnHeadings: [String]
  /// The non-empty sections.
  package let groups: [(group: Group, rows: [Row])]
  /// The numbered footnotes in reading order, then a general note on outages.
  let footnotes: [String]

  private enum Footnote {
    case leaderTakeover, vipMoves, nodesNotReady, unplacedMachine, misrouted, connectionsHang
  }

  private static let footnoteMarkers = ["¹", "²", "³", "⁴", "⁵", "⁶"]

  init(_ assessment: Assessment) {
    let matrix = FailureMatrix(assessment)
    let matrixRows = matrix.rows
    let columns = matrix.columns
    let rowsByGroup = Dictionary(grouping: matrixRows, by: Self.group)
    columnHeadings = columns.map(\.heading)

    // Footnotes are numbered in the order in which the cells refer to them.
    let rowsInOrder = Group.allCases.flatMap { rowsByGroup[$0] ?? [] }
    let usedFootnotes = rowsInOrder.flatMap { row in
      columns.compactMap { Self.footnote($0, row, assessment) }
    }.uniqued
    let markers = Dictionary(uniqueKeysWithValues: zip(usedFootnotes, Self.footnoteMarkers))

    groups = Group.allCases.compactMap { group -> (group: Group, rows: [Row])? in
      var rows = rowsByGroup[group, default: []].map { row in
        Self.row(for: row, in: matrix, markers: markers, assessment)
      }
      // The matrix has no rows for restarts or cut links.
      if group == .multipleFailures, !rows.isEmpty {
        rows += Self.restartRows(assessment, columns: columns)
      } else if group == .cutLinks, !columns.isEmpty {
        rows += Self.linkRows(assessment, services: columns.map(\.services[0]))
      }
      return rows.isEmpty ? nil : (group, rows)
    }

    let numberedNotes = zip(Self.footnoteMarkers, usedFootnotes).map { marker, footnote in
      "\(marker) \(Self.text(footnote, matrixRows, assessment))"
    }
    let hasOutage = matrixRows.contains { $0.controllers.needsHighlight }
    footnotes = numberedNotes + (hasOutage ? [Self.outageNote(assessment)] : [])
  }

  /// Puts a row of the matrix into words.
  private static func row(
    for row: FailureMatrix.Row, in matrix: FailureMatrix, markers: [Footnote: String],
    _ assessment: Assessment
  ) -> Row {
    let title = matrix.list.phrase(for: row.failure)
    let contents = contents(row.failure, in: matrix.list)
    let remark = remark(row, in: matrix.list)
    let answers = matrix.columns.map { column in
      let footnote = Self.footnote(column, row, assessment)
      return Answer(
        outcome: row.outcome(in: column), footnoteMarker: footnote.flatMap { markers[$0] } ?? "",
        isDegraded: footnote == .misrouted, isStuck: isStuck(row, assessment))
    }
    return Row(
      title: title, contents: contents, remark: remark, answers: answers,
      choices: assessment.choices(for: row.failure))
  }

  var grid: ReviewGrid {
    let rows = groups.flatMap { group, rows in
      let heading = ReviewGrid.Row(cells: [.init(group.title)], isHeading: true)
      return [heading] + rows.map { Self.gridRow(for: $0, in: group) }
    }
    return ReviewGrid(kind: .matrix, headings: ["Failure"] + columnHeadings, rows: rows)
  }

  private static func gridRow(for row: Row, in group: Group) -> ReviewGrid.Row {
    let detail = [row.contents, row.remark].filter { !$0.isEmpty }.joined(separator: "; ")
    let title = ReviewGrid.Cell(row.title, detail: detail, group == .fatal ? .alarm : .plain)
    let answers = row.answers.map { answer in
      ReviewGrid.Cell(answer.word + answer.footnoteMarker, answer.tone(in: group))
    }
    let mark: String? = if group == .fatal { "x" } else if row.isUncertain { "?" } else { nil }
    return ReviewGrid.Row(cells: [title] + answers, mark: mark)
  }

  private static func group(of row: FailureMatrix.Row) -> Group {
    if row.failure.isOfExternalService { return .dependencies }
    if row.outcomes.values.contains(where: \.needsHighlight) {
      return row.failure.isSingle ? .fatal : .multipleFailures
    }
    return row.listed.effect.result == .unknown ? .unknown : .survived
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
        Answer(outcome: states[$0] == .down ? .down : .works, isStuck: true)
      }
      return Row(title: "all machines restart", contents: "", remark: failure, answers: answers)
    }
  }

  /// Returns whether each failure in the row stops a dependency that an operator has to recover.
  private static func isStuck(_ row: FailureMatrix.Row, _ assessment: Assessment) -> Bool {
    guard case .each(let elements) = row.failure else { return false }
    return elements.allSatisfy {
      assessment.dependencies(stopping: .controlPlane, afterFailing: [$0]).recovery != nil
    }
  }

  // MARK: Footnotes

  /// Returns the footnote for a cell, if it needs one.
  private static func footnote(
    _ column: FailureMatrix.Column, _ row: FailureMatrix.Row, _ assessment: Assessment
  ) -> Footnote? {
    guard misrouting(column, row, assessment).isEmpty else { return .misrouted }
    return switch row.outcome(in: column) {
    case .works:
      switch column {
      case .writes where row.movesVIP: .vipMoves
      case .writes: leavesConnectionsOpen(row, assessment) ? .connectionsHang : nil
      case .controllers, .scheduling, .reconciliation: row.movesLeader ? .leaderTakeover : nil
      case .heartbeats, .quorum: nil
      }
    case .worksIfElsewhere: .unplacedMachine
    // Marking a node NotReady takes a controller manager that can still write.
    case .mayFail, .down: column == .heartbeats && row.controllers == .works ? .nodesNotReady : nil
    case .unknown: nil
    }
  }

  /// Returns the load balancers' routes to failed API servers, for a cell whose service is still up.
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
    // A possible change of leader is the sign that a control-plane node is among the losses.
    row.movesLeader && !assessment.balancersKeepingConnections.isEmpty
  }

  private static func text(
    _ footnote: Footnote, _ rows: [FailureMatrix.Row], _ assessment: Assessment
  ) -> String {
    switch footnote {
    case .misrouted:
      ConnectionNotes.misrouting(
        rows.flatMap {
          misrouting(.writes, $0, assessment) + misrouting(.heartbeats, $0, assessment)
        }
        .uniqued)
    case .connectionsHang: ConnectionNotes.hang(assessment)
    case .leaderTakeover: ReviewFacts.takeover(assessment)
    case .vipMoves: "The VIP moves to another load balancer."
    case .nodesNotReady:
      "Kubelets cannot reach the API, but the controller manager can. It marks the nodes NotReady "
        + "and Services lose their endpoints, although the pods keep running."
    case .unplacedMachine:
      "Up, unless a machine whose location is unknown is in the same failure domain."
    }
  }

  private static func outageNote(_ assessment: Assessment) -> String {
    "While scheduling is down, existing pods keep running but none are scheduled or replaced."
      + (assessment.cluster.datastoreName == nil
        ? " Failed etcd members still count toward the quorum size." : "")
  }

  // MARK: Rows

  /// Returns the machines that a failure domain takes down, if each domain of the row has the same number.
  private static func contents(_ failure: ReviewedFailure, in list: FailureList) -> String {
    let counts = failure.namedElements.map { list.counts(of: list.machines.contents[$0] ?? []) }
    return counts.uniqued.count == 1 && !counts[0].isEmpty ? "loses \(Words.listed(counts[0]))" : ""
  }

  /// Returns the cause of the outage for a single point of failure. For a failure that is survived,
  /// it returns the remaining redundancy, such as `can still lose 1 more control-plane node`.
  private static func remark(_ row: FailureMatrix.Row, in list: FailureList) -> String {
    if row.listed.effect.result == .down {
      return row.failure.isSingle ? list.reason(for: row.listed) : ""
    }
    guard !row.left.isEmpty, row.listed.effect.result != .unknown else { return "" }

    let more = row.left.filter { $0.count > 0 }.map {
      Words.counted($0.count, "more \(Words.noun(of: $0.kind))")
    }
    return more.isEmpty ? "no redundancy left" : "can still lose \(Words.listed(more, "or"))"
  }
}

extension FailureMatrix.Row {
  fileprivate func outcome(in column: FailureMatrix.Column) -> MatrixOutcome {
    outcomes[column] ?? .down
  }

  /// The controller manager's outcome, whether it shares a column with the scheduler or has its
  /// own.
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

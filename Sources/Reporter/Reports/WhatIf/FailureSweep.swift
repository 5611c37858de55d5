internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The text of a `what-if` that tries every failure: the headline of `check`, then the list of failures.
package struct FailureSweep {
  /// The most rows of pairs to show. JSON output has every scenario.
  private static let maxPairRows = 40

  let summary: Summary
  private let list: FailureList
  private let pairs: FailureList.Pairs?
  private let input: CommandInput
  private let requirements: [RequirementResult]
  /// Whether the rows are for a typical topology, because the real one is unknown.
  private let isHypothetical: Bool

  /// `described` is the cluster as `check` evaluates it, and `list` may be of a typical topology for it.
  package init(_ list: FailureList, of described: Assessment, withPairs: Bool) {
    self.list = list
    summary = described.summaryWithoutFix
    pairs = withPairs ? list.pairs : nil
    isHypothetical = described.assumingTypicalTopology != nil
    requirements = RequirementResult.all(of: described)
    input = described.cluster.commandInput
  }

  /// The rows for the failures in addition to the list's base, of which none matters after an outage.
  private var rows: [FailureList.Row] {
    if list.isDown || list.baseline.effect.result == .down { return [] }

    // A failure domain that is assumed to stay up comes last.
    let enclosing = list.assessment.enclosingDomains.map { ReviewedFailure.each([$0]) }
    let singles =
      list.singles.filter { !enclosing.contains($0.failure) }
      + list.singles.filter { enclosing.contains($0.failure) }
    guard let pairs else { return singles }
    return singles.filter { $0.effect.result != .up } + pairs.rows.prefix(Self.maxPairRows)
  }

  private var omittedCount: Int { max(0, (pairs?.rows.count ?? 0) - Self.maxPairRows) }

  /// Returns the table. `base` is the phrase for the elements that are lost in every scenario.
  func grid(base: String) -> ReviewGrid {
    func title(_ phrase: String) -> String {
      list.base.isEmpty ? list.capitalized(phrase) : "plus \(phrase)"
    }
    var lines = rows.map { line(title(phrase(for: $0.failure)), $0) }

    if pairs?.isAnySurvived == true, omittedCount == 0, list.baseline.effect.lostServices.isEmpty {
      let rest = lines.isEmpty ? "any 2 failures" : "any pair without the above"
      lines.append(
        .init(cells: [.init(title(rest)), .init("up", .good), .init("no service is lost")]))
    }
    if !list.base.isEmpty, !list.isDown {
      lines.insert(line(list.capitalized(base), list.baseline), at: 0)
    }
    return ReviewGrid(kind: .failures, headings: ["Failure", resultHeading, "Why"], rows: lines)
  }

  /// The heading of the result column, which names the condition if the results have one.
  private var resultHeading: String {
    if list.awaitsStart { return "Once it starts" }
    if isHypothetical, let label = summary.hypothetical?.label { return label }
    return "Result"
  }

  private func phrase(for failure: ReviewedFailure) -> String {
    let elements = failure.namedElements
    let contents = elements.count == 1 ? list.contents(of: elements[0]) : nil
    return list.phrase(for: failure) + (contents.map { " (\($0))" } ?? "")
      + (pairs != nil && failure.isSingle ? " alone" : "")
  }

  private func line(_ title: String, _ row: FailureList.Row) -> ReviewGrid.Row {
    let (effect, tone) = (row.effect, list.tone(of: row))
    let result =
      if !effect.lostServices.isEmpty {
        "down"
      } else if effect.result == .unknown {
        "unknown"
      } else {
        "up"
      }
    let loss = effect.partialLoss.map { effect.result == .down ? "\($0): " : "\($0) already; " }
    return ReviewGrid.Row(
      cells: [.init(title), .init(result, tone), .init((loss ?? "") + list.reason(for: row))],
      mark: tone.mark)
  }

  /// The assumptions behind the rows, besides those of the headline.
  var assumptions: [String] {
    let assessment = list.assessment
    let isManaged =
      assessment.entryPoint.kind == .managed && assessment.elements(of: .loadBalancer).isEmpty
    let enclosing = summary.assumed.filter { if case .domainStaysUp = $0 { true } else { false } }
    return enclosing.map(\.text) + (isManaged ? ["the managed load balancer stays up"] : [])
  }

  /// The lines on unmet requirements that no single failure shows, and on keys that the rows ignore.
  var labeledLines: [LabeledLine] {
    let unmet = requirements.filter { $0.status == .notMet && $0.witness.count != 1 }.map {
      result in
      result.text + (result.reason(in: list).map { ": \($0)" } ?? "")
    }
    let unread = Summary(
      standing: summary.standing, headline: "", notRead: summary.notRead,
      incidentalKeys: summary.incidentalKeys)
    return [LabeledLine]("Not met", summary.demands.isEmpty ? [] : unmet) + unread.lines
  }

  /// The sentences below the table.
  var notes: [String] {
    if list.isDown { return ["The control plane is already down, so no failure was simulated."] }
    let stopsScheduling = ([list.baseline] + rows).contains {
      $0.effect.lostServices == FailureEffect.services
    }
    return [
      omittedCount > 0
        ? "\(Words.counted(omittedCount, "more row")) not shown; -o json lists every pair." : nil,
      stopsScheduling
        ? Self.outageNote : nil,
    ].compactMap(\.self)
  }

  static let outageNote =
    "While the control plane is down, pods keep running, but none is rescheduled."

  /// The command to run next, with the sentence that introduces it.
  var nextCommand: (invitation: String, command: SuggestedCommand)? {
    // `--fail` simulates the cluster as it is, so it would only repeat the present outage.
    if list.isDown || list.awaitsStart {
      return ("For the cause and its fix, run:", SuggestedCommand(["check"], input: input))
    }

    let failure = pairs?.rows.first?.failure ?? rows.first?.failure
    let lost =
      list.base.filter { !list.assessment.gone.contains($0) } + (failure.map(example) ?? [])
    guard !lost.isEmpty else { return nil }
    let names = lost.map(argument).joined(separator: ",")
    return (
      "For one failure in detail, run:",
      SuggestedCommand(["what-if"], input: input, trailing: ["--fail", names])
    )
  }

  private func example(of failure: ReviewedFailure) -> [Element] {
    guard case .pair(let firsts, let seconds) = failure else { return [failure.namedElements[0]] }
    return list.machines.pairs(firsts, seconds)[0]
  }

  /// Returns the name of an element for `--fail`, with its type unless the name alone is unambiguous.
  private func argument(for element: Element) -> String {
    let assessment = list.assessment
    let namesakes = assessment.classes.map { Element($0, element.name) }.filter {
      ($0.isDomain || $0.failureClass == .machine) && assessment.has($0)
    }
    let isPlace = element.isDomain || [.node, .machine].contains(element.failureClass)
    let isPlain = !element.name.hasPrefix("-") && !element.name.contains { ":=".contains($0) }
    if isPlace, isPlain, namesakes.count == 1 { return element.name }

    let alias = element.failureClass == .etcdMember ? list.cluster.memberAliases[element.name] : nil
    return "\(element.failureClass.name)=\(alias ?? element.name)"
  }
}

internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The short table of failures, with one result for each: now, and after the fix if there is one.
struct FailureTable {
  let now: FailureList
  let fixed: FailureList?
  let fixedLabel: String

  /// The table. It has no column for the fix if that changes no result.
  var grid: ReviewGrid {
    // If a service is already down, the first row shows the state without any failure.
    let baseline = now.assessment.excludedServices.isEmpty ? [] : [now.baseline]
    let failures = now.reviewed
    let heading = now.awaitsStart ? "Once it starts" : nil
    let withoutFix = ReviewGrid(
      kind: .failures, headings: ["Failure", heading ?? "Result"],
      rows: (baseline + failures).map { row(title(of: $0.failure, in: now), [now.cell(for: $0)]) })
    guard let fixed else { return withoutFix }

    let rows: [ReviewGrid.Row]
    if failures.isEmpty {
      // A cluster that is down altogether has no failures to list, so use those after the fix.
      rows = (baseline + fixed.reviewed).map(\.failure).map { failure in
        row(title(of: failure, in: fixed), [now.cell(for: failure), fixed.cell(for: failure)])
      }
    } else {
      rows = (baseline + failures).map { row(comparing: $0.failure, with: fixed) }
    }

    let fixChangesResult = rows.contains { $0.cells[1].plainText != $0.cells[2].plainText }
    guard fixChangesResult else { return withoutFix }
    return ReviewGrid(
      kind: .failures, headings: ["Failure", heading ?? "Now", fixedLabel], rows: rows)
  }

  /// Returns a row with the results before and after the fix. If the fix changes the number of
  /// machines, the title avoids words such as "both" and "the only", which would be false in one
  /// column.
  private func row(comparing failure: ReviewedFailure, with fixed: FailureList) -> ReviewGrid.Row {
    guard let general = now.generalizing(failure, to: fixed) else {
      return row(title(of: failure, in: now), [now, fixed].map { $0.cell(for: failure) })
    }
    return row(
      now.capitalized(now.narrowedPhrase(for: failure) ?? general.phrase),
      [now.cell(for: failure), fixed.cell(for: general.failure)])
  }

  private func title(of failure: ReviewedFailure, in list: FailureList) -> String {
    list.capitalized(list.narrowedPhrase(for: failure) ?? list.phrase(for: failure))
  }

  private func row(_ title: String, _ results: [ReviewGrid.Cell]) -> ReviewGrid.Row {
    ReviewGrid.Row(cells: [.init(title)] + results, mark: results[0].tone.mark)
  }
}

extension FailureList {
  /// Returns a phrase such as `any 1 control-plane node` to replace `any 1 machine`, which would claim
  /// too much if the verdict does not cover the load balancer. Otherwise, it returns `nil`.
  fileprivate func narrowedPhrase(for failure: ReviewedFailure) -> String? {
    let count: Int
    switch failure {
    // A machine other than none is any 1 machine.
    case .other(.machine, than: []): count = 1
    case .any(let number, .machine): count = number
    default: return nil
    }

    let kinds = assessment.elements(of: .machine).map { machines.kinds[$0] }
    let roles = kinds.compactMap(\.self).uniqued.filter {
      $0 == .controlPlaneNode || $0 == .etcdMachine
    }
    let hasOtherMachines = Set(kinds).count > roles.count
    guard !hasOtherMachines, assessment.survivesAnyMachine,
      !Headline(assessment).includesClientAccess
    else { return nil }

    let nouns = roles.map { Words.noun(Words.noun(of: $0), for: count) }.sorted()
    return "any \(count) \(Words.listed(nouns, "or"))"
  }

  /// Returns the result of a failure that may come from another version of the cluster. It is
  /// `removed` if this version lacks the elements that fail.
  func cell(for failure: ReviewedFailure) -> ReviewGrid.Cell {
    if isDown { return .init("down", failure == .nothing ? .alarm : .bad) }
    return rows([failure]).first.map(cell) ?? .init("removed")
  }

  func cell(for row: Row) -> ReviewGrid.Cell {
    let effect = row.effect
    let tone = tone(of: row)
    if effect.result == .down || !effect.lostServices.isEmpty {
      let isOnlyInSomeCases = effect.lostServices.contains { effect.outcomes[$0] == .mayFail }
      return .init(
        (effect.partialLoss ?? "down") + (isOnlyInSomeCases ? " in some cases" : ""),
        detail: effect.result == .down ? briefReason(for: row) : nil, tone)
    }

    if effect.result == .unknown { return .init("unknown", detail: briefReason(for: row), tone) }
    // After a cut link, the control plane may be up on one side only.
    if effect.sides.count == 1 {
      return .init("up on \(Words.spoken(effect.sides[0]))'s side", tone)
    }
    return .init(effect.result == .degraded ? "up, but some requests fail" : "up", tone)
  }

  /// Returns the emphasis of a row's result. Only a present outage or a single point of failure stands out.
  func tone(of row: Row) -> ReviewGrid.Tone {
    guard row.effect.lostServices.isEmpty else {
      return row.failure == .nothing || assessment.isSinglePointOfFailure(row) ? .alarm : .bad
    }
    return switch row.effect.result {
    case .up: .good
    case .unknown: .doubtful
    case .degraded: .degraded
    case .down: .bad
    }
  }
}

internal import Syntax

extension FailureList {
  /// The effects of every two failures.
  package struct Pairs {
    /// The pairs whose result is worse than that of either failure alone, worst first.
    package let rows: [Row]
    /// Whether any pair leaves the control plane up.
    package let isAnySurvived: Bool
  }

  /// The effects of all pairs, which are evaluated on each access.
  package var pairs: Pairs {
    let survivable = candidates.filter { result(of: $0) != .down }
    let all = machines.pairs(survivable, survivable).filter { !machines.contains($0[1], $0[0]) }
      .map { (pair: $0, effect: effect(ofLosing: $0)) }

    let harmful = all.filter { isWorseThanItsParts($0.pair, result: $0.effect.result) }
    let rows = harmful.grouped { RowKey(roles: $0.pair.map(role), effect: $0.effect) }
      .flatMap { group in
        failures(covering: group.map(\.pair)).map { Row(failure: $0, effect: group[0].effect) }
      }
    let isAnySurvived = all.contains { pair, effect in
      effect.result == .up && pair.allSatisfy { machines.hosts[$0] == nil }
    }
    return Pairs(rows: rows.worstFirst, isAnySurvived: isAnySurvived)
  }

  /// Returns whether a pair is worse than either failure alone, and than the same pair with a machine in
  /// place of a process.
  private func isWorseThanItsParts(_ pair: [Element], result: FailureEffect.Result) -> Bool {
    zip(pair, pair.reversed()).allSatisfy { element, other in
      guard result > self.result(of: element) else { return false }
      return machines.hosts[element].map { result > effect(ofLosing: [$0, other]).result } ?? true
    }
  }

  /// Returns few failures that together stand for exactly these pairs.
  private func failures(covering pairs: [[Element]]) -> [ReviewedFailure] {
    func inOrder(_ elements: [Element]) -> [Element] { candidates.filter(Set(elements).contains) }
    let isOfOneRole = role(of: pairs[0][0]) == role(of: pairs[0][1])
    let firsts = inOrder(pairs.flatMap { isOfOneRole ? $0 : [$0[0]] })
    let seconds = isOfOneRole ? firsts : inOrder(pairs.map { $0[1] })
    if machines.pairs(firsts, seconds).count == pairs.count { return [.pair(firsts, seconds)] }

    let partners = pairs.grouped { $0[0] }.map { own in
      (first: own[0][0], seconds: own.map { $0[1] })
    }
    return partners.grouped(by: \.seconds).map { .pair($0.map(\.first), $0[0].seconds) }
  }
}

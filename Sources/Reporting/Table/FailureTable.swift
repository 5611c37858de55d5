internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The short table of failures, with one result for each: now, and after the fix if there is one.
struct FailureTable {
  private let now: Assessment
  private let fixed: Assessment?
  /// Whether a component will not start, so that the results are those once it does.
  private let awaitsStart: Bool

  init(_ assessment: Assessment, fixed: Assessment?) {
    let started = assessment.cluster.failures.isEmpty ? assessment.onceStarted : nil
    awaitsStart = started != nil
    now = (started ?? assessment).ofWorkingServices
    self.fixed = fixed.map { ($0.onceStarted ?? $0).ofWorkingServices }
  }

  /// The table. It has no column for the fix if that changes no result.
  var grid: ReviewGrid {
    let both = grid(of: [now] + [fixed].compactMap(\.self))
    let differs = both.rows.contains {
      Set($0.cells.dropFirst().map { $0.joined($0.text) }).count > 1
    }
    return fixed == nil || differs ? both : grid(of: [now])
  }

  private func grid(of columns: [Assessment]) -> ReviewGrid {
    // A cluster that is down altogether has no failures of its own to list.
    let own = now.reviewedFailures
    let source = own.isEmpty ? columns.last ?? now : now
    let failures =
      (now.excludedServices.isEmpty ? [] : [.nothing])
      + (own.isEmpty ? source.reviewedFailures : own)
    let rows = failures.map { failure in
      (
        failure: failure,
        cells: columns.map { cell(for: failure, in: $0) }
      )
    }
    // Single failures share a row if their results agree.
    func key(_ index: Int) -> [String] {
      let (failure, cells) = rows[index]
      let isShared = if case .any = failure { !cells[0].isOutage } else { failure.isSingle }
      return isShared ? cells.map { $0.joined($0.text) } : [String(index)]
    }
    let groups = rows.indices.map(key).uniqued.map { own in rows.indices.filter { key($0) == own } }
    let merged = groups.map { indices in
      let cells = rows[indices[0]].cells
      let title = Self.title(of: indices.map { rows[$0].failure }, in: source)
      return ReviewGrid.Row(
        cells: [.init(title)] + cells, mark: [.alarm: "x", .doubtful: "?"][cells[0].tone])
    }
    let isUrgent = { (row: ReviewGrid.Row) in row.mark == "x" }
    return ReviewGrid(
      kind: .failures,
      headings: ["Failure", awaitsStart ? "Once it starts" : columns.count == 1 ? "Result" : "Now"]
        + (columns.count == 1 ? [] : ["After the fix"]),
      rows: merged.filter(isUrgent) + merged.filter { !isUrgent($0) })
  }

  // MARK: Results

  private func cell(for failure: ReviewedFailure, in assessment: Assessment) -> ReviewGrid.Cell {
    guard let effect = assessment.effect(of: failure) else { return .init("removed") }
    let lost = FailureEffect.services.filter { effect.outcomes[$0]?.needsHighlight == true }
    let outcomes = Set(effect.outcomes.values)
    guard lost.isEmpty else {
      let isAlarming =
        failure == .nothing || failure.isSingle && effect.outage != nil && !failure.isOfDependency
      return .init(
        Self.loss(of: lost) + (outcomes.contains(.mayFail) ? " in some cases" : ""),
        detail: Self.cause(of: effect, failure, losing: lost), isAlarming ? .alarm : .bad)
    }
    if outcomes.contains(.unknown) { return .init("unknown", .doubtful) }
    if outcomes.contains(.worksIfElsewhere) {
      guard let machines = Self.unplacedMachines(of: assessment) else {
        return .init("unknown", detail: "no file says where every component runs", .doubtful)
      }
      return .init("up, unless \(machines) there too", .doubtful)
    }
    if case .link = failure, effect.sides.count == 1 {
      return .init("up on \(Words.spoken(effect.sides[0]))'s side", .good)
    }
    if effect.isDegraded { return .init("up, but some requests fail", .bad) }
    return .init("up", .good)
  }

  /// Returns the machines without a failure domain as a subject with its verb: `lb1 or lb2 is`.
  /// It is `nil` if there are none.
  private static func unplacedMachines(of assessment: Assessment) -> String? {
    let cluster = assessment.cluster
    let names = cluster.levels.flatMap(assessment.unplaced).map(\.name).uniqued
    guard !names.isEmpty else { return nil }
    let areBalancers = names.allSatisfy { name in cluster.balancers.contains { $0.name == name } }
    if areBalancers {
      return names.count == 1
        ? "the load balancer is" : "\(names.count == 2 ? "both" : "all") load balancers are"
    }
    return names.count <= 3
      ? "\(Words.listed(names, "or")) is" : "machines with an unknown location are"
  }

  /// Returns the services that are lost, as a user would notice them.
  private static func loss(of lost: [Service]) -> String {
    if lost == FailureEffect.services { return "down" }
    let api =
      switch (lost.contains(.apiWrite), lost.contains(.nodeHeartbeats)) {
      case (true, true): ["API unreachable"]
      case (true, false): ["API requests fail"]
      case (false, true): ["kubelets cut off"]
      case (false, false): [String]()
      }
    let controllers = lost.filter { $0 == .scheduling || $0 == .reconciliation }.map(\.spoken)
    return (api + (controllers.isEmpty ? [] : ["\(Words.listed(controllers)) down"]))
      .joined(separator: ", ")
  }

  private static func cause(
    of effect: FailureEffect, _ failure: ReviewedFailure, losing lost: [Service]
  )
    -> String?
  {
    if let dependency = effect.dependency {
      if case .restart = failure { return dependency.restartFailure }
      return failure.isOfDependency ? "it \(dependency.failureCondition)" : dependency.failure
    }
    guard lost == FailureEffect.services, let outage = effect.outage else { return nil }
    return switch outage.count?.tier {
    case .voter: "no quorum"
    case .apiServer: "no working API server"
    case .balancer: "no route to the API"
    case nil: outage.why
    }
  }

  // MARK: Titles

  private static func title(of failures: [ReviewedFailure], in assessment: Assessment) -> String {
    let links = failures.filter { if case .link = $0 { true } else { false } }
    var phrases = failures.filter { links.count < 3 || !links.contains($0) }.map {
      phrase(for: $0, in: assessment)
    }
    if links.count == 3, case .link(let one, _) = links[0] {
      phrases.append("the link between any 2 \(Words.plural(of: one.failureClass))")
    }
    let hasLists = failures.contains { if case .each = $0 { true } else { false } }
    let title = hasLists ? phrases.joined(separator: ", or ") : Words.listed(phrases, "or")
    // A machine's name keeps its case.
    guard case .each(let elements) = failures[0], elements[0].failureClass == .machine,
      title.hasPrefix(elements[0].name)
    else { return title.sentenceCased }
    return title
  }

  private static func phrase(for failure: ReviewedFailure, in assessment: Assessment) -> String {
    switch failure {
    case .nothing: return "the current state"
    case .restart: return "a restart of all machines"
    case .link(let one, let other): return "the link between \(one.name) and \(other.name)"
    case .together(let failures):
      let counts = failures.map { Words.counted($0.count, Words.noun(of: $0.failureClass)) }
      return "any \(counts.joined(separator: " plus "))"
    case .any(let count, let kind):
      let total = assessment.elements(ofKind: kind).count
      let noun = Words.noun(of: kind)
      guard count < total || total == 1 else {
        return "\(count == 2 ? "both" : "all \(count)") \(Words.plural(noun))"
      }
      let isOfMachines = kind == .controlPlaneNode || kind == .etcdMachine
      return "any \(Words.counted(count, noun))"
        + (count == 2 && isOfMachines ? ", or 1 during maintenance" : "")
    case .other(let failureClass, let named):
      let which =
        named.isEmpty
        ? assessment.elements(of: failureClass).count == 2 ? "either" : "any 1" : "any other"
      return "\(which) \(Words.noun(of: failureClass))"
    case .each(let elements):
      let cluster = assessment.cluster
      let names = elements.count > 4 ? elements.prefix(3) : elements[...]
      let more = elements.count > 4 ? ["\(elements.count - 3) others"] : []
      guard elements[0].failureClass == .machine else {
        let noun = Words.noun(of: elements[0].failureClass)
        return Words.named(noun, names.map(\.name) + more)
      }
      if cluster.unnamedSubject(for: elements.map(\.name)) != nil {
        return "\([1: "the only", 2: "either"][elements.count] ?? "any 1") control-plane node"
      }
      return Words.listed(names.map { cluster.title(of: $0) ?? $0.name } + more, "or")
    }
  }
}

extension ReviewedFailure {
  /// Whether a service that the control plane needs fails as a whole, however redundant it is.
  fileprivate var isOfDependency: Bool {
    guard case .each(let elements) = self, case .dependency(let kind) = elements[0].failureClass
    else { return false }
    return kind == .external || kind == .webhook
  }
}

extension ReviewGrid.Cell {
  fileprivate var isOutage: Bool { tone == .alarm || tone == .bad }
}

internal import ClusterModel
internal import Syntax

/// The failures of a cluster, each with its effect. `what-if`, `table`, `diagram` and `report` all render
/// this value, so that they show the same results.
package struct FailureList {
  /// The failures that have one effect.
  package struct Row: Sendable {
    package let failure: ReviewedFailure
    package let effect: FailureEffect
  }

  /// The cluster that the results are for, without whatever is down already.
  package let assessment: Assessment
  /// Whether a component will not start, so that the results are those once it does.
  package private(set) var awaitsStart = false
  /// The elements that are lost in every scenario, such as a node in maintenance.
  package let base: [Element]
  package let machines: MachineMap
  /// The single failures, worst first. Every machine and failure domain is in exactly one row. A process is
  /// in a row only if its result is worse than its machine's, or if it has no known machine.
  package private(set) var singles: [Row] = []
  /// The elements that can still fail, widest first.
  private(set) var candidates: [Element] = []
  private var effects: [Element: FailureEffect] = [:]

  /// Lists the failures of a cluster as it is now, or once it starts.
  package init(_ described: Assessment, after base: [Element] = []) {
    let started = described.cluster.failures.isEmpty ? described.onceStarted : nil
    self.init(working: (started ?? described).ofWorkingServices, after: base)
    awaitsStart = started != nil
  }

  /// Lists the failures of an assessment's `ofWorkingServices`.
  package init(working assessment: Assessment, after base: [Element] = []) {
    self.assessment = assessment
    self.base = base
    machines = MachineMap(assessment)
    candidates = findCandidates()
    for element in candidates { effects[element] = effect(ofLosing: [element]) }

    let listed = candidates.filter { element in
      machines.hosts[element].map { result(of: element) > result(of: $0) } ?? true
    }
    let groups = listed.grouped { RowKey(roles: [role(of: $0)], effect: effect(of: $0)) }
    singles =
      joiningProcesses(groups).map { Row(failure: .each($0), effect: effect(of: $0[0])) }.worstFirst
  }

  /// Whether every service that users notice is down before any failure.
  package var isDown: Bool {
    FailureEffect.services.allSatisfy(assessment.excludedServices.contains)
  }

  /// The row for the loss of `base` alone.
  package var baseline: Row { Row(failure: .nothing, effect: effect(ofLosing: [])) }

  /// Returns the effect of a single failure.
  package func effect(of element: Element) -> FailureEffect {
    effects[element] ?? effect(ofLosing: [element])
  }

  func result(of element: Element) -> FailureEffect.Result { effect(of: element).result }

  func effect(ofLosing elements: [Element]) -> FailureEffect {
    assessment.effect(ofLosing: base + elements)
  }

  /// Joins the groups of processes that run on the same machines and have the same effect.
  private func joiningProcesses(_ groups: [[Element]]) -> [[Element]] {
    groups.grouped { Set($0.map { machines.hosts[$0] ?? $0 }) }
      .flatMap { $0.grouped { effect(of: $0[0]) } }.map { $0.flatMap(\.self) }
  }

  private func findCandidates() -> [Element] {
    let cluster = assessment.cluster
    let domains = cluster.levelsWidestFirst.flatMap { assessment.elements(of: .domain($0)) }
    let byKind = Dictionary(grouping: assessment.elements(of: .machine)) { machines.kinds[$0] }
    let kinds: [ReviewGroup.Kind?] = [.controlPlaneNode, .etcdMachine, .balancer, nil]
    // A dependency that expires fails on its date, not at random.
    let dependencies = cluster.dependencies.filter { $0.expires == nil && !$0.dependents.isEmpty }

    var all = domains + kinds.flatMap { byKind[$0] ?? [] }
    all += distinctProcesses + dependencies.map(\.element)
    let lost = Set(base.isEmpty ? [] : assessment.elementsDown(afterFailing: base))
    return all.uniqued.filter { element in
      !lost.contains(element) && !base.contains { $0.isDomain && machines.contains($0, element) }
    }
  }

  /// The processes whose crash is not covered by the loss of a machine. A machine that stays up can keep the
  /// VIP, and an API server without its etcd member can pass a health check.
  private var distinctProcesses: [Element] {
    let model = assessment.model
    let mayStrandVIP = Set(model.maskedProcesses.map { model.events[$0.event] })
    let hasBackends = assessment.cluster.balancers.contains { !$0.listedBackends.isEmpty }
    let types: [FailureClass] = [
      .apiServer, .etcdMember, .controllerManager, .scheduler, .loadBalancer,
    ]
    return types.flatMap(assessment.elements(of:)).filter {
      machines.hosts[$0] == nil || mayStrandVIP.contains($0)
        || hasBackends && $0.failureClass == .etcdMember
    }
  }

  /// The type of an element, and the kind of machine that it is or runs on.
  struct Role: Hashable {
    let failureClass: FailureClass
    let kind: ReviewGroup.Kind?
  }

  /// The properties that the scenarios of a row share.
  struct RowKey: Hashable {
    let roles: [Role]
    let effect: FailureEffect
  }

  func role(of element: Element) -> Role {
    Role(
      failureClass: element.failureClass, kind: machines.kinds[machines.hosts[element] ?? element])
  }
}

extension Assessment {
  /// Returns whether a row is an outage from one event that the verdict does not assume away.
  package func isSinglePointOfFailure(_ row: FailureList.Row) -> Bool {
    guard row.effect.result == .down, row.failure.isSingle else { return false }
    return !row.failure.isOfExternalService
      && !row.failure.namedElements.contains { $0.isDomain && enclosingDomains.contains($0) }
  }
}

extension [FailureList.Row] {
  /// The rows by result, and otherwise in the same order.
  var worstFirst: Self { sorted { $0.effect.result > $1.effect.result } }
}

internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
internal import OutputSupport
internal import Rules
internal import Syntax

/// A placement as `check` sees it: its spec is written, read back and assessed. The search only
/// counts machines, so this is what accounts for everything that an existing cluster keeps.
struct PlanEvaluation {
  /// A goal that the planned cluster does not meet.
  struct Shortfall: Sendable {
    let reason: String
    /// Whether a dependency is the cause, so that no other placement would meet the goal either.
    let isCertain: Bool
  }

  let request: PlanRequest
  let assessment: Assessment
  private let file: SourceFile
  let placement: Placement

  init(_ placement: Placement, _ request: PlanRequest) {
    let file = SourceFile(
      id: FileID(0), path: "cluster.yaml", text: PlannedSpec(placement, request).text)
    let parts = Formats.read(FormatInput(file)).parts.map(request.addingGeneratedHealthCheck)
    self.request = request
    self.file = file
    self.placement = placement
    assessment = Assessment(Cluster(merging: parts, name: request.name) { _ in file })
  }

  /// Evaluates a placement with the fewest changes to client access that meet the goals: none, a
  /// shared endpoint, or a load balancer on every node.
  static func best(_ placement: Placement, _ request: PlanRequest) -> PlanEvaluation {
    let first = PlanEvaluation(placement, request)
    let isInherited = request.endpoint == request.existing?.endpoint?.value
    let wasMachine = isInherited && request.existing?.hasMachineEndpoint == true
    let isMachine = isInherited && first.assessment.cluster.hasMachineEndpoint
    // An endpoint cannot stay if its machine is not part of the plan.
    var tried = wasMachine && !isMachine ? [] : [first]
    if !tried.isEmpty, first.shortfall == nil { return first }
    for variant in request.clientAccessVariants(sharingEndpoint: wasMachine || isMachine) {
      let evaluation = PlanEvaluation(placement, variant)
      if evaluation.shortfall == nil { return evaluation }
      tried.append(evaluation)
    }
    return tried.first(where: \.survivesApartFromDependencies) ?? tried.last ?? first
  }

  private var survivesApartFromDependencies: Bool {
    var stated = assessment.cluster.stated
    stated.dependencies = []
    let bare = Assessment(assessment.cluster.with(stated: stated))
    return request.survive.allSatisfy {
      if case .fails = bare.survives($0.failures, service: $0.service) { false } else { true }
    }
  }

  var unavailability: Double? { assessment.unavailability(of: .apiWrite) }

  // MARK: Unmet goals

  /// The first goal that is not met, if any.
  var shortfall: Shortfall? {
    for goal in request.survive {
      if case .fails(let witness) = assessment.survives(goal.failures, service: goal.service) {
        return shortfall(of: goal, witness)
      }
    }
    guard let limit = request.unavailability, let unavailability, unavailability > limit else {
      return nil
    }
    return dependencyDowntimeShortfall
      ?? Shortfall(
        reason: "the required availability is not met: API writes are down about "
          + "\(Self.downtime(unavailability))", isCertain: false)
  }

  private func shortfall(of goal: Requirements.Survive, _ witness: [Element]) -> Shortfall {
    let noun = request.assumed.contains(goal) ? "goal" : "requirement"
    let unmet = "\(noun) \"\(goal.failures.described)\" is not met"
    let loss = witness.map { "\($0.failureClass.name) \($0.name)" }.joined(separator: " plus ")
    let causes = assessment.dependencies(stopping: goal.service, afterFailing: witness)
    guard !causes.isEmpty else {
      let service = goal.service == .controlPlane ? "the control plane" : goal.service.rawValue
      let effect = witness.isEmpty ? "\(service) is down" : "losing \(loss) takes \(service) down"
      return Shortfall(
        reason:
          "\(unmet): \(effect). The search only counts machines per \(DomainType(request.level).noun); try "
          + "`haplan improve`", isCertain: false)
    }
    let isOwnFailure = witness.allSatisfy { element in causes.contains { $0.element == element } }
    let effect =
      isOwnFailure
      ? "the control plane needs \(Self.names(causes))"
      : "losing \(loss) takes down \(Self.names(causes))"
    return Shortfall(
      reason: "\(unmet): \(effect)\(Self.remedy(causes))", isCertain: areFixed(causes))
  }

  /// The shortfall if the dependencies alone are down for longer than the availability allows.
  var dependencyDowntimeShortfall: Shortfall? {
    guard let limit = request.unavailability, let (causes, share) = assessment.dependencyDowntime(),
      share > limit
    else { return nil }
    return Shortfall(
      reason: "the required availability is not met: outages of \(Self.names(causes)) alone stop "
        + "API writes for about \(Self.downtime(share))\(Self.remedy(causes))",
      isCertain: areFixed(causes))
  }

  /// Returns whether moving control-plane nodes cannot spread the replicas of these dependencies.
  private func areFixed(_ causes: [Dependency]) -> Bool {
    let nodes = assessment.cluster.nodes.map(\.name)
    return causes.allSatisfy { cause in
      cause.replicas.count < 2
        || !cause.replicas.compactMap(\.machine).contains(where: nodes.contains)
    }
  }

  static func names(_ dependencies: [Dependency]) -> String {
    Words.listed(dependencies.map { "\($0.kind.noun) \($0.name)" })
  }

  private static func remedy(_ causes: [Dependency]) -> String {
    causes.firstResult(\.remedy).map { ". To fix it, \($0)" } ?? ""
  }

  private static func downtime(_ unavailability: Double) -> String {
    "\(YearlyDowntime(unavailability: unavailability).rounded) a year"
  }

  // MARK: Findings

  /// Returns what `check` reports for the spec in a profile.
  func findings(in profile: Profile) -> [Finding] {
    // Certificates are checked at the same time as those of the existing cluster.
    let time = request.existing?.certificates.compactMap(\.checkedAt).max()
    let cluster = time.map { assessment.cluster.withUpkeepDependencies(at: $0, isRequested: true) }
    let checked = cluster.map { Assessment($0) } ?? assessment
    let view = ClusterView(
      cluster: checked.cluster, assessment: checked, profile: profile, files: [file], namedFiles: []
    )
    return RuleEngine.findings(in: view) { _ in [] }
  }
}

extension Cluster {
  /// Whether the endpoint is the address of one machine.
  fileprivate var hasMachineEndpoint: Bool {
    endpointNode != nil || !balancersNamedByEndpoint.isEmpty
  }
}

extension PlanRequest {
  /// Returns versions of the request with more and more redundant client access.
  fileprivate func clientAccessVariants(sharingEndpoint: Bool) -> [PlanRequest] {
    var variants: [PlanRequest] = []
    var next = self
    if sharingEndpoint, let old = endpoint {
      next.replacedEndpoint = old
      next.endpoint = virtualAddress.map {
        let port = HostPort.parse(old)?.port ?? StandardPort.apiServer
        return HostPort(host: HostPort.parse($0)?.host ?? $0, port: port).text
      }
      variants.append(next)
    }
    if !kept.hosted.isEmpty, !kept.isOnEveryNode {
      next.kept.isOnEveryNode = true
      variants.append(next)
    }
    return variants
  }
}

internal import ClusterAssembly
package import ClusterModel
internal import FaultTolerance
internal import Syntax

extension Plan {
  /// The planned cluster in the form that `check` evaluates, or `nil` if there is no placement.
  package var cluster: Cluster? {
    best.map { Cluster(merging: [fragment($0.placement)], name: request.name) { _ in nil } }
  }

  /// Whether the existing cluster misses a goal that its machines could meet, so that its config is at fault.
  package var needsConfigChange: Bool {
    guard request.minimizesChanges, best?.changes == 0, let existing = request.existing else {
      return false
    }
    let assessment = Assessment(existing)
    return request.survive.contains {
      if case .fails = assessment.survives($0.failures, service: $0.service) { true } else { false }
    }
  }

  /// Returns the fragment that a spec for this placement would produce.
  private func fragment(_ placement: Placement) -> ClusterFragment {
    // A planned cluster has no source file.
    let nowhere = Span(FileID(0), 0, 0)
    func located<Value>(_ value: Value) -> Located<Value> { Located(value, nowhere) }
    func places(_ zone: String) -> [FailureDomain] {
      request.hasDomains ? [FailureDomain(level: request.level, names: [zone], span: nowhere)] : []
    }
    let planned = PlannedCluster(placement, request)
    var fragment = ClusterFragment(format: .haplan, anchor: nowhere, isWhole: true)
    fragment.name = located(request.name)
    fragment.kubernetesVersion = request.kubernetesVersion.map(located)
    fragment.endpoint = request.endpoint.map(located)
    fragment.endpointPolicy = located(placement.endpoints(in: request))
    fragment.nodes = planned.nodes.map { node in
      var fact = NodeFact(name: node.name, span: nowhere)
      fact.address = node.address.map(located)
      fact.domains = places(node.zone)
      return fact
    }
    fragment.nodesStatedAt = nowhere
    fragment.etcdAnchor = nowhere
    fragment.topology = located(placement.isFullyStacked ? .stacked : .external)
    fragment.memberList = placement.isFullyStacked ? .onEachNode : .complete(nowhere)
    if !placement.isFullyStacked {
      for node in planned.nodes {
        guard let name = node.member else { continue }
        var fact = MemberFact(span: nowhere)
        fact.name = located(name)
        fact.node = located(node.name)
        fragment.members.append(fact)
      }
      fragment.members += planned.members.map { member in
        var fact = MemberFact(span: nowhere)
        fact.name = located(member.name)
        fact.clientURLs = member.address.map { [located(EmittedAddress.clientURL($0))] } ?? []
        fact.domains = places(member.zone)
        return fact
      }
    }
    fragment.balancers = planned.balancers.map { balancer in
      var fact = LoadBalancerFact(name: balancer.name, span: nowhere)
      fact.kind = request.balancerKind
      fact.address = balancer.address.map(located)
      fact.vip = request.virtualAddress.map(located)
      fact.domains = places(balancer.zone)
      return fact
    }
    fragment.balancers += request.kept.all(in: planned).map(\.fact)
    fragment.stated.balancersStatedAt = fragment.balancers.isEmpty ? nil : nowhere
    if !request.required.isEmpty || request.unavailability != nil {
      fragment.stated.requirements = Requirements(
        survive: request.required, duringMaintenance: nil,
        unavailability: request.unavailability.map(located), controllerTakeover: nil)
    }
    fragment.stated.assumptions = request.assumptions
    return fragment
  }
}

extension KeptBalancer {
  fileprivate var fact: LoadBalancerFact {
    let nowhere = Span(FileID(0), 0, 0)
    var fact = LoadBalancerFact(name: name, span: nowhere)
    fact.kind = kind
    fact.node = node.map { Located($0, nowhere) }
    fact.address = address.map { Located($0, nowhere) }
    fact.vip = vip.map { Located($0, nowhere) }
    fact.domains = domains
    return fact
  }
}

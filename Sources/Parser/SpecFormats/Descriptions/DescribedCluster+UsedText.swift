package import ClusterModel
internal import FormatSupport
package import Syntax

/// Finds the text that counts as read. `Remainder` reports the rest.
extension DescribedCluster {
  /// Returns the locations that must not be reported as unread: statements that reached the model,
  /// that agree with it, or that are ignored on purpose (`inert`), such as workers.
  func usedText(of part: ClusterFragment) -> [Span] {
    var spans = part.factSpans + description.inert + description.marks.map(\.span)
    spans += uncounted.flatMap(\.evidence)
    if let sections = description.spec.sections {
      spans += sections.valueSpans + sections.aliasSpans
    }

    // Any of these that disagreed would be a problem.
    spans +=
      (description.names + description.versions).map(\.span) + description.topologies.map(\.span)
    if let tool = description.tool { spans.append(tool.span) }
    return spans + machineSpans + usedDomainSpans + usedBalancerSpans(of: part)
  }

  /// The text that identifies each machine and gives its role.
  private var machineSpans: [Span] {
    var spans: [Span] = []
    for (role, list) in lists {
      for machine in list.machines {
        spans += machine.evidence
        if let name = machine.name { spans.append(name.span) }
        if let address = machine.address { spans.append(address.span) }
        if role == .members, let isLearner = machine.isLearner { spans.append(isLearner.span) }
        if role == .balancers { spans += machine.balancer.kinds.map(\.span) }
      }
    }
    return spans
  }

  /// The failure domains of every type that a machine has. If one zone has a machine, an empty zone
  /// counts as read too.
  private var usedDomainSpans: [Span] {
    let levels = Set(lists.values.flatMap(\.machines).flatMap(\.domains).map(\.level))
    let places = description.places.filter { levels.contains($0.domain.level) }
    let domains: [FailureDomain] = places.flatMap { [$0.domain] + $0.outer }
    return domains.filter { levels.contains($0.level) }.map(\.span)
  }

  /// Returns the text about the endpoint and the load balancers that agrees with the fragment.
  private func usedBalancerSpans(of part: ClusterFragment) -> [Span] {
    var spans: [Span] = []
    let shared = description.balancer
    if !part.balancers.isEmpty { spans += shared.kinds.map(\.span) }
    if let hasBalancer = description.hasBalancer, part.balancers.isEmpty {
      spans.append(hasBalancer.span)
    }
    if let port = shared.port, part.endpoint?.value.hasSuffix(":\(port.value)") == true {
      spans.append(port.span)
    }

    let usedAddresses = [part.endpoint] + part.balancers.flatMap { [$0.vip, $0.address] }
    let usedHosts = usedAddresses.compactMap { address in
      address.flatMap { EndpointURL.parse($0.value)?.host }
    }
    for address in description.endpoints + shared.vips + shared.addresses {
      let host = EndpointURL.parse(address.value)?.host ?? ""
      if usedHosts.contains(host) { spans.append(address.span) }
    }
    return spans
  }
}

extension ClusterFragment {
  /// The locations of the values that the fragment holds, apart from the machines' names and counts.
  package var factSpans: [Span] {
    let domains =
      (nodes + etcdHosts).flatMap(\.domains) + members.flatMap(\.domains)
      + balancers.flatMap(\.domains)

    var texts: [Located<String>] = []
    if let kubernetesVersion { texts.append(kubernetesVersion) }
    if let endpoint { texts.append(endpoint) }
    texts += (nodes + etcdHosts).flatMap(\.addresses)
    texts += members.flatMap { $0.clientURLs + $0.peerURLs }
    texts += endpointList?.value ?? []
    for balancer in balancers {
      if let address = balancer.address { texts.append(address) }
      if let vip = balancer.vip { texts.append(vip) }
      texts += balancer.backends?.value.map(\.text) ?? []
    }

    var spans = domains.map(\.span) + texts.map(\.span)
    spans += flagSets.flatMap(\.flags).flatMap { [$0.nameSpan, $0.valueSpan] }
    spans += stated.requirements?.survive.map(\.span) ?? []
    if let endpointPolicy { spans.append(endpointPolicy.span) }
    if let unavailability = stated.requirements?.unavailability {
      spans.append(unavailability.span)
    }
    if let takeover = stated.requirements?.controllerTakeover { spans.append(takeover.span) }
    return spans
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Merges a machine that has both spec keys and others, as `{name: m1, runs: [etcd], ip: 10.0.0.1}`
/// does. The spec's facts take precedence.
extension ClusterFragment {
  /// Gives the described nodes and members the facts that the spec's reader found for them.
  mutating func adoptMachineFacts(of spec: ClusterFragment) {
    let specNodes = Dictionary(spec.nodes.map { ($0.span, $0) }) { first, _ in first }
    for index in nodes.indices {
      guard let own = specNodes[nodes[index].span] else { continue }
      nodes[index].otherAddresses = own.otherAddresses
      nodes[index].components = own.components
      nodes[index].endpointPolicy = own.endpointPolicy
      nodes[index].domains.adopt(own.domains)
    }

    for index in members.indices {
      // The spec locates a member without a name at its whole item.
      let span = members[index].span
      guard let own = spec.members.first(where: { $0.span.contains(span) }) else { continue }
      if !own.clientURLs.isEmpty { members[index].clientURLs = own.clientURLs }
      if !own.peerURLs.isEmpty { members[index].peerURLs = own.peerURLs }
      members[index].isStarted = own.isStarted
      members[index].node = own.node ?? members[index].node
      if isPlaced(own.node) { members[index].domains = [] }
      members[index].domains.adopt(own.domains)
    }

    // The zones of counted machines are exact too.
    let zones = TextRanges(spec.nodes.flatMap(\.domains).map(\.span))
    for index in nodes.indices {
      for (position, domain) in nodes[index].domains.enumerated() where zones.covers(domain.span) {
        nodes[index].domains[position].isExact = true
      }
    }
  }

  /// Gives the described load balancers the facts that the spec's reader found for them.
  mutating func adoptBalancerFacts(of spec: [LoadBalancerFact]) {
    for index in balancers.indices {
      guard let own = spec.first(where: { $0.span == balancers[index].span }) else { continue }
      balancers[index].usesBGP = own.usesBGP || balancers[index].usesBGP
      balancers[index].backends = own.backends ?? balancers[index].backends
      if nodes.contains(where: { $0.name == own.node?.value }) { balancers[index].node = own.node }
      if isPlaced(own.node) { balancers[index].domains = [] }
      balancers[index].domains.adopt(own.domains)
    }
  }

  /// Removes the flags and certificates of the machines that do not count, such as retired ones.
  mutating func removeSettingsOfUnlistedMachines() {
    let names = Set(nodes.map(\.name) + members.compactMap { ($0.node ?? $0.name)?.value })
    func isUnlisted(_ machine: String?) -> Bool { machine.map { !names.contains($0) } ?? false }
    flagSets.removeAll { isUnlisted($0.machines.name) }
    stated.maintenance.certificates.removeAll { isUnlisted($0.machine) }
  }

  /// Returns whether a control-plane node has failure domains, which then apply to all that it runs.
  private func isPlaced(_ node: Located<String>?) -> Bool {
    nodes.contains { $0.name == node?.value && !$0.domains.isEmpty }
  }
}

extension [FailureDomain] {
  /// Replaces the domains that a spec states too, under any name for their type.
  fileprivate mutating func adopt(_ stated: [FailureDomain]) {
    removeAll { domain in
      stated.contains { $0.span.overlaps(domain.span) || $0.level == domain.level }
    }
    insert(contentsOf: stated, at: 0)
  }
}

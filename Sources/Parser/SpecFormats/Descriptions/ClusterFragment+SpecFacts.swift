internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Merges a machine that has both spec keys and others, as `{name: m1, runs: [etcd], ip: 10.0.0.1}`
/// does. The spec's facts take precedence.
extension ClusterFragment {
  /// Gives the described nodes and members the facts that the spec's reader found for them.
  mutating func adoptMachineFacts(of spec: ClusterFragment) {
    adoptNodeFacts(of: spec)
    adoptMemberFacts(of: spec)
    markDomainsAsExact(statedIn: spec)
  }

  private mutating func adoptNodeFacts(of spec: ClusterFragment) {
    // Both readers read the same file, so the same location means the same node.
    let specNodes = Dictionary(spec.nodes.map { ($0.span, $0) }) { first, _ in first }
    for index in nodes.indices {
      guard let specNode = specNodes[nodes[index].span] else { continue }
      nodes[index].otherAddresses = specNode.otherAddresses
      nodes[index].components.formIntersection(specNode.components)
      nodes[index].endpointPolicy = specNode.endpointPolicy
      nodes[index].domains.adopt(specNode.domains)
    }
  }

  private mutating func adoptMemberFacts(of spec: ClusterFragment) {
    for index in members.indices {
      // The spec locates a member without a name at its whole item.
      let span = members[index].span
      guard let specMember = spec.members.first(where: { $0.span.contains(span) }) else { continue }

      if !specMember.clientURLs.isEmpty { members[index].clientURLs = specMember.clientURLs }
      if !specMember.peerURLs.isEmpty { members[index].peerURLs = specMember.peerURLs }
      members[index].isStarted = specMember.isStarted
      members[index].node = specMember.node ?? members[index].node
      // A member takes the failure domains of its node, unless the spec gives it its own.
      if hasDomains(node: specMember.node) { members[index].domains = [] }
      members[index].domains.adopt(specMember.domains)
    }
  }

  /// Makes the names of the failure domains that come from spec keys case-sensitive, as in any
  /// spec.
  private mutating func markDomainsAsExact(statedIn spec: ClusterFragment) {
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
      guard let stated = spec.first(where: { $0.span == balancers[index].span }) else { continue }
      balancers[index].usesBGP = stated.usesBGP || balancers[index].usesBGP
      balancers[index].backends = stated.backends ?? balancers[index].backends

      let runsOnKnownNode = nodes.contains { $0.name == stated.node?.value }
      if runsOnKnownNode { balancers[index].node = stated.node }
      if hasDomains(node: stated.node) { balancers[index].domains = [] }
      balancers[index].domains.adopt(stated.domains)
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
  private func hasDomains(node: Located<String>?) -> Bool {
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

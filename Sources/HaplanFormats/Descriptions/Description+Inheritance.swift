internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension Description {
  /// Adds the statements of the keys beside a cluster, except those that the cluster overrides.
  mutating func inherit(_ outer: Description) {
    var overridden: [Span] = []
    func kept<Statement>(
      _ statements: [Statement], at span: (Statement) -> [Span],
      unless isOverridden: (Statement) -> Bool
    ) -> [Statement] {
      overridden += statements.filter(isOverridden).flatMap(span)
      return statements.filter { !isOverridden($0) }
    }
    let own = self
    var roles = Set(lists.filter { !$0.isGuess }.map(\.role) + countsPerDomain.map(\.role))
    // The default members belong to the default topology.
    if let topology = topologies.first?.value,
      topology != outer.topologies.first?.value ?? .external
    {
      roles.insert(.members)
    }
    if spec["loadBalancers"]?.kind == .sequence { roles.insert(.balancers) }
    versions += kept(outer.versions, at: { [$0.span] }, unless: { _ in !own.versions.isEmpty })
    endpoints += kept(outer.endpoints, at: { [$0.span] }, unless: { _ in !own.endpoints.isEmpty })
    topologies += kept(
      outer.topologies, at: { [$0.span] }, unless: { _ in !own.topologies.isEmpty })
    goals += kept(outer.goals, at: { [$0.span] }, unless: { _ in !own.goals.isEmpty })
    witnesses += kept(outer.witnesses, at: { [$0.span] }, unless: { _ in !own.witnesses.isEmpty })
    lists += kept(
      outer.lists, at: \.text,
      unless: { list in
        roles.contains(list.role) && !list.isGuess
          || own.lists.contains { $0.key == list.key && $0.role == list.role }
      })
    endpointLists += kept(
      outer.endpointLists, at: \.list.text, unless: { _ in !own.endpointLists.isEmpty })
    countsPerDomain += kept(
      outer.countsPerDomain, at: { [$0.count.span] }, unless: { roles.contains($0.role) })
    spreads += kept(
      outer.spreads, at: { [$0.node.span] },
      unless: { spread in
        own.spreads.contains { $0.level == spread.level && $0.role == spread.role }
      })
    settings += kept(
      outer.settings, at: { [$0.flag.entrySpan] },
      unless: { setting in
        own.settings.contains {
          $0.flag.name == setting.flag.name && $0.machine == nil
            && [nil, setting.component].contains($0.component)
        }
      })
    overridden += spec.inherit(
      outer.spec, except: roles.contains(.balancers) ? ["loadBalancers"] : [])
    balancer = balancer.completed(by: outer.balancer)
    overridden += Set(outer.balancer.spans).subtracting(balancer.spans)
    endpointPolicy = endpointPolicy ?? outer.endpointPolicy
    overridden += [unavailability.flatMap { _ in outer.unavailability?.span }].compactMap(\.self)
    unavailability = unavailability ?? outer.unavailability
    tool = tool ?? outer.tool
    workers = workers ?? outer.workers
    if header.isEmpty { header = outer.header }
    namesKubernetes = namesKubernetes || outer.namesKubernetes
    entries += outer.entries
    inert += outer.inert + overridden + outer.names.map(\.span)
    marks += outer.marks
    networks += outer.networks
    guesses += outer.guesses.filter { guess in !overridden.contains { $0.overlaps(guess.span) } }
    problems += outer.problems
  }
}

extension Description.MachineList {
  /// The values that make up the list.
  fileprivate var text: [Span] { machines.flatMap(\.origins).map(\.container.span).uniqued }
}

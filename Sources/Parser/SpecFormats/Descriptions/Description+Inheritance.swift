internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension Description {
  /// Adds the statements of the keys beside a cluster, except those that the cluster overrides.
  mutating func inherit(_ outer: Description) {
    dropEmptyTopologies(inheriting: outer.topologies.first?.value)
    let ownRoles = rolesOverriding(outer)
    var overridden = inheritStatements(of: outer, ownRoles: ownRoles)
    overridden += spec.inherit(
      outer.spec, except: ownRoles.contains(.balancers) ? ["loadBalancers"] : [])

    overridden += inheritBalancer(of: outer, isReplaced: ownRoles.contains(.balancers))

    if unavailability != nil, let shared = outer.unavailability { overridden.append(shared.span) }
    unavailability = unavailability ?? outer.unavailability
    if takeoverLimit != nil, let shared = outer.takeoverLimit { overridden.append(shared.span) }
    takeoverLimit = takeoverLimit ?? outer.takeoverLimit
    endpointPolicy = endpointPolicy ?? outer.endpointPolicy
    tool = tool ?? outer.tool
    if topologies.isEmpty, spec["datastore"] == nil { datastore = datastore ?? outer.datastore }
    workers = workers ?? outer.workers
    if header.isEmpty { header = outer.header }
    namesKubernetes = namesKubernetes || outer.namesKubernetes
    entries += outer.entries
    marks += outer.marks
    networks += outer.networks
    problems += outer.problems

    // An overridden default counts as read, and any guess about it no longer applies.
    inert += outer.inert + overridden + outer.names.map(\.span)
    guesses += outer.guesses.filter { guess in !overridden.contains { $0.overlaps(guess.span) } }
  }

  /// Adds the default settings of the load balancers, and returns the text of those that do not apply.
  private mutating func inheritBalancer(of outer: Description, isReplaced: Bool) -> [Span] {
    var overridden: [Span] = []
    if hasBalancer != nil || isReplaced || !balancer.isEmpty {
      overridden += [outer.hasBalancer?.span].compactMap(\.self)
    } else {
      hasBalancer = outer.hasBalancer
    }

    let isTurnedOff = hasBalancer?.value == false && hasBalancer?.span != outer.hasBalancer?.span
    if isTurnedOff {
      overridden += [outer.balancer.port?.span, outer.balancer.name?.span].compactMap(\.self)
    } else {
      balancer = balancer.completed(by: outer.balancer)
    }
    return overridden + Set(outer.balancer.spans).subtracting(balancer.spans)
  }

  /// Returns the roles for which the cluster does not use the default machines.
  private func rolesOverriding(_ outer: Description) -> Set<MachineEdit.List> {
    let stated = lists.filter { !$0.isGuess && !$0.coversOnlySomeNodes(of: outer.lists) }
    var roles = Set(stated.map(\.role) + countsPerDomain.map(\.role))
    if spec["loadBalancers"]?.kind == .sequence || hasBalancer?.value == false {
      roles.insert(.balancers)
    }

    // The default members belong to the default topology, which is external unless stated. A
    // cluster with `etcd: stacked` does not inherit the hosts of an external etcd.
    let defaultTopology = outer.topologies.first?.value ?? .external
    if let topology = topologies.first?.value, topology != defaultTopology {
      roles.insert(.members)
    }
    return roles
  }

  /// Appends the statements of `outer` that the cluster does not override, and returns the text of the rest.
  private mutating func inheritStatements(of outer: Description, ownRoles: Set<MachineEdit.List>)
    -> [Span]
  {
    var overridden: [Span] = []
    func inherit<Statement>(
      _ statements: WritableKeyPath<Description, [Statement]>, spans: (Statement) -> [Span],
      unless isOverridden: (Statement) -> Bool
    ) {
      for statement in outer[keyPath: statements] {
        if isOverridden(statement) {
          overridden += spans(statement)
        } else {
          self[keyPath: statements].append(statement)
        }
      }
    }

    // The copy has only the cluster's own statements, while `self` gains the inherited ones.
    let cluster = self
    inherit(\.versions, spans: { [$0.span] }, unless: { _ in !cluster.versions.isEmpty })
    inherit(\.endpoints, spans: { [$0.span] }, unless: { _ in !cluster.endpoints.isEmpty })
    inherit(\.topologies, spans: { [$0.span] }, unless: { _ in !cluster.topologies.isEmpty })
    inherit(\.goals, spans: { [$0.span] }, unless: { _ in !cluster.goals.isEmpty })
    inherit(\.witnesses, spans: \.spans, unless: { _ in cluster.statesWitnesses })
    inherit(\.lists, spans: \.spans, unless: { cluster.overrides(list: $0, ownRoles: ownRoles) })
    inherit(\.endpointLists, spans: \.list.spans, unless: { _ in !cluster.endpointLists.isEmpty })
    inherit(\.countsPerDomain, spans: { [$0.count.span] }, unless: { ownRoles.contains($0.role) })
    inherit(\.spreads, spans: { [$0.node.span] }, unless: cluster.overrides(spread:))
    inherit(\.settings, spans: { [$0.flag.entrySpan] }, unless: cluster.overrides(setting:))
    return overridden
  }

  /// Returns whether the cluster replaces a default list: by its stated role, or under the same key.
  private func overrides(list: MachineList, ownRoles: Set<MachineEdit.List>) -> Bool {
    let isLimitOnAPIServers =
      list.coversOnlySomeNodes(of: lists) && !lists.contains(where: \.isOfAPIServers)
    if isLimitOnAPIServers { return false }
    if ownRoles.contains(list.role), !list.isGuess { return true }
    return lists.contains {
      $0.key == list.key && $0.role == list.role && $0.isOfAPIServers == list.isOfAPIServers
    }
  }

  private var statesWitnesses: Bool { hasWitnessKey || !witnesses.isEmpty }

  private func overrides(spread: Spread) -> Bool {
    spreads.contains { $0.level == spread.level && $0.role == spread.role }
  }

  /// Returns whether the cluster sets the same flag on all machines, for the same component or in general.
  private func overrides(setting: Setting) -> Bool {
    settings.contains {
      $0.flag.name == setting.flag.name && $0.machine == nil
        && ($0.component == nil || $0.component == setting.component)
    }
  }
}

extension Description.MachineList {
  /// The locations of the values that make up the list.
  fileprivate var spans: [Span] { machines.flatMap(\.origins).map(\.container.span).uniqued }
}

extension MachineRow {
  /// The locations of the values that describe the machine.
  fileprivate var spans: [Span] {
    [span] + evidence + domains.map(\.span) + [address?.span].compactMap(\.self)
  }
}

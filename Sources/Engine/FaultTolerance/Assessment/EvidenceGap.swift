package import ClusterModel
package import Syntax

/// The input that an unproven requirement lacks. `NextSteps` chooses the step that provides it.
package enum Need: Sendable {
  case topic(MissingFact.Topic)
  case fact(MissingFact)
  /// The values that run, of the settings that decide the failover time.
  case timings
  /// An edit to config that is ambiguous as it is written, as an imperative.
  case edit(String)
}

/// A guess or a missing fact that keeps some requirements from being met.
///
/// Only a documented default, or a pessimistic assumption under which the real cluster can only do better,
/// leaves no gap. The switches below have no `default`, so a new kind does not compile without that decision.
package struct EvidenceGap: Sendable {
  /// The requirements that a gap leaves unproven.
  enum Reach: Equatable {
    /// All that concern failures or availability.
    case topology
    /// Those of them that include the loss of a failure domain.
    case domains
    /// Those of them that include the loss of a failure domain of this type.
    case domain(String)
    /// Those of them that need the path from clients to the API servers.
    case clientAccess
    case takeover
    /// The limits on the takeover time that are not met if the assumption is wrong.
    case slowerTakeover
  }

  let reach: Reach
  /// The cause, as a clause.
  package let reason: String
  package let need: Need
  package var span: Span?
}

extension EvidenceGap {
  /// Creates the gap that an assumption leaves: the requirements that it keeps unproven (`reach`),
  /// and the input that closes it (`need`). Returns `nil` if a requirement may safely rest on the
  /// assumption.
  init?(_ assumption: Assumption, in cluster: Cluster) {
    let isSpec = cluster.formats.contains(.haplan)

    switch assumption {
    // The documented defaults of an installer, a spec or a description, and the user's own statements.
    case .localDatastore, .embeddedEtcd, .stackedEtcd, .noEtcdKey, .noEtcdRole, .noEtcdGroup,
      .etcdTopology,
      .evenSpread(_, ofNamedMachines: false),
      .sharedLeaseFlags, .secondsWithoutUnit, .keyIsRequirement, .existingBalancer, .layer2Network,
      .dumpIsCurrent, .oneInventory, .kubePrismStaysLocal, .kubesprayNotUpgraded:
      return nil
    case .allEtcdEndpoints where isSpec, .noLocalEtcdMember where isSpec,
      .noLocalAPIServer where isSpec, .sharedAddress where cluster.listsBalancers:
      return nil
    case .everyNodeHoldsVIP where cluster.stated.declaration?.coversBalancers == true: return nil
    // Every other pairing gives the same result.
    case .backendsAreAPIServers where cluster.hasOneBackendForEachUnaddressedNode,
      .sameOrder where cluster.hasInterchangeableMachines:
      return nil
    // These can only lower a tolerance.
    case .sharedDomain, .sameDomain, .endpointIsNode, .repeatedEntries, .keyIsEtcdServers, .noRole,
      .ingressOnly, .outOfService, .noBalancer, .balancersFound:
      return nil
    // `limitingToEvidence` evaluates the worst case of these, or limits the result to a scope.
    case .clientAccess, .externalEndpoint, .datastoreStaysUp, .domainStaysUp, .backendsAreNodes,
      .localProxies:
      return nil
    // A count from the user is trusted. A guessed count gets its gap from its `CountSource`.
    case .nodeCount: return nil
    // The Ansible group's name and the playbooks that run on it both indicate the control plane.
    case .installedOnGroups(_, areNamed: true): return nil

    case .installedOnGroups(_, areNamed: false): (reach, need) = (.topology, .topic(.nodeCount))
    // One more machine never hurts, unless it shares a failure domain with others.
    case .nodesFound: (reach, need) = (.domains, .topic(.nodeCount))
    case .membersFound: (reach, need) = (.domains, .topic(.members))
    case .allEtcdEndpoints, .noLocalEtcdMember, .otherEtcdServers, .sharedConfig:
      (reach, need) = (.topology, .topic(.etcdEndpoints))
    case .oneListedMember: (reach, need) = (.slowerTakeover, .topic(.etcdEndpoints))
    case .sharedAddress, .everyNodeHoldsVIP, .taskRuns:
      (reach, need) = (.clientAccess, .topic(.vip))
    case .sameLeaseTimings, .timingsNotPatched, .upstreamTimings:
      (reach, need) = (.takeover, .timings)

    case .evenSpread(let level, ofNamedMachines: true):
      (reach, need) = (.domain(level), .edit("give each named machine its own `\(level)`"))
    case .keysAreZones, .sameOrder, .groupIsDomain, .variableIsDomain:
      (reach, need) = (.domains, .edit("give each machine its own `zone`, or other failure domain"))
    case .keyIsControlPlane, .rolesFromNames:
      (reach, need) = (.topology, .edit("give each machine a `role`"))
    case .sameMachines, .membersOnNodes, .countedInOrder, .endpointsInOrder, .backendsAreAPIServers,
      .etcdNetwork:
      (reach, need) = (
        .topology, .edit("list the nodes and the etcd members with all their addresses in a spec")
      )
    case .noLocalAPIServer: (reach, need) = (.topology, .edit("set `connectsTo` in a spec"))
    case .configuresHosts:
      (reach, need) = (
        .topology, .edit("list both files as one entry under `clusters` in .haplan.yaml")
      )
    case .forwardedEndpoint:
      (reach, need) = (.clientAccess, .edit("use the load balancers' port in the endpoint"))
    case .currentKubespray:
      (reach, need) = (
        .slowerTakeover,
        .edit(
          "if kubespray 2.31 or later installed the cluster, set `connectsTo: local` under "
            + "`controllerManager` and `scheduler` in a spec from `haplan convert`")
      )
    }
    reason = "haplan only assumes that \(assumption.text)"
    span = cluster.stated.guesses.first { $0.value == assumption }?.span
  }

  init(_ doubt: FindingDoubt) {
    self.init(reach: .topology, reason: doubt.reason, need: .edit(doubt.step), span: doubt.span)
  }

  fileprivate init(_ doubt: BackendDoubt) {
    self.init(
      reach: .clientAccess,
      reason: "no file shows which API servers are behind \(Words.few(doubt.hosts))",
      need: .edit("use the nodes' own names or addresses as the backends"), span: doubt.span)
  }

  /// Creates the gap that a missing fact leaves, or returns `nil` if the lack cannot make the
  /// cluster look better than it is.
  init?(_ fact: MissingFact, in cluster: Cluster) {
    // A fact with an `evaluation` is in a form that haplan does not evaluate, but another file may
    // have supplied it.
    let isSuppliedElsewhere = fact.evaluation != nil && !cluster.unevaluated.contains(fact)
    let requirements = cluster.stated.requirements?.allFailuresToSurvive ?? []
    // A fact located at a requirement only says that this one cannot be checked, not the others.
    if isSuppliedElsewhere || requirements.contains(where: { $0.span == fact.span }) { return nil }

    switch fact.topic {
    // The failure model is unknown or pessimistic without these, unless another file has supplied them.
    case .nodeCount, .members, .machines, .etcdEndpoints, .clientAccess, .datastore, .dqlite,
      .hiddenControlPlane,
      .kubernetesVersion:
      return nil
    // These are about a machine or a control plane that is no part of this one.
    case .formerMember, .hostedControlPlane: return nil
    // The setting is unknown in the model, and so is everything that depends on it.
    case .unreadSetting: return nil
    // A release changes no tolerance.
    case .distributionVersion: return nil
    case .failureDomains: reach = .domains
    case .endpoint, .vip, .vipRelease: reach = .clientAccess
    case .placement, .unknownMachine, .overlay, .webhook, .repeatedFlag, nil: reach = .topology
    }

    reason = fact.message
    span = fact.span
    need = fact.topic == .repeatedFlag ? .edit("set the flag only once") : .fact(fact)
  }

  /// Creates the gap for a guessed node count, such as one from an example file or from the name of
  /// an inventory group. Returns `nil` if other files remove every caveat of the guess.
  init?(_ source: CountSource, in cluster: Cluster) {
    let apiServerFlags = cluster.flagSets.filter {
      $0.component == .apiServer && $0.style != .derived
    }
    let apiServerMachines = apiServerFlags.map(\.machines.name)

    let isConfirmed = source.caveats.allSatisfy { caveat in
      switch caveat {
      // A name is no longer the only evidence if a file starts an API server on each of its machines.
      case .name, .nameOrDescription:
        cluster.controlPlaneNodes.allSatisfy { apiServerMachines.contains($0.name) }
      case .defaultValue, .example, .page, .notes, .template: false
      }
    }
    if isConfirmed { return nil }

    self.init(
      reach: .topology, reason: "the number of nodes comes from \(source.text)",
      need: .topic(.nodeCount), span: source.span)
  }

  /// Creates the gap for a dedicated keepalived machine whose proxy config, such as haproxy.cfg,
  /// was not found, so that its backends are a guess. Returns `nil` for any other load balancer,
  /// and if the user lists the load balancers, because routing to every API server is then the
  /// documented default.
  fileprivate init?(missingProxyOf balancer: LoadBalancer, in cluster: Cluster) {
    guard !cluster.listsBalancers, balancer.format == .keepalived, balancer.node == nil,
      case .all = balancer.backends
    else { return nil }

    self.init(
      reach: .clientAccess,
      reason: "no file shows where \(balancer.machineName) sends the traffic for its VIP",
      need: .edit("add the config of the proxy on \(balancer.machineName)"), span: balancer.span)
  }

  /// Returns `nil` unless the name of a machine, or an address that clients use, is a placeholder.
  fileprivate init?(host: String, at span: Span, reach: Reach) {
    guard Placeholder.isUnfilled(host) else { return nil }
    self.init(
      reach: reach, reason: "`\(host)` is a placeholder",
      need: .edit("replace it with the real value"),
      span: span)
  }
}

extension Cluster {
  /// Whether the control-plane nodes are a guess that no other file confirms.
  package var hasGuessedNodes: Bool {
    if !stated.rivals.isEmpty { return true }
    if let source = stated.countSource, EvidenceGap(source, in: self) != nil { return true }
    return stated.declaration?.coversNodes != true
      && stated.guesses.contains {
        if case .installedOnGroups(_, areNamed: false) = $0.value { true } else { false }
      }
  }

  /// Whether a spec or `.haplan.yaml` lists the load balancers.
  fileprivate var listsBalancers: Bool {
    let isListedInSpec = formats.contains(.haplan) && stated.balancersStatedAt != nil
    return isListedInSpec || stated.declaration?.balancers != nil
  }
}

extension Assessment {
  /// The guesses, missing facts and placeholders that keep some requirements from being met.
  var evidenceGaps: [EvidenceGap] {
    var gaps = placeholderGaps
    gaps += entryPoint.balancers.compactMap { EvidenceGap(missingProxyOf: $0, in: cluster) }
    gaps += [holderGap, endpointGap].compactMap(\.self)
    gaps += cluster.backendDoubts.map { EvidenceGap($0) }
    if let source = cluster.stated.countSource, let gap = EvidenceGap(source, in: cluster) {
      gaps.append(gap)
    }
    gaps += cluster.missingFacts.compactMap { EvidenceGap($0, in: cluster) }
    gaps += premises.compactMap { EvidenceGap($0, in: cluster) }
    return gaps
  }

  /// The gap if the VIP may stay on a load balancer that has lost all of its backends.
  private var holderGap: EvidenceGap? {
    doubtfulHolder.map { holder in
      EvidenceGap(
        reach: .clientAccess,
        reason:
          "no file shows that the VIP leaves \(holder.machineName) if all of its backends are down",
        need: .edit("list every API server as a backend of \(holder.machineName)"),
        span: holder.span)
    }
  }

  /// The gap if the endpoint is an IP address, and each load balancer only has another one.
  private var endpointGap: EvidenceGap? {
    let balancers = entryPoint.balancers
    guard entryPoint.kind == .separateAddresses, let endpoint = cluster.endpoint,
      let address = IPAddress.parse(HostName.addressKey(endpoint.value)),
      balancers.allSatisfy({
        !$0.holdsVIP
          && $0.address.flatMap { IPAddress.parse($0.value) }.map { $0 != address } == true
      })
    else { return nil }

    return EvidenceGap(
      reach: .clientAccess, reason: "no load balancer has the endpoint's address, \(address)",
      need: .edit("if the load balancers share \(address), give each of them that `vip`"),
      span: endpoint.span)
  }

  /// A gap for each machine name, VIP or endpoint that is still a placeholder.
  private var placeholderGaps: [EvidenceGap] {
    var machines = cluster.nodes.map { Located($0.name, $0.span) }
    machines += cluster.etcd.members.map { Located($0.name, $0.span) }

    var clientHosts = entryPoint.balancers.map { Located($0.machineName, $0.span) }
    clientHosts += entryPoint.balancers.compactMap(\.vip)
    if let endpoint = cluster.endpoint { clientHosts.append(endpoint) }

    return machines.compactMap { EvidenceGap(host: $0.value, at: $0.span, reach: .topology) }
      + clientHosts.compactMap { EvidenceGap(host: $0.value, at: $0.span, reach: .clientAccess) }
  }
}

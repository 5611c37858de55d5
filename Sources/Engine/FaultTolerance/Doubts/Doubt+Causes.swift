internal import ClusterModel
internal import Syntax

// A documented default leaves no doubt. The switches below have no `default`, so a new assumption or missing
// fact does not compile without that decision.
extension Doubt {
  /// Creates the doubt that an assumption leaves, or returns `nil` if every result may safely rest on it.
  init?(_ assumption: Assumption, in cluster: Cluster) {
    guard let (reach, need) = Self.effect(of: assumption, in: cluster), !reach.isEmpty else {
      return nil
    }

    let reason =
      if case .backendsAreNodes(let names) = assumption {
        "it depends on \(Words.few(names)), which only a load balancer lists"
      } else {
        "haplan only assumes that \(assumption.text)"
      }
    self.init(
      .assumption(assumption), reach: reach, reason, need: need,
      at: cluster.location(of: assumption) ?? cluster.anchor)
  }

  private static func effect(of assumption: Assumption, in cluster: Cluster) -> ([Reach], Need)? {
    let isSpec = cluster.formats.contains(.haplan)
    let placeMachines = Need.edit("give each machine its own `zone`, or other failure domain")
    func findings(about level: String) -> [Reach] {
      cluster.areNodesConfirmed ? [] : [.findings(.domains(of: level))]
    }

    switch assumption {
    // The documented defaults of an installer, a spec or a description, and the user's own statements.
    case .localDatastore, .embeddedEtcd, .stackedEtcd, .noEtcdKey, .noEtcdRole, .noEtcdGroup,
      .etcdTopology, .evenSpread(_, ofNamedMachines: false), .nodeCount, .sharedLeaseFlags,
      .secondsWithoutUnit,
      .keyIsRequirement, .existingBalancer, .layer2Network, .dumpIsCurrent, .oneInventory,
      .kubePrismStaysLocal, .kubesprayNotUpgraded:
      return nil
    case .allEtcdEndpoints where isSpec, .noLocalEtcdMember where isSpec,
      .noLocalAPIServer where isSpec, .sharedAddress where cluster.listsBalancers,
      .everyNodeHoldsVIP where cluster.stated.declaration?.coversBalancers == true:
      return nil
    // Every other pairing gives the same result.
    case .backendsAreAPIServers where cluster.hasOneBackendForEachUnaddressedNode,
      .sameOrder where cluster.hasInterchangeableMachines:
      return nil
    // These can only lower a tolerance.
    case .sameDomain, .endpointIsNode, .repeatedEntries, .keyIsEtcdServers, .noRole, .ingressOnly,
      .outOfService, .noBalancer, .balancersFound:
      return nil
    // These have a doubt about the client path, or limit a requirement to a scope.
    case .clientAccess, .externalEndpoint, .datastoreStaysUp, .domainStaysUp, .localProxies:
      return nil

    case .installedOnGroups:
      let findings = cluster.areNodesConfirmed ? [] : [cluster.findingsAboutNodeCount]
      return ([.topology] + findings, .topic(.nodeCount))
    // One more machine never hurts, unless it shares a failure domain with others.
    case .nodesFound: return ([.domains(), .findings(.foundMachines)], .topic(.nodeCount))
    case .membersFound: return ([.domains(), .findings(.foundMachines)], .topic(.members))
    case .backendsAreNodes(let names): return ([.nodes(names)], .topic(.nodeCount))
    case .allEtcdEndpoints, .noLocalEtcdMember, .otherEtcdServers, .sharedConfig:
      return ([.topology], .topic(.etcdEndpoints))
    case .oneListedMember: return ([.slowerTakeover], .topic(.etcdEndpoints))
    case .sharedAddress, .everyNodeHoldsVIP, .taskRuns: return ([.clientAccess], .topic(.vip))
    case .sameLeaseTimings, .timingsNotPatched, .upstreamTimings: return ([.takeover], .timings)

    case .sharedDomain(let level, _): return (findings(about: level), .topic(.failureDomains))
    case .groupIsDomain(_, let level): return ([.domains()] + findings(about: level), placeMachines)
    case .keysAreZones, .sameOrder: return ([.domains()], placeMachines)
    case .evenSpread(let level, ofNamedMachines: true):
      return ([.domains(of: level)], .edit("give each named machine its own `\(level)`"))
    case .keyIsControlPlane, .rolesFromNames:
      return ([.topology], .edit("give each machine a `role`"))
    case .sameMachines, .membersOnNodes, .countedInOrder, .endpointsInOrder, .backendsAreAPIServers,
      .etcdNetwork:
      let step = "list the nodes and the etcd members with all their addresses in a spec"
      return ([.topology], .edit(step))
    case .noLocalAPIServer: return ([.topology], .edit("set `connectsTo` in a spec"))
    case .configuresHosts:
      return ([.topology], .edit("list both files as one entry under `clusters` in .haplan.yaml"))
    case .forwardedEndpoint:
      return ([.clientAccess], .edit("use the load balancers' port in the endpoint"))
    case .currentKubespray:
      let step =
        "if kubespray 2.31 or later installed the cluster, set `connectsTo: local` under "
        + "`controllerManager` and `scheduler` in a spec from `haplan convert`"
      return ([.slowerTakeover], .edit(step))
    }
  }

  /// Creates the doubt that a missing fact leaves, or returns `nil` if it limits no result.
  init?(_ fact: MissingFact, in cluster: Cluster) {
    let isUnevaluated = cluster.unevaluated.contains(fact)
    let isSuppliedElsewhere = fact.evaluation != nil && !isUnevaluated
    let requirements = cluster.stated.requirements?.allFailuresToSurvive ?? []
    // A fact located at a requirement only says that this one cannot be checked, not the others.
    if isSuppliedElsewhere || requirements.contains(where: { $0.span == fact.span }) { return nil }

    var reach: [Reach] = isUnevaluated || fact.topic == .repeatedFlag ? [.headline] : []
    switch fact.topic {
    // The failure model is unknown or pessimistic without these, unless another file has supplied them.
    case .nodeCount, .members, .machines, .etcdEndpoints, .clientAccess, .datastore, .dqlite,
      .hiddenControlPlane, .kubernetesVersion:
      break
    // These change no tolerance of this cluster, and each unread setting has its own doubt.
    case .formerMember, .hostedControlPlane, .distributionVersion, .unreadSetting: break
    case .failureDomains: reach.append(.domains())
    case .endpoint, .vip, .vipRelease: reach.append(.clientAccess)
    case .placement, .unknownMachine, .overlay, .webhook, .repeatedFlag, nil:
      reach.append(.topology)
    case .hybridRole: reach += [.headline, .domains(), cluster.findingsAboutNodeCount]
    case .encryptedVariables:
      let mayHoldDatastore = cluster.stated.guesses.contains { $0.value == .embeddedEtcd }
      reach.append(.topology)
      if mayHoldDatastore, !cluster.areNodesConfirmed { reach.append(.findings(.members)) }
    }
    if reach.isEmpty { return nil }

    let need: Need = fact.topic == .repeatedFlag ? .edit("set the flag only once") : .fact(fact)
    self.init(.missingFact(fact), reach: reach, fact.message, need: need, at: fact.span)
  }
}

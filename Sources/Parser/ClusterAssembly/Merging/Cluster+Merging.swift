package import ClusterModel
package import Syntax

extension Cluster {
  /// Merges the fragments of one cluster, given in file order.
  ///
  /// `name` is used if no fragment names the cluster. `file` returns a file's text, which is needed
  /// to locate individual endpoints in a list.
  package convenience init(
    merging parts: [ClusterFragment], name: String, assuming machines: AssumedMachines? = nil,
    file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    let statedName = parts.firstResult { $0.name?.value }
    self.init(
      merging: parts.map { Document($0) }, name: ClusterName(statedName ?? name),
      assuming: machines,
      file: file)
  }

  /// Merges documents whose machines are already assigned. The order of the steps matters: each builds
  /// on the earlier ones, and appends its conflicts and assumptions to theirs.
  ///
  /// `machines` are the control-plane nodes to assume if no document gives their number. With
  /// `assumesDefaults`, a missing datastore is assumed to be stacked etcd. `choices` decide the guessed pairings.
  convenience init(
    merging documents: [Document], name: ClusterName, formerName: ClusterName? = nil,
    assuming machines: AssumedMachines?,
    assumesDefaults: Bool = false, choices: PairingChoices = PairingChoices(),
    file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    var builder = ClusterBuilder(
      documents: documents, assumesDefaults: assumesDefaults, choices: choices, file: file)
    builder.resolveMachines(assuming: machines)
    let endpointInFiles = builder.resolveEndpoint()
    let endpoint = builder.declaredEndpoint(overriding: endpointInFiles)
    let components = builder.buildComponents(endpoint: endpoint)
    builder.recordAssumptions(about: components)
    let kubernetesVersion = builder.resolveVersion()
    builder.resolveInstalledPath(kubernetesVersion: kubernetesVersion)
    let levels = builder.levels

    // `statedFacts` copies the assumptions, so they must be recorded by now.
    var stated = builder.statedFacts()
    stated.isSupposed = assumesDefaults
    stated.countSource = builder.countSource(assuming: machines)
    stated.machineDocuments = builder.machineDocuments
    stated.identity = name
    stated.formerName = formerName
    stated.requirements = stated.requirements?.normalizingClassNames(levels)
    builder.addDerivedFacts(to: &stated, from: components)
    stated.installerEtcdList = builder.installerEtcdList(
      besides: components.apiServers, matcher: components.matcher)

    let controllerManagers = builder.buildControllerInstances(
      .controllerManager, components.commands, components.apiServers)
    let schedulers = builder.buildControllerInstances(
      .scheduler, components.commands, components.apiServers)
    let commonAPIServer =
      components.apiServers.isEmpty ? builder.commonAPIServer(components.matcher) : nil
    let hasSeveralNodes = builder.nodes.count(where: \.isControlPlane) > 1
    let invocations = components.commands.map(\.invocation)
    stated.unreadSettings += builder.unknownTimings(in: invocations)
    let missingFacts =
      stated.unreadSettings.missingFacts
      + builder.missingFacts.filter {
        !(hasSeveralNodes && $0.appliesOnlyToSingleNode)
      }
    let missingForRequirements =
      stated.requirements?.missingFacts(levels, hasBalancers: !components.balancers.isEmpty) ?? []

    // An incomplete cluster can be merged again on demand, with defaults for the missing facts.
    let needsDefaults = builder.isTopologyIncomplete(components) && !assumesDefaults
    let machinesToAssume = builder.isNodeCountUnknown ? ClusterBuilder.defaultMachines : machines
    @Sendable func mergeWithDefaults() -> Cluster {
      Cluster(
        merging: documents, name: name, assuming: machinesToAssume, assumesDefaults: true,
        file: file)
    }

    @Sendable func mergeWithOtherPairings() -> AnySequence<Cluster> {
      let choices = PairingChoices()
      func merge() -> Cluster {
        Cluster(
          merging: documents, name: name, assuming: machines, assumesDefaults: assumesDefaults,
          choices: choices, file: file)
      }
      let all = sequence(first: merge()) { _ in choices.advance() ? merge() : nil }
      return AnySequence(all.dropFirst().prefix(PairingChoices.limit))
    }

    self.init(
      name: name.text, stated: stated, anchor: builder.anchor, files: builder.files,
      formats: documents.map(\.part.format).uniqued, kubernetesVersion: kubernetesVersion,
      endpoint: endpoint, endpointNode: components.endpointNode, nodes: builder.nodesMarkingUnnamed,
      controlPlaneBasis: builder.nodeCountEvidence.basis,
      controlPlaneStatedAt: builder.nodeCountEvidence.span,
      etcd: components.etcd, overrides: components.overrides, apiServers: components.apiServers,
      controllerManagers: controllerManagers, schedulers: schedulers,
      balancers: components.balancers, commonAPIServer: commonAPIServer,
      flagSets: builder.flagSets, invocations: invocations,
      machineGroups: builder.machineGroups, levels: levels,
      missingFacts: missingFacts + missingForRequirements,
      conflicts: builder.conflicts, supposed: needsDefaults ? mergeWithDefaults : nil,
      otherPairings: choices.hasAlternatives ? mergeWithOtherPairings : nil)
  }
}

/// The components that serve an API request, and the lookups that later steps reuse.
private struct MergedComponents {
  let etcd: EtcdCluster
  /// The additional etcd clusters of `--etcd-servers-overrides`.
  let overrides: [EtcdCluster]
  let commands: [ClusterBuilder.Command]
  let matcher: EndpointMatcher
  let apiServers: [APIServer]
  /// The node whose own address is the control-plane endpoint.
  let endpointNode: Int?
  /// The control-plane endpoint, with an address in place of its DNS name if an installer gives one.
  let endpointAddress: Located<String>?
  let balancers: [LoadBalancer]
}

extension ClusterBuilder {
  /// Builds etcd, then the API servers that use etcd, then the load balancers in front of them.
  fileprivate mutating func buildComponents(endpoint: Located<String>?) -> MergedComponents {
    // External etcd members add their machines to `nodes`, which the later steps read.
    let lists = endpointLists
    let etcd = buildEtcd(lists)
    var overrides = buildOverrides()
    overrides += buildFlagOverrides(overrides, main: etcd, lists)

    let commands = Component.allCases.flatMap { self.commands(of: $0) }
    let matcher = EndpointMatcher(
      etcd: etcd, machines: machines, targets: memberTargets,
      specFiles: Set(documents.filter { $0.part.format == .haplan }.map(\.part.anchor.file)),
      hasEndpoints: !lists.isEmpty)
    let apiServers = doubtingUnseenEtcdServers(of: buildAPIServers(commands, matcher), etcd)

    let endpointAddress = resolving(endpoint)
    let balancers = buildBalancers(
      apiServers: apiServers, members: etcd.members, endpoint: endpointAddress)
    let endpointNode = endpoint.flatMap { endpoint in
      self.endpointNode(endpoint.value)
        ?? node(sharingHostWith: endpoint, balancers: balancers, servers: apiServers, etcd: etcd)
        ?? unaddressedEndpointNode(endpoint)
    }

    return MergedComponents(
      etcd: etcd, overrides: overrides, commands: commands, matcher: matcher,
      apiServers: apiServers, endpointNode: endpointNode, endpointAddress: endpointAddress,
      balancers: balancers)
  }

  /// Returns the control-plane node whose backend or etcd member has the endpoint's host. Which node that is
  /// may be a guess, but clients depend on a single one in any case.
  private mutating func node(
    sharingHostWith endpoint: Located<String>, balancers: [LoadBalancer], servers: [APIServer],
    etcd: EtcdCluster
  ) -> Int? {
    let host = HostName.addressKey(endpoint.value)
    guard !HostName.isLoopback(host), !machines.balancerHosts.isStated(host),
      !Placeholder.isUnknown(host)
    else { return nil }

    let backend = balancers.flatMap(\.listedBackends).first {
      HostName.addressKey($0.fact.host) == host
    }
    // A lone etcd endpoint may be the VIP itself.
    let addressed = etcd.members.filter { !$0.clientURLs.isEmpty }
    let members = addressed.filter { member in
      member.clientURLs.contains { HostName.addressKey($0.value) == host }
    }
    let memberNode = addressed.count > 1 && members.count == 1 ? members[0].node : nil

    guard let index = backend?.apiServer.flatMap({ servers[$0].node }) ?? memberNode,
      nodes[index].isControlPlane
    else { return nil }

    guesses.append(Located(.sameMachines([host], listed: [nodes[index].name]), endpoint.span))
    return index
  }

  fileprivate mutating func recordAssumptions(about components: MergedComponents) {
    assumeForwarding(of: components.endpointAddress, to: components.balancers)
    assumeOwnNetwork(of: components.etcd)
    assumeEtcdServers(of: components.apiServers, components.etcd)
    assumeEndpoint(for: components.commands, components.apiServers)
  }

  /// Adds the facts that refer to merged components, such as their health and the etcd leader's name.
  fileprivate mutating func addDerivedFacts(
    to stated: inout StatedFacts, from components: MergedComponents
  ) {
    let etcd = components.etcd
    let balancers = components.balancers
    resolvePresence(
      &stated, etcd: etcd, overrides: components.overrides, servers: components.apiServers,
      balancers: balancers)
    stated.leader = leader(stated, etcd)
    stated.memberStatuses = named(stated.memberStatuses, etcd)

    stated.starts = serverStarts()
    resolveDependencies(&stated, balancers: balancers)
    stated.maintenance = buildMaintenance(etcd: etcd)

    // A cluster's `start` is the reason why no server can join: k3s runs no etcd without `cluster-init`.
    let starts = documents.compactMap(\.part.stated.start)
    stated.start = starts.first { $0.value == .lacks("cluster-init") }

    stated.resolveAbsentBalancer(
      isRelevant: components.apiServers.count > 1 && components.endpointAddress == nil
        && balancers.allSatisfy { $0.kind == .nodeLocal })
    // If no file lists the load balancers, the machines that hold the VIP may be the complete list.
    if stated.balancersStatedAt == nil {
      stated.balancersStatedAt = completeHolderListSpan(balancers, of: components.endpointAddress)
    }
  }

  /// Returns whether the node count, the datastore or the machines of a running etcd are unknown.
  fileprivate func isTopologyIncomplete(_ components: MergedComponents) -> Bool {
    if isNodeCountUnknown { return true }

    let members = components.etcd.members
    let areMembersUnplaced = !members.isEmpty && members.allSatisfy { $0.node == nil }
    if hasLiveOutput, areMembersUnplaced, !components.apiServers.isEmpty { return true }
    return isDatastoreUnknown
  }
}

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
    let own = parts.firstResult { $0.name?.value }
    self.init(
      merging: parts.map { Document($0) }, name: ClusterName(own ?? name), assuming: machines,
      file: file)
  }

  /// Merges documents whose machines are already assigned. Each step builds on the earlier ones.
  ///
  /// `machines` are the control-plane nodes to assume if no document gives their number. With
  /// `isInferred`, a missing datastore is assumed to be stacked etcd.
  convenience init(
    merging documents: [Document], name: ClusterName, formerName: ClusterName? = nil,
    assuming machines: AssumedMachines?,
    isInferred: Bool = false, file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    var builder = ClusterBuilder(documents: documents, isInferred: isInferred, file: file)
    builder.resolveMachines(assuming: machines)
    let found = builder.resolveEndpoint()
    let endpoint = builder.declaredEndpoint(overriding: found)
    let lists = builder.endpointLists
    let etcd = builder.buildEtcd(lists)
    var overrides = builder.buildOverrides()
    overrides += builder.buildFlagOverrides(overrides, main: etcd, lists)
    let commands = Component.allCases.flatMap { builder.commands(of: $0) }
    let matcher = EndpointMatcher(etcd: etcd, nodes: builder.nodes, hasEndpoints: !lists.isEmpty)
    let apiServers = builder.buildAPIServers(commands, matcher)
    let endpointNode = endpoint.flatMap {
      builder.endpointNode($0.value) ?? builder.unaddressedEndpointNode($0)
    }
    let balancers = builder.buildBalancers(
      apiServers: apiServers, members: etcd.members, endpoint: builder.resolving(endpoint))
    builder.assumeForwarding(of: builder.resolving(endpoint), to: balancers)
    builder.assumeOwnNetwork(of: etcd)
    builder.assumeEtcdServers(of: apiServers, etcd)
    let kubernetesVersion = builder.resolveVersion()
    let levels = builder.levels
    var stated = builder.statedFacts()
    stated.isSupposed = isInferred
    stated.countSource = builder.countSource(assuming: machines)
    (stated.identity, stated.formerName) = (name, formerName)
    stated.requirements = stated.requirements?.normalizingClassNames(levels)
    builder.resolvePresence(
      &stated, etcd: etcd, overrides: overrides, servers: apiServers, balancers: balancers)
    stated.leader = builder.leader(stated, etcd)
    stated.memberStatuses = builder.named(stated.memberStatuses, etcd)
    stated.starts = builder.serverStarts()
    builder.resolveDependencies(&stated, balancers: balancers)
    stated.maintenance = builder.buildMaintenance(etcd: etcd)
    let starts = documents.compactMap(\.part.stated.start)
    stated.start = starts.first { $0.value == .lacks("cluster-init") }
    if stated.balancersStatedAt == nil {
      stated.balancersStatedAt = builder.completeHolderListSpan(
        balancers, of: builder.resolving(endpoint))
    }
    let isCounted = !builder.isNodeCountUnknown
    let areMembersUnplaced =
      !apiServers.isEmpty && !etcd.members.isEmpty && etcd.members.allSatisfy { $0.node == nil }
      && documents.contains(where: \.part.isLive)
    let supposedMachines = isCounted ? machines : ClusterBuilder.defaultMachines
    @Sendable func supposed() -> Cluster {
      Cluster(
        merging: documents, name: name, assuming: supposedMachines, isInferred: true, file: file)
    }
    let isIncomplete = !isCounted || areMembersUnplaced || builder.isDatastoreUnknown
    self.init(
      name: name.text, stated: stated, anchor: builder.anchor, files: builder.files,
      formats: documents.map(\.part.format).uniqued, kubernetesVersion: kubernetesVersion,
      endpoint: endpoint, endpointNode: endpointNode, nodes: builder.nodesMarkingUnnamed,
      controlPlaneBasis: builder.number.basis, controlPlaneStatedAt: builder.number.place,
      etcd: etcd, overrides: overrides, apiServers: apiServers,
      controllerManagers: builder.buildControllerInstances(
        .controllerManager, commands, apiServers),
      schedulers: builder.buildControllerInstances(.scheduler, commands, apiServers),
      balancers: balancers,
      commonAPIServer: apiServers.isEmpty ? builder.commonAPIServer(matcher) : nil,
      flagSets: builder.flagSets, invocations: commands.map(\.invocation),
      machineGroups: builder.machineGroups, levels: levels,
      missingFacts: builder.missingFacts
        + (stated.requirements?.missingFacts(levels, hasBalancers: !balancers.isEmpty) ?? []),
      conflicts: builder.conflicts, supposed: isIncomplete && !isInferred ? supposed : nil)
  }
}

internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// A command line, and the index of the node that runs it.
  typealias Command = (node: Int?, invocation: Invocation)

  /// Returns one command line per machine that runs the component, or else the shared command line
  /// if there is one. etcd members may run on machines that are not nodes.
  func commands(of component: Component) -> [Command] {
    let hosts: [(node: Int?, name: String)] =
      component == .etcd
      ? flagSets.filter { $0.component == .etcd }.compactMap(\.machines.name).uniqued
        .map { (nil, $0) }
      : nodes.indices.filter { runs(component, $0) }.map { ($0, nodes[$0].name) }
    guard hosts.isEmpty else {
      let isUniform = flagSets.allSatisfy { $0.component != component || $0.machines == .all }
      let shared = isUniform ? self.layers(of: component, on: "") : nil
      let sets = shared?.map { flagSets[$0] }
      return hosts.map { node, name in
        let layers = shared ?? self.layers(of: component, on: name)
        let invocation = Invocation(
          component: component, machine: name, layers: layers,
          sets: sets ?? layers.map { flagSets[$0] })
        return (node, invocation)
      }
    }
    let layers = flagSets.indices.filter { flagSets[$0].component == component }
    return layers.isEmpty ? [] : [(nil, invocation(component, machine: nil, layers))]
  }

  /// Returns whether a node runs a component, according to its declaration or its command lines.
  func runs(_ component: Component, _ index: Int) -> Bool {
    guard nodes[index].isControlPlane else { return false }
    if let components = machines.records[index].fact?.components {
      return components.count == Component.all.count || components.contains(component)
    }
    // If the nodes were inferred, some of their files may be missing from the input.
    if nodeCountEvidence.basis == .seen || nodeCountEvidence.basis == .assumed { return true }
    return layers(of: component, on: nodes[index].name).contains { !overridingLayers.contains($0) }
  }

  /// Returns the flag sets for a machine in override order. Flags always override a config file.
  private func layers(of component: Component, on machine: String) -> [Int] {
    let own = flagSets.indices.filter { index in
      flagSets[index].component == component
        && (flagSets[index].machines.name ?? machine) == machine
    }
    func isAbove(_ index: Int) -> Bool {
      overridingLayers.contains(index)
        || flagSets[index].machines != .all && flagSets[index].style != .configurationFields
    }
    guard own.count > 1 else { return own }
    return own.filter { !isAbove($0) } + own.filter(isAbove)
  }

  private func invocation(_ component: Component, machine: String?, _ layers: [Int]) -> Invocation {
    Invocation(
      component: component, machine: machine, layers: layers, sets: layers.map { flagSets[$0] })
  }

  /// Returns the individually known API servers.
  func buildAPIServers(_ commands: [Command], _ matcher: EndpointMatcher) -> [APIServer] {
    commands.compactMap { node, invocation -> APIServer? in
      guard let node, invocation.component == .apiServer else { return nil }
      return APIServer(
        name: nodes[node].name, node: node, invocation: invocation,
        servers: etcdServers(of: invocation, node: node, matcher: matcher))
    }
  }

  /// Returns an API server with the settings that all machines share, if there are any.
  func commonAPIServer(_ matcher: EndpointMatcher) -> APIServer? {
    let layers = flagSets.indices.filter {
      flagSets[$0].component == .apiServer && flagSets[$0].machines == .all
    }
    guard !layers.isEmpty || documents.contains(where: { $0.part.endpointList != nil }) else {
      return nil
    }
    let invocation = invocation(.apiServer, machine: nil, layers)
    return APIServer(
      name: Component.apiServer.program, node: nil, invocation: invocation,
      servers: etcdServers(of: invocation, node: nil, matcher: matcher))
  }

  /// Returns an API server's etcd endpoints from the most specific source: `--etcd-servers`, an
  /// installer's endpoint list, a spec's `etcdEndpoints` policy, or the default. A `nil` node means the
  /// settings that all API servers share.
  private func etcdServers(of invocation: Invocation, node: Int?, matcher: EndpointMatcher)
    -> EtcdServers
  {
    if let (flag, flagSet) = invocation.flag("etcd-servers") {
      let fileWithFlag = file(flag.valueSpan.file)
      return matcher.servers(fromFlag: flag, flagSet: flagSet, file: fileWithFlag, node: node)
    }
    if let list = documents.firstResult({ $0.part.endpointList }) {
      return matcher.servers(fromList: list, node: node)
    }

    let nodePolicy = node.flatMap { machines.records[$0].fact?.endpointPolicy }
    if let policy = nodePolicy ?? documents.firstResult({ $0.part.endpointPolicy }) {
      return matcher.servers(fromPolicy: policy, node: node)
    }

    if let missingOrUnknown = meaningOfAbsentEtcdServers(in: invocation, node: node) {
      return EtcdServers(source: missingOrUnknown, span: invocation.anchor, endpoints: [])
    }
    if management?.tool.installer.defaults?.listsAllMembers == true {
      return matcher.servers(fromPolicy: Located(.all, anchor), node: node)
    }
    return matcher.defaultServers(node: node, isRunning: hasLiveOutput)
  }

  /// Explains an absent `--etcd-servers`: `.unknown` if part of the command line could not be read, and
  /// `.missing` if a complete command line lacks the flag. Returns `nil` if the input has no command
  /// line for this node, so that the default applies.
  private func meaningOfAbsentEtcdServers(
    in invocation: Invocation, node: Int?
  ) -> EtcdServers.Source? {
    if let node, machines.lacksFiles(node) { return nil }
    if let reason = invocation.incompletenessReason { return .unknown(reason) }

    let hasCommandLine = invocation.layers.contains { setIndex in flagSets[setIndex].isCommandLine }
    return hasCommandLine ? .missing : nil
  }

  /// Returns the individually known controller managers or schedulers.
  func buildControllerInstances(
    _ component: Component, _ commands: [Command], _ apiServers: [APIServer]
  ) -> [ControllerInstance] {
    let path = statedPath(of: component)
    return commands.compactMap { node, invocation -> ControllerInstance? in
      guard let node, invocation.component == component else { return nil }
      let asked = server(askedBy: invocation, on: node)
      let foreign = asked.node.flatMap { other in
        other == node ? nil : apiServers.firstIndex { $0.node == other }
      }
      let needsEndpoint = isAssumedToUseEndpoint((node, invocation), apiServers)
      return ControllerInstance(
        name: nodes[node].name, node: node, invocation: invocation,
        path: asked.path ?? path ?? (needsEndpoint ? .endpoint : .local),
        remoteAPIServer: foreign)
    }
  }

  /// Records the assumption about the controller managers and schedulers without a local API server.
  mutating func assumeEndpoint(for commands: [Command], _ apiServers: [APIServer]) {
    let remote = commands.filter { isAssumedToUseEndpoint($0, apiServers) }.compactMap(\.node)
    guard let first = remote.first else { return }

    let names = remote.uniqued.sorted().map { nodes[$0].name }
    guesses.append(Located(.noLocalAPIServer(nodes: names), nodes[first].span))
  }

  /// Returns whether no file says which API server a controller manager or a scheduler uses, and its node has
  /// none by its own list of components. Any other node may only lack that file, or have lost its API server.
  private func isAssumedToUseEndpoint(_ command: Command, _ apiServers: [APIServer]) -> Bool {
    guard let node = command.node, command.invocation.component.electsLeader,
      !apiServers.isEmpty, machines.records[node].fact?.components.contains(.apiServer) == false
    else { return false }

    return !hasLiveOutput && statedPath(of: command.invocation.component) == nil
      && server(askedBy: command.invocation, on: node).path == nil
  }

  private func statedPath(of component: Component) -> ControllerInstance.Path? {
    documents.firstResult { $0.part.connections[component] }?.value ?? installedPath
  }

  /// Sets the route that the installer gives the controllers. kubespray's depends on the release that installed
  /// the cluster, which the Kubernetes version can only rule out.
  mutating func resolveInstalledPath(kubernetesVersion: Located<String>?) {
    if management?.tool.installer.defaults?.connectsToEndpoint == true { installedPath = .endpoint }

    let sharedFlags = documents.flatMap(\.part.flagSets).filter { $0.machines == .all }
    let usesInstalledPath = Component.electing.contains { component in
      let namesServer = sharedFlags.contains {
        $0.component == component && $0.flag("master")?.text != nil
      }
      return statedPath(of: component) == nil && !namesServer
    }
    guard usesInstalledPath, let balancer = documents.firstResult(\.part.kubesprayBalancer) else {
      return
    }

    let version = kubernetesVersion.flatMap { KubernetesVersion.parse($0.value) }
    installedPath = .ofKubespray(installing: version)
    if installedPath == .endpoint { return }
    guesses.append(
      Located(installedPath == nil ? .currentKubespray : .kubesprayNotUpgraded, balancer))
  }

  /// Returns the target of `--master`, which overrides the kubeconfig: one node's API server, or
  /// the endpoint. Both values are `nil` if the flag is unset or unknown.
  private func server(
    askedBy invocation: Invocation, on node: Int
  ) -> (path: ControllerInstance.Path?, node: Int?) {
    guard let text = invocation.flag("master")?.flag.text, !text.isEmpty,
      let host = EndpointURL.parse(text)?.host ?? HostPort.parse(text)?.host
    else { return (nil, nil) }
    if HostName.isLoopback(host) {
      return (.local, soleBackendNode(behind: EndpointURL.parse(text)?.port, on: node) ?? node)
    }
    guard let owner = machines[host] else { return (.endpoint, nil) }
    return (.local, owner)
  }

  /// Returns the only backend node of the local proxy that listens on `port`.
  private func soleBackendNode(behind port: Int?, on node: Int) -> Int? {
    for document in documents where document.machine.flatMap({ machines[$0] }) == node {
      for balancer in document.part.balancers {
        guard let port, let backends = balancer.backends?.value, backends.count == 1,
          balancer.listenAddresses.contains(where: { HostPort.parse($0.value)?.port == port })
        else { continue }
        return machines[backends[0].host]
      }
    }
    return nil
  }
}

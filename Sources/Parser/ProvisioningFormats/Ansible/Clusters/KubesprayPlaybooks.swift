internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension KubesprayReader {
  /// Adds what the playbooks beside the inventory set up: the installer, its settings and the path to the API.
  mutating func readPlaybooks() {
    let context = PlayContext(
      inventory, controlPlane: controlPlaneNames, workers: part.stated.workerNames,
      variable: { [variables] in variables.variable($0, of: $1) })
    let sources = PlaybookFiles(facts.input, homes: files.playbookHomes)
    let playbooks = Playbooks(sources, context: context, controlPlane: controlPlaneNames)
    if !playbooks.hasUnreadVariables {
      context.isUndefined = { [files] in files.missingFacts.isEmpty && !sources.mayDefine($0) }
    }
    let access = PlaybookAccess(
      playbooks.limit == nil ? playbooks.steps : [], controlPlane: controlPlaneNames,
      input: facts.input)
    if let limit = playbooks.limit ?? access.limit {
      return facts.addMissingFact(
        "playbooks", "the playbooks were not read, because \(limit.value.reason)", limit.span)
    }

    readInstalledGroups(playbooks)
    part.includedFiles += access.files.uniqued
    part.stated.clients += access.clients.uniqued { [$0.name] + $0.servers.map(\.value) }
    if groups.tool == .other { readInstaller(access, playbooks, sources) }
    readEndpoint(access)
    readRoleVariables(playbooks.playVariables)
    addServerSettings(access)
    part.stated.uncheckedTemplates += access.unreadServers.uniqued(by: \.path)
    addUnits(access.units)
    if controlPlane.count > 1, part.balancers.isEmpty { readBalancers(access, playbooks) }
  }

  /// Reads which installer custom playbooks run, and whether they leave etcd to it.
  private mutating func readInstaller(
    _ access: PlaybookAccess, _ playbooks: Playbooks, _ sources: PlaybookFiles
  ) {
    if access.runsKubeadm { part.stated.management = Management(.kubeadm, evidence: .playbook) }
    guard groups.etcd.isEmpty else { return }

    if let place = access.stackedEtcd {
      part.setStacked(at: place)
    } else if leaveEtcdToInstaller(playbooks, sources) {
      part.stated.omittedEtcd = Located(.noEtcdGroup, part.anchor)
    }
  }

  /// Reads the load balancers that the playbooks install, or else those of a group with such a name.
  private mutating func readBalancers(_ access: PlaybookAccess, _ playbooks: Playbooks) {
    let configs = access.balancers.filter { source in
      source.config.balancers.contains { $0.template?.value.has(.configuresProxy) == true }
    }
    let proxies = Dictionary(configs.map { ($0.host, $0) }) { first, _ in first }
    if !addInstalledBalancers(access, proxies) {
      readBalancers(apiAddress: apiAddress(playbooks))
      addProxies(proxies)
    }
    if playbooks.areReadInFull { assumeNoOtherBalancers() }
  }

  /// Returns whether the playbooks use an installer whose default is stacked etcd, and set up no other datastore.
  private func leaveEtcdToInstaller(_ playbooks: Playbooks, _ sources: PlaybookFiles) -> Bool {
    let otherDatastore: [StaticString] = ["external:", "datastore", "etcd-servers", "etcd.service"]
    return sources.mention(["kubeadm", "k3s", "rke2"]) && !sources.mention(otherDatastore)
      && !playbooks.steps.contains { otherDatastore.contains(where: $0.file.bytes.contains) }
  }

  /// Reads the endpoint of a k3s or RKE2 role whose variables are in the play, not in the inventory.
  private mutating func readRoleVariables(_ layers: [DataNode]) {
    let names = layers.flatMap(\.entries).map(\.key.text)
    guard part.endpoint == nil, names.contains(where: InventoryGroups.isOfK3s) else { return }

    playVariables = layers
    readServersEndpoint()
    part.includedFiles += [part.endpoint?.span.file].compactMap(\.self)
  }

  /// Compares the control-plane groups with the hosts on which the playbooks install a control plane.
  private mutating func readInstalledGroups(_ playbooks: Playbooks) {
    guard !groups.isDeclared else { return }
    let installed = playbooks.controlPlaneHosts
    guard !installed.isEmpty, installed.isSuperset(of: controlPlaneNames) else { return }

    if installed == controlPlaneNames {
      guard groups.areFromPlaybooks, let source = part.stated.countSource, let names = source.groups
      else { return }
      return part.stated.guesses.append(Located(.installedOnGroups(names), source.span))
    }

    // A play outranks a group's name, unless a condition that was not evaluated may exclude the workers.
    let allHosts = Set(inventory.groups.flatMap(\.hosts).map(\.value))
    let doubtful = installed.subtracting(playbooks.certainControlPlaneHosts(among: allHosts))
    guard doubtful.isDisjoint(with: part.stated.workerNames) else { return }

    // Without a command that starts one cluster, a group with a name of its own may be another cluster.
    let firstNodes = known(inventory.groups.map(\.name).filter(InventoryGroups.isFirstNode)).map(
      \.value)
    let areAllOfThisCluster = installed.isSubset(
      of: controlPlaneNames.union(part.stated.workerNames).union(firstNodes))
    let initializers = initializerCount(of: playbooks)
    guard playbooks.hasJoin, initializers == 1 || initializers == 0 && areAllOfThisCluster else {
      return
    }

    let own = inventory.groups.filter { group in
      !["all", "ungrouped"].contains(group.name) && !group.hosts.isEmpty
        && inventory.hosts(of: group.name).allSatisfy { installed.contains($0.value) }
    }
    if Set(own.flatMap(\.hosts).map(\.value)) == installed { installedGroups = own.map(\.name) }
  }

  /// Returns the number of hosts that start a new cluster. A task for a whole group is assumed to run once.
  private func initializerCount(of playbooks: Playbooks) -> Int {
    let groupsOfSeveral = inventory.groups.map { Set(inventory.hosts(of: $0.name).map(\.value)) }
      .filter { $0.count > 1 }
    let initializers = playbooks.initializingHosts.flatMap { hosts in
      groupsOfSeveral.contains { $0.isSubset(of: hosts) } ? Array(hosts.prefix(1)) : hosts
    }
    return Set(initializers).count
  }

  /// Takes the load balancers that the playbooks set up for the complete list. More could only help.
  private mutating func assumeNoOtherBalancers() {
    guard part.stated.balancersStatedAt == nil, part.nodesStatedAt != nil,
      let first = part.balancers.first, first.placement == nil
    else { return }
    // Something that was not found has to lead from the endpoint's address to proxies without a VIP.
    let host = part.endpoint.map { HostName.addressKey($0.value) }
    guard first.vip != nil || host.flatMap(IPAddress.parse) == nil else { return }

    part.stated.balancersStatedAt = first.span
    let count = Set(part.balancers.map(\.name)).count
    part.stated.guesses.append(Located(.balancersFound(count), part.anchor))
  }

  private mutating func readEndpoint(_ access: PlaybookAccess) {
    let stated = access.endpoints.uniqued { HostName.addressKey($0.value) }
    // A server may join through any other, so only a shared join address is an endpoint.
    let joined = access.clients.filter(\.isJoining).flatMap(\.servers).filter { !isHost($0.value) }
      .uniqued { HostName.addressKey($0.value) }
    if part.endpoint == nil, stated.count == 1 { part.endpoint = stated[0] }
    guard part.endpoint == nil, joined.count == 1 else { return }
    let port = apiPort(besideJoinPort: HostPort.parse(joined[0].value)?.port, access)
    part.endpoint = joined[0].map(HostName.addressKey).withPort(String(port))
  }

  /// Returns the API's port at the address that servers join. RKE2 registers them on a port of its own, which a proxy
  /// may remap like the API's.
  private func apiPort(besideJoinPort port: Int?, _ access: PlaybookAccess) -> Int {
    guard let port else { return StandardPort.apiServer }

    let isSupervisor = port == StandardPort.rke2Supervisor
    let proxies = access.balancers.flatMap(\.config.balancers).filter {
      $0.listenPorts?.contains(port) == true
    }
    let apiPorts = proxies.flatMap(\.listenAddresses).compactMap {
      $0.value.split(separator: ":").last.flatMap { Int($0) }
    }
    if isSupervisor || distribution?.value == .rke2, !apiPorts.contains(port),
      let remapped = apiPorts.first
    {
      return remapped
    }
    return isSupervisor ? StandardPort.apiServer : port
  }

  /// Adds the flags that the first kubeadm, k3s or RKE2 template sets.
  private mutating func addServerSettings(_ access: PlaybookAccess) {
    guard let first = access.servers.first(where: { $0.config.serverConfig != nil }),
      let config = first.config.serverConfig
    else { return }
    let own = access.servers.filter { $0.step.span == first.step.span }.uniqued(by: \.host)
    // The config of a k3s server is only one source of its flags, so it is never complete.
    if config.format == .kubeadm { note(own) }
    guard own.allSatisfy(\.config.isCheckable) else { return }
    let sets = own.map { flagSets(of: $0.config) }
    let values = sets.map { $0.flatMap(\.flags).map { [$0.name, $0.text] } }
    let areAlike = values.allSatisfy { $0 == values[0] }
    for (installed, sets) in zip(own, sets).prefix(areAlike ? 1 : own.count) {
      part.flagSets += areAlike ? sets : sets.map { $0.on(machine: installed.host) }
    }
    guard config.format == .kubeadm else { return }
    part.kubernetesVersion =
      part.kubernetesVersion ?? first.config.located(config.kubernetesVersion)
    if !groups.etcd.isEmpty, let list = config.endpointList,
      !list.value.contains(where: { first.config.isUncertain($0.span) })
    {
      part.endpointList = list
    }
    if !access.mentionsEndpoint {
      part.stated.kubeadmTemplateWithoutEndpoint = first.config.place(of: config.anchor)
    }
  }

  /// Returns the flags that a config sets itself, without the installer's defaults.
  private func flagSets(of config: RenderedConfig) -> [FlagSet] {
    let sets = config.serverConfig?.flagSets ?? []
    return sets.filter { set in
      set.machines == .all && set.style != .derived
        && (set.component != .etcd || part.topology?.value == .stacked)
    }.map { set in
      (set.format == .kubeadm || set.component.electsLeader) && config.unchecked == nil
        ? set : set.withAbsence(.isUnknown("the servers may be started with additional flags"))
    }
  }

  /// Adds the text that the rules check in these configs, and the parts that they cannot check.
  private mutating func note(_ configs: [PlaybookAccess.Installed]) {
    part.stated.marks += configs.flatMap(\.config.marks)
    part.stated.uncheckedTemplates += configs.compactMap(\.config.unchecked).uniqued(by: \.path)
  }

  /// Returns whether an address or name is that of a control-plane node.
  private func isHost(_ address: String) -> Bool {
    let host = HostName.addressKey(address)
    return IPAddress.isLoopback(host) || HostTable(part.nodes.flatMap(\.hosts)).contains(host)
  }

  /// Returns the IP address that the endpoint has, or else a variable that is named like the API's VIP.
  private func apiAddress(_ playbooks: Playbooks) -> String? {
    if let endpoint = part.endpoint {
      return IPAddress.parse(HostName.addressKey(endpoint.value)).map(\.description)
    }
    let inPlays = playbooks.playVariables.flatMap(\.entries).map { ($0.key.text, $0.value.text) }
    let inInventory = inventory.variableNames(files).filter(Self.namesAPIAddress).sorted().map {
      ($0, clusterVariable($0)?.text?.value ?? "")
    }
    return (inPlays + inInventory).first { name, value in
      Self.namesAPIAddress(name) && IPAddress.parse(value) != nil
    }?.1
  }

  private static func namesAPIAddress(_ variable: String) -> Bool {
    let words = Set(variable.inLowercase.split(separator: "_"))
    return words.contains("vip") && !words.isDisjoint(with: ["api", "apiserver", "kube", "plane"])
  }

  /// A VIP, and the config that holds it on one host.
  private typealias Holder = (
    vip: Located<String>, fact: LoadBalancerFact, source: PlaybookAccess.Installed
  )

  /// Returns the holders of the VIP that clients use, or `nil` if that may be one of several.
  private func holders(_ access: PlaybookAccess, proxyHosts: Set<String>) -> [Holder]? {
    let endpoint = part.endpoint.map { HostName.addressKey($0.value) }
    let all = access.balancers.flatMap { source in
      source.config.balancers.flatMap { fact in
        source.config.vips(of: fact).map { (vip: $0, fact: fact, source: source) }
      }
    }
    let holders = all.filter { HostName.addressKey($0.vip.value) == endpoint }
    guard holders.isEmpty, endpoint.flatMap(IPAddress.parse) == nil else { return holders }
    // keepalived also holds addresses for other services.
    let bare = Set(all.filter { !proxyHosts.contains($0.source.host) }.map(\.vip.value))
    let likely = all.filter { $0.fact.kind == .kubeVIP || !bare.contains($0.vip.value) }
    return Set(likely.map(\.vip.value)).count > 1 ? nil : likely
  }

  /// Adds the holders of the clients' VIP, or else the proxy that has the endpoint's address. Returns
  /// whether there are any.
  private mutating func addInstalledBalancers(
    _ access: PlaybookAccess, _ proxies: [String: PlaybookAccess.Installed]
  ) -> Bool {
    guard let all = holders(access, proxyHosts: Set(proxies.keys)) else { return false }
    if let first = all.first, let condition = first.source.step.assumedCondition,
      all.uniqued(by: \.source.step.span).allSatisfy({ $0.source.step.assumedCondition != nil })
    {
      part.stated.guesses.append(Located(.taskRuns(program: first.fact.kind.rawValue), condition))
    }
    if var daemonSet = all.first(where: { $0.fact.placement != nil }) {
      daemonSet.fact.vip = daemonSet.vip
      part.balancers = [daemonSet.fact]
      note([daemonSet.source])
      return true
    }
    let holders = Dictionary(all.map { ($0.source.host, $0) }) { first, _ in first }
    let endpoint = part.endpoint.map { HostName.addressKey($0.value) }
    var used: [PlaybookAccess.Installed] = []
    for host in inventory.groups.flatMap(\.hosts).uniqued(by: \.value) {
      let (holder, isNode) = (holders[host.value], controlPlaneNames.contains(host.value))
      let proxy = holder?.fact.kind == .kubeVIP ? nil : proxies[host.value]
      let isEndpoint =
        holders.isEmpty && !isNode && proxy != nil
        && endpoint.map(HostTable(([host] + addresses(of: host)).map(\.value)).contains) == true
      guard holder != nil || isEndpoint, isNode || holder?.fact.kind != .kubeVIP else { continue }
      used += [holder?.source, proxy].compactMap(\.self)
      for var fact in proxy?.config.balancers ?? [holder?.fact].compactMap(\.self) {
        (fact.vip, fact.vrrp) = (holder?.vip, holder?.fact.vrrp ?? [])
        part.balancers.append(placing(fact, on: host))
      }
    }
    note(used)
    // Another task may copy a single node's config to the others.
    if part.nodesStatedAt != nil, holders.count > 1 || part.balancers.first?.node == nil {
      part.stated.balancersStatedAt = part.balancers.first?.span
    }
    return !part.balancers.isEmpty
  }

  /// Adds the proxies in front of the API servers although no VIP is known. If groups list the load
  /// balancers, only those hosts count.
  private mutating func addProxies(_ proxies: [String: PlaybookAccess.Installed]) {
    let listed = Set(part.balancers.map(\.name))
    var used: [PlaybookAccess.Installed] = []
    for host in inventory.groups.flatMap(\.hosts).uniqued(by: \.value) {
      guard let proxy = proxies[host.value],
        listed.isEmpty ? !part.stated.workerNames.contains(host.value) : listed.contains(host.value)
      else { continue }
      part.balancers.removeAll { $0.name == host.value }
      part.balancers += proxy.config.balancers.map { placing($0, on: host) }
      used.append(proxy)
    }
    note(used)
  }

  private func placing(_ config: LoadBalancerFact, on host: Located<String>) -> LoadBalancerFact {
    let isNode = controlPlaneNames.contains(host.value)
    var fact = config
    fact.name = isNode ? "\(fact.kind.rawValue)-\(host.value)" : host.value
    fact.node = isNode ? host : nil
    fact.address = isNode ? nil : addresses(of: host).first
    fact.domains = domains(ofBalancerOn: host)
    return fact
  }
}

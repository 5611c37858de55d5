internal import ClusterModel
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// Builds a cluster fragment from an inventory and its variables: control-plane nodes, etcd
/// members, workers, addresses and settings.
struct KubesprayReader {
  /// The variables that give a host's address, in order of preference. Other nodes connect to
  /// `access_ip`, and components bind to `ip`; 2.28 added their IPv6 variants
  /// (roles/network_facts/tasks/main.yaml). The address that Ansible connects to is the fallback.
  private static let addressVariables =
    addressVariablesByIPFamily.flatMap(\.self) + [
      "ansible_host", "ansible_ssh_host",
    ]
  private static let addressVariablesByIPFamily = [["access_ip", "ip"], ["access_ip6", "ip6"]]

  let inventory: Inventory
  let groups: InventoryGroups
  let files: VariableFiles
  let variables: InventoryVariables
  /// The config of an inventory plugin that Ansible reads together with the inventory.
  private let plugin: SourceFile?
  var facts: FactReader
  var part: ClusterFragment
  /// The known control-plane and etcd hosts, without duplicates.
  private(set) var controlPlane: [Located<String>] = []
  private(set) var etcd: [Located<String>] = []
  /// The names of the hosts in `controlPlane`.
  private(set) var controlPlaneNames: Set<String> = []
  /// The failure domains and the status of the control-plane and etcd hosts, by name.
  var rows: [String: MachineRow] = [:]
  /// The groups on which the playbooks install the control plane, if they have more hosts than `controlPlane`.
  var installedGroups: [String] = []
  /// The variables of the control plane's plays, which outrank those of the inventory.
  var playVariables: [DataNode] = []

  init(
    _ inventory: Inventory, groups: InventoryGroups, files: VariableFiles, input: FormatInput
  ) {
    self.inventory = inventory
    self.groups = groups
    self.files = files
    plugin = InventoryDirectory.plugin(beside: input)
    variables = InventoryVariables(inventory, files: files)
    facts = FactReader(input, isRunnable: false)
    let anchor = (groups.controlPlane + groups.etcd).compactMap { inventory[$0]?.span }.first
    part = ClusterFragment(
      format: .ansibleInventory, anchor: anchor ?? input.file.span, isWhole: true)
  }

  var problems: [InputProblem] { facts.problems + files.problems }

  mutating func read() -> ClusterFragment {
    controlPlaneNames = Set(known(groups.controlPlane).map(\.value))
    readRows(of: Array(known(groups.controlPlane + groups.etcd).prefix(2 * MachineLimit.most)))
    controlPlane = known(groups.controlPlane)
    controlPlaneNames = Set(controlPlane.map(\.value))
    etcd = known(groups.etcd)
    readNodes()
    readEtcd()
    readWorkers()
    readHostLists()
    if groups.tool == .kubespray {
      // The default depends on the kubespray release, which is unknown.
      part.kubernetesVersion = fact("kube_version", topic: .distributionVersion)
      part.stated.installer = .kubespray
      readAPIEndpoint()
      readFlags()
      for document in files.documents { facts.check(document, by: .kubespray) }
    }
    if groups.tool == .k3s {
      readServersEndpoint()
      readServerVariables()
    }
    if [.k3s, .other].contains(groups.tool) { readPlaybooks() }
    readWorkerDomains()
    part.stated.distribution = distribution
    if let tool { part.stated.management = Management(tool, evidence: .config) }
    if let directory = ["etcd_data_dir", "k3s_server_location", "rke2_data_path"].firstResult({
      clusterVariable($0)?.text?.value
    }),
      !InventoryVariable.isExpression(directory)
    {
      part.stated.ownSetup.dataDirectory = directory
    }
    part.stated.levels = ["region", "zone"]
    facts.moveMarksAndMissingFacts(to: &part)
    part.missingFacts += files.missingFacts
    return part
  }

  /// The value of `cluster_name`, unless it is computed or is kubespray's default.
  var clusterName: Located<String>? {
    guard let name = clusterVariable("cluster_name")?.text, !name.value.isEmpty,
      !InventoryVariable.isExpression(name.value), !Placeholder.isUnknown(name.value)
    else { return nil }
    return ["cluster.local", "kubernetes"].contains(name.value) ? nil : name
  }

  /// The tool that the group names show. kubeasz has similar names, and a group for load balancers.
  private var tool: ManagingTool? {
    switch groups.tool {
    case .k0s: .k0s
    case .microk8s: .microK8s
    case .kubespray where !["kube_master", "ex_lb", "ex-lb"].contains(where: inventory.has):
      .kubespray
    default: nil
    }
  }

  /// The distribution being installed (k3s, RKE2 or k0s), detected from its role variables.
  var distribution: Located<ManagingTool>? {
    let signs: [(variable: String, ManagingTool)] = [
      ("rke2_version", .rke2), ("rke2_type", .rke2), ("k3s_version", .k3s),
      ("k3s_release_version", .k3s), ("k0s_version", .k0s),
    ]
    for (name, tool) in signs {
      if let variable = clusterVariable(name) { return Located(tool, variable.nameSpan) }
    }

    guard groups.tool == .k3s else { return nil }
    return Located(groups.isRKE2 ? .rke2 : .k3s, part.anchor)
  }

  /// Adds the hosts of load balancer groups, which are detected by name. A single host is not
  /// the API's load balancer if the API has another address.
  mutating func readBalancers(apiAddress: String?) {
    let names = groups.balancers(of: inventory)
    let hosts = known(names)
    guard controlPlane.count > 1, part.balancers.isEmpty, !hosts.isEmpty else { return }

    let own = addresses(of: hosts[0]).map(\.value).filter { IPAddress.parse($0) != nil }
    if hosts.count == 1, let apiAddress, !own.isEmpty, !own.contains(apiAddress) { return }
    part.stated.balancersStatedAt = inventory[names[0]]?.span
    let states = hosts.filter { rows[$0.value] == nil }.flatMap(cells).filter {
      MachineState.isKey($0.key.value)
        && [.down, .removed].contains(MachineState(word: $0.value.value))
    }
    part.stated.marks += states.prefix(1).map { TextMark(unread: $0.key) }
    part.balancers = hosts.map { host in
      var fact = LoadBalancerFact(.other, host.value, at: host.span)
      fact.node = controlPlaneNames.contains(host.value) ? host : nil
      fact.address = addresses(of: host).first
      fact.domains = domains(ofBalancerOn: host)
      return fact
    }
  }

  /// Returns a dedicated load balancer's failure domains, of the types that the nodes have.
  func domains(ofBalancerOn host: Located<String>) -> [FailureDomain] {
    if controlPlaneNames.contains(host.value) { return [] }

    let levels = part.nodes.flatMap(\.domains).map(\.level)
    return row(of: host, cells: cells(of: host)).domains.filter { levels.contains($0.level) }
  }

  /// Returns the hosts of the given groups, skipping placeholders and retired hosts.
  func known(_ names: [String]) -> [Located<String>] {
    names.flatMap { inventory.hosts(of: $0) }.uniqued(by: \.value).filter {
      !isPlaceholder($0) && rows[$0.value]?.outOfService == nil
    }
  }

  /// Whether a host's name is a placeholder.
  private func isPlaceholder(_ host: Located<String>) -> Bool { Placeholder.isUnknown(host.value) }

  /// Returns the span at which the groups list their hosts. If the list is empty or contains a
  /// placeholder, records a missing fact and returns `nil`.
  mutating func statedAt(_ names: [String], _ fact: String) -> Span? {
    let all = names.flatMap { inventory.hosts(of: $0) }
    let known = names.compactMap { inventory[$0] }
    let place = known.first { !inventory.hosts(of: $0.name).isEmpty } ?? known.first
    let group = place?.name ?? fact
    let span = place?.span ?? part.anchor
    if let open = all.first(where: isPlaceholder) {
      facts.mark(open)
      facts.addMissingFact(fact, "a host in \(group) is an unresolved placeholder", open.span)
      return nil
    }
    if let plugin {
      let command = AnsibleInventoryFormat.listingCommand(
        for: PathName.directory(of: plugin.path) ?? ".")
      let message =
        "the inventory plugin in \(plugin.path) may add hosts; to check them, run `\(command)`"
      facts.addMissingFact(fact, message, span)
      part.stated.isPartialView = true
      return nil
    }
    if all.isEmpty {
      facts.addMissingFact(fact, "no hosts are listed in \(group)", span)
      return nil
    }
    let most = MachineLimit.most
    if all.count > most, Set(all.map(\.value)).count > most {
      facts.report("\(group) has more than \(most) hosts", span)
      return nil
    }
    return span
  }

  private mutating func readNodes() {
    part.nodesStatedAt = emptyControlPlane() ?? statedAt(groups.controlPlane, "count")
    // Only kubespray, kubeasz, k0s-ansible and MicroK8s's role prescribe the group's name.
    if let place = part.nodesStatedAt, [.k3s, .other].contains(groups.tool), !groups.isDeclared {
      let names = groups.controlPlane.filter { !inventory.hosts(of: $0).isEmpty }
      let variable = names.firstResult { [inventory] in inventory.roleVariableByGroup[$0] }
      part.stated.countSource = CountSource(
        variable.map { .inventoryVariable($0) } ?? .inventoryGroups(names), at: place)
    }
    let hosts = controlPlane.prefix(MachineLimit.most)
    part.nodes = hosts.map(node)
    for host in hosts {
      for name in Self.addressVariables {
        let text = variable(name, of: host.value)?.text
        if let text, !InventoryVariable.isExpression(text.value) { _ = facts.isUnknown(text) }
      }
    }
  }

  /// Returns the span of the control-plane group if it is empty while other groups have hosts,
  /// which kubespray rejects (roles/validate_inventory/tasks/main.yml).
  private func emptyControlPlane() -> Span? {
    func isEmpty(_ names: [String]) -> Bool {
      names.allSatisfy { inventory.hosts(of: $0).isEmpty }
    }
    guard groups.tool == .kubespray, isEmpty(groups.controlPlane),
      !isEmpty(groups.etcd) || !isEmpty(groups.workers)
    else { return nil }
    return groups.controlPlane.firstResult { inventory[$0]?.span }
  }

  /// Returns a node with the host's addresses and the failure domains from its labels.
  func node(_ host: Located<String>) -> NodeFact {
    var fact = NodeFact(name: host.value, span: host.span)
    let addresses = addresses(of: host)
    fact.address = addresses.first
    fact.otherAddresses = Array(addresses.dropFirst())
    let labels = variable("node_labels", of: host.value)?.collection
    fact.domains = HostEntry.domains(labels).overridden(by: facts.input.domainKeys) {
      known($0, of: host.value) ?? labels?.located($0)
    }
    fact.domains = (fact.domains + (rows[host.value]?.domains ?? [])).uniqued(by: \.level)
    return fact
  }

  /// Returns a host's distinct addresses in order of preference. Its name may itself be an address.
  func addresses(of host: Located<String>) -> [Located<String>] {
    let stated = Self.addressVariables.compactMap { known($0, of: host.value) }
      .filter { HostEntry.isSpecific($0.value) }.uniqued(by: \.value)
    return stated.isEmpty && IPAddress.parse(host.value) != nil ? [host] : stated
  }

  /// Counts the workers that are not also control-plane nodes.
  private mutating func readWorkers() {
    guard let name = groups.workers.first, let group = inventory[name] else { return }
    let hosts = groups.workers.flatMap { inventory.hosts(of: $0) }
    guard !hosts.contains(where: isPlaceholder) else { return }
    let names = Set(hosts.map(\.value)).subtracting(controlPlaneNames)
    part.stated.workers = Located(names.count, group.span)
    part.stated.workerNames = names.subtracting(etcd.map(\.value))
  }

  /// Records every host entry in the cluster's groups, including duplicates that Ansible merges.
  private mutating func readHostLists() {
    var seen: Set<String> = []
    var addressed: Set<String> = []
    for name in groups.controlPlane + groups.etcd + groups.workers {
      for group in inventory.descendants(of: name) where seen.insert(group.name).inserted {
        for host in group.hosts where !isPlaceholder(host) {
          var fact = HostFact(list: group.name, span: host.span)
          fact.name = host
          fact.mergesDuplicates = true
          if addressed.insert(host.value).inserted { fact.addresses = ownAddresses(of: host) }
          part.stated.hosts.append(fact)
          // If a host has several addresses, the last one may be `ansible_host`.
          if fact.addresses.count > 1, let address = addresses(of: host).first,
            let login = fact.addresses.last?.value,
            login == known("ansible_host", of: host.value)?.value
          {
            part.stated.setups[address.value, default: MachineSetup()].sshHost = login
          }
        }
      }
    }
  }

  /// Returns the addresses that must be unique to a host. If the host has an SSH port, the address
  /// that Ansible connects to may be a shared gateway.
  private func ownAddresses(of host: Located<String>) -> [Located<String>] {
    let own = Self.addressVariablesByIPFamily.compactMap { names in
      names.compactMap { known($0, of: host.value) }.last
    }
    let hasPort =
      inventory.ports[host.value] != nil
      || ["ansible_port", "ansible_ssh_port"].contains {
        variables.variable($0, of: host.value) != nil
      }
    if own.isEmpty { return hasPort ? [] : addresses(of: host) }
    // Two hosts with the same `ansible_host` would be installed on the same machine.
    let reached = hasPort ? [] : [known("ansible_host", of: host.value)].compactMap(\.self)
    return (own + reached).filter { HostEntry.isSpecific($0.value) }.uniqued(by: \.value)
  }
}

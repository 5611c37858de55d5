internal import ClusterModel
internal import Syntax

/// States what an inventory says of a cluster: its control-plane nodes, etcd members and workers,
/// their addresses, and what the variables beside it set.
struct KubesprayReader {
  /// The variables that name a host's address, the best first: `access_ip` is what other nodes use,
  /// `ip` what the programs bind to, `access_ip6` and `ip6` the same of version 6 from 2.28 on
  /// (roles/network_facts/tasks/main.yaml); where none is given, the address that Ansible connects to
  /// is the best that is known.
  private static let addressVariables =
    stackVariables.flatMap(\.self) + [
      "ansible_host", "ansible_ssh_host",
    ]
  private static let stackVariables = [["access_ip", "ip"], ["access_ip6", "ip6"]]

  let inventory: Inventory
  let groups: InventoryGroups
  let files: VariableFiles
  let variables: InventoryVariables
  var facts: FactReader
  var part: ClusterPart
  /// The control-plane hosts and the etcd hosts that are known, each once.
  private(set) var controlPlane: [Located<String>] = []
  private(set) var etcd: [Located<String>] = []
  /// The names of `controlPlane`.
  private(set) var masters: Set<String> = []

  init(
    _ inventory: Inventory, groups: InventoryGroups, files: VariableFiles, input: FormatInput
  ) {
    self.inventory = inventory
    self.groups = groups
    self.files = files
    variables = InventoryVariables(inventory, files: files)
    facts = FactReader(input, isRunnable: false)
    let anchor = (groups.controlPlane + groups.etcd).compactMap { inventory[$0]?.span }.first
    part = ClusterPart(
      format: .ansibleInventory, anchor: anchor ?? input.file.span, isWhole: true)
  }

  var problems: [InputProblem] { facts.problems + files.problems }

  mutating func read() -> ClusterPart {
    controlPlane = known(groups.controlPlane)
    masters = Set(controlPlane.map(\.value))
    etcd = known(groups.etcd)
    readNodes()
    readEtcd()
    readWorkers()
    readHostLists()
    if groups.tool == .kubespray {
      // The default is that of the release of kubespray, which nobody says.
      part.kubernetesVersion = fact("kube_version")
      readFrontDoor()
      readFlags()
      for document in files.documents { facts.check(document, by: .kubespray) }
    }
    if groups.tool == .k3s {
      readServersEndpoint()
      readServerVariables()
    }
    if [.k3s, .other].contains(groups.tool) { readBalancers() }
    part.stated.shutBy = distribution
    part.stated.levels = ["region", "zone"]
    facts.give(to: &part)
    part.gaps += files.gaps
    return part
  }

  /// What the roles of k3s, RKE2 and k0s install, by the variables that they want.
  private var distribution: Located<String>? {
    let signs = [
      ("rke2_version", "RKE2"), ("rke2_type", "RKE2"), ("k3s_version", "k3s"),
      ("k3s_release_version", "k3s"), ("k0s_version", "k0s"),
    ]
    return signs.lazy.compactMap { name, tool in
      clusterVariable(name).map { Located(tool, $0.nameSpan) }
    }.first ?? (groups.tool == .k3s ? Located("k3s", part.anchor) : nil)
  }

  /// Machines that stand in front of the API servers, by the names of their groups.
  private mutating func readBalancers() {
    let names = groups.balancers(of: inventory)
    let hosts = known(names)
    let workers = groups.workers.flatMap { inventory.hosts(of: $0).map(\.value) }
    guard controlPlane.count > 1, part.balancers.isEmpty, !hosts.isEmpty,
      !hosts.contains(where: { workers.contains($0.value) })
    else { return }
    part.stated.balancersStatedAt = inventory[names[0]]?.span
    part.balancers = hosts.map { host in
      var fact = BalancerFact(.haproxy, host.value, at: host.span)
      fact.node = masters.contains(host.value) ? host : nil
      fact.address = addresses(of: host).first
      return fact
    }
  }

  /// The hosts of groups, without those that still have to be filled in.
  private func known(_ names: [String]) -> [Located<String>] {
    names.flatMap { inventory.hosts(of: $0) }.uniqued(by: \.value).filter { !isOpen($0) }
  }

  /// Whether a host's name still has to be filled in.
  private func isOpen(_ host: Located<String>) -> Bool { Placeholder.isUnknown(host.value) }

  /// Where the list of these groups is stated; `nil`, with a gap, where it is empty or is still to
  /// be filled in.
  mutating func statedAt(_ names: [String], _ fact: String) -> Span? {
    let all = names.flatMap { inventory.hosts(of: $0) }
    let known = names.compactMap { inventory[$0] }
    let place = known.first { !inventory.hosts(of: $0.name).isEmpty } ?? known.first
    let group = place?.name ?? fact
    let span = place?.span ?? part.anchor
    if let open = all.first(where: isOpen) {
      facts.mark(open)
      facts.addGap(fact, "a host in \(group) is an unresolved placeholder", open.span)
      return nil
    }
    if all.isEmpty {
      facts.addGap(fact, "no hosts are listed in \(group)", span)
      return nil
    }
    let most = ClusterSchema.mostOfAnything
    if all.count > most, Set(all.map(\.value)).count > most {
      facts.report("\(group) has more than \(most) hosts", span)
      return nil
    }
    return span
  }

  private mutating func readNodes() {
    part.nodesStatedAt = emptyControlPlane() ?? statedAt(groups.controlPlane, "count")
    let hosts = controlPlane.prefix(ClusterSchema.mostOfAnything)
    part.nodes = hosts.map(node)
    for host in hosts {
      for name in Self.addressVariables {
        let text = variable(name, of: host.value)?.text
        if let text, !InventoryVariable.isExpression(text.value) { _ = facts.isUnknown(text) }
      }
    }
  }

  /// kubespray's group, where it has no host though others of the inventory have: kubespray refuses
  /// to start (roles/validate_inventory/tasks/main.yml).
  private func emptyControlPlane() -> Span? {
    func isEmpty(_ names: [String]) -> Bool {
      names.allSatisfy { inventory.hosts(of: $0).isEmpty }
    }
    guard groups.tool == .kubespray, isEmpty(groups.controlPlane),
      !isEmpty(groups.etcd) || !isEmpty(groups.workers)
    else { return nil }
    return groups.controlPlane.lazy.compactMap { inventory[$0]?.span }.first
  }

  /// A host with its addresses and the zone that its labels name.
  func node(_ host: Located<String>) -> NodeFact {
    var fact = NodeFact(name: host.value, span: host.span)
    let addresses = addresses(of: host)
    fact.address = addresses.first
    fact.otherAddresses = Array(addresses.dropFirst())
    fact.domains = HostEntry.domains(variable("node_labels", of: host.value)?.collection)
    return fact
  }

  /// The known addresses of a host, each once, the best first; a host may be named by its own.
  private func addresses(of host: Located<String>) -> [Located<String>] {
    var result: [Located<String>] = []
    for name in Self.addressVariables {
      guard let text = known(name, of: host.value), HostEntry.isSpecific(text.value),
        !result.contains(where: { $0.value == text.value })
      else { continue }
      result.append(text)
    }
    if result.isEmpty, IPAddress.parse(host.value) != nil { result.append(host) }
    return result
  }

  /// Workers that are no control-plane nodes.
  private mutating func readWorkers() {
    guard let name = groups.workers.first, let group = inventory[name] else { return }
    let hosts = groups.workers.flatMap { inventory.hosts(of: $0) }
    guard !hosts.contains(where: isOpen) else { return }
    let names = Set(hosts.map(\.value)).subtracting(masters)
    part.stated.workers = Located(names.count, group.span)
    part.stated.workerNames = names.subtracting(etcd.map(\.value))
  }

  /// Every mention of a host in the groups that matter, before Ansible takes equal ones for one.
  private mutating func readHostLists() {
    var seen: Set<String> = []
    var addressed: Set<String> = []
    for name in groups.controlPlane + groups.etcd + groups.workers {
      for group in inventory.descendants(of: name) where seen.insert(group.name).inserted {
        for host in group.hosts where !isOpen(host) {
          var fact = HostFact(list: group.name, span: host.span)
          fact.name = host
          fact.isFolded = true
          if addressed.insert(host.value).inserted { fact.addresses = ownAddresses(of: host) }
          part.stated.hosts.append(fact)
        }
      }
    }
  }

  /// Addresses that no other host may have; the one that Ansible connects to may be a gateway's
  /// where hosts differ by port.
  private func ownAddresses(of host: Located<String>) -> [Located<String>] {
    let own = Self.stackVariables.compactMap { names in
      names.compactMap { known($0, of: host.value) }.last
    }
    let hasPort =
      inventory.ports[host.value] != nil
      || ["ansible_port", "ansible_ssh_port"].contains {
        variables.variable($0, of: host.value) != nil
      }
    if own.isEmpty { return hasPort ? [] : addresses(of: host) }
    // Ansible installs both on the machine that it reaches there.
    let reached = hasPort ? [] : [known("ansible_host", of: host.value)].compactMap(\.self)
    return (own + reached).filter { HostEntry.isSpecific($0.value) }.uniqued(by: \.value)
  }
}

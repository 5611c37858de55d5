internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The control-plane, etcd and worker groups of an inventory, detected by their conventional names.
package struct InventoryGroups {
  /// The installer whose naming convention the groups follow, which determines the defaults.
  enum Tool {
    case kubespray, kubeasz, k3s, k0s, microk8s, other
  }

  /// The additional group names for k3s and RKE2 servers and agents
  /// (k3s-io/k3s-ansible, techno-tim/k3s-ansible, rancherfederal/rke2-ansible, lablabs.rke2).
  private static let k3sServers: Set<String> = ["server", "servers"]
  private static let k3sAgents: Set<String> = ["agent", "agents", "worker", "workers"]

  /// The standard control-plane group names. kubespray used `kube-master` until 2.15
  /// (roles/dynamic_groups still maps it), and kubeasz uses `kube_master`.
  static let controlPlane = [
    "kube_control_plane", "kube-master", "kube_master", "masters", "master",
  ]
  static let etcd = ["etcd"]
  static let workers = ["kube_node", "kube-node", "workers", "worker", "nodes", "node"]

  /// Returns whether a name in a custom inventory, without a prefix such as `k8s`, means the control
  /// plane. A plain `control` is more often the machine that runs Ansible.
  private static func namesControlPlane(_ base: String) -> Bool {
    base != "control" && RoleWords.isName(base, of: RoleWords.controlPlane + ["apiserver"])
      || ["master_backup", "backup_master", "all_masters"].contains(base)
  }

  private static func namesWorkers(_ base: String) -> Bool {
    ["node", "nodes"].contains(base) || RoleWords.isName(base, of: RoleWords.worker)
  }

  private static let customEtcdNames: Set<String> = [
    "etcd", "etcds", "etcd_cluster", "etcd_node", "etcd_nodes", "etcd_servers", "etcd_hosts",
  ]
  private static let kubernetesPrefixes = [
    "kubernetes", "kube", "k8s", "k3s", "rke2", "rke", "k0s",
  ]
  /// The installers that appear in a group's name, and whose inventories haplan does not read.
  private static let otherInstallers = ["talos", "openshift", "okd", "microk8s"]
  /// The words that mark a separate group for the first node.
  private static let firstNodeWords: Set<Substring> = [
    "first", "initial", "init", "primary", "main", "bootstrap", "seed", "lead", "leader",
  ]
  private static let others: Set<Substring> = [
    "other", "others", "additional", "secondary", "join", "joining", "joiners", "rest", "further",
    "subsequent", "remaining", "next", "extra", "second", "third", "replica", "replicas",
    "follower", "followers",
  ]

  /// The names that may also mean the Ansible control node.
  private static let ansibleControlNodeNames: Set<String> = [
    "controller", "controllers", "control_node", "control_nodes",
  ]

  /// Returns a group name without its Kubernetes prefix, ordinal words and trailing numbers.
  private static func baseGroupName(_ name: String) -> String {
    let name = name.inLowercase
    // `k8s-masters`, `kubemaster`
    let mark = kubernetesPrefixes.first(where: name.hasPrefix) ?? ""
    let own = name.dropFirst(mark.count).split { $0 == "-" || $0 == "_" }
    // `k3s_bootstrap` is the first server, and `master1` is equivalent to `master`.
    if own.count == 1, !mark.isEmpty, own.allSatisfy(firstNodeWords.contains) { return "master" }
    return own.filter { !firstNodeWords.contains($0) && !others.contains($0) }
      .map { String($0.prefix { !$0.isNumber }) }.filter { !$0.isEmpty }.joined(separator: "_")
  }

  /// Returns the control-plane groups in `names`, excluding the Ansible control node's group.
  private static func controlPlaneGroups(_ all: [String], _ inventory: Inventory) -> [String] {
    // A group without an owner in its name already has all control-plane nodes.
    let plain = all.filter { owner(ofControlPlane: $0)?.isEmpty != false }
    let hasPlain = plain.contains {
      !ansibleControlNodeNames.contains(baseGroupName($0)) && !inventory.hosts(of: $0).isEmpty
    }
    let names = hasPlain ? plain : all
    let others = names.filter { !ansibleControlNodeNames.contains(baseGroupName($0)) }
    let haveHosts = others.contains { !inventory.hosts(of: $0).isEmpty }
    return haveHosts
      ? others : names.filter { inventory.hosts(of: $0).map(\.value) != ["localhost"] }
  }

  /// Whether `name` is a conventional name for a control-plane group.
  package static func isControlPlane(_ name: String) -> Bool {
    controlPlane.contains(name) || namesControlPlane(baseGroupName(name))
      || owner(ofControlPlane: name) != nil
  }

  /// Whether a name such as `first_node` or `seed_node` means the node that starts the cluster. The plural,
  /// as in `primary_nodes`, may be workers.
  static func isFirstNode(_ name: String) -> Bool {
    baseGroupName(name) == "node" && words(in: name).contains { firstNodeWords.contains($0[...]) }
  }

  /// Returns whether a group that no cluster uses looks like a control plane all the same.
  static func suggestsControlPlane(_ name: String, in inventory: Inventory) -> Bool {
    let isExcluded =
      RoleWords.namesOtherProduct(name) || ansibleControlNodeNames.contains(baseGroupName(name))
    if isExcluded { return false }

    let words = words(in: name)
    let namesInstaller = words.contains(where: (kubernetesPrefixes + otherInstallers).contains)
    let role = words.last ?? ""
    if isFirstNode(name) || namesInstaller && (namesControlPlane(role) || k3sServers.contains(role))
    {
      return true
    }

    // Beside a database, a group that is only called `masters` is likely to be the database's.
    let mayBeDatabase =
      baseGroupName(name).hasPrefix("master")
      && inventory.groups.contains {
        namesDatabaseRole($0.name)
      }
    return isControlPlane(name) && (namesInstaller || !mayBeDatabase)
  }

  /// Returns whether a group looks like a control plane, at least without the last word of its name.
  static func suggestsControlPlaneVariant(_ name: String, in inventory: Inventory) -> Bool {
    if suggestsControlPlane(name, in: inventory) { return true }
    guard !RoleWords.namesOtherProduct(name), let separator = name.lastIndex(where: "-_".contains)
    else { return false }
    return suggestsControlPlane(String(name[..<separator]), in: inventory)
  }

  private static func namesDatabaseRole(_ name: String) -> Bool {
    RoleWords.namesOtherProduct(name) || ["replica", "replicas"].contains(name)
  }

  static func isWorkers(_ name: String) -> Bool {
    if isFirstNode(name) { return false }

    return workers.contains(name) || namesWorkers(baseGroupName(name))
      || name.hasSubstring("worker") && words(in: name).contains(where: kubernetesPrefixes.contains)
        && namesWorkers(words(in: name).last ?? "")
  }

  private static func words(in name: String) -> [String] {
    name.inLowercase.words(separatedBy: "-_")
  }

  /// Returns the words before the role in a name such as `core_cp` or `lab_k8s_masters`, or `nil` for
  /// any other name. Other products have masters too, so those need a word for Kubernetes.
  static func owner(ofControlPlane name: String) -> [String]? {
    let words = words(in: name)
    let isOfKubernetes = words.contains(where: kubernetesPrefixes.contains)
    // `k8s_not_masters` has all the other hosts.
    guard !words.contains(where: ["not", "non", "no", "without", "except"].contains) else {
      return nil
    }
    for count in [3, 2, 1] where count < words.count {
      let role = words.suffix(count).joined(separator: "_")
      let isRole = namesControlPlane(role) || role == "control"
      guard isRole, isOfKubernetes || role.hasPrefix("cp") || role.hasSubstring("plane") else {
        continue
      }
      return words.dropLast(count).filter { word in
        !kubernetesPrefixes.contains(word) && !firstNodeWords.contains(word[...])
          && !others.contains(word[...]) && word != "all"
      }
    }
    return nil
  }

  /// Whether a group or variable name starts with `k3s` or `rke2`.
  static func isOfK3s(_ name: String) -> Bool {
    ["k3s", "rke2"].contains { name.inLowercase.hasPrefix($0) }
  }

  /// Whether the first word after the prefix is in `kind`, like `server` in `rke2_server_agents`.
  private static func startsWithRoleWord(_ kind: Set<String>, _ name: String) -> Bool {
    kind.contains(baseGroupName(name).prefix { $0 != "_" }.inLowercase)
  }

  private(set) var tool: Tool
  /// Whether the servers run RKE2 rather than k3s.
  private(set) var isRKE2 = false
  /// The names of the inventory's groups for each role.
  private(set) var controlPlane: [String]
  private(set) var etcd: [String]
  private(set) var workers: [String]
  private var declared: DeclaredGroups?
  /// Whether the playbooks, rather than the names, show the control-plane groups.
  private(set) var areFromPlaybooks = false

  /// Returns the groups with those on which the playbooks install the control plane.
  func installed(on names: [String]) -> InventoryGroups {
    var groups = self
    (groups.controlPlane, groups.areFromPlaybooks) = (names, true)
    return groups
  }

  /// The same groups, for playbooks that only borrow an installer's group names.
  var withoutInstaller: InventoryGroups {
    var groups = self
    groups.tool = .other
    return groups
  }

  /// Whether the user has named the control-plane groups.
  var isDeclared: Bool { declared?.controlPlane.isEmpty == false }
  /// Whether the user has named the etcd groups.
  var isEtcdDeclared: Bool { declared?.etcd.isEmpty == false }

  /// Detects the groups that the user has not named.
  init?(_ inventory: Inventory, files: VariableFiles, declared: DeclaredGroups?) {
    let detected = InventoryGroups(inventory, files: files)
    let named = declared?.controlPlane.filter(inventory.has) ?? []
    guard let groups = detected ?? (named.isEmpty ? nil : InventoryGroups(any: inventory, files))
    else { return nil }
    self = groups
    guard let declared else { return }
    self.declared = declared
    if isDeclared { controlPlane = named }
    etcd = isEtcdDeclared ? declared.etcd.filter(inventory.has) : etcd.filter(declared.covers)
    workers = workers.filter(declared.covers)
  }

  /// Detects what it can in an inventory whose control-plane group has no known name.
  init(any inventory: Inventory, _ files: VariableFiles) {
    let names = inventory.groups.map(\.name)
    let words = names + inventory.variableNames(files)
    tool = words.contains(where: Self.isOfK3s) ? .k3s : .other
    isRKE2 = words.contains { $0.hasPrefix("rke2") }
    controlPlane = []
    etcd =
      tool == .k3s ? [] : names.filter { Self.customEtcdNames.contains(Self.baseGroupName($0)) }
    workers = names.filter(Self.isWorkers)
  }

  /// Detects the groups, using the adjacent variable `files` as evidence. Returns `nil` if the
  /// inventory is not for Kubernetes; a `controlPlaneGroups` group alone is not enough.
  init?(_ inventory: Inventory, files: VariableFiles) {
    func known(_ names: [String]) -> [String] { names.filter { inventory[$0] != nil } }
    func known(inAnyCase names: [String]) -> [String] {
      inventory.groups.map(\.name).filter { names.contains($0.inLowercase) }
    }
    let usual = known(Self.controlPlane)
    let isNamed = usual.contains { $0.hasPrefix("kube") }
    let variables = isNamed ? [] : inventory.variableNames(files)
    let names = inventory.groups.map(\.name)
    let servers = names.filter {
      Self.isControlPlane($0) || Self.startsWithRoleWord(Self.k3sServers, $0)
    }
    if (isNamed ? [] : names + variables).contains(where: Self.isOfK3s)
      || Self.installsServersAndAgents(servers: servers, groups: names, files: files)
    {
      tool = .k3s
      // A single host is a server, regardless of its group name.
      let hosts = inventory.groups.flatMap(\.hosts).uniqued(by: \.value)
      let isAlone = hosts.count == 1 && inventory.hostVariables[hosts[0].value] != nil
      controlPlane = Self.controlPlaneGroups(
        isAlone && servers.isEmpty ? names : servers, inventory)
      etcd = []
      workers = names.filter { Self.isWorkers($0) || Self.startsWithRoleWord(Self.k3sAgents, $0) }
      isRKE2 = (controlPlane + variables).contains { $0.hasPrefix("rke2") }
      // A variables file has such names too, but no hosts.
      guard controlPlane.contains(where: { !inventory.hosts(of: $0).isEmpty }) else { return nil }
      return
    }
    // movd/k0s-ansible; istvano.microk8s.
    for (tool, names, others) in [
      (Tool.k0s, ["initial_controller", "controller"], ["worker"]),
      (.microk8s, ["microk8s_HA"], ["microk8s_WORKERS"]),
    ] where inventory[names[0]] != nil {
      self.tool = tool
      controlPlane = known(names)
      etcd = []
      workers = known(others)
      return
    }
    etcd =
      isNamed
      ? known(inAnyCase: Self.etcd)
      : names.filter { Self.customEtcdNames.contains(Self.baseGroupName($0)) }
    if usual.contains("kube_control_plane") || usual.contains("kube-master") {
      tool = .kubespray
    } else if usual.contains("kube_master") {
      tool = .kubeasz
    } else {
      tool = .other
      controlPlane = Self.controlPlaneGroups(names.filter(Self.isControlPlane), inventory)
      workers = names.filter(Self.isWorkers)
      guard !controlPlane.isEmpty, looksLikeCluster(inventory, files: files) else { return nil }
      return
    }
    controlPlane = names.filter { name in
      usual.contains(name)
        || name.hasPrefix("k") && Self.isControlPlane(name)
          && Self.owner(ofControlPlane: name)?.isEmpty != false
    }
    workers = known(Array(Self.workers.prefix(2)))
  }

  /// Whether a playbook installs a control plane on "servers" and "agents", as k3s and RKE2 do.
  private static func installsServersAndAgents(
    servers: [String], groups: [String], files: VariableFiles
  ) -> Bool {
    !servers.contains(where: isControlPlane) && !servers.isEmpty
      && groups.contains { startsWithRoleWord(k3sAgents, $0) } && files.isBesideInstaller
  }

  /// Whether there is evidence of Kubernetes beyond generic group names. Spark and Jenkins also
  /// have masters and workers, and Helm values have `master` keys.
  private func looksLikeCluster(_ inventory: Inventory, files: VariableFiles) -> Bool {
    let hosts = controlPlane.flatMap { inventory.hosts(of: $0).map(\.value) }
    let words = inventory.groups.map(\.name) + hosts + inventory.groups.flatMap(\.variables.keys)
    let markers = ["kube", "k8s", "k3s", "rke2", "k0s", "control_plane", "controlplane"]
    if words.contains(where: { markers.contains(where: $0.inLowercase.hasSubstring) }) {
      return true
    }
    // Patroni and Vitess run etcd too. They have replicas where Kubernetes has workers.
    let isDatabase = inventory.groups.map(\.name).contains { name in
      Self.namesDatabaseRole(name)
        && (workers.isEmpty || inventory.hosts(of: name).contains { hosts.contains($0.value) })
    }
    return !etcd.isEmpty && !isDatabase
      || !hosts.isEmpty && (files.mayBeForKubernetes || files.isBesideInstaller)
  }

  /// Returns the load balancer groups. Those named after the API or Kubernetes are preferred,
  /// because the others probably front the workers.
  func balancers(of inventory: Inventory) -> [String] {
    let nodes = Set(controlPlane.flatMap(inventory.hosts).map(\.value))
    let names = inventory.groups.map(\.name).filter { name in
      let words = name.inLowercase.split { !$0.isLetter }
      // An `ha` group holds load balancers unless it contains control-plane nodes.
      let isApart =
        words == ["ha"] && !inventory.hosts(of: name).contains { nodes.contains($0.value) }
      return (isApart || !Self.balancers.isDisjoint(with: words))
        && Self.webWords.isDisjoint(with: words) && declared?.covers(name) != false
    }
    let own = names.filter { name in
      (Self.kubernetesPrefixes + ["api", "master"]).contains { name.hasSubstring($0) }
    }
    return own.isEmpty ? names : own
  }

  private static let balancers: Set<Substring> = [
    "lb", "lbs", "haproxy", "balancer", "balancers", "loadbalancer", "loadbalancers",
  ]
  private static let webWords: Set<Substring> = [
    "ingress", "web", "http", "https", "app", "apps", "public", "external", "worker", "workers",
    "db",
  ]

  /// Returns the groups that kubespray adds a host to at run time, whose `group_vars` therefore
  /// apply to it (roles/dynamic_groups/tasks/main.yml).
  func added(isControlPlane: Bool) -> [String] {
    guard tool == .kubespray else { return [] }
    return isControlPlane ? ["kube_control_plane", "k8s_cluster"] : []
  }
}

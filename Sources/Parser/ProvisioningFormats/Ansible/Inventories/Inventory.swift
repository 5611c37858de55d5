internal import ClusterModel
internal import FormatSupport
package import Syntax

/// An Ansible inventory: groups, hosts and their variables. Repeated hosts are kept, although
/// Ansible treats equal names as one host.
package struct Inventory {
  /// The maximum number of hosts after expanding ranges, more than Kubernetes supports.
  static let maxHosts = 100_000

  /// A group, merged from all of its definitions.
  package struct Group {
    package let name: String
    /// The span of its first section header or key.
    var span: Span
    /// The group's direct hosts, with ranges expanded.
    package var hosts: [Located<String>] = []
    var children: [Located<String>] = []
    var variables: [String: InventoryVariable] = [:]
  }

  package private(set) var groups: [Group] = []
  /// The position of each group in `groups`, by name.
  private(set) var indices: [String: Int] = [:]
  /// The host variables, keyed by host and then by name. The last assignment wins.
  private(set) var hostVariables: [String: [String: InventoryVariable]] = [:]
  /// The port of a host that is written `host:port`.
  private(set) var ports: [String: Int] = [:]
  /// The variable behind each group that the inventory does not have itself.
  private(set) var roleVariableByGroup: [String: String] = [:]
  private(set) var hostCount = 0
  /// The span of the first host beyond the limit.
  private(set) var firstHostOverLimit: Span?

  /// The number of hosts that can still be added.
  var remainingHostCapacity: Int { max(0, Self.maxHosts - hostCount) }

  /// The problem to report if hosts were skipped.
  var hostLimitProblem: InputProblem? {
    firstHostOverLimit.map { place in
      InputProblem(
        "the inventory has more than \(Self.maxHosts) hosts; the rest were skipped", place)
    }
  }

  subscript(name: String) -> Group? { indices[name].map { groups[$0] } }

  /// Returns the index of a group, creating the group if needed.
  mutating func declare(_ name: String, at span: Span) -> Int {
    if let index = indices[name] { return index }
    indices[name] = groups.count
    groups.append(Group(name: name, span: span))
    return groups.count - 1
  }

  mutating func add(host: Located<String>, to group: Int, port: Int?) {
    guard remainingHostCapacity > 0 else {
      firstHostOverLimit = firstHostOverLimit ?? host.span
      return
    }
    groups[group].hosts.append(host)
    hostCount += 1
    if let port { ports[host.value] = port }
  }

  mutating func add(child: Located<String>, to group: Int) {
    groups[group].children.append(child)
  }

  mutating func set(_ variable: InventoryVariable, of group: Int) {
    groups[group].variables[variable.name] = variable
  }

  mutating func set(_ variable: InventoryVariable, of host: String) {
    hostVariables[host, default: [:]][variable.name] = variable
  }

  /// Treats misspelled kubespray groups as the intended ones, and returns a problem for each.
  mutating func fixMisspelledGroups() -> [InputProblem] {
    let wanted = ["kube_control_plane", "etcd", "kube_node"]
    guard wanted.contains(where: { self[$0]?.hosts.isEmpty == false }) else { return [] }
    return wanted.compactMap { name in
      guard hosts(of: name).isEmpty,
        let group = groups.first(where: { group in
          group.name != name && Spelling.distance(group.name, name) <= name.count / 4
            && group.name.last?.isNumber == false && !InventoryGroups.isControlPlane(group.name)
            && !InventoryGroups.isWorkers(group.name) && !hosts(of: group.name).isEmpty
        })
      else { return nil }
      let place = Located(group.name, group.span)
      add(child: place, to: declare(name, at: group.span))
      return InputProblem(
        "kubespray does not recognize the group `\(group.name)`; did you mean `\(name)`?",
        group.span)
    }
  }

  /// Treats a group that an etcd or control-plane group lists as a host as its child, and returns a
  /// problem for each.
  mutating func fixGroupsListedAsHosts() -> [InputProblem] {
    var problems: [InputProblem] = []
    for (index, group) in groups.enumerated()
    where InventoryGroups.etcd.contains(group.name) || InventoryGroups.isControlPlane(group.name) {
      let listedGroups = group.hosts.filter { host in
        let members = hosts(of: host.value).map(\.value)
        return !members.isEmpty && !members.contains(host.value) && hostVariables[host.value] == nil
      }
      groups[index].hosts.removeAll(where: listedGroups.contains)
      groups[index].children += listedGroups
      problems += listedGroups.map {
        InputProblem(
          "Ansible reads the group `\($0.value)` as a host here; list it under `children`, as in "
            + "[\(group.name):children]", $0.span)
      }
    }
    return problems
  }

  /// Returns a group and its descendants, breadth first as Ansible does (inventory/group.py,
  /// `_walk_relationship`).
  func descendants(of name: String) -> [Group] {
    let first = [indices[name]].compactMap(\.self)
    return Self.reached(from: first) { groups[$0].children.compactMap { indices[$0.value] } }
      .map { groups[$0] }
  }

  /// Returns the groups reachable from `start`, including `start`, in breadth-first order.
  static func reached(from start: [Int], by step: (Int) -> [Int]) -> [Int] {
    var order = start
    var seen = Set(start)
    var next = 0
    while next < order.count {
      order += step(order[next]).filter { seen.insert($0).inserted }
      next += 1
    }
    return order
  }

  /// Returns the names of all variables, including those in `group_vars`.
  func variableNames(_ files: VariableFiles) -> Set<String> {
    var names = Set(groups.flatMap(\.variables.keys) + hostVariables.values.flatMap(\.keys))
    for group in ["all"] + groups.map(\.name) {
      for file in files.variables(in: "group_vars", of: group) {
        names.formUnion(file.entries.map(\.key.text))
      }
    }
    return names
  }

  /// Adds groups for the hosts whose role is set by a variable.
  mutating func addGroups(byRolesIn files: VariableFiles) {
    let variables = InventoryVariables(self, files: files)
    let hosts = groups.flatMap(\.hosts).uniqued(by: \.value)
    for (name, values, group) in Self.roleVariables {
      for host in hosts {
        guard let text = variables.variable(name, of: host.value)?.text,
          values.contains(text.value.inLowercase)
        else { continue }
        if self[group] == nil { roleVariableByGroup[group] = name }
        add(host: host, to: declare(group, at: host.span), port: nil)
      }
    }
  }

  /// The role variables of the Ansible roles xanmanning.k3s and geerlingguy.kubernetes.
  private static let roleVariables = [
    ("k3s_control_node", ["true", "yes"], "k3s_servers"),
    ("kubernetes_role", ["control_plane", "master"], "kubernetes_control_plane"),
    ("kubernetes_role", ["node"], "kubernetes_node"),
  ]
  static let roleVariableNames = Signature.words(roleVariables.map(\.0))

  /// Returns one inventory per cluster if the clusters have separate groups, such as `k3s_cluster`
  /// and `k3s_lab_cluster`. Otherwise returns just this inventory.
  func clusters(with masters: [String]) -> [(name: Located<String>?, inventory: Inventory)] {
    let byOwner = clusters(byOwnerOf: masters)
    let masters = Set(masters.flatMap(hosts).map(\.value))
    let found = groups.filter { isClusterGroup($0.name) }
      .map { (Located($0.name, $0.span), Set(hosts(of: $0.name).map(\.value))) }
      .filter { !$0.1.isDisjoint(with: masters) }
    let all = found.reduce(into: Set<String>()) { $0.formUnion($1.1) }
    guard found.count > 1, masters.isSubset(of: all),
      found.reduce(0, { $0 + $1.1.count }) == all.count
    else { return byOwner ?? [(nil, self)] }
    return found.map { name, hosts in
      var own = self
      for index in groups.indices {
        own.groups[index].hosts = groups[index].hosts.filter { hosts.contains($0.value) }
      }
      return (name, own)
    }
  }

  /// Returns one inventory per owner if the control-plane groups are named like `core_cp` and
  /// `lab_cp`. Groups that are named after locations, or that share hosts, are one cluster.
  private func clusters(byOwnerOf masters: [String]) -> [(Located<String>?, Inventory)]? {
    let used = masters.filter { !hosts(of: $0).isEmpty }
    let owners = used.map { InventoryGroups.owner(ofControlPlane: $0) ?? [] }
    let all = used.flatMap(hosts).map(\.value)
    guard Set(owners).count > 1, !owners.contains([]), Set(all).count == all.count,
      !owners.joined().contains(where: Self.isLocationWord)
    else { return nil }
    return zip(used, owners).uniqued(by: \.1).map { group, owner in
      // `lab_east_cp` belongs to `lab_east`, although it has the word of `lab` too.
      let named = groups.filter { group in
        let words = group.name.inLowercase.words(separatedBy: "-_")
        let matching = owners.filter { words.filter($0.contains) == $0 }
        return matching.contains(owner) && matching.allSatisfy { $0.count <= owner.count }
      }
      let hosts = Set(named.flatMap { self.hosts(of: $0.name) }.map(\.value))
      var own = self
      own.groups = groups.filter {
        $0.name == "all" || self.hosts(of: $0.name).contains { hosts.contains($0.value) }
      }
      for index in own.groups.indices {
        own.groups[index].hosts.removeAll { !hosts.contains($0.value) }
      }
      own.indices = Dictionary(own.groups.enumerated().map { ($1.name, $0) }) { first, _ in first }
      own.hostVariables = hostVariables.filter { hosts.contains($0.key) }
      return (self[group].map { Located(owner.joined(separator: "-"), $0.span) }, own)
    }
  }

  private static func isLocationWord(_ word: some StringProtocol) -> Bool {
    DomainType.known.filter { $0.has(.section) }.flatMap(\.synonyms).contains { word.hasPrefix($0) }
  }

  /// Whether a group may be one cluster: it is named so, or it is named after Kubernetes and has
  /// its own control-plane group, as `live_k8s` has `live_k8s_masters`. A zone's group is not one.
  private func isClusterGroup(_ name: String) -> Bool {
    if name.hasSubstring("cluster") { return true }
    let words = Set(name.inLowercase.split { !$0.isLetter && !$0.isNumber })
    guard !words.isDisjoint(with: ["kube", "kubernetes", "k8s", "k3s", "rke2"]),
      !words.contains(where: Self.isLocationWord)
    else { return false }
    return descendants(of: name).contains { child in
      child.name.hasPrefix(name)
        && InventoryGroups.isControlPlane(String(child.name.dropFirst(name.count)))
    }
  }

  /// Returns the unique hosts of a group and its descendants, each located at its first mention.
  func hosts(of name: String) -> [Located<String>] {
    descendants(of: name).flatMap(\.hosts).uniqued(by: \.value)
  }

  /// Returns the host names of a group for use in expressions, or `nil` if there is no such group.
  func groupHosts(_ name: String) -> GroupHosts? {
    has(name) ? GroupHosts(hosts(of: name).map(\.value)) : nil
  }
}

/// A host or group variable, from an inventory or a variables file.
package struct InventoryVariable {
  /// An INI value or a YAML node.
  enum Value {
    case text(Located<String>)
    case node(DataNode)
  }

  let name: String
  let nameSpan: Span
  let value: Value

  /// The scalar value, or `nil` if it is null, empty or a collection.
  package var text: Located<String>? {
    switch value {
    case .text(let text): text.value.isEmpty ? nil : text
    case .node(let node): node.located
    }
  }

  /// The mapping or list, or `nil` for a scalar.
  var collection: DataNode? {
    if case .node(let node) = value, node.kind != .scalar { node } else { nil }
  }

  /// The span of the name and the value.
  var entrySpan: Span {
    switch value {
    case .text(let text): text.span.start >= nameSpan.end ? nameSpan.union(text.span) : text.span
    case .node(let node): nameSpan.union(node.span)
    }
  }

  /// Returns the last definition of a variable in the mappings of a play or role.
  static func last(_ name: String, in mappings: [DataNode]) -> InventoryVariable? {
    mappings.reversed().firstResult { $0.entry(name) }.map {
      InventoryVariable(name: name, nameSpan: $0.key.span, value: .node($0.value))
    }
  }

  /// Returns whether the text has a Jinja expression, which Ansible evaluates at run time.
  static func isExpression(_ text: String) -> Bool {
    text.hasSubstring("{{") || text.hasSubstring("{%")
  }
}

internal import Syntax

/// An Ansible inventory: groups of hosts and of other groups, and the variables of both. Hosts are
/// kept as they are listed, with repeats; Ansible takes equal names for one host.
struct Inventory {
  /// Hosts of one inventory, ranges expanded; beyond any cluster that Kubernetes supports.
  static let mostHosts = 100_000

  /// One group, over all the places that speak of it.
  struct Group {
    let name: String
    /// Where it is first named as a section or a key.
    var span: Span
    /// Every host listed in it itself, ranges expanded.
    var hosts: [Located<String>] = []
    var children: [Located<String>] = []
    var variables: [String: InventoryVariable] = [:]
  }

  private(set) var groups: [Group] = []
  private var indices: [String: Int] = [:]
  /// By host, then by name; the last to be written counts.
  private(set) var hostVariables: [String: [String: InventoryVariable]] = [:]
  /// The port of a host that is written `host:port`.
  private(set) var ports: [String: Int] = [:]
  private(set) var hostCount = 0
  /// Where the first host stands that is one too many.
  private(set) var surplus: Span?

  /// How many more hosts are read.
  var room: Int { max(0, Self.mostHosts - hostCount) }

  /// That some hosts were not read; `nil` where all were.
  var surplusProblem: InputProblem? {
    surplus.map { place in
      InputProblem(
        "the inventory has more than \(Self.mostHosts) hosts; the rest were skipped", place)
    }
  }

  subscript(name: String) -> Group? { indices[name].map { groups[$0] } }

  /// The index of a group, which is made where there is none.
  mutating func declare(_ name: String, at span: Span) -> Int {
    if let index = indices[name] { return index }
    indices[name] = groups.count
    groups.append(Group(name: name, span: span))
    return groups.count - 1
  }

  mutating func add(host: Located<String>, to group: Int, port: Int?) {
    guard room > 0 else {
      surplus = surplus ?? host.span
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

  /// Gives the groups that kubespray wants the hosts of those that are nearly called so, and tells of each.
  mutating func mendGroups() -> [InputProblem] {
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

  /// The group and those below it, each once, nearest first, as Ansible walks them
  /// (inventory/group.py, `_walk_relationship`).
  func descendants(of name: String) -> [Group] {
    let first = [indices[name]].compactMap(\.self)
    return Self.reached(from: first) { groups[$0].children.compactMap { indices[$0.value] } }
      .map { groups[$0] }
  }

  /// What steps lead to from some groups, these included: each once, nearest first.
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

  /// What variables there are, those of whole groups in files beside it included.
  func variableNames(_ files: VariableFiles) -> Set<String> {
    var names = Set(groups.flatMap(\.variables.keys) + hostVariables.values.flatMap(\.keys))
    for group in ["all"] + groups.map(\.name) {
      for file in files.variables(in: "group_vars", of: group) {
        names.formUnion(file.entries.map(\.key.text))
      }
    }
    return names
  }

  /// Makes groups of the hosts that a variable gives a role.
  mutating func addGroups(byRolesIn files: VariableFiles) {
    let variables = InventoryVariables(self, files: files)
    let hosts = groups.flatMap(\.hosts).uniqued(by: \.value)
    for (name, values, group) in Self.roles {
      for host in hosts {
        guard let text = variables.variable(name, of: host.value)?.text,
          values.contains(text.value.lowercased())
        else { continue }
        add(host: host, to: declare(group, at: host.span), port: nil)
      }
    }
  }

  /// xanmanning.k3s and geerlingguy.kubernetes.
  private static let roles = [
    ("k3s_control_node", ["true", "yes"], "k3s_servers"),
    ("kubernetes_role", ["control_plane", "master"], "kubernetes_control_plane"),
    ("kubernetes_role", ["node"], "kubernetes_node"),
  ]

  /// Whether a text may have such a variable.
  static func hasRoles(_ input: FormatInput) -> Bool {
    input.contains("k3s_control_node") || input.contains("kubernetes_role")
  }

  /// Itself, or its clusters where several are in groups of their own: `k3s_cluster`, `k3s_lab_cluster`.
  func clusters(with masters: [String]) -> [(name: Located<String>?, inventory: Inventory)] {
    let masters = Set(masters.flatMap(hosts).map(\.value))
    let found = groups.filter { isClusterGroup($0.name) }
      .map { (Located($0.name, $0.span), Set(hosts(of: $0.name).map(\.value))) }
      .filter { !$0.1.isDisjoint(with: masters) }
    let all = found.reduce(into: Set<String>()) { $0.formUnion($1.1) }
    guard found.count > 1, masters.isSubset(of: all),
      found.reduce(0, { $0 + $1.1.count }) == all.count
    else { return [(nil, self)] }
    return found.map { name, hosts in
      var own = self
      for index in groups.indices {
        own.groups[index].hosts = groups[index].hosts.filter { hosts.contains($0.value) }
      }
      return (name, own)
    }
  }

  /// Whether a group may be one cluster: it is named so, or it is named after Kubernetes and has
  /// its own control-plane group, as `live_k8s` has `live_k8s_masters`. A zone's group is not one.
  private func isClusterGroup(_ name: String) -> Bool {
    if name.contains("cluster") { return true }
    let words = Set(name.lowercased().split { !$0.isLetter && !$0.isNumber })
    guard !words.isDisjoint(with: ["kube", "kubernetes", "k8s", "k3s", "rke2"]),
      !words.contains(where: { word in
        ["zone", "az", "rack", "dc", "site"].contains { word.hasPrefix($0) }
      })
    else { return false }
    return descendants(of: name).contains { child in
      child.name.hasPrefix(name)
        && InventoryGroups.isControlPlane(String(child.name.dropFirst(name.count)))
    }
  }

  /// Every host of a group, each once, with the place that first lists it there.
  func hosts(of name: String) -> [Located<String>] {
    descendants(of: name).flatMap(\.hosts).uniqued(by: \.value)
  }
}

/// A variable of a host or a group, as an inventory or a file of variables states it.
struct InventoryVariable {
  /// What it holds: a word of a line, or a node of YAML.
  enum Value {
    case text(Located<String>)
    case node(DataNode)
  }

  let name: String
  let nameSpan: Span
  let value: Value

  /// A single value; `nil` where it is null, empty, a list or a mapping.
  var text: Located<String>? {
    switch value {
    case .text(let text): text.value.isEmpty ? nil : text
    case .node(let node): node.isFilledScalar ? Located(node.text, node.valueSpan) : nil
    }
  }

  /// The node of a mapping or list; `nil` for a single value.
  var collection: DataNode? {
    if case .node(let node) = value, node.kind != .scalar { node } else { nil }
  }

  /// All of it: name and value, with the value's quotes.
  var entrySpan: Span {
    switch value {
    case .text(let text): text.span.start >= nameSpan.end ? nameSpan.union(text.span) : text.span
    case .node(let node): nameSpan.union(node.span)
    }
  }

  /// Whether Ansible works the value out when it runs: `{{ … }}`.
  static func isExpression(_ text: String) -> Bool {
    text.contains("{{") || text.contains("{%")
  }

  /// Whether the text stands for true, as Ansible's `bool` filter reads it
  /// (module_utils/parsing/convert_bool.py); `nil` for anything else than yes or no.
  static func bool(_ text: String) -> Bool? {
    switch text.lowercased() {
    case "true", "yes", "on", "1", "y", "t", "1.0": true
    case "false", "no", "off", "0", "n", "f", "0.0": false
    default: nil
    }
  }
}

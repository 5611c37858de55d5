internal import Syntax

/// The variables of hosts, over all that may state them: the inventory and the files in `group_vars`
/// and `host_vars` beside it, one over the other as Ansible lays them (its guide's "Understanding
/// variable precedence"). Variables of playbooks, roles and command lines are not seen.
final class InventoryVariables {
  private let inventory: Inventory
  private let graph: InventoryGraph
  private let files: VariableFiles
  /// By host, the sources of its variables: sections and files.
  private var layers: [String: [(String) -> InventoryVariable?]] = [:]

  init(_ inventory: Inventory, files: VariableFiles) {
    self.inventory = inventory
    graph = InventoryGraph(inventory)
    self.files = files
  }

  /// The variable as the host has it; `groups` are further groups that the tool puts the host in.
  func variable(_ name: String, of host: String, groups: [String] = []) -> InventoryVariable? {
    layers(of: host, groups).reversed().lazy.compactMap { $0(name) }.first
  }

  /// The file in which a variable stands.
  func file(of variable: InventoryVariable) -> SourceFile? { files.texts[variable.nameSpan.file] }

  /// Weakest first.
  private func layers(of host: String, _ more: [String]) -> [(String) -> InventoryVariable?] {
    let key = ([host] + more).joined(separator: "\u{0}")
    if let known = layers[key] { return known }
    let groups = graph.groups(of: host)
    var names = groups.map(\.name).filter { $0 != "all" }
    names += more.filter { !names.contains($0) && inventory[$0] == nil }
    var sections = [inventory["all"]?.variables].compactMap(\.self)
    sections += groups.filter { $0.name != "all" }.map(\.variables)
    var result: [(String) -> InventoryVariable?] = sections.map { own in { own[$0] } }
    // Ansible reads `all` from every directory, then the other groups one directory at a time, so any
    // group beside the playbook overrides every group beside the inventory (vars/manager.py).
    result += files.variables(in: "group_vars", of: "all").map(Self.variables)
    result += files.variables(in: "group_vars", ofAll: names).map(Self.variables)
    if let own = inventory.hostVariables[host] { result.append { own[$0] } }
    result += files.variables(in: "host_vars", of: host).map(Self.variables)
    layers[key] = result
    return result
  }

  private static func variables(of file: DataNode) -> (String) -> InventoryVariable? {
    { name in
      file.entry(name).map { key, value in
        InventoryVariable(name: name, nameSpan: key.valueSpan, value: .node(value))
      }
    }
  }
}

/// Which groups hold which hosts, looked up from the host's side.
struct InventoryGraph {
  /// Depths beyond this count as this, so that circles of groups end.
  private static let deepest = 64

  private let groups: [Inventory.Group]
  private var parents: [Int: [Int]] = [:]
  private var holders: [String: [Int]] = [:]
  private var depths: [Int] = []
  /// The `ansible_group_priority` of each group. Ansible ignores it in `group_vars`.
  private let priorities: [Int]

  init(_ inventory: Inventory) {
    groups = inventory.groups
    priorities = groups.map {
      $0.variables["ansible_group_priority"]?.text.flatMap { Int($0.value) } ?? 1
    }
    var indices: [String: Int] = [:]
    for (index, group) in groups.enumerated() { indices[group.name] = index }
    for (index, group) in groups.enumerated() {
      for child in group.children {
        if let child = indices[child.value] { parents[child, default: []].append(index) }
      }
      for host in group.hosts where holders[host.value]?.last != index {
        holders[host.value, default: []].append(index)
      }
    }
    depths = groups.indices.map(depth)
  }

  /// Returns the groups that contain a host, directly or not, from lowest to highest precedence: by
  /// depth below `all`, then by priority, then by name (inventory/helpers.py, `sort_groups`).
  func groups(of host: String) -> [Inventory.Group] {
    let all = Inventory.reached(from: holders[host] ?? []) { parents[$0] ?? [] }
    return all.sorted { left, right in
      let ranks = ((depths[left], priorities[left]), (depths[right], priorities[right]))
      return ranks.0 != ranks.1
        ? ranks.0 < ranks.1 : ByteSearch.isOrdered(groups[left].name, groups[right].name)
    }.map { groups[$0] }
  }

  /// The longest way up to `all`.
  private func depth(of index: Int) -> Int {
    if groups[index].name == "all" { return 0 }
    var level: Set<Int> = [index]
    var depth = 1
    while depth < Self.deepest {
      let above = Set(level.flatMap { parents[$0] ?? [] }).filter { groups[$0].name != "all" }
      if above.isEmpty { break }
      level = above
      depth += 1
    }
    return depth
  }
}

internal import Syntax

/// Resolves host variables from the inventory, `group_vars` and `host_vars`, following Ansible's
/// "Understanding variable precedence". Playbook, role and command-line variables are not read.
package final class InventoryVariables {
  private let inventory: Inventory
  private let graph: InventoryGraph
  private let files: VariableFiles
  /// The cached variable sources of each host.
  private var layers: [String: [(String) -> InventoryVariable?]] = [:]

  package init(_ inventory: Inventory, files: VariableFiles) {
    self.inventory = inventory
    graph = InventoryGraph(inventory)
    self.files = files
  }

  /// Returns a host's effective variable. `groups` are additional groups that the installer adds it
  /// to.
  package func variable(_ name: String, of host: String, groups: [String] = [])
    -> InventoryVariable?
  {
    layers(of: host, groups).reversed().firstResult { $0(name) }
  }

  /// Returns the groups that contain a host, from lowest to highest precedence.
  package func groups(of host: String) -> [Inventory.Group] { graph.groups(of: host) }

  /// Returns the sorted names of a host's variables.
  package func names(of host: String) -> [String] {
    let groups = groups(of: host) + [inventory["all"]].compactMap(\.self)
    let documents =
      files.variables(in: "group_vars", ofAll: (["all"] + groups.map(\.name)).uniqued)
      + files.variables(in: "host_vars", of: host)
    let sections = groups.map(\.variables) + [inventory.hostVariables[host] ?? [:]]
    return Set(sections.flatMap(\.keys) + documents.flatMap(\.entries).map(\.key.text)).sorted()
  }

  /// Returns the variables file that defines a variable.
  func file(of variable: InventoryVariable) -> SourceFile? { files.texts[variable.nameSpan.file] }

  /// Looks up a variable by name in one source, such as an inventory section or a `group_vars` file.
  private typealias VariableLookup = (_ name: String) -> InventoryVariable?

  /// Returns a lookup for each of a host's variable sources, from lowest to highest precedence.
  ///
  /// - Parameters:
  ///   - host: The host's name in the inventory.
  ///   - addedGroups: The groups that the installer adds the host to while it runs.
  private func layers(of host: String, _ addedGroups: [String]) -> [VariableLookup] {
    // No name contains a NUL character, so the key is unambiguous.
    let cacheKey = ([host] + addedGroups).joined(separator: "\u{0}")
    if let cached = layers[cacheKey] { return cached }

    // `all` has the lowest precedence, so it is handled apart from the other groups.
    let groups = graph.groups(of: host).filter { $0.name != "all" }
    var groupNames = groups.map(\.name)
    groupNames += addedGroups.filter { !groupNames.contains($0) && inventory[$0] == nil }

    // Group variables in the inventory itself come first.
    var lookups: [VariableLookup] = []
    if let all = inventory["all"] { lookups.append(Self.lookup(in: all.variables)) }
    for group in groups { lookups.append(Self.lookup(in: group.variables)) }

    // Ansible reads `all` from every directory, then the other groups one directory at a time, so any
    // group beside the playbook overrides every group beside the inventory (vars/manager.py).
    lookups += files.variables(in: "group_vars", of: "all").map(Self.variables(of:))
    lookups += files.variables(in: "group_vars", ofAll: groupNames).map(Self.variables(of:))

    // The host's own variables override those of every group.
    if let section = inventory.hostVariables[host] { lookups.append(Self.lookup(in: section)) }
    lookups += files.variables(in: "host_vars", of: host).map(Self.variables(of:))

    layers[cacheKey] = lookups
    return lookups
  }

  /// Returns a lookup for the variables of one group or host in the inventory.
  private static func lookup(in section: [String: InventoryVariable]) -> VariableLookup {
    { name in section[name] }
  }

  private static func variables(of file: DataNode) -> (String) -> InventoryVariable? {
    { name in
      file.entry(name).map { key, value in
        InventoryVariable(name: name, nameSpan: key.valueSpan, value: .node(value))
      }
    }
  }
}

/// An index from hosts to the groups that contain them.
struct InventoryGraph {
  /// The maximum group depth, which ensures termination if groups form a cycle.
  private static let maxDepth = 64

  private let groups: [Inventory.Group]
  private var parents: [Int: [Int]] = [:]
  private var groupIndicesByHost: [String: [Int]] = [:]
  private var depths: [Int] = []
  /// The `ansible_group_priority` of each group. Ansible ignores it in `group_vars`.
  private let priorities: [Int]

  init(_ inventory: Inventory) {
    groups = inventory.groups
    priorities = groups.map {
      $0.variables["ansible_group_priority"]?.text.flatMap { Int($0.value) } ?? 1
    }
    for (index, group) in groups.enumerated() {
      for child in group.children {
        if let child = inventory.indices[child.value] { parents[child, default: []].append(index) }
      }
      for host in group.hosts where groupIndicesByHost[host.value]?.last != index {
        groupIndicesByHost[host.value, default: []].append(index)
      }
    }
    depths = groups.indices.map(depth)
  }

  /// Returns the groups that contain a host, directly or not, from lowest to highest precedence: by
  /// depth below `all`, then by priority, then by name (inventory/helpers.py, `sort_groups`).
  func groups(of host: String) -> [Inventory.Group] {
    let all = Inventory.reached(from: groupIndicesByHost[host] ?? []) { parents[$0] ?? [] }
    return all.sorted { left, right in
      let ranks = ((depths[left], priorities[left]), (depths[right], priorities[right]))
      return ranks.0 != ranks.1
        ? ranks.0 < ranks.1 : ByteSearch.isOrdered(groups[left].name, groups[right].name)
    }.map { groups[$0] }
  }

  /// Returns the length of the longest path up to `all`.
  private func depth(of index: Int) -> Int {
    if groups[index].name == "all" { return 0 }
    var level: Set<Int> = [index]
    var depth = 1
    while depth < Self.maxDepth {
      let above = Set(level.flatMap { parents[$0] ?? [] }).filter { groups[$0].name != "all" }
      if above.isEmpty { break }
      level = above
      depth += 1
    }
    return depth
  }
}

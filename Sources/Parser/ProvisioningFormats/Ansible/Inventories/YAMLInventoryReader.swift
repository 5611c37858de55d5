internal import FormatSupport
package import Syntax

/// Reads an inventory in YAML, as Ansible's `yaml` plugin does (plugins/inventory/yaml.py): each key
/// at the top is a group with `hosts`, `children` and `vars`.
package struct YAMLInventoryReader {
  /// The maximum nesting depth of groups.
  private static let maxDepth = 64

  /// The groups, hosts and variables that were read.
  package private(set) var inventory = Inventory()
  package private(set) var problems: [InputProblem] = []
  /// The mappings that hold the variables of a group or a host.
  private(set) var variableSpans: [Span] = []
  /// Whether this is the output of `ansible-inventory --list` or a dynamic inventory, which use
  /// lists.
  private var isInventoryListOutput = false

  /// Reads an inventory, and returns the reader with its result and its problems.
  package static func read(_ root: DataNode) -> YAMLInventoryReader {
    var reader = YAMLInventoryReader()
    reader.isInventoryListOutput = root["_meta"] != nil
    for entry in root.entries { reader.readGroup(entry.key, entry.value, depth: 0) }
    for (host, variables) in (root["_meta"]?["hostvars"]).entries {
      for (key, value) in variables.entries {
        // Ansible wraps the strings that a plugin or a script has supplied.
        reader.inventory.set(variable(key, value["__ansible_unsafe"] ?? value), of: host.text)
      }
    }
    if let problem = reader.inventory.hostLimitProblem { reader.problems.append(problem) }
    return reader
  }

  private mutating func readGroup(_ key: DataNode, _ node: DataNode, depth: Int) {
    guard key.kind == .scalar, depth < Self.maxDepth else { return }
    // Ansible warns about and skips a group that is neither a mapping nor null.
    guard node.kind == .mapping || node.isNull else { return }
    let group = inventory.declare(key.text, at: key.valueSpan)
    for section in node.entries where section.key.kind == .scalar {
      // Ansible warns about duplicate keys and uses the last one.
      let last = node.entries.reversed().first { $0.key.text == section.key.text }
      guard last?.key.span == section.key.span else { continue }
      switch section.key.text {
      case "hosts": readHosts(section.value, of: group)
      case "children": readChildren(section.value, of: group, depth: depth)
      case "vars":
        variableSpans.append(section.value.span)
        for entry in entries(section.value, "vars", group) {
          inventory.set(Self.variable(entry.key, entry.value), of: group)
        }
      default: break
      }
    }
  }

  private mutating func readChildren(_ node: DataNode, of group: Int, depth: Int) {
    if let name = node.located { return inventory.add(child: name, to: group) }
    for entry in entries(node, "children", group) where entry.key.kind == .scalar {
      readGroup(entry.key, entry.value, depth: depth + 1)
      inventory.add(child: Located(entry.key.text, entry.key.valueSpan), to: group)
    }
  }

  private mutating func readHosts(_ node: DataNode, of group: Int) {
    // A group may be defined under several parents, and list the same hosts each time.
    let earlier = Set(inventory.groups[group].hosts.map(\.value))
    if node.isNonEmptyScalar { return readHost(node, nil, of: group, besides: earlier) }
    for entry in entries(node, "hosts", group) where entry.key.kind == .scalar {
      readHost(entry.key, isInventoryListOutput ? nil : entry.value, of: group, besides: earlier)
    }
  }

  private mutating func readHost(
    _ key: DataNode, _ node: DataNode?, of group: Int, besides earlier: Set<String>
  ) {
    guard inventory.firstHostOverLimit == nil else { return }
    let pattern: HostPattern
    do throws(HostPattern.ParseError) {
      pattern = try HostPattern.read(key.text, limit: inventory.remainingHostCapacity)
    } catch {
      problems.report("Ansible rejects this host: \(error.message)", key.valueSpan)
      return
    }
    if let node, node.kind == .mapping { variableSpans.append(node.span) }
    for name in pattern.names {
      if !earlier.contains(name) {
        inventory.add(host: Located(name, key.valueSpan), to: group, port: pattern.port)
      }
      guard let node, node.kind == .mapping else { continue }
      for entry in node.entries where entry.key.kind == .scalar {
        inventory.set(Self.variable(entry.key, entry.value), of: name)
      }
    }
    if let node, !node.isNull, node.kind != .mapping {
      problems.report("the variables of \(key.text.prefix(60)) must be a mapping", node.span)
    }
  }

  /// Returns the entries of a section, which must be a mapping or empty.
  private mutating func entries(_ node: DataNode, _ name: String, _ group: Int) -> [(
    key: DataNode, value: DataNode
  )] {
    if node.isNull { return [] }
    if isInventoryListOutput, node.kind == .sequence { return node.children.map { ($0, $0) } }
    guard node.kind == .mapping else {
      problems.report(
        "\(name) of group \(inventory.groups[group].name.prefix(60)) must be a mapping, or Ansible "
          + "rejects the inventory", node.span)
      return []
    }
    return Array(node.entries)
  }

  private static func variable(_ key: DataNode, _ value: DataNode) -> InventoryVariable {
    InventoryVariable(name: key.text, nameSpan: key.valueSpan, value: .node(value))
  }
}

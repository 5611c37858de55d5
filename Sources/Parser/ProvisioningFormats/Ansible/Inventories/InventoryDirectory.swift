internal import FormatSupport
internal import Syntax

/// Reads an inventory's sibling files, which Ansible merges when it is given the directory.
enum InventoryDirectory {
  /// The maximum number of sibling files. Beyond it, the files are treated as separate inventories.
  private static let maxFiles = 16
  /// The file extensions that Ansible ignores (`INVENTORY_IGNORE_EXTS`), plus some unrelated ones.
  /// It has read `.ini` files since 2.19.
  private static let ignoredExtensions: Set<Substring> = [
    "orig", "bak", "swp", "rpm", "rst", "cfg", "retry", "pyc", "pyo", "md", "sh", "py", "txt", "j2",
  ]

  /// Returns the other inventories in the same directory, if it is an inventory directory.
  static func others(beside input: FormatInput) -> [Inventory] {
    let names = siblings(of: input)
    guard !input.directory.isEmpty, isReadByAnsible(input.file.name), names.count <= maxFiles
    else { return [] }

    // An INI file is usually passed to Ansible by itself, so the other files beside it stay separate inputs.
    let isINI = input.file.name.hasSuffix(".ini")
    let related = isINI ? names.filter { input.peek($0).flatMap(read) != nil } : names
    return related.compactMap(input.companion).compactMap(read)
  }

  /// Returns whether an ansible.cfg above the input names its whole directory as the inventory.
  static func isConfigured(around input: FormatInput) -> Bool {
    let own = PathName.normalized(input.directory)
    return PathName.ancestorDirectories(from: own).dropFirst().prefix(2).contains { home in
      guard let file = input.peek(PathName.normalized("\(home)/ansible.cfg")) else { return false }
      return file.lines.contains { line in
        let words = file.text(line).split { " =,\t\r".contains($0) }
        return words.first == "inventory"
          && words.dropFirst().contains { PathName.normalized("\(home)/\($0)") == own }
      }
    }
  }

  /// Returns whether no other file with control-plane hosts comes before the input in its directory.
  static func isFirstWithControlPlane(_ input: FormatInput) -> Bool {
    !othersWithControlPlane(beside: input).contains { $0 < input.file.path }
  }

  /// Returns the paths of the other files in the inventory directory that list control-plane hosts.
  static func othersWithControlPlane(beside input: FormatInput) -> [String] {
    let paths = siblings(of: input)
    guard paths.count <= maxFiles else { return [] }
    return paths.filter { input.peek($0).flatMap(read)?.hasControlPlane == true }
  }

  /// Returns a file beside the inventory that configures a plugin, which finds more hosts at run time.
  static func plugin(beside input: FormatInput) -> SourceFile? {
    siblings(of: input).compactMap(input.peek).first { file in
      file.bytes.contains("plugin:")
        && YAMLParser.parse(file).documents.first?.root["plugin"]?.isNonEmptyScalar == true
    }
  }

  /// Returns the paths of the other files that Ansible reads, if the input is in an inventory directory.
  private static func siblings(of input: FormatInput) -> [String] {
    let directory = PathName.directory(of: input.file.path) ?? "."
    let entries = input.companionNames(inDirectory: directory)
    let isInventory =
      entries.directories.contains { ["group_vars", "host_vars"].contains($0) }
      || directory.split(separator: "/").suffix(2).contains { $0.hasPrefix("inventor") }
    let names = entries.files.filter { $0 != input.file.name && isReadByAnsible($0) }
    return isInventory ? names.map { input.directory + $0 } : []
  }

  private static func isReadByAnsible(_ name: String) -> Bool {
    let steps = name.split(separator: ".", omittingEmptySubsequences: false)
    return !name.hasPrefix(".") && !name.hasSuffix("~")
      && (steps.count == 1 || !ignoredExtensions.contains(steps[steps.count - 1]))
  }

  /// Returns the inventory in a file, or `nil` if it has another format.
  static func read(_ file: SourceFile) -> Inventory? {
    if AnsibleInventoryFormat.isINI(file) { return INIInventoryReader.read(file).inventory }
    guard let root = YAMLParser.parse(file).documents.first?.root, root.kind == .mapping,
      root["apiVersion"] == nil,
      root.entries.contains(where: { $0.value["hosts"] != nil || $0.value["children"] != nil })
    else { return nil }
    return YAMLInventoryReader.read(root).inventory
  }
}

extension Inventory {
  /// Whether the inventory lists any control-plane hosts.
  var hasControlPlane: Bool {
    groups.contains { InventoryGroups.isControlPlane($0.name) && !hosts(of: $0.name).isEmpty }
  }

  /// Merges in another file of the same inventory. Existing variables take precedence.
  mutating func merge(_ other: Inventory) {
    for group in other.groups {
      let index = declare(group.name, at: group.span)
      for host in group.hosts { add(host: host, to: index, port: other.ports[host.value]) }
      for child in group.children { add(child: child, to: index) }
      for variable in group.variables.values where self[group.name]?.variables[variable.name] == nil
      {
        set(variable, of: index)
      }
    }
    for (host, variables) in other.hostVariables {
      for variable in variables.values where hostVariables[host]?[variable.name] == nil {
        set(variable, of: host)
      }
    }
  }
}

package import FormatSupport
package import Syntax

/// The Ansible inventory format (INI or YAML) of kubespray, kubeasz and playbooks with similar
/// group names. Adjacent `group_vars` and `host_vars` are read with the inventory.
package enum AnsibleInventoryFormat: Format {
  private static let topGroups = parentGroups.union(InventoryGroups.controlPlane)
  private static let sections: Signature = .words(
    ["[kube", "[etcd", "[k8s", "[k0s", "[cp", "[master", "[control", "[all"], ignoringCase: true)
  private static let sectionEnds: Signature = .words(
    ["cp]", "plane]", "masters]", "master]"], ignoringCase: true)
  private static let distributionMarkers: Signature = .any(
    .words(
      ["k3s_", "rke2_", "k3s:", "rke2:", "initial_controller", "microk8s_ha"], ignoringCase: true),
    .all(
      .words(["server:", "servers:", "[server"], ignoringCase: true),
      .words(["agent:", "agents:", "[agent"], ignoringCase: true)),
    Inventory.roleVariableNames,
    .all(.words(["k3s", "rke2"], ignoringCase: true), .mark("["), .test { isINI($0.file) }))

  package static let signature: Signature = .any(
    .key("plugin", "_meta"), .all(distributionMarkers, .any("hosts:", .mark("["))), sections,
    sectionEnds,
    .all("hosts", .words(topGroups.union(["children"]), areKeys: true)), "ansible_host",
    .test { $0.file.name.hasPrefix("hosts") || $0.file.name.hasPrefix("inventor") })
  package static let traits: [ReaderTrait] = [.embeddedOnlyAsFile]

  package static func detect(_ input: FormatInput) -> Detection {
    let detection = detectByGroupNames(input)
    return detection == .none && mayHaveInstalledGroups(input) ? .possible : detection
  }

  /// Whether the file is named like an inventory, and nearby playbooks may install a control plane.
  static func mayHaveInstalledGroups(_ input: FormatInput) -> Bool {
    ["hosts", "inventor"].contains(where: input.file.name.hasPrefix) && !input.looksLikeScript
      && !input.isPage && InventoryDirectory.read(input.file) != nil
      && VariableFiles(input).isBesideInstaller
  }

  private static func detectByGroupNames(_ input: FormatInput) -> Detection {
    if isDynamicInventory(input) { return .possible }
    if isListing(input) { return .certain }
    let hasDistributionMarkers = hasDistributionMarkers(input)
    let hasSections =
      input.matches(sections) && !input.isData
      || input.matches(.any(sections, sectionEnds)) && isINI(input.file)
    if hasDistributionMarkers || hasSections {
      if input.looksLikeScript { return .none }
      if hasClusterSection(input.file) { return .certain }
      return hasDistributionMarkers ? .possible : .none
    }
    guard
      input.outline.contains(where: { $0.keys.contains { topGroups.contains($0.inLowercase) } })
        || input.contains(oneOf: "\n  children:", "plane:\n  hosts:")
    else {
      return .none
    }
    return input.contains("hosts")
      && (namesKubernetesGroup(input) || hasControlPlaneKey(input.file))
      ? .possible : .none
  }

  /// Whether this is the output of `ansible-inventory --list`.
  private static func isListing(_ input: FormatInput) -> Bool {
    input.outline.has(key: "_meta")
      && input.documents.documents.first?.root["_meta"]?["hostvars"] != nil
  }

  /// Returns the command that checks the hosts of an inventory file or directory, as Ansible lists them.
  package static func listingCommand(for path: String) -> String {
    "ansible-inventory -i \(ShellWord.quoted(path)) --list | haplan check -"
  }

  /// Whether a YAML key at any depth is named like a control-plane group.
  private static func hasControlPlaneKey(_ file: SourceFile) -> Bool {
    let keys = file.lines.compactMap { line -> String? in
      let text = file.bytes[line].prefix(80)
      guard let colon = text.firstIndex(of: UInt8(ascii: ":")) else { return nil }
      return String(decoding: text[..<colon].drop(while: \.isBlank), as: UTF8.self)
    }
    return Set(keys).contains(where: InventoryGroups.isControlPlane)
      || ["masters:", "master:", "control_plane:"].contains(where: file.bytes.contains)
  }

  /// Whether this is a dynamic inventory, which must be named after its plugin (`aws_ec2.yml`).
  package static func isDynamicInventory(_ input: FormatInput) -> Bool {
    guard input.outline.has(key: "plugin"), let root = input.documents.documents.first?.root,
      let plugin = root["plugin"]?.text.split(separator: ".").last
    else { return false }
    return PathName.stem(input.file.name).hasSuffix(plugin)
  }

  /// Whether the file has groups or variables specific to k3s, RKE2, k0s or MicroK8s.
  private static func hasDistributionMarkers(_ input: FormatInput) -> Bool {
    input.matches(distributionMarkers) && (input.contains("hosts:") || isINI(input.file))
  }

  /// Whether the file is an INI inventory. Ungrouped hosts and prose may precede the first section,
  /// but YAML keys and `name = value` settings may not.
  package static func isINI(_ file: SourceFile) -> Bool {
    for range in file.lines {
      let line = file.bytes[range].drop(while: \.isWhitespace)
      guard let first = line.first, !"#;".utf8.contains(first) else { continue }
      if first == UInt8(ascii: "[") { return true }

      let firstWord = line.prefix { !$0.isWhitespace }
      let isYAML = firstWord.last == UInt8(ascii: ":") || "{-".utf8.contains(first)
      let isSetting = line[firstWord.endIndex...].starts(with: " = ".utf8)
      if isYAML || isSetting { return false }
    }
    return false
  }

  package static func read(_ input: FormatInput) -> ReadResult { read(input, groups: nil) }

  /// Reads an inventory. `declared` has the control-plane and etcd groups if the user has named them.
  /// Otherwise, the groups are detected by their conventional names.
  package static func read(_ input: FormatInput, groups declared: DeclaredGroups?) -> ReadResult {
    if isDynamicInventory(input) {
      let command = listingCommand(for: input.file.path)
      return skipped(note: "this is a dynamic inventory; to check its hosts, run `\(command)`")
    }
    guard let parsed = parse(input, hasDeclaredGroups: declared != nil) else {
      return yamlSyntaxErrorsIfAny(input)
    }
    guard var inventory = mergingSiblings(of: input, into: parsed.inventory, declared: declared)
    else {
      // Another file in the directory is the main one, and merges this file when it is read.
      return skipped(
        note: "read only together with the other files in its directory", cause: .mergedInventory)
    }

    // Read a group such as `kube_contol_plane` as intended, unless the user declared the names.
    let misspellings =
      (declared == nil ? inventory.fixMisspelledGroups() : []) + inventory.fixGroupsListedAsHosts()
    let variableFiles = VariableFiles(input)
    // Some inventories assign roles by a variable, such as `kubernetes_role`, instead of by group.
    if input.matches(Inventory.roleVariableNames) { inventory.addGroups(byRolesIn: variableFiles) }
    guard
      let groups = InventoryGroups(inventory, files: variableFiles, declared: declared)
        ?? installedGroups(of: inventory, files: variableFiles, input: input)
    else {
      // There is no cluster group. YAML with a syntax error parses only in part, which may be why.
      if case .yaml = parsed.syntax { return yamlSyntaxErrorsIfAny(input) }
      return ReadResult()
    }

    var result = ReadResult()
    result.isRecognized = true
    // Parse problems take priority over misspelled group names.
    result.problems = parsed.problems.isEmpty ? misspellings : parsed.problems
    addClusters(of: inventory, groups: groups, files: variableFiles, input: input, to: &result)
    result.notices += variableFiles.notices
    noteMergedFiles(beside: input, in: &result)
    checkSyntaxAndTemplating(of: input, as: parsed.syntax, inventory: inventory, result: &result)
    return result
  }

  private static func skipped(note: String, cause: ReadResult.SkipCause? = nil) -> ReadResult {
    var result = ReadResult()
    result.skipCause = cause
    result.notes = [note]
    return result
  }

  private enum FileSyntax {
    case ini
    case yaml(document: Span, variables: [Span])
  }

  private struct ParsedFile {
    let inventory: Inventory
    let problems: [InputProblem]
    let syntax: FileSyntax
  }

  /// Parses the file as INI or YAML. Returns `nil` for YAML that cannot be an inventory.
  private static func parse(_ input: FormatInput, hasDeclaredGroups: Bool) -> ParsedFile? {
    if isINIInventory(input, hasDeclaredGroups: hasDeclaredGroups) {
      let reader = INIInventoryReader.read(input.file)
      return ParsedFile(inventory: reader.inventory, problems: reader.problems, syntax: .ini)
    }

    // A document with `apiVersion` is a Kubernetes object.
    guard let root = input.documents.documents.first?.root, root.kind == .mapping,
      root["apiVersion"] == nil
    else { return nil }
    let reader = YAMLInventoryReader.read(root)
    return ParsedFile(
      inventory: reader.inventory, problems: reader.problems,
      syntax: .yaml(document: root.span, variables: reader.variableSpans))
  }

  private static func isINIInventory(_ input: FormatInput, hasDeclaredGroups: Bool) -> Bool {
    if hasClusterSection(input.file) { return true }
    return (hasDeclaredGroups || hasDistributionMarkers(input) || mayHaveInstalledGroups(input))
      && isINI(input.file)
  }

  /// Merges the other files of an inventory directory into its main file, the one that lists the
  /// control plane. Returns `nil` if a sibling is the main file, so that a cluster is read only once.
  private static func mergingSiblings(
    of input: FormatInput, into inventory: Inventory, declared: DeclaredGroups?
  ) -> Inventory? {
    let siblings = InventoryDirectory.others(beside: input)
    let siblingHasControlPlane = siblings.contains(where: \.hasControlPlane)
    // If several files list a control plane, they are separate clusters, unless ansible.cfg makes the
    // whole directory one inventory. The first such file is then the main one.
    let isOneInventory = siblingHasControlPlane && InventoryDirectory.isConfigured(around: input)

    let isMainFile =
      inventory.hasControlPlane
      && (!isOneInventory || InventoryDirectory.isFirstWithControlPlane(input))
    let hasDeclaredControlPlane = declared?.controlPlane.contains(where: inventory.has) == true
    guard isMainFile || hasDeclaredControlPlane else {
      return siblingHasControlPlane ? nil : inventory
    }

    func isOtherCluster(_ sibling: Inventory) -> Bool {
      let declaredGroups = hasDeclaredControlPlane ? declared?.controlPlane ?? [] : []
      return sibling.hasControlPlane
        || declaredGroups.contains {
          !sibling.hosts(of: $0).isEmpty && !inventory.hosts(of: $0).isEmpty
        }
    }
    var merged = inventory
    let isConfigured =
      isOneInventory || hasDeclaredControlPlane && InventoryDirectory.isConfigured(around: input)
    for sibling in siblings where isConfigured || !isOtherCluster(sibling) {
      merged.merge(sibling)
    }
    return merged
  }

  /// Adds YAML syntax problems and detects templates. A template's problems are dropped, because
  /// rendering may fix them.
  private static func checkSyntaxAndTemplating(
    of input: FormatInput, as syntax: FileSyntax, inventory: Inventory, result: inout ReadResult
  ) {
    switch syntax {
    case .yaml(let document, let variables):
      result.addSyntaxProblems(of: input, detect: .certain, documents: [document])
      result.problems.removeAll { isRepeatedHost($0, inventory) }

      let repeated = Set(result.problems.filter { isRepeatedVariable($0, among: variables) })
      let notice = VariableFiles.notice(
        ofRepeated: result.problems.filter(repeated.contains), in: input.file)
      if let notice { result.notices.append(notice) }
      result.problems.removeAll(where: repeated.contains)
    case .ini:
      result.template = controlFlow(outsideValuesOf: input)
    }

    if result.template != nil { result.problems = [] }
  }

  /// Returns the first Jinja statement, such as `{% for %}`, that makes an INI file a template.
  /// Statements in `name=value` values do not count, because Ansible evaluates those itself.
  private static func controlFlow(outsideValuesOf input: FormatInput) -> InputProblem? {
    guard input.controlFlow != nil else { return nil }

    // Blank out each line from its first `=`, unless a `{` comes first, and search again.
    var bytes = input.file.bytes
    for line in input.file.lines {
      let value = input.file.bytes[line].drop { $0 != UInt8(ascii: "=") && $0 != UInt8(ascii: "{") }
      guard value.first == UInt8(ascii: "=") else { continue }
      for index in value.indices { bytes[index] = UInt8(ascii: " ") }
    }
    return FormatInput(parsing: SourceFile(id: input.file.id, path: input.file.path, bytes: bytes))
      .controlFlow
  }

  /// Returns only the syntax errors of YAML that names a cluster group but yields no cluster.
  private static func yamlSyntaxErrorsIfAny(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    if namesKubernetesGroup(input) {
      result.addSyntaxProblems(of: input, detect: .certain, documents: [])
    }
    return result
  }

  /// Whether the file contains a group name that only Kubernetes inventories use.
  private static func namesKubernetesGroup(_ input: FormatInput) -> Bool {
    input.contains(oneOf: "kube_control_plane", "kube-master", "kube_master")
  }

  /// Whether the problem is a duplicate host, which Ansible only warns about and a rule reports.
  private static func isRepeatedHost(_ problem: InputProblem, _ inventory: Inventory) -> Bool {
    guard let span = problem.span, problem.duplicateKey != nil else { return false }
    return inventory.groups.contains { group in group.hosts.contains { $0.span == span } }
  }

  /// Whether the problem is a duplicate key among variables. Unlike a repeated group, it drops no machine.
  private static func isRepeatedVariable(_ problem: InputProblem, among variables: [Span]) -> Bool {
    guard let span = problem.span, problem.duplicateKey != nil else { return false }
    return variables.contains(where: span.overlaps)
  }

  /// The group names that count as supporting evidence of an inventory.
  private static let parentGroups: Set<String> = ["all", "k8s_cluster", "k8s-cluster"]

  /// Whether an INI file has a control-plane or etcd group plus a second sign of an inventory.
  /// Other programs also have an `[etcd]` section, but with `name = value` settings.
  private static func hasClusterSection(_ file: SourceFile) -> Bool {
    let hasInventoryName = ["inventory", "hosts", ".ini"].contains(
      where: file.name.inLowercase.hasSubstring)
    var signCount = hasInventoryName ? 1 : 0
    if ByteSearch.contains("ansible_", in: file.bytes) { signCount += 1 }

    var hasClusterGroup = false
    var expectsFirstHost = false
    let space = UInt8(ascii: " ")
    for rawLine in file.bytes.dropFirst(file.byteOrderMarkLength).split(
      separator: UInt8(ascii: "\n"))
    {
      let line = rawLine.drop { $0 <= space }
      guard let first = line.first, first != UInt8(ascii: "#"), first != UInt8(ascii: ";") else {
        continue
      }

      if let (group, listsHosts) = sectionHeader(in: line) {
        let isClusterGroup = group == "etcd" || InventoryGroups.isControlPlane(group)
        if isClusterGroup { hasClusterGroup = true }
        if isClusterGroup || InventoryGroups.isWorkers(group) || parentGroups.contains(group) {
          signCount += 1
        }
        expectsFirstHost = isClusterGroup && listsHosts
      } else if expectsFirstHost {
        let afterFirstWord = line.drop { $0 > space }
        if afterFirstWord.starts(with: " = ".utf8) { return false }
        expectsFirstHost = false
      }
    }
    return hasClusterGroup && signCount > 1
  }

  /// Parses a header such as `[etcd]`, which lists hosts, or `[etcd:vars]`, which does not.
  private static func sectionHeader(in line: ArraySlice<UInt8>) -> (
    group: String, listsHosts: Bool
  )? {
    guard line.first == UInt8(ascii: "["),
      let end = line.firstIndex(where: { $0 == UInt8(ascii: "]") || $0 == UInt8(ascii: ":") })
    else { return nil }

    let group = String(decoding: line[..<end].dropFirst(), as: UTF8.self).inLowercase
    return (group, listsHosts: line[end] == UInt8(ascii: "]"))
  }
}

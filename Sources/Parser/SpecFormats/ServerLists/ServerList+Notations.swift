internal import ClusterModel
internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax

// Detects the notation of a server list, and reads its rows.
extension ServerList {
  /// Reads a table, Terraform variables, an Ansible inventory, YAML or JSON into a `Description`, the
  /// common form of them all, with a row for each server. Returns `nil` if the file is not a server list.
  ///
  /// `isOtherConfig` returns whether a YAML or JSON mapping that lists servers is another tool's config.
  static func description(in input: FormatInput, isOtherConfig: (FormatInput) -> Bool)
    -> Description?
  {
    // Documentation with code is a setup guide rather than a list.
    if input.isDocumentation { return input.hasCode ? nil : readTable(in: input) }
    if input.isSpreadsheet { return readTable(in: input) }
    if input.isTerraformVariables { return readTerraformVariables(in: input) }

    // haplan's own schema has a separate reader.
    if isSpecFile(input) { return nil }

    guard let root = structuredRoot(of: input) else {
      return input.hasYAMLOrJSONExtension ? nil : readPlainText(in: input)
    }

    if isYAMLInventory(root, in: input) { return readYAMLInventory(root, in: input) }
    // An Ansible playbook is a list too, but of plays.
    if DocumentOwner(of: root) == .playbook { return nil }
    if let list = root.bareList { return readBareList(list, in: input) }
    return readMapping(in: input, isOtherConfig: isOtherConfig)
  }

  /// Returns whether the file has haplan's `apiVersion`, and a `spec` key in every document.
  private static func isSpecFile(_ input: FormatInput) -> Bool {
    guard HaplanFormat.hasSpec(input) else { return false }

    let hasFreeFormDocument = input.outline.contains { !$0.has("spec") }
    return !hasFreeFormDocument
  }

  /// Returns the first document of valid YAML or JSON, unless it is a scalar, as most plain text is.
  private static func structuredRoot(of input: FormatInput) -> DataNode? {
    guard input.documents.problems.isEmpty, let root = input.documents.documents.first?.root else {
      return nil
    }
    return root.kind == .scalar ? nil : root
  }

  private static func readRows(
    _ rows: [DataTree.Row], problems: [InputProblem] = [], in input: FormatInput
  ) -> Description? {
    var description = Description(rows: rows, in: input, for: .plan)
    description?.problems += problems
    return description
  }

  private static func readTable(in input: FormatInput) -> Description? {
    var description = ServerTable.tables(in: input, needsRoles: false).firstResult {
      readRows($0.rows, problems: $0.problems, in: input)
    }
    description?.isTable = true
    return description
  }

  private static func readTerraformVariables(in input: FormatInput) -> Description? {
    let describesCluster = !input.formats.read(input).parts.isEmpty
    return describesCluster ? nil : readRows(ServerRows.of(HCLFile(input.file).body), in: input)
  }

  /// Reads a table, or else an Ansible inventory in INI syntax.
  private static func readPlainText(in input: FormatInput) -> Description? {
    if let table = readTable(in: input) { return table }

    let isInventory = AnsibleInventoryFormat.isINI(input.file) || input.contains("ansible_host=")
    guard isInventory, !inventoryDescribesCluster(input) else { return nil }

    let ini = INIInventoryReader.read(input.file)
    return readRows(ServerRows.of(ini.inventory, in: input), problems: ini.problems, in: input)
  }

  /// Returns whether a document has Ansible's `all` group, or consists of groups with `hosts`.
  private static func isYAMLInventory(_ root: DataNode, in input: FormatInput) -> Bool {
    if root["all"]?.kind == .mapping { return true }
    return input.contains("ansible_host:") && root.entries.allSatisfy { $0.value["hosts"] != nil }
  }

  private static func readYAMLInventory(_ root: DataNode, in input: FormatInput) -> Description? {
    guard !inventoryDescribesCluster(input) else { return nil }

    let yaml = YAMLInventoryReader.read(root)
    return readRows(ServerRows.of(yaml.inventory, in: input), problems: yaml.problems, in: input)
  }

  /// Returns whether an inventory already has control-plane nodes, or facts that another format reads.
  private static func inventoryDescribesCluster(_ input: FormatInput) -> Bool {
    input.formats.read(input).parts.contains { $0.format != .ansibleInventory || !$0.nodes.isEmpty }
  }

  /// Reads a list that is the whole document, unless its items are whole clusters or the output of a running cluster.
  private static func readBareList(_ list: DataNode, in input: FormatInput) -> Description? {
    let listsClustersOrLiveState = input.formats.read(input).parts.contains { part in
      // A cluster that is located at an item, rather than at the whole list, shows a list of clusters.
      let isClusterInList = part.stated.isDescription && part.anchor != list.span
      return isClusterInList || part.isLive
    }
    return listsClustersOrLiveState ? nil : Description(rows: [], list: list, in: input, for: .plan)
  }

  /// Reads a single description that lists its machines under a key such as `servers`.
  private static func readMapping(in input: FormatInput, isOtherConfig: (FormatInput) -> Bool)
    -> Description?
  {
    // In this mode, the finder keeps servers without roles as candidates for a plan.
    input.serverListUse = .plan
    let documents = input.documents.documents.map(\.root)
    let found = DescriptionFinder(input, documents: documents).groups.flatMap(\.self)
    guard found.count == 1, let description = found.first, isServerList(description) else {
      return nil
    }

    // The other formats must read the file as they would outside a plan.
    input.serverListUse = nil
    return isOtherConfig(input) ? nil : description
  }

  /// Returns whether a description lists servers to choose from, rather than a finished cluster.
  private static func isServerList(_ description: Description) -> Bool {
    // In a distribution such as k3s, `servers` next to agents or etcd means the control-plane nodes.
    let hasOtherRoles = description.workers != nil || description.statesEtcd
    if description.distribution != nil, hasOtherRoles { return false }

    // An oversized list is accepted so that its size is reported.
    let isTooLongToRead = description.excess != nil
    if isTooLongToRead || !description.unassigned.isEmpty { return true }
    if description.rows.isEmpty { return false }

    // Every usable row has a role. A plan still applies if a general list, such as `servers`, has
    // at least three control-plane nodes, or if the file states none.
    let hasNodesAmongServers = description.lists.contains {
      $0.role == .nodes && ["servers", "vms"].contains($0.key) && $0.machines.count >= 3
    }
    return hasNodesAmongServers || !description.statesNodes
  }
}

extension FormatInput {
  /// Whether the file is prose, such as Markdown.
  var isDocumentation: Bool { isPage }
  /// Whether the file has a code fence, a heredoc or a shebang.
  fileprivate var hasCode: Bool { looksLikeScript }
  fileprivate var isTerraformVariables: Bool { fileExtension == "tfvars" }
  fileprivate var hasYAMLOrJSONExtension: Bool { isData }
}

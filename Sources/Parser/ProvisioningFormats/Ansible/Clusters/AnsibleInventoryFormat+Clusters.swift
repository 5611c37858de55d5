internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Turns the groups of a parsed inventory into cluster fragments.
extension AnsibleInventoryFormat {
  /// Returns the groups of an inventory in which none is named like a control plane.
  static func installedGroups(
    of inventory: Inventory, files: VariableFiles, input: FormatInput
  ) -> InventoryGroups? {
    guard mayHaveInstalledGroups(input) else { return nil }
    let groups = InventoryGroups(any: inventory, files)
    var reader = KubesprayReader(inventory, groups: groups, files: files, input: input)
    _ = reader.read()
    return reader.installedGroups.isEmpty ? nil : groups.installed(on: reader.installedGroups)
  }

  /// Adds one fragment for each cluster in an inventory.
  static func addClusters(
    of inventory: Inventory, groups: InventoryGroups, files: VariableFiles, input: FormatInput,
    to result: inout ReadResult
  ) {
    // Declared groups describe exactly one cluster. A lone cluster has no group name.
    let clusters =
      groups.isDeclared
      ? [(name: nil, inventory: inventory)] : inventory.clusters(with: groups.controlPlane)

    for (groupName, clusterInventory) in clusters {
      let isOneOfSeveral = groupName != nil
      let clusterGroups = isOneOfSeveral ? InventoryGroups(clusterInventory, files: files) : nil
      let cluster = readCluster(
        clusterInventory, groups: clusterGroups ?? groups, files: files, input: input)

      var part = cluster.part
      part.name = part.name ?? groupName
      if part.name == nil, let name = cluster.reader.clusterName {
        part.name = name
        // Existing baselines may still refer to the cluster by its file name.
        part.stated.formerName = ClusterName(PathName.stem(input.file.name))
      }
      part.stated.uncheckedGroups = cluster.reader.otherControlPlaneGroups
      part.stated.rivals = cluster.reader.rivalGroups
      part.missingFacts += cluster.reader.hybridGroups
      result.parts.append(part)
      result.problems += cluster.reader.problems
    }
  }

  /// Returns one cluster's fragment, and the reader that holds the cluster's name and problems.
  private static func readCluster(
    _ inventory: Inventory, groups: InventoryGroups, files: VariableFiles, input: FormatInput
  ) -> (part: ClusterFragment, reader: KubesprayReader) {
    var reader = KubesprayReader(inventory, groups: groups, files: files, input: input)
    let part = reader.read()
    if !reader.installedGroups.isEmpty, !groups.areFromPlaybooks {
      let installed = groups.installed(on: reader.installedGroups)
      return readCluster(inventory, groups: installed, files: files, input: input)
    }

    // Custom playbooks borrow these installers' group names, but install the control plane themselves.
    let mayBeCustomPlaybook =
      [.kubespray, .kubeasz].contains(groups.tool)
      && !hasKubesprayEvidence(inventory, files: files, input: input)
    guard mayBeCustomPlaybook else { return (part, reader) }

    // Read again without assuming an installer, and prefer that if the cluster has configs of its own.
    var customReader = KubesprayReader(
      inventory, groups: groups.withoutInstaller, files: files, input: input)
    let customPart = customReader.read()
    let isCustom = !customPart.includedFiles.isEmpty || isBesideInstallerConfig(input)
    return isCustom ? (customPart, customReader) : (part, reader)
  }

  /// kubespray generates its own kubeadm config, so an installer's config beside the inventory is not kubespray's.
  private static func isBesideInstallerConfig(_ input: FormatInput) -> Bool {
    input.repository?.hasInstallerConfig(beside: input.file) == true
  }

  /// Returns whether a variable, a nearby directory or an imported playbook is kubespray's.
  private static func hasKubesprayEvidence(
    _ inventory: Inventory, files: VariableFiles, input: FormatInput
  ) -> Bool {
    let prefixes = [
      "kube_network_plugin", "kube_kubeadm_", "loadbalancer_apiserver", "etcd_member_name",
      "etcd_deployment_type", "kube_service_addresses",
    ]
    let hasVariable = inventory.variableNames(files).contains {
      prefixes.contains(where: $0.hasPrefix)
    }
    if hasVariable { return true }

    for directory in files.searchDirectories.flatMap({ [$0, "\($0)/roles"] }) {
      let subdirectories = input.companionNames(inDirectory: directory).directories
      if subdirectories.contains(where: { $0.hasPrefix("kubespray") }) { return true }
    }

    let plays = PlaybookFiles(input, homes: files.playbookHomes).plays
    return plays.flatMap(\.play.entries).contains {
      $0.key.text.hasSuffix("import_playbook") && $0.value.text.hasSubstring("kubespray")
    }
  }
}

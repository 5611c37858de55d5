internal import ClusterModel
internal import Syntax

/// A kubeadm command writes the manifests of one node. If the input has the manifests of the nodes too, the
/// command ran on one of those, unless it gives another name or address.
extension [Document] {
  /// The documents, with a mark on each command that must not count as a second API server in its directory.
  var markingKubeadmCommands: [Document] {
    guard contains(where: { $0.part.stated.kubeadmCommand != nil }) else { return self }

    let configs = filter { $0.isOwnConfig(of: .apiServer) }
    guard !configs.isEmpty else { return self }

    let hosts = HostTable(filter(\.isConfigOfOneNode).flatMap(\.ownHosts))
    return map { document in
      guard let command = document.part.stated.kubeadmCommand else { return document }
      var document = document
      document.mayRunOnConfiguredNode =
        command.hosts.isEmpty || command.hosts.contains(where: hosts.contains)
      return document
    }
  }

  /// The documents of one cluster, in which no command adds a node to those that it may have run on.
  var placingKubeadmCommands: [Document] {
    guard contains(where: { $0.part.stated.kubeadmCommand != nil }) else { return self }

    let configs = filter { $0.machine != nil && $0.isConfigOfOneNode }
    let apiServerMachines = Set(configs.filter { $0.isOwnConfig(of: .apiServer) }.map(\.machine))
    return map { document in
      guard let machine = document.machineOfKubeadmCommand(among: configs) else { return document }
      if apiServerMachines.contains(machine) { return document.withClusterSettingsOnly }

      var placed = document
      placed.machine = machine
      return placed
    }
  }
}

extension Document {
  /// Returns whether the document is one node's own manifest, unit or process for a component.
  fileprivate func isOwnConfig(of component: Component) -> Bool {
    !part.isWhole && part.stated.kubeadmCommand == nil
      && part.flagSets.contains { $0.component == component && $0.isCommandLine }
  }

  /// Whether the document shows a control-plane node. kubeadm runs a stacked etcd member as a static pod.
  fileprivate var isConfigOfOneNode: Bool {
    isOwnConfig(of: .apiServer) || isOwnConfig(of: .etcd) && part.format == .staticPod
  }

  /// The names and addresses of the machine that the document configures.
  fileprivate var ownHosts: [String] {
    let stated = [part.machineHint, part.explicitMachine].compactMap(\.self) + ownAddresses
    let memberName = part.flagSets.last { $0.component == .etcd }?.flag("name")?.text
    let directory = PathName.base(MachineDirectories.machineDirectory(of: self).path)
    return stated.map(\.value) + [machine ?? directory, memberName].compactMap(\.self)
  }

  /// Returns the configured machine on which a kubeadm command ran, or `nil` if it may be another one.
  fileprivate func machineOfKubeadmCommand(among configs: [Document]) -> String? {
    guard let command = part.stated.kubeadmCommand else { return nil }
    guard command.hosts.isEmpty else {
      let hosts = HostTable(command.hosts)
      return configs.first { $0.ownHosts.contains(where: hosts.contains) }?.machine
    }
    if configs.contains(where: { $0.machine == machine }) { return machine }

    // A join may add a node that has no files. The etcd pods beside an external etcd are not on nodes.
    guard command.isInit else { return nil }
    let apiServer = configs.first { $0.isOwnConfig(of: .apiServer) }
    return (apiServer ?? (part.topology?.value == .stacked ? configs.first : nil))?.machine
  }

  /// A command without the facts about its own node, which that node's manifests show better.
  fileprivate var withClusterSettingsOnly: Document {
    var settings = changed { part in
      part.flagSets = []
      part.machineHint = nil
      part.stated.unnamedNodePort = nil
      part.stated.joined = nil
      part.stated.start = nil
    }
    settings.machine = nil
    return settings
  }
}

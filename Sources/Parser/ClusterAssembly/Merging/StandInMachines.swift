internal import ClusterModel
internal import Syntax

extension Document {
  /// Whether the content or the path ties the document to one machine.
  var identifiesMachine: Bool {
    let isStated =
      machineHintName != nil || part.explicitMachine != nil || host != nil || part.isLive
      || isMachineDeclared
      || part.flagSets.contains(where: \.isRunning) || part.nodes.contains { !$0.addresses.isEmpty }
    if isStated || PathClassifier.hasMachineNumber(PathName.stem(path)) { return true }

    guard let machine, !isMachineGuessed else { return false }
    return PathClassifier.hasMachineNumber(machine)
      || MachineDirectories.machineDirectory(of: self).isTree
  }

  /// Whether the document is a script or a role that any number of machines may run. A number in its name,
  /// as in `master-2.sh`, shows that it is for one.
  var runsAnywhere: Bool {
    guard !part.members.isEmpty || !part.flagSets.isEmpty else { return false }
    return (isScript || PathClassifier.isInRole(directory))
      && !PathClassifier.hasMachineNumber(PathName.stem(path))
  }

  /// A copy whose machine does not show how many nodes or etcd members there are.
  var withOpenCount: Document {
    changed { part in
      part.stated.isPartialView = true
      part.stated.hasScriptAsNode = true
      if part.memberList == .partial, !part.members.isEmpty { part.memberList = .open }
    }
  }
}

extension [Document] {
  /// The machines that are only the directory or the script of config that is written for any node. Each
  /// shows that a node exists, but not which one.
  var standInMachines: Set<String> {
    let configs = filter { $0.machine != nil && !$0.part.isWhole && !$0.part.flagSets.isEmpty }
    let machines = Set(configs.compactMap(\.machine))
      .subtracting(configs.filter(\.identifiesMachine).compactMap(\.machine))
    guard !machines.isEmpty else { return [] }

    let labels = flatMap(\.part.balancers).flatMap { $0.backends?.value ?? [] }.compactMap(\.label)
    let members = flatMap(\.part.members).compactMap(\.name)
    let unnamed = machines.subtracting(flatMap(\.statedHosts) + (labels + members).map(\.value))

    // Several directories with the same component are machines, whatever their names, unless they are roles.
    let alike = Component.allCases.flatMap { component -> [String] in
      let own = configs.filter { $0.configures(component) }
      guard Set(own.map(\.machine)).count > 1 else { return [] }
      let areDirectories = Set(own.map(\.directory)).count > 1
      return own.filter {
        areDirectories ? !PathClassifier.isInRole($0.directory) : !$0.runsAnywhere
      }
      .compactMap(\.machine)
    }
    return unnamed.subtracting(alike)
  }

  /// The documents, without the conclusions that would follow only if the stand-ins were real machines.
  var discountingStandIns: [Document] {
    let standIns = standInMachines
    let configs = filter { $0.machine.map(standIns.contains) == true && !$0.part.flagSets.isEmpty }
    guard standIns.count > 1 else { return self }

    return map { document in
      guard let machine = document.machine, standIns.contains(machine), document.runsAnywhere else {
        return document
      }
      let hasRival = configs.contains {
        $0.machine != machine && $0.isEtcdOnly == document.isEtcdOnly
      }
      guard hasRival else { return document }

      // Both units may run on one machine, so together they show only one member.
      let isLaterMember =
        document.isEtcdOnly && document.part.members.count == 1
        && configs.first(where: \.isEtcdOnly)?.machine != machine
      return isLaterMember
        ? document.withOpenCount.changed { $0.members = [] } : document.withOpenCount
    }
  }

  /// The documents, with the only load balancer named after its program if its directory is not a machine.
  var namingLoneBalancer: [Document] {
    let configs = filter(\.isLoadBalancerOnly)
    let kinds = configs.flatMap(\.part.balancers).map(\.kind)
    guard let machine = configs.first?.machine,
      configs.allSatisfy({ $0.machine == machine && !$0.identifiesMachine }),
      let proxy = kinds.first(where: \.isProxy),
      !contains(where: { $0.part.balancers.contains { $0.name == machine } })
    else { return self }

    let isIllustration = configs.allSatisfy { $0.isPage || $0.part.authority == .sample }
    let components = filter { $0.machine == machine && !$0.part.flagSets.isEmpty }
    let isBesideStandIn =
      standInMachines.contains(machine) && configs.allSatisfy(\.isMachineGuessed)
      && Set(components.map(\.file)).isDisjoint(with: configs.map(\.file))
    guard isBesideStandIn && components.allSatisfy(\.runsAnywhere) || isIllustration
    else { return self }

    return map { document in
      var document = document
      if document.isLoadBalancerOnly { document.machine = proxy.rawValue }
      return document
    }
  }
}

extension ClusterBuilder {
  /// Gives the flags of a stand-in to the other control-plane nodes, and records that assumption.
  mutating func shareStandInFlags() {
    guard !standIns.isEmpty, nodes.count(where: \.isControlPlane) > 1 else { return }

    let sources = Component.allCases.filter { $0 != .etcd }.flatMap { shareFlags(of: $0) }
    guard let first = sources.first else { return }
    let files = sources.map { PathName.base($0.path) }.uniqued
    guesses.append(Located(.sharedConfig(files: files), first.part.anchor))
  }

  /// Shares a component's flags if only stand-ins configure it, and returns the documents that have them.
  private mutating func shareFlags(of component: Component) -> [Document] {
    let configs = documents.filter { node(of: $0) != nil && $0.configures(component) }
    let machines = configs.compactMap(\.machine).uniqued
    guard standIns.isSuperset(of: machines),
      let source = configs.last(where: { !$0.isForFirstNode }) ?? configs.last
    else { return [] }

    let shared = configs.filter { $0.machine == source.machine }
    let sets = shared.flatMap(\.part.flagSets).filter { $0.component == component }
    guard machines.count > 1 else {
      let name = node(of: source)
      flagSets.removeAll { $0.component == component && $0.machines.name == name }
      flagSets += sets
      return shared
    }

    let configured = Set(flagSets.filter { $0.component == component }.compactMap(\.machines.name))
    let others = nodes.filter { $0.isControlPlane && !configured.contains($0.name) }
    flagSets += others.flatMap { node in sets.map { $0.on(machine: node.name) } }
    return others.isEmpty ? [] : shared
  }
}

extension Document {
  /// Whether the config starts the cluster, so that the other nodes have another one.
  fileprivate var isForFirstNode: Bool {
    part.stated.start?.value == .startsNewCluster
      || ["first", "init", "primary"].contains { machine?.hasSubstring($0) == true }
  }
}

internal import ClusterModel
internal import Syntax

extension Document {
  /// Whether the document describes machines, rather than only load balancers or settings.
  var describesMachines: Bool {
    part.isWhole || !part.nodes.isEmpty
      || part.flagSets.contains { $0.component == .apiServer || $0.component == .etcd }
  }

  /// Whether the document is written for any node, and neither names nor counts one.
  var namesNoNode: Bool {
    part.nodes.isEmpty && part.nodesStatedAt == nil && part.machineHint == nil
  }

  /// Whether the document shows only that a control plane exists, as a bare `kubeadm init` does.
  var isMarker: Bool {
    part.isWhole && part.nodes.isEmpty && part.format.has(.mayOmitMachines)
  }

  /// Whether the document is a list of nodes in a shell variable.
  var isScriptList: Bool { part.isLive && PathClassifier.isShellSource(path) }

  /// Whether the document is output of a running cluster, such as a node list, a member list or a process list.
  package var isObservation: Bool {
    let isOutput =
      part.isLive || part.format.has(.showsRunningCluster)
      || part.flagSets.contains(where: \.isRunning)
    return isOutput && !isScriptList
  }

  /// Whether the document configures load balancers and nothing else.
  var isLoadBalancerOnly: Bool {
    !part.isWhole && !(part.balancers.isEmpty && part.stated.etcdProxies.isEmpty)
      && part.flagSets.isEmpty
      && part.nodes.isEmpty && part.members.isEmpty
  }

  /// Whether the document is a kubeadm config for a whole cluster, which does not list all nodes.
  var isPartialKubeadmConfig: Bool {
    part.isWhole && part.format == .kubeadm && part.nodesStatedAt == nil
  }

  /// Whether the document is a spec, a description or an inventory with all control-plane nodes.
  var listsAllNodes: Bool {
    part.nodesStatedAt != nil && [.haplan, .ansibleInventory].contains(part.format)
  }

  /// Whether the document runs etcd and nothing else.
  var isEtcdOnly: Bool { part.roles == [Component.etcd.program] }

  /// Whether the document sets flags of the component.
  func configures(_ component: Component) -> Bool {
    part.flagSets.contains { $0.component == component }
  }

  /// The Kubernetes name of the node that the document configures, if it states one.
  var statedNodeName: String? {
    if let name = part.explicitMachine?.value { return name }
    guard part.format.has(.namesOwnNode), let name = machineHintName else { return nil }
    return IPAddress.parse(name) == nil ? name : nil
  }

  /// The host name in the directory of a copied file system, such as `cp1` in `cp1-2026-01-31` or `etc-cp1`.
  var hostOfCopiedTree: String? {
    guard let machine, MachineDirectories.machineDirectory(of: self).isTree else { return nil }

    let steps = machine.split(separator: "-").drop { $0 == "etc" }
    let name = steps.prefix { !($0.count >= 4 && $0.hasPrefix("20")) }.joined(separator: "-")
    return name != machine && PathClassifier.hasMachineNumber(name) ? name : nil
  }

  /// The cluster's name, unless it is a default that many clusters share.
  var distinctName: String? {
    part.name.flatMap { ["kubernetes", "cluster.local"].contains($0.value) ? nil : $0.value }
  }

  /// The host of the control-plane endpoint, in the form in which hosts are compared.
  var endpointHost: String? { part.endpoint.map { HostName.addressKey($0.value) } }

  /// The hosts that the content names, without a machine name derived from the path.
  var statedHosts: Set<String> {
    var copy = self
    copy.machine = nil
    return copy.hosts
  }

  /// The directory of the cluster: for one machine's file, the one above that machine's directory.
  var clusterDirectory: String {
    guard part.isPerMachine, root != nil else { return directory }
    let machine = MachineDirectories.machineDirectory(of: self).path
    return machine == root ? machine : PathName.directory(of: machine) ?? "."
  }

  /// The document's directory, relative to the scanned one.
  var relativeDirectory: String {
    guard let root, root != "." else { return directory }
    return String(directory.dropFirst(root.count))
  }
}

extension [Document] {
  /// Whether there is at least one document, and all of them satisfy the predicate.
  func consistsOf(_ predicate: (Document) -> Bool) -> Bool { !isEmpty && allSatisfy(predicate) }

  /// Whether these are only load balancer configs.
  var areLoadBalancers: Bool { consistsOf(\.isLoadBalancerOnly) }

  /// Whether these are only the output of commands such as `kubectl get nodes`.
  var areCommandOutput: Bool { consistsOf { $0.part.isLive && $0.part.flagSets.isEmpty } }

  /// Whether these are only scanned config files of etcd members.
  var areEtcdMembers: Bool {
    consistsOf { !$0.part.isWhole && !$0.part.isLive && $0.root != nil && $0.isEtcdOnly }
  }

  /// Whether these are an etcd config that still has to be completed for each member.
  var areEtcdTemplate: Bool {
    areEtcdMembers
      && allSatisfy { document in
        let isIncomplete =
          document.part.flagSets.contains { $0.absence != .isDefault }
          || document.part.stated.marks.contains { $0.kind == .placeholder }
        return isIncomplete && document.statedHosts.isEmpty
      }
  }

  /// Whether these are scanned component configs that name no machine, apart from load balancers.
  var areGenericConfigs: Bool {
    let configs = filter { !$0.isLoadBalancerOnly }
    return configs.consistsOf { document in
      let part = document.part
      return !part.isWhole && document.root != nil && !document.isPage && !part.flagSets.isEmpty
        && part.members.isEmpty && part.machineHint == nil && part.explicitMachine == nil
        && (part.balancers.isEmpty || part.format == .talos)
        && part.stated.start?.value.isSingle != true
    } && Set(configs.compactMap(\.machine)).count < 2
  }

  /// Whether these describe a whole cluster without naming any of its machines.
  var nameNoMachines: Bool {
    consistsOf { document in
      let part = document.part
      return part.isWhole && part.nodes.isEmpty && part.members.isEmpty
        && part.nodesStatedAt == nil && part.balancers.isEmpty
    }
  }

  /// Whether the config file that a command refers to was read for the same machine, or for all machines.
  func haveFile(requestedBy gap: MissingFact, of command: Document) -> Bool {
    guard let path = gap.file else { return false }
    return contains { other in
      let isSettings =
        other.part.format == .componentConfig || PathName.base(other.path) == PathName.base(path)
      return other.file != command.file && isSettings
        && [nil, command.machine].contains(other.machine)
        && other.part.flagSets.contains { command.configures($0.component) }
    }
  }

  /// Whether the paths put these documents and the others in different environments, such as prod and staging.
  func areInAnotherEnvironment(than others: [Document]) -> Bool {
    func home(_ documents: [Document]) -> String {
      documents[0].part.isWhole ? documents[0].path : PathName.common(documents.map(\.directory))
    }
    return !isEmpty && !others.isEmpty
      && PathClassifier.areInOtherEnvironments(home(self), home(others))
  }

  /// Whether all of `others` are in or below the directory of the first document.
  func areAbove(_ others: [Document]) -> Bool {
    guard let directory = first?.directory else { return false }
    return others.allSatisfy {
      PathName.ancestorDirectories(from: $0.directory).contains(directory)
    }
  }

  /// Returns the documents, marked as having joined their cluster through `rule`.
  func linked(by rule: AssemblyRule) -> [Document] {
    map { document in
      var document = document
      document.link = rule
      return document
    }
  }

  /// Returns the documents in the order of their files and of their positions in them.
  var inSourceOrder: [Document] { sorted { $0.part.anchor < $1.part.anchor } }
}

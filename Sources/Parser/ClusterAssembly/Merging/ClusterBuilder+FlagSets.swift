internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Collects the flags of all documents, and assigns them to the nodes that they apply to.
  mutating func gatherFlagSets() {
    addDocumentFlagSets()
    shareStandInFlags()

    if mayLackNodeConfigs {
      for node in nodes where node.isControlPlane { addUnknownFlags(of: node) }
    }
    reconcileRunningFlags()
  }

  /// Puts the installer's leader election timings below the other flags. A command line shows every flag that
  /// the installer has set, and so gets none.
  mutating func addInstallerLeases() {
    guard let leases = management?.tool.installer.defaults?.leases,
      let format = documents.first?.part.format
    else { return }

    for (component, timings) in leases.sorted(by: { $0.key < $1.key }) {
      if flagSets.contains(where: { $0.component == component && $0.isCommandLine }) { continue }

      let flags = LeaderElection.Timing.allCases.map {
        Flag(
          name: $0.flag, value: .text("\(timings[$0] / LeaseTimings.second)s"), nameSpan: anchor,
          valueSpan: anchor,
          entrySpan: anchor)
      }
      flagSets.insert(
        FlagSet(
          component: component, flags: flags, style: .derived, anchor: anchor, format: format,
          isBuiltIn: true),
        at: 0)
    }
  }

  private mutating func addDocumentFlagSets() {
    // One kubeadm config applies to the whole cluster, but per-node configs each apply to their own node.
    let soleNodes = documents.map(Self.soleNode)
    let hasPerNodeConfigs = soleNodes.compactMap(\.self).uniqued.count > 1

    for (document, soleNode) in zip(documents, soleNodes) {
      if let node = node(of: document) {
        flagSets += document.part.flagSets.map { $0.on(machine: node) }
      } else if hasPerNodeConfigs, let soleNode {
        let node = machines.name(of: soleNode)
        flagSets += document.part.flagSets.map { $0.on(machine: node) }
      } else {
        flagSets += document.part.flagSets.map(withNodeName)
      }
    }
  }

  /// Returns the only node that a whole-cluster document names, unless it states that there is no other.
  private static func soleNode(of document: Document) -> String? {
    let part = document.part
    guard part.isWhole, part.nodesStatedAt == nil, part.nodes.count == 1 else { return nil }
    return part.nodes[0].name
  }

  /// Returns the flag set with its machine renamed, if that machine's node has another name.
  private func withNodeName(_ set: FlagSet) -> FlagSet {
    guard let machine = set.machines.name, machines.name(of: machine) != machine else { return set }
    return set.on(machine: machines.name(of: machine))
  }

  /// Whether flags are set per machine, and the files of some nodes may be missing from the input.
  private var mayLackNodeConfigs: Bool {
    // Nodes that a running cluster lists are assumed to be configured alike.
    let hasLiveNodeList = documents.contains { $0.part.isLive && $0.part.nodes.count > 1 }
    let areNodesInferred =
      nodeCountEvidence.basis == .assumed || (nodeCountEvidence.basis == .seen && !hasLiveNodeList)
    return areNodesInferred && flagSets.contains { $0.machines != .all }
  }

  /// Marks a component's flags as unknown on a node that has no file for it, if other nodes have
  /// per-machine files.
  private mutating func addUnknownFlags(of node: Node) {
    for component in Component.allCases where component != .etcd {
      let sets = flagSets.filter { $0.component == component }
      guard let other = sets.first,
        !sets.contains(where: { $0.machines == .all || $0.machines == .named(node.name) })
      else { continue }
      flagSets.append(
        FlagSet(
          component: component, machines: .named(node.name), flags: [],
          absence: .isUnknown("no config file was found for \(node.name)"), style: .derived,
          anchor: node.span, format: other.format))
    }
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension TalosDirectory {
  /// Returns the cluster of the nodes that exist only as patches. `facts` reads the `mainFile`.
  func cluster(_ facts: FactReader) -> ClusterFragment {
    let nodes = patchedNodes
    let roots = facts.input.documents.documents.map(\.root)
    let main = roots.first { $0["kind"] == nil && $0["version"] != nil }
    var part =
      main.flatMap {
        TalosMachineReader.read(
          $0, besides: roots.filter(TalosDocument.isAdditionalDocument), patches: [], isWhole: true,
          facts: facts)
      }
      ?? ClusterFragment(format: .talos, anchor: nodes[0].name.span, isWhole: true)

    let base = main == nil ? TalosSettings() : TalosSettings(roots)
    let baseFlags = part.flagSets.filter { $0.style != .derived }
    let patches = nodes.map { self.patches(with: $0.files) }
    let configs = patches.map { TalosConfig(base, flagSets: baseFlags, applying: $0) }
    let settings = configs.map(\.settings)

    let access = Set(settings.map(\.healthAccess))
    TalosCluster.setStacked(
      at: part.anchor, access: access.count > 1 ? .unknown : settings[0].healthAccess, &part)
    (part.nodes, part.balancers) = ([], [])
    part.add(
      zip(nodes, configs).map { machine, config in
        var node = NodeFact(name: machine.name.value, span: machine.name.span)
        node.address = machine.address
        return (node, config)
      })
    part.account(for: nodes.flatMap { $0.files.map(\.patch) } + patches.joined())
    part.name = settings[0].clusterName
    part.endpoint = TalosEndpoint.read(
      settings[0].endpoint, "cluster.controlPlane.endpoint", facts: facts)
    if settings.allSatisfy({ $0.hasKubePrism == true }) {
      part.stated.kubeletPath = Located(.everyServer, part.anchor)
    }

    // Each node needs its patch, so these are all. One patch alone may be an example.
    let isComplete = machinesOfUnknownRole.isEmpty && nodes.count + workerNames.count > 1
    if isComplete {
      part.nodesStatedAt = nodes[0].name.span
      part.stated.workerNames = Set(workerNames)
    }
    part.stated.isPartialView = !isComplete
    return part
  }
}

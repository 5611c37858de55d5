internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads generic machine lists: `nodes` with a role on each entry, or separate `masters` and
/// `workers`. Custom scripts, Talos tools such as topf, and OpenShift's helper node use them.
enum ListedMachines {
  private static let roleKeys = ["role", "type", "node_type", "machine_type"]

  /// Whether the document's outline suggests a machine list.
  static func mayMatch(_ document: FileOutline.Document, in input: FormatInput) -> Bool {
    !document.isObject
      && (document.has("masters") && document.has("workers")
        || document.has("nodes")
          && input.matches(roles))
  }

  static let roles: Signature = .any(
    "controlplane", "control-plane", "control_plane", "control-node", "controller: true")

  /// Returns the document's fragment, or `nil` if it lists no control-plane node.
  static func part(of root: DataNode, _ facts: FactReader) -> ClusterFragment? {
    let masters = root["workers"].flatMap { _ in root.entry("masters") }
    guard let nodes = masters ?? root.entry("nodes"), root["kind"] == nil else { return nil }
    let named = nodes.value.entries.map { (name: $0.key.located, node: $0.value) }
    var list = HostList(field: "nodes")
    var balancers: [LoadBalancerFact] = []
    for (name, node) in named + nodes.value.items.map({ (nil, $0) }) {
      guard node.kind == .mapping else { return nil }
      var entry = HostEntry(place: node.span)
      entry.name = name ?? ["name", "hostname", "host"].firstResult { node.known($0) }
      entry.add(
        address: ["ip", "address", "ipAddress", "ipaddr"].firstResult { node.known($0) })
      let role = roleKeys.firstResult { node[$0]?.text } ?? ""
      if RoleWords.roles(inCell: role, skipsOtherWords: false) == [.loadBalancer],
        let name = entry.name ?? entry.addresses.first
      {
        var balancer = LoadBalancerFact(.haproxy, name.value, at: name.span)
        balancer.address = entry.addresses.first
        balancers.append(balancer)
        continue
      }
      entry.isControlPlane =
        masters != nil || RoleWords.isControlPlaneAnywhere(role)
        || node["controller"]?.bool() == true
      entry.isEtcd = entry.isControlPlane
      entry.isWorker = !entry.isControlPlane
      entry.domains = HostEntry.domains(node["labels"])
      list.append(entry)
    }
    guard list.entries.contains(where: \.isControlPlane) else { return nil }
    var part = ClusterFragment(format: .machinePools, anchor: nodes.key.span, isWhole: true)
    part.name = facts.label(root["clusterName"] ?? root["cluster_name"], "clusterName")
    part.kubernetesVersion = facts.known(root["kubernetesVersion"], "kubernetesVersion")
    list.addNodes(to: &part, facts: facts, statedAt: nodes.key.span)
    part.setStacked(at: nodes.key.span)
    part.balancers = balancers
    if !balancers.isEmpty { part.stated.balancersStatedAt = nodes.key.span }
    return part
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads a kOps InstanceGroup of control-plane nodes, API servers or workers.
enum KopsGroupReader {
  /// The roles by name. v1alpha3 renamed `Master` to `ControlPlane` (v1alpha2/conversion.go).
  private static let roles: [String: MachineGroup.Role] = [
    "Master": .controlPlane, "ControlPlane": .controlPlane, "APIServer": .apiServers,
    "Node": .workers,
  ]
  /// The valid roles that are irrelevant to the control plane.
  private static let irrelevantRoles: Set<String> = ["Bastion"]

  static func read(_ document: DataNode, into part: inout ClusterFragment, facts: FactReader) {
    let place = document["kind"]?.valueSpan ?? document.span
    let metadata = facts.mapping(document["metadata"], "metadata")
    guard let spec = facts.mapping(document["spec"], "spec"),
      let role = role(of: spec, facts: facts)
    else { return }
    let name = facts.groupName(metadata?["name"], "metadata.name") ?? Located("unnamed", place)
    var group = MachineGroup(
      name: name, role: role, format: .kops, kind: "InstanceGroup", span: place)
    group.minimumSize = facts.number(spec["minSize"], "minSize")
    group.maximumSize = facts.number(spec["maxSize"], "maxSize")
    group.places = facts.zones(spec["zones"])
    // Subnets determine the zones only if `zones` is empty (pkg/apis/kops/model/utils.go,
    // FindZonesForInstanceGroup).
    if group.places.isEmpty {
      group.unresolved = (facts.items(spec["subnets"], "subnets") ?? []).compactMap {
        facts.fact($0, "subnets")
      }
    }
    part.machineGroups.append(group)
    addMachines(of: group, to: &part)
  }

  /// If one member names no group and one control-plane group has no member, they are the same machine.
  static func joinMistypedGroup(in part: inout ClusterFragment) {
    let references = part.members.compactMap(\.node)
    let defined = Set(part.machineGroups.map(\.name.value))
    let referenced = Set(references.map(\.value))
    let dangling = references.filter { !defined.contains($0.value) }
    let unused = part.machineGroups.filter {
      $0.role == .controlPlane && !referenced.contains($0.name.value)
    }
    guard dangling.count == 1, unused.count == 1 else { return }

    part.nodes.removeAll { $0.group == dangling[0].value }
    for index in part.nodes.indices where part.nodes[index].group == unused[0].name.value {
      part.nodes[index].otherAddresses.append(dangling[0])
    }
  }

  private static func role(of spec: DataNode, facts: FactReader) -> MachineGroup.Role? {
    guard let text = facts.fact(spec["role"], "role") else { return nil }
    if let role = roles[text.value] { return role }
    if !irrelevantRoles.contains(text.value) {
      facts.report("kOps does not recognize the role `\(text.value.prefix(60))`", text.span)
    }
    return nil
  }

  private static func addMachines(of group: MachineGroup, to part: inout ClusterFragment) {
    switch group.role {
    case .controlPlane:
      // kOps allows only one machine per control-plane group (ValidateInstanceGroup).
      let isKnown = part.nodes.contains { $0.group == group.name.value }
      if !isKnown { part.nodes.append(node(named: group.name.value, in: group.name)) }
      if let size = group.maximumSize ?? group.minimumSize, size.value == 0 {
        let message =
          "instance group \(group.name.value) is scaled to 0, so no machine runs its etcd member"
        part.missingFacts.append(
          MissingFact(about: "cluster", topic: .placement, message: message, span: size.span))
      }
    case .apiServers:
      // An autoscaling group counts as its minimum size.
      guard let size = group.minimumSize ?? group.maximumSize,
        size.value <= MachineLimit.most
      else { return }
      for number in 1...max(1, size.value) {
        let suffix = size.value > 1 ? "-\(number)" : ""
        var node = node(named: group.name.value + suffix, in: group.name)
        node.components = [.apiServer]
        // These nodes connect to every etcd member by name (nodeup/pkg/model/kube_apiserver.go).
        node.endpointPolicy = Located(.all, group.span)
        part.nodes.append(node)
      }
    case .workers:
      guard let size = group.minimumSize, size.value >= 0 else { return }
      let (sum, isTooMany) = (part.stated.workers?.value ?? 0).addingReportingOverflow(size.value)
      if !isTooMany { part.stated.workers = Located(sum, part.stated.workers?.span ?? size.span) }
    }
  }

  static func node(named name: String, in group: Located<String>) -> NodeFact {
    var node = NodeFact(name: name, span: group.span)
    node.group = group.value
    node.hasPlaceholderName = true
    return node
  }
}

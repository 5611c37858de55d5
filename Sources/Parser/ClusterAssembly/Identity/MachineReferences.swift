internal import ClusterModel
internal import Syntax

/// The values of a spec that may name one of its machines, besides the list of nodes itself. Nodes that none of
/// them mentions differ only in their own properties.
struct MachineReferences {
  private let texts: [String]

  /// Returns `nil` unless the cluster is a single spec or description. Other formats refer to machines in many
  /// more ways.
  init?(in documents: [Document]) {
    guard documents.count == 1, let part = documents.first?.part, part.format == .haplan,
      part.overrides.isEmpty, part.stated.failureRates?.elements.isEmpty ?? true
    else { return nil }

    var texts = [part.endpoint?.value, part.stated.declaration?.endpoint?.value]
    texts += part.endpointList?.value.map(\.value) ?? []
    for member in part.members { texts += [member.name?.value, member.node?.value] + member.hosts }
    for set in part.flagSets { texts += [set.machines.name] + set.flags.map(\.text) }
    for balancer in part.balancers + (part.stated.declaration?.balancers?.value ?? []) {
      texts += [balancer.name, balancer.node?.value, balancer.address?.value, balancer.vip?.value]
      texts += balancer.backends?.value.map(\.host) ?? []
    }
    texts += part.stated.dependencies.flatMap(\.replicas).map(\.machine)
    if case .machine(let name)? = part.stated.kubeletPath?.value { texts.append(name) }

    self.texts = texts.compactMap { $0?.inLowercase }
  }

  /// Returns whether any value contains the node's name or one of its addresses.
  func mention(_ node: Node) -> Bool {
    let hosts =
      [node.name.prefix { $0 != "." }.inLowercase] + node.addresses.map(\.value.inLowercase)
    return texts.contains { text in hosts.contains(where: text.hasSubstring) }
  }
}

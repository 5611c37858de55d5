internal import CheckPipeline
internal import ClusterModel
internal import Syntax

/// The name and the addresses by which a machine is recognized in another revision.
struct MachineIdentity {
  /// The name in the input; `nil` if haplan made it up.
  let name: String?
  private let addresses: [String]
  private let table: HostTable
  private let hasIP: Bool

  var hasAddress: Bool { !addresses.isEmpty }

  /// The name, or else the first address.
  var label: String { name ?? addresses.first ?? "" }

  var labelWithAddress: String {
    guard let address = addresses.first(where: { $0 != label }) else { return label }
    return "\(label) (\(address))"
  }

  /// Returns `nil` if the input only counts the machine.
  private init?(name: String?, hosts: [String]) {
    // An inventory may give a host's own name as its address, which adds no evidence.
    let addresses = hosts.filter { IPAddress.parse($0) != nil || HostName.isQualified($0) }
    self.addresses = addresses.filter { !HostName.isLoopback($0) }
    self.name = name
    table = HostTable(self.addresses)
    hasIP = self.addresses.contains { IPAddress.parse($0) != nil }
    if name == nil, self.addresses.isEmpty { return nil }
  }

  init?(_ node: Node) { self.init(name: node.isUnnamed ? nil : node.name, hosts: node.hosts) }

  /// Identifies an etcd member by its machine, or else by its own name and URLs.
  init?(_ member: Member, in cluster: Cluster) {
    let node = member.node.map { cluster.nodes[$0] }
    let urls = member.peerURLs + (member.hasGuessedURL ? [] : member.clientURLs)
    let hosts = (node?.hosts ?? []) + urls.compactMap { EndpointURL.parse($0.value)?.host }
    let nodeName = node.flatMap { $0.isUnnamed ? nil : $0.name }
    self.init(name: nodeName ?? (member.isNameStated ? member.name : nil), hosts: hosts)
  }

  /// Returns whether both are one machine. Addresses decide if both have one, because host names repeat across
  /// clusters and can change.
  func isSame(as other: MachineIdentity) -> Bool {
    if hasAddress, other.hasAddress, hasIP == other.hasIP {
      return other.addresses.contains(where: table.contains)
    }

    let hasSameName = name != nil && name?.inLowercase == other.name?.inLowercase
    return hasSameName || other.addresses.contains(where: table.contains)
  }

}

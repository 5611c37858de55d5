internal import ClusterModel
internal import Syntax

extension Node {
  /// Whether the node has an address, or is named by one.
  var hasAddress: Bool { !addresses.isEmpty || isNamedByAddress }

  var isNamedByAddress: Bool { IPAddress.parse(name) != nil }

  /// The name, followed by the addresses and other names that no guess gave the node.
  var statedHosts: [String] {
    [name] + addresses.map(\.value).filter { !guessedHosts.contains($0) }
  }

  func sharesDomain(with other: Node) -> Bool {
    domains.contains { own in other.domains.contains { $0.names == own.names } }
  }

  /// Returns whether `host` is another address in the node's subnet. One machine rarely has two, so
  /// `host` is probably a typo.
  func isInSameSubnet(of host: String) -> Bool {
    address.map { HostName.areInSameSubnet($0.value, host) } ?? false
  }

  /// Whether the node has a known IP address.
  var hasIP: Bool {
    address.flatMap { IPAddress.parse($0.value) } != nil
      || otherAddresses.contains { IPAddress.parse($0.value) != nil }
  }
}

public import Syntax

/// An inventory group that is named like a control plane, and whose hosts are in no checked cluster.
public struct UncheckedGroup: Hashable, Sendable {
  public let name: Located<String>
  public let hosts: [String]
  /// The addresses of the hosts, by which another file may know them.
  public let addresses: [String]

  public init(name: Located<String>, hosts: [String], addresses: [String]) {
    self.name = name
    self.hosts = hosts
    self.addresses = addresses
  }
}

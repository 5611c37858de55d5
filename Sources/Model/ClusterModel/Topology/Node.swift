public import Syntax

/// A control-plane or etcd machine.
public struct Node: Sendable {
  public var name: String
  public var address: Located<String>?
  /// The node's other names and addresses.
  public var otherAddresses: [Located<String>]
  public var domains: [FailureDomain]
  /// Whether the node runs control-plane components. A dedicated etcd machine does not.
  public var isControlPlane: Bool
  public let span: Span
  /// Whether the input only counts the node, so that haplan made up its name.
  public var isUnnamed = false
  /// Whether no input gives `name` as the name of the node. It is then an address, a directory or made up.
  public var isNameInferred = false
  /// The names and addresses that only a guess connects with the node.
  public var guessedHosts: [String] = []

  public init(
    name: String, address: Located<String>?, otherAddresses: [Located<String>] = [],
    domains: [FailureDomain], isControlPlane: Bool, span: Span
  ) {
    self.name = name
    self.address = address
    self.otherAddresses = otherAddresses
    self.domains = domains
    self.isControlPlane = isControlPlane
    self.span = span
  }

  /// All known addresses, with the primary one first.
  public var addresses: [Located<String>] {
    address.map { [$0] + otherAddresses } ?? otherAddresses
  }

  /// The name, followed by the addresses.
  public var hosts: [String] { [name] + addresses.map(\.value) }
}

extension Cluster {
  /// Returns a subject such as "each of the 3 control-plane nodes", if `names` are exactly the
  /// control-plane nodes and the input names none of them.
  public func unnamedSubject(for names: [String]) -> String? {
    let servers = controlPlaneNodes
    guard servers.allSatisfy(\.isUnnamed), Set(names) == Set(servers.map(\.name)) else {
      return nil
    }
    return names.count == 1
      ? "the only control-plane node" : "each of the \(names.count) control-plane nodes"
  }
}

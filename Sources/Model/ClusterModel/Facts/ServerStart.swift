public import Syntax

/// The way a server enters a cluster that one server bootstraps and the others join.
public enum ServerStart: Sendable, Equatable {
  case startsNewCluster
  /// The server joins another server, on this port if one is given.
  case joins(port: Int?)
  /// The server bootstraps a cluster that cannot be joined, because it lacks an option such as
  /// `cluster-init`. `isInferred` is set if the server may not need the option.
  case lacks(String, isInferred: Bool = false)
  /// The server bootstraps a single-node cluster because of an option such as `--single`.
  case isSingle(by: String)
  /// The server cannot join, because this setting differs from that of the server it joins.
  case differs(in: String)
  /// The join address reaches no server. `right` is the correct address, or `nil` if the server
  /// tries to join itself.
  case joinAddressUnreachable(right: String?)

  /// Whether the server is explicitly configured as a single node.
  public var isSingle: Bool { if case .isSingle = self { true } else { false } }
}

/// A server, and the way in which it enters or fails to enter the cluster.
public struct SeparateServer: Sendable {
  public let machine: String
  public let start: ServerStart
  public let place: Span
  /// The machine of another server that starts the cluster, if there is one.
  public var founder: String?

  public init(machine: String, start: ServerStart, place: Span) {
    self.machine = machine
    self.start = start
    self.place = place
  }
}

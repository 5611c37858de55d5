public import Syntax

/// A node or component that a running cluster reports as currently unavailable.
public struct Outage: Hashable, Sendable {
  /// The evidence for an outage.
  public enum Cause: Hashable, Sendable {
    /// The node is NotReady, or its kubelet has stopped reporting.
    case notReady(since: String?)
    /// The node is cordoned for maintenance.
    case cordoned
    /// The config lists it, but the running cluster does not.
    case absent
    /// The process is not running or not responding.
    case silent
    /// The process is running, but lags behind its peers.
    case behind
    /// The API server has stopped renewing its lease, and no node or pod status explains why.
    case unheard
    /// The API server is missing from the `kubernetes` endpoints. That says nothing about its machine.
    case unlisted
    /// The machine is on, but its kubelet is silent, so nothing shows the state of this component.
    case unreported
    /// The node's other control-plane pods are listed, but not this one.
    case missingPod
    /// The machine reports that this program is not running.
    case stopped(FormatName)
    /// The node should run an etcd member, and etcd has none there. The outage has the node's name.
    case notAMember
    /// The pod of a secondary etcd cluster, such as kOps's `events`, is not ready.
    case silentStore(String)
    /// Every instance is running but rejects requests, as when etcd accepts no writes. The string
    /// describes the symptom.
    case refusing(EtcdFault, String)
  }

  /// Returns an outage that affects every etcd member.
  public static func ofEtcd(_ fault: EtcdFault, _ words: String, at span: Span) -> Outage {
    Outage(.etcdMember, "", .refusing(fault, words), at: span)
  }

  /// The component type, such as node, etcd member or API server.
  public let failureClass: FailureClass
  /// The name of the component. Until it is matched to the cluster, this may be an address.
  public let name: String
  public let cause: Cause
  public let span: Span
  /// The rank of the evidence. An observation of the same thing overrules a report.
  public var authority = Authority.observed

  public init(_ failureClass: FailureClass, _ name: String, _ cause: Cause, at span: Span) {
    self.failureClass = failureClass
    self.name = name
    self.cause = cause
    self.span = span
  }

  /// Returns a copy with the name that the cluster uses.
  public func of(_ name: String) -> Outage {
    var renamed = Outage(failureClass, name, cause, at: span)
    renamed.authority = authority
    return renamed
  }
}

/// The reason why etcd rejects every write.
public enum EtcdFault: Hashable, Sendable {
  case noSpace, corrupt, noLeader
  /// The members belong to more than one cluster.
  case split
  /// Writes have stopped, and nothing shows why.
  case stalled
}

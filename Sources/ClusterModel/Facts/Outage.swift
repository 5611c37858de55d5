public import Syntax

/// Something of the control plane that is not there at the moment, as a running cluster tells.
public struct Outage: Hashable, Sendable {
  /// What says so.
  public enum Cause: Hashable, Sendable {
    /// The kubelet says that the node is not ready, or says nothing any more.
    case notReady(since: String?)
    /// Somebody is about to take the machine out.
    case cordoned
    /// A description has it, and the running cluster does not.
    case absent
    /// Its process does not run, or does not answer.
    case silent
    /// It runs, and has not what the others have.
    case behind
    /// Its API server has stopped to renew its lease, or has left the Service, and nobody on the
    /// machine says why.
    case unheard
    /// The node should run an etcd member, and etcd has none there. The outage has the node's name.
    case notAMember
    /// The pod of a secondary etcd cluster, such as kOps's `events`, is not ready.
    case silentStore(String)
    /// Everything of its kind runs and refuses its work, as the words say: etcd takes no write.
    case refusing(String)
  }

  /// What goes for every member of etcd, whatever they are called.
  public static func ofEtcd(_ words: String, at span: Span) -> Outage {
    Outage(.etcdMember, "", .refusing(words), at: span)
  }

  /// What kind of thing it is: a node, a member, an API server.
  public let failureClass: FailureClass
  /// Its name; as long as it is not matched with the cluster's, a name or an address.
  public let name: String
  public let cause: Cause
  public let span: Span

  public init(_ failureClass: FailureClass, _ name: String, _ cause: Cause, at span: Span) {
    self.failureClass = failureClass
    self.name = name
    self.cause = cause
    self.span = span
  }

  /// The same of the thing that the cluster calls so.
  public func of(_ name: String) -> Outage { Outage(failureClass, name, cause, at: span) }
}

public import Syntax

/// The etcd endpoints that an API server uses if no flag sets them.
public enum EndpointPolicy: String, Sendable, CaseIterable {
  case local, all
}

/// A control-plane node that a document names.
public struct NodeFact: Sendable {
  /// The name, or an empty string for the name of the fragment's machine.
  public var name: String
  /// The address at which other API servers and etcd members reach the node.
  public var address: Located<String>?
  /// The node's other names and addresses, such as `ip` besides `ansible_host`, InternalIP,
  /// ExternalIP or a host name.
  public var otherAddresses: [Located<String>] = []
  /// The addresses on a dummy or loopback interface, which other nodes may have too.
  public var virtualAddresses: [String] = []
  /// Whether the name is generated because the document gives only a count. Machines that are found
  /// replace such nodes.
  public var hasGeneratedName = false
  /// Whether the name differs from the real machine name, because the document has only a group or
  /// an index.
  public var hasPlaceholderName = false
  public var domains: [FailureDomain] = []
  /// The machine group that provisions the node. If it has one failure domain, the node inherits
  /// it.
  public var group: String?
  /// The components that run on the node.
  public var components = Component.all
  /// The endpoint policy of the node's API server, if it differs from the cluster's.
  public var endpointPolicy: Located<EndpointPolicy>?
  public var span: Span

  public init(name: String, span: Span) {
    self.name = name
    self.span = span
  }
}

extension NodeFact {
  /// Whether etcd is the only component on the node.
  public var runsOnlyEtcd: Bool { components.count == 1 && components.contains(.etcd) }

  /// All known addresses, with the primary one first.
  public var addresses: [Located<String>] {
    address.map { [$0] + otherAddresses } ?? otherAddresses
  }

  /// The name, followed by the addresses.
  public var hosts: [String] { [name] + addresses.map(\.value) }
}

/// An entry of a host list as written, before the installer merges duplicate names.
public struct HostFact: Sendable, Hashable {
  /// The name of the implicit list that kubeadm's per-node configs form.
  public static let localEndpoints = "localAPIEndpoint"

  /// The name of the list, such as `kube_control_plane` or `hosts`.
  public var list: String
  /// The host name; `nil` if the list has only addresses.
  public var name: Located<String>?
  /// The addresses at which other machines reach the host.
  public var addresses: [Located<String>] = []
  /// Whether the installer silently merges entries with the same name.
  public var mergesDuplicates = false
  public var span: Span

  public init(list: String, span: Span) {
    self.list = list
    self.span = span
  }
}

/// An etcd member that a document names or counts.
public struct MemberFact: Sendable {
  /// The name; `nil` if none is given, in which case the cluster uses `etcd-1`, `etcd-2` and so on.
  public var name: Located<String>?
  /// Whether the name is that of a host, as in a list of `hosts`, and not only a label.
  public var isNamedAfterHost = false
  public var clientURLs: [Located<String>] = []
  public var peerURLs: [Located<String>] = []
  /// The client listen URLs besides the advertised ones, without wildcard or loopback addresses.
  public var listenURLs: [Located<String>] = []
  /// The name of the node that the member runs on.
  public var node: Located<String>?
  public var isLearner = false
  /// Whether the member has ever started. Only live output can show that it has not.
  public var isStarted = true
  /// The hexadecimal member ID, as `etcdctl member remove` takes it.
  public var id: String?
  public var domains: [FailureDomain] = []
  public var span: Span

  public init(span: Span) { self.span = span }
}

/// The completeness of a document's list of etcd members.
public enum MemberList: Sendable, Hashable {
  /// The listed members exist, and the document does not say whether there are more.
  case partial
  /// The document indicates that there may be more members.
  case open
  /// The list or count at this location is complete.
  case complete(Span)
  /// No members are listed, and each control-plane node runs one.
  case onEachNode

  /// The location of the complete list, if there is one.
  public var statedAt: Span? {
    if case .complete(let span) = self { span } else { nil }
  }
}

/// An additional etcd cluster for `--etcd-servers-overrides`.
public struct OverrideFact: Sendable {
  public var name: String
  public var resources: [Located<String>] = []
  public var topology: Located<EtcdCluster.Topology>?
  public var members: [MemberFact] = []
  public var memberList = MemberList.onEachNode
  public var span: Span

  public init(name: String, span: Span) {
    self.name = name
    self.span = span
  }
}

/// An additional input file that a haplan spec lists.
public struct SourceFact: Sendable {
  /// The path, relative to the spec's directory.
  public var path: Located<String>
  /// The machine that the file belongs to.
  public var node: Located<String>?

  public init(path: Located<String>, node: Located<String>?) {
    self.path = path
    self.node = node
  }
}

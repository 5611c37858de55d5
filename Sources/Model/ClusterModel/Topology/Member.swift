public import Syntax

/// A member of an etcd cluster. This is a class so that sharing it is cheap.
public final class Member: Sendable {
  public let name: String
  /// Whether the name comes from the input rather than being generated.
  public let isNameStated: Bool
  public let clientURLs: [Located<String>]
  public let peerURLs: [Located<String>]
  /// The client listen URLs besides the advertised ones.
  public let listenURLs: [Located<String>]
  /// The index of the node that the member runs on.
  public let node: Int?
  public let isLearner: Bool
  /// Whether the member has ever started. Live output can list a member that was only added.
  public let isStarted: Bool
  /// Whether etcd still counts the member, although its machine no longer exists.
  public let isMachineGone: Bool
  /// The hexadecimal member ID, if live output shows it.
  public let id: String?
  /// The member's own failure domains, in addition to those of its node.
  public let domains: [FailureDomain]
  public let span: Span
  /// The name of the node, if a file gives it.
  public let statedNode: Located<String>?
  /// Whether `clientURLs` is an endpoint that matched no member, and was paired with this one by
  /// position. The endpoint reaches some member, but not necessarily this one.
  public let hasGuessedURL: Bool
  /// Whether only a guess connects the member with `node`.
  public let hasGuessedNode: Bool

  public init(
    name: String, isNameStated: Bool, clientURLs: [Located<String>], peerURLs: [Located<String>],
    listenURLs: [Located<String>] = [], node: Int?, isLearner: Bool, isStarted: Bool = true,
    isMachineGone: Bool = false,
    id: String? = nil, domains: [FailureDomain], span: Span,
    statedNode: Located<String>? = nil, hasGuessedURL: Bool = false, hasGuessedNode: Bool = false
  ) {
    self.name = name
    self.isNameStated = isNameStated
    self.clientURLs = clientURLs
    self.peerURLs = peerURLs
    self.listenURLs = listenURLs
    self.node = node
    self.isLearner = isLearner
    self.isStarted = isStarted
    self.isMachineGone = isMachineGone
    self.id = id
    self.domains = domains
    self.span = span
    self.statedNode = statedNode
    self.hasGuessedURL = hasGuessedURL
    self.hasGuessedNode = hasGuessedNode
  }

  /// Returns whether the member serves clients on the URL's host, but only on other ports, such as
  /// 2379 when the URL has 2397.
  public func listensOnOtherPort(than url: EndpointURL) -> Bool {
    // A bare address says nothing about the port.
    let told = (clientURLs + listenURLs).filter { !EndpointURL.isBareHost($0.value) }
      .compactMap { EndpointURL.parse($0.value) }
    return HostTable(told.map(\.host)).contains(url.host)
      && !told.contains { $0.port == url.port }
  }

  /// Returns whether the member is named after a node.
  public func isNamed(after node: String) -> Bool { Self.nodeNames(of: name).contains(node) }

  /// Returns the node names that a member's name may come from. kubeadm uses the node name, and k3s
  /// and RKE2 append eight hex digits.
  public static func nodeNames(of name: String) -> [String] {
    let isMarked = name.split(separator: "-").last.map {
      $0.count == 8 && $0.allSatisfy(\.isHexDigit)
    }
    return isMarked == true ? [name, String(name.dropLast(9))] : [name]
  }

  /// Whether the member can vote. One that never started or is gone still counts toward quorum
  /// size.
  public var canVote: Bool { isStarted && !isMachineGone }
}

internal import Syntax

/// A map from old to new indices after some items were removed from a list.
public struct Renumbering: Sendable {
  private let newIndices: [Int?]

  public init(count: Int, without gone: Set<Int>) {
    var next = 0
    newIndices = (0..<count).map { index in
      guard !gone.contains(index) else { return nil }
      defer { next += 1 }
      return next
    }
  }

  /// Returns the new index, or `nil` if the item was removed or `old` is `nil`.
  public subscript(old: Int?) -> Int? {
    old.flatMap { newIndices.indices.contains($0) ? newIndices[$0] : nil }
  }
}

extension Node {
  /// Returns a copy in other failure domains. A node that moves to another machine loses its
  /// addresses.
  public func standing(in domains: [FailureDomain], keepsAddresses: Bool) -> Node {
    var other = self
    other.domains = domains
    if !keepsAddresses { (other.address, other.otherAddresses) = (nil, []) }
    return other
  }
}

extension Member {
  /// Returns a copy on another node or in other failure domains. A member that moves to another
  /// machine loses its URLs and ID.
  public func standing(
    on node: Int?, in domains: [FailureDomain], keepsAddresses: Bool = true
  ) -> Member {
    Member(
      name: name, isNameStated: isNameStated, clientURLs: keepsAddresses ? clientURLs : [],
      peerURLs: keepsAddresses ? peerURLs : [], listenURLs: keepsAddresses ? listenURLs : [],
      node: node, isLearner: isLearner, isStarted: isStarted, isMachineGone: isMachineGone,
      id: keepsAddresses ? id : nil, domains: domains, span: span, statedNode: statedNode,
      hasGuessedURL: keepsAddresses && hasGuessedURL,
      hasGuessedNode: keepsAddresses && hasGuessedNode)
  }

  /// Returns a copy with another learner status, or in other failure domains.
  public func with(isLearner: Bool? = nil, domains: [FailureDomain]? = nil) -> Member {
    Member(
      name: name, isNameStated: isNameStated, clientURLs: clientURLs,
      peerURLs: peerURLs, listenURLs: listenURLs, node: node,
      isLearner: isLearner ?? self.isLearner, isStarted: isStarted, isMachineGone: isMachineGone,
      id: id, domains: domains ?? self.domains, span: span, statedNode: statedNode,
      hasGuessedURL: hasGuessedURL, hasGuessedNode: hasGuessedNode)
  }
}

extension EtcdCluster {
  /// Returns a copy with other members.
  public func with(_ members: [Member]) -> EtcdCluster {
    EtcdCluster(
      name: name, topology: topology, members: members, membership: membership, anchor: anchor,
      resources: resources)
  }
}

extension EtcdServers {
  /// Returns a copy with other endpoints.
  public func with(_ endpoints: [EtcdEndpoint]) -> EtcdServers {
    EtcdServers(
      source: source, span: span, endpoints: endpoints,
      aliasDoubt: endpoints.contains { $0.doubt == .strayName } ? aliasDoubt : nil)
  }
}

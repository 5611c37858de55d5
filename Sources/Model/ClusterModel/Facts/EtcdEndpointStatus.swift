public import Syntax

/// One member's answer to `endpoint status`, or its success in `endpoint health`.
public struct EtcdEndpointStatus: Sendable {
  /// The endpoint that answered. In a cluster, this is the member's name if one matches.
  public var endpoint: Located<String>
  /// Whether the member is the leader.
  public let isRaftLeader: Bool
  /// Whether the member reports a leader, or has committed a proposal.
  public let hasLeader: Bool
  public let term: Int?
  /// The member's commit index.
  public let index: Int?
  public let isLearner: Bool
  /// The member's ID, which distinguishes two endpoints of one member from two members.
  public let id: String?
  public let clusterID: String?
  /// The member's applied Raft index.
  public let appliedIndex: Int?

  public init(
    endpoint: Located<String>, isRaftLeader: Bool = false, hasLeader: Bool, term: Int? = nil,
    index: Int? = nil, isLearner: Bool = false, id: String? = nil, clusterID: String? = nil,
    appliedIndex: Int? = nil
  ) {
    (self.endpoint, self.isRaftLeader, self.hasLeader) = (endpoint, isRaftLeader, hasLeader)
    (self.term, self.index, self.isLearner) = (term, index, isLearner)
    (self.id, self.clusterID, self.appliedIndex) = (id, clusterID, appliedIndex)
  }
}

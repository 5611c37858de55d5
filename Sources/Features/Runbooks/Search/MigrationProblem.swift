/// The etcd members and API servers before and after a migration.
package struct MigrationProblem: Sendable {
  /// The role of an etcd member.
  package enum Role: Sendable, Hashable {
    case voter, learner
  }

  /// A member before or after the migration, or both.
  package struct Member: Sendable {
    package let name: String
    /// The role before the migration, or `nil` for a new member.
    package let before: Role?
    /// The role after the migration, or `nil` for a removed member.
    package let after: Role?
    /// Whether the member is up. A dead member is removed first, and added again if it should stay.
    package var isAlive = true
    /// Groups of redundant domains, keyed by failure-domain type. The member fails if every domain
    /// in any one group fails.
    package var places: [String: [[String]]] = [:]
  }

  /// An API server before or after the migration, or both.
  package struct Server: Sendable {
    package let name: String
    /// The indices of the members that it lists before the migration, or `nil` for a new server.
    package let before: Set<Int>?
    /// The indices of the members that it lists afterward, or `nil` for a removed server.
    package let after: Set<Int>?
    /// The etcd member that the management tool adds and removes together with this server.
    package var companion: Int?
  }

  package let members: [Member]
  package let servers: [Server]

  /// The maximum number of members, and of API servers, across both sides: the width of a bit set.
  package static let maxElements = 32
}

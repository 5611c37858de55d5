/// A single change to the etcd members or API servers, which are identified by index. etcd allows
/// only one membership change at a time.
package enum MigrationMove: Sendable, Hashable {
  case addLearner(Int)
  case promote(Int)
  case removeMember(Int)
  /// Restarts an API server with its final `--etcd-servers`.
  case setServers(Int)
  case addServer(Int)
  case removeServer(Int)
  /// Adds a machine's API server and etcd member together, using the cluster's management tool.
  case joinMachine(Int)
  case leaveMachine(Int)
}

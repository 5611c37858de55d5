import ClusterModel
import Testing

struct QuorumTests {
  /// The table from "What is failure tolerance?" in the etcd FAQ, plus a row for 0 voting members.
  @Test(arguments: zip(0...9, [1, 1, 2, 2, 3, 3, 4, 4, 5, 5]))
  func `quorum sizes match the etcd FAQ`(voters: Int, quorum: Int) {
    #expect(EtcdCluster.quorum(of: voters) == quorum)
  }
}

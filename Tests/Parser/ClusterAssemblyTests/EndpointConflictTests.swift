import ClusterModel
import Testing

/// An endpoint without a port is the same as that endpoint with the API server's default port.
@Suite struct EndpointConflictTests {
  @Test(arguments: [
    ("10.0.0.9", "10.0.0.9:6443", 0), ("api.test:6443", "api.test", 0),
    ("10.0.0.9", "10.0.0.9:8443", 1), ("10.0.0.9", "10.0.0.8:6443", 1),
  ])
  func `only different endpoints conflict`(one: String, other: String, conflicts: Int) throws {
    let parts = try [one, other].enumerated().map {
      try FragmentLine("kubeadm endpoint \($1)", number: $0)
    }
    #expect(MergedCluster(parts).cluster.conflicts.count == conflicts)
  }
}

import CommandTestSupport
import TestSupport
import Testing

/// Growing a cluster is not a regression.
@Suite struct GrowthDiffTests {
  @Test(arguments: [(1, 0), (2, 1)])
  func `a single load balancer fails the diff only if there were two`(before: Int, status: Int32)
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("a.yaml", "masters: 1\netcd: stacked\nloadBalancers: \(before)\n")
    try directory.write("b.yaml", "masters: 3\netcd: stacked\nloadBalancers: 1\n")
    #expect(try Haplan.run(["diff", "a.yaml", "b.yaml"], cwd: directory.url).status == status)
  }
}

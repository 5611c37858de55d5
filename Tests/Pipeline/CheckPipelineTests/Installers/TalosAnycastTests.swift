import CheckPipeline
import ClusterModel
import Reports
import Rules
import Testing

/// An address that several Talos nodes have on purpose belongs to none of them.
@Suite struct TalosAnycastTests {
  private static let own = "{interface: eth0, addresses: [10.0.0.N/24]}"
  private static let dummy = "{interface: dummy0, dummy: true, addresses: [10.9.9.9/32]}"
  private static let second = "{interface: eth1, addresses: [10.9.9.9/24]}"

  /// Checks one config for each list of interfaces, in which `N` is the node's number.
  private static func check(_ interfaces: [String], hasHostnames: Bool = true) throws -> (
    cluster: Cluster, rules: [String]
  ) {
    let files = interfaces.enumerated().map { index, list in
      let text = """
        version: v1alpha1
        machine:
          type: controlplane
          network: {\(hasHostnames ? "hostname: cpN, " : "")interfaces: [\(list)]}
        cluster: {clusterName: shop, controlPlane: {endpoint: "https://10.9.9.9:6443"}}

        """
      return (
        "cp\(index + 1).yaml",
        text.replacing("N/", with: "\(index + 1)/").replacing("cpN", with: "cp\(index + 1)")
      )
    }
    let (_, reading, report) = try CheckedDirectory.check(files)
    return (
      try #require(reading.clusters.first),
      report.findings.filter { $0.severity > .note }.map(\.rule)
    )
  }

  @Test(
    arguments: [
      "\(own), \(dummy)", "\(dummy), \(own)", "{interface: eth0, dhcp: true}, \(dummy)",
      "\(own), {interface: lo, addresses: [10.9.9.9/32]}", "\(own), \(second)",
    ], [true, false])
  func `the endpoint is no node's own address`(_ interfaces: String, _ hasHostnames: Bool) throws {
    let (cluster, rules) = try Self.check(
      Array(repeating: interfaces, count: 3), hasHostnames: hasHostnames)
    #expect(cluster.controlPlaneNodes.count == 3 && cluster.endpointNode == nil)
    #expect(rules.isEmpty)
  }

  @Test func `two nodes are enough to share an address, but one is not`() throws {
    let both = "\(Self.own), \(Self.dummy)"
    #expect(try Self.check([both, both, Self.own]).cluster.endpointNode == nil)
    #expect(
      try Self.check([both, Self.own, Self.own]).rules.contains("control-plane-endpoint-is-a-node"))
  }

  @Test func `a copied address of a physical interface is still a mistake`() throws {
    let copied = Self.own.replacing("N", with: "1")
    #expect(try Self.check([copied, copied, Self.own]).rules.contains("duplicate-host-identity"))
  }
}

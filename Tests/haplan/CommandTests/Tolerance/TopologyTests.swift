import CommandTestSupport
import TestSupport
import Testing

/// The reported etcd topology follows from the known placement of its members.
@Suite struct TopologyTests {
  private func topology(_ directory: TemporaryDirectory) throws -> String? {
    let report = try Haplan.run(["check", "-o", "json", "."], cwd: directory.url).json()
    let cluster = (report["clusters"] as? [[String: Any]])?.first
    return (cluster?["etcd"] as? [String: Any])?["topology"] as? String
  }

  private static func member(_ number: Int) -> String {
    let cluster = (1...3).map { "e\($0)=https://10.40.0.\($0):2380" }.joined(separator: ",")
    return "[Service]\nExecStart=/usr/bin/etcd --name=e\(number) "
      + "--initial-advertise-peer-urls=https://10.40.0.\(number):2380 "
      + "--advertise-client-urls=https://10.40.0.\(number):2379 --initial-cluster=\(cluster)\n"
  }

  @Test func `the topology is unknown if only etcd's files are given`() throws {
    let directory = try TemporaryDirectory()
    for number in 1...3 { try directory.write("m\(number)/etcd.service", Self.member(number)) }
    #expect(try topology(directory) == "unknown")
    let server =
      "[Service]\nExecStart=/usr/bin/kube-apiserver --etcd-servers=https://10.40.0.1:2379\n"
    try directory.write("master/kube-apiserver.service", server)
    #expect(try topology(directory) == "external")
    try directory.write("m1/kube-apiserver.service", server)
    #expect(try topology(directory) == "mixed")
  }

  @Test func `members on control-plane nodes are stacked, whatever a document calls them`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "c", "controlPlane: {nodes: [m1, m2, m3]}",
        "etcd: {topology: external, members: [{node: m1}, {node: m2}, {node: m3}]}"))
    #expect(try topology(directory) == "stacked")
  }
}

import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// No default invents a fault for a machine that runs only some components.
@Suite struct UnevenNodeTests {
  private func tolerance(of service: Service, against failureClass: FailureClass, in item: LawCase)
    throws -> Int?
  {
    try Assessment(#require(item.cluster)).tolerance(of: service, against: failureClass)?
      .tolerance.proven
  }

  /// Returns four nodes, of which `d` has no etcd member.
  private func spec(controlPlane: String = "", lastNode: String = "") throws -> LawCase {
    try LawCase(
      "uneven",
      spec: """
        name: shop
        controlPlane:
          nodes: [{name: a}, {name: b}, {name: c}, {name: d, \(lastNode)}]
          \(controlPlane)
        etcd: {topology: stacked, members: [{node: a}, {node: b}, {node: c}]}
        loadBalancers: [{name: front, kind: cloud}]

        """)
  }

  @Test func `an API server without a local member is assumed to use all members`() throws {
    let item = try spec()
    #expect(try tolerance(of: .apiWrite, against: .apiServer, in: item) == 3)
    #expect(item.cluster?.datastoreAssumptions == [.noLocalEtcdMember(nodes: ["d"])])
  }

  @Test func `a stated local endpoint needs a member`() throws {
    let local = try spec(controlPlane: "etcdEndpoints: local")
    #expect(try tolerance(of: .apiWrite, against: .apiServer, in: local) == 2)

    let loopback = try spec(
      controlPlane: "apiServer: {flags: {etcd-servers: 'https://127.0.0.1:2379'}}")
    let errors = loopback.check.findings.filter { $0.severity == .error }
    #expect(errors.map(\.rule) == ["etcd-servers-localhost-no-member"])
  }

  @Test(arguments: [("", 3), ("scheduler: {connectsTo: local}", 2)])
  func `a scheduler without a local API server is assumed to use the endpoint`(
    setting: String, expected: Int
  ) throws {
    let item = try spec(controlPlane: setting, lastNode: "runs: [kube-scheduler]")
    #expect(try tolerance(of: .scheduling, against: .scheduler, in: item) == expected)

    let guesses = try #require(item.cluster).stated.guesses.map(\.value)
    #expect(guesses.contains(.noLocalAPIServer(nodes: ["d"])) == setting.isEmpty)

    let text = String(decoding: Converting(item.reading).yaml, as: UTF8.self)
    let converted = try LawCase("converted", spec: text)
    #expect(try tolerance(of: .scheduling, against: .scheduler, in: converted) == expected)
  }

  private static let endpoints = (1...3).map { "http://10.7.0.\($0):2379" }.joined(separator: ",")

  private func apiServer(on number: Int, _ flags: String...) -> (path: String, text: String) {
    let command = ["kube-apiserver", "--etcd-servers=\(Self.endpoints)"] + flags
    return ("m\(number)/kube-apiserver.yaml", SampleFile.manifest(command))
  }

  private func member(on number: Int) -> (path: String, text: String) {
    let peers = (1...3).map { "m\($0)=http://10.7.0.\($0):2380" }.joined(separator: ",")
    let command = [
      "etcd", "--name=m\(number)", "--initial-cluster=\(peers)",
      "--initial-advertise-peer-urls=http://10.7.0.\(number):2380",
      "--advertise-client-urls=http://10.7.0.\(number):2379",
    ]
    return ("m\(number)/etcd.yaml", SampleFile.manifest(command))
  }

  /// m3 has only etcd's manifest. It is a node whose other files are missing, unless the count rules that out.
  @Test(arguments: [2, 3])
  func `a stated count decides whether a machine runs only etcd`(count: Int) throws {
    let servers = [1, 2].map { apiServer(on: $0, "--advertise-address=10.7.0.\($0)") }
    let declaration = (
      ".haplan.yaml", "clusters: [{name: shop, paths: [.], control-planes: \(count)}]\n"
    )
    let item = try LawCase("witness", servers + [1, 2, 3].map(member) + [declaration])

    let cluster = try #require(item.cluster)
    #expect(cluster.controlPlaneNodes.count == count && cluster.etcd.voters.count == 3)
    #expect(cluster.conflicts.isEmpty)
  }

  @Test func `the bind address identifies a machine that advertises a shared address`() throws {
    let files = (1...3).map {
      apiServer(on: $0, "--advertise-address=10.7.0.9", "--bind-address=10.7.0.\($0)")
    }
    let cluster = try #require(LawCase("shared", files).cluster)
    #expect(cluster.nodes.map(\.address?.value) == ["10.7.0.1", "10.7.0.2", "10.7.0.3"])
    #expect(cluster.etcd.members.map(\.node) == [0, 1, 2])
  }

  @Test func `a machine keeps an advertised address of its own`() throws {
    let files = (1...3).map {
      apiServer(on: $0, "--advertise-address=10.7.0.\($0)", "--bind-address=10.8.0.\($0)")
    }
    let cluster = try #require(LawCase("own", files).cluster)
    #expect(cluster.nodes.map(\.address?.value) == ["10.7.0.1", "10.7.0.2", "10.7.0.3"])
  }
}

import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Runbooks
import Syntax
import Testing

/// A command acts only on the machine that the user named, and a guess that matters is stated.
@Suite struct GuessedIdentityTests {
  private static func spec(nodes: String, etcd: String, flags: String = "{}") -> String {
    "name: depot\ncontrolPlane:\n  nodes: [\(nodes)]\n  apiServer: {flags: \(flags)}\netcd: \(etcd)\n"
  }

  /// Returns the purpose of the repair, or the reason why `migrate --dead` refuses it.
  private func repair(of name: String, in input: LawCase) -> String? {
    var migrator = Migrator()
    migrator.dead = [name]
    do {
      return try migrator.repair((input.reading.clusters, input.reading.parts), recovers: false)
        .purpose
    } catch {
      return "\(error)"
    }
  }

  @Test(arguments: ["k2", "e2"])
  func `a member that only its position puts on a node is not removed`(name: String) throws {
    let guessed = Self.spec(nodes: "k1, k2, k3", etcd: "{topology: stacked, members: [e1, e2, e3]}")
    let refusal = try #require(repair(of: name, in: LawCase("guessed", spec: guessed)))
    #expect(refusal.contains("only a guess says which etcd member runs on k2"))

    let members = "[{name: e1, node: k1}, {name: e2, node: k2}, {name: e3, node: k3}]"
    let stated = Self.spec(nodes: "k1, k2, k3", etcd: "{topology: stacked, members: \(members)}")
    #expect(
      try repair(of: name, in: LawCase("stated", spec: stated))?.hasPrefix("remove k2 ") == true)
  }

  @Test func `convert does not state a guessed node as a fact`() throws {
    let guessed = Self.spec(nodes: "k1, k2, k3", etcd: "{topology: stacked, members: [e1, e2, e3]}")
    let converted = SpecBuilder(try #require(LawCase("guessed", spec: guessed).cluster)).yaml
    let refusal = try #require(repair(of: "k2", in: LawCase("converted", spec: converted)))
    #expect(refusal.contains("only a guess says which etcd member runs on k2"))
  }

  @Test func `a node's own name beats the name of a member elsewhere`() throws {
    let members = "[{name: k2, node: k1}, {name: k1, node: k2}, {name: k3, node: k3}]"
    let input = try LawCase(
      "swapped",
      spec: Self.spec(nodes: "k1, k2, k3", etcd: "{topology: stacked, members: \(members)}"))
    #expect(repair(of: "k2", in: input)?.hasPrefix("remove k2 ") == true)
  }

  @Test func `a number is not a position if the user's hosts are numbered`() throws {
    let hosts = (0...2).map { "https://etcd-\($0).east.example:2379" }.joined(separator: ",")
    let spec = Self.spec(
      nodes: "k1, k2", etcd: "{topology: external, count: 3}", flags: "{etcd-servers: \"\(hosts)\"}"
    )
    let cluster = try #require(try LawCase("numbered", spec: spec).cluster)
    #expect(cluster.etcd.members.map(\.name) == ["etcd-0", "etcd-1", "etcd-2"])
    #expect(MachineNames([cluster]).member("etcd-3") == nil)
  }

  @Test func `a pairing is stated only if another one would change the answer`() throws {
    func guesses(nodes: String) throws -> [Assumption] {
      let spec = Self.spec(nodes: nodes, etcd: "{topology: stacked, members: [e1, e2, e3]}")
      return try #require(try LawCase("paired", spec: spec).cluster).stated.guesses.map(\.value)
    }

    #expect(try guesses(nodes: "k1, k2, k3") == [])
    #expect(
      try guesses(nodes: "k1, k2, k3, k4") == [
        .membersOnNodes(["e1", "e2", "e3"], nodes: ["k1", "k2", "k3"])
      ])
  }

  @Test func `can-drain does not say yes if only a guess places the members`() throws {
    let nodes =
      "NAME STATUS ROLES AGE VERSION\n"
      + (1...3).map { "k\($0) Ready control-plane 9d v1.33.1\n" }.joined()
    let spec = Self.spec(nodes: "k1, k2, k3", etcd: "{topology: stacked, members: [e1, e2, e3]}")
    var options = Options()
    options.merges = true
    let input = try LawCase(
      "guessed", [("depot.yaml", spec), ("nodes.txt", nodes)], options: options)
    #expect(MachineNames(input.reading.clusters).guess(about: "k2") != nil)
    #expect(DrainQuestion(machines: ["k2"]).report(of: input.reading).status == .unknown)
  }

  @Test func `no fix makes a load balancer its own backend`() throws {
    let kubeadm = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: 10.3.0.9}
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: 10.3.0.9:6443

      """
    let servers = (1...2).map { "  server k\($0) 10.3.0.\($0):6443 check\n" }.joined()
    let haproxy = "listen api\n  mode tcp\n  bind *:6443\n\(servers)"
    let input = try LawCase("loop", [("kubeadm.yaml", kubeadm), ("proxy/haproxy.cfg", haproxy)])
    let missing = input.check.findings.filter { $0.rule == "lb-backend-missing" }
    #expect(missing.map(\.fixes.count) == [0])
  }
}

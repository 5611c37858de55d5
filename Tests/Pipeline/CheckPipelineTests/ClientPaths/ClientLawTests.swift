import ClusterModel
import FaultTolerance
import Reports
import Rules
import TestSupport
import Testing

/// The laws for clients with their own address. The truth comes from the generated addresses.
@Suite struct ClientLawTests {
  /// A cluster behind a VIP, with Cilium and a kubeconfig that each use random addresses.
  private struct Design {
    let machines: [String]
    /// The machines whose own addresses each client has; empty if it uses the VIP.
    let clients: [String: Set<String>]
    let input: LawCase

    init(seed: UInt64) throws {
      var random = SeededRandom(seed)
      let nodes = (1...random.pick([3, 5])).map { "m\($0)" }
      let machines = nodes + ["lb1", "lb2"]
      func address(_ name: String) -> String {
        "10.0.0.\((machines.firstIndex(of: name) ?? 98) + 1)"
      }
      let cilium = random.pick(machines + ["vip"])
      let contexts = (0..<random.number(1...2)).map { _ in random.pick(machines + ["vip"]) }
      self.machines = machines
      clients = ["cilium": [cilium], "kubeconfig admin.conf": contexts].mapValues {
        $0.contains("vip") ? [] : Set($0)
      }
      func list(_ names: [String], _ keys: String = "") -> String {
        names.map { "{name: \($0), address: \(address($0))\(keys)}" }.joined(separator: ", ")
      }
      let spec = """
        apiVersion: haplan.dev/v1alpha1
        kind: Cluster
        spec:
          controlPlane: {endpoint: "10.0.0.99:6443", nodes: [\(list(nodes))]}
          etcd: stacked
          loadBalancers: [\(list(["lb1", "lb2"], ", kind: haproxy, vip: 10.0.0.99"))]

        """
      let servers = contexts.map { "  - cluster: {server: \"https://\(address($0)):6443\"}\n" }
      input = try LawCase(
        "seed \(seed)",
        [
          ("cluster.yaml", spec), ("values.yaml", "k8sServiceHost: \(address(cilium))\n"),
          ("admin.conf", "apiVersion: v1\nkind: Config\nclusters:\n\(servers.joined())"),
        ])
    }
  }

  @Test(arguments: (0..<24 as Range<UInt64>).sampled(every: 7).sliced)
  func `the rule and the scenarios name the same clients`(seed: UInt64) throws {
    let design = try Design(seed: seed)
    let assessment = Assessment(try #require(design.input.cluster, design.input.comment))
    #expect(assessment.verdict == "survives the loss of any 1 machine", design.input.comment)
    let elements = assessment.elements(of: .machine)
    #expect(Set(elements.map(\.name)) == Set(design.machines))
    let findings = design.input.check.findings.filter { $0.rule == "client-on-one-api-server" }
    for first in elements {
      let alone = assessment.clientsCutOff(afterFailing: [first]).map(\.name)
      let reported = findings.filter { $0.message.contains("only through \(first.name),") }
      #expect(alone.count == reported.count, design.input.comment)
      for second in elements where assessment.afterFailing([first, second])[.apiWrite] == .works {
        let lost: Set<String> = [first.name, second.name]
        let expected = design.clients.filter { !$1.isEmpty && $1.isSubset(of: lost) }.keys
        let found = assessment.clientsCutOff(afterFailing: [first, second]).map(\.name)
        #expect(Set(found) == Set(expected), design.input.comment)
      }
    }
  }
}

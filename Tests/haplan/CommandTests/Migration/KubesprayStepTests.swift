import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The steps for kubespray meet the conditions of its playbooks.
@Suite struct KubesprayStepTests {
  private static func inventory(_ numbers: [Int], workers: [Int] = [9], etcd: String = "host")
    -> String
  {
    func hosts(_ numbers: [Int]) -> String {
      numbers.map { "n\($0) ansible_host=192.0.2.\($0) ip=10.3.0.\($0)\n" }.joined()
    }
    return "[kube_control_plane]\n\(hosts(numbers))[etcd:children]\nkube_control_plane\n"
      + "[kube_node]\n\(hosts(workers))[all:vars]\netcd_deployment_type=\(etcd)\n"
  }

  private func steps(_ arguments: [String], from: String, to: String? = nil) throws -> String {
    var files = ["from/hosts.ini": from]
    files["to/hosts.ini"] = to
    return try ManagingToolLawTests.run(["migrate", "from", "-o", "markdown"] + arguments, files)
      .output
  }

  private func removals(in text: String) -> [String] {
    text.matches(of: /ansible-playbook [^\n]*remove-node.yml[^\n]*/).map { String($0.0) }
  }

  @Test func `every removal passes with an even number of etcd hosts`() throws {
    let runs = removals(
      in: try steps(["to"], from: Self.inventory([1, 2, 3]), to: Self.inventory([1, 2, 4])))
    #expect(
      runs.count == 2 && runs.allSatisfy { $0.contains("ignore_assert_errors=yes") }, "\(runs)")
    #expect(!runs.contains { $0.contains("reset_nodes") })
  }

  @Test func `a dead host is removed by its address, and does not count as serving`() throws {
    let text = try steps(["--dead", "n2"], from: Self.inventory([1, 2, 3]))
    #expect(removals(in: text).first?.contains("-e main_access_ip=10.3.0.2") == true)
    #expect(
      !text.contains("serving API servers: 3, then 2")
        && text.contains("serving API servers: 2, then 3"))
  }

  @Test func `ssh connects to ansible_host`() throws {
    let text = try steps(["--dead", "n2"], from: Self.inventory([1, 2, 3]))
    #expect(text.contains("ssh 192.0.2.1 ") && text.contains("ssh-keygen -R 192.0.2.2"))
    #expect(!text.contains(/(ssh|for host in) 10\./))
  }

  @Test(arguments: ["host", "kubeadm"])
  func `only kubespray's own etcd is listed in full by each API server`(etcd: String) throws {
    let text = try steps(["--dead", "n2"], from: Self.inventory([1, 2, 3], etcd: etcd))
    for phrase in ["upgrade-cluster.yml", "each line lists exactly", "from --etcd-servers in"] {
      #expect(text.contains(phrase) == (etcd == "host"), "\(phrase)")
    }
  }

  @Test func `a worker is removed before it joins the control plane`() throws {
    let text = try steps(
      ["to"], from: Self.inventory([1, 2, 3], workers: [4, 5, 9]),
      to: Self.inventory([1, 2, 3, 4, 5]))
    let removal = try #require(text.firstRange(of: "remove-node.yml -e node=n4 "))
    #expect(
      !text[..<removal.lowerBound].contains("cluster.yml") && !text.contains("create a new machine")
    )
  }

  @Test(arguments: [("n1", false), ("n2", false), ("n3", true)])
  func `a recovery runs the playbook only if the survivor is the first host`(
    first: String, passes: Bool
  ) throws {
    let text = try steps(
      ["--dead", "n1,n2", "--recover"], from: Self.inventory([1, 2, 3], etcd: "kubeadm"))
    let step = try #require(text.components(separatedBy: "```").first { $0.contains("facts.yml") })
    let standIns = "INVENTORY=.; ansible() { printf 'hosts:\\n \(first)\\n'; }\n"
    let script = step.dropFirst("sh".count).replacing("ansible-playbook", with: "echo")
    #expect(try Haplan.shell(standIns + script, []).stdout.contains("cluster.yml") == passes)
  }
}

import CommandTestSupport
import TestSupport
import Testing

/// The notes and `Unknown` lines for facts that a verdict does not show.
@Suite struct UnevaluatedInputTests {
  /// Returns the output of `check` for the files, on one line.
  private func check(_ files: [String: String]) throws -> String {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text + "\n") }
    let output = try Haplan.run(["check", "."], cwd: directory.url).stdout
    return output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test func `a placement that is not evaluated is named, with Terraform's command`() throws {
    let output = try check([
      "main.tf": """
      resource "proxmox_virtual_environment_vm" "k8s_control_plane" {
        count     = 3
        name      = "cp-${count.index}"
        node_name = data.proxmox_virtual_environment_nodes.all.names[count.index % 2]
      }
      """
    ])
    #expect(output.contains("`node_name` is not evaluated (main.tf:4)"))
    #expect(output.contains("terraform show -json haplan.tfplan | haplan check -"))
  }

  @Test func `the heading of a page's only list of servers is not a failure domain`() throws {
    let rows = (1...3).map { "| n\($0) | control plane, etcd | 10.3.0.\($0) |\n" }.joined()
    let page =
      "# The server room\n\n| Name | Role | IP |\n|---|---|---|\n\(rows)\n"
      + "## People\n\n| Name | Role |\n|---|---|\n| team-a | on call |"
    let output = try check(["servers.md": page])
    #expect(
      output.contains("any 1 machine") && !output.contains("room") && !output.contains("team-a"))
  }

  @Test func `counted load balancers are placed by their number in each zone`() throws {
    let spec =
      "name: oak\ncontrolPlane: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\nloadBalancers: {count: 2, vip: 10.3.0.9}"
    let form = try #require(try check(["oak.yaml": spec]).firstMatch(of: /as in `(zones: [^`]+)`/))
      .1
    #expect(
      try check(["oak.yaml": spec.replacing("count: 2", with: form)]).contains("or any 1 zone"))
  }

  @Test(arguments: [("nodes.csv", ","), ("nodes.md", " | ")])
  func `--add-ignore leaves a table as it is`(name: String, separator: String) throws {
    let rows = [
      ["Name", "Role"], ["n1", "control plane + etcd"], ["n2", "control plane + etcd"],
    ]
    let edge = separator == "," ? "" : "|"
    let text = rows.map { edge + $0.joined(separator: separator) + edge + "\n" }.joined()
    let directory = try TemporaryDirectory()
    try directory.write(name, text)
    let result = try Haplan.run(["check", "--add-ignore", name], cwd: directory.url)
    #expect(try directory.read(name) == text && result.stderr.contains("--write-baseline"))
  }

  @Test func `a learner beside the only voting member is named`() throws {
    let directory = try TemporaryDirectory(files: [
      "members.txt": """
      1a2b3c4d5e6f7a81, started, oak-a, https://10.3.0.1:2380, https://10.3.0.1:2379, false
      2a2b3c4d5e6f7a82, started, oak-b, https://10.3.0.2:2380, https://10.3.0.2:2379, true

      """
    ])
    let output = try directory.haplan("check members.txt").stdout
    #expect(output.contains("oak-b is still a learner"))
    #expect(output.contains("etcdctl member promote 2a2b3c4d5e6f7a82"))
  }

  @Test func `kube-vip does not forward its port to the port that the API server binds`() throws {
    let output = try check([
      "kubeadm.yaml": """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: 10.3.0.1, bindPort: 6443}
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: 10.3.0.100:9443
      """,
      "kube-vip.yaml": """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip, namespace: kube-system}
      spec:
        hostNetwork: true
        containers:
        - name: kube-vip
          image: ghcr.io/kube-vip/kube-vip:v0.8.9
          args: [manager]
          env:
          - {name: vip_arp, value: "true"}
          - {name: port, value: "9443"}
          - {name: cp_enable, value: "true"}
          - {name: address, value: 10.3.0.100}
      """,
    ])
    #expect(output.contains("port 9443 of the VIP, which leads to API servers on port 6443"))
  }
}

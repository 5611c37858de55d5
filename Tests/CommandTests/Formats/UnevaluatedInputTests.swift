import CommandTestSupport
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
    #expect(output.contains("terraform show -json | haplan check -"))
  }

  @Test func `a learner beside the only voting member is named`() throws {
    let output = try check([
      "members.txt": """
      1a2b3c4d5e6f7a81, started, oak-a, https://10.3.0.1:2380, https://10.3.0.1:2379, false
      2a2b3c4d5e6f7a82, started, oak-b, https://10.3.0.2:2380, https://10.3.0.2:2379, true
      """
    ])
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

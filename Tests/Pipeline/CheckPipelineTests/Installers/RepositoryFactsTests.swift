import CheckPipeline
import ClusterModel
import Reports
import Rules
import Syntax
import Testing

/// Facts that a repository states in a second file, a later command or another spelling.
@Suite struct RepositoryFactsTests {
  private func cluster(_ files: [(String, String)]) throws -> Cluster {
    let (_, reading, _) = try CheckedDirectory.check(files)
    #expect(reading.describedClusters.count == 1)
    return try #require(reading.describedClusters.first)
  }

  @Test func `Cluster API objects may be in one file or in several`() throws {
    let objects = [
      (
        "", "Cluster",
        "spec: {controlPlaneRef: {kind: KubeadmControlPlane, name: yew}, infrastructureRef: {kind: AWSCluster, name: yew}}"
      ),
      (
        "controlplane.", "KubeadmControlPlane",
        "spec: {replicas: 3, version: v1.33.2, kubeadmConfigSpec: {}}"
      ),
      (
        "infrastructure.", "AWSCluster",
        "spec: {region: us-east-2}\nstatus: {failureDomains: {a: {controlPlane: true}, b: {controlPlane: true}}}"
      ),
    ].map {
      (
        "\($1).yaml",
        "apiVersion: \($0)cluster.x-k8s.io/v1beta1\nkind: \($1)\nmetadata: {name: yew}\n\($2)\n"
      )
    }
    let results = try [objects, [("all.yaml", objects.map(\.1).joined(separator: "---\n"))]].map {
      files in
      let (_, _, report) = try CheckedDirectory.check(files)
      return report.clusters.map(\.summary.headline) + report.findings.map(\.rule).sorted()
    }
    #expect(results[0] == results[1])
    #expect(try cluster(objects).balancers.map(\.kind) == [.cloud])
  }

  @Test func `oVirt's API address is a VIP on every node`() throws {
    let config = """
      apiVersion: v1
      baseDomain: yew.lan
      metadata: {name: yew}
      controlPlane: {name: master, replicas: 3}
      platform: {ovirt: {api_vip: 10.6.0.9}}

      """
    let vips = try cluster([("install-config.yaml", config)]).balancers.compactMap(\.vip?.value)
    #expect(vips == Array(repeating: "10.6.0.9", count: 3))
  }

  @Test func `an inventory of the hosts in a k0sctl config is the same cluster`() throws {
    let config = """
      apiVersion: k0sctl.k0sproject.io/v1beta1
      kind: Cluster
      metadata: {name: yew}
      spec:
        hosts:

      """ + (1...3).map { "    - {role: controller, ssh: {address: yew\($0)}}\n" }.joined()
    let inventory = "[masters]\nyew1\nyew2\nyew3\n[workers]\nyew4\n"
    #expect(
      try cluster([("k0s/k0sctl.yaml", config), ("ansible/hosts.ini", inventory)]).etcd.voters.count
        == 3)
  }

  @Test(arguments: [false, true])
  func `a description may share a file with an installer's objects`(isFirst: Bool) throws {
    let kubeadm =
      "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nclusterName: ash\n"
    let description = "name: yew\nmasters: 2\netcd: stacked\n"
    let text = (isFirst ? [description, kubeadm] : [kubeadm, description]).joined(
      separator: "---\n")
    let (_, _, report) = try CheckedDirectory.check([("all.yaml", text)])
    #expect(report.clusters.map(\.name).sorted() == ["ash", "yew"])
    #expect(report.findings.contains { $0.rule == "etcd-two-members" })
  }

  @Test func `the Talos provider gives the endpoint`() throws {
    let text = """
      locals {
        control_plane_ips = ["10.3.0.1", "10.3.0.2", "10.3.0.3"]
      }
      data "talos_machine_configuration" "node" {
        cluster_endpoint = "https://${local.control_plane_ips[1]}:6443"
      }

      """
    #expect(try cluster([("talos.tf", text)]).endpoint?.value == "10.3.0.2:6443")
  }

  @Test func `flags may precede the name of a Talos cluster`() throws {
    let script = "talosctl gen config --with-secrets s.yaml --force yew https://10.3.0.9:6443\n"
    #expect(try cluster([("up.sh", script)]).name == "yew")
  }

  @Test func `sealos adds nodes to the cluster that it created`() throws {
    let script = "sealos run image --masters 10.3.0.1\nsealos add --masters 10.3.0.2,10.3.0.3\n"
    #expect(try cluster([("up.sh", script)]).controlPlaneNodes.count == 3)
  }

  @Test func `a top-level control-plane group may have a prefix`() throws {
    let text = "yew_controlplane:\n  hosts:\n    yew[1:5]:\n"
    #expect(try cluster([("hosts.yaml", text)]).controlPlaneNodes.count == 5)
  }

  @Test(arguments: [("k8s-api.yew.lan", true), ("first.yew.lan", false)])
  func `every server needs a shared name in tls-san`(name: String, isShared: Bool) throws {
    let files = (1...3).map { number in
      let line = number == 1 ? "tls-san: [\(name)]" : "server: https://\(name):9345"
      return (
        "s\(number)/etc/rancher/rke2/config.yaml",
        "\(line)\nnode-ip: 10.3.0.\(number)\ncni: canal\n"
      )
    }
    let (_, _, report) = try CheckedDirectory.check(files)
    #expect(report.findings.contains { $0.rule == "endpoint-not-in-tls-san" } == isShared)
  }
}

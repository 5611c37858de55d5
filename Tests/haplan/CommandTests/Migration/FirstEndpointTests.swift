import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `bin/rehearse kubeadm-grow` runs this runbook on a real cluster.
@Suite struct FirstEndpointTests {
  @Test func `migrate prints the command that grows a single kubeadm node`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "kubeadm.yaml",
      """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: 10.3.0.1}
      nodeRegistration: {name: m1}
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration

      """)
    let input = ["kubeadm.yaml", "--survive", "1 machine"]
    let refused = try Haplan.run(["migrate"] + input, cwd: directory.url)
    #expect(refused.status == 2)
    #expect(
      refused.stderr.contains(
        "`haplan migrate --control-planes 1 kubeadm.yaml --survive '1 machine'`"))
    let result = try Haplan.run(["migrate", "--control-planes", "1"] + input, cwd: directory.url)
    #expect(result.status == 0 && result.stdout.contains("to 3 voting members"), "\(result)")
  }

  @Test(arguments: ["", "endpoint: 10.3.0.1:6443\n"])
  func `every client gets the shared endpoint before the first join`(endpoint: String) throws {
    func cluster(nodes: Int) -> String {
      "name: fir\nmanagedBy: kubeadm\netcd: stacked\nmasters:\n"
        + (1...nodes).map { "  - {name: m\($0), ip: 10.3.0.\($0)}\n" }.joined()
    }
    let directory = try TemporaryDirectory()
    try directory.write("one.yaml", cluster(nodes: 1) + endpoint)
    try directory.write(
      "three.yaml",
      cluster(nodes: 3)
        + "endpoint: 10.3.0.9:6443\nlb: {type: haproxy, hosts: [p1, p2], vip: 10.3.0.9}\n")
    let result = try Haplan.run(
      ["migrate", "one.yaml", "three.yaml", "-o", "markdown"], cwd: directory.url)
    #expect(result.status == 0, "\(result.stderr)")
    let join = try #require(result.stdout.range(of: "--print-join-command"))
    let before = result.stdout[..<join.lowerBound]
    let parts = [
      "certs apiserver", "kubeadm-config", "cluster-info", "kube-proxy", "kubelet.conf",
      "admin.conf",
    ]
    #expect(parts.filter { !before.contains($0) } == [])
  }
}

import ClusterAssembly
import ClusterModel
import FaultTolerance
import FormatRegistry
import FormatSupport
import Syntax
import Testing

/// Tests the etcd members and dependencies that are derived from config files.
@Suite struct ConfiguredDependencyTests {
  /// Merges the documents into one cluster and assesses it.
  private func assessment(_ texts: String...) -> Assessment {
    let files = texts.enumerated().map { number, text in
      SourceFile(id: FileID(UInt32(number)), path: "\(number).yaml", text: text)
    }
    let parts = files.flatMap { Formats.read(FormatInput($0)).parts }
    return Assessment(Cluster(merging: parts, name: "test") { files[Int($0.rawValue)] })
  }

  private static let nodes =
    "apiVersion: v1\nkind: List\nitems:\n"
    + (1...3).map { number in
      "- {apiVersion: v1, kind: Node, metadata: {name: m\(number), "
        + "labels: {node-role.kubernetes.io/control-plane: \"\"}}, "
        + "status: {addresses: [{type: InternalIP, address: 10.0.0.\(number)}]}}\n"
    }.joined()

  /// Unlike a command line, a spec is not exhaustive: a flag that it omits may still be set.
  @Test func `a spec that sets one flag leaves the others unknown`() {
    let spec = """
      controlPlane: {count: 3, apiServer: {flags: {profiling: "false"}}}
      etcd: stacked
      """
    #expect(Assessment(cluster(spec)).singlePointsOfFailure(of: .apiWrite).known == [])
  }

  /// cmd/kubeadm/app/phases/controlplane/manifests.go, getAPIServerCommand.
  @Test func `every kubeadm API server lists the URLs that etcd advertises`() {
    func kubeadm(_ arguments: String) -> String {
      "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n"
        + "controlPlaneEndpoint: api.lab:6443\netcd: {local: {extraArgs: {\(arguments)}}}\n"
    }
    let open = assessment(kubeadm("quota-backend-bytes: \"1\""), Self.nodes)
    #expect(open.singlePointsOfFailure(of: .apiWrite).known?.isEmpty == true)
    let one = assessment(kubeadm("advertise-client-urls: \"https://10.0.0.1:2379\""), Self.nodes)
    #expect(one.singlePointsOfFailure(of: .apiWrite).known?.isEmpty == false)
  }

  @Test func `kubeadm's etcd settings override the sealos defaults`() throws {
    let sealos = """
      apiVersion: apps.sealos.io/v1beta1
      kind: Cluster
      metadata: {name: default}
      spec: {hosts: [{ips: ["10.0.0.1:22", "10.0.0.2:22", "10.0.0.3:22"], roles: [master]}]}
      ---
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      etcd: {external: {endpoints: ["https://10.0.0.9:2379"]}}
      """
    let quorum = assessment(sealos).tolerance(of: .etcdQuorum, against: "etcd-member")
    #expect(quorum?.total == 1)
    #expect(quorum?.figures?.guaranteed == 0)
  }

  @Test func `failure-domain types are case-insensitive`() {
    let spec = """
      controlPlane: {zones: {a: 1, b: 1, c: 1}}
      etcd: stacked
      requirements: {survive: [1 Zone, {NODE: 1}]}
      """
    let failures = cluster(spec).stated.requirements?.survive.flatMap(\.failures) ?? []
    #expect(failures.map(\.className) == ["zone", "node"])
  }
}

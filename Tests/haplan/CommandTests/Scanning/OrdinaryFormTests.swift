import CommandTestSupport
import TestSupport
import Testing

/// Rules reach the ordinary ways to write a setting.
@Suite struct OrdinaryFormTests {
  private func findings(_ files: [String: String]) throws -> String {
    try TemporaryDirectory(files: files).haplan("check -o concise .").stdout
  }

  @Test(arguments: [("", true), ("ETCD_INITIAL_CLUSTER_STATE=existing\n", false)])
  func `an omitted state is new in an environment file`(state: String, isReported: Bool) throws {
    var files: [String: String] = [:]
    for number in 1...3 {
      let list = (1...(number == 2 ? 2 : 3)).map { "e\($0)=http://10.1.0.\($0):2380" }.joined(
        separator: ",")
      files["e\(number)/etcd.env"] =
        "ETCD_NAME=e\(number)\nETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.1.0.\(number):2380\nETCD_INITIAL_CLUSTER=\(list)\n\(state)"
    }
    #expect(try findings(files).contains("error[etcd-initial-cluster-mismatch]") == isReported)
  }

  /// A certificate for api.example alone.
  private static let certificate = """
    -----BEGIN CERTIFICATE-----
    MIH5MIGsoAMCAQICFCicVJi0T6b/chgjMHcHB62QZfBNMAUGAytlcDAOMQwwCgYD
    VQQDDANhcGkwIBcNMjYxMjI1MjEwNjU1WhgPMjEwMDExMjcyMTA2NTVaMA4xDDAK
    BgNVBAMMA2FwaTAqMAUGAytlcAMhAKcqxElXTjYKf1MkVdJqVOtaD4hB4vx8ALBd
    I0AsAq9IoxowGDAWBgNVHREEDzANggthcGkuZXhhbXBsZTAFBgMrZXADQQAXlbeg
    DI9knsFnh4Y8jmEVA+Ovy1btIO4A8rFxC+KTZztwa8bsRjh+gYjGHfb/Fh0shk8q
    mYR9ZIP01Zc7nNEA
    -----END CERTIFICATE-----

    """

  @Test(arguments: [
    ("server: \"https://10.1.0.9:6443\"", true), ("server: \"https://api.example:6443\"", false),
    ("server: \"https://10.1.0.9:6443\", tls-server-name: api.example", false),
    ("server: \"https://127.0.0.1:6443\"", false),
  ])
  func `the certificate must be valid for the address in the kubeconfigs`(
    cluster: String, isReported: Bool
  ) throws {
    var files = ["cluster.yaml": "name: lab\ncontrolPlane: {nodes: [m1, m2, m3]}\netcd: stacked\n"]
    for node in ["m1", "m2", "m3"] {
      files["\(node)/api.crt"] = Self.certificate
      files["\(node)/kube-apiserver.service"] =
        "[Service]\nExecStart=/usr/bin/kube-apiserver --etcd-servers=http://127.0.0.1:2379 "
        + "--tls-private-key-file=/etc/pki/api.key --tls-cert-file=/etc/pki/api.crt\n"
      files["\(node)/kubelet.conf"] =
        "apiVersion: v1\nkind: Config\nclusters: [{name: lab, cluster: {\(cluster)}}]\n"
    }
    let text = try findings(files)
    #expect(text.contains("certificate-lacks-endpoint") == isReported, "\(text)")
  }

  @Test(arguments: [
    ("{}", true), ("{api: {externalAddress: api.example}}", false),
    ("{network: {nodeLocalLoadBalancing: {enabled: true}}}", false),
  ])
  func `k0s gets its advice without a separate worker`(spec: String, isReported: Bool) throws {
    let hosts = (1...3).map { "{role: controller+worker, ssh: {address: 10.1.0.\($0)}}" }.joined(
      separator: ", ")
    let config =
      "apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\nspec:\n  hosts: [\(hosts)]\n  k0s: {config: {spec: \(spec)}}\n"
    #expect(
      try findings(["k0sctl.yaml": config]).contains("note[workers-on-one-api-server]")
        == isReported)
  }

  @Test(arguments: [
    ("1.36.1", "v1beta4", false), ("1.36.1", "v1beta3", true), ("1.35.1", "v1beta4", true),
    ("1.35.1", "v1beta3", false),
    ("1.22.0", "v1beta2", false),
  ])
  func `kind applies only a patch of the version that it generates`(
    release: String, version: String, isSkipped: Bool
  ) throws {
    let config = """
      kind: Cluster
      apiVersion: kind.x-k8s.io/v1alpha4
      nodes: [{role: control-plane, image: "kindest/node:v\(release)"}]
      kubeadmConfigPatches:
        - |
          apiVersion: kubeadm.k8s.io/\(version)
          kind: ClusterConfiguration

      """
    #expect(try findings(["kind.yaml": config]).contains("kind skips this patch") == isSkipped)
  }

  @Test func `a repeated Ansible key counts with its last value`() throws {
    let text = try findings([
      "hosts.ini":
        "[kube_control_plane]\nm1\nm2\nm3\n[etcd:children]\nkube_control_plane\n[kube_node]\nw1\n",
      "group_vars/all.yml":
        "kube_kubeadm_controller_extra_args:\n  leader-elect-lease-duration: 11s\n  leader-elect-lease-duration: 120s\n",
    ])
    #expect(text.contains("15s and 120s") && !text.contains("11s"), "\(text)")
  }
}

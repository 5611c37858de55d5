internal import ClusterModel
internal import Reporting
internal import Syntax

/// Generates a kubeadm config for each control-plane node; the first one initializes the cluster.
/// kubeadm manages only fully stacked etcd, so in any other topology all members run under systemd
/// and are external to kubeadm.
struct KubeadmArtifacts {
  let cluster: EmittedCluster
  private let version: String
  private let usesArgumentList: Bool

  /// Selects v1beta4 for 1.31 and later, or v1beta3 for 1.22 and later
  /// (cmd/kubeadm/app/apis/kubeadm).
  init(_ cluster: EmittedCluster) throws(Refusal) {
    self.cluster = cluster
    guard let version = KubernetesVersion.parse(cluster.version) else {
      throw Refusal("`\(cluster.version)` is not a Kubernetes version, such as v1.36.5")
    }
    guard version >= KubernetesVersion(major: 1, minor: 22, patch: nil) else {
      throw Refusal(
        "kubeadm configs can be generated only for Kubernetes 1.22 or later, not \(cluster.version)"
      )
    }
    usesArgumentList = version >= KubernetesVersion(major: 1, minor: 31, patch: nil)
    self.version = "kubeadm.k8s.io/\(usesArgumentList ? "v1beta4" : "v1beta3")"
  }

  var files: [Artifact] {
    guard let first = cluster.controlPlaneNodes.first else { return [] }
    return [initConfig(first)] + cluster.controlPlaneNodes.dropFirst().map(joinConfig)
      + (cluster.isStacked ? [] : cluster.memberUnits)
  }

  private func documentHeader(_ kind: String) -> [String] {
    ["apiVersion: \(version)", "kind: \(kind)"]
  }

  private func localEndpoint(_ node: EmittedCluster.Machine, indent: String) -> [String] {
    [
      "localAPIEndpoint:",
      "  advertiseAddress: \(YAMLText.scalar(node.address.text))"
        + EmittedAddress.mark(node.address),
      "  bindPort: \(StandardPort.apiServer)",
    ].map { indent + $0 }
  }

  // MARK: The first node

  private func initConfig(_ node: EmittedCluster.Machine) -> Artifact {
    let title = "# \(node.name), \(cluster.place(of: node))"
    return Artifact(
      on: node, "kubeadm.yaml",
      ["\(title): kubeadm init --config kubeadm.yaml --upload-certs"]
        + documentHeader("InitConfiguration") + [
          "nodeRegistration:", "  name: \(YAMLText.scalar(node.name))",
        ]
        + localEndpoint(node, indent: "") + ["---"] + documentHeader("ClusterConfiguration")
        + body)
  }

  private var body: [String] {
    let endpoint = cluster.endpoint
    var lines = [
      "clusterName: \(YAMLText.scalar(cluster.request.name))",
      "kubernetesVersion: \(YAMLText.scalar(cluster.version))",
      "controlPlaneEndpoint: \(YAMLText.scalar(endpoint.text))\(endpoint.mark)",
      "certificatesDir: /etc/kubernetes/pki",
    ]
    let servers = serverArguments
    if !servers.isEmpty { lines += ["apiServer:"] + servers }
    lines += ["controllerManager:"]
    lines += arguments(cluster.request.timings(of: .controllerManager), indent: "  ")
    lines += ["scheduler:"] + arguments(cluster.request.timings(of: .scheduler), indent: "  ")
    return lines + ["etcd:"] + (cluster.isStacked ? localEtcd : externalEtcd)
  }

  private var localEtcd: [String] {
    ["  local:", "    dataDir: /var/lib/etcd"]
      + arguments(cluster.request.timings(of: .etcd), indent: "    ")
  }

  /// By default kubeadm lists only the local etcd member, so listing all of them takes an argument.
  private var serverArguments: [String] {
    guard cluster.isStacked, cluster.policy == .all, let first = cluster.controlPlaneNodes.first
    else {
      return []
    }
    let servers = cluster.etcdServers(of: first)
    return arguments(
      [("etcd-servers", servers.urls.joined(separator: ","))], servers.addresses, indent: "  ")
  }

  private var externalEtcd: [String] {
    guard let first = cluster.controlPlaneNodes.first else { return [] }
    let servers = cluster.etcdServers(of: first)
    let marks = servers.addresses.map { EmittedAddress.mark($0) } + [""]
    let entries = zip(servers.urls, marks).map { "      - \($0)\($1)" }
    let directory = "/etc/kubernetes/pki"
    return ["  external:", "    endpoints:"] + entries + [
      "    caFile: \(directory)/etcd/ca.crt",
      "    certFile: \(directory)/apiserver-etcd-client.crt",
      "    keyFile: \(directory)/apiserver-etcd-client.key",
    ]
  }

  /// Returns `extraArgs`, which is a list in v1beta4 and a mapping in earlier versions.
  private func arguments(
    _ list: [(String, String)], _ addresses: [EmittedAddress] = [], indent: String
  ) -> [String] {
    let mark = EmittedAddress.mark(addresses)
    return ["\(indent)extraArgs:"]
      + list.map { name, value in
        usesArgumentList
          ? "\(indent)  - {name: \(name), value: \"\(value)\"}\(mark)"
          : "\(indent)  \(name): \"\(value)\"\(mark)"
      }
  }

  // MARK: Joining nodes

  private func joinConfig(_ node: EmittedCluster.Machine) -> Artifact {
    let endpoint = cluster.endpoint
    return Artifact(
      on: node, "kubeadm.yaml",
      ["# \(node.name), \(cluster.place(of: node)): kubeadm join --config kubeadm.yaml"]
        + documentHeader("JoinConfiguration") + [
          "nodeRegistration:", "  name: \(YAMLText.scalar(node.name))",
        ]
        + [
          "discovery:", "  bootstrapToken:",
          "    apiServerEndpoint: \(YAMLText.scalar(endpoint.text))\(endpoint.mark)",
          "    token: abcdef.0123456789abcdef  # replace: output of `kubeadm token create`",
          "    caCertHashes:",
          "      # replace: hash printed by `kubeadm init`",
          "      - sha256:\(String(repeating: "0", count: 64))",
          "controlPlane:",
          "  # replace: key printed by `kubeadm init phase upload-certs --upload-certs`",
          "  certificateKey: \"\(String(repeating: "0", count: 64))\"",
        ] + localEndpoint(node, indent: "  "))
  }
}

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
    guard let version = KubernetesVersion.parse(cluster.version),
      version >= KubernetesVersion(major: 1, minor: 22, patch: nil)
    else {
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

  /// Without `node-ip`, a kubelet prefers IPv4, and may register the VIP as its own address.
  private func registration(_ node: EmittedCluster.Machine) -> [String] {
    let labels = cluster.labels(of: node).map { "\($0)=\($1)" }.joined(separator: ",")
    let needsAddress = cluster.isOnNodes || node.address.isIPv6
    let flags =
      arguments(labels.isEmpty ? [] : [("node-labels", labels)], indent: "  ").dropFirst()
      + arguments(
        needsAddress ? [("node-ip", node.address.text)] : [], [node.address], indent: "  "
      ).dropFirst()
    return ["nodeRegistration:", "  name: \(YAMLText.scalar(node.name))"]
      + (flags.isEmpty ? [] : ["  kubeletExtraArgs:"] + flags)
  }

  // MARK: The first node

  private func initConfig(_ node: EmittedCluster.Machine) -> Artifact {
    Artifact(
      on: node, "kubeadm.yaml",
      ["# \(cluster.title(of: node)): kubeadm init --config kubeadm.yaml"]
        + documentHeader("InitConfiguration") + registration(node)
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
    var networks = cluster.networkLines(pods: "  podSubnet", services: "  serviceSubnet")
    if cluster.hasIPv6Nodes, cluster.request.settings.serviceRange == nil {
      networks.append("  serviceSubnet: \(cluster.serviceRange)")
    }
    if !networks.isEmpty { lines += ["networking:"] + networks }
    let names = cluster.certificateNames.dropFirst().map { "    - \($0.markedYAML)" }
    let servers = (names.isEmpty ? [] : ["  certSANs:"] + names) + serverArguments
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
      ["# \(cluster.title(of: node)): kubeadm join --config kubeadm.yaml"]
        + documentHeader("JoinConfiguration") + registration(node)
        + [
          "discovery:", "  bootstrapToken:",
          "    apiServerEndpoint: \(YAMLText.scalar(endpoint.text))\(endpoint.mark)",
          "    token: \(MarkedPlaceholder.token)  # replace: join token", "    caCertHashes:",
          "      - sha256:\(MarkedPlaceholder.digest)  # replace: CA certificate hash",
          "controlPlane:",
          "  certificateKey: \"\(MarkedPlaceholder.digest)\"  # replace: certificate key",
        ] + localEndpoint(node, indent: "  "))
  }
}

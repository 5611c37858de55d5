internal import ClusterModel
internal import OutputSupport
internal import Runbooks
internal import Syntax

/// Generates a kubeadm config for each control-plane node; the first one initializes the cluster.
/// kubeadm manages only fully stacked etcd, so in any other topology all members run under systemd
/// and are external to kubeadm.
struct KubeadmArtifacts {
  let cluster: EmittedCluster
  private let version: KubernetesVersion

  init(_ cluster: EmittedCluster) throws(Refusal) {
    self.cluster = cluster
    guard let version = KubernetesVersion.parse(cluster.version),
      version >= KubernetesVersion(major: 1, minor: 22, patch: nil)
    else {
      throw Refusal(
        "kubeadm configs can be generated only for Kubernetes 1.22 or later, not \(cluster.version)"
      )
    }
    self.version = version
  }

  var files: [Artifact] {
    guard let first = cluster.controlPlaneNodes.first else { return [] }
    return [initConfig(first)] + cluster.controlPlaneNodes.dropFirst().map(joinConfig)
      + (cluster.isStacked ? [] : cluster.memberUnits)
  }

  private func settings(of node: EmittedCluster.Machine) -> KubeadmNode {
    KubeadmNode(
      name: node.name, address: node.address.text, addressMark: EmittedAddress.mark(node.address),
      domains: node.domains, version: version)
  }

  // MARK: The first node

  private func initConfig(_ node: EmittedCluster.Machine) -> Artifact {
    Artifact(
      on: node, "kubeadm.yaml",
      ["# \(cluster.title(of: node)): kubeadm init --config kubeadm.yaml"]
        + settings(of: node).initConfig + ["---"]
        + settings(of: node).header(kind: "ClusterConfiguration")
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
    let first = settings(of: cluster.controlPlaneNodes[0])
    return ["\(indent)extraArgs:"] + list.map { "\(indent)  \(first.argument($0, $1))\(mark)" }
  }

  // MARK: Joining nodes

  private func joinConfig(_ node: EmittedCluster.Machine) -> Artifact {
    let endpoint = cluster.endpoint
    return Artifact(
      on: node, "kubeadm.yaml",
      ["# \(cluster.title(of: node)): kubeadm join --config kubeadm.yaml"]
        + settings(of: node).joinConfig(
          endpoint: YAMLText.scalar(endpoint.text) + endpoint.mark,
          token: "\(MarkedPlaceholder.token)  # replace: join token",
          caHash: "sha256:\(MarkedPlaceholder.digest)  # replace: CA certificate hash",
          certificateKey: "\"\(MarkedPlaceholder.digest)\"  # replace: certificate key"))
  }
}

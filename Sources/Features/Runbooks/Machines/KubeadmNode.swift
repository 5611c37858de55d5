package import ClusterModel
package import Syntax

/// The settings with which kubeadm builds one control-plane node, in a new cluster or a running one.
package struct KubeadmNode: Sendable {
  private let name: String?
  private let address: String?
  /// The comment after each line that has the address.
  private let addressMark: String
  private let labels: [(String, String)]
  private let version: KubernetesVersion?
  /// The API server's port.
  var port = StandardPort.apiServer
  /// The settings that the machine's own kubeadm config has.
  var settings: MachineSetup.Registration?

  /// Leaves out a name or an address that a Node cannot have. Without a `version`, a recent one is assumed.
  package init(
    name: String?, address: String?, addressMark: String = "", domains: [FailureDomain],
    version: KubernetesVersion?
  ) {
    self.name = name.flatMap { HostName.isPlain($0) && IPAddress.parse($0) == nil ? $0 : nil }
    self.address = address.flatMap { IPAddress.parse($0) == nil || $0.hasSubstring("%") ? nil : $0 }
    self.addressMark = addressMark
    labels = domains.compactMap(\.nodeLabel)
    self.version = version
  }

  /// Returns the sentences on what kubeadm's preflight checks require.
  package static func prerequisites(version: String, port: Int = StandardPort.apiServer) -> String {
    "Install a container runtime, and kubeadm and the kubelet \(version). Enable the kubelet, turn off swap, set "
      + "`net.ipv4.ip_forward=1` in /etc/sysctl.d, and open TCP ports 2379, 2380, \(port) and 10250."
  }

  /// v1beta4, which came with 1.31, has lists of arguments in place of mappings.
  private var usesArgumentList: Bool { (version?.minor ?? .max) >= 31 }

  /// The newest config version that this kubeadm accepts.
  private var configVersion: String {
    if usesArgumentList { return "v1beta4" }
    return (version?.minor ?? 0) >= 22 ? "v1beta3" : "v1beta2"
  }

  /// Returns the first lines of a config document (cmd/kubeadm/app/apis/kubeadm).
  package func header(kind: String) -> [String] {
    ["apiVersion: kubeadm.k8s.io/\(configVersion)", "kind: \(kind)"]
  }

  /// Returns one entry of `extraArgs`.
  package func argument(_ name: String, _ value: String) -> String {
    let (name, value) = (YAMLText.scalar(name), YAMLText.quoted(value))
    return usesArgumentList ? "- {name: \(name), value: \(value)}" : "\(name): \(value)"
  }

  /// Without `node-ip`, a kubelet may register the VIP, or its address in another network.
  private var registration: [String] {
    var own = settings?.kubeletFlags ?? [:]
    let list =
      (own.removeValue(forKey: "node-labels")?.words(separatedBy: ",") ?? [])
      + labels.map { "\($0)=\($1)" }
    let nodeIP = own.removeValue(forKey: "node-ip") ?? address
    let flags =
      [
        list.isEmpty ? nil : argument("node-labels", list.uniqued.joined(separator: ",")),
        nodeIP.map { argument("node-ip", $0) + addressMark },
      ].compactMap(\.self) + own.sorted(by: <).map { argument($0, $1) }
    let fields = [("name", name), ("criSocket", settings?.criSocket)].compactMap { key, value in
      value.map { "  \(key): \(YAMLText.scalar($0))" }
    }
    let lines = fields + (flags.isEmpty ? [] : ["  kubeletExtraArgs:"] + flags.map { "    " + $0 })
    return (lines.isEmpty ? [] : ["nodeRegistration:"] + lines)
      + (settings?.patches.map { ["patches:", "  directory: \(YAMLText.scalar($0))"] } ?? [])
  }

  private var localEndpoint: [String] {
    guard address != nil || port != StandardPort.apiServer else { return [] }
    return ["localAPIEndpoint:"]
      + (address.map { ["  advertiseAddress: \(YAMLText.scalar($0))\(addressMark)"] } ?? [])
      + ["  bindPort: \(port)"]
  }

  /// The InitConfiguration of the first node.
  package var initConfig: [String] {
    header(kind: "InitConfiguration") + registration + localEndpoint
  }

  /// Returns the JoinConfiguration of any other node. The arguments are YAML text.
  package func joinConfig(endpoint: String, token: String, caHash: String, certificateKey: String)
    -> [String]
  {
    header(kind: "JoinConfiguration") + registration
      + membership(endpoint: endpoint, token: token, caHash: caHash, certificateKey: certificateKey)
  }

  private func membership(endpoint: String, token: String, caHash: String, certificateKey: String)
    -> [String]
  {
    [
      "discovery:", "  bootstrapToken:", "    apiServerEndpoint: \(endpoint)",
      "    token: \(token)",
      "    caCertHashes:", "      - \(caHash)", "controlPlane:",
      "  certificateKey: \(certificateKey)",
    ] + localEndpoint.map { "  " + $0 }
  }

  /// Returns the commands that print a join command on a running node. The key is valid for two hours.
  /// Without a config, `upload-certs` looks for a local etcd CA, so the default is the cluster's own.
  package static func printJoinCommand(config: String? = nil) -> [String] {
    let download = [
      "CONFIG=$(mktemp)",
      "kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system get configmap kubeadm-config "
        + "-o jsonpath={.data.ClusterConfiguration} >\"$CONFIG\"",
    ]
    return (config == nil ? download : []) + [
      "UPLOAD=$(kubeadm init phase upload-certs --upload-certs --config \(config ?? "\"$CONFIG\""))",
      "KEY=$(echo \"$UPLOAD\" | tail -n 1)",
      "kubeadm token create --certificate-key \"$KEY\" --print-join-command",
    ]
  }

  /// The command that removes the node's etcd data, certificates and static pod manifests.
  var reset: String {
    "kubeadm reset -f"
      + (settings?.criSocket.map { " --cri-socket \(ShellWord.quoted(Visible.text($0)))" } ?? "")
  }

  /// The stage that joins a running cluster, with the credentials of the printed command in `$JOIN`.
  var joining: MachineStage {
    let file = "/etc/kubernetes/join.yaml"
    // The shell fills in the credentials, and must leave the user's own text alone.
    let own = registration.map { $0.map { "\\$`".contains($0) ? "\\\($0)" : "\($0)" }.joined() }
    let config =
      header(kind: "JoinConfiguration") + own
      + membership(
        endpoint: "\"$3\"", token: "\"$5\"", caHash: "\"$7\"", certificateKey: "\"${10}\"")
    let hasAddress = address.map {
      RepairProcedure.check(
        "ip -o address show to \($0) | grep -q .",
        else: "this machine does not have the address \($0)")
    }
    return MachineStage(
      prerequisites: Self.prerequisites(
        version: version.map { "v\($0.major).\($0.minor)" }
          ?? "of the cluster's version (assumed to be 1.31 or later)", port: port),
      checks: RepairProcedure.hasTools("kubeadm", "ip") + [hasAddress].compactMap(\.self),
      start: [
        "eval \"set -- $JOIN\"", "install -D -m 600 /dev/null \(file)",
        (["cat >\(file) <<END"] + config + ["END"]).joined(separator: "\n"),
        "kubeadm join --config \(file)",
      ])
  }
}

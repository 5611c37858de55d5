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

  /// Leaves out a name or an address that a Node cannot have. Without a `version`, a recent one is assumed.
  package init(
    name: String, address: String?, addressMark: String = "", domains: [FailureDomain],
    version: KubernetesVersion?
  ) {
    self.name = HostName.isPlain(name) && IPAddress.parse(name) == nil ? name : nil
    self.address = address.flatMap { IPAddress.parse($0) == nil || $0.hasSubstring("%") ? nil : $0 }
    self.addressMark = addressMark
    labels = domains.compactMap(\.nodeLabel)
    self.version = version
  }

  /// Returns the sentences on what kubeadm's preflight checks require.
  package static func prerequisites(version: String) -> String {
    "Install a container runtime, and kubeadm and the kubelet \(version). Enable the kubelet, turn off swap, set "
      + "`net.ipv4.ip_forward=1` in /etc/sysctl.d, and open TCP ports 2379, 2380, 6443 and 10250."
  }

  /// v1beta4, which came with 1.31, has lists of arguments in place of mappings.
  private var usesArgumentList: Bool { (version?.minor ?? .max) >= 31 }

  /// Returns the first lines of a config document (cmd/kubeadm/app/apis/kubeadm).
  package func header(kind: String) -> [String] {
    let number = usesArgumentList ? 4 : (version?.minor ?? 0) >= 22 ? 3 : 2
    return ["apiVersion: kubeadm.k8s.io/v1beta\(number)", "kind: \(kind)"]
  }

  /// Returns one entry of `extraArgs`.
  package func argument(_ name: String, _ value: String) -> String {
    usesArgumentList ? "- {name: \(name), value: \"\(value)\"}" : "\(name): \"\(value)\""
  }

  /// Without `node-ip`, a kubelet may register the VIP, or its address in another network.
  private var registration: [String] {
    let list = labels.map { "\($0)=\($1)" }.joined(separator: ",")
    let flags = [
      list.isEmpty ? nil : argument("node-labels", list),
      address.map { argument("node-ip", $0) + addressMark },
    ]
    .compactMap(\.self)
    let lines =
      (name.map { ["  name: \(YAMLText.scalar($0))"] } ?? [])
      + (flags.isEmpty ? [] : ["  kubeletExtraArgs:"] + flags.map { "    " + $0 })
    return lines.isEmpty ? [] : ["nodeRegistration:"] + lines
  }

  private var localEndpoint: [String] {
    address.map {
      [
        "localAPIEndpoint:", "  advertiseAddress: \(YAMLText.scalar($0))\(addressMark)",
        "  bindPort: \(StandardPort.apiServer)",
      ]
    } ?? []
  }

  /// The InitConfiguration of the first node.
  package var initConfig: [String] {
    header(kind: "InitConfiguration") + registration + localEndpoint
  }

  /// Returns the JoinConfiguration of any other node. The arguments are YAML text.
  package func joinConfig(endpoint: String, token: String, caHash: String, certificateKey: String)
    -> [String]
  {
    header(kind: "JoinConfiguration") + registration + [
      "discovery:", "  bootstrapToken:", "    apiServerEndpoint: \(endpoint)",
      "    token: \(token)",
      "    caCertHashes:", "      - \(caHash)", "controlPlane:",
      "  certificateKey: \(certificateKey)",
    ] + localEndpoint.map { "  " + $0 }
  }

  /// Returns the commands that print a join command on a running node. The key is valid for two hours.
  package static func printJoinCommand(flags: String) -> [String] {
    [
      "KEY=$(kubeadm init phase upload-certs --upload-certs\(flags) | tail -n 1)",
      "kubeadm token create --certificate-key \"$KEY\" --print-join-command",
    ]
  }

  /// The stage that joins a running cluster, with the credentials of the printed command in `$JOIN`.
  var joining: MachineStage {
    let file = "/etc/kubernetes/join.yaml"
    let config = joinConfig(
      endpoint: "\"$3\"", token: "\"$5\"", caHash: "\"$7\"", certificateKey: "\"${10}\"")
    let hasAddress = address.map {
      RepairProcedure.check(
        "ip -o address show to \($0) | grep -q .",
        else: "this machine does not have the address \($0)")
    }
    return MachineStage(
      prerequisites: Self.prerequisites(
        version: version.map { "v\($0.major).\($0.minor)" }
          ?? "of the cluster's version (assumed to be 1.31 or later)")
        + " Labels other than failure domains, and your own taints, are not set.",
      checks: [
        RepairProcedure.check("command -v kubeadm >/dev/null", else: "install kubeadm"), hasAddress,
      ].compactMap(\.self),
      start: [
        "eval \"set -- $JOIN\"", "install -D -m 600 /dev/null \(file)",
        (["cat >\(file) <<END"] + config + ["END"]).joined(separator: "\n"),
        "kubeadm join --config \(file)",
      ])
  }
}

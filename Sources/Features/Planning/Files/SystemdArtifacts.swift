internal import ClusterModel
internal import Syntax

/// Generates systemd units for etcd and the three control-plane components.
extension EmittedCluster {
  var systemd: [Artifact] {
    controlPlaneNodes.flatMap { node in
      [apiServer(node), controllerManager(node), scheduler(node)]
        + (member(on: node).map { [etcd($0)] } ?? [])
    } + members.filter(\.isDedicated).map(etcd)
  }

  /// Only the etcd units, for tools that do not manage etcd.
  var memberUnits: [Artifact] { members.map(etcd) }

  private typealias Flag = (name: String, value: String, addresses: [EmittedAddress])

  private static let pki = "/etc/kubernetes/pki"

  // MARK: etcd

  private func etcd(_ member: Member) -> Artifact {
    let timings = request.timings(of: .etcd)
    let host = member.machine.address
    let all = members.map(\.machine.address)
    let initial = members.map { "\($0.name)=\($0.peerURL)" }.joined(separator: ",")
    let port = StandardPort.etcd
    let directory = "\(Self.pki)/etcd"
    let flags: [Flag] =
      [
        ("name", member.name, []), ("data-dir", "/var/lib/etcd", []),
        ("listen-client-urls", "\(member.clientURL),https://127.0.0.1:\(port)", [host]),
        ("advertise-client-urls", member.clientURL, [host]),
        ("listen-peer-urls", member.peerURL, [host]),
        ("initial-advertise-peer-urls", member.peerURL, [host]),
        ("initial-cluster", initial, all),
        ("initial-cluster-state", "new", []),
        (timings[0].0, timings[0].1, []), (timings[1].0, timings[1].1, []),
        ("listen-metrics-urls", "http://127.0.0.1:2381", []),
      ]
      + [
        ("client-cert-auth", "true"), ("trusted-ca-file", "\(directory)/ca.crt"),
        ("cert-file", "\(directory)/server.crt"), ("key-file", "\(directory)/server.key"),
        ("peer-client-cert-auth", "true"), ("peer-trusted-ca-file", "\(directory)/ca.crt"),
        ("peer-cert-file", "\(directory)/peer.crt"), ("peer-key-file", "\(directory)/peer.key"),
      ].map { ($0, $1, []) }
    return unit(
      "etcd", on: member.machine, flags,
      about: "etcd member \(member.name) of \(members.count)",
      service: ["Type=notify"])
  }

  // MARK: Control plane

  private func apiServer(_ node: Machine) -> Artifact {
    let servers = etcdServers(of: node)
    var flags: [Flag] = [
      ("advertise-address", node.address.text, [node.address]),
      ("bind-address", node.address.isIPv6 ? "::" : "0.0.0.0", []),
      ("service-cluster-ip-range", serviceRange, []),
      ("secure-port", "\(StandardPort.apiServer)", []),
      ("etcd-servers", servers.urls.joined(separator: ","), servers.addresses),
    ]
    if !balancers.isEmpty {
      flags += request.timings(of: .apiServer).map { ($0, $1, []) }
    }
    flags += Self.apiServerFiles.map { ($0, $1, []) }
    let own = member(on: node) == nil ? [] : ["After=etcd.service"]
    return unit(
      "kube-apiserver", on: node, flags, about: "Kubernetes API server", order: own,
      service: ["Type=notify"])
  }

  private static let apiServerFiles = [
    ("etcd-cafile", "\(pki)/etcd/ca.crt"),
    ("etcd-certfile", "\(pki)/apiserver-etcd-client.crt"),
    ("etcd-keyfile", "\(pki)/apiserver-etcd-client.key"),
    ("client-ca-file", "\(pki)/ca.crt"), ("tls-cert-file", "\(pki)/apiserver.crt"),
    ("tls-private-key-file", "\(pki)/apiserver.key"),
    ("kubelet-client-certificate", "\(pki)/apiserver-kubelet-client.crt"),
    ("kubelet-client-key", "\(pki)/apiserver-kubelet-client.key"),
    ("service-account-issuer", "https://kubernetes.default.svc.cluster.local"),
    ("service-account-key-file", "\(pki)/sa.pub"),
    ("service-account-signing-key-file", "\(pki)/sa.key"),
    ("authorization-mode", "Node,RBAC"),
    // kube-proxy and most network plugins are privileged. Node names may not resolve.
    ("allow-privileged", "true"),
    ("kubelet-preferred-address-types", "InternalIP,ExternalIP,Hostname"),
    ("enable-admission-plugins", "NodeRestriction"), ("enable-bootstrap-token-auth", "true"),
    ("requestheader-client-ca-file", "\(pki)/front-proxy-ca.crt"),
    ("requestheader-allowed-names", "front-proxy-client"),
    ("requestheader-extra-headers-prefix", "X-Remote-Extra-"),
    ("requestheader-group-headers", "X-Remote-Group"),
    ("requestheader-username-headers", "X-Remote-User"),
    ("proxy-client-cert-file", "\(pki)/front-proxy-client.crt"),
    ("proxy-client-key-file", "\(pki)/front-proxy-client.key"),
  ]

  /// Returns the flags shared by the leader-elected components.
  private static func leaderFlags(_ file: String) -> [(String, String)] {
    [
      ("kubeconfig", file), ("authentication-kubeconfig", file), ("authorization-kubeconfig", file),
      ("bind-address", "127.0.0.1"),
    ]
  }

  private func controllerManager(_ node: Machine) -> Artifact {
    let file = "/etc/kubernetes/controller-manager.conf"
    let flags =
      Self.leaderFlags(file) + request.timings(of: .controllerManager)
      + [
        ("controllers", "*,bootstrapsigner,tokencleaner"),
        ("use-service-account-credentials", "true"), ("root-ca-file", "\(Self.pki)/ca.crt"),
        ("client-ca-file", "\(Self.pki)/ca.crt"),
        ("requestheader-client-ca-file", "\(Self.pki)/front-proxy-ca.crt"),
        ("cluster-signing-cert-file", "\(Self.pki)/ca.crt"),
        ("cluster-signing-key-file", "\(Self.pki)/ca.key"),
        ("service-account-private-key-file", "\(Self.pki)/sa.key"),
      ]
    return unit(
      "kube-controller-manager", on: node, flags.map { ($0, $1, []) },
      about: "Kubernetes controller manager",
      notes: ["\(file) must point to the API server on this machine."])
  }

  private func scheduler(_ node: Machine) -> Artifact {
    let file = "/etc/kubernetes/scheduler.conf"
    let flags = Self.leaderFlags(file) + request.timings(of: .scheduler)
    return unit(
      "kube-scheduler", on: node, flags.map { ($0, $1, []) }, about: "Kubernetes scheduler",
      notes: ["\(file) must point to the API server on this machine."])
  }

  // MARK: Units

  /// Returns a unit file. A comment between continuation lines does not end the command
  /// (systemd.syntax(7)).
  private func unit(
    _ program: String, on machine: Machine, _ flags: [Flag], about: String,
    notes: [String] = [], order: [String] = [], service: [String] = []
  ) -> Artifact {
    var lines = ["# \(program) on \(title(of: machine))"]
    lines += notes.map { "# \($0)" }
    lines += ["[Unit]", "Description=\(about)", "Wants=network-online.target"]
    lines += ["After=network-online.target"] + order
    lines += ["", "[Service]"] + service + ["ExecStart=/usr/local/bin/\(program) \\"]
    for (index, flag) in flags.enumerated() {
      if let note = EmittedAddress.note(flag.addresses) { lines.append("# \(note)") }
      lines.append("  --\(flag.name)=\(flag.value)\(index < flags.count - 1 ? " \\" : "")")
    }
    lines += ["Restart=always", "RestartSec=5", "LimitNOFILE=65536", ""]
    lines += ["[Install]", "WantedBy=multi-user.target"]
    return Artifact(on: machine, "\(program).service", lines)
  }
}

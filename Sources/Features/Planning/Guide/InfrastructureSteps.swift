internal import ClusterModel
internal import Runbooks
internal import Syntax

/// The steps that come before Kubernetes: certificates, load balancers and etcd.
extension EmittedCluster {
  var certificateSteps: [SetupGuide.Step] {
    let request = "openssl req -x509 -config /dev/null -newkey rsa:2048 -nodes"
    var commands = [
      "\(request) -days 3650 \\",
      "  -subj /CN=etcd-ca -addext basicConstraints=critical,CA:TRUE \\",
      "  -addext keyUsage=keyCertSign -keyout etcd-ca.key -out etcd-ca.crt", "issue() {",
      "  mkdir -p \"$1/pki/etcd\" && cp etcd-ca.crt \"$1/pki/etcd/ca.crt\"",
      "  \(request) -days 365 \\",
      "    -CA etcd-ca.crt -CAkey etcd-ca.key -subj \"/CN=$1\" \\",
      "    -addext extendedKeyUsage=serverAuth,clientAuth \\",
      "    -addext \"subjectAltName=IP:$3,IP:127.0.0.1\" \\",
      "    -keyout \"$1/pki/$2.key\" -out \"$1/pki/$2.crt\"", "}",
    ]
    for machine in members.map(\.machine) {
      commands += ["server", "peer"].map {
        "issue \(machine.name) etcd/\($0) \(machine.address.text)"
      }
    }
    commands += controlPlaneNodes.map {
      "issue \($0.name) apiserver-etcd-client \($0.address.text)"
    }
    let etcd = SetupGuide.Step(
      title: "Create etcd's certificates",
      note:
        "This needs OpenSSL 3. Keep the keys out of version control, and store etcd-ca.key safely: "
        + "the certificates expire in a year, and you must renew them yourself.", commands: commands
    )
    guard installer == .systemd else { return [etcd] }
    let authorities = SetupGuide.Step(
      title: "Create the cluster's CAs and its service account key",
      commands: ["ca", "front-proxy-ca", "sa"].map {
        "kubeadm init phase certs \($0) --cert-dir \"$PWD/pki\""
      }
        + controlPlaneNodes.map { "cp pki/* \($0.name)/pki/" })
    return [etcd, authorities]
  }

  var balancerSteps: [SetupGuide.Step] {
    var steps: [SetupGuide.Step] = []
    if let stage = MachineStage.balancer(tools.compactMap(\.balancerKind)) {
      let vrrpNote =
        " The VIP comes up once an API server is ready. Change virtual_router_id if another cluster on the network uses 51."
        + (hasServerCredentials
          ? " With SELinux, move the check's command to a script in /usr/libexec/keepalived, so that it can read the server's client-admin.key."
          : "")
      steps.append(
        .init(
          title: "Start the load balancers", machines: balancers,
          note: stage.prerequisites + (tools.contains(.keepalived) ? vrrpNote : ""),
          commands: stage.installCommands))
    }
    if let gap = pathGap { steps.append(.init(title: "Provide the endpoint", note: gap)) }
    if let endpointName, let address = virtualIP ?? balancers.first?.address {
      steps.append(
        .init(title: "Create a DNS record", note: "Point \(endpointName) at \(address.text)."))
    }
    return steps
  }

  /// The part of the path to the API that none of the tools sets up.
  var pathGap: String? {
    if balancers.isEmpty {
      guard installer != .kubespray || request.endpoint != nil else { return nil }
      let backends = controlPlaneNodes.map { "\($0.address.host):\(StandardPort.apiServer)" }
      let check =
        installer?.embedsEtcd == true
        ? "a TCP health check, because anonymous requests get a 401"
        : "an HTTPS health check of `/readyz` that expects status 200"
      return
        "No file here serves \(endpoint.text). On your load balancer, pass TCP through to the backends \(Words.listed(backends)), without terminating TLS. Use \(check)."
        + (installer == .rke2
          ? " Forward port \(StandardPort.rke2Supervisor) to the same machines." : "")
    }
    let lacksProxy = proxy == nil && (!isOnNodes || request.hasProxyOnNodes)
    let usesKubeVIP = isOnNodes && !request.hasProxyOnNodes && installer != .systemd
    var missing: [String] = []
    if lacksProxy { missing.append("haproxy") }
    if virtualIP != nil, !holdsVIP { missing.append(usesKubeVIP ? "kube-vip" : "keepalived") }
    guard !missing.isEmpty else { return nil }

    return
      "These files alone do not serve \(endpoint.text). Add \(Words.listed(missing)) to `--emit`, or set up your own."
  }

  var etcdSteps: [SetupGuide.Step] {
    let hosts = members.map(\.machine)
    return [
      .init(
        title: "Install the certificates", machines: (controlPlaneNodes + hosts).uniqued,
        commands: ["mkdir -p /etc/kubernetes", "cp -r pki /etc/kubernetes/"]),
      .init(
        title: "Start etcd", machines: hosts,
        note: MachineStage.etcd.prerequisites
          + (installer == .kubeadm
            ? " kubeadm rejects an old etcd; `kubeadm config images list` shows the release to use."
            : "")
          + " This starts a new cluster, so use `haplan migrate --dead` to replace a member later.",
        commands: MachineStage.etcd.installCommands),
      .init(
        title: "Check that etcd is healthy", machines: Array(hosts.prefix(1)),
        commands: [
          "etcdctl --endpoints=https://127.0.0.1:\(StandardPort.etcd) --cacert=pki/etcd/ca.crt \\",
          "  --cert=pki/etcd/server.crt --key=pki/etcd/server.key \\",
          "  --command-timeout=30s endpoint health --cluster",
        ]),
    ]
  }
}

/// The files of each installer. The upstream sources are those of kubeadm 1.34, kubespray 2.29.1,
/// RKE2 1.34.1, k3s's install script, and Debian's etcd-server 3.4.23.
extension InstalledCluster {
  /// kubeadm app/phases/etcd/local.go. The last node joined while a since replaced one was a member.
  mutating func addKubeadm(_ number: Int) {
    let tls = "/etc/kubernetes/pki/etcd"
    addControlPlane(
      number, pki: "/etc/kubernetes/pki", server: "10.0.0.\(number):6443",
      etcd: [
        "etcd-servers=https://127.0.0.1:2379", "etcd-cafile=\(tls)/ca.crt",
        "etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt",
        "etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key",
      ])
    let start = number == 1 ? [] : ["initial-cluster-state=existing"]
    let flags = etcdSettings(number, peers: number, tls: "\(tls)/server", ca: "\(tls)/ca.crt")
    addPod("etcd", flags + start, number, in: "/etc/kubernetes/manifests")
  }

  /// kubespray roles/etcd/templates, and roles/kubernetes/control-plane/tasks/kubeadm-fix-apiserver.yml.
  mutating func addKubespray(_ number: Int) {
    let tls = "/etc/ssl/etcd/ssl"
    addControlPlane(
      number, pki: "/etc/kubernetes/ssl", server: "127.0.0.1:6443",
      etcd: externalEtcdFlags(client: "\(tls)/node-m1", ca: "\(tls)/ca.pem"))
    files["m\(number)"]?["/etc/systemd/system/etcd.service"] =
      "[Service]\nType=notify\nEnvironmentFile=/etc/etcd.env\nExecStart=/usr/local/bin/etcd\n"
    addEnvironment(
      "/etc/etcd.env", on: "m\(number)",
      etcdSettings(number, tls: "\(tls)/member-m\(number)", ca: "\(tls)/ca.pem") + [
        "initial-cluster-state=existing", "initial-cluster-token=k8s_etcd",
        "quota-backend-bytes=2147483648", "election-timeout=5000", "heartbeat-interval=250",
      ])
  }

  /// Debian's /lib/systemd/system/etcd.service, on machines of its own, behind kubeadm nodes.
  mutating func addDebianEtcd(_ number: Int) {
    addControlPlane(
      number, pki: "/etc/kubernetes/pki", server: "10.0.0.\(number):6443",
      etcd: externalEtcdFlags(
        client: "/etc/kubernetes/pki/apiserver-etcd-client", ca: "/etc/kubernetes/pki/etcd/ca.crt"))
    files["e\(number)"] = [
      "/lib/systemd/system/etcd.service": """
      [Service]
      Environment=DAEMON_ARGS=
      Environment=ETCD_NAME=%H
      EnvironmentFile=-/etc/default/%p
      Type=notify
      #ExecStart=/bin/sh -c "/usr/bin/etcd $DAEMON_ARGS"
      ExecStart=/usr/bin/etcd $DAEMON_ARGS

      """
    ]
    addEnvironment(
      "/etc/default/etcd", on: "e\(number)",
      etcdSettings(number, tls: "/etc/etcd/server", ca: "/etc/etcd/ca.crt"))
  }

  /// k3s install.sh and pkg/etcd/etcd.go; RKE2 bundle/lib/systemd/system and pkg/podtemplate. The
  /// RKE2 servers have the JSON drop-in of rancher pkg/capr/planner/config.go.
  mutating func addRancher(_ number: Int) {
    let (host, data) = ("m\(number)", "/var/lib/rancher/\(layout)")
    let tls = "\(data)/server/tls"
    let names = [
      "serving-kube-apiserver", "client-kube-apiserver", "server-ca", "client-ca", "etcd/client",
      "etcd/server-client", "etcd/peer-server-client", "etcd/server-ca",
    ]
    files[host] = Dictionary(
      uniqueKeysWithValues: names.map { ("\(tls)/\($0).crt", SampleCertificate.valid) })
    files[host]?["\(data)/agent/client-ca.crt"] = SampleCertificate.valid
    let config = """
      advertise-client-urls: \(url(ofMember: number))
      client-transport-security:
        cert-file: \(tls)/etcd/server-client.crt
        client-cert-auth: true
        key-file: \(tls)/etcd/server-client.key
        trusted-ca-file: \(tls)/etcd/server-ca.crt
      election-timeout: 5000
      heartbeat-interval: 500
      listen-client-http-urls: https://127.0.0.1:2382
      listen-client-urls: https://127.0.0.1:2379,\(url(ofMember: number))
      listen-peer-urls: https://127.0.0.1:2380,\(url(ofMember: number, port: 2380))
      name: \(memberName(number))

      """
    files[host]?["\(data)/server/db/etcd/config"] = config
    guard layout == .rke2 else {
      let start = number == 1 ? ["--cluster-init"] : ["--server", "https://10.0.0.100:6443"]
      let arguments =
        start + ["-t", "Tr0ub4do", "--tls-san", "10.0.0.100", "--node-ip", "10.0.0.\(number)"]
      files[host]?["/etc/systemd/system/k3s.service"] =
        "[Service]\nType=notify\nEnvironmentFile=-/etc/default/%N\n"
        + "ExecStart=/usr/local/bin/k3s \\\n    server \\\n"
        + arguments.map { "\t'\($0)' \\\n" }.joined() + "\n"
      return
    }
    addRKE2Units(on: host)
    if number > 1 {
      files[host]?["/etc/default/rke2-server"] = "RKE2_URL=https://10.0.0.100:9345\n"
    }
    files[host]?["/etc/rancher/rke2/config.yaml.d/50-rancher.yaml"] = """
      {
        "agent-token": "Tr0ub4do",
        "node-ip": ["10.0.0.\(number)"],
        "tls-san": ["10.0.0.100"],
        "token": "Tr0ub4do"
      }

      """
    let manifests = "\(data)/agent/pod-manifests"
    addPod("etcd", ["config-file=\(data)/server/db/etcd/config"], number, in: manifests)
    addPod(
      "kube-apiserver",
      [
        "advertise-address=10.0.0.\(number)", "anonymous-auth=false",
        "etcd-servers=https://127.0.0.1:2379", "tls-cert-file=\(tls)/serving-kube-apiserver.crt",
        "etcd-certfile=\(tls)/etcd/client.crt", "etcd-keyfile=\(tls)/etcd/client.key",
        "etcd-cafile=\(tls)/etcd/server-ca.crt",
        "tls-private-key-file=\(tls)/serving-kube-apiserver.key",
      ], number, in: manifests)
    addPod("kube-scheduler", ["bind-address=127.0.0.1"], number, in: manifests)
  }

  mutating func addWorker() {
    files["w1"] = [:]
    if layout == .rke2 {
      // The tarball installs both units, and rke2-selinux creates a `server` directory.
      addRKE2Units(on: "w1")
      for directory in ["server/db/snapshots", "agent/logs"] {
        files["w1"]?["/var/lib/rancher/rke2/\(directory)/.keep"] = ""
      }
    } else if layout == .k3s {
      files["w1"]?["/var/lib/rancher/k3s/agent/client-ca.crt"] = SampleCertificate.valid
    } else {
      let server = layout == .kubespray ? "localhost:6443" : "10.0.0.100:6443"
      files["w1"]?["/etc/kubernetes/kubelet.conf"] = SampleFile.kubeconfig(
        "default-auth", server: server)
      if layout == .kubespray { addNginx(on: "w1", listening: "127.0.0.1:6443") }
    }
  }

  /// kubespray roles/kubernetes/node/templates/loadbalancer/nginx.conf.j2, with the pool in an
  /// included file, and next to an unrelated site.
  mutating func addNginx(on host: String, listening address: String) {
    files[host]?["/etc/nginx/nginx.conf"] = """
      events { worker_connections 16384; }
      stream {
        include /etc/nginx/tcp/*;
      }
      http {
        server {
          listen 8081;
          location /oauth/token { proxy_set_header X-Auth-Token Tr0ub4do; return 200 intranet; }
        }
      }

      """
    files[host]?["/etc/nginx/tcp/api"] = """
      upstream kube_apiserver {
        least_conn;
      \((1...3).map { "  server 10.0.0.\($0):6443;\n" }.joined())}
      server {
        listen \(address);
        proxy_pass kube_apiserver;
        proxy_timeout 10m;
        proxy_connect_timeout 1s;
      }

      """
  }

  private mutating func addRKE2Units(on host: String) {
    for role in ["server", "agent"] {
      files[host]?["/usr/local/lib/systemd/system/rke2-\(role).service"] =
        "[Service]\nType=notify\nEnvironmentFile=-/etc/default/%N\n"
        + "ExecStart=/usr/local/bin/rke2 \(role)\n"
    }
  }

  /// kubeadm app/phases/controlplane/manifests.go and app/phases/kubeconfig/kubeconfig.go.
  private mutating func addControlPlane(_ number: Int, pki: String, server: String, etcd: [String])
  {
    let (host, manifests) = ("m\(number)", "/etc/kubernetes/manifests")
    files[host] = [
      "/etc/kubernetes/kubelet.conf": SampleFile.kubeconfig("system:node:\(host)", server: server)
    ]
    let flags = [
      "advertise-address=10.0.0.\(number)", "secure-port=6443", "client-ca-file=\(pki)/ca.crt",
      "tls-cert-file=\(pki)/apiserver.crt", "tls-private-key-file=\(pki)/apiserver.key",
      "kubelet-client-certificate=\(pki)/apiserver-kubelet-client.crt",
      "kubelet-client-key=\(pki)/apiserver-kubelet-client.key",
      "proxy-client-cert-file=\(pki)/front-proxy-client.crt",
      "proxy-client-key-file=\(pki)/front-proxy-client.key",
      "requestheader-client-ca-file=\(pki)/front-proxy-ca.crt", "authorization-mode=Node,RBAC",
    ]
    addPod("kube-apiserver", flags + etcd, number, in: manifests)
    for name in ["scheduler", "controller-manager"] {
      let path = "/etc/kubernetes/\(name).conf"
      addPod("kube-\(name)", ["kubeconfig=\(path)", "leader-elect=true"], number, in: manifests)
      files[host]?[path] = SampleFile.kubeconfig("system:kube-\(name)", server: server)
    }
  }

  private func externalEtcdFlags(client: String, ca: String) -> [String] {
    [
      "etcd-servers=" + (1...3).map { url(ofMember: $0) }.joined(separator: ","),
      "etcd-cafile=\(ca)", "etcd-certfile=\(client).crt", "etcd-keyfile=\(client).key",
    ]
  }

  private func etcdSettings(_ number: Int, peers: Int = 3, tls: String, ca: String) -> [String] {
    var members = (1...peers).map { "\(memberName($0))=\(url(ofMember: $0, port: 2380))" }
    if layout == .kubeadm, number == 3 { members.append("old=https://10.0.0.50:2380") }
    let (client, peer) = (url(ofMember: number), url(ofMember: number, port: 2380))
    return [
      "name=\(memberName(number))", "advertise-client-urls=\(client)",
      "listen-client-urls=https://127.0.0.1:2379,\(client)", "initial-advertise-peer-urls=\(peer)",
      "listen-peer-urls=\(peer)", "initial-cluster=\(members.joined(separator: ","))",
    ]
      + ["", "peer-"].flatMap {
        ["\($0)cert-file=\(tls).crt", "\($0)key-file=\(tls).key", "\($0)trusted-ca-file=\(ca)"]
      }
  }

  private mutating func addPod(
    _ program: String, _ flags: [String], _ number: Int, in directory: String
  ) {
    let command = [program] + flags.map { "--\($0)" }
    files["m\(number)"]?["\(directory)/\(program).yaml"] = SampleFile.manifest(command)
    objects.append(.pod(command, on: "m\(number)"))
    addCertificates(namedBy: flags, on: "m\(number)")
  }

  private mutating func addEnvironment(_ path: String, on host: String, _ settings: [String]) {
    files[host]?[path] = settings.map { setting in
      let name = setting.prefix { $0 != "=" }
      return "ETCD_\(name.uppercased().replacing("-", with: "_"))\(setting.dropFirst(name.count))\n"
    }.joined()
    addCertificates(namedBy: settings, on: host)
  }

  private mutating func addCertificates(namedBy settings: [String], on host: String) {
    for setting in settings where setting.hasSuffix(".crt") || setting.hasSuffix(".pem") {
      files[host]?[String(setting.drop { $0 != "/" })] = SampleCertificate.valid
    }
  }
}

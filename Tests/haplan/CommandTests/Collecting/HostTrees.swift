import CommandTestSupport
import Foundation
import TestSupport

/// The file systems of three control-plane nodes and a load balancer, and an `ssh` that runs commands against them.
struct HostTrees {
  enum Layout: String, CaseIterable { case kubeadm, kubespray, k3s, rke2 }

  /// The text in every private key, token and password.
  static let marker = "S3CR3TMARK"
  private static let key =
    "-----BEGIN EC PRIVATE KEY-----\n\(marker)\n-----END EC PRIVATE KEY-----\n"
  private static let peers = (1...3).map { "cp\($0)=https://10.0.0.\($0):2380" }
    .joined(separator: ",")

  let directory: TemporaryDirectory
  let standIns: StandIns
  private let valid: String
  private let expiring: String

  /// Creates the machines. The API server certificate of cp2 expires in five days, and etcd is 90% full on cp3.
  init(_ layout: Layout) throws {
    (directory, standIns) = (try TemporaryDirectory(), try StandIns())
    (valid, expiring) = (try Self.certificate(days: 900), try Self.certificate(days: 5))
    for number in 1...3 {
      switch layout {
      case .kubeadm: try writeKubeadm(number)
      case .kubespray: try writeKubespray(number)
      case .k3s, .rke2: try writeRancher(number, tool: layout.rawValue)
      }
    }
    try writeLoadBalancer()
    try addSSH()
    try FileManager.default.removeItem(at: standIns.directory.file("uname"))
    try standIns.add("uname", #"echo "${HAPLAN_ROOT##*/}""#)
    try addEtcdClient(of: layout)
  }

  /// Returns a new self-signed certificate.
  static func certificate(days: Int, subject: String = "test") throws -> String {
    try Haplan.shell(
      "openssl req -x509 -newkey ed25519 -nodes -keyout /dev/null -subj /CN=\(subject) -days \(days) "
        + "-addext subjectAltName=IP:10.0.0.10", ["sh"]
    ).stdout
  }

  /// Sets up `ssh`, which records what each host sends. `prelude` runs first, with the host in `$host`.
  func addSSH(prelude: String = "") throws {
    try standIns.add(
      "ssh",
      """
      while case $1 in -o) shift 2 ;; -T) shift ;; *) false ;; esac; do :; done
      host=${1##*@}
      shift
      export HAPLAN_ROOT='\(directory.url.path)'/$host
      \(prelude)
      printf 'Welcome!'
      $login sh -c "$*" | tee "$HAPLAN_ROOT.sent"
      """)
  }

  /// Runs haplan in a directory of its own.
  func run(_ words: String) throws -> Haplan.Result {
    try standIns.run(words.split(separator: " ").map(String.init), in: TemporaryDirectory())
  }

  /// kubespray has etcdctl on the host, kubeadm and RKE2 have it in a container, and k3s has none.
  private func addEtcdClient(of layout: Layout) throws {
    let members = (1...3).map {
      #"{"ID":\#($0),"name":"cp\#($0)","peerURLs":["https://10.0.0.\#($0):2380"],"#
        + #""clientURLs":["https://10.0.0.\#($0):2379"]}"#
    }
    let statuses = (1...3).map {
      #"{"header":{"member_id":\#($0)},"version":"3.5.21","leader":1,"raftIndex":90,"raftTerm":2,"#
        + #""dbSize":\#($0 == 3 ? 1_940_000_000 : 50_000_000)}"#
    }
    let list = #"{"header":{"cluster_id":7},"members":[\#(members.joined(separator: ","))]}"#
    let all = zip(1..., statuses).map {
      #"{"Endpoint":"https://10.0.0.\#($0):2379","Status":\#($1)}"#
    }
    let script = """
      case $* in *--key[=\\ ]/*key*) ;; *) exit 1 ;; esac
      case $* in
      *member?list*) echo '\(list)' ;;
      *--cluster*) echo '[\(all.joined(separator: ","))]' ;;
      \(zip(1..., statuses).map { "*10.0.0.\($0):2379/v3*) echo '\($1)' ;;" }.joined(separator: "\n"))
      esac
      """
    try FileManager.default.removeItem(at: standIns.directory.file("etcdctl"))
    switch layout {
    case .kubespray: try standIns.add("etcdctl", script)
    case .kubeadm, .rke2: try standIns.add("crictl", "[ $1 = ps ] && echo 4f2a && exit\n\(script)")
    case .k3s: try standIns.add("curl", script)
    }
  }

  private func pod(_ program: String, _ flags: [String]) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: \(program), namespace: kube-system}
    spec:
      hostNetwork: true
      containers:
      - name: \(program)
        image: registry.k8s.io/\(program)
        env:
        - name: VAULT_TOKEN
          value: \(Self.marker)
        command:
        - \(program)
    \(flags.map { "    - --\($0)\n" }.joined())
    """
  }

  private func writeKubernetes(_ number: Int, etcd: String) throws {
    let (root, pki) = ("cp\(number)/etc/kubernetes", "/etc/kubernetes/pki")
    let flags = [
      "advertise-address=10.0.0.\(number)", "etcd-servers=\(etcd)",
      "tls-cert-file=\(pki)/apiserver.crt", "tls-private-key-file=\(pki)/apiserver.key",
      "client-ca-file=\(pki)/ca.crt", "token-auth-file=/etc/kubernetes/tokens.csv",
      "service-account-key-file=\(pki)/sa.key",
    ]
    try directory.write("\(root)/manifests/kube-apiserver.yaml", pod("kube-apiserver", flags))
    try directory.write(
      "\(root)/manifests/kube-scheduler.yaml",
      pod("kube-scheduler", ["kubeconfig=/etc/kubernetes/scheduler.conf"]))
    try directory.write(
      "\(root)/scheduler.conf",
      """
      apiVersion: v1
      kind: Config
      clusters:
      - cluster:
          server: https://10.0.0.\(number):6443
        name: kubernetes
      users:
      - name: system:kube-scheduler
        user:
          client-certificate-data: \(Data(valid.utf8).base64EncodedString())
          client-key-data: \(Self.marker)

      """)
    try directory.write("\(root)/pki/apiserver.crt", Self.key + (number == 2 ? expiring : valid))
    try directory.write("\(root)/pki/ca.crt", valid + Self.key)
    for name in ["pki/apiserver.key", "pki/sa.key", "manifests/stray.pem"] {
      try directory.write("\(root)/\(name)", Self.key)
    }
    try directory.write("\(root)/tokens.csv", "\(Self.marker),admin,admin\n")
  }

  private func etcdSettings(_ number: Int, tls: String) -> [String] {
    [
      "name=cp\(number)", "advertise-client-urls=https://10.0.0.\(number):2379",
      "listen-client-urls=https://10.0.0.\(number):2379,https://127.0.0.1:2379",
      "initial-advertise-peer-urls=https://10.0.0.\(number):2380",
      "listen-peer-urls=https://10.0.0.\(number):2380", "initial-cluster=\(Self.peers)",
      "cert-file=\(tls)/server.crt", "key-file=\(tls)/server.key", "trusted-ca-file=\(tls)/ca.crt",
      "peer-cert-file=\(tls)/server.crt", "peer-key-file=\(tls)/server.key",
    ]
  }

  private func writeEtcdFiles(_ number: Int, tls: String) throws {
    for (name, text) in [("server.crt", valid), ("ca.crt", valid), ("server.key", Self.key)] {
      try directory.write("cp\(number)\(tls)/\(name)", text)
    }
  }

  private func writeKubeadm(_ number: Int) throws {
    let tls = "/etc/kubernetes/pki/etcd"
    try writeKubernetes(number, etcd: "https://127.0.0.1:2379")
    try writeEtcdFiles(number, tls: tls)
    try directory.write(
      "cp\(number)/etc/kubernetes/manifests/etcd.yaml", pod("etcd", etcdSettings(number, tls: tls)))
  }

  private func writeKubespray(_ number: Int) throws {
    let tls = "/etc/ssl/etcd/ssl"
    try writeKubernetes(
      number, etcd: (1...3).map { "https://10.0.0.\($0):2379" }.joined(separator: ","))
    try writeEtcdFiles(number, tls: tls)
    let variables = etcdSettings(number, tls: tls).map { setting in
      let name = setting.prefix { $0 != "=" }
      return "ETCD_" + name.uppercased().replacing("-", with: "_") + setting.dropFirst(name.count)
    }
    try directory.write(
      "cp\(number)/etc/etcd.env",
      variables.joined(separator: "\n") + "\nETCDCTL_PASSWORD='a \(Self.marker)'\n")
    try directory.write(
      "cp\(number)/etc/systemd/system/etcd.service",
      "[Service]\nEnvironmentFile=/etc/etcd.env\nExecStart=/usr/local/bin/etcd\n")
  }

  private func writeRancher(_ number: Int, tool: String) throws {
    let data = "/var/lib/rancher/\(tool)/server"
    let port = tool == "k3s" ? 6443 : 9345
    let start =
      number > 1 ? "server: https://10.0.0.1:\(port)" : tool == "k3s" ? "cluster-init: true" : ""
    try directory.write(
      "cp\(number)/etc/rancher/\(tool)/config.yaml",
      """
      \(start)
      node-ip: 10.0.0.\(number)
      tls-san: [10.0.0.10]
      token: \(Self.marker)
      # token: old\(Self.marker)
      agent-token: |
        \(Self.marker)
      etcd-s3-secret-key: "a \(Self.marker)"

      """)
    let unit = "cp\(number)/etc/systemd/system/\(tool == "k3s" ? tool : "rke2-server").service"
    try directory.write(
      unit,
      """
      [Service]
      EnvironmentFile=-/etc/default/\(tool)
      ExecStart=/usr/local/bin/\(tool) \\
          server \\
      \t'--token' \\
      \t'\(Self.marker)' \\


      """)
    try directory.write(
      "cp\(number)/etc/default/\(tool)", "\(tool.uppercased())_TOKEN=\(Self.marker)\n")
    let files = [
      "token": Self.marker, "tls/serving-kube-apiserver.crt": number == 2 ? expiring : valid,
      "tls/server-ca.crt": valid, "tls/server-ca.key": Self.key,
      "db/etcd/config": """
      advertise-client-urls: https://10.0.0.\(number):2379
      client-transport-security:
        cert-file: \(data)/tls/etcd/server-client.crt
        key-file: \(data)/tls/etcd/server-client.key

      """,
    ]
    for (name, text) in files { try directory.write("cp\(number)\(data)/\(name)", text) }
  }

  /// Writes a load balancer that lacks cp3, and probes the wrong path.
  private func writeLoadBalancer() throws {
    try directory.write(
      "lb1/etc/haproxy/haproxy.cfg",
      """
      # The API servers
      listen api
        bind 10.0.0.10:6443
        mode tcp
        option httpchk GET /healthz
        server cp1 10.0.0.1:6443 check check-ssl verify none
        server cp2 10.0.0.2:6443 check check-ssl verify none
      listen stats
        bind :8404
        stats auth admin:\(Self.marker)

      """)
  }
}

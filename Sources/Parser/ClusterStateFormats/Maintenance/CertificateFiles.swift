internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the PEM files and kubeconfigs that one machine's components use.
struct CertificateFiles {
  private typealias CertificateFlag = (flag: String, keyFlag: String, role: Certificate.Role)

  private static let certificateFlags: [Component: [CertificateFlag]] = [
    .apiServer: [
      ("tls-cert-file", "tls-private-key-file", .apiServer),
      ("etcd-certfile", "etcd-keyfile", .etcdClient), ("client-ca-file", "", .ca),
      ("kubelet-client-certificate", "kubelet-client-key", .kubeletClient),
      ("proxy-client-cert-file", "proxy-client-key-file", .frontProxyClient),
      ("requestheader-client-ca-file", "", .frontProxyCA), ("etcd-cafile", "", .etcdCA),
    ],
    .etcd: [
      ("cert-file", "key-file", .etcdServer), ("peer-cert-file", "peer-key-file", .etcdPeer),
      ("trusted-ca-file", "", .etcdCA), ("peer-trusted-ca-file", "", .etcdCA),
    ],
  ]

  /// The files below `server/tls` of k3s and RKE2.
  static let k3sFiles: KeyValuePairs<String, Certificate.Role> = [
    "serving-kube-apiserver.crt": .apiServer, "client-controller.crt": .controllerManager,
    "client-scheduler.crt": .scheduler, "server-ca.crt": .ca, "client-ca.crt": .ca,
    "etcd/client.crt": .etcdClient, "etcd/server-client.crt": .etcdServer,
    "etcd/peer-server-client.crt": .etcdPeer, "etcd/server-ca.crt": .etcdCA,
    "etcd/peer-ca.crt": .etcdCA, "client-kube-apiserver.crt": .kubeletClient,
    "client-auth-proxy.crt": .frontProxyClient, "request-header-ca.crt": .frontProxyCA,
  ]

  private let input: FormatInput
  private(set) var certificates: [Certificate] = []
  private(set) var problems: [InputProblem] = []

  init(of part: ClusterFragment, _ input: FormatInput) {
    self.input = input
    if part.format == .k3s { readK3s(at: part.anchor) }
    for set in part.flagSets where !set.isRunning {
      if set.component.electsLeader { readKubeconfig(of: set) }
      for use in Self.certificateFlags[set.component] ?? [] {
        // A file that also holds the private key is not opened.
        guard let flag = set.flag(use.flag), let path = flag.text,
          path != set.flag(use.keyFlag)?.text
        else { continue }
        let own = find(path)
        guard let file = own ?? findShared(path) else { continue }
        add(
          use.role, from: file, at: flag.valueSpan,
          issuer: path.hasPrefix("/etc/kubernetes/pki/") ? .kubeadm : .unknown,
          isServed: own != nil && use.role == .apiServer && set.flag("tls-sni-cert-key") == nil)
      }
    }
  }

  private mutating func readK3s(at span: Span) {
    for directory in input.ancestorDirectories {
      for tool in ["k3s", "rke2"] {
        let tls = "\(directory)var/lib/rancher/\(tool)/server/tls"
        if input.companionNames(inDirectory: tls).files.isEmpty { continue }
        for (name, role) in Self.k3sFiles {
          guard let file = input.companion("\(tls)/\(name)") else { continue }
          add(role, from: file, at: span, issuer: .k3s)
        }
        return
      }
    }
  }

  private mutating func readKubeconfig(of set: FlagSet) {
    guard let flag = set.flag("kubeconfig"), let path = flag.text, let file = find(path),
      let root = FormatInput(parsing: file).documents.documents.first?.root
    else { return }
    let current = root["current-context"]?.text
    let context = root["contexts"]?.children.first { $0["name"]?.text == current }?["context"]
    let users = root["users"]?.children ?? []
    let user = users.first { $0["name"]?.text == context?["user"]?.text } ?? users.first
    let role: Certificate.Role = set.component == .scheduler ? .scheduler : .controllerManager
    if let pem = user?["user"]?.located("client-certificate").flatMap({ find($0.value) }) {
      add(role, from: pem, at: flag.valueSpan, issuer: .unknown)
    }
    // Redacted or shortened data is not a certificate, and not a mistake.
    guard let data = user?["user"]?.located("client-certificate-data"),
      let bytes = Base64.decoded(Array(data.value.utf8)), bytes.contains("-----END")
    else { return }
    add(
      role, from: SourceFile(id: file.id, path: file.path, bytes: bytes), at: flag.valueSpan,
      issuer: path == "/etc/kubernetes/\(role.rawValue).conf" ? .kubeadm : .unknown)
  }

  /// Findings point at `span`, never into `file`, so that no excerpt can show a key.
  private mutating func add(
    _ role: Certificate.Role, from file: SourceFile, at span: Span, issuer: Certificate.Issuer,
    isServed: Bool = false
  ) {
    let blocks = X509.blocks(in: file)
    if let index = blocks.firstIndex(where: { $0 == nil }) {
      problems.report("certificate \(index + 1) in \(file.path) is malformed or truncated", span)
      return
    }
    // A CA file may hold a chain, which needs every link, and the old and new certificates of a renewed CA.
    let all = blocks.compactMap(\.self)
    let ends = Dictionary(all.map { ($0.subject, $0.expires) }, uniquingKeysWith: max)
    guard let found = all.first, let end = ends.values.min() else { return }
    var certificate = Certificate(role, expires: role.isAuthority ? end : found.expires, at: span)
    if role.isAuthority { certificate.authority = file.name }
    certificate.issuer = issuer
    certificate.names = isServed ? found.names : nil
    certificates.append(certificate)
  }

  /// Returns the copy of a machine's file: at its full path below a directory above the input, or at a
  /// shortened path such as `pki/etcd/peer.crt` in the machine's own directory.
  private func find(_ path: String) -> SourceFile? {
    let steps = path.split(separator: "/")
    guard !steps.isEmpty, !path.hasSuffix(".key"), !steps.contains("..") else { return nil }
    let directories = input.ancestorDirectories
    let isNested = ["manifests/", "systemd/", "units/"].contains(where: input.directory.hasSuffix)
    // kubeadm has both `ca.crt` and `etcd/ca.crt`.
    let shortest = steps.dropLast().last == "etcd" ? 2 : 1
    let whole = steps.count < 2 ? [] : directories.map { $0 + steps.joined(separator: "/") }
    let shortened = directories.prefix(isNested ? 2 : 1).flatMap { directory in
      (shortest...max(shortest, steps.count - 1)).reversed().map {
        directory + steps.suffix($0).joined(separator: "/")
      }
    }
    return (whole + shortened).firstResult(input.companion)
  }

  /// Returns the file with the same name in a directory of certificates that is in, or next to, the machine's own.
  private func findShared(_ path: String) -> SourceFile? {
    let name = PathName.base(path)
    // Every kubeadm node has its own files under the same names.
    guard !path.hasPrefix("/etc/kubernetes/pki/"), !name.hasSuffix(".key") else { return nil }
    let depth = input.directory.split(separator: "/").reversed().prefix {
      ["etc", "kubernetes", "manifests", "systemd", "system", "units"].contains($0)
    }.count
    let candidates = input.ancestorDirectories.prefix(depth + 2).flatMap { directory in
      ["certs", "certificates", "pki", "ssl", "tls"].map { "\(directory)\($0)/\(name)" }
    }
    return candidates.firstResult(input.companion)
  }
}

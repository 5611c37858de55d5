import ClusterModel
import Syntax

struct EtcdClientCertIncomplete: Rule {
  private static let kubeadmWithoutCA = Grade.refused.only("if a kubeadm config has no CA")
  private static let missingCAGrade = Grade.alwaysWarning.only(
    "if any other config has no CA, or an https endpoint has none of the three")

  static let about = RuleMetadata(
    name: "etcd-client-cert-incomplete", category: .pki,
    grades: [
      .refused.only("if only the certificate or only the key is set"), kubeadmWithoutCA,
      missingCAGrade,
    ],
    summary: "An API server is missing the CA, client certificate or key for etcd.",
    rationale: """
      kube-apiserver fails to start with a certificate but no key, or a key but no certificate. Without \
      a CA, it trusts etcd's certificate only if the system trust store does, and kubeadm rejects the \
      config. With none of the three, it cannot connect to an etcd that requires client certificates. \
      In each case, the API server cannot serve requests.
      """,
    remedy: "Set --etcd-cafile, --etcd-certfile and --etcd-keyfile together.",
    sources: [
      "etcd client/pkg/transport/listener.go ClientConfig: both certificate and key",
      "cmd/kubeadm/app/apis/kubeadm/validation/validation.go ValidateEtcd",
    ],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.apiServer(
          "etcd-servers: https://10.0.0.1:2379", "etcd-cafile: /etc/etcd/ca.crt",
          "etcd-certfile: ⟦/etc/etcd/client.crt⟧")),
      .bad(
        ExampleText.unit(
          "⟦/usr/local/bin/kube-apiserver⟧", "--etcd-servers=https://10.0.0.1:2379",
          "--allow-privileged=true"),
        file: "kube-apiserver.service"),
      .bad(
        ExampleText.pod("⟦kube-apiserver⟧", "--etcd-servers=https://10.0.0.1:2379"),
        file: "kube-apiserver.yaml"),
      .bad(
        ExampleText.externalEtcd(
          "https://10.0.0.1:2379", "certFile: ⟦/etc/etcd/client.crt⟧",
          "keyFile: /etc/etcd/client.key"),
        file: "kubeadm.yaml"),
      .bad(
        ExampleText.externalEtcd(
          "https://10.0.0.1:2379", "caFile: /etc/etcd/ca.crt",
          "keyFile: ⟦/etc/etcd/client.key⟧"),
        file: "kubeadm.yaml"),
      .good(
        ExampleCluster.external(
          ExampleCluster.allMembersFlag,
          "etcd-cafile: /etc/etcd/ca.crt", "etcd-certfile: /etc/etcd/client.crt",
          "etcd-keyfile: /etc/etcd/client.key")),
      .good(
        ExampleText.apiServer(
          "etcd-servers: https://10.0.0.1:2379", "etcd-cafile: /etc/etcd/ca.crt",
          "etcd-certfile: /etc/etcd/client.crt", "etcd-keyfile: /etc/etcd/client.key")),
      .good(
        ExampleText.apiServer(
          "etcd-servers: https://10.0.0.1:2379", "etcd-cafile: /etc/etcd/ca.crt")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let violations = view.cluster.invocations(of: .apiServer).compactMap { violation($0, view) }
    return violations.isEmpty ? [kubeadmViolation(in: view.cluster)].compactMap(\.self) : violations
  }

  private static let caFileFlag = "etcd-cafile"
  private static let certificate = "etcd-certfile"
  private static let key = "etcd-keyfile"

  private func violation(_ invocation: Invocation, _ view: ClusterView) -> Violation? {
    /// Returns the flag unless its path is empty, which counts as unset.
    func file(_ name: String) -> (flag: Flag, flagSet: Int)? {
      invocation.flag(name).flatMap { $0.flag.text == "" ? nil : $0 }
    }
    let (certificate, key) = (file(Self.certificate), file(Self.key))
    if let half = certificate ?? key, certificate == nil || key == nil {
      // Flags after a truncated command never reach the process, so the pair really is incomplete.
      guard invocation.incompletenessReason == nil || view.cluster.isTruncated(invocation) else {
        return nil
      }
      let missing = certificate == nil ? Self.certificate : Self.key
      var violation = missingPartnerViolation(
        of: missing, beside: half,
        "--\(half.flag.name) is set without --\(missing), so the API server will not start", view)
      violation.failingInvocations = [invocation]
      return violation
    }
    guard invocation.incompletenessReason == nil, file(Self.caFileFlag) == nil else { return nil }
    if let certificate {
      let isKubeadm = view.cluster.flagSets[certificate.flagSet].format == .kubeadm
      let effect =
        isKubeadm
        ? "kubeadm rejects the config" : "only the system CAs can verify etcd"
      var violation = missingPartnerViolation(
        of: Self.caFileFlag, beside: certificate,
        "the etcd client certificate is set without --\(Self.caFileFlag), so \(effect)", view)
      violation.grade = isKubeadm ? Self.kubeadmWithoutCA : Self.missingCAGrade
      return violation
    }
    guard view.isOnCommandLine(invocation), let anchor = invocation.anchor,
      let endpoint = view.list("etcd-servers", invocation)
        .first(where: { $0.value.inLowercase.hasPrefix("https://") })
    else { return nil }
    var violation = Violation(
      "\(endpoint.value) uses TLS, but no CA, client certificate or key is set",
      of: view.title(ofFlagSet: invocation.layers.last ?? 0), at: anchor)
    violation.related = [.init("https endpoint", at: endpoint.span)]
    violation.notes = ["etcd rejects the connection if it requires client certificates"]
    violation.grade = Self.missingCAGrade
    violation.help = "set --\(Self.caFileFlag), --\(Self.certificate) and --\(Self.key)"
    return violation
  }

  /// Reports https endpoints under `etcd.external` without any TLS file. kubeadm adds none of its own.
  private func kubeadmViolation(in cluster: Cluster) -> Violation? {
    let sets = cluster.flagSets.filter { $0.component == .apiServer }
    let mayHaveFiles = sets.contains { set in
      set.format != .kubeadm
        || [Self.caFileFlag, Self.certificate, Self.key].contains { set.flag($0) != nil }
    }
    let servers = cluster.commonAPIServer?.servers ?? cluster.apiServers.first?.servers
    let external = sets.first { set in
      guard case .namedFields(let fields) = set.style else { return false }
      return fields[Self.caFileFlag] != nil && set.absence == .isDefault
    }
    guard !mayHaveFiles, let span = external?.anchor,
      let endpoint = servers?.endpoints.first(where: { $0.url?.scheme == "https" })?.text,
      endpoint.span.file == span.file
    else { return nil }

    var violation = Violation(
      "\(endpoint.value) uses TLS, but no CA, client certificate or key is set",
      of: Component.apiServer.program, at: endpoint.span)
    violation.notes = ["etcd rejects the connection if it requires client certificates"]
    violation.grade = Self.missingCAGrade
    violation.help = "set `caFile`, `certFile` and `keyFile` under `etcd.external`"
    return violation
  }

  /// Returns a violation for a flag that is set without the flag that it requires.
  private func missingPartnerViolation(
    of missing: String, beside given: (flag: Flag, flagSet: Int), _ what: String,
    _ view: ClusterView
  ) -> Violation {
    var violation = Violation(
      what, of: view.title(ofFlagSet: given.flagSet), at: given.flag.valueSpan)
    violation.help = "add --\(missing)"
    violation.setFix(
      "add --\(missing) with the path to the file", safety: .suggestion,
      [.setFlag(flagSet: given.flagSet, name: missing, value: "PATH_TO_FILE")])
    return violation
  }
}

import ClusterModel
import Syntax

struct ConfigurationVersionRefused: Rule {
  private static let talosGrade = Grade.alwaysWarning.only(
    "for Talos, which may have been upgraded since")

  static let about = RuleMetadata(
    name: "configuration-version-refused", category: .version, grades: [.refused, talosGrade],
    summary: "A config file has an API version that the component's version does not support.",
    rationale: """
      Each component supports only a few API versions of its config files, and new releases drop the \
      oldest. With an unsupported version, kubeadm cannot install or upgrade the cluster, and \
      kube-apiserver or kube-scheduler will not start.
      """,
    remedy: """
      Convert the file to a supported API version. For a kubeadm config, run `kubeadm config \
      migrate` with a kubeadm release that still supports the old version.
      """,
    sources: [
      "kubernetes/kubernetes#114540, #136016 (kubeadm v1beta2, v1beta3)",
      "k8s.io/kube-scheduler config, 1.18 to 1.37",
      "k8s.io/apiserver pkg/apis/audit, pkg/apis/apiserver, 1.22 to 1.37",
    ],
    usesReleaseTables: true,
    stopsComponent: true,
    examples: [
      .bad(
        """
        apiVersion: ⟦kubeadm.k8s.io/v1beta2⟧
        kind: ClusterConfiguration
        kubernetesVersion: v1.29.3

        """, file: "kubeadm.yaml"),
      .good(
        """
        apiVersion: kubeadm.k8s.io/v1beta3
        kind: ClusterConfiguration
        kubernetesVersion: v1.29.3

        """, file: "kubeadm.yaml"),
    ])

  /// The program that reads a kind of config, and the releases that support each API version.
  private struct ConfigConsumer {
    let program: String
    let versions: [(name: String, lifetime: Lifetime)]

    init(_ program: String, _ versions: KeyValuePairs<String, String>) {
      self.program = program
      self.versions = versions.map { ($0, Lifetime($1[...])) }
    }

    /// Returns the newest API version that a release supports.
    func newest(in release: Release) -> String? {
      versions.last { $0.lifetime.state(in: release) == .known }?.name
    }
  }

  private static let talos = ManagingTool.talos.rawValue

  /// The readers by kind, or by API group if all its kinds share versions. The Talos entry lists
  /// the Kubernetes releases that each Talos release supports (pkg/machinery/compatibility).
  private static let consumers = [
    "kubeadm.k8s.io": ConfigConsumer(
      "kubeadm",
      [
        "v1alpha1": "-1.12", "v1alpha2": "1.11-1.13", "v1alpha3": "1.12-1.15",
        "v1beta1": "1.13-1.22", "v1beta2": "1.15-1.27", "v1beta3": "1.22-1.37", "v1beta4": "1.31-",
      ]),
    "kubescheduler.config.k8s.io": ConfigConsumer(
      "kube-scheduler",
      [
        "v1alpha1": "-1.20", "v1alpha2": "1.18-1.20", "v1beta1": "1.19-1.23",
        "v1beta2": "1.22-1.28", "v1beta3": "1.23-1.29", "v1": "1.25-",
      ]),
    "KubeletConfiguration": ConfigConsumer("kubelet", ["v1beta1": "-"]),
    "KubeProxyConfiguration": ConfigConsumer("kube-proxy", ["v1alpha1": "-"]),
    "audit.k8s.io": ConfigConsumer(
      "kube-apiserver", ["v1alpha1": "-1.24", "v1beta1": "-1.24", "v1": "-"]),
    "AuthenticationConfiguration": ConfigConsumer(
      "kube-apiserver", ["v1alpha1": "1.29-", "v1beta1": "1.30-", "v1": "1.34-"]),
    "AuthorizationConfiguration": ConfigConsumer(
      "kube-apiserver", ["v1alpha1": "1.29-", "v1beta1": "1.30-", "v1": "1.32-"]),
    "AdmissionConfiguration": ConfigConsumer("kube-apiserver", ["v1alpha1": "-", "v1": "-"]),
    "PodSecurityConfiguration": ConfigConsumer(
      "kube-apiserver", ["v1alpha1": "1.22-", "v1beta1": "1.23-", "v1": "1.25-"]),
    "EgressSelectorConfiguration": ConfigConsumer(
      "kube-apiserver", ["v1alpha1": "-", "v1beta1": "-"]),
    "LeaderMigrationConfiguration": ConfigConsumer(
      "kube-controller-manager", ["v1alpha1": "-", "v1beta1": "1.22-", "v1": "1.24-"]),
    "EncryptionConfiguration": ConfigConsumer("kube-apiserver", ["v1": "-"]),
    "TracingConfiguration": ConfigConsumer(
      "kube-apiserver", ["v1alpha1": "1.22-", "v1beta1": "1.26-", "v1": "1.34-"]),
    talos: ConfigConsumer(
      talos,
      [
        "1.3": "-1.27", "1.4": "-1.28", "1.5": "-1.29", "1.6": "-1.30", "1.7": "1.25-1.31",
        "1.8": "1.26-1.32", "1.9": "1.27-1.33", "1.10": "1.28-1.34", "1.11": "1.29-1.35",
        "1.12": "1.30-1.36", "1.13": "1.31-1.37", "1.14": "1.32-1.38",
      ]),
    "KMS plugins": ConfigConsumer("kube-apiserver", ["v1": "-1.29", "v2": "1.25-"]),
  ]

  func violations(in view: ClusterView) -> [Violation] {
    let release = view.cluster.version.map(Release.init)
    return view.marks.compactMap { mark in
      guard case .configurationVersion(let kind) = mark.kind else { return nil }
      let parts = mark.text.words(separatedBy: "/")
      guard let name = parts.last else { return nil }
      if kind == Self.talos { return Self.talosRefusal(of: name, in: release, at: mark.span) }
      let isOfKind = Self.consumers[kind] != nil
      guard let reader = Self.consumers[isOfKind ? kind : parts[0]],
        let (when, help) = Self.refusal(of: name, by: reader, in: release)
      else { return nil }
      let title = isOfKind ? "\(kind) \(name)" : mark.text
      let program = reader.program + (when.isEmpty ? "" : release.map { " \($0)" } ?? "")
      var violation = Violation("\(program) does not support \(title)\(when)", at: mark.span)
      (violation.help, violation.cause) = (help, title)
      violation.isUnknownName = !reader.versions.contains { $0.name == name }
      violation.isTypo = Typo.isLikely(apiVersion: name, among: reader.versions.map(\.name))
      violation.failingInvocations = view.invocations(reading: mark.span.file)
      return violation
    }
  }

  /// Reports a Kubernetes release that is too new or too old for the Talos version.
  private static func talosRefusal(
    of version: String, in release: Release?, at place: Span
  ) -> Violation? {
    guard let release,
      let lifetime = consumers[talos]?.versions.first(where: { $0.name == version })?.lifetime,
      lifetime.state(in: release) != .known
    else { return nil }
    let isNew = lifetime.state(in: release) == .gone
    var violation = Violation(
      "Kubernetes \(release) is too \(isNew ? "new" : "old") for Talos \(version)",
      at: place)
    violation.help = "upgrade \(isNew ? "Talos" : "Kubernetes") first"
    violation.grade = talosGrade
    return violation
  }

  /// Returns a message suffix such as " yet" and the help, or `nil` if the version may be
  /// supported.
  private static func refusal(
    of name: String, by reader: ConfigConsumer, in release: Release?
  ) -> (when: String, help: String)? {
    var conversionHelp: String {
      let newest = reader.newest(in: release ?? FlagTable.newest(of: .apiServer))
      return "convert the config to \(newest ?? "a supported version")"
    }
    guard let lifetime = reader.versions.first(where: { $0.name == name })?.lifetime else {
      return ("", conversionHelp)
    }
    guard let release else { return nil }
    switch lifetime.state(in: release) {
    case .known: return nil
    case .notYet:
      // kubeadm of the next minor release can also manage this cluster.
      let next = Release(major: release.major, minor: release.minor + 1)
      guard reader.program != "kubeadm" || lifetime.state(in: next) == .notYet else { return nil }
      return (" yet", conversionHelp)
    case .gone:
      if name == "v1", reader.newest(in: release) == "v2" {
        return (" anymore", "use a KMS v2 plugin, or add KMSv1=true to --feature-gates")
      }
      return (
        " anymore",
        reader.program == "kubeadm" ? migrationHelp(of: name, reader, release) : conversionHelp
      )
    }
  }

  /// Returns help that lists the kubeadm releases to migrate with. Each must read the old API
  /// version, and writes the newest one that it supports.
  private static func migrationHelp(of name: String, _ reader: ConfigConsumer, _ release: Release)
    -> String
  {
    var programs: [String] = []
    var name = name
    while let lifetime = reader.versions.first(where: { $0.name == name })?.lifetime,
      let gone = lifetime.gone, gone <= release
    {
      let last = Release(major: gone.major, minor: gone.minor - 1)
      programs.append("\(last)")
      guard let newest = reader.newest(in: last), newest != name else { break }
      name = newest
    }
    return "run `kubeadm config migrate` with kubeadm \(programs.joined(separator: ", then with "))"
  }
}

package import ClusterModel
package import FormatSupport
package import Syntax

/// `KubeSchedulerConfiguration`, v1alpha1 to v1, and kubelet kubeconfigs.
/// `KubeControllerManagerConfiguration` is skipped, because kube-controller-manager uses that type
/// only internally and has no `--config` flag.
package enum ComponentConfigFormat: Format {
  package static let signature: Signature = .any(
    .words(ComponentConfigReader.kinds), "system:node:",
    .all(
      "Config",
      .any("kubelet.conf", "kubelet.kubeconfig", .test { $0.file.name.hasPrefix("kubelet.") })))

  package static func detect(_ input: FormatInput) -> Detection {
    let hasConfigKind = input.outline.contains { ComponentConfigReader.kinds.contains($0.kind) }
    if hasConfigKind && !input.looksLikeScript { return .certain }
    return Kubeconfig.isOfKubelet(input) ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: detect(input), isRunnable: true) { root, facts in
      if root["kind"]?.text == "Config", Kubeconfig.isOfKubelet(input) {
        guard let server = Kubeconfig.server(in: root) else { return nil }
        var part = ClusterFragment.kubeletFragment(asking: server, .componentConfig)
        part.stated.kubeletVerifiesServer = Kubeconfig.verifiesServer(in: root)
        return [part]
      }
      guard let kind = root["kind"]?.text, ComponentConfigReader.kinds.contains(kind) else {
        return nil
      }
      guard kind == ComponentConfigReader.scheduler else {
        return facts.skipDocument("kube-controller-manager does not read a configuration file")
      }
      guard ComponentConfigReader.isPrimaryComponent(root) else {
        return facts.skipDocument("this configures an additional scheduler, not the default one")
      }
      let set = ComponentConfigReader(facts: facts).read(root)
      return [ComponentFacts.part(of: [set], file: input.file)]
    }
  }
}

extension SourceFile {
  /// Returns the first document of a kind, or `nil` if there is none or the file is invalid.
  func document(ofKind kind: String) -> DataNode? {
    let documents = FormatInput(parsing: self).documents
    guard documents.problems.isEmpty else { return nil }
    return documents.documents.lazy.map(\.root).first { $0["kind"]?.text == kind }
  }
}

extension ClusterFragment {
  /// Returns a node fragment that records which API server the kubelet connects to.
  package static func kubeletFragment(asking server: Located<String>, _ format: FormatName)
    -> ClusterFragment
  {
    var part = ClusterFragment(format: format, anchor: server.span, isWhole: false)
    part.stated.kubeletServer = server
    return part
  }
}

/// Reads a scheduler config's leader election settings as the equivalent flags
/// (k8s.io/component-base config/v1alpha1 `LeaderElectionConfiguration`).
package struct ComponentConfigReader {
  static let scheduler = "KubeSchedulerConfiguration"
  static let kinds: Set<String> = [scheduler, "KubeControllerManagerConfiguration"]

  let facts: FactReader

  package init(facts: FactReader) { self.facts = facts }

  /// The equivalent flag for each `leaderElection` field.
  static let flags = [
    "leaderElect": "leader-elect",
    "leaseDuration": LeaderElection.Timing.lease.flag,
    "renewDeadline": LeaderElection.Timing.renewDeadline.flag,
    "retryPeriod": LeaderElection.Timing.retryPeriod.flag,
    "resourceLock": "leader-elect-resource-lock",
    "resourceName": "leader-elect-resource-name",
    "resourceNamespace": "leader-elect-resource-namespace",
  ]

  /// Returns the field that is equivalent to a flag, if any.
  package static func field(of flag: String) -> String? { flags.first { $0.value == flag }?.key }

  /// Returns whether the config has the default profile. Without it, this is a secondary scheduler
  /// (pkg/scheduler/apis/config/v1/defaults.go).
  static func isPrimaryComponent(_ root: DataNode) -> Bool {
    let profiles = root["profiles"]?.children ?? []
    // Versions without profiles have a top-level `schedulerName`.
    let names = profiles.isEmpty ? [root["schedulerName"]] : profiles.map { $0["schedulerName"] }
    return names.contains { $0.map { $0.isNull || $0.text == "default-scheduler" } ?? true }
  }

  /// Returns the document's flags. A missing field, null or a zero duration means the flag's
  /// default (`RecommendedDefaultLeaderElectionConfiguration`).
  func read(_ root: DataNode) -> FlagSet {
    ConfigurationVersions.mark(root, facts)
    let version = root["apiVersion"]?.text ?? ""
    if version.hasSubstring("/v1beta") || version.hasSuffix("/v1") {
      facts.check(root, by: .scheduler)
      for entry in ["healthzBindAddress", "metricsBindAddress"].compactMap(root.entry)
      where version.hasSuffix("/v1") {
        facts.report(
          "kube-scheduler has no field `\(entry.key.text)` in v1; remove it", entry.key.valueSpan)
      }
    }
    return leaderElection(of: root)
  }

  /// Returns the `leaderElection` section of a scheduler config as flags.
  package func leaderElection(of root: DataNode) -> FlagSet {
    // kube-scheduler rejects the capitalized key, but the intent is clear.
    let entry = ["leaderElection", "LeaderElection"].firstResult(root.entry)
    let section = facts.mapping(entry?.value, "leaderElection")
    let flags = section.entries.filter { $0.key.kind == .scalar }.compactMap(flag)
    return FlagSet(
      component: .scheduler, flags: flags, style: .configurationFields,
      anchor: (entry?.key ?? root["kind"] ?? root).span, format: .componentConfig)
  }

  private func flag(_ key: DataNode, _ value: DataNode) -> Flag? {
    // A typo has already been reported, so read the field that was meant.
    let field = Spelling.nearest(to: key.text, among: Self.flags.keys.sorted()) ?? key.text
    guard let name = Self.flags[key.text] ?? Self.flags[field],
      let text = facts.scalar(value, key.text)
    else {
      return nil
    }
    let isDuration = LeaderElection.Timing(rawValue: name) != nil
    if isDuration, GoDuration.parse(text.value) == 0 { return nil }
    let known = value.bool().map { $0 ? "true" : "false" } ?? text.value
    return Flag(name, facts.flagValue(Located(known, text.span)), in: (key, value))
  }
}

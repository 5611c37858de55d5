internal import ClusterModel
internal import Syntax

/// The components that a mentioned setting is for, according to the nearest name of a program.
struct SettingOwner {
  let components: [Component]
  /// Whether the text alone shows a control-plane component.
  let isUnambiguous: Bool

  /// The kinds of objects whose settings are those of a workload, or that only report a setting.
  private static let otherKinds: Set = [
    "Deployment", "DaemonSet", "StatefulSet", "ReplicaSet", "Job", "CronJob", "ConfigMap",
    "HelmRelease", "HelmChart", "HelmChartConfig", "Application", "ApplicationSet",
    "CustomResourceDefinition", "ClusterServiceVersion", "PrometheusRule", "Lease", "Endpoints",
    "TenantControlPlane", "EtcdCluster",
  ]
  /// The words of a key or a command that installs an add-on or a throwaway cluster.
  private static let otherInstallers: Set = [
    "helm", "chart", "charts", "values", "minikube", "vcluster",
  ]

  /// Returns `nil` if the setting belongs to another program.
  init?(of name: SettingName, at range: Range<Int>, in text: IndentedText, path: String) {
    let line = text.line(at: range.lowerBound)
    let blocks = text.blocks(around: line)
    let before = text.string(text.excerpt(around: range).lowerBound..<range.lowerBound)
    func hasNearby(_ path: String) -> Bool {
      blocks.last?.lines.contains { text.string(ofLine: $0).hasSubstring(path) } == true
    }
    if Self.installsOtherProgram(blocks, before: before, in: text) { return nil }

    // Even a workload, such as a DaemonSet, may edit a static pod. Mounting their directory does not show that.
    let namesStaticPod = name.setting.components.contains {
      hasNearby("kubernetes/manifests/\($0.program)")
    }
    if !namesStaticPod, Self.isInOtherObject(blocks, in: text) { return nil }

    let setting = name.setting
    if setting.selectsDatastore {
      guard ProgramName.isNeutral(name.prefix) || name.prefix.last == "server" else { return nil }
      self.init(components: setting.components, isUnambiguous: true)
      return
    }

    let inName = ProgramName(words: name.prefix, among: setting.components)
    guard inName != nil || ProgramName.isNeutral(name.prefix) else { return nil }

    // `etcd_servers` is usually a group of hosts, so only the flag can do without a component in its name.
    let isPlainFlag = name.text.hasSuffix(setting.flag)
    let needsOwnComponent = setting == .etcdServers && !isPlainFlag
    let after = text.string(range.upperBound..<text.excerpt(around: range).upperBound)
    let programs =
      inName.map { [$0] }
      ?? (needsOwnComponent
        ? []
        : Self.nearestPrograms(
          among: setting.components, before: before, after: after, blocks: blocks, in: text,
          path: path))

    guard !programs.isEmpty else {
      // Only a whole flag of Kubernetes says enough by itself, and then it may be for any of its components.
      guard name.hasWholeFlag, !needsOwnComponent, setting.components != [.etcd] else { return nil }
      let editsManifest = hasNearby("kubernetes/manifests")
      let isAPIServerFlag = setting == .etcdServers && name.isFlag
      self.init(components: setting.components, isUnambiguous: editsManifest || isAPIServerFlag)
      return
    }

    let own = programs.filter { !$0.isForeign }
    if own.isEmpty { return nil }
    self.init(
      components: own.map(\.component).uniqued,
      isUnambiguous: name.hasWholeFlag || own.contains(where: \.isExact))
  }

  private init(components: [Component], isUnambiguous: Bool) {
    self.components = components
    self.isUnambiguous = isUnambiguous
  }

  /// Returns whether the blocks are part of a chart's values, or of a command for a throwaway cluster.
  private static func installsOtherProgram(
    _ blocks: [IndentedText.Block], before: String, in text: IndentedText
  ) -> Bool {
    let headers = blocks.compactMap(\.header)
    let keys =
      [before] + headers.dropFirst().map { String(text.string(ofLine: $0).prefix { $0 != ":" }) }
    let words = keys.flatMap(IndentedText.names).flatMap(KeyTerms.words).map(\.inLowercase)
    return words.contains(where: otherInstallers.contains)
  }

  /// Returns whether the blocks are part of a workload, or configure a program with a Lease of its own.
  private static func isInOtherObject(_ blocks: [IndentedText.Block], in text: IndentedText) -> Bool
  {
    let headers = blocks.compactMap(\.header)
    let siblings = headers + headers.flatMap(text.linesBefore) + blocks.flatMap(text.children)
    return siblings.contains { line in
      // A Kustomize patch has the kind below `target`.
      let isTarget = text.string(ofLine: line).hasSubstring("target:")
      return (line...line + (isTarget ? 3 : 0)).contains { hasOtherKind(text.string(ofLine: $0)) }
        || hasOtherLease(text.string(ofLine: line))
    }
  }

  /// Returns whether a line names the Lease of another program, such as a second scheduler.
  private static func hasOtherLease(_ line: String) -> Bool {
    let names = IndentedText.names(in: line)
    return zip(names, names.dropFirst()).contains { key, lease in
      (key == "resourceName" || key.hasSuffix("leader-elect-resource-name"))
        && Component(rawValue: lease) == nil
    }
  }

  private static func hasOtherKind(_ line: String) -> Bool {
    guard line.hasSubstring("kind") else { return false }
    let names = IndentedText.names(in: line)
    return zip(names, names.dropFirst()).contains { $0 == "kind" && otherKinds.contains($1) }
  }

  /// Returns the programs that the line names, or else its innermost block that names any, or else the path.
  private static func nearestPrograms(
    among components: [Component], before: String, after: String, blocks: [IndentedText.Block],
    in text: IndentedText, path: String
  ) -> [ProgramName] {
    func programs(in text: String) -> [ProgramName] {
      IndentedText.names(in: text).compactMap { name in
        ProgramName(words: KeyTerms.words(of: name).map(\.inLowercase), among: components)
      }
    }
    // The key of another line opens another section, so only its value counts.
    func programs(inValueAt line: Int) -> [ProgramName] {
      let content = text.string(ofLine: line).drop(while: " -".contains)
      let key = content.prefix { $0.isLetter || $0 == "_" || $0 == "\"" }
      let value = content.dropFirst(key.count)
      return programs(in: String(value.first == ":" ? value : content)).filter { !$0.isForeign }
    }

    if let nearest = programs(in: before).last { return [nearest] }
    let later = programs(in: after).filter { !$0.isForeign }
    if !later.isEmpty { return later }

    let line = blocks[0].header ?? 1
    for block in blocks {
      if let header = block.header, header != line {
        let named = programs(in: text.string(ofLine: header))
        if !named.isEmpty { return named }
      }

      // A list item or a task is about one thing, but a script goes from one program to the next.
      let others = block.lines.filter { $0 != line }
      let named =
        block.header == nil
        ? others.sorted { abs($0 - line) < abs($1 - line) }.lazy.map(programs).first { !$0.isEmpty }
          ?? []
        : others.flatMap(programs)
      if !named.isEmpty { return named }
    }
    return programs(in: path).filter(\.isExact).suffix(1)
  }
}

/// A name that has the words of a control-plane component.
private struct ProgramName {
  let component: Component
  /// Whether the name is Kubernetes' own, unlike `scheduler`.
  let isExact: Bool
  /// Whether another word makes it a different program, such as `cloud-controller-manager`.
  let isForeign: Bool

  private static let spellings: [(words: [String], component: Component)] = [
    (["scheduler"], .scheduler), (["controller", "manager"], .controllerManager),
    (["controllermanager"], .controllerManager), (["kube", "controller"], .controllerManager),
    (["apiserver"], .apiServer), (["api", "server"], .apiServer), (["kube", "api"], .apiServer),
    (["etcd"], .etcd),
  ]
  /// The words that name no program besides Kubernetes. `k3s` and `k8s` lose their digits.
  private static let neutralWords: Set = [
    "kube", "kubernetes", "kubeadm", "kubespray", "k", "s", "rke", "talos", "microk", "cluster",
    "control", "plane", "master", "default", "custom", "extra", "arg", "args",
  ]

  static func isNeutral(_ words: some Sequence<String>) -> Bool {
    words.allSatisfy(neutralWords.contains)
  }

  init?(words: [String], among components: [Component]) {
    let match = Self.spellings.filter { components.contains($0.component) }.firstResult {
      spelling in
      words.firstRange(of: spelling.words).map { (component: spelling.component, range: $0) }
    }
    guard let (component, range) = match else { return nil }

    let lastWord = words[..<range.lowerBound].last
    self.component = component
    isExact = component == .etcd || lastWord == "kube" || words[range.lowerBound] == "kube"
    isForeign =
      words[range.lowerBound] != "kube" && lastWord.map(Self.neutralWords.contains) == false
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides whether an unread entry says where a component runs, or how many instances it has.
extension UnreadPart {
  /// The last words of a key that counts the instances of a component.
  private static let instanceWords: Set = [
    "replica", "replicas", "instances", "copies", "pods", "processes",
  ]

  /// The number in `scheduler: {replicas: 1}`, `api_servers: 2` or `replicas: {scheduler: 1}`.
  var replicaCount: Int? {
    guard let number = value.number, !context.isInMachineList, !isAboutAnotherTopic else {
      return nil
    }

    // In `[{name: scheduler, replicas: 1}]`, the name takes the place of a key.
    let parents =
      context.path
      + [context.section?.located("name")?.value].compactMap(\.self).filter(KeyTerms.isKnown)

    // The other words name the component, as in `scheduler_pods`, or a bound, as in `min_replicas`.
    if keyWords.last.map(Self.instanceWords.contains) == true {
      return Self.namesComponent(parents + [keyWords.dropLast().joined(separator: "-")])
        ? number : nil
    }
    guard let keyTerms = KeyTerms(key.text), keyTerms.hasOnly(.count, .machines),
      Self.namesComponent(parents + [key.text])
    else { return nil }
    if !keyTerms.hasOnlySubjectsAndFillers { return number }

    // The key is only a name, so the section must not give it another meaning, as `verbosity` does.
    let isInCountingSection =
      context.path.last.map { Self.mayCount($0) || ComponentList.isKey($0) } ?? true
    return keyTerms.namesClusterPart && isInCountingSection ? number : nil
  }

  /// Returns whether the innermost part of the cluster among these keys is a Kubernetes component.
  /// `volcano_scheduler` and `cloud_controller_manager` are other programs.
  private static func namesComponent(_ keys: [String]) -> Bool {
    let owner = keys.last {
      (KeyTerms($0) ?? KeyTerms.ifLastWordIsKnown($0))?.namesClusterPart == true
    }
    guard let owner, mayCount(owner), case .component(let component) = KeyTerms(owner)?.subject
    else { return false }
    return component != .etcd
  }

  /// Returns whether a key at most names a part of the cluster and its number.
  private static func mayCount(_ key: String) -> Bool {
    KeyTerms(key)?.hasOnly(.count, .machines, .layout) == true
  }

  /// Returns the hint for an entry that may put a component on only some of the control-plane nodes.
  func placementHint(given known: KnownFacts) -> TextMark.Hint? {
    let example = TextMark.Hint.form(SuggestedYAML.componentsExample)
    if let replicaCount {
      // Another file may give the nodes, in which case only a single instance is certainly too few.
      let nodeCount = known.counts[.nodes] ?? 2
      return replicaCount < nodeCount ? example : nil
    }

    let list = context.sequence ?? value
    let isSoftwareKey = ComponentList.isKey(key.text)
    guard context.isInMachineList, isSoftwareKey || list.kind == .sequence else { return nil }

    let names = list.kind == .scalar ? list.listedWords : list.texts
    if isSoftwareKey, let meant = names.firstResult({ ComponentList.correction(of: $0.value) }) {
      return .spelling(meant)
    }

    // A list with every component restricts nothing, and an etcd member runs etcd anyway.
    guard let listed = ComponentList(list, key: key.text), !listed.components.isEmpty else {
      return nil
    }
    let repeatsMember = context.terms.subject == .component(.etcd) && listed.running == [.etcd]
    return repeatsMember || listed.running == Component.all ? nil : example
  }
}

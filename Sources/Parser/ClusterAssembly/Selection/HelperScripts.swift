internal import ClusterModel
internal import Syntax

/// Finds scripts that start a component temporarily or somewhere else, for example to restore a
/// snapshot or on a laptop. Such a script is not another node of the cluster next to it.
enum HelperScripts {
  /// Returns a supersession for every document of every such script.
  static func supersessions(in documents: [Document]) -> [Supersession] {
    let scripts = Dictionary(grouping: documents.indices.filter { isScript(documents[$0]) }) {
      documents[$0].file
    }
    guard !scripts.isEmpty else { return [] }
    let configs = documents.indices.filter {
      scripts[documents[$0].file] == nil && describesControlPlane(documents[$0])
    }
    let neighborhood = Neighborhood(configs.map { documents[$0] })
    let numbered = Dictionary(
      Set(documents.map(\.path)).flatMap(PathClassifier.numberedNames).map { ($0, 1) },
      uniquingKeysWith: +)
    var replaced: [(file: FileID, by: Int, rule: AssemblyRule)] = []
    var alone: [[Int]] = []
    for (file, indices) in scripts.sorted(by: { $0.key < $1.key }) {
      let script = indices.map { documents[$0] }
      let related = neighborhood.relatedIndices(to: script, in: script[0].clusterDirectory)
        .map { configs[$0] }
      if related.isEmpty {
        alone.append(indices)
      } else if isHelper(script, beside: related.map { documents[$0] }, numbered) {
        replaced.append((file, related[0], .helperScript))
      }
    }
    replaced += alternatives(alone, in: documents).map { ($0.file, $0.by, .alternativeScript) }
    let byFile = Dictionary(grouping: documents.indices) { documents[$0].file }
    return replaced.flatMap { item in
      (byFile[item.file] ?? []).map {
        Supersession(document: $0, replacements: [item.by], rule: item.rule)
      }
    }
  }

  /// If several scripts each bootstrap a cluster on the same node, only the first is kept. One
  /// that names its node is preferred to one that does not.
  private static func alternatives(
    _ scripts: [[Int]], in documents: [Document]
  ) -> [(file: FileID, by: Int)] {
    let installers = scripts.filter { indices in
      indices.allSatisfy { bootstraps(documents[$0].part) }
        && PathClassifier.numberedNames(in: documents[indices[0]].path).isEmpty
    }.map { $0[0] }
    let byNode = Dictionary(grouping: installers) { index in
      let part = documents[index].part
      let node = part.machineHint.flatMap { isUnresolved($0) ? nil : $0.value }
      return [part.format == .k3s ? documents[index].directory : "", node ?? ""]
    }
    let unnamed = ["", ""]
    let firstNamed = byNode.filter { $0.key != unnamed }.map { $0.value[0] }.min()
    return byNode.flatMap { node, indices -> [(file: FileID, by: Int)] in
      let kept = node == unnamed ? firstNamed ?? indices[0] : indices[0]
      return indices.filter { $0 != kept }.map { (documents[$0].file, kept) }
    }.sorted { $0.file < $1.file }
  }

  /// `numbered` counts the paths that share a numbered name.
  private static func isHelper(
    _ script: [Document], beside configs: [Document], _ numbered: [String: Int]
  ) -> Bool {
    if script.contains(where: restoresSnapshot) { return true }
    if configs.contains(where: { repeats($0.part, script) }) { return true }
    // An install script may be the only file that names the external etcd of a list of hosts.
    let namesDatastore = script.contains {
      $0.part.format == .k3s && !MemberLists($0).voters.isEmpty
    }
    if namesDatastore, !configs.contains(where: \.locatesEtcd) { return false }
    // A script that only starts components that the cluster already has, on no known machine.
    let own = Set(script.flatMap(components))
    guard own.isSubset(of: configs.flatMap(components)),
      own.contains(.apiServer) || own.contains(.etcd),
      !MachineAssignment.spansMultipleMachines(script)
    else { return false }
    let hosts = Set(script.filter { !isKubeadmStub($0.part) }.flatMap(\.hosts))
    guard hosts.isEmpty || configs.allSatisfy({ hosts.isDisjoint(with: $0.hosts) }) else {
      return false
    }
    // `cp-2/install.sh` next to `cp-1/config.yaml` is another node.
    let isInSeries = PathClassifier.numberedNames(in: script[0].path).contains {
      numbered[$0, default: 0] > 1
    }
    return !isInSeries
      || configs.contains { $0.directory == script[0].directory && $0.directory != $0.root }
  }

  /// Whether a script sets up the same node as a config, or is a template of that config.
  private static func repeats(_ config: ClusterFragment, _ script: [Document]) -> Bool {
    if config.format == .kubeadm, config.isWhole, script.allSatisfy({ hasPlaceholders($0.part) }) {
      return true
    }
    guard let node = config.machineHint?.value, bootstraps(config) else { return false }
    return script.allSatisfy { $0.part.machineHint?.value == node }
  }

  private static func isScript(_ document: Document) -> Bool {
    let part = document.part
    let listsNodes = part.isWhole && part.nodes.contains { $0.address != nil }
    guard document.root != nil, !document.isPage, !listsNodes,
      part.format.has(.appearsInScripts) || isKubeadmStub(part)
    else { return false }
    let medium = part.provenance.medium
    // `/etc/default/etcd` has no extension either.
    return medium == .script || medium == .extensionless && part.format != .environmentFile
      || part.machineHint.map(isUnresolved) == true || hasPlaceholders(part) && medium != .data
  }

  private static func hasPlaceholders(_ part: ClusterFragment) -> Bool {
    part.format == .kubeadm && part.nodes.isEmpty
      && part.stated.marks.contains { $0.kind == .placeholder }
  }

  /// Whether a kubeadm config identifies no cluster, like those written for external etcd members.
  private static func isKubeadmStub(_ part: ClusterFragment) -> Bool {
    hasPlaceholders(part) || part.format == .kubeadm && part.nodes.isEmpty && part.endpoint == nil
  }

  /// Whether a node name is a variable, as in cloud-init text that Terraform renders.
  private static func isUnresolved(_ name: Located<String>) -> Bool {
    name.value.hasSubstring("${") || name.value.hasSubstring("{{")
  }

  private static func describesControlPlane(_ document: Document) -> Bool {
    !document.isPage && document.part.format != .kind && !components(of: document).isEmpty
  }

  /// Returns the components that a document runs. A description of a whole cluster runs them all.
  private static func components(of document: Document) -> [Component] {
    document.part.isWhole || document.part.nodesStatedAt != nil
      ? Component.allCases : document.part.flagSets.map(\.component)
  }

  /// Whether a fragment bootstraps a new cluster, rather than joining one.
  private static func bootstraps(_ part: ClusterFragment) -> Bool {
    if case .joins? = part.stated.start?.value { return false }
    let isAnyNode = part.machineHint.map(isUnresolved) == true && part.stated.joined == nil
    return part.explicitMachine == nil && (part.stated.start != nil || isAnyNode)
  }

  private static func restoresSnapshot(_ document: Document) -> Bool {
    document.part.flagSets.contains { $0.flag("force-new-cluster")?.text == "true" }
  }
}

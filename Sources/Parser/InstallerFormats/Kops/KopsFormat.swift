internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The kOps Cluster and InstanceGroup format (v1alpha2 and v1alpha3). The objects of one cluster
/// are merged, even across files.
package enum KopsFormat: Format {
  /// The API groups. `kops/` was used up to kOps 1.16 (pkg/apis/kops/register.go).
  package static let groups = ["kops.k8s.io/", "kops/"]
  static let kinds = ["Cluster", "InstanceGroup"]

  package static let signature: Signature = .words(groups)

  package static func detect(_ input: FormatInput) -> Detection {
    let isOurs = input.outline.contains { document in
      kinds.contains(document.kind) && groups.contains { document.apiVersion.hasPrefix($0) }
    }
    return isOurs ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let objects = input.documents.documents.map(\.root).filter { root in
      root.kind == .mapping && groups.contains(where: (root["apiVersion"]?.text ?? "").hasPrefix)
    }
    let reader = KopsReader(facts: FactReader(input, isRunnable: false))
    return ReadResult(
      parts: reader.parts(of: objects), of: objects.map(\.span), reader.facts, detect: .certain)
  }
}

/// Reads the kOps documents in one file into one fragment per cluster.
struct KopsReader {
  let facts: FactReader

  func parts(of objects: [DataNode]) -> [ClusterFragment] {
    let clusters = objects.filter { $0["kind"]?.text == "Cluster" }
    let groups = objects.filter { $0["kind"]?.text == "InstanceGroup" }
    var parts: [ClusterFragment] = []
    // Groups whose cluster label is missing or a placeholder are keyed by `nil`.
    var rest = Dictionary(grouping: groups) { Self.label(of: $0)?.value }
    for cluster in clusters {
      let metadata = facts.mapping(cluster["metadata"], "metadata")
      let name = facts.nameOrVariable(metadata?["name"], "metadata.name")
      var own = name.flatMap { rest.removeValue(forKey: $0.value) } ?? []
      // The label is optional in a single-cluster file. If the cluster's name is unknown, every
      // group is assumed to belong to it.
      if clusters.count == 1 {
        own += rest.removeValue(forKey: nil) ?? []
        if name.map({ Placeholder.isUnknown($0.value) }) != false { (own, rest) = (groups, [:]) }
      }
      parts.append(part(of: cluster, named: name, own))
    }
    return parts
      + rest.values.sorted { $0[0].span < $1[0].span }.map {
        part(of: nil, named: $0.first.flatMap(Self.label), $0)
      }
  }

  private static func label(of group: DataNode) -> Located<String>? {
    let label = group["metadata"]?["labels"]?.located("kops.k8s.io/cluster")
    return label.flatMap {
      !Placeholder.isUnknown($0.value) || $0.value.hasSubstring("$") ? $0 : nil
    }
  }

  /// Returns the identities that link a cluster across files. A variable has one value only within
  /// a directory.
  private func identities(of cluster: String?) -> [String] {
    guard let cluster else { return [] }
    return ["kops/Cluster/\(Placeholder.isUnknown(cluster) ? facts.input.directory : "")\(cluster)"]
  }

  /// Returns the fragment for a Cluster, or for InstanceGroups whose Cluster is in another file.
  private func part(
    of cluster: DataNode?, named name: Located<String>?, _ groups: [DataNode]
  ) -> ClusterFragment {
    let first = cluster ?? groups.first
    let place = first.map { $0["kind"]?.valueSpan ?? $0.span } ?? facts.file.span
    var part = ClusterFragment(format: .kops, anchor: place, isWhole: true)
    part.name = name.flatMap { Placeholder.isUnknown($0.value) ? nil : $0 }
    if let cluster {
      part.identities = identities(of: name?.value)
      KopsClusterReader.read(cluster, into: &part, facts: facts)
    } else {
      part.refersTo = identities(of: name?.value)
    }
    for group in groups { KopsGroupReader.read(group, into: &part, facts: facts) }
    KopsGroupReader.joinMistypedGroup(in: &part)
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }
}

extension FactReader {
  /// Returns a name, even if it has shell variables. envsubst gives each the same value everywhere, so
  /// such a name still links the objects that use it.
  func nameOrVariable(_ node: DataNode?, _ key: String) -> Located<String>? {
    fact(node, key) ?? node?.located.flatMap { $0.value.hasSubstring("$") ? $0 : nil }
  }

  /// Returns the name of an instance group, with each variable's name in place of its value.
  func groupName(_ node: DataNode?, _ key: String) -> Located<String>? {
    nameOrVariable(node, key)?.map { $0.filter { !"${}".contains($0) } }
  }

  /// Returns the group that a member names. A variable counts only if a group in the directory has it too.
  func groupReference(_ node: DataNode?, _ key: String) -> Located<String>? {
    guard let node, node.text.hasSubstring("$") else { return fact(node, key) }
    let names = input.companionNames(inDirectory: PathName.directory(of: file.path) ?? ".").files
    let others = names.filter(PathName.isYAML).compactMap { input.peek(input.directory + $0) }
    let isDefined = ([file] + others).lazy.filter { $0.bytes.contains("InstanceGroup") }
      .flatMap { YAMLParser.parse($0).documents }
      .contains { $0.root["metadata"]?["name"]?.text == node.text }
    return isDefined ? groupName(node, key) : fact(node, key)
  }
}

internal import ClusterModel
internal import Syntax

/// Applies kustomize patches to their base objects. Each overlay directory yields one cluster with
/// the patched machines, flags, endpoint and version, and the base is dropped unless an overlay uses it as it is.
enum Patches {
  private struct Overlay: Hashable {
    let base: Int
    let directory: String
  }

  static func applied(_ documents: [Document]) -> [Document] {
    guard documents.contains(where: \.part.isPatch) else { return documents }
    var result = documents
    var overlays: [Overlay: Int] = [:]
    var used: Set<Int> = []
    for index in documents.indices where documents[index].part.isPatch {
      let patch = documents[index].part
      guard patch.patchedFiles.isEmpty else {
        let bases = documents.indices.filter { patch.patchedFiles.contains(documents[$0].file) }
        guard let whole = bases.first(where: { documents[$0].part.isWhole }) else {
          // The overlay changes only a part of a cluster, such as kube-vip.
          for base in bases { result[base].missingFacts += patch.missingFacts }
          if !bases.isEmpty { used.insert(index) }
          continue
        }
        // A Cluster and its control plane may be in different files.
        let identities = bases.flatMap { documents[$0].part.identities }
        let owner = documents.indices.first {
          documents[$0].part.refersTo.contains(where: identities.contains)
        }
        result[index] = documents[index].changed { $0.name = documents[owner ?? whole].part.name }
        if !patch.keepsBase { used.formUnion(bases + [owner].compactMap(\.self)) }
        continue
      }
      guard let base = base(of: patch, in: documents) else { continue }
      if !patch.keepsBase { used.insert(base) }
      let overlay = Overlay(base: base, directory: documents[index].directory)
      if let first = overlays[overlay] {
        used.insert(index)
        result[first] = result[first].changed { applyOverlay(patch, over: &$0) }
      } else {
        overlays[overlay] = index
        result[index] = documents[index].changed { part in
          part = documents[base].part
          part.includedFiles.append(part.anchor.file)
          part.anchor = patch.anchor
          applyOverlay(patch, over: &part)
        }
      }
    }
    return result.indices.filter { !used.contains($0) }.map { result[$0] }
  }

  /// Returns the index of the document that a patch applies to, unless that is ambiguous.
  private static func base(of patch: ClusterFragment, in documents: [Document]) -> Int? {
    let candidates = documents.indices.filter { !documents[$0].part.isPatch }
    let named = candidates.first {
      documents[$0].part.identities.contains(where: patch.identities.contains)
    }
    if let named { return named }
    let matches = candidates.filter { index in
      let part = documents[index].part
      // A patch without a target name applies to any control plane.
      guard !patch.identities.isEmpty else {
        return part.format == .clusterAPI && part.nodesStatedAt != nil
      }
      return part.identities.contains { own in
        patch.identities.contains { mayBeSameObject(own, $0) }
      }
    }
    return matches.count == 1 ? matches[0] : nil
  }

  /// Returns whether two identities differ only in a namespace that one of them leaves out. A target
  /// without a namespace matches any, and a kustomization can set the namespace of its base.
  private static func mayBeSameObject(_ one: String, _ other: String) -> Bool {
    var steps = [one, other].map { $0.fields(at: "/", keepsEmpty: true) }
    guard steps.allSatisfy({ $0.count > 1 }) else { return false }
    let namespaces = steps.indices.map { steps[$0].remove(at: 1) }
    return steps[0] == steps[1] && namespaces.contains("")
  }

  /// Attaches each ClusterClass to the Cluster API clusters that use it.
  static func withClasses(_ documents: [Document]) -> [Document] {
    func isClass(_ document: Document) -> Bool {
      document.part.format == .clusterAPI && !document.part.isWhole
    }
    let classes = documents.filter(isClass)
    guard !classes.isEmpty else { return documents }
    return documents.filter { !isClass($0) }.map { document in
      var document = document
      for (index, gap) in document.missingFacts.enumerated().reversed() {
        guard let own = definition(gap.fact, for: document, among: classes) else { continue }
        document.attached.append(own)
        document.missingFacts.remove(at: index)
      }
      return document
    }
  }

  /// Returns the class that `[NAMESPACE/]ClusterClass/NAME` refers to. The namespace defaults to the
  /// cluster's. A manifest without a namespace can be applied to any, so it is the fallback.
  private static func definition(
    _ reference: String, for cluster: Document, among classes: [Document]
  ) -> Document? {
    func steps(_ text: String) -> [Substring] {
      text.split(separator: "/", omittingEmptySubsequences: false)
    }
    let path = steps(reference)
    let name = path.suffix(2).joined(separator: "/")
    let own = cluster.part.identities.first.flatMap { steps($0).dropFirst().first } ?? ""
    let namespace = path.count > 2 ? path[0] : own
    let endings = ["/\(namespace)/\(name)", "//\(name)"] + (namespace.isEmpty ? ["/\(name)"] : [])
    return endings.firstResult { ending in
      classes.first { $0.part.identities.contains { $0.hasSuffix(ending) } }
    }
  }

  private static func applyOverlay(_ patch: ClusterFragment, over part: inout ClusterFragment) {
    part.kubernetesVersion = patch.kubernetesVersion ?? part.kubernetesVersion
    part.endpoint = patch.endpoint ?? part.endpoint
    part.includedFiles += patch.includedFiles
    // A patch replaces a list rather than merging with it.
    let lists = patch.flagSets.filter { $0.style == .nameValueList }.map(\.component)
    part.flagSets.removeAll { $0.style == .nameValueList && lists.contains($0.component) }
    part.flagSets += patch.flagSets
    guard patch.nodesStatedAt != nil else { return }
    let name = part.machineGroups.first { $0.role == .controlPlane }?.name.value
    part.nodes = patch.nodes.enumerated().map { index, node in
      var node = node
      if let name { node.name = "\(name)-\(index + 1)" }
      return node
    }
    // Every replica gets the files of the control plane, which may include kube-vip.
    if let holder = (patch.balancers + part.balancers).first(where: { $0.node != nil }) {
      part.balancers.removeAll { $0.node != nil }
      part.balancers += part.nodes.map { node in
        var own = holder
        own.name = "\(holder.kind.rawValue)-\(node.name)"
        own.node = Located(node.name, node.span)
        return own
      }
    }
    part.nodesStatedAt = patch.nodesStatedAt
    part.machineGroups =
      patch.machineGroups + part.machineGroups.filter { $0.role != .controlPlane }
  }
}

internal import FormatSupport
internal import Syntax

/// The entries of a kustomization that could change a control-plane object, and whether haplan evaluates them.
///
/// It evaluates the patches of one kustomization that set the replicas, the version, the endpoint or the flags
/// of Cluster API objects.
struct OverlayChanges {
  /// A control-plane object among the resources.
  struct Object {
    let kind: String
    let name: String
    let isClusterAPI: Bool
    let file: FileID
  }

  /// One entry that could change such an object.
  struct Change {
    let span: Span
    let objects: [Object]
    var isEvaluated = false
    /// The fields that the entry sets, if a later entry would replace them.
    var fields: Set<String> = []
    /// The directory of the patch. Those of one overlay are applied together only if they share it.
    var directory: String?
  }

  private(set) var objects: [Object] = []
  private(set) var changes: [Change] = []
  private let input: FormatInput
  private var visited: Set<String> = []

  private static let evaluatedFields: Set = [
    "replicas", "version", "controlPlaneEndpoint", "extraArgs",
  ]
  /// The other fields of Cluster API objects that haplan reads. It cannot apply patches to them.
  private static let unevaluatedFields: Set = [
    "topology", "failureDomains", "controlPlaneAvailabilityZones", "external", "storage",
    "externalDatastoreSecret", "controlPlaneLoadBalancer", "apiServerLoadBalancer", "maxSurge",
    "managedLoadBalancer", "controlPlaneConfig", "$patch",
  ]
  private static let groups = ["cluster.x-k8s.io/", "kops.k8s.io/", "haplan.dev/"]
  /// The most kustomizations that are followed from one overlay.
  private static let maxKustomizations = 64

  init(of overlay: Overlay, _ input: FormatInput) {
    self.input = input
    add(overlay, isTop: true)
  }

  /// The first entry that keeps haplan from knowing the result.
  var unevaluated: Span? {
    let isRepeated = ["replicas", "version"].contains { field in
      changes.count { $0.fields.contains(field) } > 1
    }
    return
      (changes.first { !$0.isEvaluated }
      ?? (isRepeated || Set(changes.map(\.directory)).count > 1 ? changes.last : nil))?.span
  }

  private mutating func add(_ overlay: Overlay, isTop: Bool) {
    guard visited.count < Self.maxKustomizations, visited.insert(overlay.directory).inserted else {
      return
    }
    for path in overlay.paths(under: "resources", "bases") {
      if let base = Overlay(directory: path + "/", input) {
        add(base, isTop: false)
      } else if let file = input.peek(path) {
        objects += Self.objects(in: file)
      }
    }
    let inherited = changes.count
    for path in overlay.paths(under: "components") {
      if let component = Overlay(directory: path + "/", input) { add(component, isTop: false) }
    }
    guard !objects.isEmpty else { return }
    let earlier = changes.count
    for item in ["patches", "patchesStrategicMerge", "patchesJson6902"].flatMap({
      overlay.root[$0]?.children ?? []
    }) {
      addPatch(item, of: overlay)
    }
    for item in ["replacements", "transformers"].flatMap({ overlay.root[$0]?.children ?? [] }) {
      addTransformer(item, of: overlay)
    }
    for item in overlay.root["replicas"]?.children ?? [] {
      appendIfItHasTargets(
        Change(span: item.span, objects: objects.filter { $0.name == item["name"]?.text }))
    }
    // Without changes of its own, an overlay is the same as its base, which is checked by itself.
    guard !isTop || changes.count > inherited else { return changes = [] }
    for index in changes.indices.prefix(isTop ? earlier : .max) {
      changes[index].isEvaluated = false
    }
  }

  private static func objects(in file: SourceFile) -> [Object] {
    guard
      (groups + ["kube-vip"]).contains(where: {
        ByteSearch.firstIndex(of: $0, in: file.bytes, from: 0) != nil
      })
    else { return [] }
    return YAMLParser.parse(file).documents.flatMap(\.root.objects).compactMap { node in
      let kind = node["kind"]?.text ?? ""
      let name = node["metadata"]?["name"]?.text ?? ""
      let group = groups.first { node["apiVersion"]?.text.hasSubstring($0) == true }
      let isRelevant =
        group == nil
        ? ["DaemonSet", "Pod"].contains(kind) && name.hasSubstring("kube-vip")
        : ["Cluster", "ControlPlane", "ControlPlaneTemplate", "InstanceGroup"].contains(
          where: kind.hasSuffix)
          && node["spec"]?["role"]?.text != "Node"
      return isRelevant
        ? Object(kind: kind, name: name, isClusterAPI: group == groups[0], file: file.id) : nil
    }
  }

  private mutating func appendIfItHasTargets(_ change: Change) {
    if !change.objects.isEmpty { changes.append(change) }
  }

  /// Returns the documents of an entry, which are inline or in a file, and that file's path.
  private func documents(of entry: DataNode, in overlay: Overlay) -> (
    roots: [DataNode], path: String?
  ) {
    // In `patchesStrategicMerge`, an entry is a bare string: a multi-line patch, or a file name.
    let inline = entry["patch"] ?? (entry.text.hasSubstring("\n") ? entry : nil)
    if let inline {
      return (YAMLParser.parse(inline.mappedText, in: overlay.file).documents.map(\.root), nil)
    }

    // An entry that names no file, such as an inline replacement, is itself the document.
    guard let name = (entry["path"] ?? entry).located?.value else { return ([entry], nil) }
    let path = overlay.path(of: name)
    return (input.peek(path).map { YAMLParser.parse($0).documents.map(\.root) } ?? [], path)
  }

  /// Returns the objects that a patch's `target`, or a merge patch's own kind and name, may select.
  private func selected(by target: DataNode) -> [Object] {
    // A kind that is absent, or a pattern such as `.*ControlPlane`, is assumed to match any object.
    let kind = target["kind"]?.text
    let isExactKind = kind?.allSatisfy(\.isLetter) ?? false
    // A name may be a pattern or have a prefix, so it only serves to rule out other workloads.
    let name = (target["name"] ?? target["metadata"]?["name"])?.text
    let mayNameKubeVIP = name?.hasSubstring("vip") ?? true

    return objects.filter { object in
      if isExactKind, kind != object.kind { return false }
      let isKubeVIP = ["DaemonSet", "Pod"].contains(object.kind)
      return isKubeVIP ? mayNameKubeVIP : true
    }
  }

  /// One document of a patch entry: a strategic merge patch, or a list of JSON patch operations.
  private struct Patch {
    let root: DataNode
    let target: DataNode?
    /// The patch's file, or `nil` if the patch is inline.
    let path: String?

    var isMergePatch: Bool { root.kind == .mapping }

    /// Cluster API objects embed kube-vip's manifest as text, so any mention of kube-vip counts.
    var mayEditKubeVIPManifest: Bool { root.flowText.hasSubstring("kube-vip") }

    /// The JSON patch operations that change something.
    var operations: [DataNode] { root.children.filter { $0["op"]?.text != "test" } }

    /// Whether the target has a `labelSelector` or an `annotationSelector`.
    var usesSelector: Bool {
      target?.entries.contains { $0.key.text.hasSuffix("Selector") } == true
    }
  }

  /// Adds a change for each document of a patch entry that could affect the control plane.
  private mutating func addPatch(_ entry: DataNode, of overlay: Overlay) {
    let (documents, path) = documents(of: entry, in: overlay)
    let span = (entry["path"] ?? entry).span

    for document in documents {
      let patch = Patch(root: document, target: entry["target"], path: path)
      if let change = change(by: patch, of: overlay, at: span) { appendIfItHasTargets(change) }
    }
  }

  /// Returns the change that a patch makes, or `nil` if it touches nothing that haplan reads.
  private func change(by patch: Patch, of overlay: Overlay, at span: Span) -> Change? {
    let keys = Self.touchedKeys(of: patch)
    var change = Change(span: span, objects: selected(by: patch.target ?? patch.root))
    change.fields = keys.intersection(Self.evaluatedFields)

    // Unevaluated content affects the control plane, but haplan cannot compute the patched result.
    let hasUnevaluatedContent =
      !change.objects.allSatisfy(\.isClusterAPI) || !keys.isDisjoint(with: Self.unevaluatedFields)
      || patch.mayEditKubeVIPManifest
    guard hasUnevaluatedContent || !change.fields.isEmpty else { return nil }

    // A merge patch in a file is read from that file, and any other patch from the kustomization.
    let kustomizationPath = overlay.path(of: overlay.file.name)
    let mergePatchPath = patch.isMergePatch ? patch.path : nil
    change.directory = PathName.directory(of: mergePatchPath ?? kustomizationPath)

    if hasUnevaluatedContent || patch.usesSelector {
      change.isEvaluated = false
    } else if patch.isMergePatch {
      change.isEvaluated =
        Self.canFindKustomization(at: kustomizationPath, from: change.directory)
        && Self.canEvaluate(mergePatch: patch, on: change.objects)
    } else {
      change.isEvaluated = Self.canEvaluate(jsonPatch: patch)
    }
    return change
  }

  /// Returns the keys that a patch may set or remove, at any depth.
  private static func touchedKeys(of patch: Patch) -> Set<String> {
    var touched = Set(patch.root.entries.map(\.key.text))
    if let spec = patch.root["spec"] { touched.formUnion(keys(below: spec)) }

    for operation in patch.operations {
      touched.formUnion(pathSegments(of: operation))
      if let value = operation["value"] { touched.formUnion(keys(below: value)) }
    }
    return touched
  }

  private static func pathSegments(of operation: DataNode) -> [String] {
    (operation["path"]?.text ?? "").fields(at: "/").map { String($0) }
  }

  /// A patch file is applied only if its kustomization is in the same directory or the parent, because
  /// `Overlay.containing` looks no further.
  private static func canFindKustomization(at path: String, from patchDirectory: String?) -> Bool {
    let directory = PathName.directory(of: path)
    return patchDirectory == directory || patchDirectory.flatMap(PathName.directory) == directory
  }

  /// A merge patch is evaluated if it has the name of its target and deletes nothing.
  private static func canEvaluate(mergePatch patch: Patch, on objects: [Object]) -> Bool {
    let name = patch.root["metadata"]?["name"]?.text
    let namesItsTarget = patch.target == nil || objects.contains { $0.name == name }
    return namesItsTarget && !deletesField(patch.root)
  }

  /// A JSON patch is evaluated if it is inline, targets a control plane, and changes the evaluated
  /// fields only by assignment, as in `{op: replace, path: /spec/replicas, value: 3}`.
  private static func canEvaluate(jsonPatch patch: Patch) -> Bool {
    let targetsControlPlane = patch.target?["kind"]?.text.hasSuffix("ControlPlane") == true
    guard patch.path == nil, targetsControlPlane else { return false }

    return patch.operations.allSatisfy { operation in
      let segments = pathSegments(of: operation)
      if evaluatedFields.isDisjoint(with: segments) { return true }

      // A path addresses a list item by its index, or the end of the list by `-`.
      let editsListItem = segments.contains { $0 == "-" || Int($0) != nil }
      return ["add", "replace"].contains(operation["op"]?.text) && !editsListItem
    }
  }

  /// Adds replacements or a transformer, if they mention a control-plane object and a field that haplan reads.
  private mutating func addTransformer(_ item: DataNode, of overlay: Overlay) {
    let text = documents(of: item, in: overlay).roots.map { ($0["targets"] ?? $0).flowText }
      .joined()
    let hasField = Self.evaluatedFields.union(Self.unevaluatedFields).contains(
      where: text.hasSubstring)
    appendIfItHasTargets(
      Change(
        span: item.span,
        objects: objects.filter { text.hasSubstring($0.kind) && (hasField || !$0.isClusterAPI) }))
  }

  /// Returns the keys at any depth, without following YAML aliases.
  private static func keys(below node: DataNode) -> [String] {
    guard !node.isAlias else { return [] }
    return node.children.flatMap(keys)
      + node.entries.flatMap { key, value in [key.text] + keys(below: value) }
  }

  /// Returns whether a merge patch sets a field to null, which deletes the field. Generated
  /// manifests have a harmless `creationTimestamp: null`.
  private static func deletesField(_ node: DataNode) -> Bool {
    !node.isAlias
      && node.entries.contains {
        $0.key.text != "creationTimestamp" && ($0.value.isNull || deletesField($0.value))
      }
  }
}

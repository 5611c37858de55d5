internal import ClusterModel
internal import Syntax

/// Cluster API objects, v1alpha3 to v1beta2: Clusters, control planes, infrastructure and workers.
/// Objects that refer to each other form one cluster.
package enum ClusterAPIFormat: Format {
  package static let signature: Signature = .any(
    .words([ClusterAPIObject.group]), Kustomization.signature)

  package static func detect(_ input: FormatInput) -> Detection {
    let outline = input.outline
    let isOurs = outline.contains { document in
      document.apiVersion.hasPrefix(ClusterAPIObject.controlPlaneGroup)
        || document.apiVersion.hasPrefix(ClusterAPIObject.group)
    }
    if isOurs { return .certain }
    return outline.has(kind: "List") || input.matches(Kustomization.signature) ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let documents = input.documents.documents.map(\.root).flatMap { root in
      [root]
        + (input.matches(Kustomization.signature)
          ? Kustomization.patches(in: root, of: input.file) : [])
    }
    var result = ClusterAPIReader(documents, in: input).result
    // Embedded commands and files contain cloud-init templates, so only a syntax error shows that
    // the manifest itself is a template.
    result.addSyntaxProblems(of: input, detect: detect(input), documents: [])
    return result
  }
}

/// Reads the inline patches of a Kustomization: partial objects, and JSON Patch operations on a
/// control plane.
enum Kustomization {
  static let signature: Signature = .all(
    "ControlPlane", .test { $0.file.name.hasPrefix("kustomization.") })

  /// Returns whether the kustomization in a file's directory, or in the one above, lists it as a patch.
  static func listsAsPatch(_ input: FormatInput) -> Bool {
    let steps = input.file.path.split(separator: "/", omittingEmptySubsequences: false)
    return (1...min(2, steps.count)).contains { depth in
      let directory = steps.dropLast(depth).map { "\($0)/" }.joined()
      let own = steps.suffix(depth).joined(separator: "/")
      guard
        let file = input.peek(directory + "kustomization.yaml")
          ?? input.peek(directory + "kustomization.yml"),
        let root = YAMLParser.parse(file).documents.first?.root
      else { return false }
      let items = ["patches", "patchesStrategicMerge"].flatMap { root[$0]?.children ?? [] }
      return items.contains { ($0["path"] ?? $0).text.trimmingPrefix("./") == own }
    }
  }

  /// Returns each patch as a partial object that holds only the patched fields.
  static func patches(in document: DataNode, of file: SourceFile) -> [DataNode] {
    let items = ["patches", "patchesJson6902"].flatMap { document[$0]?.children ?? [] }
    return items.flatMap { item -> [DataNode] in
      guard let text = item["patch"]?.mappedText,
        let patch = YAMLParser.parse(text, in: file).documents.first?.root
      else { return [] }
      return patch.kind == .mapping
        ? [patch] : patch.children.compactMap { object(item["target"], $0, file) }
    }
  }

  /// Returns a control-plane object that holds only the value that a JSON Patch operation sets.
  private static func object(
    _ target: DataNode?, _ operation: DataNode, _ file: SourceFile
  ) -> DataNode? {
    guard let kind = target?["kind"], kind.text.hasSuffix("ControlPlane"),
      let path = operation["path"], let value = operation["value"], path.text.hasPrefix("/spec/"),
      operation["op"]?.text != "test"
    else { return nil }
    // A number, or `-` for the end, is a list index.
    let keys = path.text.fields(at: "/").map { $0 == "-" || Int($0) != nil ? "[" : "{\"\($0)\": " }
    let version = keys.contains("[") || value.kind == .sequence ? "v1beta2" : "v1beta1"
    var text = MappedText(anchor: kind.valueSpan)
    text.append(
      "{apiVersion: \(ClusterAPIObject.controlPlaneGroup)\(version), kind: ".utf8,
      from: kind.valueSpan)
    text.append(kind.mappedText)
    if let name = target?["name"] {
      text.append(", metadata: {name: ".utf8, from: name.valueSpan)
      text.append(name.mappedText)
      text.append("}".utf8, from: name.valueSpan)
    }
    text.append(", ".utf8, from: path.valueSpan)
    text.append(keys.joined().dropFirst().utf8, from: path.valueSpan)
    write(value, to: &text)
    text.append(keys.reversed().map { $0 == "[" ? "]" : "}" }.joined().utf8, from: path.valueSpan)
    return YAMLParser.parse(text, in: file).documents.first?.root
  }

  private static func write(_ node: DataNode, to text: inout MappedText) {
    func add(_ mark: String) { text.append(mark.utf8, from: node.valueSpan) }
    switch node.kind {
    case .scalar:
      guard node.isString else { return text.append(node.mappedText) }
      add("\"")
      let value = node.mappedText
      for (byte, place) in zip(value.bytes, value.places) {
        if "\"\\\n".utf8.contains(byte) { text.append(UInt8(ascii: "\\"), place) }
        text.append(byte == UInt8(ascii: "\n") ? UInt8(ascii: "n") : byte, place)
      }
      add("\"")
    case .sequence:
      add("[")
      for item in node.items {
        write(item, to: &text)
        add(", ")
      }
      add("]")
    case .mapping:
      add("{")
      for (key, value) in node.entries {
        write(key, to: &text)
        add(": ")
        write(value, to: &text)
        add(", ")
      }
      add("}")
    }
  }
}

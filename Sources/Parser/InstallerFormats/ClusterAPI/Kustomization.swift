package import FormatSupport
internal import Syntax

/// Reads the inline patches of a Kustomization: partial objects, and JSON Patch operations on a
/// control plane.
package enum Kustomization {
  package static let signature: Signature = .all(
    .key(
      "patches", "patchesStrategicMerge", "patchesJson6902", "components", "replacements",
      "transformers", "replicas"),
    .test { $0.file.name.hasPrefix("kustomization.") || fileNames.contains($0.file.name) })

  /// The names that Kustomize looks for in a directory.
  static let fileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"]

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
      if let namespace = target?["namespace"] {
        text.append(", namespace: ".utf8, from: namespace.valueSpan)
        write(namespace, to: &text)
      }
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

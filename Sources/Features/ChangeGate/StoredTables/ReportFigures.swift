internal import CheckPipeline
internal import Syntax

/// Compares every number of two JSON reports for `--exact`, ignoring sentences and keys that only one report has.
enum ReportFigures {
  /// A number or Boolean, with a path such as `cluster prod: etcd.quorum`.
  private typealias Figure = (path: String, value: String)

  /// Returns a line for each number or Boolean under `etcd` or `services` that differs.
  static func changes(from old: [UInt8], to new: [UInt8], renamed: [String: String]) -> [String] {
    let current = Dictionary(figures(in: new), uniquingKeysWith: { first, _ in first })
    return figures(in: old, renamed: renamed).compactMap { path, value in
      guard let now = current[path], now != value else { return nil }
      return "\(path): \(value) → \(now)"
    }
  }

  /// Returns the figures of a report. `renamed` maps the old names of clusters to their new ones.
  private static func figures(in bytes: [UInt8], renamed: [String: String] = [:]) -> [Figure] {
    let file = SourceFile(id: FileID(0), path: "", bytes: bytes)
    guard let clusters = JSONParser.parse(file).documents.first?.root["clusters"] else { return [] }
    return Array(clusters.items).flatMap { cluster in
      ["etcd", "services"].flatMap { key -> [Figure] in
        guard let node = cluster[key] else { return [] }
        let name = cluster["name"]?.text ?? ""
        return figures(in: node, at: "cluster \(renamed[name] ?? name): \(key)")
      }
    }
  }

  private static func figures(in node: DataNode, at path: String) -> [Figure] {
    switch node.kind {
    case .scalar:
      // In JSON, only numbers, Booleans and null are unquoted (plain).
      if node.style != .plain || node.isNull { return [] }
      return [(path, node.text)]
    case .mapping:
      // Skip a row whose tolerance is unknown: its `total` only counts the components that were
      // found.
      if node["guaranteed"]?.isNull == true { return [] }
      return node.entries.flatMap { figures(in: $0.value, at: "\(path).\($0.key.text)") }
    case .sequence:
      // Items are matched by name, so that a later release can insert others between them.
      return node.items.enumerated().flatMap { index, item -> [Figure] in
        let name = item["name"] ?? item["class"] ?? item["event"]
        return figures(in: item, at: "\(path)[\(name?.text ?? String(index))]")
      }
    }
  }
}

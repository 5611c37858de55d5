internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Separates the part of a value that matches the spec's schema from the rest, so that one bad entry
/// does not take its neighbors with it.
struct ValidPart {
  typealias Entry = DescriptionReader.Entry

  /// The value without its invalid entries; `nil` if nothing is left.
  private(set) var value: DataNode?
  private(set) var rejected: [RejectedEntry] = []
  /// The entries whose keys the schema does not have in their place, apart from harmless ones.
  private(set) var unknown: [Entry] = []
  /// Whether a value is left out if only a description gives it a meaning.
  private let isInDescription: Bool

  init(of node: DataNode, shape: Shape, key: String? = nil, isInDescription: Bool = false) {
    self.isInDescription = isInDescription
    value = filter(node, shape, key: node, path: key.map { [$0] } ?? [])
  }

  /// Whether nothing was left out that could say something about the cluster.
  var isComplete: Bool {
    value != nil && rejected.isEmpty && unknown.allSatisfy { KeyTerms($0.key.text) == nil }
  }

  private mutating func filter(_ node: DataNode, _ shape: Shape, key: DataNode, path: [String])
    -> DataNode?
  {
    switch shape.form(for: node.kind) {
    case .object(let object): return filterObject(node, object, path: path)
    case .map(let value, _): return filterMap(node, value, path: path)
    case .list(let item, let least, let most):
      return (least...most).contains(node.count)
        ? filterList(node, item, key: key, path: path) : nil
    case nil: return nil
    default:
      if ShapeCheck.isValid(node, shape: shape) { return node }
      let unquoted = node.withPlainText(node.text)
      return ShapeCheck.isValid(unquoted, shape: shape) ? unquoted : nil
    }
  }

  private mutating func filterObject(_ node: DataNode, _ object: ObjectShape, path: [String])
    -> DataNode?
  {
    var kept: [Entry] = []
    for entry in node.entries {
      guard let index = entry.key.firstIndex(in: object.names) else {
        noteUnknown(entry, in: object, path: path)
        continue
      }
      if let value = filterEntry(entry, object.keys[index], path: path) {
        kept.append((entry.key, value))
      }
    }

    // A description can give the cluster's name and the etcd topology under other keys.
    let required = path.isEmpty || path == ["etcd"] ? [] : object.requiredKeys
    let hasRequired = required.allSatisfy { key in kept.contains { $0.key.textEquals(key.name) } }
    guard hasRequired, !kept.isEmpty || node.count == 0 else { return nil }
    return node.replacingEntries(kept)
  }

  private mutating func filterEntry(_ entry: Entry, _ key: ObjectShape.Key, path outer: [String])
    -> DataNode?
  {
    let path = outer + [key.name]
    if isInDescription, Self.isFreeForm(entry) { return nil }

    let earlier = rejected.count
    let value = filter(entry.value, key.shape, key: entry.key, path: path)
    if let value, Self.isReadable(value, as: key.name) { return value }

    // The keys of a section are reported one by one.
    let isSection = entry.value.kind == .mapping && key.shape.objectShape?.requiredKeys.count == 0
    if rejected.count == earlier, !isSection {
      rejected.append(.init(entry: entry, path: path, hint: key.exampleEntry.map { .form($0) }))
    }
    return nil
  }

  /// A mapping of zones, flags or failure rates would be misleading without one of its entries.
  private mutating func filterMap(_ node: DataNode, _ shape: Shape, path: [String]) -> DataNode? {
    var kept: [Entry] = []
    for entry in node.entries {
      if let value = filter(entry.value, shape, key: entry.key, path: path + [entry.key.text]) {
        kept.append((entry.key, value))
      } else if !HarmlessKeys.contains(entry) {
        return nil
      }
    }
    return node.replacingEntries(kept)
  }

  private mutating func filterList(_ node: DataNode, _ shape: Shape, key: DataNode, path: [String])
    -> DataNode?
  {
    var kept: [DataNode] = []
    let isSurvive = path.last == "survive"
    for item in node.items {
      let earlier = rejected.count
      if let value = filter(item, shape, key: key, path: path),
        !isSurvive || Self.isReadable(node.withItems([value]), as: "survive")
      {
        kept.append(value)
        continue
      }

      // A list of words, such as `runs`, is a single value.
      guard shape.form(for: .mapping) != nil else { return nil }
      guard rejected.count == earlier else { continue }
      let hint = shape.example.map { TextMark.Hint.form("\(key.text): [\($0)]") }
      rejected.append(.init(entry: (key, item), path: path, hint: hint))
    }
    return kept.isEmpty && node.count > 0 ? nil : node.replacingItems(kept)
  }

  private mutating func noteUnknown(_ entry: Entry, in object: ObjectShape, path: [String]) {
    guard !HarmlessKeys.contains(entry) else { return }
    unknown.append(entry)

    // Outside the machines' sections, no reader understands a synonym such as `zone` for `domains`.
    guard let section = path.first, !ClusterSpecReader.machineKeys.contains(section),
      let meant = SpecSynonyms.match(entry.key.text, among: object.names).flatMap(object.key)
    else { return }
    rejected.append(
      .init(entry: entry, path: path + [meant.name], hint: meant.exampleEntry.map { .form($0) }))
  }

  /// Returns `false` for a requirement or a backup interval that has the right type, but cannot be parsed.
  static func isReadable(_ value: DataNode, as key: String) -> Bool {
    if key == "every" { return RequirementsReader.duration(value.text) != nil }
    guard ClusterSchema.requirements.valueShape(of: key) != nil else { return true }
    return RequirementsReader.canRead(value.withEntries([(value.withPlainText(key), value)]))
  }

  /// Returns whether a value has the type that the schema asks for, but makes sense only in a
  /// description: `datastore: etcd`, `failureDomains: [a, b]` or `flags: {leaseDuration: 20s}`.
  private static func isFreeForm(_ entry: Entry) -> Bool {
    let value = entry.value
    switch entry.key.text {
    case "datastore":
      return value.text.hasSubstring("etcd") || ["embedded", "stacked"].contains(value.text)
    case "failureDomains":
      return value.texts.contains {
        KeyTerms($0.value)?.level == nil && DomainType.stated(by: $0.value).isEmpty
      }
    case "flags":
      return value.items.contains { !$0.text.hasPrefix("--") || $0.text.hasSubstring(" ") }
        || value.entries.contains { !isFlagName($0.key.text) }
    default: return false
    }
  }

  private static func isFlagName(_ key: String) -> Bool {
    if key.contains(where: { $0.isUppercase || $0 == "_" }) { return false }
    return LeaderElection.Timing(spelled: key).map { key.hasSuffix($0.flag) } ?? true
  }
}

extension DataNode {
  /// Returns the mapping with these entries, which is the same node if it has them already.
  func replacingEntries(_ new: [DescriptionReader.Entry]) -> DataNode {
    entries.elementsEqual(new) { $0.key == $1.key && $0.value == $1.value }
      ? self : withEntries(new)
  }

  /// Returns the list with these items, which is the same node if it has them already.
  func replacingItems(_ new: [DataNode]) -> DataNode {
    items.elementsEqual(new) ? self : withItems(new)
  }
}

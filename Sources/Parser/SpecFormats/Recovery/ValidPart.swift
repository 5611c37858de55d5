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
  /// Whether the file is read as a description (a cluster in the user's own words). Values for
  /// which `isFreeForm` holds are then left to `DescriptionReader`.
  private let isInDescription: Bool

  init(of node: DataNode, shape: Shape, key: String? = nil, isInDescription: Bool = false) {
    self.isInDescription = isInDescription
    value = filter(node, shape, key: node, path: key.map { [$0] } ?? [])
  }

  /// Whether nothing was left out that could say something about the cluster.
  var isComplete: Bool {
    value != nil && rejected.isEmpty && !unknown.contains { KeyTerms.isKnown($0.key.text) }
  }

  /// Returns the valid part of a node, or `nil` if there is none. `key` is the key that the node is under.
  private mutating func filter(_ node: DataNode, _ shape: Shape, key: DataNode, path: [String])
    -> DataNode?
  {
    switch shape.form(for: node.kind) {
    case .object(let object): return filterObject(node, object, path: path)
    case .map(let value, _): return filterMap(node, value, path: path)
    case .list(let item, let least, let most):
      guard (least...most).contains(node.count) else { return nil }
      return filterList(node, item, key: key, path: path)
    case nil: return nil
    default:
      if ShapeCheck.isValid(node, shape: shape) { return node }
      // Accept a quoted number or Boolean, such as `count: "3"`.
      let unquoted = node.withPlainText(node.text)
      return ShapeCheck.isValid(unquoted, shape: shape) ? unquoted : nil
    }
  }

  /// Returns the valid entries of a mapping with fixed keys; `nil` if it loses all or a required one.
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

    // The top level requires `name`, and `etcd` requires `topology`. Neither is enforced here,
    // because a description can give them under other keys.
    let required = path.isEmpty || path == ["etcd"] ? [] : object.requiredKeys
    let hasRequired = required.allSatisfy { key in kept.contains { $0.key.textEquals(key.name) } }
    let lostEveryEntry = kept.isEmpty && node.count > 0
    guard hasRequired, !lostEveryEntry else { return nil }
    return node.replacingEntries(kept)
  }

  /// Returns the valid part of the value under a known key. If there is none, the entry is rejected.
  private mutating func filterEntry(_ entry: Entry, _ key: ObjectShape.Key, path outer: [String])
    -> DataNode?
  {
    let path = outer + [key.name]
    if isInDescription, Self.isFreeForm(entry) { return nil }

    let rejectedBefore = rejected.count
    let value = filter(entry.value, key.shape, key: entry.key, path: path)
    if let value, Self.isReadable(value, as: key.name) { return value }

    // Reject the whole entry only if nothing more precise is reported. In a mapping whose keys are
    // all optional, each invalid or unknown key has been recorded separately.
    let isSection = entry.value.kind == .mapping && key.shape.objectShape?.requiredKeys.count == 0
    let isAlreadyReported = rejected.count > rejectedBefore
    if !isAlreadyReported, !isSection {
      rejected.append(.init(entry: entry, path: path, hint: key.exampleEntry.map { .form($0) }))
    }
    return nil
  }

  /// Returns a mapping with arbitrary keys, or `nil` if an entry that matters is invalid. A mapping of
  /// zones, flags or failure rates would be misleading without one of its entries.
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

  /// Returns a list with only the items that match `shape`, and rejects the others.
  private mutating func filterList(_ node: DataNode, _ shape: Shape, key: DataNode, path: [String])
    -> DataNode?
  {
    // The schema allows any string in `survive`, so each item must also parse, as `1 zone` does.
    func isReadableItem(_ item: DataNode) -> Bool {
      guard path.last == "survive" else { return true }
      return Self.isReadable(node.withItems([item]), as: "survive")
    }

    var kept: [DataNode] = []
    for item in node.items {
      let rejectedBefore = rejected.count
      if let value = filter(item, shape, key: key, path: path), isReadableItem(value) {
        kept.append(value)
        continue
      }

      // A list of words, such as `runs`, is a single value, so one bad word invalidates all of it.
      guard shape.form(for: .mapping) != nil else { return nil }

      let isAlreadyReported = rejected.count > rejectedBefore
      if isAlreadyReported { continue }
      let hint = shape.example.map { TextMark.Hint.form("\(key.text): [\($0)]") }
      rejected.append(.init(entry: (key, item), path: path, hint: hint))
    }

    let lostEveryItem = kept.isEmpty && node.count > 0
    return lostEveryItem ? nil : node.replacingItems(kept)
  }

  /// Records a key that the schema lacks. A synonym of a valid key is also rejected, with that key as a hint.
  private mutating func noteUnknown(_ entry: Entry, in object: ObjectShape, path: [String]) {
    guard !HarmlessKeys.contains(entry) else { return }
    unknown.append(entry)

    // At the top level and in the sections of machines, `DescriptionReader` may understand a
    // synonym such as `zone` for `domains`. Anywhere else no reader does, so it needs the hint.
    guard let section = path.first, !ClusterSpecReader.machineKeys.contains(section),
      let meant = SpecSynonyms.match(entry.key.text, among: object.names).flatMap(object.key)
    else { return }
    rejected.append(
      .init(entry: entry, path: path + [meant.name], hint: meant.exampleEntry.map { .form($0) }))
  }

  /// Returns `false` for a requirement or a backup interval that has the right type, but cannot be parsed.
  static func isReadable(_ value: DataNode, as key: String) -> Bool {
    if key == "every" { return RequirementsReader.duration(value.text) != nil }
    let isRequirement = ClusterSchema.requirements.valueShape(of: key) != nil
    guard isRequirement else { return true }

    // The reader takes a whole `requirements` mapping, so build `{key: value}`.
    let requirements = value.withEntries([(value.withPlainText(key), value)])
    return RequirementsReader.canRead(requirements)
  }

  /// Returns whether a value has the type that the schema asks for, but makes sense only in a
  /// description: `datastore: etcd`, `failureDomains: [a, b]` or `flags: {leaseDuration: 20s}`.
  private static func isFreeForm(_ entry: Entry) -> Bool {
    let value = entry.value
    switch entry.key.text {
    case "datastore":
      // In a spec, this key names a database that replaces etcd.
      return value.text.hasSubstring("etcd") || ["embedded", "stacked"].contains(value.text)
    case "failureDomains":
      // A spec lists types of failure domain, such as `zone`, rather than the names of domains.
      return value.texts.contains {
        KeyTerms($0.value)?.level == nil && DomainType.stated(by: $0.value).isEmpty
      }
    case "flags":
      // A spec has one `--flag=value` per item, or real flag names as keys.
      return value.items.contains { !$0.text.hasPrefix("--") || $0.text.hasSubstring(" ") }
        || value.entries.contains { !isFlagName($0.key.text) }
    default: return false
    }
  }

  /// Returns whether a key is spelled like a real flag: `leader-elect-lease-duration`, but neither
  /// `leaseDuration` nor `lease-duration`.
  private static func isFlagName(_ key: String) -> Bool {
    if key.contains(where: { $0.isUppercase || $0 == "_" }) { return false }
    guard let timing = LeaderElection.Timing(spelled: key) else { return true }
    return key.hasSuffix(timing.flag)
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

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Corrects the slips in a spec without its header, from the schema alone and before any key is read:
/// misspelled keys, misplaced keys, missing brackets and stray dashes.
///
/// A file without a header may also be a description: a cluster in the user's own words, which
/// `DescriptionReader` reads with the vocabulary of `KeyTerms`. Text that makes sense as a description
/// is not a slip.
struct SpecRecovery {
  typealias Entry = DescriptionReader.Entry

  /// The mapping as it was probably meant. Its nodes keep their locations in the file.
  private(set) var root: DataNode
  /// A mark for each key that was renamed or moved.
  var marks: [TextMark] = []
  /// The slips that have no single correction.
  var unresolved: [RejectedEntry] = []
  /// Whether a list or mapping of machines has another structure than its text.
  var restructuresMachines = false
  /// Whether the file follows the spec's notation, rather than sharing a key or two with it.
  let followsSpec: Bool
  /// Returns whether a value means something in a description as it is written, and so is not a slip.
  let isUnderstood: (Span) -> Bool

  init(_ root: DataNode, isUnderstood: @escaping (Span) -> Bool) {
    self.root = root
    self.isUnderstood = isUnderstood
    followsSpec = root.entries.contains(where: Self.isSpecStyleControlPlane)
    self.root = recover(root, as: ClusterSchema.body, path: [])
  }

  /// Returns whether an entry is a `controlPlane` section, perhaps misspelled. `controlPlane: 3`
  /// and `control_plane:` do not count, because they are the notation of a description.
  private static func isSpecStyleControlPlane(_ entry: Entry) -> Bool {
    let isSection = entry.value.kind != .scalar || entry.value.isNull
    return isSection && nearMiss(entry.key.text, among: ["controlPlane"]) != nil
      && entry.key.text.allSatisfy(\.isLetter)
  }

  /// Returns a value with its slips corrected. `path` has the keys that lead to it.
  mutating func recover(_ written: DataNode, as shape: Shape, path: [String]) -> DataNode {
    guard written.count <= Shape.maxItems, !ShapeCheck.isValid(written, shape: shape) else {
      return written
    }

    let node =
      withoutDashes(written, shape, path: path) ?? withBrackets(written, shape, path: path)
      ?? written
    if node != written { noteRestructuring(of: path) }

    if node.kind == .sequence, let item = shape.itemShape {
      return node.replacingItems(node.items.map { recover($0, as: item, path: path) })
    }
    guard node.kind == .mapping, shape.form(for: .mapping) != nil else { return node }

    // Rename keys and move them down first, so that each value is complete when it is corrected.
    // Keys that still do not fit in a value may then move up.
    var entries = Array(node.entries)
    if let object = shape.objectShape { correctSpelling(of: &entries, in: object, path: path) }
    indentShallowKeys(of: &entries, in: shape, path: path)
    for (index, entry) in entries.enumerated() {
      guard let inner = shape.valueShape(of: entry.key.text) else { continue }
      entries[index].value = recover(entry.value, as: inner, path: path + [entry.key.text])
    }
    outdentDeepKeys(of: &entries, in: shape, path: path)
    return node.replacingEntries(entries)
  }

  /// Returns the part of a value that would be valid under a key, once its own slips are corrected.
  /// This is a dry run on a copy, so it records no correction.
  func trial(of value: DataNode, as shape: Shape, path: [String]) -> ValidPart {
    var scratch = self
    scratch.marks = []
    scratch.unresolved = []
    let recovered = scratch.recover(value, as: shape, path: path)
    return ValidPart(of: recovered, shape: shape, key: path.last)
  }

  /// Records how a key was corrected, so that the correction can be reported.
  mutating func mark(_ key: DataNode, as recovery: TextMark.Recovery, isIncidental: Bool = false) {
    var mark = TextMark(
      kind: .recoveredKey(recovery), span: key.valueSpan, text: String(key.text.prefix(60)),
      isInUnitOrManifest: false)
    mark.isIncidental = isIncidental
    marks.append(mark)
  }

  /// Sets `restructuresMachines` if the value at `path` is in a section of machines.
  mutating func noteRestructuring(of path: [String]) {
    if let section = path.first, ClusterSpecReader.machineKeys.contains(section) {
      restructuresMachines = true
    }
  }

  /// Returns whether a description may use a key, so that it is not a mistake in itself.
  static func isInVocabulary(_ key: String) -> Bool {
    KeyTerms.isKnown(key) || ["survive", "survives"].contains(key)
  }

  // MARK: Spelling

  /// Renames each unknown key that is close to a key of the schema, as `contolPlane` is, if its value
  /// suits that key.
  private mutating func correctSpelling(
    of entries: inout [Entry], in object: ObjectShape, path: [String]
  ) {
    for (index, entry) in entries.enumerated() where entry.key.firstIndex(in: object.names) == nil {
      let written = entry.key.text
      guard let key = Self.nearMiss(written, among: object.names).flatMap(object.key) else {
        continue
      }
      let isTaken = entries.contains { $0.key.textEquals(key.name) }
      let part = trial(of: entry.value, as: key.shape, path: path + [key.name])

      // A description may write `dataLoss` as `data_loss`, or `nodes` as `node`, without a warning.
      let isAcceptedSpelling =
        Self.isInVocabulary(written) || Words.normalized(written) == key.name.inLowercase
      if isAcceptedSpelling {
        let expectsSpecKeys = followsSpec || path == ["requirements"]
        // `loadBalancer: {…}` is one load balancer, but `loadBalancers: {…}` would need a count.
        let isOneBalancer = key.name == "loadBalancers" && entry.value.kind == .mapping
        if expectsSpecKeys, !isTaken, part.isComplete, !isOneBalancer {
          entries[index].key = entry.key.withPlainText(key.name)
        }
        continue
      }

      // Anything else is a typo. It is corrected if the value confirms the guess, by being partly
      // valid or by having keys that descriptions use. Otherwise the spelling is at most suggested.
      let isSectionWithKnownKeys =
        followsSpec && key.shape.objectShape != nil
        && entry.value.entries.contains { KeyTerms.isKnown($0.key.text) }
      let valueSuitsKey = part.value != nil || isSectionWithKnownKeys
      if !isTaken, valueSuitsKey {
        entries[index].key = entry.key.withPlainText(key.name)
        mark(entry.key, as: .renamed(to: key.name))
      } else if followsSpec, !Self.isVariant(written, of: key.name) {
        unresolved.append(.init(entry: entry, path: path + [key.name], hint: .spelling(key.name)))
      }
    }
  }

  /// Returns the key that a word misspells, such as `controlPlane` for `contolPlane`. The result is
  /// `nil` if no key or several are close, or if the word looks intended, as an `x-` extension
  /// does.
  static func nearMiss(_ word: String, among keys: [String]) -> String? {
    guard (2...32).contains(word.utf8.count), !word.hasPrefix("x-") else { return nil }

    let lowercase = word.inLowercase
    let close = keys.filter { key in
      guard abs(key.utf8.count - word.utf8.count) <= 2 else { return false }
      let maxEdits = key.utf8.count > 8 ? 2 : 1
      return Spelling.isWithin(maxEdits, lowercase, key.inLowercase)
    }
    if let variant = close.first(where: { isVariant(word, of: $0) }) { return variant }
    guard close.count == 1, let key = close.first else { return nil }

    // `mode` and `note` are not `node`, `ip` is not `vip`, and `address2` is another address.
    let isRealWord =
      KeyTerms(word)?.terms.count == 1 || HarmlessKeys.contains(word: lowercase)
      || word.last?.isNumber == true
    // A short word with another initial is another word: `mount` is not `count`, and `bind` is not
    // `kind`. The key's second letter is allowed too, for typos such as `ocunt` and `ount`.
    let hasOtherInitial = key.count <= 5 && !key.prefix(2).contains { $0 == lowercase.first }
    return isRealWord || hasOtherInitial ? nil : key
  }

  /// Returns whether a word differs from a key only in letter case, separators or a plural `s`.
  private static func isVariant(_ word: String, of key: String) -> Bool {
    let word = Words.normalized(word)
    let key = Words.normalized(key)
    return word == key || word + "s" == key || word == key + "s"
  }

  // MARK: Brackets and dashes

  /// Returns the mapping that was written with a dash before its keys: `{a: 2, b: 1}` for
  /// `[{a: 2}, {b: 1}]`. The result is `nil` if the node is not such a slip.
  private func withoutDashes(_ node: DataNode, _ shape: Shape, path: [String]) -> DataNode? {
    guard let mapping = shape.form(for: .mapping), let first = node.item(0),
      node.items.allSatisfy({ $0.kind == .mapping })
    else { return nil }

    let entries = node.items.flatMap(\.entries)
    let hasUniqueKeys = Set(entries.map(\.key.text)).count == entries.count
    guard hasUniqueKeys else { return nil }

    let merged = node.count == 1 ? first : node.withEntries(entries)
    guard trial(of: merged, as: mapping, path: path).isComplete else { return nil }

    // If a list is allowed here too, and makes sense as a description, the dashes are intended.
    let isDescribedList = shape.itemShape != nil && node.valueSpans.allSatisfy(isUnderstood)
    return isDescribedList ? nil : merged
  }

  /// Returns the list that was written without brackets: `[cp1, cp2]` for `cp1, cp2`, or `[1 zone]` for
  /// `1 zone`. The result is `nil` if the node is not such a slip.
  private func withBrackets(_ node: DataNode, _ shape: Shape, path: [String]) -> DataNode? {
    guard node.kind != .sequence, let item = shape.itemShape else { return nil }
    let list = node.withItems(node.kind == .mapping ? [node] : Self.items(in: node))
    let part = ValidPart(of: list, shape: shape, key: path.last)
    guard list.count > 0, part.value != nil else { return nil }

    // Words from a fixed set of choices cannot mean anything else.
    if case .choice = item { return list }

    let looksLikeItems =
      if node.kind == .mapping {
        part.isComplete
      } else {
        // A requirement such as `1 zone` has a space, so `mayBeItem` would reject it.
        path.last == "survive" || list.items.allSatisfy(Self.mayBeItem)
      }
    guard looksLikeItems else { return nil }

    // In a description, a top-level key such as `sources` may mean anything.
    let isInsideSection = path.count > 1
    guard followsSpec || isInsideSection else { return nil }

    // A value that makes sense as a description stays as it is, unless it has a key that needs the spec's
    // reader, such as `runs` in a named node or `of` in a requirement.
    let hasSpecOnlyKey = !SpecKeys.exclusiveKeys(below: node).isEmpty && node["name"] != nil
    let isDescribed = node.valueSpans.contains(where: isUnderstood) && node["of"] == nil
    return isDescribed && !hasSpecOnlyKey ? nil : list
  }

  /// Splits a scalar such as `cp1, cp2` at its commas. Each item keeps its location in the file.
  private static func items(in scalar: DataNode) -> [DataNode] {
    // The commas in a flag belong to its value.
    guard scalar.text.hasSubstring(","), !scalar.text.hasPrefix("--") else { return [scalar] }
    let text = scalar.mappedText
    return text.bytes.split(separator: UInt8(ascii: ",")).prefix(Shape.maxItems + 1).map { part in
      let range = part.drop(while: \.isWhitespace).indices
      return scalar.withPlainText(String(text.string(range)[...].trimmed), at: text.span(of: range))
    }
  }

  /// Returns `false` for a scalar that counts or describes the items, such as `three` or `none`.
  private static func mayBeItem(_ scalar: DataNode) -> Bool {
    let text = scalar.text
    if text.hasSubstring(" ") || Placeholder.isUnfilled(text) { return false }

    let isNumber = Double(text) != nil || UnreadPart.numberWords.contains(text.inLowercase)
    // A failure-domain type such as `zone` is in the vocabulary too, but can be an item.
    let isDescriptiveWord = KeyTerms(text).map { $0.level == nil } ?? false
    return !isNumber && scalar.boolean == nil && !isDescriptiveWord
  }
}

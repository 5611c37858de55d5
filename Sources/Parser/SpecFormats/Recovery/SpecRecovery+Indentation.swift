internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Moves the keys that are indented one level too far, or not far enough.
extension SpecRecovery {
  /// A mapping one level below the current one: the value of a key, or the last item of its list.
  private struct Place {
    let key: String
    let shape: Shape
    /// The position of the key among its siblings; `nil` if the file lacks the key.
    var index: Int?
    var mapping: DataNode?
  }

  // MARK: Too shallow

  /// Moves each entry that is not valid in its mapping into the only sibling that accepts it.
  ///
  ///     controlPlane:
  ///     count: 3        # moves into `controlPlane`
  mutating func indentShallowKeys(of entries: inout [Entry], in shape: Shape, path: [String]) {
    let emptyKeys = Set(entries.filter(\.value.isNull).map(\.key.text))
    var index = 0
    while index < entries.count {
      let entry = entries[index]
      let places =
        Self.isStray(entry, in: shape)
        ? places(forEntryAt: index, of: entries, in: shape, emptyKeys: emptyKeys, path: path) : []
      guard places.count == 1, let place = places.first else {
        noteIfAmbiguous(entry, in: shape, path: path)
        index += 1
        continue
      }

      let column = column(of: place, before: index, entries)
      noteMove(of: entry, to: path + [place.key], column: column, into: place.mapping)
      if let target = place.index {
        entries[target].value = Self.appending(entry, to: entries[target].value)
        entries.remove(at: index)
      } else {
        // The file lacks the section, so create it.
        entries[index] = Self.wrapping(entry, inNewSection: place.key)
      }
    }
  }

  /// Returns `name: {entry}`. The new key is not in the file, so it gets an empty span before the entry.
  private static func wrapping(_ entry: Entry, inNewSection name: String) -> Entry {
    let start = Int(entry.key.span.start)
    let key = entry.key.withPlainText(name, at: Span(entry.key.span.file, start, start))
    return (key, entry.value.withEntries([entry]))
  }

  /// Reports a key that several sections accept, as each component's section accepts `flags`.
  private mutating func noteIfAmbiguous(_ entry: Entry, in shape: Shape, path: [String]) {
    let key = entry.key.text
    guard followsSpec, let object = shape.objectShape, object.key(key) == nil else { return }
    let sections = object.keys.filter { section in
      guard let nestedKey = section.shape.objectShape?.key(key) else { return false }
      return ShapeCheck.isValid(entry.value, shape: nestedKey.shape)
    }
    guard sections.count > 1 else { return }

    let names = Words.listed(sections.map { "`\($0.name)`" }, "or")
    unresolved.append(
      .init(entry: entry, path: path + [key], hint: .advice("move `\(key)` under \(names)")))
  }

  /// Returns the sibling sections for which a stray entry may be meant. The section directly above the
  /// entry is tried first. `emptyKeys` are the siblings that are written without a value.
  private func places(
    forEntryAt index: Int, of entries: [Entry], in shape: Shape, emptyKeys: Set<String>,
    path: [String]
  ) -> [Place] {
    let entry = entries[index]
    let key = entry.key.text

    if index > 0, let above = Self.place(at: index - 1, of: entries, in: shape),
      let value = validValue(of: entry, in: above, path: path)
    {
      // A section without a value suggests that the next line has lost its indentation.
      let wasLeftEmpty = emptyKeys.contains(above.key)
      let acceptsAnyKey = above.shape.objectShape == nil
      if acceptsAnyKey {
        // A section such as `zones` accepts any key, so a valid value alone is weak evidence.
        if wasLeftEmpty, !HarmlessKeys.contains(entry) { return [above] }
        if Self.continues(above, with: entry) { return [above] }
      } else {
        if wasLeftEmpty { return [above] }
        // Among arbitrary keys, as under `assumptions`, every sibling would accept the entry.
        if shape.objectShape == nil { return [above] }
        // Descriptions use this key too, so it stays if it already has a meaning where it is.
        if Self.isInVocabulary(key) {
          let isSlip = followsSpec && !isDescribed(key, value)
          return isSlip ? [above] : []
        }
      }
    }

    // Try the other sections too, but not for a key that descriptions use, which may be intended.
    guard followsSpec, !KeyTerms.isKnown(key) else { return [] }
    return sections(accepting: entry, among: entries, in: shape, path: path)
  }

  /// Returns every section of `shape` in which an entry would be valid.
  private func sections(
    accepting entry: Entry, among entries: [Entry], in shape: Shape, path: [String]
  ) -> [Place] {
    guard let object = shape.objectShape else { return [] }

    func place(for section: ObjectShape.Key) -> Place? {
      if let position = entries.firstIndex(where: { $0.key.textEquals(section.name) }) {
        return Self.place(at: position, of: entries, in: shape)
      }
      // A missing section is added only at the top level, and only if it has no scalar form.
      let canBeAdded = path.isEmpty && section.shape.form(for: .scalar) == nil
      return canBeAdded ? Place(key: section.name, shape: section.shape) : nil
    }

    let key = entry.key.text
    let sectionsWithKey = object.keys.filter { $0.shape.objectShape?.key(key) != nil }
    return sectionsWithKey.compactMap(place(for:)).filter { candidate in
      guard let value = validValue(of: entry, in: candidate, path: path) else { return false }
      return !isDescribed(key, value)
    }
  }

  /// Returns the part of an entry's value that would be valid in a place; `nil` if it cannot move there.
  private func validValue(of entry: Entry, in place: Place, path: [String]) -> DataNode? {
    let key = entry.key.text
    guard let inner = place.shape.valueShape(of: key),
      Self.hasRoom(for: key, among: place.mapping.entries)
    else { return nil }
    return trial(of: entry.value, as: inner, path: path + [place.key, key]).value
  }

  /// Returns the mapping below the entry at `index` that could take another key, if there is one.
  private static func place(at index: Int, of entries: [Entry], in shape: Shape) -> Place? {
    let (key, value) = entries[index]
    guard let inner = shape.valueShape(of: key.text) else { return nil }
    if value.isNull || value.kind == .mapping {
      return Place(key: key.text, shape: inner, index: index, mapping: value)
    }

    // A key of the last item can slip to the level of the list's key only if the dashes are not indented:
    //
    //     nodes:
    //     - name: cp1
    //     address: 10.0.0.1
    guard let item = inner.itemShape, let last = value.children.last, last.style == .block,
      last.kind == .mapping, value.column == key.column
    else { return nil }
    return Place(key: key.text, shape: item, index: index, mapping: last)
  }

  /// Returns whether an entry belongs to a mapping with arbitrary keys, as `c: 1` does below `b: 1`.
  private static func continues(_ place: Place, with entry: Entry) -> Bool {
    guard place.mapping?.style == .block else { return false }
    if entry.value.kind == .mapping { return true }

    // Any other entry must be named like the last one, with at most one edit.
    guard let last = place.mapping.entries.last, entry.key.text.count < 64 else { return false }
    return Spelling.isWithin(1, last.key.text, entry.key.text)
  }

  /// Returns the value with an entry added to its mapping, or to the last item if it is a list.
  private static func appending(_ entry: Entry, to value: DataNode) -> DataNode {
    guard let last = value.children.last else {
      return value.withEntries(Array(value.entries) + [entry])
    }
    return value.withItems(value.children.dropLast() + [appending(entry, to: last)])
  }

  /// Returns the column to which the entry at `index` must be indented to join a place. The result is
  /// `nil` if indentation alone cannot do that, as when the place is not directly above the entry.
  private func column(of place: Place, before index: Int, _ entries: [Entry]) -> Int? {
    guard place.index == index - 1, let mapping = place.mapping,
      let currentColumn = entries[index].key.column
    else { return nil }

    // An empty section has no key to align with, so indent by one level.
    if mapping.span.range.isEmpty { return currentColumn + 2 }
    guard mapping.style == .block, !mapping.isAlias else { return nil }
    return mapping.column
  }

  // MARK: Too deep

  /// Takes the entries that are valid only in this mapping out of the mappings directly below it.
  ///
  ///     etcd:
  ///       topology: stacked
  ///       requirements: {survive: [1 zone]}   # moves up, beside `etcd`
  mutating func outdentDeepKeys(of entries: inout [Entry], in shape: Shape, path: [String]) {
    for (index, holder) in entries.enumerated() {
      // In a list, only the last item borders on the next key of this mapping.
      let lastItem = holder.value.children.last
      let mapping = lastItem ?? holder.value
      guard mapping.kind == .mapping, mapping.count <= Shape.maxItems else { continue }

      let rest = outdentKeys(of: mapping, below: holder, into: &entries, shape: shape, path: path)
      if lastItem == nil {
        entries[index].value = rest
      } else {
        entries[index].value = holder.value.replacingItems(
          holder.value.children.dropLast() + [rest])
      }
    }
  }

  /// Moves the misplaced entries of `mapping` up into `entries`, and returns the rest of the mapping.
  /// `holder` is the entry that contains the mapping. `shape` and `path` are those of `entries`.
  private mutating func outdentKeys(
    of mapping: DataNode, below holder: Entry, into entries: inout [Entry], shape: Shape,
    path: [String]
  ) -> DataNode {
    var kept: [Entry] = []
    var rest = Array(mapping.entries)[...]
    while let written = rest.popFirst() {
      let key = written.key.text
      guard let inner = shape.valueShape(of: key), mayLeave(holder, written, in: shape) else {
        kept.append(written)
        continue
      }

      // If only the key's own line has slipped, its entries follow it on the same level.
      let adoptsRest = written.value.isNull && !rest.isEmpty
      let value = adoptsRest ? written.value.withEntries(Array(rest)) : written.value
      guard let valid = trial(of: value, as: inner, path: path + [key]).value,
        Self.fits(valid, as: key),
        checkOutdent(
          of: written, isScalar: value.kind == .scalar, validValue: valid, from: holder,
          into: entries, shape: shape, path: path)
      else {
        kept.append(written)
        continue
      }

      // A fix can outdent only the last entry of a block without moving other lines.
      let isLastBlock = rest.isEmpty && mapping.style == .block && !mapping.isAlias
      noteMove(of: written, to: path, column: isLastBlock ? holder.key.column : nil)
      entries.append((written.key, recover(value, as: inner, path: path + [key])))
      if adoptsRest { break }
    }
    return mapping.replacingEntries(kept)
  }

  /// Returns whether an entry that would be valid one level up should move there. If it looks misplaced
  /// but cannot move, a warning is recorded instead.
  private mutating func checkOutdent(
    of entry: Entry, isScalar: Bool, validValue: DataNode, from holder: Entry,
    into entries: [Entry], shape: Shape, path: [String]
  ) -> Bool {
    let key = entry.key.text

    // Another section may have a key of the same name for its own purposes, so the move is only suggested.
    guard Self.isDefinedBySchema(holder, in: shape) else {
      if Self.hasRoom(for: key, among: entries) {
        mark(entry.key, as: .ignored(section: String(holder.key.text.prefix(60))))
      }
      return false
    }

    // Descriptions nest on purpose: a top-level section under `controlPlane`
    // (`controlPlane: {etcd: …}`), or a scalar under a component (`scheduler: {count: 2}`).
    let mayBeIntended = path.isEmpty ? holder.key.textEquals("controlPlane") : isScalar
    if mayBeIntended, isDescribed(key, validValue) { return false }

    if Self.hasRoom(for: key, among: entries) { return true }
    // The entry conflicts with a key one level up. Only a list or mapping can be merged into it.
    if !isScalar {
      let hint = TextMark.Hint.advice("merge it into the `\(key.prefix(60))` one level up")
      unresolved.append(.init(entry: entry, path: path + [key], hint: hint))
    }
    return false
  }

  /// Returns whether `entry` is out of place below `holder`, so that it may move up beside
  /// `holder`. `shape` is the schema of the mapping that contains `holder`.
  private func mayLeave(_ holder: Entry, _ entry: Entry, in shape: Shape) -> Bool {
    // Any section can have a `name` of its own, which is not the cluster's name.
    guard !entry.key.textEquals("name") else { return false }

    let holderShape = shape.valueShape(of: holder.key.text)
    let inner = holder.value.kind == .sequence ? holderShape?.itemShape : holderShape
    if followsSpec, let inner, inner.form(for: .mapping) != nil {
      return Self.isStray(entry, in: inner)
    }

    // Sections that cannot affect the control plane, such as `workers`, are skipped without a
    // warning. Load balancers or requirements that slipped into one would be lost silently.
    if followsSpec, holder.key.textEquals("workers"), entry.key.textEquals("loadBalancers") {
      return true
    }
    guard entry.key.textEquals("requirements"), HarmlessKeys.contains(holder) else { return false }

    // A key such as `x-defaults` or `.template` is the user's own, so its contents stay in it.
    let isCustomKey = holder.key.text.first?.isLetter != true || holder.key.text.hasPrefix("x-")
    return !isCustomKey
  }

  /// Returns whether the schema defines a section's keys. Under `workers`, it defines only the count.
  private static func isDefinedBySchema(_ holder: Entry, in shape: Shape) -> Bool {
    shape.valueShape(of: holder.key.text) != nil && !holder.key.textEquals("workers")
  }

  /// Returns `false` for a value that the schema accepts as free text, but that means something else, as
  /// the datastore of a VM's disks does.
  private static func fits(_ value: DataNode, as key: String) -> Bool {
    key != "datastore" || DatastoreName.isDatabase(value.text)
  }

  // MARK: Both

  /// Returns whether an entry does not belong in a mapping of this shape. If the mapping accepts any key,
  /// the value decides.
  private static func isStray(_ entry: Entry, in shape: Shape) -> Bool {
    guard let inner = shape.valueShape(of: entry.key.text) else { return true }
    let acceptsAnyKey = shape.objectShape == nil
    return acceptsAnyKey && ValidPart(of: entry.value, shape: inner).value == nil
  }

  /// Returns whether a key can join these entries without a conflict. A `count` also conflicts with any
  /// entry that already gives the machines, because it may count something else.
  private static func hasRoom(for key: String, among entries: [Entry]) -> Bool {
    !entries.contains { other in
      let givesMachines =
        ["zones", "nodes", "members"].contains(other.key.text) || other.value.textEquals("stacked")
      return other.key.textEquals(key) || (key == "count" && givesMachines)
    }
  }

  /// Returns whether `DescriptionReader` understands a value where it is, so that it need not move.
  /// It never understands spec-only keys, such as `runs`.
  private func isDescribed(_ key: String, _ value: DataNode) -> Bool {
    guard SpecKeys.exclusiveKeys(below: value).isEmpty else { return false }
    let spans = value.valueSpans
    // A description's `flags` may mix components, and only the known ones are read.
    return key == "flags" ? spans.contains(where: isUnderstood) : spans.allSatisfy(isUnderstood)
  }

  /// Records that an entry was moved to the section at `path`. With a `column`, the mark also has the edits
  /// that reindent the entry in the file. `mapping` is the section's value before the move.
  private mutating func noteMove(
    of entry: Entry, to path: [String], column: Int?, into mapping: DataNode? = nil
  ) {
    var indentation = column.map { Self.indentation(moving: entry, to: $0) } ?? []
    if let mapping, mapping.isNull, !indentation.isEmpty {
      // A fix must have an edit over each value that it changes. The empty value becomes a mapping,
      // so add an edit that replaces the text around it with itself.
      let span = Span(mapping.span.file, Int(mapping.span.start) - 1, Int(mapping.span.end) + 1)
      indentation.append(Located(mapping.tree.file.text(span), span))
    }

    let section = path.isEmpty ? nil : path.joined(separator: ".")
    let isAboutWorkers = (path.first ?? entry.key.text) == "workers"
    mark(
      entry.key, as: .moved(section: section, indentation: indentation),
      isIncidental: isAboutWorkers)
    noteRestructuring(of: path + [entry.key.text])
  }

  /// Returns one edit for each line of an entry, which together shift it so that its key is at `column`.
  /// There are none unless the key starts its line.
  private static func indentation(moving entry: Entry, to column: Int) -> [Located<String>] {
    let file = entry.key.tree.file
    guard let oldColumn = entry.key.column, entry.key.span.start < entry.value.span.end else {
      return []
    }

    let lineStart = Int(entry.key.span.start) - oldColumn
    let text = file.bytes[lineStart..<Int(entry.value.span.end)]
    guard text.prefix(oldColumn).allSatisfy(\.isWhitespace) else { return [] }

    let lines = text.split(separator: UInt8(ascii: "\n"))
    return lines.filter { !$0.allSatisfy(\.isWhitespace) }.map { line in
      let spaces = line.prefix { $0 == UInt8(ascii: " ") }
      let width = max(0, spaces.count + column - oldColumn)
      // A fix must cover the key that it moves, so the edit of the first line includes the key.
      let end = max(spaces.endIndex, Int(entry.key.span.end))
      return Located(
        String(repeating: " ", count: width) + file.text(spaces.endIndex..<end),
        file.span(spaces.startIndex..<end))
    }
  }
}

extension DataNode {
  /// The 0-based column of a node that only indentation and dashes precede on its line, in YAML.
  fileprivate var column: Int? {
    let before = tree.file.bytes[..<Int(span.start)].reversed()
    let width = before.prefix { " -".utf8.contains($0) }.count
    let startsLine = before.dropFirst(width).first.map { $0 == UInt8(ascii: "\n") } ?? true
    return startsLine && tree.notation == .yaml ? width : nil
  }
}

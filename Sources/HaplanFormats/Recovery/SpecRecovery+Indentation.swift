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
      guard let target = place.index else {
        let start = Int(entry.key.span.start)
        let key = entry.key.withPlainText(place.key, at: Span(entry.key.span.file, start, start))
        entries[index] = (key, entry.value.withEntries([entry]))
        continue
      }
      entries[target].value = Self.appending(entry, to: entries[target].value)
      entries.remove(at: index)
    }
  }

  /// Reports a key that several sections accept, as each component's section accepts `flags`.
  private mutating func noteIfAmbiguous(_ entry: Entry, in shape: Shape, path: [String]) {
    let key = entry.key.text
    guard followsSpec, let object = shape.objectShape, object.key(key) == nil else { return }
    let sections = object.keys.filter { section in
      section.shape.objectShape?.key(key).map { ShapeCheck.isValid(entry.value, shape: $0.shape) }
        ?? false
    }
    guard sections.count > 1 else { return }

    let names = Words.listed(sections.map { "`\($0.name)`" }, "or")
    unresolved.append(
      .init(entry: entry, path: path + [key], hint: .advice("move `\(key)` under \(names)")))
  }

  private func places(
    forEntryAt index: Int, of entries: [Entry], in shape: Shape, emptyKeys: Set<String>,
    path: [String]
  ) -> [Place] {
    let entry = entries[index]
    let key = entry.key.text
    func validValue(in place: Place) -> DataNode? {
      guard let inner = place.shape.valueShape(of: key),
        Self.hasRoom(for: key, among: place.mapping.entries)
      else { return nil }
      return trial(of: entry.value, as: inner, path: path + [place.key, key]).value
    }

    if index > 0, let above = Self.place(at: index - 1, of: entries, in: shape),
      let value = validValue(in: above)
    {
      let hasAnyKeys = above.shape.objectShape == nil
      if emptyKeys.contains(above.key), !hasAnyKeys || !HarmlessKeys.contains(entry) {
        return [above]
      }
      if hasAnyKeys, Self.continues(above, with: entry) { return [above] }
      // Among arbitrary keys, as under `assumptions`, every sibling would accept the entry.
      if !hasAnyKeys, shape.objectShape == nil { return [above] }
      if !hasAnyKeys, Self.isInVocabulary(key) {
        return followsSpec && !isDescribed(key, value) ? [above] : []
      }
    }

    // Anywhere else, a key that descriptions use is not an indentation slip.
    guard followsSpec, KeyTerms(key) == nil, let object = shape.objectShape else { return [] }
    return object.keys.filter { $0.shape.objectShape?.key(key) != nil }.compactMap { section in
      let position = entries.firstIndex { $0.key.textEquals(section.name) }
      let canBeAdded = path.isEmpty && section.shape.form(for: .scalar) == nil
      let missing = canBeAdded ? Place(key: section.name, shape: section.shape) : nil
      guard let place = position.map({ Self.place(at: $0, of: entries, in: shape) }) ?? missing,
        let value = validValue(in: place), !isDescribed(key, value)
      else { return nil }
      return place
    }
  }

  private static func place(at index: Int, of entries: [Entry], in shape: Shape) -> Place? {
    let (key, value) = entries[index]
    guard let inner = shape.valueShape(of: key.text) else { return nil }
    if value.isNull || value.kind == .mapping {
      return Place(key: key.text, shape: inner, index: index, mapping: value)
    }

    // One level less puts a key beside its list only if the dashes are not indented.
    guard let item = inner.itemShape, let last = value.children.last, last.style == .block,
      last.kind == .mapping, value.column == key.column
    else { return nil }
    return Place(key: key.text, shape: item, index: index, mapping: last)
  }

  /// Returns whether an entry belongs to a mapping with arbitrary keys, as `c: 1` does below `b: 1`.
  private static func continues(_ place: Place, with entry: Entry) -> Bool {
    guard place.mapping?.style == .block else { return false }
    return entry.value.kind == .mapping
      || place.mapping.entries.suffix(1).contains { last in
        entry.key.text.count < 64 && Spelling.isWithin(1, last.key.text, entry.key.text)
      }
  }

  private static func appending(_ entry: Entry, to value: DataNode) -> DataNode {
    guard let last = value.children.last else {
      return value.withEntries(Array(value.entries) + [entry])
    }
    return value.withItems(value.children.dropLast() + [appending(entry, to: last)])
  }

  /// Returns the column that puts an entry into a place, if that is directly above it.
  private func column(of place: Place, before index: Int, _ entries: [Entry]) -> Int? {
    guard place.index == index - 1, let mapping = place.mapping,
      let own = entries[index].key.column
    else { return nil }
    if mapping.span.range.isEmpty { return own + 2 }
    return mapping.style == .block && !mapping.isAlias ? mapping.column : nil
  }

  // MARK: Too deep

  /// Takes the entries that are valid only in this mapping out of the mappings directly below it.
  mutating func outdentDeepKeys(of entries: inout [Entry], in shape: Shape, path: [String]) {
    for (index, holder) in entries.enumerated() {
      let lastItem = holder.value.children.last
      let mapping = lastItem ?? holder.value
      guard mapping.kind == .mapping, mapping.count <= Shape.maxItems else { continue }

      let rest = outdentKeys(of: mapping, below: holder, into: &entries, shape: shape, path: path)
      entries[index].value =
        lastItem == nil
        ? rest : holder.value.replacingItems(holder.value.children.dropLast() + [rest])
    }
  }

  /// Returns the mapping without the entries that it has added to `entries`.
  private mutating func outdentKeys(
    of mapping: DataNode, below holder: Entry, into entries: inout [Entry], shape: Shape,
    path: [String]
  ) -> DataNode {
    var kept: [Entry] = []
    var rest = Array(mapping.entries)[...]
    while let written = rest.popFirst() {
      kept.append(written)
      let key = written.key.text
      guard let inner = shape.valueShape(of: key), mayLeave(holder, written, in: shape) else {
        continue
      }

      // If only the key's own line has slipped, its entries follow it on the same level.
      let adoptsRest = written.value.isNull && !rest.isEmpty
      let value = adoptsRest ? written.value.withEntries(Array(rest)) : written.value
      guard let valid = trial(of: value, as: inner, path: path + [key]).value,
        Self.fits(valid, as: key)
      else { continue }

      // Such a section may have a key of the same name for its own purposes, so the move is only suggested.
      guard Self.isControlPlaneSection(holder, in: shape) else {
        if Self.hasRoom(for: key, among: entries) {
          mark(written.key, as: .ignored(section: String(holder.key.text.prefix(60))))
        }
        continue
      }

      // A description may keep any section under `controlPlane`, and a count under a component.
      let mayBeIntended =
        path.isEmpty ? holder.key.textEquals("controlPlane") : value.kind == .scalar
      if mayBeIntended, isDescribed(key, valid) { continue }
      guard Self.hasRoom(for: key, among: entries) else {
        let hint = TextMark.Hint.advice("merge it into the `\(key.prefix(60))` one level up")
        if value.kind != .scalar {
          unresolved.append(.init(entry: written, path: path + [key], hint: hint))
        }
        continue
      }

      let isLastBlock = rest.isEmpty && mapping.style == .block && !mapping.isAlias
      noteMove(of: written, to: path, column: isLastBlock ? holder.key.column : nil)
      entries.append((written.key, recover(value, as: inner, path: path + [key])))
      kept.removeLast()
      if adoptsRest { break }
    }
    return mapping.replacingEntries(kept)
  }

  /// Returns whether an entry below `holder` has no meaning there, and may be meant for `shape`.
  private func mayLeave(_ holder: Entry, _ entry: Entry, in shape: Shape) -> Bool {
    // Anything can have a name.
    guard !entry.key.textEquals("name") else { return false }
    let own = shape.valueShape(of: holder.key.text)
    let inner = holder.value.kind == .sequence ? own?.itemShape : own
    if followsSpec, let inner, inner.form(for: .mapping) != nil {
      return Self.isStray(entry, in: inner)
    }

    // Nothing below a harmless key is read or listed, so these sections would vanish there.
    if followsSpec, holder.key.textEquals("workers"), entry.key.textEquals("loadBalancers") {
      return true
    }
    return entry.key.textEquals("requirements") && HarmlessKeys.contains(holder)
      && holder.key.text.first?.isLetter == true && !holder.key.text.hasPrefix("x-")
  }

  /// Returns whether the spec owns a section's keys. Of the workers, it knows only the number.
  private static func isControlPlaneSection(_ holder: Entry, in shape: Shape) -> Bool {
    shape.valueShape(of: holder.key.text) != nil && !holder.key.textEquals("workers")
  }

  /// Returns `false` for a value that the schema accepts as free text, but that means something else, as
  /// the datastore of a VM's disks does.
  private static func fits(_ value: DataNode, as key: String) -> Bool {
    key != "datastore" || DatastoreName.isDatabase(value.text)
  }

  // MARK: Both

  private static func isStray(_ entry: Entry, in shape: Shape) -> Bool {
    guard let inner = shape.valueShape(of: entry.key.text) else { return true }
    return shape.objectShape == nil && ValidPart(of: entry.value, shape: inner).value == nil
  }

  /// Returns whether a mapping lacks a key. A `count` must also be all that gives its machines, because
  /// it may count something else.
  private static func hasRoom(for key: String, among entries: [Entry]) -> Bool {
    !entries.contains { other in
      let givesMachines =
        ["zones", "nodes", "members"].contains(other.key.text) || other.value.textEquals("stacked")
      return other.key.textEquals(key) || key == "count" && givesMachines
    }
  }

  /// Returns whether a description reads a value in the place where it is written.
  private func isDescribed(_ key: String, _ value: DataNode) -> Bool {
    guard SpecKeys.exclusiveKeys(below: value).isEmpty else { return false }
    let spans = value.valueSpans
    // A description's `flags` may mix components, and only the known ones are read.
    return key == "flags" ? spans.contains(where: isUnderstood) : spans.allSatisfy(isUnderstood)
  }

  private mutating func noteMove(
    of entry: Entry, to path: [String], column: Int?, into mapping: DataNode? = nil
  ) {
    var indentation = column.map { Self.indentation(moving: entry, to: $0) } ?? []
    if let mapping, mapping.isNull, !indentation.isEmpty {
      // A fix must cover each value that it changes, and the empty value becomes a mapping.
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

  /// Returns the new indentation of each line of an entry that starts its line.
  private static func indentation(moving entry: Entry, to column: Int) -> [Located<String>] {
    let file = entry.key.tree.file
    guard let old = entry.key.column, entry.key.span.start < entry.value.span.end else { return [] }
    let text = file.bytes[(Int(entry.key.span.start) - old)..<Int(entry.value.span.end)]
    guard text.prefix(old).allSatisfy(\.isWhitespace) else { return [] }

    let lines = text.split(separator: UInt8(ascii: "\n"))
    return lines.filter { !$0.allSatisfy(\.isWhitespace) }.map { line in
      let spaces = line.prefix { $0 == UInt8(ascii: " ") }
      let width = max(0, spaces.count + column - old)
      // The first edit covers the key, whose path changes.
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

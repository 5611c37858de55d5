internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// The values that differ between a file's resolved documents before and after some edits, by their cause.
struct DocumentDiff {
  /// A place that has shared text: an alias, or the anchor itself.
  struct SharedPlace {
    /// The keys that lead to the changed value.
    let path: [String]
    /// The alias in the old file; `nil` for the anchor.
    let alias: DataValue.Alias?
    /// The anchored node in the old file, which has the edit.
    let anchor: DataNode
  }

  /// The values that differ although no edit touches their text, their keys or their aliases.
  private(set) var unexplained: [DataValue] = []
  /// The places that differ because of an edit to text that several of them share.
  private(set) var shared: [SharedPlace] = []

  private let positions: EditSet.Positions

  init(from old: SourceFile, to new: SourceFile, positions: EditSet.Positions) {
    self.positions = positions
    let (oldValues, newValues) = (DataValue.all(in: old), DataValue.all(in: new))
    if oldValues.isEmpty { return }
    // A file that no longer parses is reported as broken, unless an alias has lost its anchor.
    if newValues.isEmpty {
      unexplained = oldValues.filter { !$0.aliases.isEmpty && editedSpan(ofOld: $0) != nil }
      return
    }

    let oldIdentities = oldValues.map { Identity($0, offset: positions.offset(after:)) }
    let newIdentities = newValues.map { Identity($0) { $0 } }
    let common = Set(oldIdentities).intersection(newIdentities)
    let removed = zip(oldValues, oldIdentities).filter { !common.contains($1) }.map(\.0)
    let added = zip(newValues, newIdentities).filter { !common.contains($1) }.map(\.0)

    // A new key replaces an empty value, or one that a merge key supplied.
    let newKeys = Set(added.compactMap(pathOfWrittenKey))
    let lost = removed.filter { value in
      let isOverridden =
        !value.aliases.isEmpty
        && value.keys.indices.contains { newKeys.contains(Array(value.path[...$0])) }
      let isFilled = value.text.isEmpty && added.contains { $0.path.starts(with: value.path) }
      return editedSpan(ofOld: value) == nil && !isOverridden && !isFilled
    }
    // An edit that shortens a block scalar may end up behind the new value.
    let editedStarts = Set(
      removed.filter { editedSpan(ofOld: $0) != nil }.map {
        Identity($0, offset: positions.offset(after:)).offsets
      })
    let gained = added.filter {
      editedSpan(ofNew: $0) == nil && !editedStarts.contains(Identity($0) { $0 }.offsets)
    }
    unexplained = lost.isEmpty ? gained : lost

    // Both kinds of change are located by the old file's aliases.
    let aliases = Dictionary(
      oldValues.flatMap(\.aliases).map { (positions.offset(after: Int($0.node.span.start)), $0) }
    ) { first, _ in first }
    shared =
      Self.sharedPlaces(of: removed, editedSpan: editedSpan(ofOld:)) { $0 }
      + Self.sharedPlaces(of: added, editedSpan: editedSpan(ofNew:)) {
        aliases[Int($0.node.span.start)]
      }
  }

  /// Everything that must be equal for a value to be unchanged.
  private struct Identity: Hashable {
    let offsets: [Int?]
    let path: [String]
    let text: String

    /// `offset` maps an offset to the new file.
    init(_ value: DataValue, offset: (Int) -> Int?) {
      // A value without text has no position that an insertion could not change.
      let span = value.span.range.isEmpty ? value.keys.last?.span ?? value.span : value.span
      offsets = ([span] + value.aliases.map(\.node.span)).map { offset(Int($0.start)) }
      (path, text) = (value.path, value.text)
    }
  }

  private func editedSpan(ofOld value: DataValue) -> Span? {
    value.spans.first { !positions.edits(at: $0.range).isEmpty }
  }

  private func editedSpan(ofNew value: DataValue) -> Span? {
    value.spans.first { positions.isWritten(at: $0.range) }
  }

  /// Returns the keys of a new value, up to the first that an edit wrote.
  private func pathOfWrittenKey(of value: DataValue) -> [String]? {
    value.keys.firstIndex { positions.isWritten(at: $0.span.range) }.map {
      Array(value.path[...$0])
    }
  }

  /// Returns the places of the changed values whose edited text is behind an alias for at least one of them.
  private static func sharedPlaces(
    of changed: [DataValue], editedSpan: (DataValue) -> Span?,
    oldAlias: (DataValue.Alias) -> DataValue.Alias?
  ) -> [SharedPlace] {
    changed.grouped(by: editedSpan).flatMap { values -> [SharedPlace] in
      guard let span = editedSpan(values[0]),
        let alias = values.flatMap(\.aliases).last(where: { $0.node.resolved.span.contains(span) }),
        let anchor = oldAlias(alias)?.node.resolved
      else { return [] }
      return values.map {
        SharedPlace(path: $0.path, alias: $0.aliases.first.flatMap(oldAlias), anchor: anchor)
      }
    }
  }
}

extension DataValue {
  /// The text that the value depends on, innermost first.
  fileprivate var spans: [Span] {
    [span] + keys.reversed().map(\.span) + aliases.reversed().map(\.node.span)
  }
}

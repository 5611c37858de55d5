package import Syntax

/// Previews a fix as `-` and `+` lines, where those add something to the excerpt and the fix's title.
package struct FixDiff {
  /// The most lines to preview. A longer fix shows only its title.
  private static let maxLines = 8
  /// The largest affected region, in bytes, that is previewed.
  private static let maxBytes = 16_384

  private let files: FileTexts
  private let theme: Theme
  /// The columns to the right of the sign.
  private let availableWidth: Int
  /// The ranges whose lines the excerpt shows.
  private let marked: [Span]

  /// Returns the preview, or no lines if the fix differs between files, is too long, or changes
  /// nothing.
  package static func lines(
    _ edits: [TextEdit], besides marked: [Span] = [], files: FileTexts, theme: Theme,
    indent: String = "  ", width: Int = .max
  ) -> [String] {
    guard let id = edits.first?.span.file, let file = files.file(id),
      files.objectLocation(edits[0].span) == nil
    else { return [] }
    let others = Dictionary(grouping: edits.filter { $0.span.file != id }, by: \.span.file)
    if !others.isEmpty {
      func preview(_ edits: [TextEdit]) -> [String] {
        Self.lines(edits, besides: marked, files: files, theme: theme, indent: indent, width: width)
      }
      let own = preview(edits.filter { $0.span.file == id })
      let areAlike = others.values.allSatisfy { preview($0) == own }
      let count = Words.counted(others.count, "more file")
      return areAlike && !own.isEmpty ? own + ["\(indent)and the same in \(count)"] : []
    }

    func changedLines(besides marked: [Span]) -> [[String]] {
      let diff = FixDiff(
        files: files, theme: theme, availableWidth: width - indent.count - 2, marked: marked)
      let regions = diff.regions(files.narrowed(edits), in: file).map {
        diff.lines(of: $0, in: file)
      }
      return regions.contains(nil) ? [] : regions.flatMap { $0 ?? [] }
    }
    // A preview shows the whole fix or nothing, because a part would be mistaken for the whole.
    if changedLines(besides: marked).isEmpty { return [] }
    var lines = changedLines(besides: [])

    // The same line may be added in several places.
    if lines.count > 1, Set(lines).count == 1 {
      lines = [lines[0], ["and the same on \(Words.counted(lines.count - 1, "more line"))"]]
    }
    return lines.count <= maxLines ? lines.joined().map { indent + $0 } : []
  }

  /// A run of whole lines and the edits within it.
  private struct Region {
    var bytes: Range<Int>
    var edits: [TextEdit]
  }

  private func regions(_ edits: [TextEdit], in file: SourceFile) -> [Region] {
    let map = files.lines(file.id)
    var regions: [Region] = []
    for edit in edits.sorted(by: { $0.span < $1.span }) {
      let start = map.range(ofLine: map.position(of: Int(edit.span.start)).line).lowerBound
      let end = map.range(ofLine: map.position(of: Int(edit.span.end)).line).upperBound
      if let last = regions.last, start < last.bytes.upperBound || start == last.bytes.lowerBound {
        regions[regions.count - 1].bytes = last.bytes.lowerBound..<max(end, last.bytes.upperBound)
        regions[regions.count - 1].edits.append(edit)
      } else {
        regions.append(Region(bytes: start..<max(start, end), edits: [edit]))
      }
    }
    return regions
  }

  /// Returns the changed lines of a region, each as its rows on the screen, or `nil` if it cannot be shown.
  private func lines(of region: Region, in file: SourceFile) -> [[String]]? {
    guard region.bytes.count <= Self.maxBytes else { return nil }
    let secrets = files.secrets(file.id)
    var after: [UInt8] = []
    var offset = region.bytes.lowerBound
    var inserted: [Range<Int>] = []
    for edit in region.edits {
      let from = max(offset, min(Int(edit.span.start), region.bytes.upperBound))
      after += secrets.masked[offset..<from]
      inserted.append(after.count..<after.count + edit.replacement.utf8.count)
      after += Array(edit.replacement.utf8)
      offset = max(from, min(Int(edit.span.end), region.bytes.upperBound))
    }
    after += secrets.masked[offset..<region.bytes.upperBound]
    var (old, new) = withoutCommonEnds(
      Self.split(secrets.masked[region.bytes]),
      Self.split(
        Redactor.overwriting(secrets.redactor.secrets(in: after, source: .file), in: after)[...]))
    if old == [[]] { old = [] }
    let removed = old.map { printable($0, of: file, edited: region.edits.map(\.span.range)) }
    let added = new.map { printable($0, of: file, edited: inserted) }
    let isShown = marked.contains {
      $0.file == file.id
        && (region.bytes.lowerBound...region.bytes.upperBound).contains(Int($0.start))
    }
    if isShown, old.count == 1, new.isEmpty { return [] }
    // A line that moves to another level is shown whole, because its words do not show the change.
    let keepsIndent = old.first?.prefix(while: \.isBlank) == new.first?.prefix(while: \.isBlank)
    if old.count == 1, new.count == 1, keepsIndent {
      let change = WordChange(from: old[0], to: new[0])
      // If a line that grows is cut at its start, the fix seems to remove that part.
      if change.isAddition, added[0].count > availableWidth { return nil }
      if isShown, !change.isAddition, change.isOneValue { return [] }
    }
    // An edit follows the file's own continuations, which would look like advice to double a backslash.
    if new.contains(where: { $0.suffix(2) == [.backslash, .backslash] }) { return nil }

    return painted(removed, against: added, sign: "-", .error)
      + painted(added, against: removed, sign: "+", .fix)
  }

  /// Returns a line as it may be printed. The `edited` ranges are its subjects.
  private func printable(
    _ line: ArraySlice<UInt8>, of file: SourceFile, edited: [Range<Int>]
  ) -> [UInt8] {
    let ranges = edited.filter { $0.overlaps(line.indices) }.map {
      $0.shifted(by: -line.startIndex)
    }
    return files.printable(Array(line), of: file.id, marks: ranges.map { ($0, nil) })
  }

  private func painted(
    _ lines: [[UInt8]], against others: [[UInt8]], sign: String, _ role: Theme.Role
  ) -> [[String]] {
    lines.enumerated().map { index, line in
      let other = index < others.count ? others[index] : []
      let focus = zip(line, other).prefix { $0 == $1 }.count
      let common = zip(line[focus...].reversed(), other[focus...].reversed()).prefix { $0 == $1 }
        .count
      var part = DisplayLine(line, line: 0..<line.count, focus: focus, width: availableWidth)
      var texts = ["\(sign) \(part.text)"]
      // The line wraps until all of its changed part is shown.
      while part.shown.upperBound < line.count - common, !part.shown.isEmpty {
        let start = part.shown.upperBound
        part = DisplayLine(line, line: start..<line.count, focus: start, width: availableWidth - 1)
        texts.append("  …\(part.text)")
      }
      return texts.map { theme.paint($0.trimmedEnd, role) }
    }
  }

  private static func split(_ bytes: ArraySlice<UInt8>) -> [ArraySlice<UInt8>] {
    bytes.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false).map { line in
      line.last == UInt8(ascii: "\r") ? line.dropLast() : line
    }
  }
}

/// The words that differ between two versions of a line, without the separators around them.
private struct WordChange {
  let removed: ArraySlice<UInt8>
  let added: ArraySlice<UInt8>

  init(from old: ArraySlice<UInt8>, to new: ArraySlice<UInt8>) {
    let (oldWords, newWords) = withoutCommonEnds(
      old.split(whereSeparator: Self.isSeparator), new.split(whereSeparator: Self.isSeparator))
    func text(_ words: [ArraySlice<UInt8>], in line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
      guard let first = words.first, let last = words.last else { return [] }
      return line[first.startIndex..<last.endIndex]
    }
    removed = text(oldWords, in: old)
    added = text(newWords, in: new)
  }

  /// Whether one word is replaced by another, or words are only removed.
  var isOneValue: Bool {
    added.isEmpty || !(removed + added).contains(where: Self.isSeparator)
  }

  var isAddition: Bool { removed.isEmpty && !added.isEmpty }

  private static func isSeparator(_ byte: UInt8) -> Bool { byte.isOne(of: " \t,;\"'[]{}") }
}

/// Returns two lists without the items that they share at the start, and then at the end.
private func withoutCommonEnds<Item: Equatable>(_ old: [Item], _ new: [Item]) -> ([Item], [Item]) {
  let head = zip(old, new).prefix { $0 == $1 }.count
  let tail = zip(old[head...].reversed(), new[head...].reversed()).prefix { $0 == $1 }.count
  return (Array(old[head...].dropLast(tail)), Array(new[head...].dropLast(tail)))
}

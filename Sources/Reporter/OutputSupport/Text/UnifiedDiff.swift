internal import Algorithms
package import Syntax

/// A byte-exact unified diff with three lines of context, for `git apply` and `patch -p1`. A patch
/// must match its file, so nothing in it can be masked. Instead, the context stops before any line
/// that an excerpt would not show in full. `git apply` requires one line after a change, which is
/// therefore left out only if it has a recognized secret.
package struct UnifiedDiff {
  private static let contextLines = 3

  /// The patch, which is empty if nothing differs.
  package private(set) var bytes: [UInt8] = []
  /// Whether a changed line has a secret, or a line that `git apply` needs to place a hunk. Such a patch must not
  /// be printed.
  package private(set) var exposesSecret = false

  private let before: [ArraySlice<UInt8>]
  private let after: [ArraySlice<UInt8>]
  /// The indices of the old lines that have a secret.
  private let secretLineIndices: Set<Int>
  private let elisionContext: Elision.Context

  /// Creates the diff. `name` is the path relative to the repository root.
  package init(name: String, from old: [UInt8], to new: [UInt8]) {
    (before, after) = (Self.lines(of: old), Self.lines(of: new))
    secretLineIndices = Self.linesWithSecrets(in: old)
    elisionContext = Elision.Context(path: name)
    let changes = LineDiff.changes(from: before, to: after)
    guard !changes.isEmpty else { return }
    let added = Self.linesWithSecrets(in: new)
    exposesSecret = changes.contains { [secretLineIndices] change in
      change.old.contains(where: secretLineIndices.contains)
        || change.new.contains(where: added.contains)
    }
    bytes = Self.header(name)
    for group in grouped(changes) { append(group) }
  }

  /// Returns the changed lines as edits of `file`, without context.
  package static func edits(of file: SourceFile, to new: [UInt8]) -> [TextEdit] {
    let (before, after) = (lines(of: file.bytes), lines(of: new))
    func offset(_ line: Int) -> Int {
      line < before.count ? before[line].startIndex : file.bytes.count
    }
    return LineDiff.changes(from: before, to: after).map { change in
      TextEdit(
        Span(file.id, offset(change.old.lowerBound), offset(change.old.upperBound)),
        String(decoding: after[change.new].joined(), as: UTF8.self))
    }
  }

  private static func linesWithSecrets(in bytes: [UInt8]) -> Set<Int> {
    var lines: Set<Int> = []
    var (line, offset) = (0, 0)
    for secret in SecretScanner.ranges(in: bytes) {
      line += bytes[offset..<secret.lowerBound].count { $0 == UInt8(ascii: "\n") }
      offset = secret.lowerBound
      lines.insert(line)
    }
    return lines
  }

  /// Returns whether an old line may be printed as context.
  private func isPrintable(_ index: Int) -> Bool {
    let line = Array(before[index].prefix { $0 != UInt8(ascii: "\n") })
    return !secretLineIndices.contains(index) && Elision.apply(to: line, elisionContext) == line
  }

  private static func header(_ name: String) -> [UInt8] {
    var output = Array("diff --git \(quoted("a/\(name)")) \(quoted("b/\(name)"))\n".utf8)
    output += Array("--- \(quoted("a/\(name)"))\(trailingTab(name))\n".utf8)
    output += Array("+++ \(quoted("b/\(name)"))\(trailingTab(name))\n".utf8)
    return output
  }

  /// Splits the bytes into lines, keeping the line breaks.
  private static func lines(of bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    var lines: [ArraySlice<UInt8>] = []
    var start = 0
    for (index, byte) in bytes.enumerated() where byte == UInt8(ascii: "\n") {
      lines.append(bytes[start...index])
      start = index + 1
    }
    if start < bytes.count { lines.append(bytes[start...]) }
    return lines
  }

  /// Groups changes into hunks, joining those whose context touches.
  private func grouped(_ changes: [LineDiff.Change]) -> [[LineDiff.Change]] {
    changes.chunked { last, change in
      let between = last.old.upperBound..<change.old.lowerBound
      return between.count <= 2 * Self.contextLines && between.allSatisfy(isPrintable)
    }.map(Array.init)
  }

  private mutating func append(_ group: [LineDiff.Change]) {
    guard let first = group.first, let last = group.last else { return }
    let following = (last.old.upperBound..<before.count).prefix(Self.contextLines)
    let required = following.prefix(1).count { !secretLineIndices.contains($0) }
    let trail = max(required, following.prefix(while: isPrintable).count)
    // `patch` assumes that a hunk with more leading than trailing context ends the file.
    let preceding = (0..<first.old.lowerBound).suffix(
      trail < following.count ? trail : Self.contextLines)
    let lead = preceding.reversed().prefix(while: isPrintable).count
    if trail == 0, !following.isEmpty || lead == 0 && before.count == 1 && first.old.isEmpty {
      exposesSecret = true
    }
    let old = (first.old.lowerBound - lead)..<(last.old.upperBound + trail)
    let new = (first.new.lowerBound - lead)..<(last.new.upperBound + trail)
    bytes += Array("@@ -\(Self.header(old)) +\(Self.header(new)) @@\n".utf8)
    var index = old.lowerBound
    for change in group {
      Self.append(before[index..<change.old.lowerBound], " ", to: &bytes)
      Self.append(before[change.old], "-", to: &bytes)
      Self.append(after[change.new], "+", to: &bytes)
      index = change.old.upperBound
    }
    Self.append(before[index..<old.upperBound], " ", to: &bytes)
  }

  /// Returns `start,count` for a hunk header. An empty range refers to the preceding line.
  private static func header(_ range: Range<Int>) -> String {
    let start = range.isEmpty ? range.lowerBound : range.lowerBound + 1
    return range.count == 1 ? "\(start)" : "\(start),\(range.count)"
  }

  private static func append(
    _ lines: ArraySlice<ArraySlice<UInt8>>, _ sign: Unicode.Scalar, to output: inout [UInt8]
  ) {
    for line in lines {
      output.append(UInt8(ascii: sign))
      output += line
      if line.last != UInt8(ascii: "\n") {
        output += Array("\n\\ No newline at end of file\n".utf8)
      }
    }
  }

  /// Returns the tab that must follow a name with a space, so that tools do not truncate it.
  private static func trailingTab(_ name: String) -> String { name.hasSubstring(" ") ? "\t" : "" }

  /// Quotes a name with special characters as Git does.
  private static func quoted(_ name: String) -> String {
    let isPlain = name.utf8.allSatisfy {
      $0 >= 0x20 && $0 != 0x7F && $0 != UInt8(ascii: "\"") && $0 != UInt8(ascii: "\\")
    }
    guard !isPlain else { return name }
    var text = "\""
    for byte in name.utf8 {
      switch byte {
      case UInt8(ascii: "\""): text += "\\\""
      case UInt8(ascii: "\\"): text += "\\\\"
      case 0x20..<0x7F: text.unicodeScalars.append(Unicode.Scalar(byte))
      default:
        let octal = String(byte, radix: 8)
        text += "\\" + String(repeating: "0", count: 3 - octal.utf8.count) + octal
      }
    }
    return text + "\""
  }
}

internal import FormatSupport
internal import Syntax

/// Splits a paste into its documents and command output by removing the surrounding prompts,
/// commands, code fences and titles such as `Output:`.
enum PastedText {
  /// The maximum number of texts in one paste.
  private static let maxTexts = 32
  /// The number of bytes within which the first separator must appear.
  private static let maxFirstSeparatorOffset = 1 << 14
  private static let maxLines = 20_000
  private static let fileViewerCommands: Set<String> = ["cat", "less", "more", "head", "tail"]

  /// Returns each text in a paste, at its original offsets, with the command that printed it.
  /// Returns no texts if the file is not a paste.
  static func texts(of file: SourceFile) -> [(file: SourceFile, command: String?)] {
    // A documentation page is split only at its code blocks.
    let machines =
      PathName.isPage(file.name)
      ? [:] : MachineHeadings(in: file, areWritten: true).all.filter { !$1.kind.isEmpty }
    guard !machines.isEmpty || !beginsWithKey(file) else { return [] }
    var texts: [(range: Range<Int>, separator: Separator?)] = []
    var start = file.byteOrderMarkLength
    var last: Separator?
    var isFirst = true
    var place = start
    var lines = 0
    while place < file.bytes.count, texts.count < maxTexts, lines < maxLines,
      last != nil || place < maxFirstSeparatorOffset
    {
      lines += 1
      let end = ByteSearch.firstIndex(of: 0x0A, in: file.bytes, from: place) ?? file.bytes.count
      let line = file.bytes[place..<min(end, place + 400)]
      let continues = last?.continues == true && start == place
      if last != nil, let fence = fence(behind: file.bytes[place..<end]) {
        texts.append((start..<fence, last))
        start = min(end + 1, file.bytes.count)
        last = Separator()
      } else if let separator = machines[place].map({ _ in Separator() })
        ?? parseSeparator(
          String(decoding: line, as: UTF8.self), continues: continues, isFirst: isFirst)
      {
        texts.append((start..<place, last))
        start = separator.length.map { place + $0 } ?? min(end + 1, file.bytes.count)
        if continues { last?.continues = separator.continues } else { last = separator }
        isFirst = true
      } else {
        isFirst = isFirst && line.allSatisfy(isBlank)
      }
      place = end + 1
    }
    guard let last else { return [] }
    texts.append((start..<file.bytes.count, last))
    return texts.filter { file.bytes[$0.range].contains { !isBlank($0) } }.map { range, separator in
      // Drop the page's extension so that its code blocks are not treated as pages.
      let name =
        separator?.file ?? (PathName.isPage(file.name) ? PathName.stem(file.name) : nil)
      let path = name.map { (PathName.directory(of: file.path) ?? ".") + "/" + PathName.base($0) }
      return (file.excerpt(range, path: path), separator?.command)
    }
  }

  /// Returns a documentation page as plain text if it contains a table.
  static func page(_ file: SourceFile) -> SourceFile? {
    let isTable =
      file.bytes.first == UInt8(ascii: "|") || ByteSearch.contains("\n|", in: file.bytes)
    let path = (PathName.directory(of: file.path) ?? ".") + "/" + PathName.stem(file.name)
    return isTable ? file.excerpt(0..<file.bytes.count, path: path) : nil
  }

  /// Returns the text quoted with `>` in an email, if any. If `isAll` is false, returns `nil` when
  /// the unquoted lines may also be relevant.
  static func quotedEmailText(in file: SourceFile, isAll: Bool = true) -> SourceFile? {
    guard ByteSearch.contains("> ", in: file.bytes) else { return nil }
    func isQuoted(_ line: Range<Int>) -> Bool { file.bytes[line].first == UInt8(ascii: ">") }
    let lines = file.lines.filter(isQuoted)
    guard lines.contains(where: { file.bytes[$0].starts(with: "> ".utf8) }),
      isAll || !FormatInput(file.blanked(Array(lines))).hasSignature
    else { return nil }
    return file.removingMargin("> ", from: Array(lines))
  }

  /// Returns the new side of a unified diff, or `nil` if the file is not a diff.
  static func newSideOfDiff(_ file: SourceFile) -> SourceFile? {
    guard ByteSearch.contains("\n@@ -", in: file.bytes) else { return nil }
    let lines = Array(file.lines.drop { !file.bytes[$0].starts(with: "@@ -".utf8) })
    let kept = lines.filter { file.bytes[$0].first.map(" +".utf8.contains) ?? false }
    return file.removingMargin("+ ", from: kept)
  }

  /// Blanks out a leading title (`hosts.ini:`, `Our cluster:`, `--> cluster.yml`) and a trailing
  /// email signature, or returns `nil` if there is neither. No document starts with a valueless key
  /// that contains spaces or a path.
  static func removingTitleAndTrailer(_ file: SourceFile) -> SourceFile? {
    var frame: [Range<Int>] = []
    let isFilled = { (line: Range<Int>) in !file.bytes[line].allSatisfy(isBlank) }
    if let title = file.lines.first(where: isFilled), title.count < 200,
      file.bytes[title.lowerBound] != UInt8(ascii: "#"),
      let next = file.lines.first(where: { $0.lowerBound > title.lowerBound && isFilled($0) }),
      isFileTitle(file.text(title)[...].trimmed, file.bytes[next])
    {
      frame.append(title)
    }
    if ByteSearch.contains("\n-- \n", in: file.bytes),
      let place = Array(file.lines).last(where: { file.bytes[$0].elementsEqual("-- ".utf8) })
    {
      frame.append(place.lowerBound..<file.bytes.count)
    }
    return frame.isEmpty ? nil : file.blanked(frame)
  }

  private static func isFileTitle(_ text: Substring, _ next: ArraySlice<UInt8>) -> Bool {
    if text.hasPrefix("GNU nano ") { return true }
    let bare = text.first?.isLetter == true ? text : text.drop { "-=>*• ".contains($0) }
    let name = bare.hasSuffix(":") ? bare.dropLast() : bare
    guard bare.count < text.count || bare.hasSuffix(":"), !next.starts(with: "- ".utf8),
      !["#", ";", "!", "{", "//", "/*"].contains(where: name.hasPrefix), !name.hasSubstring(": "),
      !name.hasSubstring("=")
    else { return false }
    // A path with a block below it is a key.
    let isPath =
      !name.hasSubstring(" ") && next.first != 0x20
      && name.dropFirst().contains { "./".contains($0) }
    let isObject = ["apiVersion:", "---", "["].contains { next.starts(with: $0.utf8) }
    // The fish prompt looks like `> cat hosts.ini`.
    let isReading = fileViewerCommands.contains(String(name.prefix { $0 != " " }))
    return isPath || isReading || bare.hasSuffix(":") && (isObject || name.hasSubstring(" "))
  }

  /// Returns the offset of a closing fence that was typed at the end of a content line.
  private static func fence(behind line: ArraySlice<UInt8>) -> Int? {
    let end = (line.lastIndex { !isBlank($0) } ?? line.startIndex) + 1
    let start = end - 3
    guard start > line.startIndex, line[start..<end].elementsEqual("```".utf8),
      let first = line.first(where: { !isBlank($0) }), first != UInt8(ascii: "`")
    else { return nil }
    return start
  }

  /// Whether the file starts with `key:` or `key: value`, so that nothing precedes the document.
  private static func beginsWithKey(_ file: SourceFile) -> Bool {
    let text = file.bytes[file.byteOrderMarkLength...].drop(while: isBlank)
    let key = text.prefix { $0 > 0x20 && $0 != UInt8(ascii: ":") }
    let rest = text[key.endIndex...]
    guard let first = key.first, first.isLetter, rest.first == UInt8(ascii: ":"),
      rest.dropFirst().first.map(isBlank) ?? true
    else { return false }
    // `Nodes:` directly above a fence is a title.
    let value = rest.dropFirst().drop { $0 != 0x0A && isBlank($0) }
    if value.first == 0x0A, value.drop(while: isBlank).starts(with: "```".utf8) { return false }
    return !isTitle(String(decoding: key, as: UTF8.self)[...])
  }

  /// A separator line between texts. `continues` is set if it continues on the next line, and `file`
  /// is the file that its command prints.
  private struct Separator {
    var continues = false
    var file: String?
    var command: String?
    /// The separator's length, if a text starts on the same line.
    var length: Int?
  }

  private static func parseSeparator(_ line: String, continues: Bool, isFirst: Bool) -> Separator? {
    let text = line[...].trimmed
    if continues { return Separator(continues: text.hasSuffix("\\")) }
    if text.hasPrefix("```") || text.hasPrefix("~~~") {
      // An info string such as `yaml` or `{.yaml}` is part of the fence.
      let info = text.dropFirst(3).prefix { $0 != " " }
      let isInfo =
        info != "{" && info.allSatisfy { $0.isLetter || $0.isNumber || "`~+-_.{}".contains($0) }
      let length = line.utf8.count - line.drop(while: \.isWhitespace).utf8.count + 3
      return Separator(length: isInfo && !text.hasSubstring("  ") ? nil : length)
    }
    if isHeading(text) { return Separator() }
    if let command = ShellPrompt.command(in: text) {
      let words = command.split(separator: " ").map(String.init)
      let isReading = words.contains { fileViewerCommands.contains($0) }
      return Separator(
        continues: command.hasSuffix("\\"),
        file: isReading ? words.last { !$0.hasPrefix("-") && $0.hasSubstring("/") } : nil,
        command: String(command))
    }
    // An indented line belongs to a document.
    let isBetween = text.hasSuffix(":") && line.first?.isWhitespace == false
    if isFirst || isBetween, isTitle(text) { return Separator() }
    return nil
  }

  /// Whether the line is a per-file or per-host header, or wiki markup for a code block:
  /// `==> m1/etcd.service <==`, `m1 | CHANGED | rc=0 >>`, `{code:yaml}`.
  private static func isHeading(_ text: Substring) -> Bool {
    if text.hasPrefix("{"), text.hasSuffix("}") {
      return text.dropFirst().first?.isLetter == true && !text.hasSubstring("\"")
        && !text.hasSubstring(": ")
    }
    // `kubectl describe configmap` prints such rules below its keys.
    if text.utf8.count > 3, text.allSatisfy({ $0 == "-" }) || text.allSatisfy({ $0 == "=" }) {
      return true
    }
    return text.hasPrefix("==") && text.hasSuffix("==") && text.contains(where: \.isLetter)
      || text.hasSuffix(" >>") && text.hasSubstring(" | ")
  }

  /// Whether the line is a prose title like `Output:` or `Nodes of the old cluster`. Table rows and
  /// column headers are not titles.
  private static func isTitle(_ text: Substring) -> Bool {
    let bare = text.hasSuffix(":") ? text.dropLast() : text
    let isPlain = bare.allSatisfy { $0.isLetter || $0.isNumber || " ,.()'/-".contains($0) }
    let isOutput = ["output", "result", "stdout", "response"].contains(bare.inLowercase)
    let isTable = bare.hasSubstring("  ") || !bare.contains(where: \.isLowercase)
    let looksLikeMistypedKey =
      bare.contains { !$0.isLetter && $0 != " " }
      && PastedDocument.looksLikeMistypedKey(String(bare))
    return isOutput
      || !looksLikeMistypedKey && isPlain && bare.first?.isLetter == true && bare.hasSubstring(" ")
        && !isTable
  }

  private static func isBlank(_ byte: UInt8) -> Bool { byte <= 0x20 }
}

internal import Algorithms
internal import FormatSupport
package import Syntax

/// Reads an INI inventory as Ansible's `ini` plugin does (plugins/inventory/ini.py). Invalid lines
/// are reported, and the rest is still read.
package struct INIInventoryReader {
  private enum Section { case hosts, children, variables }

  private let file: SourceFile
  /// The groups, hosts and variables that were read.
  package private(set) var inventory = Inventory()
  package private(set) var problems: [InputProblem] = []
  private var section = Section.hosts
  private var group = 0
  /// The hosts of the current section. `earlierSectionHosts` has those of earlier sections, because a reopened
  /// group may repeat a host only to set variables.
  private var currentSectionHosts: [String] = []
  private var earlierSectionHosts: [Int: Set<String>] = [:]
  /// The groups that appear only in a `:vars` section.
  private var undeclaredGroups: [Int: Span] = [:]

  /// Reads an inventory, and returns the reader with its result and its problems.
  package static func read(_ file: SourceFile) -> INIInventoryReader {
    var reader = INIInventoryReader(file)
    let start = file.byteOrderMarkLength
    reader.group = reader.inventory.declare("ungrouped", at: Span(file.id, start, start))
    reader.readLines(from: start)
    reader.checkGroupReferences()
    if let problem = reader.inventory.hostLimitProblem { reader.problems.append(problem) }
    return reader
  }

  private init(_ file: SourceFile) { self.file = file }

  private mutating func readLines(from start: Int) {
    let lines = (start..<file.bytes.count).split { file.bytes[$0].isLineBreak }.map(trimmed).filter
    {
      !$0.isEmpty && !"#;".utf8.contains(file.bytes[$0.lowerBound])
    }
    for line in droppingSurroundingProse(lines) { read(line) }
  }

  /// Drops the prose or shell output around a pasted inventory: lines before the first section that
  /// are not hosts, and trailing lines that nothing else refers to.
  private func droppingSurroundingProse(_ lines: [Range<Int>]) -> ArraySlice<Range<Int>> {
    func begins(_ line: Range<Int>) -> Bool { file.bytes[line.lowerBound] == UInt8(ascii: "[") }
    guard let first = lines.firstIndex(where: begins), let last = lines.lastIndex(where: begins)
    else { return lines[...] }
    let areHosts = lines[..<first].allSatisfy { line in
      let words = file.wordRanges(in: line)
      return words.count == 1 || file.bytes[words[1]].contains(UInt8(ascii: "="))
    }
    func word(_ line: Range<Int>) -> Substring {
      file.text(line).split { " \t[]:".contains($0) }.first ?? ""
    }
    let known = Set(lines[..<last].map(word))
    func belongsToInventory(_ line: Range<Int>) -> Bool {
      known.contains(word(line)) || file.bytes[line].contains(UInt8(ascii: "="))
    }
    func isWord(_ line: Range<Int>) -> Bool {
      let isName = file.text(line).allSatisfy { !$0.isWhitespace && $0 != "," }
      return !belongsToInventory(line)
        && !(isName && word(line).contains { $0.isNumber || "-.".contains($0) })
    }
    let end = lines.indices.dropFirst(last + 1).first { index in
      if Self.terminatorLines.contains(file.text(lines[index])) { return true }
      let between = file.bytes[lines[index - 1].upperBound..<lines[index].lowerBound]
      return index > last + 1 && between.count { $0 == 0x0A } > 1
        && lines[(last + 1)..<index].allSatisfy(belongsToInventory)
        && lines[index...].allSatisfy(isWord)
    }
    return lines[(areHosts ? 0 : first)..<(end ?? lines.endIndex)]
  }

  /// The lines that end a shell session or a heredoc.
  private static let terminatorLines: Set<String> = ["exit", "logout", "EOF", "EOT", "END"]

  private func trimmed(_ range: Range<Int>) -> Range<Int> {
    range.trimming { isSpace(file.bytes[$0]) }
  }

  private func isSpace(_ byte: UInt8) -> Bool { byte == 0x20 || (0x09...0x0D).contains(byte) }

  private mutating func read(_ line: Range<Int>) {
    if file.bytes[line.lowerBound] == UInt8(ascii: "["), readHeader(line) { return }
    switch section {
    case .hosts: readHost(line)
    case .children: readChild(line)
    case .variables: readVariable(line)
    }
  }

  private mutating func reportSyntaxError(_ reason: String, _ span: Span) {
    problems.append(InputProblem("Ansible rejects this line: \(reason)", span))
  }

  // MARK: Sections

  /// Reads `[name]`, `[name:children]` or `[name:vars]`, optionally followed by a comment. Returns
  /// false if the line is not a section header.
  private mutating func readHeader(_ line: Range<Int>) -> Bool {
    guard let close = file.bytes[line].firstIndex(of: UInt8(ascii: "]")) else { return false }
    let inner = (line.lowerBound + 1)..<close
    let rest = trimmed((close + 1)..<line.upperBound)
    let colon = file.bytes[inner].firstIndex(of: UInt8(ascii: ":")) ?? inner.upperBound
    let name = inner.lowerBound..<colon
    let kind = min(colon + 1, inner.upperBound)..<inner.upperBound
    let isHeader =
      !name.isEmpty && !file.bytes[name].contains(where: isSpace)
      && (colon == inner.upperBound || !kind.isEmpty && file.bytes[kind].allSatisfy(\.isNamePart))
      && (rest.isEmpty || file.bytes[rest.lowerBound] == UInt8(ascii: "#"))
    guard isHeader else {
      guard file.bytes[line.upperBound - 1] == UInt8(ascii: "]") else { return false }
      reportSyntaxError("a section name cannot contain spaces", file.span(line))
      return true
    }
    let word = file.text(kind)
    switch word {
    case "", "hosts": section = .hosts
    case "children": section = .children
    case "vars": section = .variables
    default:
      reportSyntaxError(
        "the section type must be hosts, children or vars, not `\(word.prefix(60))`",
        file.span(kind))
      section = .hosts
    }
    earlierSectionHosts[group, default: []].formUnion(currentSectionHosts)
    currentSectionHosts = []
    let isKnown = inventory[file.text(name)] != nil
    group = inventory.declare(file.text(name), at: file.span(name))
    if section != .variables {
      undeclaredGroups[group] = nil
    } else if !isKnown {
      undeclaredGroups[group] = file.span(name)
    }
    return true
  }

  /// Reports references to undeclared groups, except for placeholders.
  private mutating func checkGroupReferences() {
    for (_, place) in undeclaredGroups.sorted(by: { $0.key < $1.key }) {
      let name = file.text(place)
      guard name != "all" else { continue }
      problems.report(
        "[\(name):vars] refers to an undefined group, so Ansible rejects the inventory", place)
    }
    for group in inventory.groups {
      for child in group.children where inventory[child.value] == nil {
        guard !Placeholder.isUnknown(child.value) else { continue }
        problems.report(
          "[\(group.name):children] lists the undefined group `\(child.value.prefix(60))`, so "
            + "Ansible rejects the inventory", child.span)
      }
    }
  }

  // MARK: Lines

  private mutating func readHost(_ line: Range<Int>) {
    guard inventory.firstHostOverLimit == nil else { return }
    let words: [MappedText]
    do throws(InventoryWords.ParseError) {
      words = try InventoryWords.split(MappedText(file, line))
    } catch {
      reportSyntaxError(
        error == .openQuote ? "a closing quote is missing" : "it ends with a backslash",
        file.span(line))
      return
    }
    // In an example, `...` marks omitted hosts.
    guard let first = words.first, !first.bytes.allSatisfy({ $0 == UInt8(ascii: ".") }) else {
      return
    }
    // Ansible treats an odd character as part of the host name.
    if !ByteSearch.isASCII(first.bytes),
      let problem = LookalikeCharacters.problem(in: file, first.span.range)
    {
      problems.append(problem)
    }
    // `{{ name }}` splits into several words, so keep the whole line as one placeholder.
    if isHalfExpression(first) {
      inventory.add(host: Located(file.text(line), file.span(line)), to: group, port: nil)
      return
    }
    if first.string == "---" {
      return reportSyntaxError(
        "`---` is YAML syntax, but this is an INI inventory", file.span(line))
    }
    let pattern: HostPattern
    do throws(HostPattern.ParseError) {
      pattern = try HostPattern.read(first.string, limit: inventory.remainingHostCapacity)
    } catch {
      return reportSyntaxError(error.message, first.span)
    }
    for name in pattern.names where earlierSectionHosts[group]?.contains(name) != true {
      currentSectionHosts.append(name)
      inventory.add(host: Located(name, first.span), to: group, port: pattern.port)
    }
    for word in words.dropFirst() {
      if isHalfExpression(word) { return }
      guard readVariable(word, of: pattern.names) else { return }
    }
  }

  private func isHalfExpression(_ word: MappedText) -> Bool {
    let text = word.string
    return text.hasSubstring("{{") != text.hasSubstring("}}")
      || ["{%", "%{"].contains(where: text.hasPrefix)
  }

  /// Reads a host's `name=value`. Returns false if the word is not an assignment.
  private mutating func readVariable(_ word: MappedText, of hosts: [String]) -> Bool {
    guard let equals = word.bytes.firstIndex(of: UInt8(ascii: "=")) else {
      // The word is not quoted, because it may be the rest of a password with a space.
      reportSyntaxError("expected name=value after the host", word.span)
      return false
    }
    let name = word.string(0..<equals)
    let value = word.slice((equals + 1)..<word.count)
    let variable = InventoryVariable(
      name: name, nameSpan: word.span(of: 0..<equals), value: Self.value(value, file))
    for host in hosts { inventory.set(variable, of: host) }
    return true
  }

  private mutating func readVariable(_ line: Range<Int>) {
    guard let equals = file.bytes[line].firstIndex(of: UInt8(ascii: "=")) else {
      return reportSyntaxError("expected name=value in a vars section", file.span(line))
    }
    let name = trimmed(line.lowerBound..<equals)
    let value = MappedText(file, trimmed((equals + 1)..<line.upperBound))
    inventory.set(
      InventoryVariable(
        name: file.text(name), nameSpan: file.span(name), value: Self.value(value, file)),
      of: group)
  }

  private mutating func readChild(_ line: Range<Int>) {
    let end = file.bytes[line].firstIndex(of: UInt8(ascii: "#")) ?? line.upperBound
    let name = trimmed(line.lowerBound..<end)
    guard !name.isEmpty, !file.bytes[name].contains(where: { isSpace($0) || $0 == 0x3A }) else {
      return reportSyntaxError("expected a group name in a children section", file.span(line))
    }
    inventory.add(child: Located(file.text(name), file.span(name)), to: group)
  }

  /// Parses a value as Ansible does: as a Python literal if possible, and otherwise as a string.
  /// Python dictionaries and lists are parsed as YAML.
  private static func value(_ text: MappedText, _ file: SourceFile) -> InventoryVariable.Value {
    let string = text.string
    if string.hasPrefix("{") || string.hasPrefix("["), !InventoryVariable.isExpression(string),
      text.isVerbatim(0..<text.count),
      let tree = YAMLParser.parse(file, range: text.span.range).documents.first,
      tree.root.kind != .scalar
    {
      return .node(tree.root)
    }
    if let first = text.bytes.first, first.isQuote, text.count >= 2, text.bytes.last == first {
      let inner = text.slice(1..<(text.count - 1))
      return .text(Located(inner.string, inner.span))
    }
    return .text(Located(string, text.span))
  }
}

/// Splits a host line as Ansible does, with Python's `shlex` in POSIX mode (utils/shlex.py). Any
/// unquoted `#` starts a comment.
enum InventoryWords {
  /// Why the line cannot be split.
  enum ParseError: Error { case openQuote, openEscape }

  static func split(_ line: MappedText) throws(ParseError) -> [MappedText] {
    var words: [MappedText] = []
    var isInWord = false
    /// The span of a backslash that escapes the next byte.
    var escape: Span?
    var quote: UInt8?
    for (byte, place) in zip(line.bytes, line.places) {
      if quote == nil, escape == nil, byte.isWhitespace || byte == UInt8(ascii: "#") {
        if byte == UInt8(ascii: "#") { return words }
        isInWord = false
        continue
      }
      if !isInWord {
        let start = Int(place.start)
        words.append(MappedText(anchor: Span(place.file, start, start)))
        isInWord = true
      }
      let index = words.count - 1
      if let mark = escape {
        // Within quotes only the quote and the backslash itself are escaped.
        if quote != nil, byte != quote, byte != .backslash { words[index].append(.backslash, mark) }
        words[index].append(byte, place)
        escape = nil
      } else if byte == quote {
        quote = nil
      } else if quote == nil, byte.isQuote {
        quote = byte
      } else if byte == .backslash, quote != UInt8(ascii: "'") {
        escape = place
      } else {
        words[index].append(byte, place)
      }
    }
    if escape != nil { throw .openEscape }
    if quote != nil { throw .openQuote }
    return words
  }
}

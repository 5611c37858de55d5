package import ClusterModel
package import Syntax

/// A place at which a file sets a deciding setting. It is found by its words alone, in any format.
package struct SettingMention: Sendable {
  package let setting: DecidingSetting
  /// The name as written, such as `--leader-elect-lease-duration` or `etcd_election_timeout`.
  package let name: String
  package let span: Span
  package let line: Int
  /// The value, unless it is a variable or on a later line.
  package let value: String?
  /// The components that the name or the text around it shows the setting to be for.
  package let components: [Component]
  /// Whether the text alone shows a control-plane component. Otherwise, another program may use the same words.
  package let isUnambiguous: Bool
  /// The ranges of the mention's line and of the keys above it.
  package let enclosingLines: [Range<Int>]
  /// The range of the YAML document with the mention.
  package let document: Range<Int>

  /// The flag, snake-case and camel-case spellings of each setting. The scanner ignores letter case.
  private static let spellings = DecidingSetting.allCases.flatMap { setting in
    ["-", "_", ""].map {
      WordScanner.Word(setting.lastWords.joined(separator: $0), isKey: false, ignoresCase: true)
    }
  }
  private static let scanner = WordScanner(spellings)

  /// Returns whether a text has the words of any deciding setting.
  package static func mayOccur(in bytes: [UInt8]) -> Bool { !scanner.scan(bytes).ids.isEmpty }

  /// Returns whether another place is in the mention's YAML document.
  package func isInDocument(with other: Span) -> Bool {
    other.file == span.file && document.contains(Int(other.start))
  }

  /// Returns the mentions outside comments, except those that belong to another program. `readNames` has the
  /// places of names that have become facts, which need no second look.
  package static func all(in file: SourceFile, besides readNames: [Range<Int>] = [])
    -> [SettingMention]
  {
    func unreadOffsets(in bytes: [UInt8]) -> [Int] {
      scanner.offsets(in: bytes).filter { offset in !readNames.contains { $0.contains(offset) } }
    }
    if unreadOffsets(in: file.bytes).isEmpty { return [] }

    let code = file.withoutComments.bytes
    let offsets = unreadOffsets(in: code)
    if offsets.isEmpty { return [] }

    // A name is measured once, however many words it has.
    let text = IndentedText(code)
    var names: [Range<Int>] = []
    for offset in offsets.sorted() where names.last?.contains(offset) != true {
      names.append(text.name(around: offset))
    }
    return names.compactMap {
      SettingMention(at: $0, in: text, file: file)
    }
  }

  private init?(at range: Range<Int>, in text: IndentedText, file: SourceFile) {
    guard let name = SettingName(text.string(range)),
      let assignment = Assignment(of: name, at: range, in: text),
      let owner = SettingOwner(of: name, at: range, in: text, path: file.path)
    else { return nil }

    setting = name.setting
    self.name = name.text
    span = Span(file.id, range.lowerBound, range.upperBound)
    line = text.line(at: range.lowerBound)
    value = assignment.literal
    components = owner.components
    isUnambiguous = owner.isUnambiguous
    enclosingLines = ([line] + text.blocks(around: line).compactMap(\.header)).map(text.range)
    let lines = text.document(around: line)
    document =
      text.range(ofLine: lines.lowerBound)
      .lowerBound..<text.range(ofLine: lines.upperBound).upperBound
  }
}

/// A name that ends in a deciding setting.
struct SettingName {
  let text: String
  let setting: DecidingSetting
  /// The words before the setting, such as `kube` and `scheduler`.
  let prefix: [String]
  /// Whether the name has the whole flag. `leaseDuration` does not, and many programs have one.
  let hasWholeFlag: Bool

  private static let units: Set = ["ms", "seconds", "sec", "secs"]

  init?(_ text: String) {
    var words = KeyTerms.words(of: text).map(\.inLowercase)
    if words.last.map(Self.units.contains) == true { words.removeLast() }

    let letters = words.joined()
    guard
      let setting = DecidingSetting.allCases.first(where: {
        letters.hasSuffix($0.lastWords.joined())
      })
    else { return nil }

    let flagLetters = setting.flag.filter(\.isLetter)
    hasWholeFlag = letters.hasSuffix(flagLetters)
    let prefixLength =
      letters.count - (hasWholeFlag ? flagLetters : setting.lastWords.joined()).count
    while words.joined().count > prefixLength { words.removeLast() }
    // The setting starts in the middle of a word, as in `releaseDuration`.
    guard words.joined().count == prefixLength else { return nil }

    self.text = text
    self.setting = setting
    prefix = words.filter { !["leader", "elect", "election"].contains($0) }
  }

  /// Whether it is written with the dashes of a command line.
  var isFlag: Bool { text.hasPrefix("--") }
}

/// The value that a text gives a setting.
private struct Assignment {
  /// The value, unless it is a variable or on a later line.
  let literal: String?

  /// The first words of a line that describes a setting.
  private static let proseKeys: Set = ["description", "summary", "msg", "message", "help"]
  private static let noValues: Set = ["", "null", "~"]

  /// Returns `nil` if the text only names the setting, as a search or a schema does.
  init?(of name: SettingName, at range: Range<Int>, in text: IndentedText) {
    let line = text.line(at: range.lowerBound)
    let before = text.string(text.excerpt(around: range).lowerBound..<range.lowerBound)
    let rest = text.string(range.upperBound..<text.excerpt(around: range).upperBound)
    if Self.isCommentOrSearch(before) { return nil }
    // An input variable gets its value from elsewhere.
    if before == "variable \"" {
      literal = nil
      return
    }
    guard let value = Self.value(of: name, before: rest, nextLine: text.string(ofLine: line + 1))
    else { return nil }

    // A flag's value may be a list on the next lines. Any other key without a value is a section, or unset.
    let isUnset = Self.noValues.contains(value) && !name.text.hasSuffix(name.setting.flag)
    let isEmptyString = ["\"\"", "''"].contains(rest.filter { !":= \r\n".contains($0) })
    if isUnset || isEmptyString { return nil }
    literal = value.isEmpty || value.contains { "${<(".contains($0) } ? nil : value
  }

  private static func isCommentOrSearch(_ before: String) -> Bool {
    if ["#", "//", "/*", "* "].contains(where: before.drop(while: \.isWhitespace).hasPrefix) {
      return true
    }

    let words = KeyTerms.words(of: before)
    let isTaskName =
      words.first == "name" && words.count > 1 && !before.contains(where: ",{".contains)
    if isTaskName || words.first.map(proseKeys.contains) == true { return true }

    let command = before.split(omittingEmptySubsequences: false, whereSeparator: "|;&".contains)
      .last
    return command.map(String.init)?.hasSubstring("grep ") == true
  }

  private static func value(of name: SettingName, before rest: String, nextLine: String) -> String?
  {
    let next = rest.drop(while: "\"'\\], ".contains)
    if next.first == "=" || next.first == ":" { return word(in: next.dropFirst()) }

    // `{name: FLAG, value: 90s}` and a JSON patch have the value under a key of its own.
    let following = next.isEmpty ? nextLine.drop(while: "\" ".contains) : next
    if following.hasPrefix("value") { return word(in: following.dropFirst("value".count)) }

    if name.setting == .leaderElection || name.setting == .clusterInit {
      return name.isFlag || name.text == "cluster-init" ? "true" : nil
    }
    let isValue = name.isFlag ? next.first != "-" : next.first?.isNumber == true
    return isValue && !next.isEmpty ? word(in: next) : nil
  }

  private static func word(in text: Substring) -> String {
    let word = text.drop(while: "\"'\\:=> ".contains).prefix { !"\"'\\ ]});".contains($0) }
    return String(word.hasSuffix(",") ? word.dropLast() : word)
  }
}

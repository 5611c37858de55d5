internal import Syntax

/// Hides the values on a source line that haplan does not understand.
///
/// Keys, flag names and punctuation stay. Any other word is replaced by one asterisk for each byte,
/// unless it is the subject of the finding, a name that haplan read, or known to be harmless. The
/// line may be in any format and may have syntax errors, so whatever is ambiguous is hidden.
struct Elision {
  /// The facts that make parts of a line printable.
  struct Context {
    /// The names and addresses that haplan read from the file, or prints in its findings.
    var names: Set<ArraySlice<UInt8>> = []
    /// The addresses and durations that haplan parsed. Unlike `names`, none is a word of a message.
    var parsed: Set<ArraySlice<UInt8>> = []
    /// Whether statements start with a keyword, as in the config of a load balancer.
    var hasDirectives = false
    /// Whether lines start with a host name, as in an INI inventory.
    var listsHosts = false
    /// The ranges that a finding is about. One that is larger than a value reveals nothing.
    var subjects: [Range<Int>] = []
    /// The other marked ranges, such as those of input problems, which reveal nothing.
    var faults: [Range<Int>] = []

    init(path: String) {
      let name = PathName.base(path)
      hasDirectives = name.hasSuffix(".cfg") || name.hasSuffix(".conf")
      listsHosts = name.hasSuffix(".ini") || name == "hosts" || name == "inventory"
    }
  }

  private let line: [UInt8]
  private let context: Context
  /// The offset of a syntax error, after which no key vouches for its value.
  private let understoodEnd: Int
  private var result: [UInt8]
  private var offset = 0
  /// For each open bracket, whether the items in it are harmless; `nil` below a secret's name.
  private var brackets: [Bool?] = []
  /// The number of upcoming words that are arguments of a harmless directive.
  private var harmlessWords = 0
  private var startsStatement = true
  /// Whether a short number would be the argument of a keyword, as in `fall 3`.
  private var followsKeyword = false
  /// Whether the last `name` was that of a harmless flag, so that its `value` is harmless too.
  private var namesHarmlessFlag = false

  /// Returns the line as it may be printed, with its offsets unchanged. A comment is dropped, unless it
  /// is haplan's own or is marked.
  static func apply(to line: [UInt8], _ context: Context) -> [UInt8] {
    var elision = Elision(line, context)
    guard let comment = elision.scan(),
      !["# replace:", "# confirm:", "# haplan:"].contains(where: line[comment...].begins),
      (context.subjects + context.faults).allSatisfy({ $0.upperBound <= comment })
    else { return elision.result }
    return Array(elision.result[..<comment])
  }

  private init(_ line: [UInt8], _ context: Context) {
    self.line = line
    self.context = context
    understoodEnd = context.faults.filter { $0.count <= 1 }.map(\.lowerBound).min() ?? .max
    result = line
  }

  private subscript(index: Int) -> UInt8 { line.indices.contains(index) ? line[index] : 0x20 }

  private func end(from start: Int, while matches: (UInt8) -> Bool) -> Int {
    line[min(start, line.count)...].firstIndex { !matches($0) } ?? line.count
  }

  // MARK: Structure

  /// Scans the line, and returns the start of its comment.
  private mutating func scan() -> Int? {
    var comment: Int?
    if line.starts(with: [0xEF, 0xBB, 0xBF]) { offset = 3 }
    let name = end(from: 1) { $0.isKeyPart || $0 == UInt8(ascii: ":") }
    if self[0] == UInt8(ascii: "["), self[name] == UInt8(ascii: "]") { offset = name }
    while offset < line.count {
      let byte = line[offset]
      if byte == UInt8(ascii: "#"), self[offset - 1].isWhitespace {
        comment = comment ?? offset
        (offset, harmlessWords, startsStatement) = (offset + 1, 0, false)
      } else if let end = lookupEnd {
        (offset, startsStatement) = (end, false)
      } else if byte.isSeparator {
        if byte.isOne(of: "{[") { brackets.append(isBelowSecret ? nil : false) }
        if byte.isOne(of: "}]") { _ = brackets.popLast() }
        if byte.isOne(of: "{;") { (startsStatement, harmlessWords) = (comment == nil, 0) }
        offset += 1
      } else {
        if !scanEntry() { scanWord() }
        startsStatement = false
      }
    }
    return comment
  }

  /// The end of a template's `{{ … }}` at the offset, if it has only names and so holds no value.
  private var lookupEnd: Int? {
    guard line[offset...].begins("{{ ") else { return nil }
    let close = end(from: offset + 2) { $0.isLowercase || $0.isOne(of: " _.[]") }
    return line[close...].begins("}}") ? close + 2 : nil
  }

  private var isBelowSecret: Bool { brackets.last == .some(nil) }

  /// Scans a key or flag and its value. Returns false if there is none at the offset.
  private mutating func scanEntry() -> Bool {
    let key = line[offset..<end(from: offset, while: \.isKeyPart)]
    guard key.contains(where: \.isLetter), !key.looksGenerated || Vocabulary.isHarmless(key: key)
    else { return false }
    let closed = end(from: key.endIndex) { $0.isQuote || $0 == .backslash }
    let sign = end(from: closed, while: \.isBlank)
    let isFlag = key.begins("--") || key.begins("-") && key.count == 2
    if self[sign] == UInt8(ascii: "=") {
      // Base64 ends in equals signs too.
      let isPadding =
        self[sign + 1].isOne(of: "= ,") || self[sign + 1].isQuote && self[sign + 2].isSeparator
      if isPadding, sign == key.endIndex, !isFlag, !key.contains(UInt8(ascii: "_")) { return false }
      let isSpaced = sign > closed
      scanValue(of: key, at: isSpaced ? end(from: sign + 1, while: \.isBlank) : sign + 1, isSpaced)
    } else if self[sign] == UInt8(ascii: ":"), self[sign + 1].isWhitespace || closed > key.endIndex
    {
      scanValue(of: key, at: end(from: sign + 1, while: \.isBlank), true)
    } else if self[key.endIndex] == UInt8(ascii: ":"), isGlued(key) {
      (offset, startsStatement, harmlessWords) = (key.endIndex + 1, false, 0)
      if !self[offset].isSeparator { scanWord() }
    } else if isFlag, self[key.endIndex].isSeparator {
      offset = key.endIndex
      if closed == key.endIndex, sign > closed, !self[sign].isOne(of: "-\\|") {
        scanValue(of: key, at: sign, false)
      }
    } else {
      return false
    }
    (harmlessWords, followsKeyword) = (0, false)
    return true
  }

  /// Returns whether a word before a colon is a key that lacks the space after it. The name of a
  /// secret counts only at a syntax error.
  private func isGlued(_ key: ArraySlice<UInt8>) -> Bool {
    line[..<key.startIndex].allSatisfy { $0.isOne(of: " -") }
      && !line[key.endIndex...].begins("://")
      && (Vocabulary.isHarmless(key: key) || Vocabulary.isKeyword(key)
        || SecretName(key) == .certain && context.faults.contains { $0.contains(key.startIndex) })
  }

  /// Scans the value of a key. With `allowsSpaces`, an unquoted value can have several words.
  private mutating func scanValue(of key: ArraySlice<UInt8>, at start: Int, _ allowsSpaces: Bool) {
    offset = min(start, line.count)
    guard offset < line.count, !self[start].isWhitespace, !line[start...].begins("# ") else {
      return
    }
    let isHarmless =
      start <= understoodEnd && !isBelowSecret
      && (Vocabulary.isHarmless(key: key) || namesHarmlessFlag && key.elementsEqual("value".utf8))
    if self[start].isOne(of: "{["), !line[start...].begins("{{"), allowsSpaces || isHarmless {
      let isSecret = isBelowSecret || SecretName(key) == .certain
      brackets.append(isSecret ? nil : isHarmless && self[start] == UInt8(ascii: "["))
      offset += 1
      return
    }
    let value = valueRange(at: start, allowsSpaces)
    if key.elementsEqual("name".utf8) {
      namesHarmlessFlag = Vocabulary.isHarmless(key: line[value])
    }
    if line[value].begins("--")
      && (line[value].contains(UInt8(ascii: "="))
        || Vocabulary.isHarmless(key: line[value].prefix(while: \.isKeyPart)))
      || Vocabulary.holdsArguments(key: key)
    {
      offset = value.lowerBound
    } else if isHarmless {
      offset = harmlessEnd(of: value)
      hideCredentials(in: value.lowerBound..<offset)
    } else {
      // Several ordinary words may be a passphrase.
      let words = line[value].split { $0.isOne(of: " ,") }
      let isOneWord = !line[value].contains { $0.isOne(of: " <>") }
      if !(isOneWord && isKnown(line[value])), !words.allSatisfy(isParsed) { hide(value) }
      offset = value.upperBound
    }
  }

  /// Returns the value at an offset without its quotes. An open quote runs to the end of the line.
  private func valueRange(at start: Int, _ allowsSpaces: Bool) -> Range<Int> {
    var stop = start
    if self[start].isQuote {
      stop += 1
      while stop < line.count,
        line[stop] != line[start] || self[stop + 1].isNamePart || self[stop + 1] == line[start]
      {
        stop += line[stop] == .backslash || line[stop] == line[start] ? 2 : 1
      }
      return start + 1..<min(stop, line.count)
    }
    var depth = 0
    while stop < line.count {
      let (byte, next) = (line[stop], self[stop + 1])
      if byte.isOne(of: "{[") { depth += 1 }
      if byte.isBlank, allowsSpaces ? next == UInt8(ascii: "#") : depth == 0 { break }
      if depth == 0, !brackets.isEmpty, byte.isOne(of: ",}]"), allowsSpaces || next.isSeparator {
        break
      }
      if byte.isOne(of: "}]"), depth > 0 { depth -= 1 }
      stop += byte == .backslash ? 2 : 1
    }
    stop = min(stop, line.count)
    while stop > start, line[stop - 1].isOne(of: " \t\r;,\\\"'") { stop -= 1 }
    return start..<stop
  }

  /// Returns the end of the part that a harmless key vouches for: a template, or the first word up
  /// to a nested assignment other than `name=URL`.
  private func harmlessEnd(of value: Range<Int>) -> Int {
    if line[value].begins("{{"), line[value].ends("}}") { return value.upperBound }
    let word = line[value].prefix { !$0.isOne(of: " \t;&|\\\"'") }
    let assignment = word.split(separator: UInt8(ascii: ",")).first { item in
      let right = item.drop(while: \.isKeyPart)
      return right.begins("=") && !right.begins("=http")
    }
    return assignment?.startIndex ?? word.endIndex
  }

  /// Scans a word that has no key.
  private mutating func scanWord() {
    let isVariable = self[offset] == UInt8(ascii: "$") && self[offset + 1].isOne(of: "{(")
    let word = line[offset..<end(from: offset + (isVariable ? 2 : 1)) { !$0.isSeparator }]
    offset = word.endIndex
    let isUnderstood = word.startIndex <= understoodEnd
    let isKeyword = Vocabulary.isKeyword(word)
    let isArgument = followsKeyword && isUnderstood && word.isShortNumber
    let isDirective =
      startsStatement && self[offset].isBlank
      && (context.hasDirectives || self[offset + 1] == UInt8(ascii: "{"))
      && word.allSatisfy { $0.isLowercase || $0.isOne(of: "-_.") }
    let isHost = context.listsHosts && word.startIndex == 0
    if isUnderstood && (isHost || harmlessWords > 0 || brackets.last == true) {
      hideCredentials(in: word.indices)
    } else if !isArgument, !isDirective, !word.isPunctuation, !word.isVariable, !isKnown(word) {
      hide(word.indices)
    }
    harmlessWords =
      startsStatement ? Vocabulary.argumentCount(ofDirective: word) : max(0, harmlessWords - 1)
    followsKeyword = isKeyword || isArgument
  }

  // MARK: Values

  /// Returns whether a value consists only of keywords, IP addresses and names, with their ports.
  private func isKnown(_ value: ArraySlice<UInt8>) -> Bool {
    if context.names.contains(value) || isParsed(value) { return true }
    return value.count < 2000
      && value.split(whereSeparator: \.isNameSeparator).allSatisfy { part in
        let isPort =
          part.startIndex > value.startIndex && self[part.startIndex - 1].isOne(of: ":/")
          && part.isShortNumber
        return isPort || context.names.contains(part) || Vocabulary.isKeyword(part)
          || isParsed(part) || part.isQuantity
      }
  }

  /// Returns whether haplan parsed a word, or a finding is about it and it is only a server's URL.
  private func isParsed(_ word: ArraySlice<UInt8>) -> Bool {
    context.parsed.contains(word) || word.isIPAddress
      || word.isServerURL && context.subjects.contains { $0.overlaps(word.indices) }
  }

  /// Hides a value, except for the parts of it that are subjects.
  private mutating func hide(_ value: Range<Int>) {
    mask(value)
    for subject in context.subjects where subject.overlaps(value) {
      let part = subject.clamped(to: value)
      let whole = line[subject.clamped(to: line.indices)]
      // A call such as `hdr(host)` is one subject, although it has several words.
      let isCall = whole.ends(")") && whole.allSatisfy { $0.isLowercase || $0.isOne(of: "()._-") }
      guard isCall || whole.count(where: { !$0.isQuote }) <= part.count,
        !whole.contains(where: \.isBlank)
      else { continue }
      result[part] = line[part]
      hideCredentials(in: part)
      // Keep a harmless flag's name visible when the finding is about its value.
      let name = line[value.lowerBound..<part.lowerBound].split { $0.isSeparator }.last ?? []
      if name.endIndex == part.lowerBound, name.begins("--"), name.ends("="),
        Vocabulary.isHarmless(key: name.dropLast())
      {
        result[name.indices] = name
      }
    }
  }

  /// Hides the password and the query of a URL in a value that is otherwise printed.
  private mutating func hideCredentials(in value: Range<Int>) {
    var text = line[value]
    if let at = text.lastIndex(of: UInt8(ascii: "@")) {
      let login = text[(text[..<at].firstRange(of: "://".utf8)?.upperBound ?? text.startIndex)..<at]
      mask((login.firstIndex(of: UInt8(ascii: ":")).map { $0 + 1 } ?? login.startIndex)..<at)
      text = text[at...]
    }
    if let query = text.firstIndex(of: UInt8(ascii: "?")) { mask(query + 1..<text.endIndex) }
  }

  private mutating func mask(_ range: Range<Int>) {
    for index in range { result[index] = UInt8(ascii: "*") }
  }
}

extension UInt8 {
  /// Whether the byte separates the names in a list, a URL or a sentence.
  var isNameSeparator: Bool { isSeparator || isOne(of: ":/<>`") }

  fileprivate var isSeparator: Bool { isWhitespace || isOne(of: "\"',;{}[]()|\\") }

  fileprivate var isKeyPart: Bool { isNamePart || isOne(of: "-./") }
}

extension ArraySlice<UInt8> {
  fileprivate var isIPAddress: Bool {
    count <= 45 && IPAddress.parse(String(decoding: self, as: UTF8.self)) != nil
  }

  /// Whether the word is a URL with a port, and without credentials, a path or a query.
  fileprivate var isServerURL: Bool {
    let parts = split(separator: UInt8(ascii: ":"), omittingEmptySubsequences: false)
    return (begins("http://") || begins("https://")) && parts.count == 3 && parts[2].isShortNumber
      && parts[1].dropFirst(2).allSatisfy { $0.isNamePart || $0.isOne(of: "-.") }
  }

  /// Whether the word is a count, a port, a duration or a time of day, or is a single letter.
  fileprivate var isShortNumber: Bool {
    let number = prefix { $0.isDigit || $0.isOne(of: "-:.") }
    let unit = self[number.endIndex...]
    return count == 1
      || (1...5).contains(number.count) && unit.count <= 2
        && unit.allSatisfy { $0.isOne(of: "mshd") }
  }

  /// Whether the word is a version or a size with at most three digits in a row, such as `v1.33.2`,
  /// `80%` or `6h`. That is too little for a secret.
  fileprivate var isQuantity: Bool {
    let number = dropFirst(begins("v") ? 1 : 0).prefix { $0.isDigit || $0 == UInt8(ascii: ".") }
    let groups = number.split(separator: UInt8(ascii: "."))
    let unit = self[number.endIndex...]
    return (1...3).contains(groups.count) && groups.allSatisfy { $0.count <= 3 }
      && (unit.count <= 2 && unit.allSatisfy { $0.isOne(of: "mshd%") }
        || unit.count <= 8 && ["+k3s", "+rke2", "+k0s"].contains(where: unit.begins))
  }

  fileprivate var isPunctuation: Bool {
    count <= 3 && allSatisfy { $0 < 0x80 && !$0.isLetter && !$0.isDigit }
  }

  /// Whether the word refers to a variable such as `$ETCD_OPTS`.
  fileprivate var isVariable: Bool {
    begins("$") && dropFirst().allSatisfy { $0.isUppercase || $0.isOne(of: "_{(") }
  }
}

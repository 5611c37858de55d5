internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads flags from the words of a command line or a list of arguments.
extension DescriptionReader {
  /// One word of a command line or of a list of arguments.
  private struct Word {
    let text: MappedText
    /// The list item or string that consists of this word alone; `nil` in a longer command line.
    let wholeItem: DataNode?
    /// Whether only indentation, a dash or a quote precedes the word on its line.
    let startsLine: Bool
    /// Whether the word is the first of its list item or string.
    let startsItem: Bool
    /// Whether the line break before the word is only a wrap, because of a backslash or YAML's folding.
    let continuesLine: Bool

    var isAloneInString: Bool { wholeItem != nil }
    var component: Component? { Component(rawValue: PathName.base(text.string)) }
    /// Whether the word is like `etcd` or `/usr/bin/etcd`, and unlike the directory `/var/lib/etcd`.
    var isComponentExecutable: Bool {
      component != nil && (!text.string.hasSubstring("/") || text.string.hasSubstring("bin/"))
    }
    var startsWithDash: Bool { text.byte(0) == UInt8(ascii: "-") }

    /// Whether the word is neither a flag nor a variable, and so may belong to the value before it.
    var isStray: Bool {
      let string = text.string
      return !string.hasPrefix("-") && !string.hasSubstring("=") && !string.hasPrefix("$")
    }
  }

  /// Reads `--name=value`, `--name value` and `name=value` from the words of strings. `style` is how
  /// the strings are written, as a list or a command line, and is recorded for later edits.
  mutating func readArguments(_ nodes: [DataNode], style: FlagSet.Style, _ scope: Scope) {
    let words = nodes.flatMap(words(of:))
    let starts = words.indices.filter { Self.startsCommand(at: $0, in: words) }
    readArguments(words[..<(starts.first ?? words.endIndex)], style: style, scope)

    // An executable decides whose flags follow, whatever the enclosing keys are. Those of any other
    // program stay unread.
    for (start, end) in zip(starts, starts.dropFirst() + [words.endIndex]) {
      guard let component = words[start].component, let terms = KeyTerms(component.program) else {
        continue
      }

      var own = scope
      own.pathTerms = terms
      markAsRead(words[start].text.span)
      if component != .etcd { result.namesKubernetes = true }
      readArguments(words[start + 1..<end], style: style, own)
    }
  }

  /// Returns whether a word is an executable, unlike the value in `--leader-elect-resource-name kube-scheduler`.
  private static func startsCommand(at index: Int, in words: [Word]) -> Bool {
    let word = words[index]
    guard word.isStray, words.indices.contains(index + 1) else { return false }
    // The enclosing key says whose flags follow a first word that haplan does not know, such as a wrapper.
    guard index > 0 else { return word.component != nil }

    let previous = words[index - 1].text.string
    let awaitsValue =
      previous.hasPrefix("-") && !previous.hasSubstring("=")
      && !ArgumentReader.isBoolean(FlagName.normalize(previous))
    // The flag before may be an unknown Boolean one. Within one string, only a component's
    // executable after a real line break is more likely to be a command than that flag's value.
    let mayFollowSwitch = word.startsItem || (word.isComponentExecutable && !word.continuesLine)
    let opensCommandLine =
      mayFollowSwitch && word.startsLine && !word.isAloneInString && !words[index + 1].startsLine
    if previous.hasSuffix(",") || (awaitsValue && !opensCommandLine) { return false }
    if word.component != nil { return words[index + 1].startsWithDash }

    let program = PathName.base(word.text.string)
    return word.startsLine && !word.isAloneInString && program.first?.isLetter == true
      && !program.contains(where: ":.,".contains)
  }

  /// Reads the arguments of one command.
  private mutating func readArguments(
    _ words: ArraySlice<Word>, style: FlagSet.Style, _ scope: Scope
  ) {
    var remaining = words
    while let word = remaining.popFirst() {
      guard let (key, valueWord) = Self.takeArgument(startingWith: word, from: &remaining),
        let (name, component) = resolveFlag(
          named: key.string, KeyTerms(key.string), scope, isInFlagList: true)
      else { continue }

      // A flag without a value is a switch that is on.
      let firstPart = Located(valueWord?.string ?? "true", (valueWord ?? key).span)
      let value = takeCommaSeparatedValue(startingWith: firstPart, from: &remaining)
      // In `--etcd-servers=a b`, the `b` may be meant as part of the value.
      let hasStrayWord = remaining.first?.isStray == true

      // A list item with several words is a command line of its own.
      let writtenStyle = word.isAloneInString ? style : .commandLine
      let flag = Flag(
        name: name,
        value: hasStrayWord ? .unknown("a stray word follows its value") : facts.flagValue(value),
        nameSpan: key.span, valueSpan: value.span,
        entrySpan: (word.wholeItem?.span ?? word.text.span).union(value.span),
        isBare: valueWord == nil)
      let enclosingKeySpan = scope.anchor ?? key.span
      result.settings.append(
        .init(
          component: component, machine: scope.machine, flag: flag,
          style: writtenStyle, anchor: enclosingKeySpan))
    }
  }

  private func words(of node: DataNode) -> [Word] {
    let arguments = node.arguments
    return arguments.enumerated().map { index, text in
      let before = facts.file.bytes[..<Int(text.span.start)].suffix(200)
      let followsBackslash = before.last { !$0.isWhitespace } == .backslash
      return Word(
        text: text, wholeItem: arguments.count == 1 ? node : nil,
        startsLine: before.last { !$0.isOne(of: " \t-\"'") } == UInt8(ascii: "\n"),
        startsItem: index == 0, continuesLine: followsBackslash || node.style != .literal)
    }
  }

  /// Splits `name=value`, or takes the value of `--name` from the remaining words. Returns `nil` if the
  /// word is not a flag.
  private static func takeArgument(startingWith word: Word, from remaining: inout ArraySlice<Word>)
    -> (key: MappedText, value: MappedText?)?
  {
    let text = word.text
    if let equalsSign = text.bytes.firstIndex(of: UInt8(ascii: "=")) {
      return (text.slice(0..<equalsSign), text.slice(equalsSign + 1..<text.count))
    }
    guard word.startsWithDash else { return nil }

    let key = text.slice(0..<text.count)
    let isNextWordValue =
      remaining.first?.startsWithDash == false
      && !ArgumentReader.isBoolean(FlagName.normalize(key.string))
    return (key, isNextWordValue ? remaining.removeFirst().text : nil)
  }

  /// Returns a value together with the following words that continue it as a comma-separated list.
  private func takeCommaSeparatedValue(
    startingWith start: Located<String>, from remaining: inout ArraySlice<Word>
  ) -> Located<String> {
    var text = start.value
    var span = start.span
    while let next = remaining.first,
      let separator = listSeparator(after: text, at: span, before: next)
    {
      text += separator + next.text.string
      span = span.union(next.text.span)
      remaining.removeFirst()
    }
    return Located(text, span)
  }

  /// Returns the text that joins the next word to a value, or `nil` if the value has ended.
  private func listSeparator(after value: String, at span: Span, before next: Word) -> String? {
    let nextStart = next.text.span.start
    guard !next.startsWithDash, span.end <= nextStart else { return nil }
    let gap = facts.file.bytes[Int(span.end)..<Int(nextStart)].filter { !$0.isWhitespace }

    // A space follows the comma: `--etcd-servers=a, b`.
    if gap.isEmpty, value.hasSuffix(",") { return " " }
    // YAML has ended an item at the comma: `[--etcd-servers=a,b]`.
    if gap == [UInt8(ascii: ",")], !next.text.string.hasSubstring("=") { return "," }
    return nil
  }
}

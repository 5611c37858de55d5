package import ClusterModel
package import Syntax

/// Reads typed values from YAML or JSON nodes and collects diagnostics. A node of the wrong type is
/// a problem, and a placeholder is marked and recorded as a missing fact. Null counts as absent,
/// as it does for the programs that read these files.
package final class FactReader {
  /// The file being read.
  package let input: FormatInput
  /// Whether the file is deployed as is, like a static pod manifest.
  let isRunnable: Bool
  package private(set) var problems: [InputProblem] = []
  private(set) var marks: [TextMark] = []
  private(set) var missingFacts: [MissingFact] = []
  /// The reasons why documents were skipped.
  private(set) var notes: [String] = []
  /// The `extraArgs` shape errors already reported, keyed by whether a list was expected.
  package var reportedShapeErrors: Set<Bool> = []
  /// The values that the file's tool substitutes for `${NAME}`.
  package var substitutions: [String: String] = [:]

  package init(_ input: FormatInput, isRunnable: Bool) {
    self.input = input
    self.isRunnable = isRunnable
  }

  /// The file that is being read.
  package var file: SourceFile { input.file }

  /// Removes and returns the marks collected so far.
  package func takeMarks() -> [TextMark] {
    defer { marks = [] }
    return marks
  }

  /// Moves the marks and missing facts collected so far into a fragment.
  package func moveMarksAndMissingFacts(to part: inout ClusterFragment) {
    part.stated.marks += takeMarks()
    part.missingFacts += missingFacts
    missingFacts = []
  }

  /// Records problems that another reader found.
  package func add(_ problems: [InputProblem]) { self.problems += problems }

  /// Reports the keys and values that a tool does not accept.
  package func check(_ node: DataNode?, by tool: KeyTable.Tool, at place: String = "") {
    add(KeyTable.of(tool)?.problems(in: node, at: place) ?? [])
  }

  /// Records why a document is skipped, and returns no fragments.
  @discardableResult
  package func skipDocument(_ reason: String) -> [ClusterFragment] {
    notes.append(reason)
    return []
  }

  /// Copies the marks and missing facts from the reader of a companion file. That file's problems
  /// are reported when it is read on its own.
  package func copyMarks(_ other: FactReader) {
    marks += other.marks
    missingFacts += other.missingFacts
  }

  /// Records a problem at a place.
  package func report(_ message: String, _ span: Span, related: [InputProblem.Note] = []) {
    problems.append(InputProblem(message, span, related: related))
  }

  /// Reports `value` if it does not match `form`.
  package func check(
    _ name: String, _ value: Located<String>, of program: String, _ form: ValueConstraint
  ) {
    let word = ConfigWord(text: value.value, span: value.span)
    let problem = form.problem(of: program, ConfigWord(text: name, span: value.span), word)
    add([problem].compactMap(\.self))
  }

  /// Records that the input lacks a fact about a known topic.
  package func addMissingFact(_ topic: MissingFact.Topic, _ message: String, _ span: Span) {
    addMissingFact(topic.rawValue, message, span)
  }

  /// Records that the input lacks a fact. `file` describes the input that would have it.
  package func addMissingFact(
    _ fact: String, _ message: String, _ span: Span, topic: MissingFact.Topic? = nil,
    file: String? = nil
  ) {
    missingFacts.append(
      MissingFact(
        about: "cluster", fact: fact, topic: topic, message: message, span: span, file: file))
  }

  /// Returns the node if it is a mapping, and reports any other non-null node.
  package func mapping(_ node: DataNode?, _ name: @autoclosure () -> String) -> DataNode? {
    guard let node, !node.isNull else { return nil }
    if node.kind == .mapping { return node }
    reportWrongType(node, name(), "a mapping")
    return nil
  }

  /// Returns the items of a list, and reports any other non-null node.
  package func items(
    _ node: DataNode?, _ name: @autoclosure () -> String, topic: MissingFact.Topic? = nil
  ) -> [DataNode]? {
    guard let node, !node.isNull else { return nil }
    if node.kind == .sequence { return Array(node.items) }
    reportWrongType(node, name(), "a list", topic: topic)
    return nil
  }

  /// Returns the text of a nonempty scalar, even if it is a placeholder, and reports a collection.
  package func scalar(
    _ node: DataNode?, _ name: @autoclosure () -> String, topic: MissingFact.Topic? = nil
  ) -> Located<String>? {
    guard let node, !node.isNull else { return nil }
    guard node.kind == .scalar else {
      reportWrongType(node, name(), "a single value", topic: topic)
      return nil
    }
    guard node.hasText else { return nil }
    return Located(substitutions.isEmpty ? node.text : substituting(node.text), node.valueSpan)
  }

  private func substituting(_ text: String) -> String {
    let pieces = text.split(separator: "${", omittingEmptySubsequences: false)
    return pieces.dropFirst().reduce(String(pieces[0])) { done, piece in
      let name = piece.prefix { $0 != "}" }
      let value = substitutions[String(name)].map { $0 + piece.dropFirst(name.count + 1) }
      return done + (value ?? "${" + piece)
    }
  }

  /// Returns the text of a scalar. A placeholder returns `nil` and is recorded as a missing fact on `topic`.
  package func fact(
    _ node: DataNode?, _ name: @autoclosure () -> String, topic: MissingFact.Topic? = nil
  ) -> Located<String>? {
    guard let text = scalar(node, name(), topic: topic) else { return nil }
    guard isUnknown(text) else { return text }
    addMissingFact(
      name(), "\(name()) contains an unresolved placeholder: `\(text.value.prefix(60))`", text.span,
      topic: topic)
    return nil
  }

  /// Returns a list of strings, or `nil` if any of them is unknown.
  package func knownTexts(_ node: DataNode?, _ name: String) -> Located<[Located<String>]>? {
    guard let items = items(node, name), let node else { return nil }
    let texts = items.enumerated().compactMap { fact($1, "\(name)[\($0)]") }
    return texts.count == items.count ? Located(texts, node.span) : nil
  }

  /// Returns an integer if it is known, and reports a value that is not an integer.
  package func number(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<Int>? {
    guard let text = fact(node, name()) else { return nil }
    guard let node, let number = node.int() else {
      report("\(name()) must be a number, not `\(text.value.prefix(60))`", text.span)
      return nil
    }
    return Located(number, text.span)
  }

  /// Returns the text of a scalar like `fact`, but only marks a placeholder. Use this for values
  /// that the verdict does not depend on.
  package func known(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<String>? {
    guard let text = scalar(node, name()), !isUnknown(text) else { return nil }
    return text
  }

  /// Returns the text of a scalar that only names something, or `nil` for a placeholder. No check
  /// needs such a value, so the placeholder is not reported.
  package func label(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<String>? {
    guard node?.isTemplateExpression == false, let text = scalar(node, name()) else { return nil }
    return Placeholder.isUnknown(text.value) ? nil : text
  }

  /// Returns a flag's value, which is unknown and marked if it is a placeholder.
  package func flagValue(_ text: Located<String>) -> Flag.Value {
    if let limited = FlagListLimit.value(for: text.value) { return limited }
    return isUnknown(text)
      ? .unknown(
        "`\(PlaceholderWords.written(text.value).prefix(60))` is an unresolved placeholder")
      : .text(text.value)
  }

  /// Marks any placeholder in `text`, and returns whether it hides the value. A documentation
  /// address is marked but still counts as a value.
  package func isUnknown(_ text: Located<String>) -> Bool {
    let found = Placeholder.find(in: text.value)
    guard !found.isEmpty else { return false }
    // A sops-encrypted value is unknown, but not a forgotten placeholder.
    if !text.value.hasPrefix("ENC[") { mark(text) }
    return found.contains { $0.kind.hidesValue }
  }

  /// Records a mark on `text` for the rules to report.
  package func mark(_ text: Located<String>, _ kind: TextMark.Kind = .placeholder) {
    marks.append(
      TextMark(
        kind: kind, span: text.span, text: PlaceholderWords.written(text.value),
        isInUnitOrManifest: isRunnable))
  }

  /// Reports that the value of the key `name` is not of the `expected` type, such as "a string".
  ///
  /// If the value is a template expression, it is recorded as a missing fact about `topic` instead.
  private func reportWrongType(
    _ node: DataNode, _ name: String, _ expected: String, topic: MissingFact.Topic? = nil
  ) {
    // An unquoted `{{ x }}` parses as a mapping, but its type is unknown until it is rendered.
    if node.isTemplateExpression {
      markPlaceholders(inSourceOf: node)
      addMissingFact(name, "\(name) is an unresolved placeholder", node.span, topic: topic)
      return
    }

    report("\(name) must be \(expected), not \(node.summary)", node.span)
  }

  /// Marks any placeholder in a node's source text, so that the rules report it.
  private func markPlaceholders(inSourceOf node: DataNode) {
    let sourceText = Located(file.text(node.span), node.span)
    // `isUnknown` records the mark. Whether the placeholder hides the value does not matter here.
    _ = isUnknown(sourceText)
  }
}

internal import ClusterModel
internal import Syntax

/// Reads single facts from the nodes of a tree, and gathers what is wrong with them: a node of the
/// wrong kind is a problem, a value left to be filled in is a mark and a gap. Null is as good as
/// absent, as for the programs that read these files.
final class FactReader {
  /// The file, with those beside it.
  let input: FormatInput
  /// Whether a machine runs the file as it is: a manifest.
  let isRunnable: Bool
  private(set) var problems: [InputProblem] = []
  private(set) var marks: [TextMark] = []
  private(set) var gaps: [Gap] = []
  /// What was left out, and why.
  private(set) var notes: [String] = []
  /// Whether arguments were told to be no list, or no mapping, where that was wanted.
  var toldShapes: Set<Bool> = []

  init(_ input: FormatInput, isRunnable: Bool) {
    self.input = input
    self.isRunnable = isRunnable
  }

  var file: SourceFile { input.file }

  /// The marks found since the last call.
  func takeMarks() -> [TextMark] {
    defer { marks = [] }
    return marks
  }

  /// Gives a part the marks and the gaps found since the last call.
  func give(to part: inout ClusterPart) {
    part.stated.marks += takeMarks()
    part.gaps += gaps
    gaps = []
  }

  func add(_ problems: [InputProblem]) { self.problems += problems }

  /// Reports keys that a tool does not know, and values that it does not take.
  func check(_ node: DataNode?, by tool: KeyTable.Tool, at place: String = "") {
    add(KeyTable.of(tool)?.problems(in: node, at: place) ?? [])
  }

  /// Notes why a document says nothing of a cluster, and gives its parts: none.
  @discardableResult
  func leaveOut(_ reason: String) -> [ClusterPart] {
    notes.append(reason)
    return []
  }

  /// What another reader found left to be filled in, in a file beside this one; what is wrong with
  /// that file is told where it is read by itself.
  func takeOver(_ other: FactReader) {
    marks += other.marks
    gaps += other.gaps
  }

  func report(_ message: String, _ span: Span, related: [InputProblem.Note] = []) {
    problems.append(InputProblem(message, span, related: related))
  }

  /// Reports a value that its program does not take.
  func check(_ name: String, _ value: Located<String>, of program: String, _ form: ValueForm) {
    let word = ConfigWord(text: value.value, span: value.span)
    let problem = form.problem(of: program, ConfigWord(text: name, span: value.span), word)
    add([problem].compactMap(\.self))
  }

  func addGap(_ fact: String, _ message: String, _ span: Span, file: String? = nil) {
    gaps.append(Gap(about: "cluster", fact: fact, message: message, span: span, file: file))
  }

  /// The mapping; `nil` where there is none, with a problem where there is something else.
  func mapping(_ node: DataNode?, _ name: @autoclosure () -> String) -> DataNode? {
    guard let node, !node.isNull else { return nil }
    if node.kind == .mapping { return node }
    reportKind(node, name(), "a mapping")
    return nil
  }

  /// The items of a list; `nil` where there is none, with a problem where there is something else.
  func items(_ node: DataNode?, _ name: @autoclosure () -> String) -> [DataNode]? {
    guard let node, !node.isNull else { return nil }
    if node.kind == .sequence { return Array(node.items) }
    reportKind(node, name(), "a list")
    return nil
  }

  /// The scalar as text, whatever it says; `nil` where there is none or an empty one, with a
  /// problem where there is something else.
  func scalar(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<String>? {
    guard let node, !node.isNull else { return nil }
    guard node.kind == .scalar else {
      reportKind(node, name(), "a single value")
      return nil
    }
    return node.text.isEmpty ? nil : Located(node.text, node.valueSpan)
  }

  /// The scalar as text, where it is known.
  func fact(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<String>? {
    guard let text = scalar(node, name()) else { return nil }
    guard isUnknown(text) else { return text }
    addGap(
      name(), "\(name()) contains an unresolved placeholder: `\(text.value.prefix(60))`", text.span)
    return nil
  }

  /// A list of texts, where every one of them is known.
  func knownTexts(_ node: DataNode?, _ name: String) -> Located<[Located<String>]>? {
    guard let items = items(node, name), let node else { return nil }
    let texts = items.enumerated().compactMap { fact($1, "\(name)[\($0)]") }
    return texts.count == items.count ? Located(texts, node.span) : nil
  }

  /// The number, where it is known; with a problem where there is something else.
  func number(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<Int>? {
    guard let text = fact(node, name()) else { return nil }
    guard let node, let number = node.int() else {
      report("\(name()) must be a number, not `\(text.value.prefix(60))`", text.span)
      return nil
    }
    return Located(number, text.span)
  }

  /// The scalar as text, where it is known; a mark and no gap where it still has to be filled in: of a
  /// fact that the cluster's figures do not need.
  func known(_ node: DataNode?, _ name: @autoclosure () -> String) -> Located<String>? {
    guard let text = scalar(node, name()), !isUnknown(text) else { return nil }
    return text
  }

  /// The value of a flag, marked where it still has to be filled in.
  func flagValue(_ text: Located<String>) -> Flag.Value {
    if let limited = FlagListLimit.value(for: text.value) { return limited }
    return isUnknown(text)
      ? .unknown(
        "`\(PlaceholderWords.written(text.value).prefix(60))` is an unresolved placeholder")
      : .text(text.value)
  }

  /// Whether a text still has to be filled in; marks it if so. A documentation address is marked too,
  /// though it is a value.
  func isUnknown(_ text: Located<String>) -> Bool {
    let found = Placeholder.find(in: text.value)
    guard !found.isEmpty else { return false }
    // What sops has encrypted is filled in.
    if !text.value.hasPrefix("ENC[") { mark(text) }
    return found.contains { $0.kind.hidesValue }
  }

  /// Marks a text, by default as left to be filled in.
  func mark(_ text: Located<String>, _ kind: TextMark.Kind = .placeholder) {
    marks.append(
      TextMark(
        kind: kind, span: text.span, text: PlaceholderWords.written(text.value),
        isInRunnable: isRunnable))
  }

  /// An unquoted `{{ x }}` is a mapping for YAML, and for its author a value to be filled in.
  private func reportKind(_ node: DataNode, _ name: String, _ expected: String) {
    if node.isTemplateExpression {
      _ = isUnknown(Located(file.text(node.span), node.span))
      addGap(name, "\(name) is an unresolved placeholder", node.span)
      return
    }
    report("\(name) must be \(expected), not \(ShapeCheck.describe(node))", node.span)
  }
}

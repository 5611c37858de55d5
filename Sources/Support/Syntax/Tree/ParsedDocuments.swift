/// The result of parsing YAML or JSON.
public struct ParsedDocuments: Sendable {
  /// The non-empty documents in source order. The last may be incomplete.
  public let documents: [DataTree]
  /// The problems in the order found. A syntax error is always last.
  public let problems: [InputProblem]

  /// Whether parsing stopped before the end of the text.
  public let isCut: Bool

  public init(documents: [DataTree], problems: [InputProblem], isCut: Bool = false) {
    self.documents = documents
    self.problems = problems
    self.isCut = isCut
  }
}

/// The link from a template that was rendered for one host back to its source.
public struct TemplateOrigin: Sendable {
  /// The rendered text, in which each byte has its span in the template.
  public var text: MappedText
  /// The ranges of the text that may be different on the host: unknown values, and branches whose
  /// condition is unknown. They are in order and do not overlap.
  public var uncertain: [Range<Int>] = []
  /// The ranges of the text that variables supplied, each with the definition of its value.
  public var substitutions: [(range: Range<Int>, definition: Span)] = []

  public init(text: MappedText) { self.text = text }

  /// Returns whether the first line of a span has uncertain text. A block is certain if its header is.
  public func isUncertain(_ span: Span) -> Bool {
    let range = span.range.clamped(to: 0..<text.count)
    let end = text.bytes[range].firstIndex(of: UInt8(ascii: "\n")) ?? range.upperBound
    return uncertain.contains { $0.overlaps(range.lowerBound..<end) }
  }

  /// Returns the definition of the variable that supplied all of a span, if there is one.
  public func definition(of span: Span) -> Span? {
    substitutions.first {
      $0.range.lowerBound <= span.start && span.end <= $0.range.upperBound
    }?.definition
  }
}

extension [SourceFile] {
  /// Returns the span in the template if `span` is in a rendered file, and otherwise `span` itself.
  public func source(of span: Span) -> Span {
    self[span.file]?.origin?.text.span(of: span.range) ?? span
  }
}

/// A decoded command-line word whose bytes map back to the source.
public struct Word: Sendable, Hashable {
  /// The word as the program receives it. Unknown parts keep their source form.
  public var text: MappedText
  /// The unknown parts of `text`, in order.
  public var unknowns: [UnknownPart] = []
  /// The parts of `text` that came from variables, in order.
  public var substitutions: [Substitution] = []
  /// The span where the word is used, including quotes. For an expanded variable this is the
  /// reference, while `text` maps to the definition.
  public var span: Span
  /// Whether any part of the word was quoted or escaped.
  public var isQuoted = false

  /// Creates a known word without quotes or variables.
  public init(_ text: MappedText, span: Span) {
    self.text = text
    self.span = span
  }

  /// An expanded variable reference.
  public struct Substitution: Sendable, Hashable {
    public let range: Range<Int>
    public let variable: String
    /// The `$NAME` or `${NAME}`.
    public let useSite: Span
  }

  /// The last path component, such as `etcd` for `/usr/local/bin/etcd`.
  public var program: String {
    let slash = UInt8(ascii: "/")
    guard let last = text.bytes.lastOffset(in: 0..<text.count, where: { $0 != slash }) else {
      return text.string
    }
    let start = text.bytes.lastOffset(in: 0..<last) { $0 == slash }.map { $0 + 1 } ?? 0
    return text.string(start..<last + 1)
  }

  /// Whether all of the word is known.
  public var isKnown: Bool { unknowns.isEmpty }

  /// The text, or `nil` if any part of it is unknown.
  public var value: String? { isKnown ? text.string : nil }

  /// The span of the `$NAME` reference, if the whole word came from one variable.
  public var useSite: Span? {
    guard let only = substitutions.first, substitutions.count == 1 else { return nil }
    return only.range == 0..<text.count ? only.useSite : nil
  }

  /// Returns the unknown parts that overlap a range of `text`.
  public func unknowns(in range: Range<Int>) -> [UnknownPart] {
    unknowns.filter { $0.range.overlaps(range) }
  }

  /// Returns a range of `text` as a word.
  public func slice(_ range: Range<Int>) -> Word {
    let range = range.clamped(to: 0..<text.count)
    let part = text.slice(range)
    var word = Word(part, span: part.span)
    let shift = range.lowerBound
    word.unknowns = unknowns(in: range).map {
      UnknownPart($0.kind, $0.range.clamped(to: range).shifted(by: -shift), $0.span)
    }
    word.substitutions = substitutions.filter { $0.range.overlaps(range) }.map {
      Substitution(
        range: $0.range.clamped(to: range).shifted(by: -shift), variable: $0.variable,
        useSite: $0.useSite)
    }
    word.isQuoted = isQuoted
    return word
  }
}

extension Word {
  /// The offset of the `=` if the word is `NAME=value`.
  var equalsSign: Int? {
    text.bytes.firstIndex(of: UInt8(ascii: "=")).flatMap { text.bytes[..<$0].isName ? $0 : nil }
  }

  /// Appends an unknown part in its source form.
  mutating func append(_ part: MappedText, unknown kind: UnknownPart.Kind, from place: Span) {
    let start = text.count
    text.append(part)
    unknowns.append(UnknownPart(kind, start..<text.count, place))
  }

  /// Appends a variable's value, or the unexpanded reference if the value is unknown or exceeds the
  /// budget.
  mutating func append(
    _ value: MappedText?, of variable: String, for reference: MappedText, _ budget: inout Int
  ) {
    guard let value, value.count <= budget else {
      return append(reference, unknown: .variable(variable), from: reference.span)
    }
    budget -= value.count
    let start = text.count
    text.append(value)
    substitutions.append(
      Substitution(range: start..<text.count, variable: variable, useSite: reference.span))
  }
}

extension Range<Int> {
  /// Returns the range moved by a distance.
  package func shifted(by distance: Int) -> Range<Int> {
    (lowerBound + distance)..<(upperBound + distance)
  }
}

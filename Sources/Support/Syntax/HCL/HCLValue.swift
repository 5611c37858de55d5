/// A Terraform value. Only literals and references are represented; computed values are unknown.
public indirect enum HCLValue: Sendable {
  case string(Located<String>)
  /// A number in its source form.
  case number(Located<String>)
  case bool(Located<Bool>)
  case list([HCLValue], Span)
  case object([(key: Located<String>, value: HCLValue)], Span)
  /// A reference such as `aws_lb.api.arn` or `aws_instance.master[0].id`, without whitespace.
  case reference(Located<String>)
  /// A function call, an operator expression, an interpolated string or a heredoc.
  case unknown(Span)

  /// The source span of the value.
  public var span: Span {
    switch self {
    case .string(let text), .number(let text), .reference(let text): text.span
    case .bool(let value): value.span
    case .list(_, let span), .object(_, let span), .unknown(let span): span
    }
  }

  /// The text of a string or number. A string's span excludes its quotes.
  public var text: Located<String>? {
    switch self {
    case .string(let text), .number(let text): text
    default: nil
    }
  }

  /// The value as an integer, even if it is quoted.
  public var int: Located<Int>? {
    text.flatMap { text in Int(text.value).map { Located($0, text.span) } }
  }

  /// The items of a list. Any other value is a single item, as Terraform treats blocks.
  public var items: [HCLValue] {
    if case .list(let items, _) = self { items } else { [self] }
  }

  /// The referenced path, or `nil` if the value is not a reference.
  public var reference: String? {
    if case .reference(let text) = self { text.value } else { nil }
  }
}

/// The contents of a block or file.
public struct HCLBody: Sendable {
  /// `name = value`.
  public struct Attribute: Sendable {
    public let name: Located<String>
    public let value: HCLValue

    public init(_ name: Located<String>, _ value: HCLValue) {
      self.name = name
      self.value = value
    }
  }

  /// `type "label" { … }`.
  public struct Block: Sendable {
    public let type: Located<String>
    public let labels: [Located<String>]
    public let body: HCLBody
    public let span: Span

    public init(
      _ type: String, _ labels: [Located<String>], _ body: HCLBody, typeSpan: Span, at span: Span
    ) {
      self.type = Located(type, typeSpan)
      self.labels = labels
      self.body = body
      self.span = span
    }
  }

  /// The attributes in source order.
  public internal(set) var attributes: [Attribute] = []
  /// The blocks in source order.
  public internal(set) var blocks: [Block] = []

  public init(attributes: [Attribute] = [], blocks: [Block] = []) {
    self.attributes = attributes
    self.blocks = blocks
  }

  /// Returns the value of the last attribute with the given name.
  public subscript(name: String) -> HCLValue? { attributes.last { $0.name.value == name }?.value }

  /// Returns the blocks of the given type in source order.
  public func all(_ type: String) -> [Block] { blocks.filter { $0.type.value == type } }
}

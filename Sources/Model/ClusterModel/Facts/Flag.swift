internal import Algorithms
public import Syntax

/// A command-line flag as its component parses it.
public struct Flag: Sendable, Hashable {
  /// The value of a flag.
  public enum Value: Sendable, Hashable {
    case text(String)
    /// The value is unknown. The string gives the reason, such as an unset variable.
    case unknown(String)

    /// A secret that a spec omits. It stands for the value that the cluster already has.
    public static let withheld = unknown("its value was withheld")
    /// The text of `withheld` in a spec.
    public static let withheldText = "<withheld>"

    /// Returns whether a text in a spec is `withheldText`, or has a mask from haplan's output.
    public static func isWithheld(_ text: String) -> Bool {
      text == withheldText || text.hasSubstring("***") || text == "**"
    }
  }

  /// The name without leading dashes, and with underscores replaced by dashes: `etcd-servers`.
  public var name: String
  /// The value, which is `true` for a bare Boolean flag.
  public let value: Value
  public let nameSpan: Span
  /// The range of the value without quotes, which findings underline and fixes replace. For a bare
  /// flag, this is the range of the name.
  public let valueSpan: Span
  /// The range of the whole `--name=value` argument, list item or map entry.
  public var entrySpan: Span
  /// Whether the flag is written without a value, such as `--leader-elect`.
  public let isBare: Bool
  /// The occurrences of a repeated flag whose values accumulate; otherwise empty.
  public let parts: [Flag]

  public init(
    name: String, value: Value, nameSpan: Span, valueSpan: Span, entrySpan: Span,
    isBare: Bool = false, parts: [Flag] = []
  ) {
    self.name = name
    self.value = value
    self.nameSpan = nameSpan
    self.valueSpan = valueSpan
    self.entrySpan = entrySpan
    self.isBare = isBare
    self.parts = parts
  }

  /// The text of the value, if it is known.
  public var text: String? {
    if case .text(let text) = value { text } else { nil }
  }

  /// The items of a list that follow a comma and a space. A component reads that space as part of the item.
  public var itemsAfterSpace: [String] {
    guard let text, text.hasSubstring(", ") else { return [] }
    return text.fields(at: ",").dropFirst().filter { $0.hasPrefix(" ") }.map {
      String($0.filter { $0 != " " })
    }
  }

  /// Returns the trimmed, nonempty items of a comma-separated value, or `nil` if it is unknown.
  /// Each item has its own range if the value appears verbatim in `file`.
  public func list(in file: SourceFile?) -> [Located<String>]? {
    guard let text else { return nil }
    if !self.parts.isEmpty { return self.parts.flatMap { $0.list(in: file) ?? [] } }
    let isVerbatim = file.map { ByteSearch.isEqual($0.bytes, valueSpan.range, text) } ?? false
    var parts: [Located<String>] = []
    let bytes = Array(text.utf8)
    for piece in bytes.split(separator: UInt8(ascii: ","), omittingEmptySubsequences: false) {
      let trimmed = piece.trimming(while: \.isBlank)
      guard !trimmed.isEmpty else { continue }
      let start = Int(valueSpan.start) + trimmed.startIndex
      let span = isVerbatim ? Span(valueSpan.file, start, start + trimmed.count) : valueSpan
      parts.append(Located(String(decoding: trimmed, as: UTF8.self), span))
    }
    return parts
  }
}

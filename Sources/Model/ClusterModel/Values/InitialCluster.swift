public import Syntax

/// A parsed `--initial-cluster` value, such as `a=https://10.0.0.1:2380,b=…`. A name that appears
/// twice has two URLs (etcd client/pkg/types `NewURLsMap`).
public struct InitialCluster: Sendable {
  /// The name of the flag.
  public static let flag = "initial-cluster"

  /// One name and its URLs.
  public struct Entry: Sendable {
    public let name: Located<String>
    public var urls: [Located<String>]
    /// The range of the first `name=url` item with this name.
    public let span: Span
  }

  /// The entries in source order, one per name.
  public let entries: [Entry]
  /// The range of the whole value.
  public let span: Span

  /// Returns `nil` if the value is unknown, empty or malformed. `file` contains the flag, and is
  /// used to locate the items.
  public init?(_ flag: Flag, in file: SourceFile?) {
    guard let parts = flag.list(in: file), !parts.isEmpty else { return nil }
    var entries: [Entry] = []
    for part in parts {
      let pieces = part.value.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard pieces.count == 2, let name = pieces.first, let url = pieces.last, !url.isEmpty else {
        return nil
      }
      let (nameSpan, urlSpan) = Self.split(part, name.utf8.count)
      let place = Located(String(url), urlSpan)
      if let index = entries.firstIndex(where: { $0.name.value == String(name) }) {
        entries[index].urls.append(place)
      } else {
        entries.append(
          Entry(name: Located(String(name), nameSpan), urls: [place], span: part.span))
      }
    }
    self.entries = entries
    span = flag.valueSpan
  }

  /// The normalized URLs of each member. etcd ignores their order.
  public var members: [String: Set<String>] {
    Dictionary(
      entries.map { ($0.name.value, Set($0.urls.map { HostName.urlKey($0.value) })) },
      uniquingKeysWith: { $0.union($1) })
  }

  /// Returns the ranges of an item's name and URL, if the item appears verbatim in the file.
  private static func split(_ part: Located<String>, _ nameLength: Int) -> (Span, Span) {
    guard part.span.range.count == part.value.utf8.count else { return (part.span, part.span) }
    let start = Int(part.span.start)
    return (
      Span(part.span.file, start, start + nameLength),
      Span(part.span.file, start + nameLength + 1, Int(part.span.end))
    )
  }
}

/// A systemd unit or drop-in, parsed as systemd's `config_parse` does (systemd.syntax(7)). As the
/// one exception, a control-plane command with a broken line continuation is joined as its author
/// intended, and the break is recorded.
public struct UnitFile: Sendable {
  /// The sections in source order, including repeated ones.
  public internal(set) var sections: [Section] = []
  /// The lines that systemd ignores because they have no `=`, an invalid key or no section.
  public internal(set) var orphanLines: [OrphanLine] = []

  /// A `[Name]` header and its entries.
  public struct Section: Sendable {
    public let name: String
    /// The span of the header, including its brackets.
    public let span: Span
    /// The entries in source order.
    public internal(set) var entries: [Entry] = []
  }

  /// A `Key=value` setting with its continuation lines joined.
  public struct Entry: Sendable {
    public let section: String
    public let key: String
    public let keySpan: Span
    /// The joined value, trimmed of whitespace. Quotes and escapes are not decoded.
    public let value: MappedText
    /// The broken line continuations, where systemd ends the command but `value` continues.
    public let breaks: [Break]

    /// Whether this is a bare `Key=`, which clears the values set by earlier lines.
    public var isReset: Bool { value.isEmpty }
  }

  /// A broken line continuation, at which systemd ends a command.
  public struct Break: Sendable, Hashable {
    /// The reason that systemd does not continue the line.
    public enum Cause: Sendable, Hashable {
      case doubledBackslash, whitespaceAfterBackslash, noBackslash
    }
    public let cause: Cause
    /// The span of the backslashes and trailing whitespace, or of the last character if there is no
    /// backslash.
    public let span: Span
  }

  /// A line that systemd ignores.
  public struct OrphanLine: Sendable, Hashable {
    public let text: String
    public let span: Span
  }

  /// The programs whose commands are joined across broken line continuations.
  public static let controlPlanePrograms = [
    "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "apiserver",
    "controller-manager", "hyperkube",
  ]

  init() {}

  /// Parses a unit, which may be part of a file such as a heredoc or fenced block.
  public init(_ text: MappedText) {
    var reader = UnitFileReader(text)
    self = reader.read()
  }

  /// Returns the entries for a key in source order, across all sections with the given name.
  public func entries(_ section: String, _ key: String) -> [Entry] {
    sections.filter { $0.name == section }.flatMap(\.entries).filter { $0.key == key }
  }
}

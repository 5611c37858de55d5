internal import Algorithms

/// A value that has not been filled in, such as `$(X)`, `${X}`, `<x>`, `{{ x }}`, a bare uppercase
/// marker or a documentation address.
public struct Placeholder: Hashable, Sendable {
  /// The syntax of a placeholder.
  public enum Kind: Hashable, Sendable {
    /// A shell or template variable: `$(X)`, `${X}`, `$${X}`, `$X`, `%{X}` or `#{X}`.
    case variable
    /// `{{ x }}`, `{% x %}`, `<%= x %>`, `[[ x ]]`, `{x}`.
    case template
    /// `<x>`.
    case angle
    /// `MASTER_IP`, `##NODE_IP##`, `@host@`, `%API%`, `__ip__`, `your-ip`, `10.0.0.x`.
    case bareWord
    /// An address in a range reserved for documentation.
    case documentationAddress

    /// Whether the value is unknown. A documentation address is still a usable value.
    public var hidesValue: Bool { self != .documentationAddress }
  }

  public let kind: Kind
  /// Byte offsets in the text that was searched.
  public let range: Range<Int>

  /// The maximum length of a placeholder in bytes, which keeps the search linear.
  private static let maxLength = 256

  /// Returns whether a placeholder makes the value unknown.
  public static func isUnknown(_ text: String) -> Bool {
    find(in: text).contains { $0.kind.hidesValue }
  }

  /// Returns whether a zone, a host or an address is not known yet: it has a placeholder, or is a word such as `TBD`.
  public static func isUnfilled(_ text: String) -> Bool { isBlank(text) || isUnknown(text) }

  /// Returns whether a value only says that it is missing, as `TBD`, `n/a` and `?` do.
  public static func isBlank(_ text: String) -> Bool {
    if text.utf8.contains(where: \.isDigit) { return false }
    return blankWords.contains(Words.normalized(text))
      || ["n/a", "#n/a", "n.a.", "—", "–"].contains(text.inLowercase)
  }

  private static let blankWords: Set = [
    "", "tbd", "tba", "tbc", "todo", "fixme", "changeme", "unknown", "none", "null", "unassigned",
    "pending", "dhcp",
  ]

  /// Returns the placeholders in a value in order, with ranges as byte offsets.
  public static func find(in text: String) -> [Placeholder] {
    let mayHold = text.utf8.withContiguousStorageIfAvailable(mayHoldAny) ?? true
    return mayHold ? find(in: Array(text.utf8)[...]) : []
  }

  /// Returns the placeholders in a value in order, with ranges as indices into the slice.
  public static func find(in value: ArraySlice<UInt8>) -> [Placeholder] {
    guard value.withUnsafeBufferPointer(mayHoldAny) else { return [] }
    var found: [Placeholder] = []
    var index = value.startIndex
    while index < value.endIndex {
      if let placeholder = delimited(value, index) {
        found.append(placeholder)
        index = placeholder.range.upperBound
      } else {
        index += 1
      }
    }
    if found.isEmpty { found = hostMarkers(in: value) }
    return found
  }

  /// A fast prefilter that rejects nearly every value. It looks for an opening delimiter, uppercase
  /// letters, `your`, an address with an `x`, or a documentation prefix.
  private static func mayHoldAny(_ value: UnsafeBufferPointer<UInt8>) -> Bool {
    var upper = 0
    var digits = 0
    var dots = 0
    var hasX = false
    for (place, byte) in value.enumerated() {
      switch byte {
      case UInt8(ascii: "$"), UInt8(ascii: "<"), UInt8(ascii: "{"), UInt8(ascii: "%"),
        UInt8(ascii: "#"), UInt8(ascii: "@"):
        return true
      case UInt8(ascii: "_"), UInt8(ascii: "["):
        let isFirst = place == 0 || value[place - 1] == UInt8(ascii: ".")
        if isFirst || place + 1 < value.count && value[place + 1] == byte { return true }
      case UInt8(ascii: "y"):
        if ByteSearch.starts(with: "your", at: place, in: value, limit: value.count) { return true }
      case UInt8(ascii: "."): dots += 1
      case UInt8(ascii: "x"), UInt8(ascii: "X"):
        hasX = true
        upper += byte == UInt8(ascii: "X") ? 1 : 0
      case 65...90: upper += 1
      case 48...57: digits += 1
      default: break
      }
    }
    return upper >= 3 || dots >= 3 && (hasX || value.count == 3)
      || digits >= 4 && value.indices.contains { mayStartDocumentationAddress(value, at: $0) }
  }

  /// Returns whether a documentation address may start at the offset.
  private static func mayStartDocumentationAddress(
    _ value: UnsafeBufferPointer<UInt8>, at place: Int
  ) -> Bool {
    func begins(_ text: StaticString) -> Bool {
      ByteSearch.starts(with: text, at: place, in: value, limit: value.count)
    }
    switch value[place] {
    case UInt8(ascii: "1"): return begins("192.0.2.") || begins("198.51.100.")
    case UInt8(ascii: "2"): return begins("203.0.113.") || begins("2001:")
    default: return false
    }
  }

  private static func delimited(_ value: ArraySlice<UInt8>, _ index: Int) -> Placeholder? {
    let rest = value[index...]
    func through(_ open: String, _ close: String, _ kind: Kind) -> Placeholder? {
      guard rest.starts(with: open.utf8) else { return nil }
      let inner = rest.dropFirst(open.utf8.count).prefix(maxLength)
      return inner.indices.first { inner[$0...].starts(with: close.utf8) }
        .map { Placeholder(kind: kind, range: index..<($0 + close.utf8.count)) }
    }
    switch rest.first {
    case UInt8(ascii: "$"):
      return through("$${", "}", .variable) ?? through("${", "}", .variable)
        ?? through("$(", ")", .variable) ?? bareVariable(rest, index)
    case UInt8(ascii: "{"):
      return through("{{", "}}", .template) ?? through("{%", "%}", .template)
        ?? formatField(rest, index)
    case UInt8(ascii: "%"): return through("%{", "}", .variable)
    case UInt8(ascii: "#"): return through("#{", "}#", .variable) ?? through("#{", "}", .variable)
    case UInt8(ascii: "<"): return through("<%", "%>", .template) ?? angle(rest, index)
    case UInt8(ascii: "["): return through("[[", "]]", .template)
    // A value encrypted by SOPS.
    case UInt8(ascii: "E"): return through("ENC[", "]", .template)
    default: return nil
    }
  }

  private static func bareVariable(_ rest: ArraySlice<UInt8>, _ index: Int) -> Placeholder? {
    let name = rest.dropFirst().prefix(while: \.isNamePart)
    // `$2` is a script argument, but `$2a$10$…` and `$6$…` are password hashes.
    guard let first = name.first,
      !first.isDigit || name.count == 1 && rest.dropFirst(2).first != UInt8(ascii: "$")
    else { return nil }
    return Placeholder(kind: .variable, range: index..<name.endIndex)
  }

  /// Matches a Python format field such as `{ip}`.
  private static func formatField(_ rest: ArraySlice<UInt8>, _ index: Int) -> Placeholder? {
    let name = rest.dropFirst().prefix(while: \.isNamePart)
    guard let first = name.first, first.isLetter, name.endIndex < rest.endIndex,
      rest[name.endIndex] == UInt8(ascii: "}")
    else { return nil }
    return Placeholder(kind: .template, range: index..<(name.endIndex + 1))
  }

  /// Matches `<node-ip>` or `<vip/lb>`: a letter, then letters, digits, spaces, `-`, `_`, `.` or
  /// `/`.
  private static func angle(_ rest: ArraySlice<UInt8>, _ index: Int) -> Placeholder? {
    let name = rest.dropFirst().prefix { $0.isNamePart || [0x20, 0x2D, 0x2E, 0x2F].contains($0) }
    guard let first = name.first, first.isLetter, name.endIndex < rest.endIndex,
      rest[name.endIndex] == UInt8(ascii: ">"), name.count <= 64
    else { return nil }
    return Placeholder(kind: .angle, range: index..<(name.endIndex + 1))
  }

  /// Finds hosts and whole values that are markers or documentation addresses.
  private static func hostMarkers(in value: ArraySlice<UInt8>) -> [Placeholder] {
    var found: [Placeholder] = []
    for piece in value.split(whereSeparator: { [0x2C, 0x2F, 0x3D, 0x20, 0x5B, 0x5D].contains($0) })
    {
      let isVersion6 = piece.count { $0 == UInt8(ascii: ":") } > 1
      let host = isVersion6 ? piece : piece.prefix { $0 != UInt8(ascii: ":") }
      let range = host.startIndex..<host.endIndex
      if host.withUnsafeBufferPointer({ !$0.isEmpty && mayStartDocumentationAddress($0, at: 0) }) {
        if IPAddress.parse(String(decoding: host, as: UTF8.self))?.isDocumentation == true {
          found.append(Placeholder(kind: .documentationAddress, range: range))
        }
      } else if host.split(separator: UInt8(ascii: ".")).contains(where: isDelimitedMarker)
        || isMaskedAddress(host) || isYourPlaceholder(host)
        || host.elementsEqual("...".utf8)
        || host.allSatisfy(isMarkerByte) && isUppercaseMarker(String(decoding: host, as: UTF8.self))
      {
        found.append(Placeholder(kind: .bareWord, range: range))
      }
    }
    return found
  }

  /// Matches `10.0.0.x`, `x.x.x.x` and `192.168.1.XX`.
  private static func isMaskedAddress(_ text: ArraySlice<UInt8>) -> Bool {
    let parts = text.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    let open = parts.count { part in !part.isEmpty && part.allSatisfy { $0 | 0x20 == 0x78 } }
    return parts.count == 4 && open > 0
      && parts.count { !$0.isEmpty && $0.allSatisfy(\.isDigit) } == 4 - open
  }

  /// Matches `your-ip`, `YOUR-IP`, `your_vip` and `MASTER-IP`, but not `your-shop.example`.
  private static func isYourPlaceholder(_ text: ArraySlice<UInt8>) -> Bool {
    !text.contains(UInt8(ascii: "."))
      && (["your-", "your_", "YOUR-"].contains { text.starts(with: $0.utf8) }
        || text.suffix(3).elementsEqual("-IP".utf8))
  }

  /// Matches a word between identical delimiters, such as `##NODE_IP##`, `@host@`, `%API%`,
  /// `__ip__` or `_Version_`.
  private static func isDelimitedMarker(_ text: ArraySlice<UInt8>) -> Bool {
    guard let mark = text.first, mark == text.last, "#@%_".utf8.contains(mark),
      mark != UInt8(ascii: "_") || text.count > 4
    else { return false }
    let word = text.trimming { $0 == mark }
    return !word.isEmpty && word.allSatisfy { $0.isNamePart || $0 == 0x2D }
  }

  private static let markerWords: Set<String> = [
    "CHANGEME", "TODO", "FIXME", "PLACEHOLDER", "REPLACEME", "TBD", "TBC",
  ]
  private static let markerParts: Set<String> = [
    "IP", "ADDRESS", "ADDR", "HOST", "HOSTNAME", "NAME", "URL", "PORT", "ENDPOINT", "ENDPOINTS",
    "VIP", "DOMAIN", "YOUR", "CHANGE", "REPLACE", "SERVER", "SERVERS", "CLUSTER", "TOKEN", "ME",
    "STATE", "PRIORITY", "INTERFACE", "IFACE", "PASSWORD", "VERSION", "CIDR", "SUBNET",
    "INTERVAL", "TIMEOUT", "DURATION", "DEADLINE", "PERIOD", "DELAY",
  ]

  /// Matches an uppercase word that names a missing value, such as `INTERNAL_IP`, `MASTER1IP`,
  /// `K8SHA_IP1`, `CHANGE_ME` or `XXXX`, but not a cipher suite or authorization mode.
  private static func isUppercaseMarker(_ text: String) -> Bool {
    guard text.utf8.contains(UInt8(ascii: "_")) else {
      return markerWords.contains(text) || text.utf8.count > 2 && text.hasSuffix("IP")
        || text.utf8.count >= 3 && text.utf8.allSatisfy { $0 == UInt8(ascii: "X") }
    }
    guard !text.hasPrefix("TLS_") else { return false }
    return text.fields(at: "_").contains { part in
      markerParts.contains(String(part.trimmingSuffix(while: \.isNumber)))
    }
  }

  private static func isMarkerByte(_ byte: UInt8) -> Bool {
    byte.isUppercase || byte.isDigit || byte == UInt8(ascii: "_")
  }
}

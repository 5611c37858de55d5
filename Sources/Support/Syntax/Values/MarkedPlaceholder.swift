/// The values that `plan --emit` leaves to the user. They are valid, so only their comment shows that
/// they are placeholders.
public enum MarkedPlaceholder {
  /// A network interface.
  public static let interface = "eth0"
  /// A bootstrap token.
  public static let token = "abcdef.0123456789abcdef"
  /// A SHA-256 hash or a 256-bit key.
  public static let digest = String(repeating: "0", count: 64)
  /// A host in a domain reserved for documentation (RFC 2606).
  public static let host = "kubernetes.example.com"

  /// All of the above.
  public static let values = [interface, token, digest, host]

  private static let marker = "# replace: "

  /// Returns the comment, with the spaces before it, for a line that has these placeholders.
  public static func comment(describing descriptions: [String]) -> String {
    descriptions.isEmpty ? "" : "  " + marker + descriptions.joined(separator: ", ")
  }

  /// Returns the descriptions in the comments of a text, such as `address of m1`.
  public static func descriptions(in text: String) -> [String] {
    text.split(separator: "\n").flatMap { line in
      line.firstRange(of: marker).map {
        line[$0.upperBound...].split(separator: ", ").map(String.init)
      } ?? []
    }
  }

  /// Returns the ranges of the placeholders and documentation addresses that still have their comment.
  public static func ranges(in bytes: [UInt8]) -> [Range<Int>] {
    guard ByteSearch.contains("# replace: ", in: bytes) else { return [] }
    return bytes.split(separator: UInt8(ascii: "\n")).flatMap { line -> [Range<Int>] in
      guard let comment = line.firstIndex(of: UInt8(ascii: "#")),
        line[comment...].starts(with: marker.utf8)
      else { return [] }
      return line[..<comment].split { !MadeUpValue.isWordPart($0) }.filter { word in
        let text = String(decoding: word, as: UTF8.self)
        return values.contains(text)
          || IPAddress.parse(text)?.isDocumentation == true
      }.map(\.indices)
    }
  }
}

/// Normalizes text that is UTF-16 (as from PowerShell's `>`) or UTF-32, has bare CR line endings,
/// or ends in NUL bytes after a crash.
public enum TextEncoding {
  /// Returns the text converted to UTF-8, or `nil` if it needs no conversion or is invalid.
  public static func utf8(_ bytes: [UInt8]) -> [UInt8]? {
    if ByteSearch.firstIndex(of: 0x0A, in: bytes) == nil,
      ByteSearch.firstIndex(of: 0x0D, in: bytes) != nil,
      ByteSearch.firstIndex(of: 0, in: bytes) == nil
    {
      return bytes.map { $0 == 0x0D ? 0x0A : $0 }
    }
    if let zero = ByteSearch.firstIndex(of: 0, in: bytes), zero > 0, bytes[zero - 1] == 0x0A,
      bytes[zero...].allSatisfy({ $0 == 0 })
    {
      return utf8(Array(bytes[..<zero])) ?? Array(bytes[..<zero])
    }
    guard let (width, isBig, start) = detectEncoding(of: bytes), (bytes.count - start) % width == 0
    else {
      return nil
    }
    var units: [UInt32] = []
    for place in stride(from: start, to: bytes.count, by: width) {
      let unit = bytes[place..<place + width]
      let ordered = isBig ? Array(unit) : unit.reversed()
      units.append(ordered.reduce(0) { $0 << 8 | UInt32($1) })
    }
    let text =
      width == 4
      ? String(validating: units, as: UTF32.self)
      : String(validating: units.map { UInt16($0) }, as: UTF16.self)
    return text.map { Array($0.utf8) }
  }

  /// The characters that Windows-1252 has from 0x80 to 0x9F. Its other bytes are those of Latin-1.
  private static let windowsCharacters = Array("€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ".unicodeScalars)

  /// Returns a file's text in UTF-8. A spreadsheet that is not Unicode is in Windows-1252, as Excel saves it.
  public static func text(of bytes: [UInt8], at path: String) -> [UInt8] {
    let text = utf8(bytes) ?? bytes
    guard [".csv", ".tsv"].contains(where: path.inLowercase.hasSuffix), !text.contains(0),
      String(validating: text, as: UTF8.self) == nil
    else { return text }
    return text.flatMap { byte in
      String(
        (0x80..<0xA0).contains(byte) ? windowsCharacters[Int(byte) - 0x80] : Unicode.Scalar(byte)
      ).utf8
    }
  }

  /// Returns whether the bytes start with a UTF-16 or UTF-32 byte order mark.
  public static func hasByteOrderMark(_ bytes: [UInt8]) -> Bool {
    [[0xFF, 0xFE], [0xFE, 0xFF], [0, 0, 0xFE, 0xFF]].contains { bytes.starts(with: $0) }
  }

  /// Returns the code unit size, the byte order and the start of the text. Without a byte order
  /// mark, they are inferred from the zeros in the first characters (YAML 1.2, section 5.2).
  private static func detectEncoding(of bytes: [UInt8]) -> (width: Int, isBig: Bool, start: Int)? {
    guard bytes.count >= 4 else { return nil }
    return switch (bytes[0], bytes[1], bytes[2], bytes[3]) {
    case (0xFF, 0xFE, 0, 0): (4, false, 4)
    case (0, 0, 0xFE, 0xFF): (4, true, 4)
    case (0xFF, 0xFE, _, _): (2, false, 2)
    case (0xFE, 0xFF, _, _): (2, true, 2)
    case (1..., 0, 0, 0): (4, false, 0)
    case (0, 0, 0, 1...): (4, true, 0)
    case (1..., 0, 1..., 0): (2, false, 0)
    case (0, 1..., 0, 1...): (2, true, 0)
    default: nil
    }
  }
}

/// YAML 1.1 types of plain scalars as go-yaml v2 resolves them (`goyaml.v2/resolve.go` in
/// `sigs.k8s.io/yaml`).
enum PlainScalar {
  static func isNull(_ text: String) -> Bool {
    switch text {
    case "", "~", "null", "Null", "NULL": true
    default: false
    }
  }

  /// A fast prefilter that accepts every Boolean and few other strings.
  static func mayBeBool(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    bytes.first.map { "yntfo".utf8.contains($0 | 0x20) } ?? false
  }

  /// A fast prefilter that accepts every integer and few other strings.
  static func mayBeInt(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    guard let first = bytes.first, first <= UInt8(ascii: "9") else { return false }
    return bytes.allSatisfy { $0.hexValue != nil || "_xXoO+-".utf8.contains($0) }
  }

  static func bool(_ text: String) -> Bool? {
    switch text {
    case "y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON": true
    case "n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF": false
    default: nil
    }
  }

  /// Parses an integer in any base that Go supports, ignoring `_` separators.
  static func int(_ text: String) -> Int? {
    text.hasPrefix("_") ? nil : GoInt.parse(text.filter { $0 != "_" })
  }

  /// A fast prefilter that accepts every floating-point number and few other strings.
  static func mayBeFloat(_ bytes: UnsafeBufferPointer<UInt8>) -> Bool {
    bytes.first.map { $0 <= UInt8(ascii: "9") } == true
      && bytes.allSatisfy { $0 <= UInt8(ascii: "9") || "_eEnNaAiIfF".utf8.contains($0) }
  }

  static func isFloat(_ text: String) -> Bool {
    switch text {
    case ".nan", ".NaN", ".NAN", ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF", "-.inf",
      "-.Inf", "-.INF":
      return true
    default:
      let plain = text.filter { $0 != "_" }
      return !text.hasPrefix("_") && plain.utf8.allSatisfy("0123456789.eE+-".utf8.contains)
        && Double(plain) != nil
    }
  }
}

/// Serializes JSON in key order, indented by two spaces or on one line. Numbers use their shortest
/// round-trip form. Strings are valid UTF-8 with terminal control characters escaped.
struct JSONWriter {
  private(set) var bytes: [UInt8] = []
  private let isCompact: Bool

  /// Writes a whole document, ended by a line break.
  init(_ value: JSONValue, isCompact: Bool) {
    self.isCompact = isCompact
    bytes.reserveCapacity(4096)
    write(value, depth: 0)
    bytes.append(UInt8(ascii: "\n"))
  }

  private mutating func write(_ value: JSONValue, depth: Int) {
    switch value {
    case .text(let text): write(text)
    case .number(let decimals): bytes += Self.shortestDecimal(decimals).utf8
    case .boolean(let flag): bytes += (flag ? "true" : "false").utf8
    case .null: bytes += "null".utf8
    case .list(let items):
      collection("[", "]", items, depth) { $0.write($1, depth: depth + 1) }
    case .object(let entries):
      collection("{", "}", entries, depth) { writer, entry in
        writer.write(entry.key)
        writer.bytes.append(UInt8(ascii: ":"))
        if !writer.isCompact { writer.bytes.append(UInt8(ascii: " ")) }
        writer.write(entry.value, depth: depth + 1)
      }
    }
  }

  private mutating func collection<Item>(
    _ open: Unicode.Scalar, _ close: Unicode.Scalar, _ items: [Item], _ depth: Int,
    _ write: (inout JSONWriter, Item) -> Void
  ) {
    bytes.append(UInt8(ascii: open))
    for (index, item) in items.enumerated() {
      if index > 0 { bytes.append(UInt8(ascii: ",")) }
      newLine(depth + 1)
      write(&self, item)
    }
    if !items.isEmpty { newLine(depth) }
    bytes.append(UInt8(ascii: close))
  }

  private mutating func newLine(_ depth: Int) {
    guard !isCompact else { return }
    bytes.append(UInt8(ascii: "\n"))
    for _ in 0..<depth * 2 { bytes.append(UInt8(ascii: " ")) }
  }

  /// Returns the shortest form that round-trips, or `null` for infinity and NaN.
  private static func shortestDecimal(_ decimals: String) -> String {
    if let number = Int(decimals) { return String(number) }
    let number = Double(decimals) ?? .nan
    return number.isFinite ? number.description : "null"
  }

  private mutating func write(_ text: String) {
    // Most text needs no escape.
    var text = text
    let isPlain = text.withUTF8 {
      $0.allSatisfy { $0 >= 0x20 && $0 < 0x7F && $0 != 0x22 && $0 != 0x5C }
    }
    if !isPlain { text = text.escaped(Self.escape) }
    bytes.append(UInt8(ascii: "\""))
    text.withUTF8 { bytes.append(contentsOf: $0) }
    bytes.append(UInt8(ascii: "\""))
  }

  private static func escape(_ scalar: Unicode.Scalar) -> String? {
    switch scalar {
    case "\"": "\\\""
    case "\\": "\\\\"
    case "\n": "\\n"
    case "\t": "\\t"
    case "\r": "\\r"
    default:
      Visible.isHidden(scalar)
        ? String(scalar).utf16.map { "\\u" + $0.hex(4) }.joined() : nil
    }
  }
}

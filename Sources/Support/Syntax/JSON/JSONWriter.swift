/// Serializes JSON in key order, indented by two spaces or on one line. Numbers use their shortest
/// round-trip form. Strings are valid UTF-8 with terminal control characters escaped.
package struct JSONWriter {
  /// The document so far.
  package private(set) var bytes: [UInt8] = []
  private let isCompact: Bool
  /// The number of open arrays and objects.
  private var depth = 0
  /// Whether the innermost open array or object has no item yet.
  private var isEmpty = true

  /// Writes a whole document, ended by a line break.
  package init(isCompact: Bool, _ writeRoot: (inout JSONWriter) -> Void) {
    self.isCompact = isCompact
    bytes.reserveCapacity(4096)
    writeRoot(&self)
    bytes.append(UInt8(ascii: "\n"))
  }

  /// Writes any value.
  package mutating func write(_ value: JSONValue) {
    switch value {
    case .text(let text): write(text: text)
    case .number(let decimals): bytes += Self.shortestDecimal(decimals).utf8
    case .boolean(let flag): bytes += (flag ? "true" : "false").utf8
    case .null: bytes += "null".utf8
    case .list(let items): writeList(items) { $0.write($1) }
    case .object(let entries):
      writeObject { writer in
        for entry in entries {
          writer.write(key: entry.key)
          writer.write(entry.value)
        }
      }
    }
  }

  /// Writes an array, item by item.
  package mutating func writeList<Item>(_ items: [Item], _ write: (inout JSONWriter, Item) -> Void)
  {
    enclose("[", "]") { writer in
      for item in items {
        writer.beginItem()
        write(&writer, item)
      }
    }
  }

  /// Writes an object. `writeEntries` alternates between `write(key:)` and a value.
  package mutating func writeObject(_ writeEntries: (inout JSONWriter) -> Void) {
    enclose("{", "}", writeEntries)
  }

  /// Writes the key of the next entry.
  package mutating func write(key: String) {
    beginItem()
    write(text: key)
    bytes.append(UInt8(ascii: ":"))
    if !isCompact { bytes.append(UInt8(ascii: " ")) }
  }

  private mutating func enclose(
    _ open: Unicode.Scalar, _ close: Unicode.Scalar, _ writeItems: (inout JSONWriter) -> Void
  ) {
    bytes.append(UInt8(ascii: open))
    (depth, isEmpty) = (depth + 1, true)
    writeItems(&self)
    depth -= 1
    if !isEmpty { newLine() }
    isEmpty = false
    bytes.append(UInt8(ascii: close))
  }

  private mutating func beginItem() {
    if !isEmpty { bytes.append(UInt8(ascii: ",")) }
    isEmpty = false
    newLine()
  }

  private mutating func newLine() {
    guard !isCompact else { return }
    bytes.append(UInt8(ascii: "\n"))
    bytes += repeatElement(UInt8(ascii: " "), count: depth * 2)
  }

  /// Returns the shortest form that round-trips, or `null` for infinity and NaN.
  private static func shortestDecimal(_ decimals: String) -> String {
    if let number = Int(decimals) { return String(number) }
    let number = Double(decimals) ?? .nan
    return number.isFinite ? number.description : "null"
  }

  private mutating func write(text: String) {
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

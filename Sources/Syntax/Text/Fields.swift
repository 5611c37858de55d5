extension Substring {
  /// Splits at an ASCII separator by comparing bytes. This is about ten times as fast as `split`,
  /// which looks for character boundaries.
  public func fields(at separator: Unicode.Scalar, keepsEmpty: Bool = false) -> [Substring] {
    let separator = UInt8(ascii: separator)
    var fields: [Substring] = []
    var (start, position) = (startIndex, startIndex)
    while position < endIndex {
      let next = utf8.index(after: position)
      if utf8[position] == separator {
        if keepsEmpty || start < position { fields.append(self[start..<position]) }
        start = next
      }
      position = next
    }
    if keepsEmpty || start < endIndex { fields.append(self[start...]) }
    return fields
  }
}

extension String {
  /// See `Substring.fields`.
  public func fields(at separator: Unicode.Scalar, keepsEmpty: Bool = false) -> [Substring] {
    self[...].fields(at: separator, keepsEmpty: keepsEmpty)
  }
}

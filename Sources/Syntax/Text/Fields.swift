extension Substring {
  /// Splits at an ASCII separator by comparing bytes. This is about ten times as fast as `split`,
  /// which looks for character boundaries.
  public func fields(at separator: Unicode.Scalar, keepsEmpty: Bool = false) -> [Substring] {
    let separator = UInt8(ascii: separator)
    var fields: [Substring] = []
    var (start, place) = (startIndex, startIndex)
    while place < endIndex {
      let next = utf8.index(after: place)
      if utf8[place] == separator {
        if keepsEmpty || start < place { fields.append(self[start..<place]) }
        start = next
      }
      place = next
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

/// Loops over bytes, for code that runs on every line of a repository.
///
/// The standard library's generic algorithms are fast only once the optimizer has specialized them. In the
/// unoptimized build that `bin/haplan` makes, they look up type metadata for each element, and these loops do not.
extension UnsafeBufferPointer<UInt8> {
  /// Returns the offset of the first matching byte in a range, which must be within the buffer.
  @inlinable public func firstOffset(in range: Range<Int>, where matches: (UInt8) -> Bool) -> Int? {
    precondition(range.lowerBound >= 0 && range.upperBound <= count)
    guard let base = baseAddress else { return nil }

    var offset = range.lowerBound
    while offset < range.upperBound {
      if matches(base[offset]) { return offset }
      offset += 1
    }
    return nil
  }

  /// Returns the offset of the first matching byte.
  @inlinable public func firstOffset(where matches: (UInt8) -> Bool) -> Int? {
    firstOffset(in: indices, where: matches)
  }

  /// Returns whether `word` occurs at an offset.
  public func has(_ word: [UInt8], at offset: Int) -> Bool {
    guard offset >= 0, offset + word.count <= count, let base = baseAddress else { return false }

    var length = 0
    while length < word.count, base[offset + length] == word[length] { length += 1 }
    return length == word.count
  }
}

extension [UInt8] {
  /// Returns the offset of the first matching byte in a range, which must be within the array.
  @inlinable public func firstOffset(in range: Range<Int>, where matches: (UInt8) -> Bool) -> Int? {
    withUnsafeBufferPointer { $0.firstOffset(in: range, where: matches) }
  }

  /// Returns the offset of the last matching byte in a range, which must be within the array.
  @inlinable public func lastOffset(in range: Range<Int>, where matches: (UInt8) -> Bool) -> Int? {
    var offset = range.upperBound
    while offset > range.lowerBound {
      offset -= 1
      if matches(self[offset]) { return offset }
    }
    return nil
  }

  /// Returns whether the bytes in a range start with `prefix`.
  public func starts(with prefix: [UInt8], in range: Range<Int>) -> Bool {
    guard range.lowerBound + prefix.count <= range.upperBound else { return false }

    var length = 0
    while length < prefix.count, self[range.lowerBound + length] == prefix[length] { length += 1 }
    return length == prefix.count
  }
}

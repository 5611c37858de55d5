/// A half-open range of byte offsets in a file. It takes only 12 bytes, so every fact can carry
/// one; lines and columns are computed only for output.
public struct Span: Hashable, Comparable, Sendable {
  public let file: FileID
  public let start: UInt32
  public let end: UInt32

  public init(_ file: FileID, _ start: Int, _ end: Int) {
    self.file = file
    self.start = Self.offset(start)
    self.end = Self.offset(end < start ? start : end)
  }

  /// Works like `UInt32(clamping:)`, which is generic, and so is slow in an unoptimized build.
  private static func offset(_ value: Int) -> UInt32 {
    if value < 0 { return 0 }
    return value > 0xFFFF_FFFF ? 0xFFFF_FFFF : UInt32(truncatingIfNeeded: value)
  }

  /// The byte offsets.
  public var range: Range<Int> { Int(start)..<Int(end) }

  /// Returns the smallest span that covers both. `other` must be in the same file.
  public func union(_ other: Span) -> Span {
    Span(file, Int(min(start, other.start)), Int(max(end, other.end)))
  }

  public static func < (left: Span, right: Span) -> Bool {
    (left.file, left.start, left.end) < (right.file, right.start, right.end)
  }
}

extension Span {
  /// Returns whether two spans share bytes, or one is inside the other.
  public func overlaps(_ other: Span) -> Bool {
    file == other.file && start < other.end && other.start < end
  }
}

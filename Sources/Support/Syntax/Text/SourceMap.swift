internal import Algorithms

/// Maps positions in a filtered text back to the input that it was taken from.
public struct SourceMap: Sendable {
  /// The original position of the byte at `keptOffset`. Consecutive bytes follow up to the next anchor.
  public struct Anchor: Sendable {
    let keptOffset: Int
    let original: Position

    public init(keptOffset: Int, line: Int, column: Int, offset: Int) {
      self.keptOffset = keptOffset
      original = Position(line: line, column: column, offset: offset)
    }
  }

  private let anchors: [Anchor]

  /// - Parameter anchors: The start of each kept range, in order.
  public init(_ anchors: [Anchor]) { self.anchors = anchors }

  /// Returns the original position of an offset in the filtered text, whose lines are `lines`.
  /// - Parameter isEnd: Whether the offset ends a range, and so belongs to the byte before it.
  public func position(of offset: Int, in lines: LineMap, isEnd: Bool = false) -> Position {
    let kept = lines.position(of: offset)
    let byte = isEnd ? kept.offset - 1 : kept.offset
    let next = anchors.partitioningIndex { $0.keptOffset > byte }
    guard let anchor = anchors[..<next].last else { return kept }
    let (original, start) = (anchor.original, lines.position(of: anchor.keptOffset))
    return Position(
      line: original.line + kept.line - start.line,
      column: kept.line == start.line ? original.column + kept.column - start.column : kept.column,
      offset: original.offset + kept.offset - anchor.keptOffset)
  }
}

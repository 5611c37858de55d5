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
    var (low, high) = (0, anchors.count)
    while low < high {
      let middle = (low + high) / 2
      if anchors[middle].keptOffset <= byte { low = middle + 1 } else { high = middle }
    }
    guard low > 0 else { return kept }
    let original = anchors[low - 1].original
    let start = lines.position(of: anchors[low - 1].keptOffset)
    return Position(
      line: original.line + kept.line - start.line,
      column: kept.line == start.line ? original.column + kept.column - start.column : kept.column,
      offset: original.offset + kept.offset - anchors[low - 1].keptOffset)
  }
}

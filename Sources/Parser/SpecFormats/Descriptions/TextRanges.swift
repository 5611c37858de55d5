internal import Algorithms
internal import Syntax

/// Parts of one file, as sorted and disjoint ranges.
struct TextRanges {
  private let ranges: RangeSet<Int>.Ranges

  init(_ spans: [Span]) { ranges = RangeSet(spans.map(\.range)).ranges }

  func overlaps(_ span: Span) -> Bool { firstRange(overlapping: span) != nil }

  func covers(_ span: Span) -> Bool {
    guard let range = firstRange(overlapping: span) else { return false }
    return range.lowerBound <= span.start && range.upperBound >= span.end
  }

  private func firstRange(overlapping span: Span) -> Range<Int>? {
    let next = ranges.partitioningIndex { $0.upperBound > span.start }
    return ranges[next...].prefix(1).first(where: span.range.overlaps)
  }
}

extension DataNode {
  /// Whether a YAML anchor or tag precedes the value, as in `common: &base`.
  var hasAnchorOrTag: Bool { span != bodySpan }

  /// The locations of the scalar values at any depth, apart from those under harmless keys.
  var valueSpans: [Span] {
    if kind == .scalar { return [span] }
    return items.flatMap(\.valueSpans)
      + entries.filter { !HarmlessKeys.contains($0) }.flatMap(\.value.valueSpans)
  }

  /// The locations of the aliases at any depth, whose values are written elsewhere.
  var aliasSpans: [Span] {
    if isAlias { return [span] }
    return items.flatMap(\.aliasSpans) + writtenEntries.flatMap(\.value.aliasSpans)
  }

  /// The locations of all keys and scalar values at any depth.
  var scalarSpans: [Span] {
    if kind == .scalar { return [span] }
    return items.flatMap(\.scalarSpans) + entries.flatMap { [$0.key.span] + $0.value.scalarSpans }
  }
}

internal import Syntax

/// Parts of one file, as sorted and disjoint ranges.
struct TextRanges {
  private var ranges: [Range<Int>] = []

  init(_ spans: [Span]) {
    for range in spans.sorted().map(\.range) where !range.isEmpty {
      if let last = ranges.last, range.lowerBound <= last.upperBound {
        ranges[ranges.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
      } else {
        ranges.append(range)
      }
    }
  }

  func overlaps(_ span: Span) -> Bool { firstRange(overlapping: span) != nil }

  func covers(_ span: Span) -> Bool {
    guard let range = firstRange(overlapping: span) else { return false }
    return range.lowerBound <= span.start && range.upperBound >= span.end
  }

  private func firstRange(overlapping span: Span) -> Range<Int>? {
    // Binary search for the first range that ends after the span starts.
    var low = 0
    var high = ranges.count
    while low < high {
      let middle = (low + high) / 2
      if ranges[middle].upperBound <= span.start { low = middle + 1 } else { high = middle }
    }
    return low < ranges.count && ranges[low].overlaps(span.range) ? ranges[low] : nil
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

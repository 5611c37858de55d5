internal import ClusterModel
internal import Syntax

/// The made-up values in a reading, indexed so that a finding does not have to scan every cluster.
struct PlaceholderIndex {
  typealias Placeholder = (span: Span, value: MadeUpValue)

  private let all: [Placeholder]
  private let positionsBySpan: [Span: [Int]]
  private let countsByValue: [MadeUpValue: Int]

  init(marks: [TextMark]) {
    let all = marks.compactMap { mark in mark.madeUpValue.map { (span: mark.span, value: $0) } }
    self.all = all
    positionsBySpan = Dictionary(grouping: all.indices) { all[$0].span }
    countsByValue = Dictionary(all.map { ($0.value, 1) }, uniquingKeysWith: +)
  }

  /// Returns the placeholders at any of `spans`, in the order in which they were read.
  func placeholders(at spans: [Span]) -> [Placeholder] {
    Set(spans).flatMap { positionsBySpan[$0] ?? [] }.sorted().map { all[$0] }
  }

  func count(of value: MadeUpValue) -> Int { countsByValue[value] ?? 0 }
}

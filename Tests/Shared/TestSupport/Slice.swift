internal import Foundation

/// One of several equal shares of every long list of test cases.
package struct Slice: Sendable {
  /// The slice's number, counted from 1.
  private let number: Int
  private let count: Int

  /// The slice that `bin/test` has chosen, or `nil` at the quick and complete levels.
  static let current = ProcessInfo.processInfo.environment["HAPLAN_SLICE"].map { text in
    guard let slice = Slice(text) else {
      fatalError("HAPLAN_SLICE=\(text) is not of the form 4/11")
    }
    return slice
  }

  /// Parses a text such as `4/11`.
  package init?(_ text: String) {
    let parts = text.split(separator: "/")
    guard parts.count == 2, let number = Int(parts[0]), let count = Int(parts[1]),
      number >= 1, number <= count
    else { return nil }

    self.number = number
    self.count = count
  }

  /// Returns this slice's cases. If there are fewer cases than slices, several slices get the same case, so
  /// that none is empty.
  package func select<Case>(from cases: [Case]) -> [Case] {
    guard !cases.isEmpty else { return [] }

    let first = (number - 1) % cases.count
    return stride(from: first, to: cases.count, by: count).map { cases[$0] }
  }
}

/// How much a finding matters.
package enum Severity: String, CaseIterable, Hashable, Sendable, Comparable {
  case note, warning, error

  private var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }

  package static func < (left: Severity, right: Severity) -> Bool { left.rank < right.rank }
}

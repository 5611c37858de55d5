import Syntax

/// The Kubernetes feature gates by release. A component exits at startup on an unknown gate, or on
/// a locked gate with a different value.
///
/// `bin/update-versions` generates the lines, which have the form `[value] first-gone: names`.
enum GateTable {
  /// The oldest release for which the table is complete.
  static let oldest = Release(major: 1, minor: 23)
  /// The releases that have each gate.
  static let known = Lifetime.table(lifetimes.fields(at: "\n")) { $1 }
  /// The value that each locked gate is locked to, and the releases in which it is locked.
  static let lockedValues = Lifetime.table(locked.fields(at: "\n")) {
    (value: $0, lifetime: $1)
  }
}

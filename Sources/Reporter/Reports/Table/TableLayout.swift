internal import Syntax

/// The version of a table's layout, recorded in the comment that opens the table and in JSON reports.
///
/// `table --check --exact` compares bytes only for the current layout. Raise `current` in any release
/// that prints different bytes for unchanged input, so that committed tables are compared by their
/// facts until they are updated.
package struct TableLayout: Equatable {
  /// The layout that this release writes.
  package static let current = TableLayout(number: 23)
  /// The layout of tables written before layouts were numbered.
  package static let first = TableLayout(number: 1)

  private static let prefix = GeneratedTable.openingPrefix

  let number: Int

  package init(number: Int) { self.number = number }

  /// The comment that opens a table.
  var marker: String {
    "\(Self.prefix)\(number) --><!-- Generated down to the facts comment. Do not edit. -->"
  }

  /// Whether tables in this layout list the cluster's requirements.
  var showsRequirements: Bool { number >= 2 }

  /// Whether the failover times in this layout cover a crash as well as a power loss.
  package var showsCrashFailover: Bool { number >= 12 }

  /// Whether this layout records the certain single points of failure of a service whose status is unknown.
  package var recordsCertainPoints: Bool { number >= 18 }

  /// Whether this layout shows etcd's election beside the time in which the API servers leave a dead member, and
  /// not only the longer of the two.
  package var showsBothEtcdTimes: Bool { number >= 21 }

  /// The words in table rows that the checksum covers along with the numbers. The list of a released
  /// layout must never change.
  var outcomeWords: Set<String> {
    switch number {
    case 1: ["works", "down", "lost", "any", "not", "worst"]
    case 2...9: ["up", "down", "may", "unknown", "any", "none", "met", "not", "proven"]
    default:
      [
        "up", "down", "some", "unknown", "unreachable", "fail", "off", "none", "met", "not",
        "proven", "Error", "Warning",
      ]
    }
  }
}

extension TableLayout {
  /// Reads the layout from a line that opens a table. Returns `nil` for any other line.
  package init?(marker line: Substring) {
    guard line.hasPrefix(Self.prefix) else { return nil }
    let rest = line.dropFirst(Self.prefix.count)
    let digits = rest.prefix(while: \.isNumber)
    guard let number = Int(digits), rest.dropFirst(digits.count).hasPrefix(" -->") else {
      return nil
    }
    self.number = number
  }
}

package import CheckPipeline
package import ClusterModel
internal import OutputSupport
package import Reports
internal import Rules
package import Syntax

/// The outcome of the edits in one run.
package struct FixResult {
  /// The reason why an edit was not made.
  package enum Obstacle: Hashable, Sendable {
    /// The fix needs `--unsafe-fixes`, because of this risk.
    case unsafe(String?)
    case suggestion
    /// The edit would do harm, or the file's notation cannot express it.
    case canceled(String)
    /// The file must not be written, or could not be.
    case refused(String)

    /// The reason as a clause.
    package var text: String {
      switch self {
      case .unsafe(let risk):
        "unsafe fix\(risk.map { ", because \($0)" } ?? ""); pass --unsafe-fixes to apply it"
      case .suggestion: "only a suggestion; apply it manually"
      case .canceled(let reason), .refused(let reason): reason
      }
    }

    /// Whether the file is the obstacle.
    package var isRefusal: Bool { if case .refused = self { true } else { false } }
    /// Whether the edit is the obstacle.
    package var isCancellation: Bool { if case .canceled = self { true } else { false } }
  }

  /// One fix, applied or not.
  package struct Entry: Hashable, Sendable {
    /// The location as `path:line:column`, before the round that considered the fix.
    package let place: String
    package let rule: String
    /// The fix as an imperative, with the values that the file has in the end.
    package internal(set) var title: String
    /// Whether the fix needs `--unsafe-fixes`.
    package internal(set) var isUnsafe: Bool
    /// The reason why the fix was skipped, or `nil` if it was applied.
    package internal(set) var obstacle: Obstacle?
    /// The paths of the files that the fix changes.
    let changed: Set<String>
    /// The finding that the fix resolves.
    let finding: Finding.Identity
    let severity: Severity
  }

  /// Some changes to one cluster's topology.
  package struct TopologyChange: Sendable {
    package let cluster: String
    package let path: String
    /// The changes, as imperatives.
    package let steps: [String]
    /// The names that the file now has for new machines.
    package internal(set) var newNames: [String] = []
    /// The placeholders that the user must replace.
    package internal(set) var madeUp: [MadeUpValue] = []
    /// The work that the changes imply outside the file, as imperatives.
    var followUps: [String] = []
  }

  /// The topology changes that are left to the user.
  package struct Unwritten: Sendable {
    package let change: TopologyChange
    package let obstacle: Obstacle
    /// The lines to paste; `nil` if haplan edits no topology in the cluster's format.
    package let lines: [String]?
  }

  /// The contents of a file before and after the edits.
  package struct Change: Hashable, Sendable {
    package let path: String
    package let before: [UInt8]
    package let after: [UInt8]
  }

  /// The inputs as read after the edits.
  package let reading: Reading
  /// The findings that remain after the edits, without summaries.
  package let report: CheckReport
  /// The fixes that were applied, in order.
  package internal(set) var applied: [Entry] = []
  /// The fixes that were skipped, in file order.
  package internal(set) var skipped: [Entry] = []
  /// The topology changes that were applied, in order.
  package internal(set) var topologyChanges: [TopologyChange] = []
  /// The clusters before the run.
  package internal(set) var originalClusters: [Cluster] = []
  /// For `improve`, the inputs just before the topology changes, when no startup error hides a risk.
  var readingBeforeTopology: Reading?
  /// The edits behind `topologyChanges`.
  var topologyEdits: [TopologyEdit] = []
  /// Every change that was made, located in the edited files.
  package internal(set) var edits: [FixText.Edit] = []
  /// The topology changes that are still needed.
  package internal(set) var unwritten: [Unwritten] = []
  /// For `improve`, its answer for each cluster after the edits.
  package internal(set) var answers: [ImproveReport.Entry] = []
  /// The changed files, sorted by path.
  package internal(set) var changes: [Change] = []

  /// The new contents of the changed files, by every path that leads to them.
  package internal(set) var texts: [String: [UInt8]] = [:]

  /// The reasons why the fixes and changes that remain were not made.
  package var obstacles: [Obstacle] { skipped.compactMap(\.obstacle) + unwritten.map(\.obstacle) }

  /// The flag that the run needs for the fixes that it applied.
  package var unsafeFlag: [String] { applied.contains(where: \.isUnsafe) ? ["--unsafe-fixes"] : [] }

  /// Returns the result after some files could not be written. Their edits count as skipped.
  package func withoutFiles(_ failures: [(path: String, reason: String)]) -> FixResult {
    var result = self
    let reasons = Dictionary(failures.map { ($0.path, $0.reason) }) { first, _ in first }
    result.changes.removeAll { reasons[$0.path] != nil }
    result.texts = texts.filter { reasons[$0.key] == nil }
    result.topologyChanges.removeAll { reasons[$0.path] != nil }
    result.edits.removeAll { reasons[$0.path] != nil }
    result.applied = []
    for var entry in applied {
      guard let path = entry.changed.sorted().first(where: { reasons[$0] != nil }) else {
        result.applied.append(entry)
        continue
      }
      entry.obstacle = .refused("\(path) \(reasons[path] ?? "")")
      result.skipped.append(entry)
    }
    return result
  }
}

extension Finding {
  /// The parts of a finding that stay the same while its file is edited. Several findings may share them.
  struct Identity: Hashable, Sendable {
    let rule: String
    let path: String
    let cluster: String?
    let component: String?
    let type: String
  }

  func identity(in files: FileTexts) -> Identity {
    Identity(
      rule: rule, path: files.path(span.file), cluster: cluster, component: componentTitle,
      type: risk.type)
  }
}

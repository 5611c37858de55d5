internal import ClusterModel
internal import HaplanKit
internal import Reporting
internal import Rules
internal import Syntax

/// Groups the files of clusters that share a file. A fix can affect only the files in its group.
struct FileGroups {
  private let paths: [String]
  private let indices: [String: Int]
  private var sets: DisjointSets

  init(_ reading: Reading) {
    paths = reading.files.map(\.path)
    let indices = Dictionary(zip(paths, paths.indices)) { first, _ in first }
    (self.indices, sets) = (indices, DisjointSets(count: paths.count))
    for cluster in reading.models {
      let files = cluster.files.compactMap { reading.file($0).flatMap { indices[$0.path] } }
      for file in files { sets.join(files[0], file) }
    }
  }

  /// Returns the path that represents a file's group. A file in no cluster is its own group.
  func group(of path: String) -> String { indices[path].map { paths[sets.leader(of: $0)] } ?? path }
}

/// A harmful or useless effect of a batch of fixes, found by comparing the reports before and after
/// it.
struct FixConflict {
  /// The file in which the effect appears.
  let path: String
  let reason: String

  /// The message and byte range by which a finding is recognized after an edit.
  private struct Place {
    let message: String
    let range: Range<Int>

    /// Returns whether `other`, a later finding of the same rule and file, is this finding. `range`
    /// is this finding's range after the edits.
    func matches(_ other: Place, movedTo range: Range<Int>) -> Bool {
      range.lowerBound < other.range.upperBound && other.range.lowerBound < range.upperBound
        || message == other.message && range.lowerBound <= other.range.upperBound
          && other.range.lowerBound <= range.upperBound
    }
  }

  private struct Key: Hashable {
    /// The rule name, or an empty string for an input problem.
    var rule = ""
    let path: String
    var message = ""
  }

  /// Returns the conflicts that `edits` cause. `fixed` lists the findings in `before` that the
  /// edits are meant to resolve.
  static func all(
    before: CheckReport, after: CheckReport, edits: EditSet, fixed: [Finding]
  ) -> [FixConflict] {
    let known = Set(
      before.problems.problems.map { Key(path: $0.path, message: $0.problem.message) })
    var conflicts = after.problems.problems.filter {
      !known.contains(Key(path: $0.path, message: $0.problem.message))
    }.map {
      FixConflict(path: $0.path, reason: "the fix would break the file: \($0.problem.message)")
    }
    let old = places(before)
    let new = places(after)
    for finding in fixed {
      let (key, place) = place(finding, before)
      let range = edits.rangeAfterEdits(place.range, path: key.path)
      if new[key]?.contains(where: { place.matches($0, movedTo: range) }) == true {
        conflicts.append(.init(path: key.path, reason: "the fix would not resolve the finding"))
      }
    }
    for finding in after.findings where finding.severity == .error {
      let (key, place) = place(finding, after)
      let isOld = old[key]?.contains { other in
        other.message == place.message
          || other.matches(place, movedTo: edits.rangeAfterEdits(other.range, path: key.path))
      }
      if isOld != true {
        conflicts.append(
          .init(path: key.path, reason: "the fix would cause error[\(key.rule)] \(place.message)"))
      }
    }
    return conflicts
  }

  private static func places(_ report: CheckReport) -> [Key: [Place]] {
    Dictionary(grouping: report.findings.map { place($0, report) }, by: \.0).mapValues {
      $0.map(\.1)
    }
  }

  private static func place(_ finding: Finding, _ report: CheckReport) -> (Key, Place) {
    let path = report.files.file(finding.span.file)?.path ?? ""
    return (
      Key(rule: finding.rule, path: path),
      Place(message: finding.message, range: finding.span.range)
    )
  }
}

internal import ClusterModel
internal import HaplanKit
internal import Reporting
internal import Rules
internal import Syntax

/// Which files belong together: those of one cluster, and of clusters that share a file. A fix of
/// one can do harm to another only inside its group.
struct FileGroups {
  private var parents: [String: String] = [:]

  init(_ reading: Reading) {
    for cluster in reading.models {
      let paths = cluster.files.compactMap { reading.file($0)?.path }
      for path in paths {
        let (first, other) = (group(of: paths[0]), group(of: path))
        if first != other { parents[other] = first }
      }
    }
  }

  /// The name of a file's group; a file of no cluster is its own.
  func group(of path: String) -> String {
    var top = path
    while let parent = parents[top] { top = parent }
    return top
  }
}

/// Why fixes cannot stay: what they did besides, seen by comparing the reports before and after.
struct FixConflict {
  /// Where it shows.
  let path: String
  let reason: String

  /// A finding, by what survives an edit.
  private struct Place {
    let message: String
    let range: Range<Int>

    /// Whether a later finding of the same rule and file is this one again, now that this one's
    /// place has moved.
    func isAgain(_ other: Place, movedTo range: Range<Int>) -> Bool {
      range.lowerBound < other.range.upperBound && other.range.lowerBound < range.upperBound
        || message == other.message && range.lowerBound <= other.range.upperBound
          && other.range.lowerBound <= range.upperBound
    }
  }

  private struct Key: Hashable {
    /// A rule's name, or nothing for a problem.
    var rule = ""
    let path: String
    var message = ""
  }

  /// Compares: `fixed` are the findings, of the report before, whose fixes are among `edits`.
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
      let range = edits.moved(place.range, path: key.path)
      if new[key]?.contains(where: { place.isAgain($0, movedTo: range) }) == true {
        conflicts.append(.init(path: key.path, reason: "the fix would not resolve the finding"))
      }
    }
    for finding in after.findings where finding.severity == .error {
      let (key, place) = place(finding, after)
      let isOld = old[key]?.contains { other in
        other.message == place.message
          || other.isAgain(place, movedTo: edits.moved(other.range, path: key.path))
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

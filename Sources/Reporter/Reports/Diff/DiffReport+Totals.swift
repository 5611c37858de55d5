internal import Syntax

extension DiffReport {
  /// `no regressions`, or `1 cluster got worse, 2 unchanged`.
  var summary: String {
    guard unreadable.isEmpty else {
      return "could not compare \(Words.few(unreadable)), because of an input problem"
    }

    let decidingPaths = Set(decidingChanges.map(\.path))
    let otherPaths = uncompared.filter { !decidingPaths.contains($0) }
    let files = otherPaths.isEmpty ? nil : "not compared: \(Words.truncated(otherPaths, after: 5))"
    let changes =
      if !openChanges.isEmpty {
        "\(Words.counted(openChanges.count, "change")) could not be compared"
      } else {
        decidingChanges.isEmpty
          ? nil as String?
          : "\(Words.counted(decidingChanges.count, "change")) accepted as harmless"
      }

    let hasTotals =
      openChanges.isEmpty
      ? entries.contains(where: \.isCounted) || files == nil && changes == nil
      : entries.contains(where: \.isWorse)
    return [hasTotals ? totals : nil, changes, files].compactMap(\.self).joined(separator: "; ")
  }

  private var totals: String {
    guard !entries.isEmpty else { return "nothing to compare" }
    let clusters = entries.filter { $0.isCluster && $0.isCounted }
    if !isWorse, !isSelfComparison {
      let unguardedCount = clusters.count { $0.blindSpot != nil }
      let verdict = entries.allSatisfy(\.isHarmless) ? "no regressions" : "all regressions accepted"
      return verdict
        + (unguardedCount == 0 ? "" : "; \(Words.counted(unguardedCount, "cluster")) not guarded")
    }
    let passing = clusters.filter { !$0.isWorse }
    let guarded = passing.filter { $0.blindSpot == nil }
    func count(_ failure: Failure) -> Int { clusters.count { $0.failure == failure } }
    let counts = [
      (count(.worseFigure), "got worse"), (count(.newFinding), "with a new finding"),
      (count(.unreplacedValue), "with an unreplaced value"),
      (guarded.count { !$0.isUnchanged }, "changed"),
      (guarded.count(where: \.isUnchanged), "unchanged"),
      (passing.count - guarded.count, "not guarded"),
    ]
    var parts = counts.filter { $0.0 > 0 }.enumerated().map { index, part in
      "\(index == 0 ? Words.counted(part.0, "cluster") : String(part.0)) \(part.1)"
    }
    if clusters.isEmpty, entries.contains(where: \.isCluster) {
      parts.append("no cluster to compare")
    }
    let others = entries.filter { !$0.isCluster || !$0.isCounted }.flatMap(\.newFindings).count
    if others > 0 { parts.append(Words.counted(others, "new finding") + " outside the clusters") }
    return parts.joined(separator: ", ")
  }
}

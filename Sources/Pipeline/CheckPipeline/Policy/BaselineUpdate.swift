internal import InputLoading
internal import OutputSupport
package import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// A baseline with the findings of one run, and with the earlier entries that the run did not check.
package struct BaselineUpdate {
  private typealias Entry = Baseline.Entry

  /// The new baseline. Earlier entries keep their order, owner, expiry date and reason.
  package private(set) var baseline = Baseline()
  /// The number of entries that stay because the run did not check them.
  package private(set) var keptCount = 0
  /// The entries of fixed findings and deleted files, each as `RULE in PATH`.
  package private(set) var removed: [String] = []

  /// `path` is the file of the `previous` baseline, which need not exist.
  package init(_ previous: Baseline, at path: String, report: CheckReport, reading: Reading) {
    let root = Repository.root
    var successors: [Entry: Entry] = [:]
    var added: [Entry] = []
    for (finding, match) in zip(report.findings, previous.matches(report)) {
      let file = report.files.file(finding.span.file)?.path ?? ""
      let entry = Entry(finding, fingerprint: match.print, path: root.relative(file) ?? file)
      if let old = match.entry { successors[old] = entry } else { added.append(entry) }
    }

    let unmatched = previous.entries.filter { successors[$0] == nil }
    let obsolete = Self.obsoleteEntries(among: unmatched, baselinePath: path, reading: reading)
    for old in previous.entries.uniqued {
      if let successor = successors[old] {
        baseline.entries.append(successor.withDetails(of: old))
      } else if !obsolete.contains(old) {
        baseline.entries.append(old)
        keptCount += 1
      } else if let index = added.firstIndex(where: old.hasSameRisk) {
        baseline.entries.append(added.remove(at: index).withDetails(of: old))
      } else {
        removed.append("\(old.rule) in \(old.path)")
      }
    }
    baseline.entries += added
  }

  /// Applies the new baseline to the report that it was made from. Returns a notice for each expired entry.
  package func apply(to report: inout CheckReport) -> [String] {
    baseline.apply(to: &report) { _ in false }
  }

  /// Returns the entries whose finding is gone. A finding may need several files, of which the run had
  /// only some, so the baseline's own directory is checked before an entry is given up.
  private static func obsoleteEntries(
    among unmatched: [Entry], baselinePath: String, reading: Reading
  ) -> Set<Entry> {
    let root = Repository.root
    let directory = PathName.directory(of: baselinePath) ?? "."
    let scope = BaselineScope(reading, settings: RuleSettings(reading.options, reading))

    // Outside a Git repository, paths are relative to the directory of the run that wrote them.
    func isFromAnotherDirectory(_ entry: Entry) -> Bool {
      System.kind(of: root.resolving(entry.path)) == nil
        && System.kind(of: "\(directory)/\(entry.path)") != nil
    }
    var candidates = Baseline()
    candidates.entries = unmatched.filter { scope.covers($0) && !isFromAnotherDirectory($0) }

    let paths = reading.options.paths.isEmpty ? ["."] : reading.options.paths
    let prefix = root.absolute(directory) + "/"
    let isScanned = paths.contains { prefix.hasPrefix(root.absolute($0) + "/") }
    let hasCandidate = candidates.entries.contains { root.resolving($0.path).hasPrefix(prefix) }
    guard hasCandidate, !isScanned else { return Set(candidates.entries) }

    var options = reading.options
    options.paths = [directory]
    options.collectors = Collectors()
    options.merges = false
    let report = Checking.report(of: Reading.read(options), options: options, detail: .findings)
    return Set(candidates.entries).subtracting(candidates.matches(report).compactMap(\.entry))
  }
}

extension Baseline.Entry {
  fileprivate init(_ finding: Finding, fingerprint: String, path: String) {
    self.init(
      rule: finding.rule, path: path, message: finding.message,
      fingerprint: fingerprint, cluster: finding.cluster,
      subject: finding.risk.names.isEmpty ? nil : finding.risk.subject)
  }

  /// Returns the entry with the fields that the user filled in for an earlier one.
  fileprivate func withDetails(of earlier: Self) -> Self {
    var entry = self
    entry.owner = earlier.owner
    entry.expires = earlier.expires
    entry.reason = earlier.reason
    return entry
  }

  /// Returns whether another entry is this one after its line was edited, or its file or cluster renamed.
  fileprivate func hasSameRisk(as other: Self) -> Bool {
    let isSameCluster = cluster != nil && cluster == other.cluster
    return rule == other.rule && subject == other.subject && (path == other.path || isSameCluster)
  }
}

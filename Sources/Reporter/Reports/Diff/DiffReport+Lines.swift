internal import ClusterModel
internal import Rules
internal import Syntax

/// The short form of a change that loses nothing.
extension DiffReport.Entry {
  /// Whether the entry has no regression and no new error or warning, whether accepted or not.
  package var isHarmless: Bool {
    !isWorse && suppressed.isEmpty && !facts.contains(where: \.isAccepted)
  }

  /// What a harmless change does to the cluster, or `nil` if it does not touch it.
  var line: String? {
    func rules(_ verb: String, _ findings: [DiffReport.LocatedFinding]) -> [String] {
      let names = findings.filter { $0.severity > .note }.map(\.rule).uniqued
      return names.isEmpty ? [] : ["\(verb) \(Words.few(names))"]
    }

    let changes: [String] =
      switch change {
      case .added: ["new cluster"] + [after?.title].compactMap(\.self)
      case .removed: ["cluster removed"]
      case .same, .changed: causes.isEmpty ? [] : [causes.joined(separator: ", ")]
      }
    let findings = change == .removed ? [] : rules("fixes", gone) + rules("reveals", revealed)
    let unseen = blindSpot?.uncompared ?? []
    let parts =
      changes + findings + (unseen.isEmpty ? [] : ["\(Words.truncated(unseen, after: 2)) changed"])
    if parts.isEmpty { return nil }
    return (parts + (blindSpot == nil ? [] : ["not guarded"])).joined(separator: "; ")
  }
}

extension DiffReport {
  /// Returns the entries that get a block, and those that get a line. With `isVerbose`, each gets a block.
  func layout(isVerbose: Bool) -> (blocks: [Entry], lines: [(entry: Entry, text: String)]) {
    if isVerbose || isSelfComparison { return (entries, []) }

    let harmless = entries.filter(\.isHarmless).compactMap { entry in entry.line.map { (entry, $0) }
    }
    return (entries.filter { !$0.isHarmless }, harmless)
  }
}

package import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

extension CheckReport {
  /// The report with findings that repeat across machines merged into the first, which names the
  /// others. Only for human-readable formats; tools need every location.
  package var mergingDuplicates: CheckReport { mergingDuplicates(of: clusters.map(\.cluster)) }

  /// The same for a report without summaries, which lacks the clusters that its findings are about.
  package func mergingDuplicates(of clusters: [Cluster]) -> CheckReport {
    guard findings.count > 1 else { return self }

    var owners: [FileID: Set<Int>] = [:]
    for (index, cluster) in clusters.enumerated() {
      for file in cluster.files { owners[file, default: []].insert(index) }
    }
    var groups: [DuplicateGroup] = []
    var indicesByKey: [DuplicateGroup.Key: [Int]] = [:]
    for finding in findingsOncePerFile {
      // Findings in a file that describes several clusters are not merged.
      let owner = owners[finding.span.file].flatMap { $0.count == 1 ? $0.first : nil }
      let keys = owner.map { DuplicateGroup.Key.all(of: finding, inCluster: $0, files) } ?? []
      let candidates = keys.lazy.flatMap { (indicesByKey[$0] ?? []).prefix(Self.maxCandidates) }
      let merged = candidates.first { groups[$0].merge(finding) }
      if merged == nil { groups.append(DuplicateGroup(finding)) }

      // The duplicates of a merged finding join the same group.
      let index = merged ?? groups.count - 1
      for key in keys where indicesByKey[key]?.last != index {
        indicesByKey[key, default: []].append(index)
      }
    }

    var report = self
    report.findings = groups.map(\.mergedFinding)
    return report
  }

  /// The findings, with only the first of those that several clusters have in a shared file.
  private var findingsOncePerFile: [Finding] {
    struct Key: Hashable {
      let span: Span
      let identity: FindingIdentity
      let extent: Int
      /// The settings by which a cluster misses a requirement.
      let causes: [Span]
      let componentTitle: String?
      let machine: String?
      let failsRun: Bool
    }

    var firstClusters: [Key: String?] = [:]
    return findings.filter { finding in
      let key = Key(
        span: finding.span, identity: finding.identity, extent: finding.risk.extent,
        causes: finding.category == .requirements
          ? finding.related.map(\.span) + finding.causes : [],
        componentTitle: finding.componentTitle, machine: finding.machine, failsRun: finding.failsRun
      )
      if let first = firstClusters[key] { return first == finding.cluster }
      firstClusters[key] = .some(finding.cluster)
      return true
    }
  }

  /// The most candidates compared per key. Bounds the work when many similar findings cannot merge.
  private static let maxCandidates = 16
}

/// A finding and its duplicates on other machines.
private struct DuplicateGroup {
  /// A value that duplicate findings share.
  enum Key: Hashable {
    /// One line configures several components or machines.
    case line(Span, FindingIdentity)
    /// Several machines have a fault about one item. Without an item, they have the same text at the fault and at
    /// each related location, apart from their names.
    case text([String], FindingIdentity, cluster: Int)
    /// Several flags of one component have the same mistake.
    case flags(rule: String, componentTitle: String, label: String, cluster: Int)

    static func all(of finding: Finding, inCluster cluster: Int, _ files: FileTexts) -> [Key] {
      let evidence = finding.groupMessage == nil ? finding.related.map(\.span) : []
      let texts = ([finding.span] + evidence).map {
        files.file($0.file)?.text($0) ?? ""
      }
      .filter { $0 != finding.machine }
      let keys: [Key] = [
        .text(finding.identity.item == nil ? texts : [], finding.identity, cluster: cluster),
        .line(finding.span, finding.identity.ofAnyComponent),
      ]
      guard finding.flag != nil, let title = finding.componentTitle, let label = finding.label
      else { return keys }
      return keys + [
        .flags(rule: finding.rule, componentTitle: title, label: label, cluster: cluster)
      ]
    }
  }

  private let first: Finding
  private var others: [Finding] = []
  private var otherNames: [String] = []
  private var helpTexts: [String]
  private var fixes: [Finding.FixEdits]

  init(_ finding: Finding) {
    first = finding
    fixes = finding.fixes
    helpTexts = finding.help.map { [$0] } ?? []
  }

  /// Merges a finding that has one of this group's keys. Returns `false` if it is not a duplicate, or if its
  /// fixes cannot be combined.
  mutating func merge(_ other: Finding) -> Bool {
    guard first.severity == other.severity, first.label == other.label,
      let name = ([first] + others.suffix(Self.maxCompared)).firstResult({
        Self.name(of: other, repeating: $0)
      }),
      let fixes = fixes(with: other)
    else { return false }

    self.fixes = fixes
    if let help = other.help, !helpTexts.contains(help) { helpTexts.append(help) }
    others.append(other)
    if !name.isEmpty, !otherNames.contains(name) { otherNames.append(name) }
    return true
  }

  /// The most merged findings that a new one is compared with, besides the first.
  private static let maxCompared = 4

  /// Returns the flag, component or machine on which `other` repeats a finding, or `nil` if it does not. The
  /// name is empty if only the file differs.
  private static func name(of other: Finding, repeating known: Finding) -> String? {
    if let flag = other.flag, flag != known.flag { return "--\(flag)" }

    let title = other.componentTitle == known.componentTitle ? nil : other.componentTitle
    let machine = other.machine == known.machine ? nil : other.machine
    if other.span == known.span { return title ?? machine }

    guard other.help == known.help else { return nil }
    return machine ?? title ?? (other.span.file == known.span.file ? nil : "")
  }

  private func fixes(with other: Finding) -> [Finding.FixEdits]? {
    guard fixes.count == other.fixes.count else { return nil }
    var merged: [Finding.FixEdits] = []
    for (fix, further) in zip(fixes, other.fixes) {
      let edits = (fix.edits + further.edits.filter { !fix.edits.contains($0) })
        .sorted { $0.span < $1.span }
      let isApart = zip(edits, edits.dropFirst()).allSatisfy {
        $0.span.file != $1.span.file || $0.span.end <= $1.span.start && $0.span != $1.span
      }
      guard fix.safety == further.safety, isApart || edits == fix.edits else { return nil }
      var whole = fix
      whole.edits = edits
      if !fix.title.hasSubstring(further.title) { whole.steps += further.steps }
      merged.append(whole)
    }
    return merged
  }

  /// The first finding, with the names and places of the others.
  var mergedFinding: Finding {
    guard !others.isEmpty else { return first }
    var mergedFinding = first
    if !otherNames.isEmpty {
      mergedFinding.message += " (also \(Words.few(otherNames)))"
    }
    mergedFinding.help = helpTexts.isEmpty ? nil : ImprovementWording.joined(helpTexts)
    mergedFinding.related += others.map(\.span).filter { $0 != first.span }.map {
      .init("also here", at: $0)
    }
    mergedFinding.mergedSpans = others.flatMap(\.occurrences)
    mergedFinding.fixes = fixes
    let planned = ([first] + others).filter { $0.plannedFix != nil }
    // A change of topology that follows an edit for the same fault would say that edit again.
    let edited = planned.filter { $0.plannedFix?.edits.isEmpty == false }
    let deciding = edited.isEmpty ? planned : edited
    let isOwnPlan = deciding.allSatisfy { $0.plannedFix == $0.fixes.first }
    let plans = deciding.compactMap(\.plannedFix)
    mergedFinding.plannedFix = plans.first.flatMap { plan in
      isOwnPlan ? fixes.first : .init(steps: plans.flatMap(\.steps).uniqued, safety: plan.safety)
    }
    return mergedFinding
  }
}

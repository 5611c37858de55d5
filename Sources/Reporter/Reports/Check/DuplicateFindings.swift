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
    // Report a finding in a file shared by several clusters only once, unless it fails only some.
    var told: [Span: Set<String>] = [:]
    let findings = findings.filter {
      told[$0.span, default: []].insert("\($0.rule) \($0.failsRun) \($0.message)").inserted
    }
    // Findings in a file that describes several clusters are not merged.
    var names: [FileID: MachineNameIndex?] = [:]
    let affected = Set(findings.map(\.span.file))
    for (index, cluster) in clusters.enumerated()
    where !affected.isDisjoint(with: cluster.files) {
      let own = MachineNameIndex(cluster, index)
      for file in cluster.files { names[file] = names[file] == nil ? own : .some(nil) }
    }
    var folded: [DuplicateGroup] = []
    var known: [DuplicateGroup.Key: [(place: Int, copy: DuplicateGroup)]] = [:]
    for finding in findings {
      let next = DuplicateGroup(finding, names[finding.span.file] ?? nil, files)
      let alike = next.keys.lazy.flatMap { (known[$0] ?? []).prefix(Self.maxCandidates) }
      let place = alike.first { folded[$0.place].mergeDuplicate(next, like: $0.copy) }?.place
      // Index merged findings too, so that their duplicates join the same group.
      for key in next.keys { known[key, default: []].append((place ?? folded.count, next)) }
      if place == nil { folded.append(next) }
    }
    var report = self
    report.findings = folded.map(\.mergedFinding)
    return report
  }

  /// The most candidates compared per key. Bounds the work when many similar findings cannot merge.
  private static let maxCandidates = 16
}

/// The names of a cluster's machines and load balancers, as they appear in messages.
private struct MachineNameIndex {
  let cluster: Int
  /// Maps each name or address to an ID for its machine or load balancer.
  private(set) var machineIDs: [String: Int] = [:]
  /// The etcd cluster titles that messages may start with.
  let titles: [String]

  init(_ cluster: Cluster, _ index: Int) {
    self.cluster = index
    titles = cluster.overrides.isEmpty ? [] : cluster.etcdClusters.map(\.title)
    for node in cluster.nodes { add(node.name, node.address?.value) }
    for balancer in cluster.balancers { add(balancer.name, balancer.address?.value) }
    for set in cluster.flagSets {
      if case .named(let machine) = set.machines { add(machine, nil) }
    }
  }

  private mutating func add(_ name: String, _ address: String?) {
    let machineID = machineIDs[name] ?? machineIDs.count
    for name in [name, address].compactMap(\.self)
    where machineIDs[name] == nil && name.contains(where: { !$0.isNumber }) {
      machineIDs[name] = machineID
    }
  }
}

/// A finding and its duplicates on other machines.
private struct DuplicateGroup {
  /// A value that duplicate findings share.
  struct Key: Hashable {
    let rule: String
    let cluster: Int
    /// The range, when matching components configured on the same line; otherwise `nil`.
    let place: Span?
    let text: String
  }

  private let first: Finding
  private let text: String
  /// The names in the message, in order, each with its ID in `machineIDs`.
  private var names: [(name: String, machineID: Int?)] = []
  private(set) var keys: [Key] = []
  private var others: [Finding] = []
  private var otherNames: [String] = []
  private var helpTexts: [String]
  private var fixes: [Finding.FixEdits]

  init(_ finding: Finding, _ known: MachineNameIndex?, _ files: FileTexts) {
    first = finding
    fixes = finding.fixes
    helpTexts = finding.help.map { [$0] } ?? []
    text = files.file(finding.span.file)?.text(finding.span) ?? ""
    guard let known else { return }
    var rest = finding.message[...]
    var pattern = ""
    if let componentTitle = finding.componentTitle, known.titles.contains(componentTitle) {
      names.append((componentTitle, nil))
      rest = rest.dropFirst(componentTitle.count)
    }
    while !rest.isEmpty {
      let word = rest.prefix { character in
        character.asciiValue.map { $0.isNamePart || $0.isOne(of: "-.") }
          ?? (character.isLetter || character.isNumber)
      }
      if let machineID = known.machineIDs[String(word)] {
        names.append((String(word), machineID))
        pattern += "\0"
      } else {
        pattern += word
      }
      rest = rest[word.endIndex...]
      if let sign = rest.popFirst() { pattern.append(sign) }
    }
    keys = [Key(rule: finding.rule, cluster: known.cluster, place: nil, text: pattern)]
    guard let componentTitle = finding.componentTitle else { return }
    let said = String(finding.message.dropFirst(componentTitle.count))
    keys.append(Key(rule: finding.rule, cluster: known.cluster, place: finding.span, text: said))
    guard finding.flag != nil, let label = finding.label else { return }
    keys.append(
      Key(
        rule: finding.rule, cluster: known.cluster, place: nil, text: "\(componentTitle): \(label)")
    )
  }

  /// Merges a duplicate into this finding. Returns `false` if `other` is not a duplicate or its
  /// fixes cannot be combined.
  mutating func mergeDuplicate(_ other: DuplicateGroup, like known: DuplicateGroup) -> Bool {
    guard first.severity == other.first.severity, let name = known.difference(from: other),
      let fixes = fixes(with: other)
    else { return false }
    self.fixes = fixes
    if let help = other.first.help, !helpTexts.contains(help) { helpTexts.append(help) }
    others.append(other.first)
    if !name.isEmpty, !otherNames.contains(name) { otherNames.append(name) }
    return true
  }

  /// Returns the subject of `other` if that is the only difference, or `nil` if more differs.
  private func difference(from other: DuplicateGroup) -> String? {
    let isSameMistake = keys.dropFirst().contains { other.keys.contains($0) }
    if first.span == other.first.span, isSameMistake { return other.first.componentTitle }
    if let flag = other.first.flag, flag != first.flag { return isSameMistake ? "--\(flag)" : nil }
    guard first.help == other.first.help else { return nil }
    let pairs = Array(zip(names, other.names))
    guard let place = pairs.firstIndex(where: { $0.name != $1.name }) else {
      return text == other.text && first.span.file != other.first.span.file ? "" : nil
    }
    // Only the subject may differ. If any other name does, the fault is a different one.
    let (own, its) = pairs[place]
    let isAlike = pairs.allSatisfy {
      $0.name == $1.name || $0.machineID == own.machineID && $1.machineID == its.machineID
    }
    return place == 0 && isAlike ? its.name : nil
  }

  private func fixes(with other: DuplicateGroup) -> [Finding.FixEdits]? {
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

package import ClusterModel
package import FormatSupport
package import Syntax

/// The result of reading one description: its facts, its problems and the text that was not
/// understood.
package struct DescriptionReading {
  package let cluster: DescribedCluster
  package let part: ClusterFragment
  /// The problems that leave the cluster in doubt, so that any summary could be wrong.
  package let doubts: [InputProblem]
  /// The problems in the sections of a spec, and with limits.
  let otherProblems: [InputProblem]
  /// The unread parts, of which an unknown section is one.
  let unread: [UnreadPart]
  private let known: UnreadPart.KnownFacts
  /// The entries that are invalid in a spec, and that the description has not read either.
  private let rejected: [RejectedEntry]
  /// Whether the description has a key for its nodes or for etcd, even with an unreadable value.
  package let hasNodes: Bool
  let hasEtcd: Bool

  /// Only this many unread keys are compared with the vocabulary, which is slow.
  static let maxExamined = 500
  /// The most values of one key that are examined.
  private static let maxExaminedValues = 9

  package init(_ description: Description, in input: FormatInput) {
    let facts = FactReader(input, isRunnable: false)
    let cluster = DescribedCluster(description)
    self.cluster = cluster
    var part = cluster.fragment(facts)

    // Find the text that no fact came from. A fully valid spec has no `entries` to check.
    let remainder = Remainder(
      of: description.entries, used: description.entries.isEmpty ? [] : cluster.usedText(of: part),
      machines: cluster.lists.values.flatMap(\.machines))
    let isStacked = description.topologies.first?.value == .stacked
    unread = remainder.parts.filter { !$0.isEmpty && !(isStacked && $0.isBlankEndpointList) }
    known = UnreadPart.KnownFacts(cluster, part: part)
    let leaves = unread.prefix(Self.maxExamined).flatMap(\.leaves).prefix(Self.maxExamined)
    part.addUnknownTimings(for: Array(leaves), given: known)
    self.part = part

    rejected = description.spec.rejected.filter {
      !$0.entry.value.scalarSpans.contains(where: remainder.isUsed)
        && !remainder.isUsed($0.entry.key.span)
    }

    let contradictions = description.isPlainSpec ? [] : cluster.problems
    // After a contradiction, the losing statement is unread too, and needs no second report.
    let unreadable =
      contradictions.isEmpty ? remainder.parts.compactMap { $0.problem(in: cluster) } : []
    let typos = description.entries.filter { !HarmlessKeys.contains($0) }
      .flatMap { [$0] + UnreadPart.entries(below: $0.value) }.compactMap(UnreadPart.missingSpace)
    // A missing space after a colon may be the cause of the other problems, so it is reported alone.
    doubts = typos.isEmpty ? contradictions + unreadable.map(\.problem) : typos
    otherProblems = facts.problems + FlagListLimit.problems(in: [part])

    hasNodes = description.statesNodes || unreadable.contains { $0.role == .nodes }
    hasEtcd = description.statesEtcd || unreadable.contains { $0.role == .members }
  }

  /// The marks for everything that was not read. If the spec's reader has rejected an entry, its mark
  /// usually replaces those of the values inside that entry.
  package var marks: [TextMark] {
    var marks = leafMarks
    var reportedPaths: Set<[String]> = []
    for entry in rejected.prefix(Self.maxExamined) {
      if Self.isExplained(entry, by: marks) { continue }
      marks.removeAll { entry.covers($0.span) }

      // One mark stands for all items of a list, except that each requirement has its own.
      let isFirstAtPath = reportedPaths.insert(entry.path).inserted
      if isFirstAtPath || entry.isRequirement { marks.append(entry.mark) }
    }
    return rejected.isEmpty ? marks : marks.sorted { $0.span < $1.span }
  }

  /// Returns whether a rejected entry about machines or requirements already has a warning inside it.
  private static func isExplained(_ rejected: RejectedEntry, by marks: [TextMark]) -> Bool {
    // Only the spec's reader can list the valid values of a key such as `etcdEndpoints`.
    if SpecKeys.exclusiveNames.contains(rejected.entry.key.text) { return false }

    let isAboutMachines = ClusterSpecReader.machineKeys.contains(rejected.path[0])
    guard isAboutMachines || rejected.path == ["requirements"] else { return false }
    // `.unreadKey(nil)` is a mark without a concern, which produces no warning.
    return marks.contains { rejected.covers($0.span) && $0.kind != .unreadKey(nil) }
  }

  /// Whether the file is in the spec's notation. In free-form keys, a requirement outside a section of
  /// requirements is only a guess.
  private var usesSpecNotation: Bool {
    cluster.description.isPlainSpec || cluster.description.spec.statesNodes
  }

  /// The marks for the unread values, one for each key. A mark with a concern becomes a warning.
  private var leafMarks: [TextMark] {
    var marks: [TextMark] = []
    var hintsBySection: [[String]: [TextMark.Hint?]] = [:]
    for (index, (name, leaves)) in leavesByName.enumerated() {
      let values = leaves.map { $0.value.tree.file.text($0.value.valueSpan) }
      var leaf = leaves[0]
      var concern: TextMark.Concern?
      if index == Self.maxExamined {
        // The first key that is not examined stands for the rest, any of which could matter.
        concern = TextMark.Concern(hint: nil, isAboutMachines: true)
      } else if index < Self.maxExamined,
        let first = Self.firstConcern(among: leaves, values: values, given: known)
      {
        leaf = first.leaf
        concern = first.concern
      }

      // A section gets each hint once, except that every number and every requirement is reported.
      let section = leaf.context.path
      let sharesWarning =
        !section.isEmpty && section.last != "requirements" && leaf.value.number == nil
      if sharesWarning, let hint = concern.map(\.hint) {
        if hintsBySection[section, default: []].contains(hint) { concern = nil }
        hintsBySection[section, default: []].append(hint)
      }

      concern?.value = values.joined(separator: ", ")
      marks.append(mark(for: leaf, named: name, concern: concern))
    }
    return marks + unknownColumnMarks
  }

  /// The unread values, grouped by the path of their key, in the order of the file.
  private var leavesByName: [(key: String, value: [UnreadPart])] {
    let leaves =
      unread.prefix(Self.maxExamined).flatMap(\.leaves) + unread.dropFirst(Self.maxExamined)
    let groups = Dictionary(grouping: leaves.filter { !$0.isEmpty }, by: \.name)
    return groups.sorted { ($0.value[0].span, $0.key) < ($1.value[0].span, $1.key) }
  }

  /// Returns the first of a key's values that could change the verdict. `values` has the text of each.
  private static func firstConcern(
    among leaves: [UnreadPart], values: [String], given known: UnreadPart.KnownFacts
  ) -> (leaf: UnreadPart, concern: TextMark.Concern)? {
    let isValueRepeated = Set(values).count < values.count
    for leaf in leaves.prefix(maxExaminedValues) {
      if let concern = leaf.concern(given: known, isValueRepeated: isValueRepeated) {
        return (leaf, concern)
      }
    }
    return nil
  }

  private func mark(for leaf: UnreadPart, named name: String, concern: TextMark.Concern?)
    -> TextMark
  {
    var concern = concern
    if !usesSpecNotation, !leaf.isInRequirementsSection { concern?.isRequirement = false }

    var mark = TextMark(
      kind: .unreadKey(concern), span: leaf.span, text: name, isInUnitOrManifest: false)
    mark.isIncidental = concern == nil && !leaf.mentionsFaultTolerance
    return mark
  }

  /// The marks for the columns of a server list whose headings are neither known nor harmless.
  private var unknownColumnMarks: [TextMark] {
    let columns = cluster.description.unusedColumns.filter {
      !HarmlessKeys.contains($0) && ServerColumn(heading: $0.key.text) == nil
        && !KeyTerms.isKnown($0.key.text)
    }
    return columns.compactMap(\.key.located).map(TextMark.init(unread:))
  }
}

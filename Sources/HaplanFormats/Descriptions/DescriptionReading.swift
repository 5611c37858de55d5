package import ClusterModel
package import FormatSupport
package import Syntax

/// One description with its fragment and its remainder.
package struct DescriptionReading {
  package let cluster: DescribedCluster
  package let part: ClusterFragment
  /// The problems that leave the cluster in doubt, so that any summary could be wrong.
  package let doubts: [InputProblem]
  /// The problems in the sections of a spec, and with limits.
  let otherProblems: [InputProblem]
  /// The unread parts, of which an unknown section is one.
  let unread: [UnreadPart]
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
    part = cluster.fragment(facts)
    let remainder = Remainder(
      of: description.entries, used: description.entries.isEmpty ? [] : cluster.usedText(of: part),
      machines: cluster.lists.values.flatMap(\.machines))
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
    doubts = typos.isEmpty ? contradictions + unreadable.map(\.problem) : typos
    otherProblems = facts.problems + FlagListLimit.problems(in: [part])
    unread = remainder.parts.filter { !$0.isEmpty }
    hasNodes = description.statesNodes || unreadable.contains { $0.role == .nodes }
    hasEtcd = description.statesEtcd || unreadable.contains { $0.role == .members }
  }

  /// The marks for everything that was not read.
  package var marks: [TextMark] {
    var marks = leafMarks
    // One mark stands for all items of a list, except that each requirement has its own.
    var reported: Set<[String]> = []
    for entry in rejected.prefix(Self.maxExamined) {
      let own = marks.filter { entry.covers($0.span) }
      // Only the spec knows the values of a key such as `etcdEndpoints`.
      let isExplained =
        !SpecKeys.exclusiveNames.contains(entry.entry.key.text)
        && own.contains { $0.kind != .unreadKey(nil) }
      let isAboutMachines = ClusterSpecReader.machineKeys.contains(entry.path[0])
      if isExplained, isAboutMachines || entry.path == ["requirements"] { continue }

      marks.removeAll { entry.covers($0.span) }
      if reported.insert(entry.path).inserted || entry.isRequirement { marks.append(entry.mark) }
    }
    return rejected.isEmpty ? marks : marks.sorted { $0.span < $1.span }
  }

  /// Whether the file is in the spec's notation. In free-form keys, a requirement outside a section of
  /// requirements is only a guess.
  private var usesSpecNotation: Bool {
    cluster.description.isPlainSpec || cluster.description.spec.statesNodes
  }

  /// The marks for the unread leaves, one for each key.
  private var leafMarks: [TextMark] {
    let known = UnreadPart.KnownFacts(cluster, requirements: part.stated.requirements)
    let leaves =
      unread.prefix(Self.maxExamined).flatMap(\.leaves) + unread.dropFirst(Self.maxExamined)
    let groups = Dictionary(grouping: leaves.filter { !$0.isEmpty }, by: \.name).sorted {
      ($0.value[0].span, $0.key) < ($1.value[0].span, $1.key)
    }
    let unused = cluster.description.unusedColumns.filter {
      !HarmlessKeys.contains($0) && ServerColumn(heading: $0.key.text) == nil
        && KeyTerms($0.key.text) == nil
    }
    // One warning covers the leaves of a section that need the same form.
    var reported: [[String]: [TextMark.Hint?]] = [:]
    return groups.enumerated().map { index, group in
      var leaf = group.value[0]
      let values = group.value.map { $0.value.tree.file.text($0.value.valueSpan) }
      // The first key that is not examined stands for the rest, any of which could matter.
      var concern =
        index == Self.maxExamined ? TextMark.Concern(hint: nil, isAboutMachines: true) : nil
      for other in group.value.prefix(Self.maxExaminedValues)
      where index < Self.maxExamined && concern == nil {
        concern = other.concern(given: known, isValueRepeated: Set(values).count < values.count)
        if concern != nil { leaf = other }
      }
      let isStatedRequirement = leaf.context.path.last == "requirements"
      if let hint = concern.map(\.hint), !leaf.context.path.isEmpty, leaf.value.number == nil,
        !isStatedRequirement
      {
        if reported[leaf.context.path, default: []].contains(hint) { concern = nil }
        reported[leaf.context.path, default: []].append(hint)
      }
      if !usesSpecNotation, !leaf.isInRequirementsSection { concern?.isRequirement = false }
      concern?.value = values.joined(separator: ", ")
      var mark = TextMark(
        kind: .unreadKey(concern), span: leaf.span, text: group.key, isInUnitOrManifest: false)
      mark.isIncidental = concern == nil && !leaf.mentionsFaultTolerance
      return mark
    } + unused.compactMap(\.key.located).map(TextMark.init(unread:))
  }
}

internal import ClusterModel
internal import Syntax

/// One description with its fragment and its remainder.
struct DescriptionReading {
  let cluster: DescribedCluster
  let part: ClusterFragment
  /// The problems that leave the cluster in doubt, so that any summary could be wrong.
  let doubts: [InputProblem]
  /// The problems in the sections of a spec, and with limits.
  let otherProblems: [InputProblem]
  /// The unread parts, one for each key.
  let unread: [UnreadPart]
  /// Whether the description has a key for its nodes or for etcd, even with an unreadable value.
  let hasNodes: Bool
  let hasEtcd: Bool

  /// Only this many unread keys are compared with the vocabulary, which is slow.
  private static let maxExamined = 500

  init(_ description: Description, in input: FormatInput) {
    let facts = FactReader(input, isRunnable: false)
    let cluster = DescribedCluster(description)
    self.cluster = cluster
    part = cluster.fragment(facts)
    let remainder = Remainder(
      of: description.entries, used: cluster.usedText(of: part),
      machines: cluster.lists.values.flatMap(\.machines))
    // After a contradiction, the losing statement is unread too, and needs no second report.
    let unreadable =
      cluster.problems.isEmpty ? remainder.parts.compactMap { $0.problem(in: cluster) } : []
    doubts = cluster.problems + unreadable.map(\.problem)
    otherProblems = facts.problems + FlagListLimit.problems(in: [part])
    unread = remainder.parts.filter { !$0.isEmpty }.uniqued(by: \.name)
    hasNodes = description.statesNodes || unreadable.contains { $0.role == .nodes }
    hasEtcd = description.statesEtcd || unreadable.contains { $0.role == .members }
  }

  /// The marks for the unread keys.
  var marks: [TextMark] {
    let names = Set(cluster.lists.values.flatMap(\.machines).flatMap(\.hostKeys))
    return unread.enumerated().map { index, part in
      // The first key that is not examined stands for the rest, any of which could matter.
      let concern =
        index < Self.maxExamined
        ? part.concern(machineNames: names)
        : index == Self.maxExamined
          ? .init(hint: .form("x-other: {...}"), isAboutMachines: true) : nil
      return TextMark(
        kind: .unreadKey(concern), span: part.span, text: part.name, isInUnitOrManifest: false)
    }
  }
}

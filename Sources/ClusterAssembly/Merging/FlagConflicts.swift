internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// The flags that list members. Dedicated rules compare them by meaning rather than by text.
  private static let memberListFlags: Set<String> = ["etcd-servers", "initial-cluster"]

  /// Records a conflict for each flag that a spec and a machine's own file set differently. The
  /// file wins.
  mutating func noteFlagConflicts() {
    describeJoinDifferences()
    let described = documents.filter { $0.part.isWhole && $0.part.format == .haplan }
      .flatMap(\.part.flagSets)
    guard !described.isEmpty else { return }
    for document in documents where !document.part.declaresIntendedState {
      guard let machine = node(of: document) else { continue }
      for set in document.part.flagSets {
        recordFlagConflicts(
          of: set, on: machine, with: described.filter { $0.component == set.component })
      }
    }
  }

  private mutating func recordFlagConflicts(
    of set: FlagSet, on machine: String, with described: [FlagSet]
  ) {
    // The spec's per-machine flags override its cluster-wide ones.
    let own = described.filter { $0.machines == .named(machine) }
    let layers = own + described.filter { $0.machines == .all }
    if layers.isEmpty { return }
    var seen: Set<String> = []
    for name in set.flags.map(\.name) where seen.insert(name).inserted {
      guard !Self.memberListFlags.contains(name), let actual = set.flag(name),
        let told = layers.lazy.compactMap({ $0.flag(name) }).first,
        let value = actual.text, let other = told.text, !Self.areEquivalent(value, other)
      else { continue }
      conflicts.append(
        Conflict(
          fact: "--\(name) of \(set.component.program) on \(machine)",
          first: Located(value, actual.valueSpan), second: Located(other, told.valueSpan),
          changesCount: false))
    }
  }

  /// Returns whether two flag values are equivalent as lists, integers, Booleans or durations.
  private static func areEquivalent(_ left: String, _ right: String) -> Bool {
    func words(_ text: String) -> [String] {
      text.split(separator: ",").map { $0.filter { $0 != " " } }.sorted()
    }
    if words(left) == words(right) { return true }
    if let left = GoInt.parse(left), let right = GoInt.parse(right) { return left == right }
    if let left = GoBool.parse(left), let right = GoBool.parse(right) { return left == right }
    guard let left = try? GoDuration.parse(left).get(),
      let right = try? GoDuration.parse(right).get()
    else { return false }
    return left == right
  }
}

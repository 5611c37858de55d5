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
      for set in Self.withoutOverriddenDefaults(document.part.flagSets) {
        recordFlagConflicts(
          of: set, on: machine, with: described.filter { $0.component == set.component })
      }
    }
  }

  /// Returns a file's flag sets without the installer's defaults that the file itself overrides.
  private static func withoutOverriddenDefaults(_ sets: [FlagSet]) -> [FlagSet] {
    sets.map { set in
      guard set.style == .derived else { return set }
      let written = sets.filter { $0.component == set.component && $0.style != .derived }
      return set.keepingFlags { flag in written.allSatisfy { $0.flag(flag.name) == nil } }
    }
  }

  private mutating func recordFlagConflicts(
    of set: FlagSet, on machine: String, with described: [FlagSet]
  ) {
    // The spec's per-machine flags override its cluster-wide ones.
    let own = described.filter { $0.machines == .named(machine) }
    let layers = own + described.filter { $0.machines == .all }
    if layers.isEmpty { return }
    for name in set.flags.map(\.name).uniqued {
      guard !Self.memberListFlags.contains(name), let actual = set.flag(name),
        let told = layers.firstResult({ $0.flag(name) }),
        let value = actual.text, let other = told.text, !Self.areEquivalent(value, other)
      else { continue }
      conflicts.append(
        Conflict(
          fact: "--\(name) of \(set.component.program) on \(machine)",
          first: Located(value, actual.valueSpan), second: Located(other, told.valueSpan),
          changesCount: false))
    }
  }

  /// Merges the flags of each running component with those in its machine's own files.
  ///
  /// If they agree, the files stand for both, since they can be edited and lead to further files.
  /// Otherwise the process outranks them, and each difference takes effect at its next restart.
  mutating func reconcileRunningFlags() {
    guard flagSets.contains(where: \.isRunning) else { return }
    var (settled, outranking): (Set<Int>, [Int]) = ([], [])
    let running = flagSets.indices.filter {
      flagSets[$0].isRunning && flagSets[$0].machines != .all
    }
    for index in running {
      let process = flagSets[index]
      let files = flagSets.indices.filter {
        !running.contains($0) && flagSets[$0].component == process.component
          && flagSets[$0].machines == process.machines
      }
      guard
        let start = files.last(where: { flagSets[$0].format.has(.startsProcess) })
          ?? files.last(where: { flagSets[$0].format == .etcdConfig })
      else { continue }
      // etcd ignores its other flags if it has a config file, which then replaces this one.
      let flags = process.flags.filter { $0.name != "config-file" }
      let pairs = flags.compactMap { flag in
        files.reversed().firstResult { [flagSets] in flagSets[$0].flag(flag.name) }.map {
          (flag, $0)
        }
      }
      let changes = pairs.compactMap { own, saved -> Conflict? in
        guard process.flag(own.name)?.valueSpan == own.valueSpan, let value = own.text,
          let other = saved.text, !other.hasSubstring("MASKED"), !Self.areEquivalent(value, other)
        else { return nil }
        var conflict = Conflict(
          fact: "--\(own.name) of \(process.component.program) on \(process.machines.name ?? "")",
          first: Located(value, own.valueSpan), second: Located(other, saved.valueSpan),
          changesCount: false)
        conflict.awaitsRestart = true
        return conflict
      }
      conflicts += changes
      guard changes.isEmpty, pairs.count == flags.count else {
        outranking.append(index)
        continue
      }
      settled.insert(index)
      missingFacts.removeAll { $0.span == process.anchor }
      if flagSets[start].flags.count == flags.count {
        flagSets[start] = flagSets[start].running.of(
          version: flagSets[start].version ?? process.version)
      }
    }
    let kept = flagSets.indices.filter { !settled.contains($0) && !outranking.contains($0) }
    flagSets = (kept + outranking).map { flagSets[$0] }
  }

  /// Returns whether two flag values are equivalent as lists, integers, Booleans or durations.
  private static func areEquivalent(_ left: String, _ right: String) -> Bool {
    func words(_ text: String) -> [String] {
      text.split(separator: ",").map { $0.filter { $0 != " " } }.sorted()
    }
    if words(left) == words(right) { return true }
    if let left = GoInt.parse(left), let right = GoInt.parse(right) { return left == right }
    if let left = GoBool.parse(left), let right = GoBool.parse(right) { return left == right }
    guard let left = GoDuration.parse(left), let right = GoDuration.parse(right)
    else { return false }
    return left == right
  }
}

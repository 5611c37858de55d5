import ClusterModel
import Syntax

struct FlagUnknown: Rule {
  private static let mayStillStartGrade = Grade.warning.only(
    "if etcd ignores the setting, or a custom build may have the flag")

  static let about = RuleMetadata(
    name: "flag-unknown", category: .input, grades: [.refused, mayStillStartGrade],
    summary: "A flag does not exist in any known version of the component.",
    rationale: """
      Control-plane components exit at startup on an unknown flag. A single typo in a shared \
      template takes the component down on every node.
      """,
    remedy: "Check the flag's spelling against the component's `--help`.",
    sources: [
      "spf13/pflag flag.go: unknown flag", "etcd server/etcdmain/config.go",
      "kubernetes cmd/*/app/options, 1.24 to 1.37; etcd server/embed, 3.4 to 3.7",
    ],
    usesReleaseTables: true,
    stopsComponent: true,
    fixRisk:
      "it can activate a setting that had no effect, or change a flag that your release accepts",
    examples: [
      .bad(
        ExampleText.controllerManager("⟦leader-elect-lease-duraton⟧: 30s"),
        becomes: "leader-elect-lease-duration"),
      .bad(
        ExampleText.unit("/usr/local/bin/etcd", "--name=e1", "⟦--hartbeat-interval⟧=200"),
        file: "etcd.service", becomes: "--heartbeat-interval"),
      .bad(
        "#!/bin/sh\nk3s server --⟦cluser-init⟧ --tls-san=10.0.0.9\n", file: "up.sh",
        becomes: "cluster-init"),
      .good(ExampleText.controllerManager("leader-elect-lease-duration: 30s", "v: 2")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    violationsOfAllPrograms(in: view).map { found in
      var violation = found
      violation.isUnknownName = true
      return violation
    }
  }

  private func violationsOfAllPrograms(in view: ClusterView) -> [Violation] {
    let commands = view.marks.compactMap { mark -> Violation? in
      guard case .misspelledFlag(let program, let meant) = mark.kind else { return nil }
      var violation = Violation(
        "unknown flag --\(mark.text), so it will not start", of: program, at: mark.span)
      violation.help = "did you mean --\(meant)?"
      violation.setFix("rename to --\(meant)", safety: .safe, [.replaceText(mark.span, meant)])
      return violation
    }
    let kubeletViolations = view.kubeletViolations { name, _, _ in
      let table = FlagTable.kubelet.entries
      guard table[name[...]] == nil,
        let guess = Spelling.meant(by: name, among: table.keys)
      else { return nil }
      return ("kubelet: unknown flag --\(name)", "did you mean --\(guess)?")
    }
    return commands.map(markingTypo) + unknownFlags(in: view) + ignoredVariables(in: view)
      + kubeletViolations.map(markingTypo)
  }

  private func markingTypo(_ found: Violation) -> Violation {
    var violation = found
    violation.isTypo = true
    return violation
  }

  /// Returns whether a flag is almost one of its component's, or exactly one of another component's.
  private func isTypo(_ stated: StatedFlag) -> Bool {
    let tables = Component.allCases.map { FlagTable.of($0) } + [FlagTable.kubelet]
    let isMisplaced = tables.contains { $0.entries[stated.name[...]] != nil }
    return isMisplaced
      || Typo.isLikely(stated.name, among: FlagTable.of(stated.component).entries.keys)
  }

  /// Finds misspelled variables, which etcd ignores with a warning (pkg/flags `verifyEnv`).
  private func ignoredVariables(in view: ClusterView) -> [Violation] {
    let sets = view.cluster.flagSets.filter {
      $0.component == .etcd && ($0.style == .environment || $0.style == .variableList)
    }
    guard !sets.isEmpty else { return [] }
    let table = FlagTable.of(.etcd).entries
    let unknown = sets.flatMap(\.flags).filter { table[$0.name[...]] == nil }
    guard !unknown.isEmpty else { return [] }
    let known = table.keys.map(String.init).sorted()
    return unknown.compactMap { flag in
      // A short name may differ by only one edit, or ETCD_PORT would be a misspelling of ETCD_CORS.
      let nearest = Spelling.nearest(to: flag.name, among: known, most: 2)
      guard let guess = nearest ?? longerKnownName(flag.name, known),
        !sets.contains(where: { $0.flag(guess) != nil }),
        !isExpanded(Self.variable(of: flag.name), in: view)
      else { return nil }
      return ignoredSettingViolation(flag, meaning: Self.variable(of: guess))
    }
  }

  private static func variable(of flag: String) -> String {
    "ETCD_" + flag.uppercased().replacing("-", with: "_")
  }

  /// Returns whether a file of the cluster expands a variable, which is then the user's own.
  private func isExpanded(_ variable: String, in view: ClusterView) -> Bool {
    let references = ["$", "${", "$("].map { $0 + variable }
    return view.cluster.files.compactMap(view.file).contains { file in
      let bytes = file.withoutComments.bytes[...]
      return references.flatMap { bytes.rangesOfSubstring($0) }.contains { range in
        bytes[range.upperBound...].first?.isNamePart != true
      }
    }
  }

  /// Returns the only known name that contains all words of `name`, such as `initial-cluster-state`
  /// for `initial-state`.
  private func longerKnownName(_ name: String, _ known: [String]) -> String? {
    let words = name.split(separator: "-")
    let found = known.filter { Set($0.split(separator: "-")).isSuperset(of: words) }
    return words.count > 1 && found.count == 1 ? found.first : nil
  }

  private func ignoredSettingViolation(_ flag: Flag, meaning name: String) -> Violation {
    var violation = Violation("etcd ignores this unknown setting", at: flag.nameSpan)
    violation.grade = Self.mayStillStartGrade
    violation.help = "did you mean \(name)?"
    violation.setFix(
      "rename to \(name)", safety: .unsafe, [.replaceText(flag.nameSpan, name)])
    return violation
  }

  /// Returns changes that move a flag to the component that accepts it, because deleting it would
  /// lose the setting. The result is empty if that component has no flags in the file, and `nil` if
  /// the file configures only one component.
  private static func relocationChanges(of stated: StatedFlag, _ cluster: Cluster) -> [Change]? {
    let sets = cluster.flagSets
    var relocationChanges: [Change] = []
    for (flag, place) in stated.places {
      let others = sets.indices.filter { other in
        sets[other].component != stated.component && sets[other].isGivenAsFlags
          && sets[other].style != .derived && sets[other].anchor.file == sets[place].anchor.file
      }
      // A k3s config has one list per component, and the key of this list may have been lost.
      if others.isEmpty { return sets[place].format == .k3s ? [] : nil }
      let owner = others.first { other in
        sets[other].machines == sets[place].machines
          && FlagTable.of(sets[other].component).entries[stated.name[...]] != nil
      }
      guard let owner, let text = flag.text else { return [] }
      relocationChanges.append(.removeFlag(flagSet: place, name: stated.name))
      if sets[owner].flag(stated.name) == nil {
        relocationChanges.append(.setFlag(flagSet: owner, name: stated.name, value: text))
      }
    }
    return relocationChanges
  }

  /// Describes the releases for which the flag table is complete.
  private static func coveredReleases(of component: Component) -> String {
    let newest = FlagTable.newest(of: component)
    return component == .etcd
      ? "\(newest) or earlier" : "\(FlagTable.oldestCompleteRelease) to \(newest)"
  }

  private func unknownFlags(in view: ClusterView) -> [Violation] {
    view.statedFlags.filter { FlagTable.of($0.component).entries[$0.name[...]] == nil }
      .compactMap { violation($0, in: view) }
  }

  private func violation(_ stated: StatedFlag, in view: ClusterView) -> Violation? {
    let timing = stated.component.electsLeader ? LeaderElection.Timing(spelled: stated.name) : nil
    let guess =
      timing?.flag
      ?? Spelling.meant(by: stated.name, among: FlagTable.of(stated.component).entries.keys)
    if view.isSkipped(stated) {
      return guess.map { ignoredSettingViolation(stated.first, meaning: $0) }
    }
    var violation = Violation(
      guess == nil
        ? "flag --\(stated.name) does not exist in \(Self.coveredReleases(of: stated.component)), "
          + "so those versions will not start"
        : "unknown flag --\(stated.name), so it will not start",
      of: stated.component.program, at: stated.first.nameSpan)
    violation.related = stated.related
    violation.isTypo = isTypo(stated)
    guard let guess else {
      let others =
        Component.allCases.filter {
          $0 != stated.component && FlagTable.of($0).entries[stated.name[...]] != nil
        }.map(\.program)
        + (FlagTable.kubelet.entries[stated.name[...]] == nil ? [] : ["kubelet"])
      let isCertain =
        stated.component != .etcd
        && stated.release.map { $0 >= FlagTable.oldestCompleteRelease } ?? false
      let invocations = view.invocations(with: stated)
      if others.isEmpty, !isCertain {
        // A running process evidently accepts the flag.
        if !invocations.isEmpty, invocations.allSatisfy(\.isRunning) { return nil }
        violation.grade = Self.mayStillStartGrade
      } else {
        violation.failingInvocations = invocations
      }
      let owners = others.joined(separator: " and ")
      // Several flags of another component have one cause: a lost heading or a copied block.
      violation.cause = others.first.map { "\($0) \(stated.places[0].flagSet)" }
      if !others.isEmpty, let relocationChanges = Self.relocationChanges(of: stated, view.cluster) {
        violation.help =
          relocationChanges.isEmpty
          ? "move the flag to `\(others[0])-arg:`; it belongs to \(owners)"
          : "move the flag to \(owners), where it belongs"
        if !relocationChanges.isEmpty {
          violation.setFix(
            "move the flag to \(owners)", safety: stated.tableBasedFixSafety, relocationChanges)
        }
      } else if !others.isEmpty {
        // A misread command looks just like this, so no fix deletes the flag.
        violation.help = "move the flag to \(owners), where it belongs, or remove it"
      }
      return violation
    }
    violation.failingInvocations = view.invocations(with: stated)
    violation.help = "did you mean --\(guess)?"
    violation.fix = view.renaming(stated, to: guess, safety: stated.tableBasedFixSafety)
    return violation
  }
}

extension ClusterView {
  /// Returns a fix that renames every occurrence of a flag, or `nil` if the new flag is already set
  /// or the name does not appear verbatim in the source.
  func renaming(_ stated: StatedFlag, to name: String, safety: Fix.Safety = .safe) -> Fix? {
    var changes: [Change] = []
    for (flag, index) in stated.places {
      guard cluster.flagSets[index].flag(name) == nil, let file = file(flag.nameSpan.file) else {
        return nil
      }
      let written = file.text(flag.nameSpan)
      guard written.replacing("_", with: "-").hasSuffix(flag.name) else { return nil }
      changes.append(.replaceText(flag.nameSpan, written.dropLast(flag.name.count) + name))
    }
    return Fix("rename to --\(name)", safety: safety, changes)
  }
}

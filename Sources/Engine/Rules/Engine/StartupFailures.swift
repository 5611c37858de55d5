package import ClusterModel
package import Syntax

/// Finds the components that fail to start, and the findings that cast doubt on the verdict. This runs before
/// the fault tolerance analysis, so that every command gets the same result.
package enum StartupFailures {
  /// The result for one cluster.
  package struct Outcome {
    /// The invocations that reject their config.
    package var refused: [Invocation]
    package var doubts: [Doubt] = []
    /// The rules that found nothing, and need not run again.
    package var silentRules: [any Rule.Type] = []
  }

  /// The rules that can detect a startup failure, and the others that can raise a doubt.
  package static let rules: [any Rule.Type] =
    Catalog.rules.filter { $0.about.stopsComponent } + [
      ConflictingFacts.self, DescriptionKeyUnread.self, DuplicateHostIdentity.self,
      FailureDomainLookalike.self, KeepalivedScriptMissing.self,
    ]

  /// Runs the rules. Suppressed findings are treated as false positives, because a patched component may
  /// accept other flags.
  package static func check(_ view: ClusterView, isAccepted: (RuleMetadata, Risk, Span) -> Bool)
    -> Outcome
  {
    var outcome = Outcome(refused: view.cluster.invocations.filter(\.isRefused))
    for rule in rules {
      let violations = rule.mergedViolations(in: view)
      if violations.isEmpty { outcome.silentRules.append(rule) }

      for violation in violations.locatedInTemplates(view.files)
      where !violation.failingInvocations.isEmpty || violation.doubt != nil {
        guard !isAccepted(rule.about, violation.risk, violation.span) else { continue }
        if let doubt = violation.doubt { outcome.doubts.append(doubt) }
        outcome.refused += violation.failingInvocations.filter { new in
          !outcome.refused.contains { $0 === new }
        }
      }
    }
    return outcome
  }
}

extension ClusterView {
  /// Returns the invocations that take the named flag from this flag set.
  func invocations(with name: String, of flagSet: Int) -> [Invocation] {
    cluster.invocations.filter { $0.flag(name)?.flagSet == flagSet }
  }

  /// Returns the invocations that use a flag.
  func invocations(with stated: StatedFlag) -> [Invocation] {
    stated.places.flatMap { invocations(with: stated.name, of: $0.flagSet) }
  }

  /// Returns the invocations with a flag that names this file. If several match, returns those
  /// defined closest to the file in the directory tree.
  func invocations(reading file: FileID) -> [Invocation] {
    func directories(_ file: FileID) -> [Substring] {
      self.file(file)?.path.split(separator: "/") ?? []
    }
    let path = directories(file)
    guard let name = path.last else { return [] }
    let readers = cluster.invocations.compactMap { invocation -> (Invocation, depth: Int)? in
      let isGiven = invocation.flags.contains { $0.text?.hasSuffix("/\(name)") == true }
      guard isGiven, let own = invocation.anchor?.file else { return nil }
      return (invocation, zip(path, directories(own)).prefix { $0 == $1 }.count)
    }
    let nearest = readers.map(\.depth).max()
    return readers.filter { $0.depth == nearest }.map(\.0)
  }

  /// Returns the invocations of the command that contains `place`, which is the last command that
  /// starts before it in the same file.
  func invocations(around place: Span, of component: Component) -> [Invocation] {
    let sets = cluster.flagSets
    let own = sets.indices.filter { index in
      sets[index].component == component && sets[index].anchor.file == place.file
        && sets[index].anchor.start <= place.start
    }
    guard let command = own.max(by: { sets[$0].anchor.start < sets[$1].anchor.start }) else {
      return []
    }
    return cluster.invocations.filter { $0.layers.contains(command) }
  }
}

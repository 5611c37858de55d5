package import CheckPipeline
package import ClusterModel
package import InputLoading
internal import OutputSupport
package import Reports
internal import Rules
internal import Syntax

extension Fixer {
  /// Returns the result of the command that haplan recommends: `improve` with these goals, or `check --fix`
  /// if they are `nil`.
  ///
  /// It applies unsafe fixes only if an error or a warning needs one, and all of them stay within specs and
  /// descriptions, from which no cluster runs, or meet a requirement that the user has stated. None of them
  /// may remove a suppression. Pass the `report` of `reading` if there is one.
  package static func recommendedFix(
    _ list: InputList, reading: Reading, report: CheckReport? = nil, options: Options,
    goals: [Requirements.Survive]?,
    refusal: @escaping (String) -> String?
  ) -> FixResult {
    let state = FixState(list, options: options, reading: reading, report: report)
    func way(unsafe: Bool) -> Action {
      guard let goals else { return .fix(unsafe: unsafe) }
      return .improve(surviving: goals, unsafe: unsafe)
    }

    let specs = reading.specPaths
    let safeFixes = RuleFixes(way(unsafe: false), original: state)
    func needsUnsafeFix(_ report: CheckReport) -> Bool {
      safeFixes.faultsLeftForUnsafeFix(in: report).contains { finding in
        finding.rule == Catalog.unmetRequirement.name
          || specs.contains(report.files.file(finding.span.file)?.path ?? "")
      }
    }

    lazy var safeResult = fix(state, way: way(unsafe: false), refusal: refusal)
    // A safe fix may uncover such a fault.
    if !needsUnsafeFix(state.report), !needsUnsafeFix(safeResult.report) {
      return safeResult
    }

    let result = fix(state, way: way(unsafe: true), refusal: refusal)
    let unsafeFixes = result.applied.filter(\.isUnsafe)
    let isNeeded = unsafeFixes.contains { $0.severity > .note }
    let isHarmless = unsafeFixes.allSatisfy { entry in
      if entry.rule == Catalog.unmetRequirement.name { return true }
      return entry.changed.isSubset(of: specs)
        && Catalog.rule(named: entry.rule)?.about.category != .suppression
    }
    return isNeeded && isHarmless ? result : safeResult
  }
}

extension Reading {
  /// The paths of the files that hold specs or descriptions, and no flags of a real component.
  fileprivate var specPaths: Set<String> {
    let specs = models.flatMap(\.stated.machineDocuments).filter(\.isSpec).map(\.anchor.file)
    let configs = models.flatMap(\.flagSets).filter { $0.format != .haplan && $0.style != .derived }
    return Set(Set(specs).subtracting(configs.map(\.anchor.file)).compactMap { file($0)?.path })
  }
}

extension FixResult {
  /// Returns the names of the clusters in which a topology change goes against an accepted risk.
  package func clusters(overruling risks: AcceptedRisks) -> Set<String> {
    guard let before = readingBeforeTopology, !topologyEdits.isEmpty else { return [] }

    let planned = Set(topologyEdits.map(\.change.cluster))
    let edited = Dictionary(reading.clusters.map { ($0.name, $0) }) { first, _ in first }
    let overruled = before.clusters.filter { old in
      guard let new = edited[old.name] else { return false }
      // A cluster also changes if it inherits the machines that another cluster's plan edits.
      guard planned.contains(old.name) || old.machineOutline != new.machineOutline else {
        return false
      }
      return risks.areOverruled(from: (old, before.files), to: (new, reading.files))
    }
    return Set(overruled.map(\.name))
  }
}

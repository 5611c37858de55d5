import ClusterModel
import FaultTolerance
import Syntax

/// Gives every replica of some components the same lease timings, in the files that the user maintains.
struct LeaseFix {
  private let timings: LeaseTimings
  private let components: [Component]
  private let view: ClusterView

  init(setting timings: LeaseTimings, on components: [Component], in view: ClusterView) {
    self.timings = timings
    self.components = components
    self.view = view
  }

  /// The fix, or `nil` if no file has a place for the timings of some replica.
  var fix: Fix? {
    guard let changes else { return nil }
    return Fix(title, safety: .unsafe, changes)
  }

  /// The instruction for a user who makes the change, with the installer's file and lines if they are known.
  var help: String {
    let hasOnlySpecs = view.cluster.formats == [.haplan]
    let setsOnlyWrittenFlags = changes != nil && sections.isEmpty
    guard !hasOnlySpecs, !setsOnlyWrittenFlags else { return flagsTitle }

    if let config = view.cluster.installerConfig,
      let lines = config.lines(setting: timings.assignments, on: components)
    {
      return "merge \(Words.listed(lines.map { "`\($0)`" })) into \(config.usualFile)"
    }
    guard view.cluster.managingTool == .microK8s else { return flagsTitle }
    return "\(flagsTitle), in their files in /var/snap/microk8s/current/args"
  }

  // MARK: Wording

  private var flagsTitle: String { Remedy.retime(components, timings).text }

  private var title: String {
    let flags = timings.assignments.map(\.name)
    let names = sections.flatMap { $0.value.names(setting: flags) }.uniqued
    if names.isEmpty { return flagsTitle }

    let isNew = electors.allSatisfy { $0.place(LeaderElection.Timing.allCases) == nil }
    guard isNew, !sections.contains(where: \.value.hasFields) else {
      return "set \(timings.phrase) in \(Words.listed(names))"
    }
    return "add \(timings.phrase) to \(Words.listed(names))"
  }

  // MARK: Changes

  private var electors: [ElectingComponent] {
    view.electingComponents.filter { components.contains($0.invocation.component) }
  }

  /// The sections of the installer's configs that take the timings.
  private var sections: [Located<FlagSection>] {
    view.cluster.stated.flagSections.filter { components.contains($0.value.component) }.uniqued
  }

  private var changes: [Change]? {
    var changes: [Change] = []
    var unplaced: [ElectingComponent] = []
    for elector in electors {
      let component = elector.invocation.component
      if let own = elector.changes(setting: timings) {
        changes += own
      } else if !sections.contains(where: { $0.value.component == component }) {
        unplaced.append(elector)
      }
    }
    changes = changes.uniqued + changesToSections(besides: changes)
    if unplaced.isEmpty { return changes.isEmpty ? nil : changes }

    // Flags in a spec would not change a component that runs from other config.
    let missing = components.filter(unplaced.map(\.invocation.component).contains)
    let hasOtherConfig = missing.flatMap(view.cluster.invocations).flatMap(\.layers).contains {
      view.cluster.flagSets[$0].format != .haplan
    }
    guard !hasOtherConfig, let document = view.cluster.documentsStatingMachines.first,
      document.isSpec
    else { return nil }

    return changes + [.addLeaseTimings(timings, on: missing, in: document)]
  }

  /// Returns the change to the sections that the other changes leave out. The installer would otherwise undo an
  /// edit to a manifest when it generates that again.
  private func changesToSections(besides changes: [Change]) -> [Change] {
    var editedSets: Set<Int> = []
    for case .setFlag(let index, _, _) in changes { editedSets.insert(index) }
    let editedFormats = editedSets.map { view.cluster.flagSets[$0] }.map {
      ($0.component, $0.format)
    }

    let remaining = sections.filter { section in
      guard section.value.hasFields else {
        return editedSets.isDisjoint(with: view.cluster.flagSets(in: section))
      }
      return !editedFormats.contains { $0 == (section.value.component, .ansibleInventory) }
    }
    return remaining.isEmpty ? [] : [.addFlags(timings.assignments, to: remaining)]
  }
}

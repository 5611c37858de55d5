import ClusterModel
import FaultTolerance
import Syntax

/// Gives every replica of some components the same lease timings, in the files that the user maintains.
struct LeaseFix {
  private let timings: LeaseTimings
  private let components: [Component]
  private let view: ClusterView

  private let placement: FlagPlacement

  init(setting timings: LeaseTimings, on components: [Component], in view: ClusterView) {
    self.timings = timings
    self.components = components
    self.view = view
    placement = FlagPlacement(timings.assignments, on: components, in: view)
  }

  /// The fix, or `nil` if no file has a place for the timings of some replica.
  var fix: Fix? { changes.map { Fix(title(of: $0), safety: .unsafe, $0) } }

  /// The instruction for a user who makes the change, with the installer's file and lines if they are known.
  var help: String {
    let setsOnlyWrittenFlags = changes != nil && placement.sections.isEmpty
    if setsOnlyWrittenFlags { return flagsTitle }

    let configs = placement.configLines
    guard configs.isEmpty else { return configs.map(\.instruction).joined(separator: ", and ") }
    guard view.cluster.managingTool == .microK8s, view.cluster.formats != [.haplan] else {
      return flagsTitle
    }
    return "\(flagsTitle), in their files in /var/snap/microk8s/current/args"
  }

  // MARK: Wording

  private var flagsTitle: String { Remedy.retime(components, timings).text }

  private func title(of changes: [Change]) -> String {
    let names = placement.names(writtenBy: changes)
    if names.isEmpty { return flagsTitle }

    // kOps has its own name for each timing.
    let fields = placement.sections.firstResult {
      $0.value.nestedFields(setting: timings.assignments)
    }
    if let fields, fields.count == timings.assignments.count {
      return "set \(Words.listed(fields)) in \(Words.listed(names))"
    }

    let isNew = electors.allSatisfy { $0.place(LeaderElection.Timing.allCases) == nil }
    guard isNew, !placement.sections.contains(where: \.value.hasFields) else {
      return "set \(timings.phrase) in \(Words.listed(names))"
    }
    return "add \(timings.phrase) to \(Words.listed(names))"
  }

  // MARK: Changes

  private var electors: [ElectingComponent] {
    view.electingComponents.filter { components.contains($0.invocation.component) }
  }

  private var changes: [Change]? {
    var changes: [Change] = []
    var unplaced: [ElectingComponent] = []
    for elector in electors {
      let component = elector.invocation.component
      if let own = elector.changes(setting: timings) {
        // All additions to sections are made together, because they may need the same new keys.
        changes += own.filter(\.addedFlags.isEmpty)
      } else if !placement.sections.contains(where: { $0.value.component == component }) {
        unplaced.append(elector)
      }
    }
    changes = changes.uniqued + placement.changesToSections(besides: changes)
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
}

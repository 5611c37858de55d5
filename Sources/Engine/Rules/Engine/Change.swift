package import ClusterModel
package import Syntax

/// An edit to the cluster model, which the source file's format turns into a text edit. A change
/// never alters a node count, the etcd membership or the set of machines.
package enum Change: Hashable, Sendable {
  /// Sets or adds a flag. `flagSet` is an index into `Cluster.flagSets`.
  case setFlag(flagSet: Int, name: String, value: String)
  /// Sets the leader election timings of components in a spec or a description that has none for them.
  case addLeaseTimings(LeaseTimings, on: [Component], in: MachineDocument)
  /// Adds flags to sections of an installer's config, and creates the sections that do not exist.
  case addFlags([SectionFlags])
  /// Removes every mention of a flag from a flag set.
  case removeFlag(flagSet: Int, name: String)
  /// Changes the backends or health check of the load balancer at an index of `Cluster.balancers`.
  case changeBalancer(Int, BalancerChange)
  case replaceText(Span, String)

  /// The flags that the change adds to sections.
  var addedFlags: [SectionFlags] { if case .addFlags(let added) = self { added } else { [] } }
}

/// Flags for one section of an installer's config.
package struct SectionFlags: Hashable, Sendable {
  package let flags: [FlagAssignment]
  package let section: Located<FlagSection>

  init(_ flags: [FlagAssignment], in section: Located<FlagSection>) {
    self.flags = flags
    self.section = section
  }
}

/// The changes that fix one finding. They are applied together or not at all.
package struct Fix: Hashable, Sendable {
  /// The conditions under which a fix is applied automatically.
  package enum Safety: String, Hashable, Sendable, CaseIterable {
    /// Discards no setting or comment that the author may rely on, and cannot break what works. `--fix`
    /// applies it.
    case safe
    /// Probably right, but not safe in that sense. `--unsafe-fixes` applies it.
    case unsafe
    /// Needs a value or a decision from the user; never applied.
    case suggestion
  }

  package let title: String
  package let safety: Safety
  package let changes: [Change]
  /// The values in `changes` that no input gives. They are marked as placeholders in the file.
  package internal(set) var madeUp: [MadeUpValue] = []
  /// Whether the fix is one item of a `Checklist`. The finding then remains, and offers the next item as its fix.
  package internal(set) var isPrerequisite = false

  package init(_ title: String, safety: Safety, _ changes: [Change]) {
    self.title = title
    self.safety = safety
    self.changes = changes
  }
}

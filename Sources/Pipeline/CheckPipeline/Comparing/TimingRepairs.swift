package import ClusterModel
package import FaultTolerance

/// The timings that a change may choose because it repairs a finding about them: any that are not slower than
/// haplan's own fix, or than the defaults.
package struct TimingRepairs {
  /// The components whose timings had a finding that the change repairs.
  private let components: [Component]
  /// The base with the fixes applied, and with the default timings.
  private let versions: [Assessment]
  /// Whether the repair is that of an etcd timing which haplan could not read, so that the old one is unknown.
  package let isElectionUnreadable: Bool

  /// By default, no finding is repaired.
  package init(
    components: [Component] = [], versions: [Assessment] = [], isElectionUnreadable: Bool = false
  ) {
    self.components = components
    self.versions = versions
    self.isElectionUnreadable = isElectionUnreadable
  }

  /// Returns the versions of the base whose timings for a component are acceptable.
  func versions(for component: Component) -> [Assessment] {
    components.contains(component) ? versions : []
  }
}

internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

extension TimingRepairs {
  /// `gone` has the findings about the cluster that the head no longer reports, whether or not they were suppressed.
  init(
    gone: [Finding], from before: Cluster, in base: RevisionDiff.Side, to after: Cluster,
    in head: RevisionDiff.Side
  ) {
    // A finding also disappears if its rule is turned off, or if a laxer profile drops it.
    let hasLaxerProfile = base.settings.profile(of: before).isStricter(
      than: head.settings.profile(of: after))
    let repaired = gone.filter { finding in
      guard !finding.timedComponents.isEmpty, !hasLaxerProfile,
        let rule = Catalog.rule(named: finding.rule)
      else { return false }
      return head.files(after).allSatisfy { head.settings.isEnabled(rule.about, in: $0) }
    }
    let components = repaired.flatMap(\.timedComponents).uniqued
    guard !components.isEmpty else {
      self.init()
      return
    }

    let timed = ClusterFigures.timed(Assessment(before)).cluster
    // Under a limit, which only a run of `check` may have had, haplan prefers other fixes.
    let fixed = [timed, timed.withLooseTakeoverLimit].flatMap { cluster in
      TimingFixes.results(for: cluster) { base.view(of: Assessment($0)) }
    }
    let withDefaults = components.reduce(timed) { cluster, component in
      cluster.setting(
        component == .etcd
          ? before.defaultEtcdTiming.flags
          : Remedy.flags(before.defaultLeaseTimings(of: component)), of: component
      )
    }
    let versions = (fixed + [withDefaults]).map { Assessment($0) }

    let isElectionUnreadable =
      components.contains(.etcd)
      && before.invocations(of: .etcd).contains { member in
        before.refused.contains { $0 === member }
          && before.etcdTiming(of: member).election.value == nil
      }
    self.init(
      components: components, versions: versions, isElectionUnreadable: isElectionUnreadable)
  }
}

extension Cluster {
  /// The cluster with a limit on the takeover time that no fix reaches, as its only requirement.
  fileprivate var withLooseTakeoverLimit: Cluster {
    let oneHour = 3600 * LeaseTimings.second
    var stated = stated
    stated.requirements = Requirements(
      survive: [], duringMaintenance: nil, unavailability: nil,
      controllerTakeover: Located(oneHour, anchor))
    return with(stated: stated)
  }
}

package import ClusterModel
package import FaultTolerance

/// What `what-if` found.
package struct WhatIfReport {
  /// What happens to one cluster.
  package struct Entry {
    /// The cluster's name.
    package let name: String
    /// What has failed, in the order asked; nodes in maintenance too.
    package let failed: [Element]
    /// The nodes among `failed` that are only in maintenance.
    package let maintained: [Element]
    package let answer: Answer
    /// What could change the answer for all services.
    package let doubt: Doubt?
    /// What is supposed, where documents leave open what the answer rests on.
    package let ground: String?
    /// Why nobody knows whether the control plane works before anything fails.
    package let gap: String?
    /// The names to show in text for etcd members whose own names were generated.
    package let memberAliases: [String: String]

    package init(
      name: String, failed: [Element], maintained: [Element], answer: Answer, doubt: Doubt? = nil,
      ground: String? = nil, gap: String? = nil, memberAliases: [String: String] = [:]
    ) {
      self.name = name
      self.failed = failed
      self.maintained = maintained
      self.answer = answer
      self.doubt = doubt
      self.ground = ground
      self.gap = gap
      self.memberAliases = memberAliases
    }
  }

  /// What works.
  package enum Answer {
    /// Every service, and what may still fail then.
    case services([Outcome], left: [Left])
    /// Side by side, and the names of the voters that are on several sides.
    case sides([Side], onSeveralSides: [String])
    /// One set of further failures after the other.
    case scenarios([Scenario])
  }

  /// So many more failures of a class are survived, whichever they are.
  package typealias Left = (failureClass: FailureClass, count: Int)

  /// A side of a partition: its names, as the question has them, and what works there.
  package typealias Side = (names: [String], services: [Outcome])

  /// Some further failures, what works after them, and the services that work without them and not
  /// with them, nor with a part of them.
  package typealias Scenario = (failed: [Element], services: [Outcome], stopped: [Service])

  package let clusters: [Entry]

  package init(clusters: [Entry]) { self.clusters = clusters }
}

extension WhatIfReport.Answer {
  /// Whether several sides of a partition could form a quorum, so that the etcd leader decides.
  var isLeaderContested: Bool {
    guard case .sides(let sides, let shared) = self else { return false }
    return !shared.isEmpty && sides.withQuorum > 1
  }
}

extension [WhatIfReport.Side] {
  /// The number of sides that have quorum when each is evaluated on its own.
  var withQuorum: Int {
    count { side in side.services.contains { $0.service == .etcdQuorum && $0.status == .works } }
  }
}

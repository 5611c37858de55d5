package import ClusterModel
package import FaultTolerance

/// The result of `haplan what-if`.
package struct WhatIfReport {
  /// The result for one cluster.
  package struct Entry {
    /// The cluster's name.
    package let name: String
    /// The failed elements in the order given, including nodes in maintenance.
    package let failed: [Element]
    /// The nodes among `failed` that are only in maintenance.
    package let maintained: [Element]
    package let answer: Answer
    /// An uncertainty that could change the result for every service.
    package let doubt: PossibleOutage?
    /// The assumption that the result depends on, if the input is incomplete.
    package let ground: String?
    /// The clause that reports the loss of every load balancer, if they are all down.
    package var lostBalancers: String?
    /// The names to show in text for etcd members whose own names were generated.
    package let memberAliases: [String: String]
    /// The plain names of the load balancers and etcd members whose own names were generated.
    package var titles: [Element: String] = [:]
    /// The assumptions that the result depends on, besides `ground`.
    package var assumed: [Assumption] = []
    /// The missing facts that could change the result.
    package var unknown: [Unknown] = []
    /// The elements among `failed` that are unavailable in the input already.
    package var unavailable: [Element] = []
    /// The elements among `failed` that stand for their kind, because the loss of no other one is worse.
    package var worstCases: [Element] = []
    /// The clients with their own address that lose the API, although an API server is up.
    package var cutOff: [String] = []
    /// The API servers that keep running, but have no etcd member left.
    package var serversWithoutEtcd: [String] = []
    /// Every element that is down; `nil` for a partition or a sweep.
    package var down: [Element]?
    /// The events that follow the failure.
    package var timeline: [TimelineEvent] = []

    package init(
      name: String, failed: [Element], maintained: [Element], answer: Answer,
      doubt: PossibleOutage? = nil,
      ground: String? = nil, memberAliases: [String: String] = [:]
    ) {
      self.name = name
      self.failed = failed
      self.maintained = maintained
      self.answer = answer
      self.doubt = doubt
      self.ground = ground
      self.memberAliases = memberAliases
    }
  }

  /// The status of the services, in the form that the question requires.
  package enum Answer {
    /// The status of each service, and the further failures that can be tolerated.
    case services([Outcome], left: [Left])
    /// The sides of a partition, and the voting members that are on several sides.
    case sides([Side], onSeveralSides: [String])
    /// The results of a sweep over additional failures.
    case scenarios([Scenario])
    /// The same sweep for a reader, with one row for all failures that have the same effect.
    case failures(FailureSweep)
  }

  /// The number of further failures of one type that are always survived.
  package typealias Left = (failureClass: FailureClass, count: Int)

  /// One side of a partition: its names as the user gave them, and the status of its services.
  package typealias Side = (names: [String], services: [Outcome])

  /// A set of additional failures, the resulting statuses, and the services that this set takes
  /// down but no subset of it does.
  package typealias Scenario = (failed: [Element], services: [Outcome], stopped: [Service])

  package let clusters: [Entry]
  /// The other clusters, which have none of the failed elements.
  package var unaffected: [String] = []

  var unaffectedSentence: String? {
    unaffected.isEmpty ? nil : "Not affected: \(unaffected.joined(separator: ", "))."
  }

  package init(clusters: [Entry]) { self.clusters = clusters }
}

extension WhatIfReport.Answer {
  /// Whether one scenario leaves no scheduler working, on any side of a partition.
  var stopsScheduling: Bool {
    func isDown(_ outcomes: [Outcome]) -> Bool {
      outcomes.contains { $0.service == .scheduling && $0.status == .down }
    }
    return switch self {
    case .services(let outcomes, _): isDown(outcomes)
    case .sides(let sides, _): sides.allSatisfy { isDown($0.services) }
    case .scenarios, .failures: false
    }
  }

  /// Whether several sides of a partition could form a quorum, so that the etcd leader decides.
  var isLeaderContested: Bool {
    guard case .sides(let sides, let shared) = self else { return false }
    return !shared.isEmpty && sides.sidesWithQuorum > 1
  }
}

extension [WhatIfReport.Side] {
  /// The number of sides that have quorum when each is evaluated on its own.
  var sidesWithQuorum: Int {
    count { side in side.services.contains { $0.service == .etcdQuorum && $0.status == .works } }
  }
}

extension [Outcome] {
  /// Returns each service's reason without the clauses that an earlier one has given. `extra` is a
  /// further cause for API writes.
  func distinctReasons(adding extra: String? = nil) -> [String] {
    var said: Set<String> = []
    return map { outcome in
      let more = outcome.service == .apiWrite ? [extra].compactMap(\.self) : []
      return (outcome.reasons + more.map { .cause($0) }).filter { reason in
        switch reason {
        case .services: false
        // The quorum is the same cause with and without the members' names.
        case .quorum(let text, named: _), .cause(let text): said.insert(text).inserted
        }
      }.text
    }
  }
}

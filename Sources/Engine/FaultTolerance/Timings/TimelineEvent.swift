internal import ClusterModel

/// One step in the control plane's reaction to a failure.
package struct TimelineEvent: Sendable {
  /// The kinds of event. The raw values appear in the JSON output.
  package enum Kind: String, CaseIterable, Sendable {
    case etcdElection = "etcd-election"
    case vipMoves = "vip-moves"
    case backendDropped = "backend-dropped"
    case backendKept = "backend-kept"
    case memberDropped = "etcd-member-dropped"
    case connectionsTimeOut = "connections-time-out"
    case controllerManagerTakeover = "controller-manager-takeover"
    case schedulerTakeover = "scheduler-takeover"
    case nodeNotReady = "node-not-ready"
    case podsEvicted = "pods-evicted"

    /// Whether requests can fail until the event.
    package var endsClientErrors: Bool {
      [
        .etcdElection, .vipMoves, .backendDropped, .backendKept, .memberDropped,
        .connectionsTimeOut,
      ].contains(self)
    }
  }

  /// An event happens if `element` goes down while none of `unless` is.
  package typealias Trigger = (element: Element, unless: [Element])

  /// Another condition: the failure takes down one of `elements`, or none of them if `isMet` is false.
  package typealias Condition = (elements: Set<Element>, isMet: Bool)

  package let kind: Kind
  /// The time from the failure to the event.
  package let time: FailoverTime
  /// The setting that determines the time, or else the reason why it is unknown or unbounded.
  package let setting: String
  /// Whether the setting is a default rather than in the input.
  package let isDefault: Bool
  package let triggers: [Trigger]
  /// The conditions under which the event has this time.
  package var conditions: [Condition] = []
  /// Whether the time is unknown for lack of a load balancer's config.
  package var needsBalancerConfig = false
  /// Whether a healthy controller manager or scheduler may lose its lease before the event, and restart.
  package var mayRestartLeaders = false

  static let sourcesHint = "list its config under `sources`"
}

extension TimelineEvent {
  /// A description of the setting that determines the time of an event.
  struct Setting {
    var text: String
    /// Whether the setting is a default rather than in the input.
    let isDefault: Bool
  }

  /// Creates an event that shows `setting` if its time is known, and `reasonIfUnknown` otherwise.
  init(
    _ kind: Kind, time: FailoverTime, setting: Setting, reasonIfUnknown: String,
    triggers: [Trigger]
  ) {
    let isKnown = time.latestSeconds != nil
    self.init(
      kind: kind, time: time, setting: isKnown ? setting.text : reasonIfUnknown,
      isDefault: isKnown && setting.isDefault, triggers: triggers)
  }

  /// Returns whether a failure causes the event, given the elements that are down before and after it.
  func isTriggered(downBefore: Set<Element>, downAfter: Set<Element>) -> Bool {
    let lost = downAfter.subtracting(downBefore)
    guard conditions.allSatisfy({ lost.isDisjoint(with: $0.elements) != $0.isMet }) else {
      return false
    }

    return triggers.contains { trigger in
      lost.contains(trigger.element) && downAfter.isDisjoint(with: trigger.unless)
    }
  }

  /// The position in a timeline: by latest time, and then by kind.
  var sortKey: (seconds: Double, kindIndex: Int) {
    // An unknown time comes after every known one, and an unbounded one after that.
    let secondsIfNotKnown: Double = time.isUnbounded ? .infinity : .greatestFiniteMagnitude
    return (time.latestSeconds ?? secondsIfNotKnown, Kind.allCases.firstIndex(of: kind) ?? 0)
  }
}

extension [TimelineEvent] {
  /// The time for which requests can fail if every event happens; `nil` if none makes them fail.
  package var clientErrors: FailoverTime? {
    let times = filter(\.kind.endsClientErrors).map(\.time)
    guard !times.isEmpty else { return nil }
    if times.contains(.unbounded) { return .unbounded }

    // Requests can fail until the last event, so even the best case is that of the slowest one.
    var duration = FailoverTime.covering(times)
    let isKnown = duration.latestSeconds != nil
    duration.earliestSeconds = isKnown ? times.compactMap(\.earliestSeconds).max() : nil
    return duration
  }
}

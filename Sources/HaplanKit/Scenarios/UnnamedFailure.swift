internal import ClusterModel
internal import FaultTolerance
internal import Rendering
internal import Syntax

/// An argument of `--fail` that names a kind of component rather than an instance, as `scheduler` does.
struct UnnamedFailure {
  let word: String
  let failureClass: FailureClass
  /// Whether the user asked for etcd's leader, which a running cluster may show.
  private let isEtcdLeader: Bool

  private static let synonyms: [String: FailureClass] = [
    "etcd": .etcdMember, "member": .etcdMember, "etcd-leader": .etcdMember, "leader": .etcdMember,
    "apiserver": .apiServer, "api": .apiServer, "controller": .controllerManager,
    "loadbalancer": .loadBalancer, "lb": .loadBalancer, "vip": .loadBalancer,
    "haproxy": .loadBalancer, "keepalived": .loadBalancer, "master": .node,
    "control-plane": .node, "control-plane-node": .node,
  ]

  /// Returns `nil` unless the word is a type of component, or one of these types of failure domain.
  init?(_ word: String, levels: [String]) {
    let words = word.inLowercase.split(whereSeparator: "-_ ".contains)
    let name = words.drop { ["kube", "the", "any"].contains($0) }.joined(separator: "-")
    let type = DomainType.meant(by: name, among: FailureClass.names + levels).map(FailureClass.init)
    guard let failureClass = Self.synonyms[name] ?? type else { return nil }

    self.word = word
    self.failureClass = failureClass
    isEtcdLeader = name.hasSuffix("leader")
  }

  /// Returns the instance to fail in addition to `failed`, or `nil` if the cluster has no other.
  /// `isKnown` is false if it is only the one whose loss is worst.
  func instance(in assessment: Assessment, besides failed: [Element]) -> (
    element: Element, isKnown: Bool
  )? {
    let down = Set(failed.isEmpty ? [] : assessment.elementsDown(afterFailing: failed))
    let candidates = assessment.elements(of: failureClass).filter {
      !down.contains($0) && !failed.contains($0)
    }
    if isEtcdLeader,
      let leader = candidates.first(where: { $0.name == assessment.cluster.stated.leader?.value })
    {
      return (leader, true)
    }

    if candidates.count == 1 { return (candidates[0], true) }

    let scenarios = candidates.map { failed + [$0] }
    let harms = zip(scenarios, assessment.timelines(afterEach: scenarios)).map { scenario, events in
      Harm(
        of: assessment.effect(ofLosing: scenario), events: events,
        lostCount: assessment.elementsDown(afterFailing: scenario).count)
    }
    return harms.max().flatMap(harms.firstIndex).map { (candidates[$0], false) }
  }

  /// The harm of a failure: its result, then the services and the components that it takes down, then its duration.
  private struct Harm: Comparable {
    private let result: FailureEffect.Result
    private let serviceCount: Int
    private let lostCount: Int
    private let seconds: Double

    init(of effect: FailureEffect, events: [TimelineEvent], lostCount: Int) {
      result = effect.result
      serviceCount = effect.lostServices.count
      self.lostCount = lostCount
      seconds =
        events.map { $0.time.isUnbounded ? .infinity : $0.time.latestSeconds ?? 0 }.max() ?? 0
    }

    static func < (left: Harm, right: Harm) -> Bool {
      (left.result, left.serviceCount, left.lostCount, left.seconds)
        < (right.result, right.serviceCount, right.lostCount, right.seconds)
    }
  }
}

internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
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

  /// The element that stands for a failure. `isKnown` is false if it is only one whose loss is worst.
  typealias Instance = (element: Element, isKnown: Bool)

  /// The most candidates whose harm is compared, which takes a timeline for each.
  private static let maxCandidates = 9

  /// Returns etcd's leader if that is asked for and known, or the only element of its kind.
  private func knownInstance(in assessment: Assessment, besides failed: [Element]) -> Element? {
    let candidates = candidates(in: assessment, besides: failed)
    let leader = candidates.first {
      isEtcdLeader && $0.name == assessment.cluster.stated.leader?.value
    }
    return leader ?? (candidates.count == 1 ? candidates[0] : nil)
  }

  private func candidates(in assessment: Assessment, besides failed: [Element]) -> [Element] {
    let down = Set(failed.isEmpty ? [] : assessment.elementsDown(afterFailing: failed) + failed)
    return assessment.elements(of: failureClass).filter { !down.contains($0) }
  }

  /// Returns the element whose loss does the most harm in addition to `failed`, or `nil` if there is no other.
  private func worstInstance(in assessment: Assessment, besides failed: [Element]) -> Element? {
    var candidates = candidates(in: assessment, besides: failed)
    if candidates.count > Self.maxCandidates {
      candidates = Array(assessment.representatives(of: candidates).prefix(Self.maxCandidates))
    }
    if candidates.count < 2 { return candidates.first }

    let scenarios = candidates.map { failed + [$0] }
    let timelines = assessment.timelines(afterEach: scenarios)
    let lost = assessment.elementsDown(afterEach: scenarios)
    let harms = scenarios.indices.map {
      Harm(
        of: assessment.effect(ofLosing: scenarios[$0]), events: timelines[$0],
        lostCount: lost[$0].count)
    }
    return harms.max().flatMap(harms.firstIndex).map { candidates[$0] }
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

extension UnnamedFailure {
  /// Returns the worst combination of instances, with one for each failure unless the cluster has no more of its kind.
  /// A combination that takes the control plane down comes from the cut sets. The order makes no difference.
  static func worstInstances(
    of failures: [UnnamedFailure], in assessment: Assessment, besides others: [Element]
  ) -> [Instance?] {
    var instances = [Instance?](repeating: nil, count: failures.count)
    var failed: [Element] { others + instances.compactMap(\.?.element) }
    // The widest failures come first, so that the later ones fall outside them.
    let order = failures.indices.sorted {
      assessment.width(of: failures[$0].failureClass)
        > assessment.width(of: failures[$1].failureClass)
    }

    for index in order {
      instances[index] = failures[index].knownInstance(in: assessment, besides: failed).map {
        ($0, true)
      }
    }

    let open = order.filter { instances[$0] == nil }
    let limits = open.grouped { failures[$0].failureClass }.map {
      Requirements.Failures(className: failures[$0[0]].failureClass.name, count: $0.count)
    }
    // One failure among a few candidates needs no search, because all of them are compared.
    let isSmall =
      open.count == 1
      && assessment.elements(of: failures[open[0]].failureClass).count <= maxCandidates
    if !open.isEmpty, !isSmall {
      for element in assessment.outage(within: limits, besides: failed) {
        let index = open.first {
          instances[$0] == nil && failures[$0].failureClass == element.failureClass
        }
        if let index { instances[index] = (element, false) }
      }
    }

    for index in order where instances[index] == nil {
      instances[index] = failures[index].worstInstance(in: assessment, besides: failed).map {
        ($0, false)
      }
    }
    return instances
  }
}

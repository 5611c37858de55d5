import ClusterModel
import FaultTolerance
import Syntax

/// How some backends of one balancer are checked.
struct BalancerCheck {
  /// Index in the cluster's balancers.
  let balancer: Int
  let name: String
  let check: HealthCheck
  /// What it gets from a backend that is well.
  let answer: CheckAnswer
  /// The backends checked so; empty where the balancer states one check and no backends.
  var backends: [Backend] = []
  /// Whether keepalived runs it, so that nobody holds the address where it fails.
  var isScript = false

  /// What findings on the same check are about.
  var subject: String { "\(name) \(check.span.start)" }

  /// Whether another backend is checked just so.
  func isLike(_ other: BalancerCheck) -> Bool {
    check.kind.value == other.check.kind.value && check.path?.value == other.check.path?.value
      && check.detection == other.check.detection && answer == other.answer
  }

  /// Whether the check asks the API server itself, not something else on its machine.
  var asksAPIServer: Bool {
    backends.isEmpty ? check.asksAPIServer(at: nil) : backends.allSatisfy(check.asksAPIServer)
  }

  /// Whether /readyz answers to everybody who asks its backends.
  func mayAskReadyz(_ cluster: Cluster) -> Bool {
    backends.isEmpty
      ? cluster.anonymousAccess() == .open
      : backends.allSatisfy { cluster.anonymousAccess(of: $0) == .open }
  }

  /// Whether it takes every API server out that it asks, however well that is.
  var isHopeless: Bool { answer.passes == false }
}

extension ClusterView {
  /// The checks of every balancer that fronts API servers, backends that share one together.
  var balancerChecks: [BalancerCheck] {
    cluster.balancers.enumerated().flatMap { index, balancer -> [BalancerCheck] in
      let script = cluster.futileScript(of: balancer)
      if script != nil || balancer.listedBackends.isEmpty {
        return [script ?? balancer.check].compactMap(\.self).map {
          BalancerCheck(
            balancer: index, name: balancer.name, check: $0, answer: cluster.answer(to: $0),
            isScript: script != nil)
        }
      }
      var checks: [BalancerCheck] = []
      for backend in balancer.listedBackends where !backend.fact.isDisabled {
        guard let check = balancer.check(of: backend), check.kind.value != nil else { continue }
        let own = BalancerCheck(
          balancer: index, name: balancer.name, check: check,
          answer: cluster.answer(to: check, from: backend), backends: [backend])
        if let place = checks.firstIndex(where: own.isLike) {
          checks[place].backends.append(backend)
        } else {
          checks.append(own)
        }
      }
      return checks
    }
  }

  /// Checks that a rule finds the same fault with, one finding for each cause: balancers that are
  /// configured alike are told of together. In the order of the first of each.
  func balancerChecks<Key: Hashable>(
    grouped key: (BalancerCheck) -> Key?
  ) -> [(key: Key, checks: [BalancerCheck])] {
    let keyed = balancerChecks.compactMap { check in key(check).map { (key: $0, check: check) } }
    return keyed.map(\.key).uniqued.map { key in
      (key, keyed.filter { $0.key == key }.map(\.check))
    }
  }
}

extension Grade {
  /// A check that fails for every API server stops nothing, and tells nothing.
  static let failsOpen = Grade.flaw.only("if the load balancer then routes to all backends")
}

extension [BalancerCheck] {
  /// `lb-1`, `lb-1 and lb-2`, `lb-1, lb-2 and 3 more`.
  var names: String {
    let names = map(\.name).uniqued
    return Words.listed(
      names.count > 3 ? names.prefix(2) + ["\(names.count - 2) more"] : names)
  }

  /// Whether keepalived runs them, as scripts.
  var areScripts: Bool { contains(where: \.isScript) }

  /// Whether all their balancers send to all backends where every check fails.
  var failOpen: Bool { allSatisfy(\.check.failsOpen) }

  /// What becomes of the backends that a check never passes; those that are asked otherwise keep their
  /// connections.
  func loss(in cluster: Cluster) -> String {
    if areScripts { return "the check fails on every machine and none holds the VIP" }
    let asked = reduce(0) { $0 + $1.backends.count }
    let all = Set(map(\.balancer)).reduce(0) { sum, index in
      sum + cluster.balancers[index].listedBackends.filter { !$0.fact.isDisabled }.count
    }
    guard asked < all else {
      return failOpen
        ? "every check fails and even failed backends get traffic"
        : "every backend is marked down"
    }
    return "\(asked) of \(all) backends \(asked == 1 ? "is" : "are") marked down"
  }

  /// Returns the HAProxy settings in parentheses, or an empty string if a check is not HAProxy's.
  func haproxyHint(_ settings: String..., in cluster: Cluster) -> String {
    guard !areScripts, allSatisfy({ cluster.balancers[$0.balancer].format == .haproxy }) else {
      return ""
    }
    return " (\(Words.listed(settings.map { "`\($0)`" })))"
  }

  /// A finding on all of them, told at the first; `message` follows their names.
  func violation(
    _ message: String, also: String = "also here", at place: (HealthCheck) -> Span
  ) -> Violation {
    var violation = Violation("\(names) \(message)", at: place(self[0].check))
    violation.related = dropFirst().map { .init(also, at: place($0.check)) }
    violation.subject = self[0].subject
    return violation
  }

  /// Whether the subject of a sentence is one balancer.
  var isOne: Bool { Set(map(\.name)).count == 1 }

  /// One change of each balancer.
  func changes(_ change: BalancerChange) -> [Change] { changes { _ in change } }

  /// The same, where it hangs on the check which.
  func changes(_ change: (BalancerCheck) -> BalancerChange) -> [Change] {
    var seen: Set<Int> = []
    return filter { seen.insert($0.balancer).inserted }.map {
      .changeBalancer($0.balancer, change($0))
    }
  }
}

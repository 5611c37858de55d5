import ClusterModel
import Syntax

/// A health check of one load balancer, with the backends that share it.
struct LoadBalancerCheck {
  /// The index into `Cluster.balancers`.
  let balancer: Int
  let name: String
  let check: HealthCheck
  /// The response that the check gets from a healthy backend.
  let answer: HealthCheckResponse
  /// The backends that use the check. Empty if the load balancer lists no backends.
  var backends: [Backend] = []
  /// Whether the check is a keepalived script, so that no machine holds the VIP if it always fails.
  var isScript = false

  /// The subject that all findings on this check share.
  var subject: String { "\(name) \(check.span.start)" }

  /// Returns whether `other` has the same kind, path, detection time and response.
  func isEquivalent(_ other: LoadBalancerCheck) -> Bool {
    check.kind.value == other.check.kind.value && check.path?.value == other.check.path?.value
      && check.detection == other.check.detection && answer == other.answer
  }

  /// Whether the check probes the API server rather than another service on its machine.
  var asksAPIServer: Bool {
    backends.isEmpty ? check.asksAPIServer(at: nil) : backends.allSatisfy(check.asksAPIServer)
  }

  /// Returns whether all backends serve /readyz to anonymous clients.
  func canProbeReadyz(_ cluster: Cluster) -> Bool {
    if cluster.predatesReadyz { return false }
    return backends.isEmpty
      ? cluster.anonymousAccess() == .open
      : backends.allSatisfy { cluster.anonymousAccess(of: $0) == .open }
  }

  /// Whether the check fails even for a healthy API server.
  var alwaysFails: Bool { answer.passes == false }
}

extension ClusterView {
  /// Returns the health checks of all load balancers. Backends with the same check share one entry.
  func gatherLoadBalancerChecks() -> [LoadBalancerCheck] {
    cluster.balancers.enumerated().flatMap { index, balancer -> [LoadBalancerCheck] in
      // `lb-health-check-refused` reports kube-vip's check separately, because its settings differ.
      let script = balancer.kubeVIP != nil ? nil : cluster.alwaysFailingVIPCheck(of: balancer)
      if script != nil || balancer.listedBackends.isEmpty {
        return [script ?? balancer.check].compactMap(\.self).map {
          LoadBalancerCheck(
            balancer: index, name: balancer.name, check: $0, answer: cluster.answer(to: $0),
            isScript: script != nil)
        }
      }
      var checks: [LoadBalancerCheck] = []
      for backend in balancer.listedBackends where !backend.fact.isDisabled {
        guard let check = balancer.check(of: backend), check.kind.value != nil else { continue }
        let own = LoadBalancerCheck(
          balancer: index, name: balancer.name, check: check,
          answer: cluster.answer(to: check, from: backend), backends: [backend])
        if let place = checks.firstIndex(where: own.isEquivalent) {
          checks[place].backends.append(backend)
        } else {
          checks.append(own)
        }
      }
      return checks
    }
  }

  /// Groups the checks by `key` in order of first appearance, dropping those without a key, so that
  /// load balancers with the same mistake get one finding.
  func loadBalancerChecks<Key: Hashable>(
    grouped key: (LoadBalancerCheck) -> Key?
  ) -> [(key: Key, checks: [LoadBalancerCheck])] {
    if loadBalancerChecks.isEmpty { return [] }
    let keyed = loadBalancerChecks.compactMap { check in key(check).map { (key: $0, check: check) }
    }
    return keyed.grouped(by: \.key).map { ($0[0].key, $0.map(\.check)) }
  }
}

extension Grade {
  /// The grade for a check that always fails but causes no outage, because the load balancer fails
  /// open.
  static let failsOpen = Grade.alwaysWarning.only(
    "if the load balancer then routes to all backends")
}

extension [LoadBalancerCheck] {
  /// The load balancer names for a message: `lb-1`, `lb-1 and lb-2` or `lb-1, lb-2 and 3 more`.
  var names: String { Words.few(map(\.name).uniqued, limit: 3) }

  /// Whether any of the checks is a keepalived script.
  var areScripts: Bool { contains(where: \.isScript) }

  /// Whether every load balancer routes to all backends when all checks fail.
  var failOpen: Bool { allSatisfy(\.check.failsOpen) }

  /// Describes the effect if these checks never pass. Backends with other checks are not affected.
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

  /// Returns one violation for all checks, located at the first. `message` follows their names.
  func violation(_ message: String, at place: (HealthCheck) -> Span) -> Violation {
    var violation = Violation("\(names) \(message)", on: self[0].name, at: place(self[0].check))
    violation.related = dropFirst().map { .init("also here", at: place($0.check)) }
    violation.subject = self[0].subject
    violation.risk = Risk(extent: count)
    return violation
  }

  /// Whether the checks belong to one load balancer, so that a message needs a singular verb.
  var isSingular: Bool { Set(map(\.name)).count == 1 }

  /// Returns the same change for each load balancer.
  func changes(_ change: BalancerChange) -> [Change] { changes { _ in change } }

  /// Returns one change for each load balancer, derived from its first check.
  func changes(_ change: (LoadBalancerCheck) -> BalancerChange) -> [Change] {
    uniqued(by: \.balancer).map { .changeBalancer($0.balancer, change($0)) }
  }
}

extension Cluster {
  /// Whether the API servers are older than 1.16, which added /readyz.
  var predatesReadyz: Bool {
    version.map { $0 < KubernetesVersion(major: 1, minor: 16, patch: nil) } ?? false
  }
}

internal import ClusterModel
package import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

extension FailureEffect {
  /// The services that are lost, as a user would notice them; `nil` if none or all of them are.
  package var partialLoss: String? {
    let lost = lostServices
    guard !lost.isEmpty, lost != Self.services else { return nil }
    let api =
      switch (lost.contains(.apiWrite), lost.contains(.nodeHeartbeats)) {
      case (true, true): ["API unreachable"]
      case (true, false): ["API requests fail"]
      case (false, true): ["kubelets cut off"]
      case (false, false): [String]()
      }
    let controllers = lost.filter { $0 == .scheduling || $0 == .reconciliation }.map(\.spoken)
    return (api + (controllers.isEmpty ? [] : ["\(Words.listed(controllers)) down"]))
      .joined(separator: ", ")
  }
}

/// Puts the reason for each result of a `FailureList` into words.
extension FailureList {
  /// Returns the cause of an outage, the condition of an unknown result, or else what is left.
  package func reason(for row: Row) -> String {
    var clauses = [phrase(forLeft: row.effect.left)].compactMap(\.self)
    clauses += row.effect.causes.map { clause(for: $0, of: row.failure) }
    let lost = cluster.dependencies.filter { row.effect.causes.contains(.dependency($0.element)) }
    if let recovery = lost.recovery, !row.failure.isOfExternalService {
      clauses.append("the outage is stuck until you \(recovery)")
    }
    if row.effect.result == .degraded {
      clauses.append("some requests fail, because the load balancer keeps the failed backend")
    }
    return clauses.isEmpty
      ? "no voting etcd member or API server is lost" : clauses.joined(separator: "; ")
  }

  /// Returns the causes without their figures, for a narrow cell; `nil` if there is nothing to add.
  func briefReason(for row: Row) -> String? {
    let clauses = row.effect.causes.compactMap { cause -> String? in
      switch (cause, row.failure) {
      case (.noQuorum(let left, _), _):
        "no quorum" + (etcd(of: left)?.name.map { " in etcd cluster \($0)" } ?? "")
      case (.balancersLost, .any(_, .balancer)), (.noAPIServer, .link): nil
      default: clause(for: cause, of: row.failure)
      }
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", and ")
  }

  /// Returns how a set of failures causes an outage: `zone a has 2 of 3 etcd members`.
  func explanation(ofLosing elements: [Element]) -> String? {
    guard let cause = assessment.effect(ofLosing: elements).causes.first else { return nil }
    let loss = phrase(forLossOf: elements)
    if case .listedMembersLost = cause { return clause(for: cause, of: .nothing) }
    guard case .noQuorum(let left, _) = cause else {
      return "after losing \(loss), \(clause(for: cause, of: .nothing))"
    }

    let isWhole =
      assessment.gone.isEmpty && cluster.refused.isEmpty
      && etcd(of: left)?.voters.allSatisfy(\.canVote) == true
    return isWhole && elements.count == 1 && elements[0].isDomain
      ? "\(loss) has \(members(left.total - left.count, of: left))"
      : "losing \(loss) leaves \(members(left.count, of: left))"
  }

  private func clause(for cause: FailureCause, of failure: ReviewedFailure) -> String {
    switch cause {
    case .noQuorum(let left, let quorum):
      left.total == 1 && cluster.etcdClusters.count == 1
        ? "the only \(memberNoun(of: left)) is lost"
        : "\(members(left.count, of: left)) left, and quorum is \(quorum)"
    case .noAPIServer: "no API server is left"
    case .listedMembersLost(let names):
      "the API servers list only \(Words.few(names)) in \(cluster.etcdEndpointsSetting)"
    case .balancersLost(let indices): clause(forLostBalancers: indices, of: failure)
    case .dependency(let element): clause(forDependency: element, of: failure)
    case .knownBalancersLost: "up only if there is another load balancer"
    case .vipMayStay: "up only if \(vipProgram) is configured to move the VIP"
    case .unplaced(let elements, .anyOne):
      "up unless \(phrase(for: .each(elements))) is there too"
    case .unplaced(let elements, .all): "up unless \(phrase(forAllOf: elements)) are there too"
    case .unplaced(let elements, .several):
      "depends on the location of \(phrase(forAllOf: elements))"
    case .other(let text): text
    }
  }

  private var vipProgram: String {
    let kinds = assessment.entryPoint.balancers.map(\.kind)
    return kinds.first { $0 == .kubeVIP || $0 == .keepalived }?.rawValue ?? "the node"
  }

  private func clause(forLostBalancers indices: [Int], of failure: ReviewedFailure) -> String {
    let names = indices.map { cluster.machine(of: cluster.balancers[$0]) }.uniqued
    let all = cluster.balancers.filter { $0.kind != .nodeLocal }.map(cluster.machine(of:)).uniqued
    guard names.count == all.count else { return "clients connect only to \(Words.few(names))" }

    let areInDomain =
      failure.isOfDomains && failure.isSingle && base.isEmpty && assessment.gone.isEmpty
    guard areInDomain else { return "no load balancer is left" }
    return Self.phrase(all.count, of: all.count, "load balancer")
      + (all.count == 1 ? " is there" : " are there")
  }

  private func clause(forDependency element: Element, of failure: ReviewedFailure) -> String {
    guard let dependency = cluster.dependencies.first(where: { $0.element == element }) else {
      return "\(Words.nameWithType(element)) is down"
    }
    if case .restart = failure, let text = dependency.restartFailure { return text }
    return failure.isOfExternalService ? "it \(dependency.failureCondition)" : dependency.failure
  }

  // MARK: Counts

  /// Returns a phrase such as `2 of 3 etcd members and 1 load balancer left`.
  private func phrase(forLeft tiers: [Remainder]) -> String? {
    let stores = tiers.filter(\.isOfEtcd)
    let areStoresAlike =
      stores.count > 1 && stores.count == cluster.etcdClusters.count
      && Set(stores.map { [$0.count, $0.total] }).count == 1

    let parts = tiers.compactMap { left -> String? in
      switch left.tier {
      case .etcd(position: 0) where areStoresAlike:
        "\(left.count) of \(left.total) members of each etcd cluster"
      case .etcd: areStoresAlike ? nil : members(left.count, of: left)
      // With a member on each node, the API servers go without saying.
      case .apiServers where left.count == stores.first?.count && isEtcdOnEveryNode: nil
      case .apiServers: Words.counted(left.count, "API server")
      case .balancers: Words.counted(left.count, "load balancer")
      }
    }
    guard !parts.isEmpty else { return nil }
    return (tiers.contains(where: \.isLowerBound) ? "at least " : "") + Words.listed(parts)
      + " left"
  }

  private var isEtcdOnEveryNode: Bool {
    Set(cluster.etcd.voters.map(\.node)) == Set(cluster.apiServers.map(\.node))
  }

  private func etcd(of left: Remainder) -> EtcdCluster? {
    if case .etcd(let position) = left.tier { cluster.etcdClusters[position] } else { nil }
  }

  private func memberNoun(of left: Remainder) -> String {
    if etcd(of: left)?.members.count != left.total { return "voting member" }
    return cluster.usesDqlite ? "dqlite member" : "etcd member"
  }

  private func members(_ count: Int, of left: Remainder) -> String {
    guard let name = etcd(of: left)?.name else {
      return "\(count) of \(Words.counted(left.total, memberNoun(of: left)))"
    }
    return "\(count) of \(Words.counted(left.total, "member")) of etcd cluster \(name)"
  }
}

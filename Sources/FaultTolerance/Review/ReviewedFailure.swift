package import ClusterModel
internal import Syntax

/// A failure in the review table. It names kinds of machine where it can, so that it applies to the
/// cluster both before and after a fix.
package enum ReviewedFailure: Hashable, Sendable {
  case nothing
  /// Any combination of this many machines, load balancers or failure domains.
  case any(Int, ReviewGroup.Kind)
  /// Any one of these elements.
  case each([Element])
  /// Any one element of a class, except those that have rows of their own.
  case other(FailureClass, than: [Element])
  case together([Requirements.Failures])
  /// A cut link between two failure domains, which both still reach any third one.
  case link(Element, Element)
  /// All machines restart, and this dependency does not come back.
  case restart(Element)

  /// Whether one event is enough to cause the failure.
  package var isSingle: Bool {
    switch self {
    case .any(let count, _): count == 1
    case .each, .other, .link: true
    case .nothing, .together, .restart: false
    }
  }
}

extension Assessment {
  /// The failures that a reviewer asks about: those of one machine, failure domain, link or dependency,
  /// and then the fewest of each kind that cause an outage.
  package var reviewedFailures: [ReviewedFailure] {
    let working = ofWorkingServices
    guard working.status(of: .controlPlane) == .works,
      working.workingServices.contains(where: FailureEffect.services.contains)
    else { return [] }
    let lasting = cluster.dependencies.filter { $0.expires == nil }
    let needed = (working.workers + lasting.map(\.element)).filter {
      working.afterFailing([$0])[.controlPlane] == .down
    }
    let restarts = lasting.filter { $0.restartFailure != nil && needed.contains($0.element) }
    return working.singleFailures(of: .machine, kind: .machine)
      + cluster.levelsWidestFirst.flatMap {
        working.singleFailures(of: .domain($0), kind: .domain($0))
      }
      + working.reviewedLinks.map { .link($0, $1) } + needed.map { .each([$0]) }
      + working.multipleFailures + cluster.combinedFailures.map { .together($0) }
      + restarts.map { .restart($0.element) }
  }

  /// The pairs of failure domains whose link matters: the only two, or else two of three that are far
  /// apart or that have a witness as the third.
  package var reviewedLinks: [(Element, Element)] {
    let all = isolations.map(\.domain)
    let served = cluster.apiServers.compactMap(\.node).flatMap { cluster.nodes[$0].domains }
    let sites = all.filter { site in
      all.count == 2
        || served.contains { $0.level == site.failureClass.name && $0.names.contains(site.name) }
    }
    guard all.count <= 3, sites.count == 2 || cluster.spansSites else { return [] }
    return sites.indices.flatMap { first in sites[(first + 1)...].map { (sites[first], $0) } }
  }

  /// Returns one failure for all the losses of a class that are survived, and one for each other outcome.
  private func singleFailures(of failureClass: FailureClass, kind: ReviewGroup.Kind)
    -> [ReviewedFailure]
  {
    let row = tolerance(of: .controlPlane, against: failureClass)
    // The tolerance counts on load balancers that may not exist.
    let count = min(
      row?.figures?.guaranteed ?? 0, knownBalancersTolerance(against: failureClass) ?? 0)
    if count > 0, row?.isUpperBound == false { return [.any(count, kind)] }
    let elements = elements(of: failureClass).filter { !enclosingDomains.contains($0) }
    let effects = elements.map { effect(of: .each([$0]))?.outcomes }
    let groups = effects.uniqued.map { effect in
      (effect: effect, elements: zip(elements, effects).filter { $1 == effect }.map(\.0))
    }
    if groups.count == 1, elements.count > 1 { return [.other(failureClass, than: [])] }
    let survived = groups.first { $0.effect == effect(of: .nothing)?.outcomes }
    guard let survived, survived.elements.count > 1 else {
      return groups.map { .each($0.elements) }
    }
    let others = groups.filter { $0.effect != survived.effect }.map(\.elements)
    return others.map { .each($0) } + [.other(failureClass, than: others.flatMap(\.self))]
  }

  private var multipleFailures: [ReviewedFailure] {
    // Load balancers on the control-plane nodes fail with those.
    let hasDedicated = entryPoint.isComplete && entryPoint.balancers.contains { $0.node == nil }
    let kinds: [ReviewGroup.Kind] = [.controlPlaneNode, .etcdMachine]
    return (kinds + (hasDedicated ? [.balancer] : [])).compactMap { kind in
      guard let figures = figures(of: .controlPlane, among: elements(ofKind: kind)),
        figures.guaranteed > 0, figures.weakestCut != nil
      else { return nil }
      return .any(figures.guaranteed + 1, kind)
    }
  }

  /// Returns the elements of a kind that have not failed.
  package func elements(ofKind kind: ReviewGroup.Kind) -> [Element] {
    kind.failureClass.map(elements(of:))
      ?? ReviewGroup.machines(of: cluster, without: gone).first { $0.kind == kind }?.elements ?? []
  }
}

extension ReviewGroup.Kind {
  /// The class that has exactly the elements of this kind, if there is one.
  var failureClass: FailureClass? {
    switch self {
    case .machine: .machine
    case .balancer: .loadBalancer
    case .domain(let level): .domain(level)
    case .controlPlaneNode, .etcdMachine, .etcdMember, .learner: nil
    }
  }
}

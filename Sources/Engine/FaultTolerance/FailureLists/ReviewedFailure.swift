package import ClusterModel

/// The loss that a row of a `FailureList` stands for. It names kinds of machine where it can, so that it
/// applies to the cluster both before and after a fix.
package enum ReviewedFailure: Hashable, Sendable {
  case nothing
  /// Any combination of this many machines, load balancers or failure domains.
  case any(Int, ReviewGroup.Kind)
  /// Any one of these elements.
  case each([Element])
  /// Any one element of a class, except those that have rows of their own.
  case other(FailureClass, than: [Element])
  /// One element from each list, unless the first contains the second.
  case pair([Element], [Element])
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
    case .nothing, .pair, .together, .restart: false
    }
  }

  /// The elements of an `each`, and none for any other case.
  package var namedElements: [Element] {
    if case .each(let elements) = self { elements } else { [] }
  }

  /// Whether whole failure domains of one type are lost.
  package var isOfDomains: Bool {
    switch self {
    case .any(_, .domain), .other(.domain, _): true
    default: namedElements.first?.isDomain == true
    }
  }

  /// Whether a service that the control plane needs fails as a whole, however redundant it is.
  package var isOfExternalService: Bool {
    [.dependency(.external), .dependency(.webhook)].contains(namedElements.first?.failureClass)
  }
}

extension Element {
  /// Whether the element is a failure domain.
  package var isDomain: Bool { if case .domain = failureClass { true } else { false } }
}

extension Assessment {
  /// A number of elements that fail together, and the elements to choose them from.
  package typealias Choice = (count: Int, among: [Element])

  /// Returns the choices that together make up the scenarios of a failure.
  package func choices(for failure: ReviewedFailure) -> [Choice] {
    switch failure {
    case .nothing, .link: []
    case .any(let count, let kind): [(count, elements(ofKind: kind))]
    case .each(let elements): [(1, elements.filter { event(of: $0) != nil })]
    case .other(let type, let named): [(1, elements(of: type).filter { !named.contains($0) })]
    case .pair(let firsts, let seconds): [(1, firsts), (1, seconds)]
    case .together(let failures): failures.map { ($0.count, elements(of: $0.failureClass)) }
    case .restart(let dependency): choices(for: .each([dependency]))
    }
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
    case .controlPlaneNode, .etcdMachine: nil
    }
  }
}

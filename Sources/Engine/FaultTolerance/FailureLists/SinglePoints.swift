internal import ClusterModel
internal import Syntax

/// The machines and failure domains that are single points of failure of a control plane.
package struct SinglePoints {
  private let assessment: Assessment
  private let all: [Element]

  package init(_ assessment: Assessment) {
    self.assessment = assessment
    all = assessment.singlePointsOfFailure(of: .controlPlane).certain
  }

  /// The machines whose loss alone causes an outage.
  package var machines: [Element] { all.filter { $0.failureClass == .machine } }

  /// The failure domains that are single points of failure in their own right, and not just because they
  /// contain one of `machines`. The types that a requirement names come first.
  package var independentDomains: [Element] {
    let cluster = assessment.cluster
    guard all.contains(where: \.isDomain), let mainLevel = cluster.mainLevel else { return [] }

    let levels = (cluster.requiredLevels + [mainLevel] + cluster.levelsWidestFirst).uniqued
    let map = MachineMap(assessment)
    let fatalDomains = levels.filter(assessment.hasFatalDomain).flatMap(domains)
    let independent = fatalDomains.filter { domain in
      !failsOnlyByOneMachine(domain, in: map) && !isOnlyDomainAroundMachine(domain, in: map)
    }

    // A zone and a rack that hold the same machines are one fault.
    return independent.uniqued(by: { domain in Set(map.contents[domain] ?? [domain]) })
  }

  /// Returns whether the domains of a type are single points of failure only because of machines
  /// that are single points of failure themselves.
  package func failsOnlyByOneMachine(_ level: String) -> Bool {
    let domains = domains(at: level)
    if domains.isEmpty { return false }

    let map = MachineMap(assessment)
    return domains.allSatisfy { failsOnlyByOneMachine($0, in: map) }
  }

  private func domains(at level: String) -> [Element] {
    all.filter { $0.failureClass == .domain(level) }
  }

  /// Returns whether a domain holds a single point of failure, and the loss of the rest of it is survived.
  private func failsOnlyByOneMachine(_ domain: Element, in map: MachineMap) -> Bool {
    let contents = map.contents[domain] ?? []
    let others = contents.filter { !all.contains($0) }
    let holdsSinglePoint = others.count < contents.count
    return holdsSinglePoint && assessment.afterFailing(others)[.controlPlane] != .down
  }

  /// Returns whether a domain is the only one of its type, and holds a single point of failure anyway.
  private func isOnlyDomainAroundMachine(_ domain: Element, in map: MachineMap) -> Bool {
    assessment.elements(of: domain.failureClass).count == 1
      && map.contents[domain, default: []].contains(where: all.contains)
  }
}

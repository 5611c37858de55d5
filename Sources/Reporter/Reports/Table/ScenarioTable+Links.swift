internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

extension ScenarioTable {
  /// The result of cutting off one failure domain, with an outcome for each service.
  private struct IsolationEffect: Hashable {
    let remark: String
    let outcomes: [MatrixOutcome]

    func row(title: String) -> Row {
      Row(title: title, contents: "", remark: remark, answers: outcomes.map { Answer(outcome: $0) })
    }
  }

  /// Returns a row for each site or zone that is cut off, with the status on the side that keeps quorum.
  static func linkRows(_ assessment: Assessment, services: [Service]) -> [Row] {
    let isolations = assessment.isolations
    guard let first = isolations.first else { return [] }

    // With two domains, isolating either one cuts the same link.
    if isolations.count == 2 {
      let title = "link between \(Words.listed(isolations.map(\.domain.name)))"
      return [effect(of: first, other: isolations[1].domain, on: services).row(title: title)]
    }

    var rows = isolations.count == 3 ? rowsBetweenSites(of: assessment, services: services) : []
    let noun = DomainType(first.domain.failureClass.name).noun
    let domains = isolations.map { isolation in
      (name: isolation.domain.name, effect: effect(of: isolation, other: nil, on: services))
    }
    for group in domains.grouped(by: \.effect) {
      let names = Words.listed(group.map(\.name), "or")
      rows.append(group[0].effect.row(title: "\(noun) \(names) isolated"))
    }
    return rows
  }

  /// Returns the rows for a cut link between two of three domains, which both still reach the third.
  private static func rowsBetweenSites(of assessment: Assessment, services: [Service]) -> [Row] {
    assessment.reviewedLinks.compactMap { one, other in
      guard let effect = assessment.effect(of: .link(one, other)) else { return nil }
      return Row(
        title: "link between \(one.name) and \(other.name)", contents: "",
        remark: effect.sides.count == 1
          ? "only the side of \(effect.sides[0].name) is certain to reach the etcd leader"
          : "only clients on a side that reaches the etcd leader can write",
        answers: services.map { Answer(outcome: effect.outcomes[$0] ?? .unknown) })
    }
  }

  /// Returns the status of the services on the side that keeps quorum. `other` is the opposite
  /// domain if there are only two.
  private static func effect(of isolation: Isolation, other: Element?, on services: [Service])
    -> IsolationEffect
  {
    let noun = DomainType(isolation.domain.failureClass.name).noun
    let isolatedName = other == nil ? "the isolated \(noun)" : Words.spoken(isolation.domain)
    let sides = [
      (name: isolatedName, status: isolation.inside),
      (name: other.map(Words.spoken) ?? "the rest", status: isolation.outside),
    ]

    let candidates = sides.filter { $0.status[.etcdQuorum] != .down }
    guard let side = candidates.first else {
      return IsolationEffect(
        remark: "neither side has quorum", outcomes: services.map { _ in .down })
    }
    guard candidates.count == 1, side.status[.etcdQuorum] == .works else {
      return IsolationEffect(
        remark: "it is unknown which side keeps quorum", outcomes: services.map { _ in .unknown })
    }

    let outcomes = services.map { service -> MatrixOutcome in
      switch side.status[service] {
      case .works: .works
      case .down: .down
      default: .unknown
      }
    }
    let clients =
      switch side.status[.apiWrite] {
      case .works: "and only clients on that side can write"
      case .down: "but clients cannot reach an API server there"
      default: "but it is unknown whether clients reach it"
      }
    return IsolationEffect(remark: "\(side.name) keeps quorum, \(clients)", outcomes: outcomes)
  }
}

extension Dependency {
  /// The failures that take the dependency down, as a clause without a subject:
  /// `goes down with zone a`, or `goes down only if db1 and db2 fail together`.
  var failureCondition: String {
    let places = replicas.map { replica in
      let domains = replica.domains.map {
        "\(Words.noun(DomainType($0.level).noun, for: $0.names.count)) \(Words.listed($0.names))"
      }
      return replica.machine ?? (domains.isEmpty ? nil : Words.listed(domains, "or"))
    }
    guard !places.isEmpty, !places.contains(nil) else { return "runs in an unknown location" }

    // A single replica is redundant too if it is in several domains of each type, such as zones a
    // and b.
    let spansDomains =
      replicas[0].machine == nil && replicas[0].domains.allSatisfy { $0.names.count > 1 }
    let isRedundant = replicas.count > 1 || spansDomains
    let all = Words.listed(places.compactMap(\.self))
    return isRedundant ? "goes down only if \(all) fail together" : "goes down with \(all)"
  }
}

internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The failure domains of the picture, each with the outcome of its loss.
extension PictureModel {
  /// Returns the bands sorted by name, followed by one for machines without a domain.
  static func bands(
    _ assessment: Assessment, _ failures: FailureList, _ machines: [PictureMachines.Machine],
    _ guests: [PictureGuest]
  ) -> [Band] {
    let level = assessment.cluster.mainLevel
    func place(_ machine: PictureMachines.Machine) -> FailureDomain? {
      machine.places.first { $0.level == level }
    }
    let places = Dictionary(
      machines.compactMap(place).map { ($0.names.joined(separator: " + "), $0.names) }
        + guests.compactMap(\.domain).map { ($0, $0.split(separator: " + ").map(String.init)) },
      uniquingKeysWith: { first, _ in first })
    let works = failures.isDrawn
    var bands = places.keys.sorted { $0.precedes($1) }.map { name in
      let own = machines.indices.filter {
        place(machines[$0])?.names.joined(separator: " + ") == name
      }
      if let names = places[name], names.count > 1 {
        let gap = "Down only if \(Words.listed(names)) are all lost."
        return Band(name: name, machines: own, gap: gap, isSpread: true)
      }
      let domain = Element(.domain(level ?? ""), name)
      return Band(name: name, machines: own, answer: works ? failures.answer(for: domain) : nil)
    }
    // Multi-domain components, such as a cloud load balancer, come first.
    bands = bands.filter(\.isSpread) + bands.filter { !$0.isSpread }
    let unplaced = machines.indices.filter {
      place(machines[$0]) == nil && !machines[$0].tiers.isEmpty
    }
    if !unplaced.isEmpty {
      var band = Band(name: nil, machines: unplaced)
      if !bands.isEmpty {
        band.gap = "These machines may share a \(level ?? "zone") with any other."
      } else if works {
        band.answer = failures.worstMachineAnswer
        if machines.count > 1 {
          band.gap = "Machines may share a zone, rack or hypervisor."
        }
      }
      bands.append(band)
    }
    if !works, !bands.isEmpty {
      let present = assessment.cluster.failures.isEmpty ? nil : assessment.now
      let outcomes = (present ?? assessment).outcomes(afterFailing: [])
      let status = (present ?? assessment).status(of: .controlPlane)
      let deciding = outcomes.first { $0.status == status }
      bands[0].answer = Answer(
        works: status == .down ? false : nil, title: status == .down ? "Down" : "Unknown",
        count: nil, why: status.reason ?? deciding?.why ?? "",
        headings: [present == nil ? "As configured" : "Now"], isDown: status == .down)
      bands[0].gap = ""
    }
    return bands
  }
}

extension FailureList {
  /// Whether a picture shows these results. If a service is down or unknown, it shows that instead.
  var isDrawn: Bool {
    !awaitsStart && assessment.excludedServices.isEmpty
      && assessment.status(of: .controlPlane) == .works
  }

  fileprivate func answer(for domain: Element) -> PictureModel.Answer? {
    let noun = Words.noun(of: domain.failureClass)
    return singles.first { $0.failure.namedElements.contains(domain) }.map {
      answer($0, headings: ["If the \(noun) is lost", "If lost"])
    }
  }

  /// The worst result of losing one machine, under a heading that names the machines that have it.
  fileprivate var worstMachineAnswer: PictureModel.Answer? {
    guard let worst = summary(of: .machine).first else { return nil }
    let rows = singles(of: .machine)
    let headings = ["If \(phrase(for: worst.failure)) is lost", "Worst machine failure"]
    guard worst.effect.result == .up, rows.count > 1 else {
      return answer(rows[0], headings: headings)
    }

    // The gauge counts etcd members.
    let row = rows.first { $0.effect.left.contains(where: \.isOfEtcd) } ?? rows[0]
    return answer(row, headings: headings, prefix: "at worst, ")
  }

  private func answer(_ row: Row, headings: [String], prefix: String = "") -> PictureModel.Answer {
    let (works, title): (Bool?, String) =
      switch row.effect.result {
      case .up, .degraded: (true, "Stays up")
      case .unknown: (nil, "Unknown")
      case .down: (false, row.effect.apiLoss?.sentenceCased ?? "Control plane down")
      }
    return .init(
      works: works, title: title, count: works == nil ? nil : gauge(for: row.effect),
      why: prefix + reason(for: row), headings: headings)
  }

  /// Returns the count behind the main cause of an outage, or else that of the etcd members.
  private func gauge(for effect: FailureEffect) -> PictureModel.Gauge? {
    switch effect.causes.first {
    case .noQuorum(let left, let needed):
      return .init(left: left.count, total: left.total, needed: needed)
    case .noAPIServer, .listedMembersLost:
      return .init(left: 0, total: cluster.apiServers.count, needed: 1)
    case .balancersLost(let used): return .init(left: 0, total: used.count, needed: 1)
    default: break
    }

    let total = cluster.etcd.voters.count
    guard effect.result != .down, cluster.etcd.isComplete, total > 0 else { return nil }
    let left = effect.left.first { $0.tier == .etcd(position: 0) }?.count ?? total
    return .init(left: left, total: total, needed: cluster.membersNeeded(in: cluster.etcd))
  }
}

extension FailureEffect {
  /// The loss, if only the path to the API is affected.
  fileprivate var apiLoss: String? {
    lostServices.allSatisfy { $0 == .apiWrite || $0 == .nodeHeartbeats } ? partialLoss : nil
  }
}

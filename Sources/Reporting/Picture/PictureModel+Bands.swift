internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The failure domains of the picture, each with the outcome of its loss.
extension PictureModel {
  /// Returns the bands sorted by name, followed by one for machines without a domain.
  static func bands(
    _ assessment: Assessment, _ machines: [PictureMachines.Machine], _ guests: [PictureGuest],
    _ level: String?
  ) -> [Band] {
    func place(_ machine: PictureMachines.Machine) -> FailureDomain? {
      machine.places.first { $0.level == level }
    }
    let places = Dictionary(
      machines.compactMap(place).map { ($0.names.joined(separator: " + "), $0.names) }
        + guests.compactMap(\.domain).map { ($0, $0.split(separator: " + ").map(String.init)) },
      uniquingKeysWith: { first, _ in first })
    let works = assessment.status(of: .controlPlane) == .works
    var bands = places.keys.sorted { $0.precedes($1) }.map { name in
      let own = machines.indices.filter {
        place(machines[$0])?.names.joined(separator: " + ") == name
      }
      if let names = places[name], names.count > 1 {
        let gap = "Down only if \(Words.listed(names)) are all lost."
        return Band(name: name, machines: own, gap: gap, isSpread: true)
      }
      let domain = Element(.domain(level ?? ""), name)
      let aftermath = assessment.aftermath(of: [domain])
      let worst = assessment.afterFailing([domain], suspectingUnplaced: true)[.controlPlane]
      let doubtful = Answer(
        works: nil, title: "Unknown", count: nil, why: "it may hold machines with no known location"
      )
      let result = aftermath.status == .works && worst != .works ? doubtful : answer(aftermath)
      return Band(name: name, machines: own, answer: works ? result : nil)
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
        let all = machines.map { assessment.aftermath(of: [$0.element]) }
        // A known outage comes before a loss whose outcome is unknown.
        let hasTolerance =
          assessment.tolerance(of: .controlPlane, against: .machine)?.figures != nil
        let known = all.filter { $0.status.reason == nil }
        let worst = (hasTolerance ? known : all).min { Self.rank($0) < Self.rank($1) }
        band.answer = worst.map(answer)
        if worst?.status == .works, known.count < all.count,
          let doubt = uncertainLoss(in: assessment)
        {
          band.answer = Answer(works: nil, title: "Unknown", count: nil, why: doubt)
        }
        if machines.count > 1 {
          band.gap = "Machines may share a zone, rack or hypervisor."
        }
      }
      bands.append(band)
    }
    if !works, !bands.isEmpty {
      let aftermath = assessment.aftermath(of: [])
      let isDown = aftermath.status == .down
      bands[0].answer = Answer(
        works: isDown ? false : nil, title: isDown ? "Down" : "Unknown", count: nil,
        why: aftermath.why, isDown: isDown)
      bands[0].gap = ""
    }
    return bands
  }

  /// Returns a phrase on the machines for whose loss the table of failures has no result.
  private static func uncertainLoss(in assessment: Assessment) -> String? {
    let names = assessment.elements(of: .machine).filter {
      assessment.effect(of: .each([$0]))?.outcomes.values.contains(.unknown) == true
    }.map { assessment.cluster.title(of: $0) ?? $0.name }
    return names.isEmpty ? nil : "losing \(Words.few(names)) may cause an outage"
  }

  /// Returns a sort key that orders the worst outcome first.
  private static func rank(_ aftermath: Aftermath) -> (Int, Int) {
    (aftermath.status == .works ? 1 : 0, aftermath.count?.left ?? 0)
  }

  private static func answer(_ aftermath: Aftermath) -> Answer {
    let why = Words.left(aftermath)
    switch aftermath.status {
    case .works:
      return Answer(works: true, title: "Stays up", count: aftermath.count, why: why)
    case .down:
      return Answer(works: false, title: "Control plane down", count: aftermath.count, why: why)
    case .unknown:
      return Answer(works: nil, title: "Unknown", count: nil, why: why)
    }
  }
}

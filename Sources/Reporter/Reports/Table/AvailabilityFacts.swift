internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

extension Assessment {
  /// The availability and the downtime of API writes; `nil` without failure rates.
  var availabilityWords: (percentage: String, downtime: String)? {
    guard status(of: .apiWrite) == .works, let share = unavailability(of: .apiWrite) else {
      return nil
    }
    return availabilityWords(unavailability: share)
  }

  /// Returns the availability and the downtime for a fraction of the time.
  package func availabilityWords(unavailability share: Double) -> (
    percentage: String, downtime: String
  ) {
    let prefix = hasAvailabilityRequirement ? "" : "about "
    let downtime = "\(prefix)\(yearlyDowntime(unavailability: share)) a year"
    return (Self.availabilityPercentage(unavailability: share), downtime)
  }

  /// Returns the downtime in a year, such as `34 minutes`.
  func yearlyDowntime(unavailability share: Double) -> String {
    // A requirement shows the figure with two decimals, and a page must not have two figures.
    let downtime = YearlyDowntime(unavailability: share)
    return hasAvailabilityRequirement ? downtime.precise : downtime.rounded
  }

  private var hasAvailabilityRequirement: Bool {
    cluster.stated.requirements?.unavailability != nil
  }

  /// The availability of API writes, with the rates behind it; empty without failure rates.
  var availabilityFacts: [ReviewFacts.Fact] {
    guard let (percentage, downtime) = availabilityWords else { return [] }
    return [
      ("API writes", "\(percentage) available, down \(downtime)"),
      ("Failure rates", failureRatePhrases.joined(separator: "; ")),
      ("Left out", Words.listed(availabilityOmissions)),
    ]
  }

  /// The rates behind the availability.
  var failureRatePhrases: [String] { failureRates.map(phrase) }

  /// The rates by type, which read the same for any design, unless one has more details.
  var briefFailureRatePhrases: [String] {
    guard let rates = cluster.stated.failureRates, rates.elements.isEmpty,
      rates.classes.values.allSatisfy({ $0.repairHours == nil })
    else { return failureRatePhrases }

    return rates.classes.sorted { $0.key < $1.key }.map { name, rate in
      "each \(Words.noun(of: FailureClass(name))) \(Self.downShare(rate))"
    }
  }

  /// The causes of downtime that the availability omits.
  var availabilityOmissions: [String] {
    let processes: [FailureClass] = [.etcdMember, .apiServer, .loadBalancer]
    // If no process has a failure rate, "processes" covers them all. Otherwise, name each type.
    let hasRatedProcess = failureRates.flatMap(\.elements).contains {
      processes.contains($0.failureClass)
    }
    var omissions = classesWithoutFailureRate(by: .apiWrite).map { type in
      guard processes.contains(type) else { return "failures of \(Words.plural(of: type))" }
      return
        "crashes of \(hasRatedProcess ? Words.plural(of: type) : "processes") on working machines"
    }.uniqued
    if hasUnratedBalancerMachines {
      omissions.append("failures of load balancer machines")
    } else if foundBalancerTolerance != nil {
      // If the list of load balancers may be incomplete, the model never loses all of them.
      omissions.append("the loss of all load balancers that were found")
    }
    return omissions + [
      "failover time", "maintenance", "shared causes other than the failure domains",
    ]
  }

  /// Whether the nodes have a failure rate, but a machine that runs only a load balancer has none.
  private var hasUnratedBalancerMachines: Bool {
    let rated = failureRates.flatMap(\.elements)
    return rated.contains { $0.failureClass == .node }
      && elements(of: .machine).contains { machine in
        cluster.balancers.contains { $0.node == nil && $0.machineName == machine.name }
          && !rated.contains(machine)
      }
  }

  /// Returns the availability, rounded down, with enough decimals to show two digits of the
  /// unavailability: 0.00012 gives `99.988%`.
  private static func availabilityPercentage(unavailability: Double) -> String {
    var scale = 10
    while scale < 1_000_000_000, unavailability * 100 * Double(scale) < 10 { scale *= 10 }

    // The small addend keeps a floating-point error from lowering the last digit.
    let scaledPercentage = (1 - unavailability) * 100 * Double(scale) + 1e-6
    return Int(scaledPercentage.rounded(.down)).decimals(per: scale) + "%"
  }

  /// Returns the words for the elements that have one failure rate.
  private func subject(for elements: [Element]) -> String {
    guard let type = elements.first?.failureClass else { return "" }
    let noun = Words.noun(of: type)
    if self.elements(of: type).count == elements.count { return "each \(noun)" }

    let balancerMachines = MachineMap(self).kinds.filter { $0.value == .balancer }.keys
    if Set(elements) == Set(balancerMachines) { return "each load balancer machine" }
    return "\(noun) \(Words.few(elements.map(\.name)))"
  }

  private static func downShare(_ rate: FailureRate) -> String {
    // Two digits would round 99.5% up to 100%.
    let percentage =
      rate.unavailability > 0.5
      ? RequirementResult.percent(rate.unavailability)
      : SignificantDigits.two(rate.unavailability * 100) + "%"
    return "down \(percentage) of the time"
  }

  /// Returns a phrase such as `each node down 1% of the time`. If the repair time (MTTR) is known,
  /// it adds that and the mean time between failures (MTBF).
  private func phrase(_ rate: FailureRate, _ elements: [Element]) -> String {
    let subject = subject(for: elements)
    let share = Self.downShare(rate)
    guard let repair = rate.repairHours, rate.unavailability > 0 else {
      return "\(subject) \(share)"
    }
    func duration(_ hours: Double) -> String {
      // The cap keeps the conversion to `Int` from overflowing.
      Timestamp.duration(Int(min(1e15, hours * 3600).rounded()))
    }
    let hoursBetweenFailures = repair * (1 - rate.unavailability) / rate.unavailability
    return "\(subject) \(share) (MTBF \(duration(hoursBetweenFailures)), MTTR \(duration(repair)))"
  }
}

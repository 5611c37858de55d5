internal import ClusterModel
internal import SpecFormats
internal import Syntax

/// Writes requirements and failure rates in the most familiar form that reads back as the same value.
extension SpecBuilder {
  var requirements: JSONValue? {
    guard let stated = cluster.stated.requirements else { return nil }
    var map = SpecMap()
    map.add("survive", .list(stated.survive.map(goal)))
    if let failures = stated.duringMaintenance?.value {
      map.addEvenIfEmpty("duringMaintenance", Self.counts(failures).value)
    }
    map.add("availability", stated.unavailability.map { Self.availability(allowing: $0.value) })
    map.add("controllerTakeover", stated.controllerTakeover.map { GoDuration.format($0.value) })
    map.add(
      "certificatesValidFor", stated.certificatesValidFor.map { Timestamp.duration($0.value) })
    map.add("dataLoss", stated.dataLoss.map { Timestamp.duration($0.value) })
    return map.value
  }

  private func goal(_ goal: Requirements.Survive) -> JSONValue {
    var map = Self.counts(goal.failures)
    let text = goal.failures.described
    if goal.service != .controlPlane {
      map.add("of", goal.service.rawValue)
    } else if !isCompact, RequirementsReader.parseFailures(text) == goal.failures {
      return .text(text)
    }
    return map.value
  }

  private static func counts(_ failures: [Requirements.Failures]) -> SpecMap {
    var map = SpecMap()
    for failure in failures.summed { map.add(failure.writtenName, .number("\(failure.count)")) }
    return map
  }

  private static func availability(allowing unavailability: Double) -> JSONValue {
    func rounded(_ value: Double) -> Double { (value * 1e9).rounded() / 1e9 }
    let percentage = "\(rounded(100 * (1 - unavailability)))%".replacing(".0%", with: "%")
    if RequirementsReader.unavailability(ofPercentage: percentage) == unavailability {
      return .text(percentage)
    }
    let minutes = rounded(unavailability * Requirements.minutesPerYear)
    return .object([("minutesPerYear", .number("\(minutes)"))])
  }

  var assumptions: JSONValue? {
    guard let stated = cluster.stated.failureRates else { return nil }
    return .object(
      Set(stated.classes.keys).union(stated.elements.keys).sorted().map { name in
        var map = stated.classes[name].map(Self.rate) ?? SpecMap()
        let events = stated.elements[name, default: [:]].sorted { $0.key < $1.key }
        map.add("events", .object(events.map { ($0.key, Self.rate($0.value).value) }))
        return (name, map.value)
      })
  }

  private static func rate(_ rate: FailureRate) -> SpecMap {
    func duration(hours: Double) -> String {
      let nanoseconds = Int64(min(hours * 3.6e12, 9e18).rounded())
      return nanoseconds.isMultiple(of: LeaseTimings.second)
        ? Timestamp.duration(Int(nanoseconds / LeaseTimings.second))
        : GoDuration.format(nanoseconds)
    }
    var map = SpecMap()
    let repair = rate.repairHours ?? 0
    let uptime = (repair / rate.unavailability - repair).rounded()
    if (1..<1e6).contains(uptime), repair / (uptime + repair) == rate.unavailability {
      map.add("mtbf", duration(hours: uptime))
    } else {
      map.add("unavailability", .number("\(rate.unavailability)"))
    }
    map.add("mttr", rate.repairHours.map(duration))
    return map
  }
}

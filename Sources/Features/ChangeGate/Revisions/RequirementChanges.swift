internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// Compares what is required of a cluster. Dropping a requirement weakens the gate itself, so it is
/// a regression even if the topology is the same.
enum RequirementChanges {
  /// Returns a fact for each requirement that was dropped, relaxed, added or tightened.
  static func facts(from old: Requirements?, to new: Requirements?) -> [DiffReport.Fact] {
    let (before, after) = (old?.allFailuresToSurvive ?? [], new?.allFailuresToSurvive ?? [])
    let dropped = before.filter { entry in !after.contains { implies($0, entry) } }
    let added = after.filter { entry in !before.contains { implies($0, entry) } }
    func fact(_ entry: Requirements.Survive, isDropped: Bool) -> DiffReport.Fact {
      let service = entry.service == .controlPlane ? "" : " for \(entry.service.rawValue)"
      return .init(
        .requirement, subject: "requirement \"\(entry.failures.described)\"\(service)",
        service: entry.service, before: .init(isDropped ? "required" : "not required"),
        after: .init(isDropped ? "dropped" : "required"), direction: isDropped ? .worse : .changed)
    }
    let limits = [
      limit(
        "requirement.availability", "downtime limit", old?.unavailability, new?.unavailability
      ) { "\(ClusterFigures.formatNumber($0 * Requirements.minutesPerYear)) min/year" },
      limit(
        "requirement.controllerTakeover", "controller and scheduler failover limit",
        old?.controllerTakeover,
        new?.controllerTakeover
      ) { GoDuration.format($0) },
      limit(
        "requirement.dataLoss", "data loss limit", old?.dataLoss, new?.dataLoss,
        text: Timestamp.duration),
      // This one is a minimum, so it is negated to compare like the other limits.
      limit(
        "requirement.certificatesValidFor", "required certificate validity",
        old?.certificatesValidFor?.map { -$0 }, new?.certificatesValidFor?.map { -$0 }
      ) { Timestamp.duration(-$0) },
    ]
    return dropped.map { fact($0, isDropped: true) } + added.map { fact($0, isDropped: false) }
      + limits.compactMap(\.self)
  }

  /// Returns a fact for each requirement of a design that the running cluster does not provably meet.
  static func facts(ofDesign design: Assessment, running: Assessment) -> [DiffReport.Fact] {
    let planned = RequirementResult.all(of: design)
    return RequirementResult.all(of: running).compactMap { result in
      guard let old = planned.first(where: { $0.id == result.id }), old.status != result.status
      else { return nil }
      return .init(
        .requirement, subject: "requirement \"\(result.text)\"", before: .init(old.status.word),
        after: .init(result.status.word),
        direction: result.status == .notMet ? .worse : .changed)
    }
  }

  /// Returns a fact if a profile that was set explicitly has become less strict.
  static func facts(fromProfile old: Profile?, to new: Profile) -> [DiffReport.Fact] {
    guard let old, old.isStricter(than: new) else { return [] }
    return [
      .init(
        .profile, subject: "profile", before: .init(old.rawValue), after: .init(new.rawValue),
        direction: .worse)
    ]
  }

  /// Returns whether every cluster that meets `strong` also meets `weak`.
  private static func implies(_ strong: Requirements.Survive, _ weak: Requirements.Survive) -> Bool
  {
    guard strong.service == weak.service || strong.service == .controlPlane else { return false }
    var spare = Dictionary(strong.failures.map { ($0.failureClass, $0.count) }, uniquingKeysWith: +)
    for failures in weak.failures {
      spare[failures.failureClass, default: 0] -= failures.count
    }
    // Every node is a machine.
    spare[.machine, default: 0] += min(0, spare.removeValue(forKey: .node) ?? 0)
    return spare.values.allSatisfy { $0 >= 0 }
  }

  private static func limit<Value: Comparable>(
    _ name: String, _ title: String, _ old: Located<Value>?, _ new: Located<Value>?,
    text: (Value) -> String
  ) -> DiffReport.Fact? {
    guard old?.value != new?.value else { return nil }
    let isRelaxed = old.map { old in new.map { $0.value > old.value } ?? true } ?? false
    return .init(
      .limit(name), subject: title, before: .init(old.map { text($0.value) } ?? "none"),
      after: .init(new.map { text($0.value) } ?? "none"), direction: isRelaxed ? .worse : .changed)
  }
}

extension Profile {
  func isStricter(than other: Profile) -> Bool {
    Profile.allCases.drop { $0 != other }.dropFirst().contains(self)
  }
}

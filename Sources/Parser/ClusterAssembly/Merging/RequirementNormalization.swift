package import ClusterModel
internal import Syntax

extension Requirements {
  /// Returns the requirements with their class names normalized, so that `1 Zone` and `1 zones`
  /// refer to the level `zone`.
  package func normalizingClassNames(_ levels: [String]) -> Requirements {
    Requirements(
      survive: survive.named(like: levels),
      duringMaintenance: duringMaintenance?.map { $0.named(like: levels) },
      unavailability: unavailability, controllerTakeover: controllerTakeover,
      certificatesValidFor: certificatesValidFor, dataLoss: dataLoss)
  }

  /// Returns a missing fact for each requirement that cannot be checked.
  func missingFacts(_ levels: [String], hasBalancers: Bool) -> [MissingFact] {
    uncheckable(levels, hasBalancers: hasBalancers).map { entry in
      MissingFact(
        about: "cluster", fact: entry.level,
        message: "cannot check the requirement \"\(entry.failures.described)\": \(entry.reason)",
        span: entry.span)
    }
  }
}

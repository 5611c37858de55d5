package import ClusterModel
internal import Syntax

extension Requirements {
  /// Returns the requirements with their class names normalized, so that `1 Zone` and `1 zones`
  /// refer to the level `zone`.
  package func normalizingClassNames(_ levels: [String]) -> Requirements {
    let names = levels + FailureClass.names
    func bare(_ name: String) -> String {
      let name = name.inLowercase
      let singular = name.hasSuffix("s") ? String(name.dropLast()) : name
      // A description's key `dc` is read as `datacenter`.
      return singular == "dc" ? "datacenter" : singular
    }
    func called(_ failures: [Failures]) -> [Failures] {
      failures.map { failure in
        guard !names.contains(failure.className),
          let name = names.first(where: { bare($0) == bare(failure.className) })
        else { return failure }
        return Failures(className: name, count: failure.count)
      }
    }
    return Requirements(
      survive: survive.map {
        Survive(failures: called($0.failures), service: $0.service, span: $0.span)
      }, duringMaintenance: duringMaintenance.map { $0.map(called) },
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

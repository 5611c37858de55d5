internal import ClusterModel
package import FaultTolerance
internal import Syntax

extension Assessment {
  /// Returns the summary's assumptions and unknowns that an answer about named failures depends on.
  /// Unknown failure domains are not among them, and neither are the `stated` conditions.
  package func caveats(besides stated: [Condition] = [], withClientAccess: Bool = true)
    -> (assumed: [String], unknown: [String])
  {
    let summary = summaryWithoutFix
    let unrelated =
      ["zones"] + cluster.levels.map { "\($0) tolerance" }
      + (withClientAccess ? [] : ["how clients reach"])
    return (
      summary.assumed.filter { assumption in
        !stated.map(\.assumption).contains(assumption)
          && !enclosingDomains.contains {
            assumption.hasPrefix("\(Words.nameWithType($0)) stays up")
          }
      },
      summary.unknown.filter { !unrelated.contains(where: $0.hasPrefix) }
    )
  }
}

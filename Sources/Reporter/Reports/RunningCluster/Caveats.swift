package import ClusterModel
package import FaultTolerance

extension Assessment {
  /// Returns the summary's assumptions and unknowns that an answer about named failures depends on.
  /// Unknown failure domains are not among them, and neither are the `stated` conditions.
  package func caveats(besides stated: [Condition] = [], withClientAccess: Bool = true)
    -> (assumed: [Assumption], unknown: [Unknown])
  {
    let evidence = Evidence(self)
    return (
      evidence.assumed.filter { assumption in
        if case .domainStaysUp = assumption { return false }
        return !stated.contains { $0.assumption == assumption }
      },
      evidence.unknown.filter {
        !$0.isAboutDomains && (withClientAccess || !$0.isAboutClientAccess)
      }
    )
  }
}

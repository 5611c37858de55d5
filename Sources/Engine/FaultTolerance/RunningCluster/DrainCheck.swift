/// A check of `can-drain`. Its name is the stable code for an answer's reason, for the things that were
/// not checked, and for `--skip`.
package enum DrainCheck: String, CaseIterable, Sendable {
  case outage
  case alreadyDown = "already-down"
  case margin
  case cordons
  case webhooks
  case certificates
  case componentHealth = "component-health"
  case memberLocation = "member-location"
  case memberList = "member-list"
  case loadBalancer = "load-balancer"
  case hostConfig = "host-config"
  case requests
  case leases
  case staleInput = "stale-input"
  case unknownMachine = "unknown-machine"
  case incompleteInput = "incomplete-input"

  /// The checks that an operator can know better than the input. The others have no override.
  package static let skippable: [DrainCheck] = [
    .cordons, .webhooks, .certificates, .componentHealth, .memberLocation, .loadBalancer,
  ]
}

/// The status of a service.
package enum ServiceStatus: Sendable, Hashable {
  case works
  case down
  /// A fact is missing or the analysis exceeds its budget, as the string explains.
  case unknown(String)

  /// The reason why the status is unknown.
  package var reason: String? {
    if case .unknown(let reason) = self { reason } else { nil }
  }

  /// The name used in reports.
  package var name: String {
    switch self {
    case .works: "works"
    case .down: "down"
    case .unknown: "unknown"
    }
  }
}

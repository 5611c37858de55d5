internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Footnotes on requests that fail or hang although the API is up.
enum ConnectionNotes {
  private static let maxClauses = 3

  /// Returns the footnote for backends that keep getting requests after they fail.
  static func misrouting(_ misroutings: [Misrouting]) -> String {
    let cause: String
    if misroutings.count <= maxClauses {
      cause = misroutings.map(\.clause).joined(separator: "; ")
    } else {
      let balancers = misroutings.map(\.balancer).uniqued
      cause =
        "\(Words.listed(balancers)) \(balancers.count == 1 ? "keeps" : "keep") routing to "
        + "failed API servers for lack of a /readyz health check"
    }
    return "A share of new connections fails until the API server is back: \(cause)."
  }

  /// Returns the footnote for connections to a dead node that the load balancers leave open.
  static func hang(_ assessment: Assessment) -> String {
    let balancers = assessment.balancersKeepingConnections
    let names = balancers.map(\.machineName).uniqued
    let takeover = assessment.timing(.takeoverAfterHang).latestDigits.map {
      ", and a controller manager or scheduler takeover can take \($0) s"
    }
    let fix =
      balancers.contains { $0.format == .haproxy }
      ? " In HAProxy, set on-marked-down shutdown-sessions." : ""
    return
      "\(Words.listed(names)) \(names.count == 1 ? "leaves" : "leave") connections to a dead "
      + "node open, so connected clients hang for up to \(Assessment.clientPingSeconds) s"
      + "\(takeover ?? "").\(fix)"
  }
}

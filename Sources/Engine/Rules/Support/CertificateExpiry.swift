import ClusterModel
import FaultTolerance
import Syntax

extension ClusterView {
  /// Returns one violation for all of these certificates, at the one that expires first.
  func expiryViolation(of certificates: [Certificate]) -> [Violation] {
    let sorted = certificates.sorted { $0.expires < $1.expires }
    guard let first = sorted.first, let clause = sorted.expiryClause else { return [] }
    var violation = Violation(clause, at: first.span)
    violation.related = sorted.uniqued(by: \.machine).dropFirst().prefix(8).map {
      .init("\($0.role.rawValue) on \($0.machine ?? "an unidentified node")", at: $0.span)
    }
    if sorted.count > 1 {
      violation.notes = [
        "this affects the \(Words.listed(sorted.map(\.role.rawValue).uniqued)) certificates"
      ]
    }
    let last = sorted.map(\.date).max() ?? ""
    violation.notes += assessment.expiryOutages.filter { $0.date <= last }.map {
      "without renewal, \($0.clause)"
    }
    if first.hasExpired, first.role != .loopback {
      violation.notes.append(
        "open connections keep working after expiry, so the pods can still look Ready")
    }
    let checked = Set(cluster.certificates.filter(\.isOnDisk).map(\.machine))
    if sorted.contains(where: { $0.role == .loopback && !checked.contains($0.machine) }) {
      violation.notes.append(
        "the certificate files on disk probably expire too, and a restart does not renew them; "
          + "check them first with --ssh")
    }
    if sorted.contains(where: { $0.machine == nil }) {
      violation.notes.append(
        "to see the effect on the cluster, put each report in a directory named after its node")
    }
    violation.help = sorted.map(\.renewal).uniqued.joined(separator: "; ")
    return [violation]
  }
}

extension ExampleCluster {
  /// Returns a spec in which m1's etcd peer certificate expires on `date`.
  static func certificate(expiring date: String) -> String {
    spec(
      "controlPlane:", "  nodes: [{name: m1, certificates: {etcd-peer: \(date)}}, m2, m3]",
      "etcd: stacked")
  }
}

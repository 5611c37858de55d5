import ClusterModel
import Syntax

struct CertificateExpired: Rule {
  private static let partialGrade = Grade.alwaysWarning.only("every service stays up without it")

  static let about = RuleMetadata(
    name: "certificate-expired", category: .pki, grades: [.refused, partialGrade],
    summary: "A certificate that the control plane needs has expired.",
    rationale: """
      A component with an expired certificate cannot open or accept new connections. Existing \
      connections keep working, so the outage often starts only with the next restart.
      """,
    remedy: "Renew the certificate, and restart the component that uses it.",
    sources: [
      "kubernetes.io, Certificate Management with kubeadm", "docs.k3s.io, k3s certificate",
    ],
    examples: [
      .bad(ExampleCluster.certificate(expiring: "⟦2021-03-04⟧")),
      .good(ExampleCluster.certificate(expiring: "2099-03-04")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let expired = view.cluster.certificates.filter(\.hasExpired)
    return view.expiryViolation(of: expired).map { violation in
      guard !expired.contains(where: \.stopsComponent) else { return violation }
      var warning = violation
      warning.grade = Self.partialGrade
      warning.notes = ["\(Words.listed(expired.compactMap(\.role.affectedRequests).uniqued)) fail"]
      return warning
    }
  }
}

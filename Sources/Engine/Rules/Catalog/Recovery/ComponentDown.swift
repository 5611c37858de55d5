import ClusterModel
import FaultTolerance
import Syntax

struct ComponentDown: Rule {
  private static let noMarginGrade = Grade.mistake.only("another failure causes an outage")
  private static let outageGrade = Grade.refused.only("a control-plane service is down")

  static let about = RuleMetadata(
    name: "component-down", category: .recovery,
    grades: [.alwaysWarning, noMarginGrade, outageGrade],
    summary: "A control-plane machine or component of a running cluster is down.",
    rationale: """
      The designed fault tolerance holds only while everything is up. A failed etcd member still \
      counts toward quorum, and etcd rejects new members until it is back or removed.
      """,
    remedy: """
      Bring the machine or component back. If a machine is gone for good, `haplan migrate INPUT \
      --dead NODE` prints the steps that replace it. See `haplan explain recovery`.
      """,
    sources: ["etcd.io docs, Runtime reconfiguration: replace a failed machine"],
    examples: [
      .bad(exampleNodes("⟦s2⟧     NotReady"), file: "nodes.txt"),
      .good(exampleNodes("s2     Ready   "), file: "nodes.txt"),
    ])

  private static func exampleNodes(_ second: String) -> String {
    """
    NAME   STATUS     ROLES                       AGE   VERSION
    s1     Ready      control-plane,etcd,master   41d   v1.33.4+k3s1
    \(second)   control-plane,etcd,master   41d   v1.33.4+k3s1
    s3     Ready      control-plane,etcd,master   41d   v1.33.4+k3s1

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    if let pasted = cluster.stated.presence.pastedError,
      case .reported(_, let nextStep) = view.assessment.damage
    {
      // Nothing is known to be down, so the rule's own remedy does not apply.
      var violation = Violation(pasted.value.meaning, at: pasted.span)
      violation.help = nextStep
      if pasted.value.provesOutage { violation.grade = Self.outageGrade }
      return [violation]
    }
    // etcd-stale-member reports a member that no longer matches its node.
    let stale = cluster.etcd.members.filter(\.isMachineGone).map(\.name)
    let moved = cluster.movedNodes.filter { stale.contains($0.member) }.map(\.node)
    let failures = cluster.failures.filter { !moved.contains(cluster.machine(of: $0)) }
    // Alarms and expired certificates have rules of their own.
    guard let first = failures.first, let damage = view.assessment.damage,
      ![.rejectsWrites(.noSpace), .rejectsWrites(.corrupt), .expiredCertificates].contains(damage)
    else { return [] }
    let margin = view.assessment.confirmedMargin
    let clauses = cluster.spoken(failures)
    var violation = Violation(
      cluster.refusal ?? "\(Words.listed(clauses)): \(margin.spoken(clauses.count))", at: first.span
    )
    violation.related = failures.dropFirst().uniqued(by: \.span).filter { $0.span != first.span }
      .prefix(4).map { .init($0.reason, at: $0.span) }
    violation.notes = cluster.movedNodes.filter { !moved.contains($0.node) }.map(\.clause)
    if view.assessment.isEndangered { violation.grade = Self.noMarginGrade }
    if case .down = margin { violation.grade = Self.outageGrade }
    violation.isUnconfirmed = mayBeStarting(view)
    return [violation]
  }

  /// Returns whether the only evidence is that every control-plane node is NotReady, as it is until
  /// a network plugin is installed. An API server was up to report that.
  private func mayBeStarting(_ view: ClusterView) -> Bool {
    let notReady = view.cluster.failures.filter {
      if case .notReady = $0.cause { true } else { false }
    }
    return notReady.count == view.cluster.failures.count
      && notReady.count >= view.cluster.controlPlaneNodes.count
  }
}

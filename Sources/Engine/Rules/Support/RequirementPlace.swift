import ClusterModel
import FaultTolerance
import Syntax

extension ClusterView {
  /// Returns whether the requirement at `span` is in the cluster's own files, not in a policy.
  func isOwn(requirementAt span: Span) -> Bool { cluster.files.contains(span.file) }

  /// Returns a violation of the requirement written at `span`. A policy covers many clusters, so its
  /// violations are reported, and can be suppressed, in the cluster's own files.
  func violation(_ message: String, ofRequirementAt span: Span) -> Violation {
    let isOwn = isOwn(requirementAt: span)
    var violation = Violation(
      message, at: isOwn ? span : cluster.controlPlaneStatedAt ?? cluster.anchor)
    // Rules on the same requirement can supersede each other.
    violation.subject = "requirement \(span.file.rawValue):\(span.start)"
    if file(span.file) == nil {
      let isTakeover = span == cluster.stated.requirements?.controllerTakeover?.span
      violation.notes = ["required by \(isTakeover ? "--failover" : "--survive")"]
    } else if !isOwn {
      violation.related = [.init("required here", at: span)]
    }
    return violation
  }
}

extension RequirementOutcome {
  /// The requirement as the subject of a finding: its failures, or else its key in a spec.
  var risk: Risk {
    switch kind {
    case .survive(let entry, _):
      Risk(
        entry.failures.described
          + (entry.service == .controlPlane ? "" : " for \(entry.service.rawValue)"))
    case .maintenance: Risk("duringMaintenance")
    case .availability: Risk("availability")
    case .takeover: .slowTakeover
    case .certificateOrBackup(let result): Risk(result.key)
    case .unread(let key): Risk(key)
    }
  }
}

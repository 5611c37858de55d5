internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

extension LabeledLine {
  static let afterFix = "After the fix"
  /// The label of a result that also needs changes by hand, besides those of a command.
  static let afterAllChanges = "After all changes"
}

extension [LabeledLine] {
  /// Returns the lines with the headline that the cluster would have after a fix.
  ///
  /// `fixed` is the cluster after the automatic edits, and `advised` has the manual changes too.
  /// With both, the lines are "After the fix" and, if it differs, "After all changes". Either one
  /// alone is "After the fix". An incomplete topology gets no line.
  static func outlooks(ofCommand fixed: Assessment?, ofAdvice advised: Cluster?) -> Self {
    func title(_ assessment: Assessment?) -> String? {
      guard let assessment, assessment.cluster.isControlPlaneComplete,
        !assessment.cluster.hasSupposed
      else { return nil }
      return Headline(assessment).title
    }

    let afterAllChanges = advised.map { cluster in
      let assessment = Assessment(cluster)
      return assessment.onceStarted ?? assessment
    }
    guard let fixed else { return Self(LabeledLine.afterFix, [title(afterAllChanges)]) }

    var lines = Self(LabeledLine.afterFix, [title(fixed)])
    lines += Self(LabeledLine.afterAllChanges, [title(afterAllChanges)])
    return lines.uniqued(by: \.text)
  }

  /// The text of "After the fix".
  var afterFix: String? { first { $0.label == Element.afterFix }?.text }
}

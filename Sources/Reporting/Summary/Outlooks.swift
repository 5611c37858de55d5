internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension Summary.Line {
  static let afterFix = "After the fix"
  /// The label of a result that also needs changes by hand, besides those of a command.
  static let afterAllChanges = "After all changes"
}

extension [Summary.Line] {
  /// Returns the results of a fix. If a command edits the cluster, "After the fix" is what it leaves.
  /// `advised` is the cluster with the changes that the user has to make too.
  static func outlooks(ofCommand fixed: Assessment?, ofAdvice advised: Cluster?) -> Self {
    func title(_ assessment: Assessment?) -> String? {
      guard let assessment, assessment.cluster.isControlPlaneComplete,
        !assessment.cluster.hasSupposed
      else { return nil }
      return Headline(assessment).title
    }

    let whole = advised.map { Assessment($0) }.map { $0.onceStarted ?? $0 }
    guard fixed != nil else { return .init(Element.afterFix, [title(whole)]) }
    let lines =
      Self(Element.afterFix, [title(fixed)]) + Self(Element.afterAllChanges, [title(whole)])
    return lines.uniqued(by: \.text)
  }

  /// The text of "After the fix".
  var afterFix: String? { first { $0.label == Element.afterFix }?.text }
}

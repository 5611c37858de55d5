internal import FormatSupport

/// The meanings of a key that the readers of descriptions test for.
extension KeyTerms {
  /// Returns whether every word of a text is in haplan's vocabulary. That holds for `master_count`,
  /// but not for a name that the user chose, such as `m1` or `prod`.
  static func isKnown(_ text: String) -> Bool { KeyTerms(text) != nil }

  /// The type of failure domain that the key names, such as `zone`.
  var domainType: String? { level }

  /// Whether the key names the control plane, the workers, a load balancer or a component.
  var namesClusterPart: Bool { subject != nil }

  var isAboutWorkers: Bool { subject == .worker }

  /// Whether the key has only general words, such as `labels` or `placement`.
  var isGenericHeading: Bool { hasOnly(.layout) && !namesClusterPart }
}

package import ClusterModel

/// A severity for each profile, where `nil` means not reported. A rule whose severity depends on
/// the case has several grades and selects one in each violation.
package struct Grade: Hashable, Sendable {
  /// The case that this grade applies to, as shown in the catalog. Empty for a rule's only grade.
  package let when: String
  package let lab: Severity?
  package let standard: Severity?
  package let prod: Severity?
  /// Whether the fault can stop a service, at once or after one failure. Every error can, unless its
  /// grade says otherwise.
  let canStopService: Bool
  private(set) var isAboutOtherRelease = false

  package init(
    _ when: String = "", lab: Severity?, standard: Severity?, prod: Severity?,
    canStopService: Bool = true
  ) {
    self.canStopService = canStopService && prod == .error
    self.when = when
    self.lab = lab
    self.standard = standard
    self.prod = prod
  }

  /// An error in every profile, for a config that stops a component from starting or working.
  package static let refused = Grade(lab: .error, standard: .error, prod: .error)
  /// An error, lowered to a note in the `lab` profile.
  package static let error = Grade(lab: .note, standard: .error, prod: .error)
  /// An error that is not reported in the `lab` profile.
  package static let errorExceptInLab = Grade(lab: nil, standard: .error, prod: .error)
  /// Like `error`, for a certain fault that does not account for an outage or a machine's loss.
  package static let weakness = Grade(
    lab: .note, standard: .error, prod: .error, canStopService: false)
  /// Like `weakness`, but a warning in the `lab` profile, for a mistake that a lab should correct too.
  package static let mistake = Grade(
    lab: .warning, standard: .error, prod: .error, canStopService: false)
  /// An error in every profile, for a check that the user relies on and that has not been made.
  package static let unverified = Grade(
    lab: .error, standard: .error, prod: .error, canStopService: false)
  /// A warning, lowered to a note in the `lab` profile.
  package static let warning = Grade(lab: .note, standard: .warning, prod: .warning)
  /// A warning in every profile, for a mistake that is unrelated to high availability.
  package static let alwaysWarning = Grade(lab: .warning, standard: .warning, prod: .warning)
  /// A warning that is not reported in the `lab` profile.
  package static let warningExceptInLab = Grade(lab: nil, standard: .warning, prod: .warning)
  /// The grade for a failure domain whose loss the cluster's own requirements leave out.
  static let unrequiredDomain = warningExceptInLab.only(
    "the cluster's own `survive` requirements omit the failure-domain type")

  /// A warning in `prod` and a note in `standard`; not reported in `lab`.
  package static let warningInProd = Grade(lab: nil, standard: .note, prod: .warning)
  /// A note that is not reported in the `lab` profile.
  package static let advice = Grade(lab: nil, standard: .note, prod: .note)

  /// Whether the finding is an error even in a lab, because something cannot work at all.
  var stopsWorking: Bool { lab == .error && canStopService }

  /// Returns this grade labeled with the case that it applies to.
  package func only(_ when: String) -> Grade {
    Grade(when, lab: lab, standard: standard, prod: prod, canStopService: canStopService)
  }

  /// Returns this grade labeled with a case that only another release of the program has.
  package func onlyInOtherRelease(_ when: String) -> Grade {
    var grade = only(when)
    grade.isAboutOtherRelease = true
    return grade
  }

  /// Returns the severity in a profile, or `nil` if the finding is not reported there.
  package func severity(in profile: Profile) -> Severity? {
    switch profile {
    case .lab: lab
    case .standard: standard
    case .prod: prod
    }
  }
}

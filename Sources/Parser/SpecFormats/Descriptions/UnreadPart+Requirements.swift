internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides whether an unread entry states a requirement.
extension UnreadPart {
  /// The words that make a key a requirement.
  private static let goalWords = [
    "survive", "survives", "tolerate", "tolerates", "tolerated", "tolerance", "withstand",
    "failure", "failures", "availability", "uptime", "requirement", "requirements", "takeover",
    "maintenance",
  ]

  /// The key with a misspelled word of a requirement corrected, if it has one.
  var respelledRequirementKey: String? {
    KeyTerms.words(of: key.text).firstResult { word in
      let lowercase = word.inLowercase
      // A short word resembles too many others.
      guard lowercase.count > 4 else { return nil }
      let isKnown =
        Self.goalWords.contains(lowercase) || DescriptionReader.isSurvivalVerb(lowercase)
        || KeyTerms.isKnown(word)
      let maxTypos = lowercase.count > 8 ? 2 : 1
      guard !isKnown,
        let meant = Spelling.nearest(to: lowercase, among: Self.goalWords, most: maxTypos)
      else { return nil }

      let capitalized = meant.prefix(1).uppercased() + meant.dropFirst()
      return key.text.replacing(word, with: word == lowercase ? meant : capitalized)
    }
  }

  /// Whether the entry is in a section of requirements or objectives.
  var isInRequirementsSection: Bool {
    (context.path + [key.text]).contains { Section(key: $0) == .goals }
  }

  /// Returns the warning for an unread entry that seems to state a requirement, such as `failover_time: 30s`.
  /// The entry was not checked, so the hint shows how to restate it. `stated` has the requirements that were read.
  func requirementConcern(stated: Requirements?) -> TextMark.Concern? {
    if let respelledRequirementKey {
      return Self.uncheckedRequirement(hint: .spelling(respelledRequirementKey))
    }
    guard mayBeRequirement else { return nil }

    if keyWords.contains("failover") || keyWords.contains("takeover") {
      let isDuration = value.text.first?.isNumber == true
      if isDuration { return Self.uncheckedRequirement(example: "controllerTakeover: 30s") }
      return pathWords.contains("requirements") ? Self.uncheckedRequirement(hint: nil) : nil
    }
    if isInRequirementsSection, pathWords.contains("maintenance") {
      return Self.uncheckedRequirement(example: "duringMaintenance: {node: 1}")
    }
    return isAboutFailures ? survivalConcern(stated: stated) : otherRequirementConcern
  }

  /// Returns a warning that suggests the equivalent requirement, such as `survive: [1 zone]` for
  /// `zone_redundant: true`. Returns `nil` if `stated` already has that requirement, and the entry
  /// adds neither a condition nor a verb such as `survive`.
  private func survivalConcern(stated: Requirements?) -> TextMark.Concern? {
    let goal = [Requirements.Failures(className: domainType ?? "machine", count: failureCount)]
    // `upgrade: 1 zone` and `upgrade: {zone: 1}` add a condition to those failures.
    let isConditional =
      RequirementsReader.parseFailures(value.text) != nil
      || context.path.last.map { Section(key: $0) != .goals } == true
    let isCovered =
      !hasSurvivalVerb && !isConditional && stated?.survive.contains { $0.failures == goal } == true
    return isCovered ? nil : Self.uncheckedRequirement(example: "survive: [\(goal.described)]")
  }

  /// The concern about a requirement for availability or data loss, or about an unknown one.
  private var otherRequirementConcern: TextMark.Concern? {
    if value.text.hasPrefix("99") {
      return Self.uncheckedRequirement(example: "availability: 99.9%")
    }
    if ["rpo", "loss", "backup", "backups"].contains(where: pathWords.contains) {
      return Self.uncheckedRequirement(example: "dataLoss: 1h")
    }
    // A number inside a section is probably a limit: `sla: {rto: 5}`.
    let isLimit = !context.path.isEmpty && value.number != nil
    return pathWords.contains("requirements") || isLimit
      ? Self.uncheckedRequirement(hint: nil) : nil
  }

  private static func uncheckedRequirement(example: String) -> TextMark.Concern {
    uncheckedRequirement(hint: .form("requirements: {\(example)}"))
  }

  private static func uncheckedRequirement(hint: TextMark.Hint?) -> TextMark.Concern {
    var concern = TextMark.Concern(hint: hint, isAboutMachines: false)
    concern.isRequirement = true
    return concern
  }

  private var words: [String] { keyWords + valueWords }
  private var pathWords: [String] {
    context.path.flatMap(KeyTerms.words).map(\.inLowercase) + keyWords
  }
  private var hasSurvivalVerb: Bool {
    (pathWords + valueWords).contains(where: DescriptionReader.isSurvivalVerb)
  }
  private var domainType: String? { words.firstResult { KeyTerms($0)?.level } }

  private var mayBeRequirement: Bool {
    // `single_point_of_failure: false` is a requirement, but any other `false` waives one.
    if value.boolean == false, !words.contains("point") { return false }
    return isInRequirementsSection || hasSurvivalVerb || keyWords.contains("failover")
  }

  private var isAboutFailures: Bool {
    // `tolerated_data_loss` is about backups. `N+1` and `downtime: none` are about failures.
    if keyWords.contains("data") { return false }
    if hasSurvivalVerb || domainType != nil || value.text.inLowercase.hasPrefix("n+") {
      return true
    }
    if words.contains("downtime"), !value.text.contains(where: \.isNumber) { return true }

    let failures = value.texts.compactMap { RequirementsReader.parseFailures($0.value) }.joined()
    return failures.contains { FailureClass.names.contains($0.className) }
      || words.contains {
        DescriptionReader.failureWords.contains($0) || ["spof", "redundant"].contains($0)
      }
  }

  /// The number of failures for the suggested requirement, which is at least 1.
  private var failureCount: Int {
    if hasSurvivalVerb, let number = value.number { return max(1, number) }
    if let spelledNumber = words.firstResult(Self.numberWords.firstIndex) {
      return max(1, spelledNumber)
    }

    // Use the number in `survive_2_zones` or `N+2`, but not a bare number: `zones: 3` counts no failures.
    let phrase = value.number == nil ? value.oneOrMore.first?.value : nil
    let digits = "\(key.text) \(phrase ?? "")".split { !$0.isNumber }.first
    return max(1, digits.flatMap { Int($0) } ?? 1)
  }
}

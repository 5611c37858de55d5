internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides whether an unread leaf states a requirement.
extension UnreadPart {
  /// The words that make a key a requirement.
  private static let goalWords = [
    "survive", "survives", "tolerate", "tolerates", "tolerated", "tolerance", "withstand",
    "failure", "failures", "availability", "uptime", "requirement", "requirements", "takeover",
    "maintenance",
  ]

  /// The key with a misspelled word of a requirement corrected, if it has one.
  var correctedGoalKey: String? {
    KeyTerms.words(of: key.text).firstResult { word in
      let own = word.inLowercase
      guard own.count > 4, !Self.goalWords.contains(own), !DescriptionReader.isGoalWord(own),
        KeyTerms(word) == nil,
        let meant = Spelling.nearest(to: own, among: Self.goalWords, most: own.count > 8 ? 2 : 1)
      else { return nil }
      return key.text.replacing(
        word, with: word == own ? meant : meant.prefix(1).uppercased() + meant.dropFirst())
    }
  }

  /// Whether the leaf is in a section of requirements or objectives.
  var isInGoals: Bool { (context.path + [key.text]).contains { Section(key: $0) == .goals } }

  /// Returns the concern about a leaf that seems to state a requirement, such as `failover_time: 30s`.
  /// The leaf was not checked, so the hint shows how to restate it. `stated` has the requirements that were read.
  func requirementConcern(stated: Requirements?) -> TextMark.Concern? {
    if let meant = correctedGoalKey { return Self.unproven(hint: .spelling(meant)) }
    guard mayBeRequirement else { return nil }

    if keyWords.contains("failover") || keyWords.contains("takeover") {
      let isDuration = value.text.first?.isNumber == true
      return isDuration ? Self.unproven(form: "controllerTakeover: 30s") : nil
    }
    if isAboutFailures { return survivalConcern(stated: stated) }
    return stated == nil ? otherObjective : nil
  }

  /// Returns the concern about failures to tolerate. A leaf without a verb such as `survive` needs none
  /// if it only repeats a stated requirement.
  private func survivalConcern(stated: Requirements?) -> TextMark.Concern? {
    let goal = [Requirements.Failures(className: domainType ?? "machine", count: failureCount)]
    let isCovered = !hasVerb && stated?.survive.contains { $0.failures == goal } == true
    return isCovered ? nil : Self.unproven(form: "survive: [\(goal.described)]")
  }

  /// The concern about an objective for availability or data loss, or about an unknown one.
  private var otherObjective: TextMark.Concern? {
    if value.text.hasPrefix("99") { return Self.unproven(form: "availability: 99.9%") }
    if keyWords.contains("rpo") || keyWords.contains("loss") {
      return Self.unproven(form: "dataLoss: 1h")
    }
    let isLimit = !context.path.isEmpty && value.number != nil
    return pathWords.contains("requirements") || isLimit ? Self.unproven(hint: nil) : nil
  }

  private static func unproven(form: String) -> TextMark.Concern {
    unproven(hint: .form("requirements: {\(form)}"))
  }

  private static func unproven(hint: TextMark.Hint?) -> TextMark.Concern {
    var concern = TextMark.Concern(hint: hint, isAboutMachines: false)
    concern.isRequirement = true
    return concern
  }

  private var words: [String] { keyWords + valueWords }
  private var pathWords: [String] {
    context.path.flatMap(KeyTerms.words).map(\.inLowercase) + keyWords
  }
  private var hasVerb: Bool {
    (pathWords + valueWords).contains(where: DescriptionReader.isGoalWord)
  }
  private var domainType: String? { words.firstResult { KeyTerms($0)?.level } }

  private var mayBeRequirement: Bool {
    // `single_point_of_failure: false` is a requirement, but any other `false` waives one.
    if value.boolean == false, !words.contains("point") { return false }
    return isInGoals || hasVerb || keyWords.contains("failover")
  }

  private var isAboutFailures: Bool {
    if keyWords.contains("data") { return false }
    if hasVerb || domainType != nil || value.text.inLowercase.hasPrefix("n+") { return true }
    if words.contains("downtime"), !value.text.contains(where: \.isNumber) { return true }

    let failures = value.texts.compactMap { RequirementsReader.parseFailures($0.value) }.joined()
    return failures.contains { FailureClass.names.contains($0.className) }
      || words.contains {
        DescriptionReader.failureWords.contains($0) || ["spof", "redundant"].contains($0)
      }
  }

  private var failureCount: Int {
    if hasVerb, let number = value.number { return max(1, number) }
    let text = key.text + (value.number == nil ? value.oneOrMore.first?.value ?? "" : "")
    let spelled = words.firstResult(Self.numberWords.firstIndex)
    return max(1, spelled ?? text.compactMap(\.wholeNumberValue).first ?? 1)
  }
}

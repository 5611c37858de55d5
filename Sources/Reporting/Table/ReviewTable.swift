internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The content of a design review table, independent of the output format.
struct ReviewTable {
  let name: String
  let title: String
  /// The summary block.
  let summary: Summary
  /// The grade that takes errors and requirements into account.
  let standing: VerdictLevel
  let requirements: [RequirementResult]
  /// A sentence on the state after a failure domain is lost.
  let detail: String?
  let facts: [ReviewFacts.Fact]
  /// The topology that the tables assume when the input is incomplete: `with --control-planes 3`.
  let ground: String?
  let scenarios: ScenarioTable
  /// `nil` if only part of the cluster is described, so that no figure would be reliable.
  let components: ComponentTable?
  let availability: [ReviewFacts.Fact]
  /// The assumptions and unknowns that the summary does not mention.
  let conditions: [String]

  static let conditionsTitle = "Caveats"

  /// A missing or assumed fact, and the input that would confirm it, if there is one.
  typealias Condition = (message: String, confirmation: String?)

  /// A document is for reviewers, so it has no steps for its author.
  init(_ assessment: Assessment, isDocument: Bool = false, name: String? = nil) {
    let cluster = assessment.cluster
    self.name = name ?? cluster.name
    title = "\(self.name): control plane fault tolerance"
    requirements = RequirementResult.all(of: assessment)
    detail = cluster.failures.isEmpty ? ReviewFacts.detail(assessment) : nil
    ground = assessment.typicalTopology?.words
    let evaluated = assessment.typicalTopology?.assessment ?? assessment
    scenarios = ScenarioTable(evaluated.ofWorkingServices)
    components = evaluated.isPartial ? nil : ComponentTable(evaluated)
    facts = ReviewFacts.facts(assessment, hasComponents: components != nil)
    availability = assessment.availabilityFacts

    var summary = assessment.summary
    if summary.fix == nil { summary.fixSteps = ChangeSentence.fix(assessment) }
    let isOpen = summary.overallStanding == .sound && requirements.contains { $0.status != .met }
    standing = isOpen ? .open : summary.overallStanding
    // The table of requirements comes first, and has these already.
    summary.unmet = []
    // The summary ends a long list by referring to this page, which lists the rest under Caveats.
    summary.unknown.removeAll { if case .moreInputs = $0 { true } else { false } }
    // The topology has a section of its own.
    summary.found = nil
    summary.assumed += assessment.reviewAssumptions
    var conditions: [Condition] = assessment.unknowns.compactMap { gap in
      Self.mentions(summary, gap, of: assessment)
        ? nil : (gap.message, gap.file ?? MissingFactHints.hint(for: gap, of: cluster))
    }
    if !summary.unknown.contains(.zones) {
      conditions += ReviewFacts.unmentionedDomainCaveats(assessment)
    }
    if components != nil { conditions += ReviewFacts.timeCaveats(evaluated).map { ($0, nil) } }
    if isDocument { summary.next = [] }
    self.summary = summary
    self.conditions = conditions.map { message, confirmation in
      message + (confirmation.map { " (to confirm, provide \($0))" } ?? "")
    }
  }

  private static func isAboutCount(_ gap: MissingFact) -> Bool {
    gap.topic == .nodeCount || gap.topic == .members
  }

  /// Returns whether the summary already reports a gap, verbatim or by its topic.
  private static func mentions(_ summary: Summary, _ gap: MissingFact, of assessment: Assessment)
    -> Bool
  {
    if isAboutCount(gap), !assessment.cluster.conditions.isEmpty { return true }
    let isAssumed = summary.assumed.contains { assumption in
      switch assumption {
      case .allEtcdEndpoints: gap.topic == .etcdEndpoints
      case .datastoreStaysUp: gap.topic == .datastore
      case .clientAccess(let own): own.message == gap.message
      default: false
      }
    }
    return isAssumed || Headline(assessment).reports(gap)
      || summary.unknown.contains { unknown in
        switch unknown {
        case .input(let own): own.message == gap.message
        case .nodeCount: gap.topic == .nodeCount
        case .clientAccess, .endpoint: gap.topic == .clientAccess
        case .tolerance(let level, _, let reason): gap.fact == level || reason == gap.message
        default: false
        }
      }
  }
}

internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Rules

/// The content of a design review page, independent of the output format. It answers a reviewer's
/// questions in order: is it highly available, what does a failure do, what is wrong, and where does it run.
package struct ReviewTable {
  enum Block {
    case grid(ReviewGrid)
    case paragraph(String)
    /// Labeled lines, with a title if they form a section.
    case facts([ReviewFacts.Fact], title: String?)
    case list([String], title: String)
  }

  let name: String
  let summary: Summary
  /// The grade that takes errors and requirements into account.
  let standing: VerdictLevel
  /// The sentences that qualify the verdict, in its paragraph.
  let qualification: String
  /// The rest of the page.
  private(set) var blocks: [Block] = []
  /// The blocks that follow those, if the page has the details.
  private(set) var details: [Block] = []
  /// The matrix by service; `nil` unless the page has the details.
  package let scenarios: ScenarioTable?

  var title: String { "\(name): control plane fault tolerance" }

  /// A page that `isStored` never says that there are no findings, because `table --check` does not compare them.
  init(_ assessment: Assessment, of report: TableReport, name: String? = nil, isStored: Bool = true)
  {
    let review = report.reviews[assessment.cluster.name]
    // If the input is incomplete, the figures are those of a typical topology, such as 3 nodes.
    let evaluated = assessment.typicalTopology?.assessment ?? assessment
    let requirements = RequirementResult.all(of: assessment)
    let summary = Self.summary(of: assessment)
    // The figures already show a fault of the topology.
    let errors = review?.findings.filter { $0.severity == .error && !$0.concernsTopology } ?? []
    let components = evaluated.isPartial ? nil : ComponentTable(evaluated, errors: errors)
    let failures = FailureList(evaluated)
    let caveats = ReviewCaveats(
      assessment, summary: summary, failures: failures, components: components, fixed: review?.fixed
    )

    let isOpen = summary.overallStanding == .sound && requirements.contains { $0.status != .met }
    self.name = name ?? assessment.cluster.name
    self.summary = summary
    standing = isOpen ? .open : summary.overallStanding
    scenarios = report.isDetailed ? ScenarioTable(evaluated.ofWorkingServices) : nil
    var sentences = caveats.opening + Self.outlook(assessment, summary)
    let hasSinglePoint = summary.standing == .fatal || Headline(assessment).fatalCrash != nil
    if !isStored, review?.isEmpty == true, !hasSinglePoint { sentences.append("No findings.") }
    qualification = sentences.joined(separator: " ")

    blocks += RequirementResult.grid(of: requirements, failures: failures).blocks
    // A startup error comes first, because the failures matter only once it is fixed.
    let results = Self.blocks(for: failures, review: review)
    let findings = review?.blocks(namingRules: report.isDetailed && !report.hasExcerpts) ?? []
    let showsFindingsFirst = failures.awaitsStart || failures.isDown
    blocks += showsFindingsFirst ? findings + results : results + findings

    // The topology replaces a missing table of components. Otherwise, it is one of the details.
    let facts = ReviewFacts.facts(assessment, hasComponents: components != nil)
    if components == nil { add(facts, title: "Topology") }
    if let components, !components.rows.isEmpty {
      blocks += [.grid(components.grid), .paragraph(components.note)]
    }
    blocks += PlacementTable(assessment).grid?.blocks ?? []
    add(assessment.availabilityFacts, title: "Availability")
    add(caveats.closing, title: nil)

    guard let scenarios else { return }
    details = Self.details(
      scenarios, times: components == nil ? nil : ReviewFacts.timeGrid(evaluated),
      topology: components == nil ? [] : facts, hints: caveats.hints)
  }

  /// Returns the summary, adapted for a review page.
  private static func summary(of assessment: Assessment) -> Summary {
    var summary = assessment.summaryWithoutFix
    // The page lists every missing fact, so it needs no count of further ones.
    summary.unknown.removeAll { if case .moreInputs = $0 { true } else { false } }
    summary.assumed += assessment.reviewAssumptions
    return summary
  }

  /// Returns the table of failures and its note, or nothing if it has no rows.
  private static func blocks(for failures: FailureList, review: ClusterReview?) -> [Block] {
    let afterFix = review?.fixed.map { FailureList($0.typicalTopology?.assessment ?? $0) }
    let grid = FailureTable(now: failures, fixed: afterFix, fixedLabel: review?.fixedLabel ?? "")
      .grid
    guard !grid.rows.isEmpty else { return [] }
    return [.grid(grid)]
      + (failures.isDown ? [] : [.paragraph("A machine in maintenance counts as lost.")])
  }

  private static func details(
    _ scenarios: ScenarioTable, times: ReviewGrid?, topology: [ReviewFacts.Fact], hints: [String]
  ) -> [Block] {
    var blocks = scenarios.grid.blocks + scenarios.footnotes.map(Block.paragraph)
    blocks += times?.blocks ?? []
    if !topology.isEmpty { blocks.append(.facts(topology, title: "Topology")) }
    if !hints.isEmpty { blocks.append(.list(hints, title: "Notes for the author")) }
    return blocks
  }

  private mutating func add(_ facts: [ReviewFacts.Fact], title: String?) {
    if !facts.isEmpty { blocks.append(.facts(facts, title: title)) }
  }

  /// Returns the sentences on the present state, and on the topology behind the figures.
  private static func outlook(_ assessment: Assessment, _ summary: Summary) -> [String] {
    var sentences: [String] = []
    if let now = summary.now, now != summary.headline { sentences.append("Now: \(now).") }

    if let onceFixed = summary.onceFixed {
      if summary.awaitsRepair {
        sentences.append("Once repaired: \(onceFixed).")
      } else {
        let clause = assessment.onceStarted.map { Headline($0).clause } ?? onceFixed
        sentences.append("Once it starts, \(clause).")
      }
    }

    if assessment.typicalTopology != nil {
      let supposition =
        assessment.cluster.isControlPlaneComplete
        ? "an etcd member on each control-plane node" : "3 control-plane nodes"
      sentences.append("The figures below assume \(supposition).")
    }
    if let outcome = summary.hypothetical { sentences.append("In that case, \(outcome.text).") }
    return sentences
  }
}

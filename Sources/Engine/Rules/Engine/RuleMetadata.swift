/// The metadata of a rule. The catalog, `explain`, rule pages, schemas and shell completions are
/// generated from it.
package struct RuleMetadata: Sendable {
  /// A short input, one file or a directory, that documents the rule and is run as a test.
  package struct Example: Sendable {
    /// The expected result of the rule on an example.
    package enum Verdict: Sendable {
      /// The rule reports exactly the ranges between `⟦` and `⟧`.
      case bad
      /// The rule reports nothing.
      case good
    }

    package let verdict: Verdict
    /// The name that a user would give the file, or its relative path if `beside` is not empty.
    package let fileName: String
    /// The file contents. In a bad example, `⟦` and `⟧` enclose each reported range.
    package let text: String
    /// Additional files by relative path. If there are any, the whole directory is checked.
    package let beside: [String: String]
    /// The text after the first fix is applied, if the rule has a fix.
    package let fixed: String?

    /// Returns an example that violates the rule. Give the result of the first fix either as the
    /// whole text (`fixed`) or as the replacement for the single marked range (`becomes`).
    package static func bad(
      _ text: String, file: String = "cluster.yaml", beside: [String: String] = [:],
      fixed: String? = nil, becomes new: String? = nil
    ) -> Example {
      let parts = text.split(omittingEmptySubsequences: false) { "⟦⟧".contains($0) }
      return Example(
        verdict: .bad, fileName: file, text: text, beside: beside,
        fixed: new.map { "\(parts[0])\($0)\(parts[2])" } ?? fixed)
    }

    /// Returns an example that passes the rule.
    package static func good(
      _ text: String, file: String = "cluster.yaml", beside: [String: String] = [:]
    ) -> Example {
      Example(verdict: .good, fileName: file, text: text, beside: beside, fixed: nil)
    }
  }

  /// A property of a topology that `plan` may choose on purpose.
  package enum Tradeoff: Sendable {
    case singleInstance, fewDomains, manyMembers
  }

  /// The rule's name in kebab-case, at most 56 characters.
  package let name: String
  package let category: Category
  /// The default grade, followed by grades for special cases.
  package let grades: [Grade]
  /// One sentence that says what the rule finds.
  package let summary: String
  /// Why the finding matters: what breaks and who is affected.
  package let rationale: String
  /// General advice on fixing the finding.
  package let remedy: String
  /// Upstream references: source files and functions, documentation or issues.
  package let sources: [String]
  /// The rules whose findings are dropped when this rule reports the same subject.
  package let supersedes: [String]
  /// Whether the rule looks flags or values up in the tables of the known releases.
  package let usesReleaseTables: Bool
  /// Whether a violation can have `failingInvocations`. Such a rule runs before the assessment.
  package let stopsComponent: Bool
  /// The outages that the rule's findings account for, so that `single-point-of-failure` does not
  /// report them again.
  package let outages: [OutageCause]
  /// The choice that leads to the rule's findings, which are then suppressed in a planned spec.
  package let tradeoff: Tradeoff?
  /// The reason why the rule's unsafe fixes need a review, as a clause. Every rule with such a fix has one.
  package let fixRisk: String?
  /// Builds the examples on demand, because `check` does not need them.
  private let makeExamples: @Sendable () -> [Example]

  package init(
    name: String, category: Category, grades: [Grade], summary: String, rationale: String,
    remedy: String, sources: [String], supersedes: [String] = [], usesReleaseTables: Bool = false,
    stopsComponent: Bool = false, outages: [OutageCause] = [], tradeoff: Tradeoff? = nil,
    fixRisk: String? = nil,
    examples: @autoclosure @escaping @Sendable () -> [Example]
  ) {
    self.name = name
    self.category = category
    self.grades = grades
    self.summary = summary
    self.rationale = rationale
    self.remedy = remedy
    self.sources = sources
    self.supersedes = supersedes
    self.usesReleaseTables = usesReleaseTables
    self.stopsComponent = stopsComponent
    self.outages = outages
    self.tradeoff = tradeoff
    self.fixRisk = fixRisk
    makeExamples = examples
  }

  /// The inputs that demonstrate the rule.
  package var examples: [Example] { makeExamples() }
}

extension RuleMetadata {
  /// Whether the rule's findings can account for a single point of failure.
  package var reportsSinglePoints: Bool {
    !outages.isEmpty || name == OutageCause.fallbackRule
      || Catalog.crashRules.contains { $0.about.name == name }
  }

  /// Returns whether a finding with this grade can be the reason why the control plane is down. One about
  /// missing redundancy cannot.
  func accountsForOutage(_ grade: Grade) -> Bool {
    grade.stopsWorking || grade.canStopService && outages.isEmpty
  }

  /// The first sentence of `remedy`, as the help of a finding that has none of its own.
  var shortRemedy: String {
    let sentence = remedy.firstRange(of: ". ").map { remedy[..<$0.lowerBound] } ?? remedy.dropLast()
    return sentence.prefix(1).lowercased() + sentence.dropFirst()
  }
}

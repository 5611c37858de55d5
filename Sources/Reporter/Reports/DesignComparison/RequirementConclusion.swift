internal import Syntax

/// States which designs meet the requirements, which is what a review decides on.
extension DesignComparison {
  /// The clause on the requirements; `nil` unless it can name the designs that meet them all, or a
  /// requirement that none meets.
  var requirementVerdict: String? {
    if hasImpossibleRequirement {
      let subject = names.count == 1 ? "\(names[0]) does not meet" : "\(noDesign) meets"
      return
        "\(subject) \(phrase(for: impossibleRequirements))\(lackOfDomains.map { ", because \($0)" } ?? "")"
    }

    // A requirement that is not proven for any design cannot tell them apart.
    let decided = requirementRows.filter { row in row.figures.contains { $0?.meaning != nil } }
    let failing = Set(decided.flatMap { columns(meeting: false, $0) })
    let others = names.indices.filter { !failing.contains($0) }
    let areOthersProven = decided.allSatisfy {
      Set(columns(meeting: true, $0)).isSuperset(of: others)
    }
    guard !failing.isEmpty, !others.isEmpty, areOthersProven else { return nil }

    let object =
      decided.count > 1 && decided.count == requirementRows.count
      ? "every requirement" : phrase(for: decided)
    let smallest = smallest(of: others)
    if smallest == others { return "Only \(subject(others, "meets", "meet")) \(object)" }

    let verb = smallest.count == 1 ? "meets" : "meet"
    return
      "\(subject(smallest, "is", "are")) the \(noun(forSmallestOf: others)) that \(verb) \(object)"
  }

  /// The designs that miss a requirement.
  var failingColumns: [Int] { requirementRows.flatMap { columns(meeting: false, $0) }.uniqued }

  /// The clause on the designs that meet every requirement, besides the smallest ones.
  var largerCompliantDesigns: String? {
    let compliant = names.indices.filter { column in
      requirementRows.allSatisfy { columns(meeting: true, $0).contains(column) }
    }
    let larger = compliant.filter { !smallest(of: compliant).contains($0) }
    if larger.isEmpty { return nil }

    let subject =
      "\(Words.listed(larger.map { names[$0] })) \(larger.count == 1 ? "meets" : "meet")"
    return "\(subject) \(requirementRows.count == 1 ? "it" : "them") too, with more machines"
  }

  /// Returns whether a design misses the requirement to survive one failure of a tolerance row's type.
  func missesRequirement(on tolerance: Row, column: Int) -> Bool {
    requirement(on: tolerance).map { columns(meeting: false, $0).contains(column) } ?? false
  }

  /// The reason why no design can survive a required failure domain, if each has too few of them.
  private var lackOfDomains: String? {
    let row = mainRows.first { row in
      let spread = figures("spread/\(row.id.trimmingPrefix("tolerance/"))")
      return isCoveredByVerdict(row) && spread.allSatisfy { $0?.count ?? .max < 3 }
    }
    return row.map { "etcd needs members in at least 3 \(Words.plural($0.noun))" }
  }

  var requirementRows: [Row] { rows.filter { $0.group == .requirements } }

  /// Returns whether every design misses the requirement to survive one failure of a tolerance
  /// row's type. The verdict then already says that none survives it.
  func isCoveredByVerdict(_ tolerance: Row) -> Bool {
    requirement(on: tolerance).map { columns(meeting: false, $0).count == names.count } ?? false
  }

  /// Returns the requirement to survive one failure of a tolerance row's type, if there is one.
  private func requirement(on tolerance: Row) -> Row? {
    let id = "requirement/control-plane/\(tolerance.id.trimmingPrefix("tolerance/"))=1"
    return rows.first { $0.id == id }
  }

  private var impossibleRequirements: [Row] {
    requirementRows.filter { columns(meeting: false, $0).count == names.count }
  }

  var hasImpossibleRequirement: Bool { !impossibleRequirements.isEmpty }

  /// "Neither design" or "No design".
  private var noDesign: String { "\(names.count == 2 ? "Neither" : "No") \(columnNoun)" }

  private func columns(meeting isMet: Bool, _ row: Row) -> [Int] {
    names.indices.filter { row.figures[$0]?.meaning == .requirement(isMet: isMet) }
  }

  /// Returns a phrase such as `the requirement "survive 1 zone"`.
  func phrase(for requirements: [Row]) -> String {
    let titles = Words.listed(requirements.map { "\"\($0.title)\"" })
    return "the \(Words.noun("requirement", for: requirements.count)) \(titles)"
  }
}

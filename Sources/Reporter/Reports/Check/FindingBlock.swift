internal import FaultTolerance
internal import OutputSupport
internal import Rules
internal import Syntax

/// The findings that text output prints as one block.
struct FindingBlock {
  /// The finding that is shown with its excerpt.
  private(set) var first: Finding
  /// Further findings of the same rule and with the same remedy, which are listed by location.
  private(set) var others: [Finding] = []
  /// The findings of other rules that the same change of topology fixes.
  private var alsoFixed: [Finding] = []

  /// Fewer findings than this share a block only if their messages are equal too.
  private static let minCountOfDifferentMessages = 3

  /// Returns the blocks of a report in order. Notes come last.
  static func all(in report: CheckReport, groups: Bool) -> [FindingBlock] {
    let all = report.findings.map(\.withOneRemedy)
    let findings = all.filter { $0.severity > .note } + all.filter { $0.severity == .note }
    guard groups else { return findings.map { FindingBlock(first: $0) } }
    let counts = Dictionary(findings.map { (remedy(of: $0), 1) }, uniquingKeysWith: +)
    var blocks: [FindingBlock] = []
    var indices: [[String]: Int] = [:]
    for finding in findings {
      var key = remedy(of: finding)
      if counts[key, default: 0] < minCountOfDifferentMessages {
        key.append(finding.groupMessage ?? finding.message)
      }
      if let index = indices[key] {
        blocks[index].others.append(finding)
      } else {
        indices[key] = blocks.count
        blocks.append(FindingBlock(first: finding))
      }
    }
    return referringToOtherFixes(joiningSharedFixes(blocks))
  }

  /// Joins the blocks that one change fixes. The gravest finding is shown in full, or the unmet requirement.
  private static func joiningSharedFixes(_ blocks: [FindingBlock]) -> [FindingBlock] {
    func fix(of block: FindingBlock) -> [String?] {
      [block.first.cluster, block.first.fixes.first?.title ?? block.first.help]
    }
    let shared = Set(blocks.filter { $0.others.isEmpty && $0.first.hasSharedFix }.map(fix))

    var joined: [FindingBlock] = []
    var indices: [[String?]: Int] = [:]
    for block in blocks {
      let canJoin = block.others.isEmpty && shared.contains(fix(of: block))
      guard canJoin, let index = indices[fix(of: block)] else {
        if canJoin { indices[fix(of: block)] = joined.count }
        joined.append(block)
        continue
      }

      var finding = block.first
      let isGraver =
        finding.severity > joined[index].first.severity
        || finding.rule == Catalog.unmetRequirement.name
          && finding.severity == joined[index].first.severity
          && finding.rule != joined[index].first.rule
      if isGraver { swap(&finding, &joined[index].first) }
      joined[index].first.guess = joined[index].first.guess ?? finding.guess
      joined[index].alsoFixed.append(finding)
    }
    return joined
  }

  /// Prints each change once.
  private static func referringToOtherFixes(_ blocks: [FindingBlock]) -> [FindingBlock] {
    zip(blocks, blocks.map(\.first).ownRemedySteps).map { block, steps in
      var block = block
      if block.others.isEmpty, steps != block.first.remedySteps {
        block.first.limitRemedy(to: steps)
      }
      return block
    }
  }

  /// Returns everything that the findings of a block must have in common.
  private static func remedy(of finding: Finding) -> [String] {
    let details =
      [finding.help ?? ""] + finding.notes
      + finding.fixes.flatMap { [$0.title, $0.safety.rawValue] }
    return [finding.rule, finding.severity.rawValue] + (finding.groupMessage == nil ? details : [])
  }

  /// Returns the block as an entry to print.
  func entry(_ files: FileTexts) -> CheckEntry {
    guard !others.isEmpty, let message = first.groupMessage else {
      var entry = CheckEntry(first, files)
      entry.otherLocations = others.map { other in
        other.occurrences.map(files.place).joined(separator: ", ")
          + (other.message == first.message ? "" : ": \(other.message)")
      }
      entry.otherLocations += alsoFixed.sorted { $0.span < $1.span }.map {
        CheckEntry($0, files).line
      }
      return entry
    }
    var finding = first
    finding.message = message
    finding.related = []
    finding.help = ([first] + others).compactMap(\.help).uniqued.joined(separator: "; ")
    var entry = CheckEntry(finding, files)
    let spans = ([first] + others).flatMap(\.occurrences).dropFirst()
    entry.otherLocations = Dictionary(grouping: spans, by: \.file).map { file, spans in
      let lines = spans.map {
        files.originalLine(files.lines(file).position(of: Int($0.start)).line, in: file)
      }
      return
        "\(files.path(file)):\(Words.truncated(lines.uniqued.sorted().map(String.init), after: 6))"
    }.sorted { $0.precedes($1) }
    return entry
  }
}

extension [Finding] {
  /// For each finding, the steps of its remedy to print. A change that several findings need goes to the
  /// one that needs the fewest, and last to a requirement.
  var ownRemedySteps: [[String]] {
    func rank(_ index: Int) -> [Int] {
      let finding = self[index]
      let isRequirement = finding.rule == Catalog.unmetRequirement.name
      return [finding.hasSharedFix ? 1 : 0, isRequirement ? 1 : 0, finding.remedySteps.count]
    }

    var result = map(\.remedySteps)
    var printed: [String?: Set<String>] = [:]
    for index in indices.sorted(by: { rank($0).lexicographicallyPrecedes(rank($1)) }) {
      let finding = self[index]
      // A finding about a file has no cluster.
      let own = finding.remedySteps.filter { step in
        ![finding.cluster, nil].contains { printed[$0]?.contains(step) == true }
      }
      printed[finding.cluster, default: []].formUnion(own)
      if finding.hasSharedFix { result[index] = own }
    }
    return result
  }
}

extension Finding {
  /// Leaves the other steps of the remedy to the findings that print them.
  fileprivate mutating func limitRemedy(to steps: [String]) {
    guard !steps.isEmpty else {
      (fixes, help) = ([], "fix the other findings; this one needs no change of its own")
      return
    }

    notes.append("this also needs the changes for the other findings")
    if fixes.isEmpty { help = ImprovementWording.joined(steps) } else { fixes[0].steps = steps }
  }

  /// Whether the remedy is a verified change to the cluster, which other findings may need too.
  fileprivate var hasSharedFix: Bool {
    let isPlanned = plannedFix != nil && (concernsTopology || rule == Catalog.unmetRequirement.name)
    return isPlanned || !helpSteps.isEmpty
  }
}

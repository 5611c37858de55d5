internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The summaries of several clusters, worst first.
struct SummaryList {
  typealias Entry = (name: String, summary: Summary)

  private let entries: [Entry]
  private let sharedSteps: [SharedSteps]

  /// Healthy clusters are listed one by one up to this number.
  private static let maxHealthyListed = 8

  init(_ entries: [Entry]) {
    var sorted = VerdictLevel.allCases.flatMap { standing in
      entries.filter { $0.summary.overallStanding == standing }
    }
    sharedSteps = SharedSteps.extract(from: &sorted)
    self.entries = sorted
  }

  /// Returns the blocks. Unless `isWhole`, many healthy clusters with one summary share a block.
  func lines(on terminal: Terminal, isWhole: Bool) -> [String] {
    let blocks = blocks(on: terminal, isWhole: isWhole)
    var lines: [String] = []
    for (index, block) in blocks.enumerated() {
      // Single lines stay together; a block with labeled lines is set off by blank lines.
      let isSetOff = index > 0 && (block.count > 1 || blocks[index - 1].count > 1)
      if isSetOff { lines.append("") }
      lines += block
    }
    return lines + sharedSteps.flatMap { [""] + $0.lines(on: terminal) }
  }

  /// Returns the lines of each cluster, and then those of each group of equal healthy clusters.
  private func blocks(on terminal: Terminal, isWhole: Bool) -> [[String]] {
    let groups = isWhole ? [] : healthyGroups
    let groupedTexts = Set(groups.map { $0[0].texts })
    let ungrouped = entries.filter { entry in
      groups.isEmpty || !groupedTexts.contains(Self.withoutTopology(entry.summary).texts)
    }

    let clusterBlocks = ungrouped.map { $0.summary.text(name: $0.name, on: terminal) }
    let groupBlocks = groups.map { group in
      group[0].text(name: "each of \(group.count) clusters (-v)", on: terminal)
    }
    return clusterBlocks + groupBlocks
  }

  /// The groups of three or more healthy clusters with the same summary, if there are too many to list.
  private var healthyGroups: [[Summary]] {
    let healthy = entries.map(\.summary).filter { $0.overallStanding == .sound }
    guard healthy.count > Self.maxHealthyListed else { return [] }
    return healthy.map(Self.withoutTopology).grouped(by: \.texts).filter { $0.count > 2 }
  }

  /// Drops the topology line, so that clusters share a block even if their addresses differ.
  private static func withoutTopology(_ summary: Summary) -> Summary {
    var copy = summary
    copy.found = nil
    copy.readAs = nil
    return copy
  }
}

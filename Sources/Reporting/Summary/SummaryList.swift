internal import FaultTolerance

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
    // Clusters share a block even if their addresses and the locations of their facts differ.
    func shared(_ summary: Summary) -> Summary {
      var copy = summary
      copy.found = nil
      copy.readAs = nil
      return copy
    }
    let healthy = entries.map(\.summary).filter { $0.overallStanding == .sound }.map(shared)
    let isLong = !isWhole && healthy.count > Self.maxHealthyListed
    var groups = Dictionary(grouping: isLong ? healthy : [], by: \.texts).filter { $1.count > 2 }
    let blocks =
      entries.filter { groups.isEmpty || groups[shared($0.summary).texts] == nil }.map {
        $0.summary.text(name: $0.name, on: terminal)
      }
      + (groups.isEmpty ? [] : healthy).compactMap { summary in
        groups.removeValue(forKey: summary.texts).map {
          summary.text(name: "each of \($0.count) clusters (-v)", on: terminal)
        }
      }
    // Single lines stay together; a block with labelled lines is set off by blank lines.
    return blocks.indices.flatMap { index in
      let isSetOff = index > 0 && (blocks[index].count > 1 || blocks[index - 1].count > 1)
      return (isSetOff ? [""] : []) + blocks[index]
    } + sharedSteps.flatMap { [""] + $0.lines(on: terminal) }
  }
}

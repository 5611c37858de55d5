import Reports
import Rules
import TestSupport
import Testing

/// The recommended command fixes the faulty clusters of a file, and leaves the others as they are.
@Suite struct SiblingClusterLawTests {
  @Test(arguments: (0..<48 as Range<UInt64>).sampled(every: 29).sliced)
  func `a fix changes only its own cluster`(seed: UInt64) throws {
    let siblings = SiblingClusters(seed: seed)
    let files = try AdvisedFiles(siblings.text)
    let before = files.specs
    let faulty = Set(files.faults.map(\.cluster))
    try #require(
      !faulty.isEmpty && faulty.isDisjoint(with: siblings.soundNames), "\(siblings.text)")

    files.followAdvice()
    let after = files.specs
    let comment: Comment = "\(siblings.text)became\n\(try files.text)"
    for name in siblings.soundNames {
      #expect(after[name] == before[name] && after[name] != nil, comment)
    }

    // A requirement stays unproven for as long as a marked value decides it.
    let isMarked = try files.text.contains("  # ")
    let excused = isMarked ? ["placeholder-left", "requirement-unproven"] : []
    #expect(files.faults.map(\.rule).filter { !excused.contains($0) } == [], comment)
  }
}

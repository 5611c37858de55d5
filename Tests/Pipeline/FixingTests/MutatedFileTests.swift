import Foundation
import Rules
import TestSupport
import Testing

/// Checks that fixes change only the intended bytes, in every format and formatting style.
struct MutatedFileTests {
  static let isLong = ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] == "1"
  static let count: UInt64 = isLong ? 3000 : 300

  @Test(.slow, arguments: FlagFault.all.indices)
  func `every flag fault is fixed in every format`(number: Int) throws {
    let files = Shape.allCases.compactMap { MutatedFile(FlagFault.all[number], $0) }
    #expect(!files.isEmpty)
    for file in files { try expectFixed(file) }
  }

  @Test func `every load balancer and document fault is fixed`() throws {
    for fault in TextFault.all.sampled(every: 11) { try expectFixed(MutatedFile(fault)) }
  }

  @Test(.slow) func `fixes preserve comments and formatting`() throws {
    for seed in (0..<Self.count).sliced {
      var random = SeededRandom(seed)
      guard !random.oneIn(4) else {
        try expectFixed(MutatedFile(random.pick(TextFault.all), random), "seed \(seed)")
        continue
      }
      let fault = random.pick(FlagFault.all)
      let shape = random.pick(Shape.allCases.filter { MutatedFile(fault, $0) != nil })
      if let file = MutatedFile(fault, shape, random) { try expectFixed(file, "seed \(seed)") }
    }
  }

  /// Every rule that offers a fix must have a fault here.
  @Test func `every fixable rule is covered`() {
    let covered = Set(FlagFault.all.map(\.rule) + TextFault.all.map(\.rule))
    let fixing = Catalog.rules.map { $0.about }.filter { about in
      about.examples.contains { $0.fixed != nil }
    }
    // These rules fix several locations or other formats, and their own examples cover them.
    let elsewhere: Set<String> = [
      "apiserver-advertise-address-duplicate", "etcd-advertise-client-urls-missing",
      "etcd-initial-cluster-mismatch", "expired-suppression", "unit-setting-ignored",
      "kube-vip-lease-through-vip", "lb-connections-not-closed", "unused-suppression",
      "description-key-unread",
    ]
    #expect(Set(fixing.map(\.name)).subtracting(covered).subtracting(elsewhere) == [])
  }

  private func expectFixed(_ file: MutatedFile, _ comment: String = "") throws {
    let outcome = try FixSandbox().applyFix(file)
    let title = "\(comment) \(file.title)"
    #expect(outcome.isFound, "\(title): not found")
    #expect(outcome.text == file.after, "\(title): \(outcome.reasons)\n\(file.before)")
    #expect(!outcome.isFoundAgain, "\(title): found again")
    #expect(outcome.isStable, "\(title): not stable")
  }
}

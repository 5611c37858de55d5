import ClusterModel
import Rules
import TestSupport
import Testing

/// A lease, renew deadline and retry period in nanoseconds.
struct Triple: Sendable, CustomStringConvertible {
  let lease: Int64
  let renew: Int64
  let retry: Int64

  var description: String { "\(lease)ns \(renew)ns \(retry)ns" }

  /// Whether client-go's `NewLeaderElector` accepts the durations. `renew > 1.2 * retry` is written
  /// in integers as `5 * renew > 6 * retry`.
  var isAccepted: Bool {
    lease > renew && 5 * renew > 6 * retry && lease >= 1 && renew >= 1 && retry >= 1
  }

  /// Whether the API server accepts the lease, which must be at least one second.
  var isStored: Bool { lease >= 1_000_000_000 }
}

/// Checks that an error is reported exactly when client-go or the API server rejects the timings.
struct LeaseTableTests {
  private static func findings(_ triple: Triple, elect: String = "true") -> Verdicts {
    var maker = ClusterMaker(nodes: 3)
    maker.add(
      .scheduler,
      [
        "leader-elect": elect,
        "leader-elect-lease-duration": "\(triple.lease)ns",
        "leader-elect-renew-deadline": "\(triple.renew)ns",
        "leader-elect-retry-period": "\(triple.retry)ns",
      ])
    return Verdicts(maker.view())
  }

  private static let second: Int64 = 1_000_000_000

  /// Triples around each boundary, followed by seeded random ones.
  static var many: [Triple] {
    let bases: [Int64] = [-1, 0, 1, 999_999_999, second, 2_500_000_000, 10 * second, 26 * second]
    var triples: [Triple] = []
    for retry in bases {
      let jittered = retry * 6 / 5
      for renew in [jittered - 1, jittered, jittered + 1, 5 * retry, 0] {
        for lease in [renew - 1, renew, renew + 1, renew + 5 * second, -second] {
          triples.append(Triple(lease: lease, renew: renew, retry: retry))
        }
      }
    }
    var random = SeededRandom(42)
    func next(_ bound: Int) -> Int64 { Int64(random.below(bound)) }
    for _ in 0..<300 {
      triples.append(
        Triple(
          lease: next(30_000) * 1_000_000, renew: next(20_000) * 1_000_000,
          retry: next(15_000) * 1_000_000))
    }
    return triples
  }

  @Test func `errors match the timings that client-go rejects`() {
    for triple in Self.many.sampled {
      let errors = Self.findings(triple).startupErrors
      #expect(errors.isEmpty == (triple.isAccepted && triple.isStored), "\(triple): \(errors)")
      #expect(errors.count <= 2, "\(triple): one cause, one finding")
    }
  }

  @Test func `timings are not checked without leader election`() {
    for triple in Self.many.sampled {
      let names = Self.findings(triple, elect: "false").names
      #expect(Set(names).isSubset(of: ["leader-elect-disabled"]), "\(triple): \(names)")
    }
  }

  @Test func `the safe fixes together produce valid timings`() throws {
    var count = 0
    for triple in Self.many.sampled(every: 11) where !triple.isAccepted {
      let safe = Self.findings(triple).fixes.filter { $0.safety == .safe }
      guard !safe.isEmpty, triple.renew <= 0 || triple.renew >= 5_000_000 else { continue }
      var flags = [
        "leader-elect-lease-duration": "\(triple.lease)ns",
        "leader-elect-renew-deadline": "\(triple.renew)ns",
        "leader-elect-retry-period": "\(triple.retry)ns",
      ]
      for case .setFlag(_, let name, let value) in safe.flatMap(\.changes) { flags[name] = value }
      var maker = ClusterMaker(nodes: 3)
      for (name, value) in flags { maker.add(.scheduler, [name: value]) }
      #expect(Verdicts(maker.view()).startupErrors.isEmpty, "\(triple) as \(flags)")
      count += 1
    }
    Sample.expectCases(count, atLeast: 1)
  }
}

extension Verdicts {
  /// client-go accepts timings that allow two leaders.
  fileprivate var startupErrors: [String] {
    errors.filter { $0 != "leader-elect-overlap-possible" }
  }
}

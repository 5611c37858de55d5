import ClusterModel
import Testing

/// client-go's `NewLeaderElector` compares durations in nanoseconds, and computes the jitter in floating point.
@Suite struct LeaseTimingsTests {
  private static let second = LeaseTimings.second

  private static let timings: [(lease: Int64, renew: Int64, retry: Int64, isRefused: Bool)] = [
    (15 * second, 10 * second, 2 * second, false),
    (12 * second, 12 * second, 2 * second, true), (12 * second + 1, 12 * second, 2 * second, false),
    (15 * second, 12 * second, 10 * second, true),
    (15 * second, 12 * second + 1, 10 * second, false),
    (15 * second, 10 * second, 0, true), (0, -1, -2, true),
    (3, 2, 1, false), (2, 1, 1, true), (3, 2, 2, true),
    (.max, .max - 1, .max - 2, true),
  ]

  @Test(arguments: timings)
  func `each limit holds to the nanosecond`(
    lease: Int64, renew: Int64, retry: Int64, isRefused: Bool
  ) {
    #expect(
      LeaseTimings(lease: lease, renewDeadline: renew, retryPeriod: retry).isRefused == isRefused)
  }

  @Test func `a duration that overflows keeps its sign`() {
    #expect([Int64.max, .min].map(LeaseTimings.jittered) == [.max, .min])
    #expect([Int64.max.saturatingAdd(1), Int64.min.saturatingAdd(-1)] == [.max, .min])
    #expect([Int64.max.saturatingSubtract(-1), Int64.min.saturatingSubtract(1)] == [.max, .min])
    #expect([2, -2].map(Int64.max.saturatingMultiply) == [.max, .min])
    #expect([2, -2].map(Int64.min.saturatingMultiply) == [.min, .max])
  }
}

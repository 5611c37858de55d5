import Testing

@testable import SystemCalls

/// Checks that parallel work returns the same results, in the same order, as serial work.
struct ParallelTests {
  @Test(arguments: [0, 1, 63, 64, 127, 128, 129, 1000, 5003], [nil, 1, 2, 3, 64])
  func `each item is returned once, in order`(count: Int, jobs: Int?) {
    let items = Parallel.map(count: count, jobs: jobs) { "\($0)" }
    #expect(items == (0..<count).map { "\($0)" })
  }
}

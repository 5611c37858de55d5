private import Dispatch
private import Synchronization

#if canImport(Glibc)
  internal import Glibc
#else
  internal import Darwin
#endif

/// Runs work on several threads, if there is enough of it.
package enum Parallel {
  /// The minimum number of items per thread. With fewer, starting a thread costs more than it
  /// saves.
  package static let minItemsPerThread = 64
  /// The number of items that a thread takes at once.
  private static let batchSize = 16

  /// Returns the results of `transform` for `0..<count`, in order. `jobs` limits the number of
  /// threads (default: the number of processors).
  package static func map<Item: Sendable>(
    count: Int, jobs: Int?, _ transform: @Sendable (Int) -> Item
  ) -> [Item] {
    let most = count / minItemsPerThread
    let threads = most > 1 ? min(jobs ?? sysconf(Int32(_SC_NPROCESSORS_ONLN)), most) : 1
    guard threads > 1 else { return (0..<count).map(transform) }

    return Array(unsafeUninitializedCapacity: count) { buffer, initializedCount in
      nonisolated(unsafe) let results = buffer
      // The batches start in order, because an item may wait for the earlier ones.
      let next = Atomic(0)
      DispatchQueue.concurrentPerform(iterations: threads) { _ in
        while case let start = next.add(batchSize, ordering: .relaxed).oldValue, start < count {
          for index in start..<min(count, start + batchSize) {
            results.initializeElement(at: index, to: transform(index))
          }
        }
      }
      initializedCount = count
    }
  }
}

internal import Synchronization

#if canImport(Glibc)
  internal import Glibc
#elseif canImport(Musl)
  internal import Musl
#else
  internal import Darwin
#endif

/// Runs work on POSIX threads. Swift concurrency would start its thread pool in every run, whereas
/// these threads start only if there is enough work.
package enum Parallel {
  /// The minimum number of items per thread. With fewer, starting a thread costs more than it
  /// saves.
  package static let minItemsPerThread = 64
  /// The number of items that a thread takes from the queue at once.
  private static let batchSize = 16
  /// The stack size of a thread. It matches the main thread's, because some work recurses deeply.
  private static let stackBytes = 8 << 20

  /// Returns the results of `transform` for `0..<count`, in order. `jobs` limits the number of
  /// threads (default: the number of processors).
  package static func map<Item: Sendable>(
    count: Int, jobs: Int?, _ transform: @escaping @Sendable (Int) -> Item
  ) -> [Item] {
    let most = count / minItemsPerThread
    let threads = most > 1 ? min(jobs ?? processorCount, most) : 1
    guard threads > 1 else { return (0..<count).map(transform) }
    let places = UnsafeMutableBufferPointer<Item?>.allocate(capacity: count)
    places.initialize(repeating: nil)
    defer {
      places.deinitialize()
      places.deallocate()
    }
    nonisolated(unsafe) let results = places
    let queue = Queue(count: count) { index in results[index] = transform(index) }
    let others = (1..<threads).compactMap { _ in start(queue) }
    queue.work()
    for thread in others { pthread_join(thread, nil) }
    var items: [Item] = []
    items.reserveCapacity(count)
    for index in places.indices {
      if let item = places[index].take() { items.append(item) }
    }
    return items
  }

  private static var processorCount: Int { max(1, Int(sysconf(Int32(_SC_NPROCESSORS_ONLN)))) }

  /// Starts a thread that works until the queue is empty. Returns `nil` if it cannot be created, in
  /// which case the other threads do its work.
  private static func start(_ queue: Queue) -> pthread_t? {
    let attributes = UnsafeMutablePointer<pthread_attr_t>.allocate(capacity: 1)
    pthread_attr_init(attributes)
    defer {
      pthread_attr_destroy(attributes)
      attributes.deallocate()
    }
    pthread_attr_setstacksize(attributes, stackBytes)
    let held = Unmanaged.passRetained(queue)
    #if canImport(Darwin)
      var thread: pthread_t?
      let failure = pthread_create(
        &thread, attributes,
        { argument in
          Unmanaged<Queue>.fromOpaque(argument).takeRetainedValue().work()
          return nil
        }, held.toOpaque())
    #else
      var thread = pthread_t()
      let failure = pthread_create(
        &thread, attributes,
        { argument in
          if let argument { Unmanaged<Queue>.fromOpaque(argument).takeRetainedValue().work() }
          return nil
        }, held.toOpaque())
    #endif
    guard failure == 0 else {
      held.release()
      return nil
    }
    return thread
  }

  /// A queue that hands out each index to exactly one thread.
  private final class Queue: Sendable {
    private let count: Int
    private let perform: @Sendable (Int) -> Void
    private let next = Mutex(0)

    init(count: Int, _ perform: @escaping @Sendable (Int) -> Void) {
      self.count = count
      self.perform = perform
    }

    /// Processes indices until none is left.
    func work() {
      while true {
        let start = next.withLock { next in
          defer { next += batchSize }
          return next
        }
        guard start < count else { return }
        for index in start..<min(count, start + batchSize) { perform(index) }
      }
    }
  }
}

/// A limit on how many events of a set may occur together.
package struct FailureLimit: Hashable, Sendable {
  /// The events that are counted.
  package let events: Set<Int>
  /// The maximum number of events that may occur. A negative limit can never be met.
  package let most: Int

  package init(atMost most: Int, of events: Set<Int>) {
    self.events = events
    self.most = most
  }
}

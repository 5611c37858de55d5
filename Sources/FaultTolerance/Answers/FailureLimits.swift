internal import ClusterModel
internal import Reliability

/// Simultaneous failures of several classes, expressed as limits on base events.
struct FailureLimits {
  let limits: [FailureLimit]
  /// The events that may occur.
  let events: Set<Int>
  /// The events in the requested class order, and by name within each class.
  let ranking: [Int]

  /// A node is in both `node` and `machine`, so its failure may count against either limit.
  init(_ failures: [Requirements.Failures], _ classes: [ElementClass]) {
    let asked = failures.compactMap { failure in
      classes.first { $0.failureClass == failure.failureClass }.map { ($0, max(0, failure.count)) }
    }
    ranking = asked.flatMap { $0.0.events }
    events = Set(ranking)
    var counts: [FailureClass: Int] = [:]
    for (elements, count) in asked {
      counts[elements.failureClass] = Self.sum(counts[elements.failureClass] ?? 0, count)
    }
    let nodes = Set(classes.first { $0.failureClass == .node }?.events ?? [])
    var limits: [FailureLimit] = []
    for elements in classes {
      guard let count = counts[elements.failureClass] else { continue }
      var events = Set(elements.events)
      var most = count
      if elements.failureClass == .machine, let more = counts[.node] {
        let hosts = events.subtracting(nodes)
        limits.append(FailureLimit(atMost: min(count, hosts.count), of: hosts))
        most = Self.sum(count, more)
      } else if elements.failureClass == .node, counts[.machine] != nil {
        events = []
      }
      limits.append(FailureLimit(atMost: min(most, events.count), of: events))
    }
    self.limits = limits
  }

  private static func sum(_ left: Int, _ right: Int) -> Int {
    let (sum, isTooLarge) = left.addingReportingOverflow(right)
    return isTooLarge ? .max : sum
  }
}

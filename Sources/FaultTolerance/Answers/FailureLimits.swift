internal import ClusterModel
internal import Reliability

/// Simultaneous failures of several classes, expressed as limits on base events.
struct FailureLimits: Hashable {
  /// The base events of a class, and how many of them may occur.
  private struct Allowance: Hashable {
    let failureClass: FailureClass
    let events: [Int]
    var count: Int
  }

  private var allowances: [Allowance] = []
  /// The events in the requested class order, and by name within each class.
  private(set) var ranking: [Int] = []

  init(_ failures: [Requirements.Failures], in model: SystemModel) {
    // The limits of nodes and machines are shared, so one that includes etcd's hosts decides for all.
    let sparesEtcdHosts = failures.allSatisfy {
      $0.sparesEtcdHosts || ![.node, .machine].contains($0.failureClass)
    }
    for failure in failures {
      guard let elements = model.elementClass(failure.failureClass) else { continue }
      var events = elements.events
      if failure.sparesEtcdHosts, sparesEtcdHosts {
        let names = Set(model.cluster.controlPlaneNodes.map(\.name))
        events = elements.elements.filter { names.contains($0.element.name) }.map(\.event)
      }

      let count = max(0, failure.count)
      ranking += events
      if let index = allowances.firstIndex(where: { $0.failureClass == elements.failureClass }) {
        allowances[index].count = Self.sum(allowances[index].count, count)
      } else {
        allowances.append(
          Allowance(failureClass: elements.failureClass, events: events, count: count))
      }
    }
  }

  /// The events that may occur.
  var events: Set<Int> { Set(ranking) }

  /// Returns the limits in the order of `classes`. A node is in both `node` and `machine`, so its
  /// failure may count against either limit.
  func limits(inOrderOf classes: [FailureClass]) -> [FailureLimit] {
    func allowance(_ failureClass: FailureClass) -> Allowance? {
      allowances.first { $0.failureClass == failureClass }
    }
    var limits: [FailureLimit] = []
    for own in classes.compactMap(allowance) {
      var events = Set(own.events)
      var most = own.count
      if own.failureClass == .machine, let nodes = allowance(.node) {
        let hosts = events.subtracting(nodes.events)
        limits.append(FailureLimit(atMost: min(own.count, hosts.count), of: hosts))
        most = Self.sum(own.count, nodes.count)
      } else if own.failureClass == .node, allowance(.machine) != nil {
        events = []
      }
      limits.append(FailureLimit(atMost: min(most, events.count), of: events))
    }
    return limits
  }

  private static func sum(_ left: Int, _ right: Int) -> Int {
    let (sum, isTooLarge) = left.addingReportingOverflow(right)
    return isTooLarge ? .max : sum
  }
}

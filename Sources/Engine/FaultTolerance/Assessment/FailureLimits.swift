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

  /// Creates one allowance for each class that the model has. Counts for the same class add up.
  init(_ failures: [Requirements.Failures], in model: SystemModel) {
    // `1 control-plane node` excludes dedicated etcd hosts, but `1 node` includes them. Nodes and machines
    // share their limits, so those hosts are excluded only if every such failure excludes them.
    let machineFailures = failures.filter { [.node, .machine].contains($0.failureClass) }
    let sparesEtcdHosts = machineFailures.allSatisfy(\.sparesEtcdHosts)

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

    func limit(_ count: Int, of events: Set<Int>) -> FailureLimit {
      FailureLimit(atMost: min(count, events.count), of: events)
    }

    var limits: [FailureLimit] = []
    for allowed in classes.compactMap(allowance) {
      let events = Set(allowed.events)
      if allowed.failureClass == .machine, let nodes = allowance(.node) {
        // `1 node + 1 machine` is any 2 machines, of which at most 1 is not a node.
        limits.append(limit(allowed.count, of: events.subtracting(nodes.events)))
        limits.append(limit(Self.sum(allowed.count, nodes.count), of: events))
      } else if allowed.failureClass == .node, allowance(.machine) != nil {
        // The limits of the machines already cover the nodes.
        limits.append(limit(allowed.count, of: []))
      } else {
        limits.append(limit(allowed.count, of: events))
      }
    }
    return limits
  }

  private static func sum(_ left: Int, _ right: Int) -> Int {
    Int(clamping: Int128(left) + Int128(right))
  }
}

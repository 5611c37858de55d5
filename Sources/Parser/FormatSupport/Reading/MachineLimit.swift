package import ClusterModel
package import Syntax

/// Rejects inputs with more control-plane machines than haplan evaluates.
package enum MachineLimit {
  /// The maximum number of control-plane nodes, and of etcd members, in a cluster.
  package static let most = Shape.maxItems

  /// Returns the problem of an input that exceeds the limit.
  package static func problem(at span: Span?) -> InputProblem {
    InputProblem("the number of control-plane machines exceeds the limit of \(most)", span)
  }

  /// Returns whether a cluster exceeds the limit, which several files can do together.
  package static func isExceeded(by cluster: Cluster) -> Bool {
    max(cluster.nodes.count(where: \.isControlPlane), cluster.etcd.members.count) > most
  }

  /// Returns a rejection if the parts of one file exceed the limit, in one list or as one part each.
  package static func rejection(of parts: [ClusterFragment]) -> ReadResult? {
    var counts: [Set<String>: Int] = [:]
    for part in parts {
      if part.nodes.count > most {
        return ReadResult(exceeding: problem(at: part.nodes[most].span))
      }
      if part.members.count > most { return ReadResult(exceeding: problem(at: part.anchor)) }
      guard parts.count > most, !part.isWhole, !part.roles.isEmpty else { continue }
      counts[part.roles, default: 0] += 1
      if counts[part.roles, default: 0] > most {
        return ReadResult(exceeding: problem(at: part.anchor))
      }
    }
    return nil
  }
}

extension ReadResult {
  /// Creates the result for a file that exceeds a limit.
  package init(exceeding problem: InputProblem) {
    self.init()
    problems = [problem]
    isRecognized = true
    exceedsLimit = true
  }
}

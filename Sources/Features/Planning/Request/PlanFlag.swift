package import ClusterModel
internal import OutputSupport
internal import SpecFormats
internal import Syntax

/// Parses the option values of `plan`.
package enum PlanFlag {
  /// Parses simultaneous failures such as `1 zone + 1 node` or `zone=1,node=1`. A bare number counts
  /// machines.
  package static func survive(_ text: String) throws -> Requirements.Survive {
    let text = Int(text) == nil ? text : "\(text) \(FailureClass.machine.name)"
    let spoken = text.split(separator: ",").map { term in
      nameAndValue(String(term)).map { "\($0.value) \($0.name)" } ?? String(term)
    }
    guard let failures = RequirementsReader.parseFailures(spoken.joined(separator: " + ")) else {
      throw Refusal("expected failures such as '1 zone + 1 node' or zone=1,node=1")
    }
    return .init(failures: failures, service: .controlPlane, span: Span(FileID(0), 0, 0))
  }

  /// Parses a duration such as `10s` into nanoseconds.
  package static func failover(_ text: String) throws -> Int64 {
    guard let limit = RequirementsReader.duration(text), limit > 0 else {
      throw Refusal("expected a duration with a unit, such as 10s")
    }
    return limit
  }

  /// Parses a percentage such as `99.95%` into the maximum unavailability.
  package static func availability(_ text: String) throws -> Double {
    guard let unavailability = RequirementsReader.unavailability(ofPercentage: text) else {
      throw Refusal("expected a percentage, such as 99.95%")
    }
    return unavailability
  }

  /// Parses a count such as `2` or a range such as `1..3`.
  package static func range(_ text: String) throws -> ClosedRange<Int> {
    let ends = text.split(separator: "..", omittingEmptySubsequences: false).map { Int($0) }
    guard ends.count <= 2, let first = ends.first ?? nil, let last = ends.last ?? nil,
      0 <= first, first <= last, last <= ClusterSchema.maxListCount
    else { throw Refusal("expected a number or a range, such as 2 or 1..3") }
    return first...last
  }

  /// The component types that `--cost` accepts.
  package static let costNames = [FailureClass.node.name, FailureClass.loadBalancer.name]

  /// Parses a cost such as `node=10`.
  package static func cost(_ text: String) throws -> (name: String, cost: PlanCost) {
    guard let (name, value) = nameAndValue(text), let cost = PlanCost(value),
      costNames.contains(name)
    else {
      throw Refusal(
        "expected a cost such as node=10 or load-balancer=3.5, with at most six decimal places")
    }
    return (name, cost)
  }

  /// Parses an assumption such as `node=0.004`, the fraction of time that one instance is down.
  package static func failing(
    _ text: String
  ) throws -> (name: String, failing: FailureRate) {
    guard let (name, value) = nameAndValue(text), let share = Double(value), (0...1).contains(share)
    else {
      throw Refusal("expected the fraction of time down, from 0 to 1, such as node=0.004")
    }
    return (name, .init(unavailability: share, repairHours: nil))
  }

  private static func nameAndValue(_ text: String) -> (name: String, value: String)? {
    guard let mark = text.firstIndex(where: { $0 == "=" || $0 == ":" }) else { return nil }
    return (String(text[..<mark]), String(text[text.index(after: mark)...]))
  }
}

internal import ClusterModel
package import FaultTolerance
internal import Syntax

/// Describes the clients that depend on one machine.
package enum ClientWords {
  /// Returns the names of the clients that lose the API after the elements fail.
  package static func cutOff(_ assessment: Assessment, afterFailing elements: [Element]) -> [String]
  {
    assessment.clientsCutOff(afterFailing: elements).map(\.name)
  }

  /// Returns the sentence about the clients that are cut off, or `nil` if there are none.
  package static func sentence(cutOff names: [String]) -> String? {
    names.isEmpty ? nil : "Cut off from the API: \(Words.few(names))."
  }

  /// Returns the note for a drain that cuts off clients, or `nil` if it cuts off none.
  static func note(_ assessment: Assessment, draining machines: [String]) -> String? {
    // A name may be that of a node or of another machine, so fail both.
    let elements = machines.flatMap { [Element(.node, $0), Element(.machine, $0)] }
    let gone = Array(assessment.now?.gone ?? [])
    let alreadyCutOff = cutOff(assessment, afterFailing: gone)
    let names = cutOff(assessment, afterFailing: gone + elements).filter {
      !alreadyCutOff.contains($0)
    }
    return names.isEmpty ? nil : "this cuts off \(Words.few(names)) from the API"
  }

  /// Returns a topology line for each machine whose loss cuts off clients.
  static func facts(_ assessment: Assessment) -> [ReviewFacts.Fact] {
    let cluster = assessment.cluster
    guard !cluster.clients.isEmpty else { return [] }
    let roles = AddressRoles(cluster)
    let machines = Set(
      cluster.clients.compactMap { cluster.soleMachine(of: $0, roles: roles) })
    let clauses = assessment.elements(of: .machine).filter { machines.contains($0.name) }
      .compactMap { machine -> String? in
        let names = cutOff(assessment, afterFailing: [machine])
        return names.isEmpty ? nil : "losing \(machine.name) cuts off \(Words.few(names))"
      }
    return clauses.isEmpty ? [] : [("Other clients", clauses.joined(separator: "; "))]
  }
}

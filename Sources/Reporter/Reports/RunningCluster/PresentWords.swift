internal import ClusterModel
package import FaultTolerance
internal import Syntax

extension Assessment {
  /// A sentence on the current outages and the remaining fault tolerance, or `nil` if no outage is
  /// known.
  package var presentSentence: String? {
    guard cluster.stated.outages?.isEmpty == false else { return nil }
    if let refusal = cluster.refusal { return refusal }
    // A member that cannot vote has a clause of its own, which already explains its silence.
    let explained = Set(cluster.nonVoters.map(\.member.name))
    let moved = cluster.movedNodes.map(\.node)
    let outages = cluster.primaryOutages.filter {
      !moved.contains($0.name) && ($0.failureClass != .etcdMember || !explained.contains($0.name))
    }
    let told =
      (cluster.spoken(outages) + cluster.movedNodes.map(\.clause) + cluster.nonVoters.map(\.clause))
      .uniqued
    return
      "\(Words.listed(told)): \(confirmedMargin.spoken(cluster.nonVoters.isEmpty ? told.count : nil))"
  }
}

import ClusterModel
import FaultTolerance
import Syntax

/// The process of one etcd member, or of all members if only shared flags are known.
final class EtcdProcess {
  let invocation: Invocation
  let timing: EtcdTiming
  /// "etcd", or "etcd on m1" if the timings are specific to m1.
  let title: ComponentTitle

  init(_ invocation: Invocation, in view: ClusterView) {
    self.invocation = invocation
    timing = view.cluster.etcdTiming(of: invocation)
    let set = [EtcdTiming.electionFlag, EtcdTiming.heartbeatFlag].firstResult {
      invocation.flag($0)?.flagSet
    }
    title = set.map { view.title(ofFlagSet: $0) } ?? ComponentTitle(.etcd)
  }

  var subject: String { ElectingComponent.subject(of: invocation) }

  /// Returns a fix that copies the timings of the other members, if they all agree.
  func fixMatchingReplicas(in view: ClusterView) -> Fix? {
    view.fixMatchingReplicas(invocation, view.cluster.defaultEtcdTiming.flags)
  }

  /// Returns a change that sets a timing flag in place, or adds it next to the other timing flag.
  func change(_ flag: String, to milliseconds: Int64) -> Change? {
    invocation.setting(
      flag, to: String(milliseconds), beside: [EtcdTiming.electionFlag, EtcdTiming.heartbeatFlag])
  }

  /// Returns the explicit timings, except the one at `span`, as related locations.
  func related(besides span: Span) -> [Violation.Related] {
    let places: [(String, Fact<Int64>)] = [
      ("heartbeat interval", timing.heartbeat), ("election timeout", timing.election),
    ]
    return places.compactMap { name, fact in
      guard case .stated(let value, let place) = fact, place != span else { return nil }
      return Violation.Related("\(name) \(value) ms", at: place)
    }
  }
}

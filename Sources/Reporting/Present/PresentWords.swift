package import ClusterModel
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
    let outages = cluster.primaryOutages.filter {
      $0.failureClass != .etcdMember || !explained.contains($0.name)
    }
    let told = cluster.spoken(outages) + cluster.nonVoters.map(\.clause)
    return
      "\(Words.listed(told)): \(confirmedMargin.spoken(cluster.nonVoters.isEmpty ? told.count : nil))"
  }
}

extension Cluster {
  /// Returns a phrase for each outage, merging those of a machine on which nothing responds.
  package func spoken(_ outages: [Outage]) -> [String] {
    let byMachine = Dictionary(grouping: outages, by: machine)
    var told: Set<String> = []
    return outages.compactMap { outage in
      let machine = machine(of: outage)
      guard byMachine[machine, default: []].count(where: { $0.cause != .unreported }) > 2 else {
        return outage.spoken
      }
      guard told.insert(machine).inserted else { return nil }
      return "no control-plane component is responding on \(machine)"
    }.uniqued
  }

  /// Returns the machine that an outage affects, or the member's name if that is unknown.
  func machine(of outage: Outage) -> String {
    outage.failureClass == .etcdMember ? machine(ofMember: outage.name) : outage.name
  }
}

extension Outage {
  /// The ID used in reports, such as `node:m1`.
  var identifier: String { "\(failureClass.name):\(name)" }

  /// The outage as a clause, such as `m3 is down`.
  var spoken: String {
    switch (failureClass, cause) {
    case (.node, .cordoned): "\(name) is cordoned"
    case (.node, .unheard): "\(name) is not responding"
    case (.node, .absent): "\(name) is not in the running cluster"
    case (.node, _): "\(name) is down"
    case (_, .refusing(let words)): words
    case (_, .unreported): "the kubelet on \(name) is not reporting"
    case (_, .stopped(.kubeVIP)): "\(name) is not ready"
    case (_, .stopped(let program)): "\(program.rawValue) is not running on \(name)"
    case (_, .notAMember): "\(name) is missing from the etcd member list"
    case (_, .silentStore(let store)): "the \(store) etcd member on \(name) is not responding"
    case (.etcdMember, .behind): "etcd member \(name) lags far behind the leader"
    case (.etcdMember, _): "etcd member \(name) is not responding"
    default: "the \(Words.noun(of: failureClass)) on \(name) is not responding"
    }
  }

  /// The cause as reports show it.
  var reason: String {
    switch cause {
    case .notReady(let since): "NotReady" + (since.map { " since \($0)" } ?? "")
    case .cordoned: "cordoned"
    case .absent: "not in the running cluster"
    case .notAMember: "missing from the etcd member list"
    case .silent, .silentStore, .unheard: "not responding"
    case .unreported: "its kubelet is not reporting"
    case .stopped(let program): "\(program.rawValue) is not running"
    case .behind: "lags far behind the leader"
    case .refusing(let words): words
    }
  }
}

extension Margin {
  /// Returns the remaining tolerance. `missing` is the number of things that are expected back.
  func spoken(_ missing: Int?) -> String {
    let until = missing.map { $0 == 1 ? "until it is back, " : "until they are back, " } ?? ""
    switch self {
    case .machines(0): return "\(until)one more machine failure can cause an outage"
    case .machines(let count):
      return "\(until)the cluster survives the loss of \(Words.counted(count, "more machine"))"
    case .members(0): return "\(until)one more etcd member failure causes an outage"
    case .members(let count):
      return "\(until)etcd survives the loss of \(Words.counted(count, "more member"))"
    case .down(let service): return Words.stopped(service)
    case .unknown: return "the remaining fault tolerance is unknown"
    }
  }
}

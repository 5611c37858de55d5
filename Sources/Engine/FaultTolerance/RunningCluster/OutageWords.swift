package import ClusterModel
package import Syntax

extension Cluster {
  /// Returns a phrase for each outage. It merges those of a machine on which nothing responds, and
  /// those of a scheduler or controller manager that responds on no machine.
  package func spoken(_ outages: [Outage]) -> [String] {
    let byMachine = Dictionary(grouping: outages, by: machine)
    return outages.map { outage in
      let machine = machine(of: outage)
      if byMachine[machine, default: []].count(where: { $0.cause != .unreported }) > 2 {
        return "no control-plane component is responding on \(machine)"
      }
      let type = outage.failureClass
      let instances = [.scheduler: schedulers, .controllerManager: controllerManagers][type] ?? []
      let silent = outages.filter { $0.failureClass == type && $0.cause == .silent }.map(\.name)
      guard silent.count > 1, silent.count == instances.count else { return outage.spoken }
      return "the \(Words.noun(of: type)) is not responding on \(Words.listed(silent, "or"))"
    }.uniqued
  }
}

extension Outage {
  /// The ID used in reports, such as `node:m1`.
  package var identifier: String { "\(failureClass.name):\(name)" }

  /// The outage as a clause, such as `m3 is down`.
  package var spoken: String {
    switch (failureClass, cause) {
    case (.node, .cordoned): "\(name) is cordoned"
    case (.node, .unheard): "\(name) is not responding"
    case (.node, .absent): "\(name) is not in the running cluster"
    case (.node, _): "\(name) is down"
    case (_, .refusing(_, let words)): words
    case (_, .unreported): "the kubelet on \(name) is not reporting"
    case (_, .unlisted): "the API server on \(name) is out of service"
    case (_, .missingPod): "\(name) has no \(Words.noun(of: failureClass)) pod"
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
  package var reason: String {
    switch cause {
    case .notReady(let since): "NotReady" + (since.map { " since \($0)" } ?? "")
    case .cordoned: "cordoned"
    case .absent: "not in the running cluster"
    case .notAMember: "missing from the etcd member list"
    case .silent, .silentStore, .unheard: "not responding"
    case .unlisted: "missing from the kubernetes endpoints"
    case .missingPod: "its pod is missing"
    case .unreported: "its kubelet is not reporting"
    case .stopped(let program): "\(program.rawValue) is not running"
    case .behind: "lags far behind the leader"
    case .refusing(_, let words): words
    }
  }
}

extension Margin {
  /// Returns the remaining tolerance. `missing` is the number of things that are expected back.
  package func spoken(_ missing: Int?) -> String {
    let until = missing.map { $0 == 1 ? "until it is back, " : "until they are back, " } ?? ""
    switch self {
    case .machines(0): return "\(until)one more machine failure can cause an outage"
    case .machines(let count):
      return "\(until)the cluster survives the loss of \(Words.counted(count, "more machine"))"
    case .members(0): return "\(until)one more etcd member failure causes an outage"
    case .members(let count):
      return "\(until)etcd survives the loss of \(Words.counted(count, "more member"))"
    case .down(_, let symptom): return symptom
    case .unknown: return "the remaining fault tolerance is unknown"
    }
  }
}

extension Assessment {
  /// Returns the symptom of a service being down.
  package func symptom(of service: Service) -> String {
    func symptom(_ instances: [ControllerInstance], _ type: FailureClass) -> String {
      let state = ScenarioState(model, failed: [])
      let isRunning = instances.contains { state.isUp($0, type) }
      return "no \(Words.noun(of: type)) "
        + (isRunning ? "can reach a working API server" : "is running")
    }
    return switch service {
    case .etcdQuorum: "etcd has no quorum"
    case .apiWrite: "clients cannot reach a working API server"
    case .nodeHeartbeats: "kubelets cannot reach a working API server"
    case .scheduling: symptom(cluster.schedulers, .scheduler)
    case .reconciliation: symptom(cluster.controllerManagers, .controllerManager)
    case .controlPlane: "the control plane does not work"
    }
  }
}

extension Words {
  /// Returns the singular noun for a component type, such as `load balancer` or `zone`.
  package static func noun(of failureClass: FailureClass) -> String {
    switch failureClass {
    case .etcdMember: "etcd member"
    case .apiServer: "API server"
    case .controllerManager: "controller manager"
    case .loadBalancer: "load balancer"
    case .dependency(let kind): kind.noun
    case .domain(let level): DomainType(level).noun
    case .node, .scheduler, .machine: failureClass.name
    }
  }
}

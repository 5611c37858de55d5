internal import ClusterModel
internal import Syntax

/// Follows the path from the endpoint's address and port to a proxy's listener.
extension BalancerDrafts {
  /// Records whether clients reach a proxy, bypass it, or find nothing listening.
  func followPath(
    from endpoint: Located<String>?, to draft: Draft, isOnControlPlane: Bool,
    into fact: inout LoadBalancerFact
  ) {
    if fact.kubeVIP?.fault != nil {
      let fault = kubeVIPFault(of: fact, for: endpoint)
      fact.kubeVIP?.fault = fault
    }
    fact.mismatch = mismatch(of: draft, for: endpoint)
    // A proxy that is running has started, whatever its file says now.
    if fact.mismatch?.value == .refused, fact.isRunning[draft.format] == true {
      fact.mismatch = nil
    }
    if isOnControlPlane, let listener = fact.mismatch, listener.value == .listensElsewhere,
      let wanted = endpoint.flatMap({ HostPort.parse($0.value) })
    {
      let serverPorts = (fact.backends?.value ?? []).compactMap {
        HostPort.parse($0.text.value)?.port
      }
      let reachesServer = (serverPorts + [StandardPort.apiServer]).contains { $0 == wanted.port }
      let isVIP = fact.vip.map { HostName.key($0.value) } == HostName.key(wanted.host)
      if reachesServer || !isVIP || wanted.port == StandardPort.rke2Supervisor {
        fact.mismatch = nil
      }
      if reachesServer, isVIP { return fact.bypassedListener = listener.span }
    }
    if !fact.vrrp.isEmpty, listensOnlyOnOtherPorts(draft) {
      fact.vrrp = fact.vrrp.map { $0.behindProxyOnAnotherPort() }
    }
  }

  /// Returns the fault of a kube-vip instance as it affects the cluster. One that handles only Services
  /// is at fault if clients rely on its address.
  private func kubeVIPFault(of fact: LoadBalancerFact, for endpoint: Located<String>?)
    -> KubeVIPFact.Fault?
  {
    guard var fault = fact.kubeVIP?.fault else { return nil }
    guard fault.mayBeForServices else { return fact.isRunning[.kubeVIP] == true ? nil : fault }

    guard let vip = fact.vip.map({ HostName.addressKey($0.value) }) else { return fault }
    let host = endpoint.map { HostName.addressKey($0.value) }
    let hasAnotherHolder = all.contains { other in
      let isWorkingKubeVIP =
        other.fact.kubeVIP.map { $0.fault == nil } == true && other.host == nil
      return (other.fact.kind != .kubeVIP || isWorkingKubeVIP)
        && other.fact.vip.map { HostName.addressKey($0.value) } == vip
    }
    if hasAnotherHolder { return nil }

    fault.isCertain = host == vip
    return fault
  }

  /// Returns the reason why clients cannot connect through a proxy. A missing PROXY header counts
  /// only if the endpoint is the proxy itself, because another load balancer in front may send it.
  private func mismatch(of draft: Draft, for endpoint: Located<String>?) -> Located<
    ConnectionFault
  >? {
    let own = draft.fact.mismatch
    guard own == nil || own?.value == .awaitsHeader else { return own }
    guard draft.format.has(.configuresProxy), draft.fact.kind != .nodeLocal,
      !draft.fact.isGuessed,
      let wanted = endpoint.flatMap({ HostPort.parse($0.value) }), let port = wanted.port,
      [draft.fact.vip, draft.fact.address].contains(where: { address in
        address.map { HostName.key($0.value) } == HostName.key(wanted.host)
      }), let first = draft.fact.listenAddresses.first
    else { return nil }
    let isHeard = all.contains { other in
      (other.program == draft.program || other.host != nil && other.host == draft.host)
        && other.fact.listenAddresses.contains { listen in
          let number = listen.value.split(separator: ":").last.flatMap { Int($0) } ?? 0
          let host = HostPort.parse(listen.value)?.host ?? ""
          return number == 0
            || number == port
              && Self.acceptsConnections(host, at: wanted.host, isBoth: draft.format == .envoy)
        }
    }
    return isHeard ? own : Located(.listensElsewhere, first.span)
  }

  /// Returns whether a draft is a proxy whose known ports all differ from the API server's.
  private func listensOnlyOnOtherPorts(_ draft: Draft) -> Bool {
    let ports = all.filter { $0.programName == draft.programName }.flatMap(\.fact.listenAddresses)
      .map {
        $0.value.split(separator: ":").last.flatMap { Int($0) }
      }
    return draft.format.has(.configuresProxy) && !ports.isEmpty
      && ports.allSatisfy { $0 != nil && $0 != StandardPort.apiServer }
  }

  /// Returns whether all backends are other load balancers that have backends. On a node that runs both a
  /// proxy and an API server, the port tells them apart.
  func routesToOtherBalancers(_ draft: Draft, machines: MachineTable) -> Bool {
    guard let backends = draft.fact.backends?.value, !backends.isEmpty else { return false }

    let others = all.filter { $0.name != draft.name && $0.fact.backends?.value.isEmpty == false }
    let hosts = HostTable(
      others.flatMap { [$0.fact.address, $0.fact.vip] }.compactMap { $0?.value })
    return backends.allSatisfy { backend in
      let isOnNode = machines.machine(identifiedBy: backend.host).map {
        machines.nodes[$0].isControlPlane
      }
      let port = HostPort.parse(backend.text.value)?.port ?? StandardPort.apiServer
      return hosts.contains(backend.host) && !(isOnNode == true && port == StandardPort.apiServer)
    }
  }

  /// Returns whether a socket bound to `host` accepts connections to `wanted`. Names are not
  /// resolved, so they are assumed to match.
  private static func acceptsConnections(_ host: String, at wanted: String, isBoth: Bool) -> Bool {
    guard let own = IPAddress.parse(host) else { return host != "localhost" }
    guard let wanted = IPAddress.parse(wanted) else { return !own.isLoopback }
    return own == wanted || own.isUnspecified && (isBoth || own.bytes.count == wanted.bytes.count)
  }
}

extension KubeVIPFact.Fault {
  /// Whether the instance lacks `cp_enable`, but may handle Services.
  fileprivate var mayBeForServices: Bool { cause == .controlPlaneOff && !isCertain }
}

extension LoadBalancerFact {
  /// Returns whether this is a kube-vip for Services, with a leftover address that is none of the API's. A DNS
  /// name may resolve to that address, so it shows nothing.
  func servesOnlyServices(besides apiAddresses: [Located<String>]) -> Bool {
    guard kubeVIP?.fault?.mayBeForServices == true, let vip else { return false }

    let addresses = apiAddresses.map { HostName.addressKey($0.value) }
    return addresses.contains { IPAddress.parse($0) != nil }
      && !addresses.contains(HostName.addressKey(vip.value))
  }
}

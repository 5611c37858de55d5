public import Syntax

/// A load balancer in front of the API servers.
public struct LoadBalancer: Sendable {
  /// The implementation, as `spec.loadBalancers[].kind` names it.
  public enum Kind: String, Sendable, CaseIterable {
    case haproxy, nginx, keepalived
    case kubeVIP = "kube-vip"
    case envoy, cloud, dns
    case nodeLocal = "node-local"
    case other

    /// Whether the load balancer is self-hosted on a machine that can fail. Other kinds are modeled
    /// as failing only if the input says how they fail.
    public var isSelfHosted: Bool { self != .cloud && self != .dns && self != .nodeLocal }

    /// Whether it listens on a port of its own, rather than only holding an address.
    public var isProxy: Bool { [.haproxy, .nginx, .envoy].contains(self) }
  }

  /// A process with one config, whose sections may be separate load balancers.
  public struct Program: Hashable, Sendable {
    /// The name of the process or of its machine.
    public let name: String
    /// The location of the config.
    public let place: Span

    public init(name: String, place: Span) {
      self.name = name
      self.place = place
    }
  }

  /// The settings, which copies share.
  @CopyOnWrite private var fact: LoadBalancerFact
  /// The process that this load balancer shares, and fails with; `nil` if it has its own.
  public private(set) var program: Program?
  public let kind: Kind
  /// The format that read the config and can edit it.
  public let format: FormatName
  /// The index of the node that it runs on; `nil` for a dedicated machine.
  public private(set) var node: Int?
  /// Whether it can hold a VIP, even if the input does not give the address.
  public let holdsVIP: Bool
  /// Whether it is a copy of another load balancer, such as one that a proposed change adds.
  public private(set) var isReplica = false
  public private(set) var backends: Backends

  /// The name that JSON output and `--fail` use.
  public var name: String { fact.name }
  /// Whether haplan made up the name, because the input has only a count or a type.
  public var isUnnamed: Bool { fact.isUnnamed }
  /// The address of its machine.
  public var address: Located<String>? { fact.address }
  /// The VIP that it can hold, if the input gives the address.
  public var vip: Located<String>? { fact.vip }
  /// The behavior of the VIP as an installer sets it up, if its config is not in the input.
  public var installedVIPRelease: VIPRelease? { fact.installedVIPRelease }
  /// The listen addresses as `host:port`. An empty host means all addresses.
  public var listenAddresses: [Located<String>] { fact.listenAddresses }
  /// All ports of the proxy, including those for statistics and other services; `nil` if any is unknown.
  public var listenPorts: Set<Int>? { fact.listenPorts }
  var boundAddresses: [String] { fact.boundAddresses }
  /// Its own failure domains, without those of its node.
  public var domains: [FailureDomain] { fact.domains }
  /// Whether the list of backends is complete.
  public var hasAllBackends: Bool { !fact.mayHaveMoreBackends }
  /// The health check for all backends. A per-backend check overrides it.
  public var check: HealthCheck? { fact.check }
  /// The setting that terminates TLS or parses HTTP, if there is one.
  public var endsTLS: Located<String>? { fact.endsTLS }
  /// The reason why no client can connect through the load balancer.
  public var mismatch: Located<ConnectionFault>? { fact.mismatch }
  /// The fault in the condition that routes to the API servers, if there is one.
  public var routeFault: Located<RouteFault>? { fact.routeFault }
  /// The idle timeout in milliseconds.
  public var idleTimeout: Fact<Int64>? { fact.idleTimeout }
  /// The keepalived instances on its machine.
  public var vrrp: [VRRPInstance] { fact.vrrp }
  /// The leader election settings of kube-vip.
  public var kubeVIP: KubeVIPFact? { fact.kubeVIP }
  /// The nodes that each run an instance, if a selector determines them.
  public var placement: NodeSelection? { fact.placement }
  /// The setting that makes IPVS forward by NAT.
  public var natSetting: Span? { fact.natSetting }
  /// Whether the VIP is announced by BGP, so that its holders may be in different networks.
  public var usesBGP: Bool { fact.usesBGP }
  /// For a VIP without a proxy, the API server's port as the config gives it.
  public var directPort: Int? { fact.directPort }
  /// The listener of a proxy that clients bypass. The VIP then leads only to its holder's API server.
  public var bypassedListener: Span? { fact.bypassedListener }
  /// Whether only a guess connects the load balancer with its cluster.
  public var isGuessed: Bool { fact.isGuessed }
  /// Whether each of its programs was seen running, by the format of its config.
  public var isRunning: [FormatName: Bool] { fact.isRunning }
  /// The location of its config.
  public var span: Span { fact.span }

  /// The programs that it needs: its proxy or VIP holder, and keepalived if that holds its VIP.
  public var programs: [FormatName] {
    fact.programs ?? ([format] + (vrrp.isEmpty ? [] : [.keepalived])).uniqued
  }

  /// The API servers behind a load balancer.
  public enum Backends: Sendable {
    /// No backends are listed, so all API servers are assumed.
    case all
    /// The listed backends, with the range of the whole list.
    case stated([Backend], list: Span)
  }

  /// Creates a load balancer from its facts, and its resolved node and backends.
  public init(
    _ fact: LoadBalancerFact, name: String, program: Program? = nil, format: FormatName, node: Int?,
    backends: Backends
  ) {
    var fact = fact
    fact.name = name
    fact.usesBGP = fact.usesBGP || fact.kubeVIP?.usesBGP.value == true
    // Backends on the insecure port do not need TLS.
    let hasFault = fact.mismatch != nil || fact.routeFault != nil
    if hasFault, fact.backends?.value.allSatisfy(\.isInsecure) == true {
      (fact.mismatch, fact.routeFault) = (nil, nil)
    }

    kind = fact.kind
    let movesVIP =
      fact.usesKeepalived || !fact.vrrp.isEmpty || [.kubeVIP, .keepalived].contains(kind)
    holdsVIP = kind.isSelfHosted && (fact.vip != nil || movesVIP)
    self.program = program
    self.format = format
    self.node = node
    self.backends = backends
    self.fact = fact
  }

  /// Returns a copy in other failure domains.
  public func standing(in domains: [FailureDomain]) -> LoadBalancer {
    var other = self
    other.fact.domains = domains
    return other
  }

  /// Returns a replica with a new name. If `node` is `nil`, it runs on a dedicated machine.
  public func replica(
    named name: String, on node: Int?, in domains: [FailureDomain]
  ) -> LoadBalancer {
    var other = standing(in: domains)
    other.fact.name = name
    other.isReplica = true
    other.program = nil
    other.node = node
    other.fact.address = nil
    // The replica needs its own keepalived config, which does not exist yet.
    other.fact.vrrp = []
    other.fact.isRunning = [:]
    return other
  }

  /// A program that it needs and that was seen to be stopped.
  public var stoppedProgram: FormatName? {
    isRunning.isEmpty ? nil : programs.last { isRunning[$0] == false }
  }

  /// Whether all of its programs were seen running. A config file alone does not show that.
  public var isSeenRunning: Bool { programs.allSatisfy { isRunning[$0] == true } }

  /// Whether the load balancer rejects its config and does not start.
  public var isRefused: Bool { mismatch?.value == .refused }

  /// Returns a copy without the config and timing faults that prevent startup.
  public func withoutStartupFaults() -> LoadBalancer {
    var other = self
    if kubeVIP?.isRefused == true { other.fact.kubeVIP = nil }
    if isRefused { other.fact.mismatch = nil }
    return other
  }

  /// Returns this load balancer with kube-vip requesting its lease from the local API server.
  public func usingLocalLease() -> LoadBalancer {
    var other = self
    other.fact.kubeVIP?.leaseServer = nil
    return other
  }

  /// Returns a copy whose VIP is announced by BGP.
  public func usingBGP() -> LoadBalancer {
    var other = self
    other.fact.usesBGP = true
    return other
  }

  /// Returns a copy without the faults that block client connections.
  public func onceStarted() -> LoadBalancer {
    var other = self
    other.fact.mismatch = nil
    other.fact.check = nil
    other.fact.kubeVIP?.routeCheck?.kind = .unknown("the health check may have to be fixed")
    other.fact.bypassedListener = nil
    guard case .stated(let backends, let list) = backends else { return other }
    other.backends = .stated(
      backends.map { backend in
        var fact = backend.fact
        (fact.isDisabled, fact.check) = (false, nil)
        fact.text = fact.text.map { _ in backend.fact.host }
        return Backend(
          fact, apiServer: backend.apiServer, isInferred: backend.isInferred,
          isStrayName: backend.isStrayName, namesOtherMachine: backend.namesOtherMachine)
      }, list: list)
    return other
  }

  /// Returns a copy with updated node and API server indices.
  public func renumbered(nodes: Renumbering, apiServers: Renumbering) -> LoadBalancer {
    var other = self
    other.node = nodes[node]
    if case .stated(let backends, let list) = backends {
      let left = backends.filter { $0.apiServer == nil || apiServers[$0.apiServer] != nil }
      other.backends = .stated(
        left.map {
          Backend(
            $0.fact, apiServer: apiServers[$0.apiServer], isInferred: $0.isInferred,
            isStrayName: $0.isStrayName, namesOtherMachine: $0.namesOtherMachine)
        }, list: list)
    }
    return other
  }

  /// Returns a copy with one more backend. A load balancer that lists no backends is unchanged.
  public func also(leadingTo apiServer: Int) -> LoadBalancer {
    guard case .stated(let backends, let list) = backends else { return self }
    let fact = BackendFact(text: Located("", list), entry: list)
    var other = self
    other.backends = .stated(backends + [Backend(fact, apiServer: apiServer)], list: list)
    return other
  }

  /// The backends that the config lists, if any.
  public var listedBackends: [Backend] {
    if case .stated(let backends, _) = backends { backends } else { [] }
  }

  /// Whether it is a managed service that no single failure domain takes down.
  public var spansItsDomains: Bool {
    !kind.isSelfHosted && domains.allSatisfy { $0.names.count > 1 }
  }

  /// Whether keepalived balances in the kernel (LVS), so that there is no proxy process to fail.
  public var isKernelBased: Bool { kind == .keepalived && !listedBackends.isEmpty }

  /// Whether any enabled backend is an API server, healthy or not.
  public var routesToAPIServer: Bool { routesToAPIServer(evenDisabled: false) }

  /// Returns whether any backend is an API server. Disabled ones count only with `evenDisabled`.
  public func routesToAPIServer(evenDisabled: Bool) -> Bool {
    switch backends {
    case .all: true
    case .stated(let backends, _):
      backends.contains { $0.apiServer != nil && (evenDisabled || !$0.fact.isDisabled) }
    }
  }

  /// Returns whether an edit at `place` would also affect services other than the API.
  public func isShared(_ place: Span) -> Bool {
    fact.sharedSettingRanges.contains { shared in
      shared.file == place.file && shared.start <= place.start && place.end <= shared.end
    }
  }

  /// Returns the effective health check of a backend, or `nil` if it is unknown.
  public func check(of backend: Backend) -> HealthCheck? { backend.check ?? check }
}

extension Cluster {
  /// Returns the name of the node or the dedicated machine that runs a load balancer.
  public func machine(of balancer: LoadBalancer) -> String {
    balancer.node.map { nodes[$0].name } ?? balancer.machineName
  }

  /// Returns a load balancer's name for use in a sentence. JSON and `--fail` use its `name`.
  public func title(of balancer: LoadBalancer) -> String {
    if balancer.kind == .kubeVIP, let node = balancer.node {
      return "kube-vip on \(nodes[node].name)"
    }
    let isOnly = balancers.count { $0.kind != .nodeLocal } == 1
    return balancer.isUnnamed && isOnly ? "the load balancer" : balancer.name
  }

  /// The load balancer on the only control-plane node that can hold the VIP, if the load balancers
  /// were inferred from per-node files rather than listed.
  public var soleVIPHolder: LoadBalancer? {
    let holder = balancers.first { $0.node != nil && $0.span == stated.balancersStatedAt }
    let others = balancers.filter { $0.vip?.value == holder?.vip?.value && $0.node != holder?.node }
    return others.isEmpty ? holder : nil
  }
}

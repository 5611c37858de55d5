public import Syntax

/// A balancer in front of the API servers.
public struct LoadBalancer: Sendable {
  /// What a balancer is made of, as `spec.loadBalancers[].kind` names it.
  public enum Kind: String, Sendable, CaseIterable {
    case haproxy, nginx, keepalived
    case kubeVIP = "kube-vip"
    case envoy, cloud, dns
    case nodeLocal = "node-local"
    case other

    /// Run by the cluster's owner on a machine that can fail; the others are no elements of their
    /// own unless something is said about their failing.
    public var isSelfRun: Bool { self != .cloud && self != .dns && self != .nodeLocal }
  }

  /// A program with one configuration, of which several balancers may be sections.
  public struct Program: Hashable, Sendable {
    /// What the program's machine, or the program itself, is called.
    public let name: String
    /// The configuration.
    public let place: Span

    public init(name: String, place: Span) {
      self.name = name
      self.place = place
    }
  }

  public private(set) var name: String
  /// The program that it is a section of, and fails with; `nil` where it is one by itself.
  public private(set) var program: Program?
  public let kind: Kind
  /// The format that states it, and can write its edits.
  public let format: FormatName
  /// Index of the node it runs on and falls with; `nil` for a machine of its own.
  public private(set) var node: Int?
  public private(set) var address: Located<String>?
  public let vip: Located<String>?
  /// `host:port` where it accepts connections; an empty host is every address.
  public let listens: [Located<String>]
  public private(set) var domains: [DomainPlace]
  public private(set) var backends: Backends
  /// Whether the list of backends shows all of them.
  public let hasAllBackends: Bool
  /// The check of all its backends; one of a backend's own counts before it.
  public private(set) var check: HealthCheck?
  /// What shows that it ends TLS, or reads requests, itself.
  public let endsTLS: Located<String>?
  /// Why no client gets through it, and what shows that.
  public private(set) var mismatch: Located<TLSMismatch>?
  /// The fault in the condition that routes to the API servers, if there is one.
  public let routeFault: Located<RouteFault>?
  /// Milliseconds after which it cuts a connection on which nothing is said.
  public let idleTimeout: Fact<Int64>?
  /// Places of its settings that decide for others too, which have nothing to do with the API.
  private let sharedPlaces: [Span]
  /// Its machine's part in holding virtual addresses by keepalived.
  public private(set) var vrrp: [VRRPInstance]
  /// How kube-vip elects the machine that holds the address.
  public private(set) var kubeVIP: KubeVIPFact?
  public let span: Span

  /// The API servers behind a balancer.
  public enum Backends: Sendable {
    /// Not said: all of them.
    case all
    /// `list` is the whole list's place.
    case stated([Backend], list: Span)
  }

  /// What a document states of a balancer, with its backends and its node resolved.
  public init(
    _ fact: BalancerFact, name: String, program: Program? = nil, format: FormatName, node: Int?,
    backends: Backends
  ) {
    self.name = name
    self.program = program
    self.format = format
    kind = fact.kind
    self.node = node
    address = fact.address
    vip = fact.vip
    listens = fact.listens
    domains = fact.domains
    self.backends = backends
    hasAllBackends = !fact.mayHaveMoreBackends
    check = fact.check
    endsTLS = fact.endsTLS
    // The port of an API server that speaks plain HTTP wants no TLS.
    let wantsTLS = fact.backends?.value.contains { !$0.isInsecure } ?? true
    mismatch = wantsTLS ? fact.mismatch : nil
    routeFault = wantsTLS ? fact.routeFault : nil
    idleTimeout = fact.idleTimeout
    sharedPlaces = fact.sharedPlaces
    vrrp = fact.vrrp
    kubeVIP = fact.kubeVIP
    span = fact.span
  }

  /// The same balancer in other domains.
  public func standing(in domains: [DomainPlace]) -> LoadBalancer {
    var other = self
    other.domains = domains
    return other
  }

  /// Another one like it; without a node, on a machine of its own.
  public func another(
    named name: String, on node: Int?, in domains: [DomainPlace]
  ) -> LoadBalancer {
    var other = standing(in: domains)
    other.name = name
    other.program = nil
    other.node = node
    other.address = nil
    // Its part in holding an address is its own, and is still to be written.
    other.vrrp = []
    return other
  }

  /// Whether its program refuses its configuration as a whole.
  public var isRefused: Bool { mismatch?.value == .refused }

  /// The same balancer with a configuration and timings that its program takes.
  public func starting() -> LoadBalancer {
    var other = self
    if kubeVIP?.isRefused == true { other.kubeVIP = nil }
    if isRefused { other.mismatch = nil }
    return other
  }

  /// Returns this load balancer with kube-vip requesting its lease from the local API server.
  public func leasingLocally() -> LoadBalancer {
    var other = self
    other.kubeVIP?.leaseServer = nil
    return other
  }

  /// The same balancer letting clients through, whatever keeps it from that.
  public func mended() -> LoadBalancer {
    var other = self
    (other.mismatch, other.check) = (nil, nil)
    guard case .stated(let backends, let list) = backends else { return other }
    other.backends = .stated(
      backends.map { backend in
        var fact = backend.fact
        (fact.isDisabled, fact.check) = (false, nil)
        fact.text = fact.text.map { _ in backend.fact.host }
        return Backend(fact, apiServer: backend.apiServer, isSupposed: backend.isSupposed)
      }, list: list)
    return other
  }

  /// The same balancer where nodes and API servers have other numbers.
  public func renumbered(nodes: Renumbering, apiServers: Renumbering) -> LoadBalancer {
    var other = self
    other.node = nodes[node]
    if case .stated(let backends, let list) = backends {
      let left = backends.filter { $0.apiServer == nil || apiServers[$0.apiServer] != nil }
      other.backends = .stated(
        left.map {
          Backend($0.fact, apiServer: apiServers[$0.apiServer], isSupposed: $0.isSupposed)
        }, list: list)
    }
    return other
  }

  /// The same balancer with one more API server behind it, where its backends are listed.
  public func also(leadingTo apiServer: Int) -> LoadBalancer {
    guard case .stated(let backends, let list) = backends else { return self }
    let fact = BackendFact(text: Located("", list), entry: list)
    var other = self
    other.backends = .stated(backends + [Backend(fact, apiServer: apiServer)], list: list)
    return other
  }

  /// The backends that a document lists; empty where none does.
  public var listedBackends: [Backend] {
    if case .stated(let backends, _) = backends { backends } else { [] }
  }

  /// Whether keepalived balances by the kernel (LVS), which no process of its own can stop.
  public var isKernels: Bool { kind == .keepalived && !listedBackends.isEmpty }

  /// Whether API servers are behind it, well or not.
  public var leadsSomewhere: Bool { leadsSomewhere(evenDisabled: false) }

  /// The same; `evenDisabled`: also those that it is told to leave out.
  public func leadsSomewhere(evenDisabled: Bool) -> Bool {
    switch backends {
    case .all: true
    case .stated(let backends, _):
      backends.contains { $0.apiServer != nil && (evenDisabled || !$0.fact.isDisabled) }
    }
  }

  /// Whether a place decides for others too, so that a change there would change them.
  public func isShared(_ place: Span) -> Bool {
    sharedPlaces.contains { shared in
      shared.file == place.file && shared.start <= place.start && place.end <= shared.end
    }
  }

  /// How a backend is checked; `nil` where nothing is known of it.
  public func check(of backend: Backend) -> HealthCheck? { backend.check ?? check }
}

extension Cluster {
  /// The one master that holds the address of clients, where nobody lists the balancers and the masters'
  /// own files show it.
  public var loneHolder: LoadBalancer? {
    let holder = balancers.first { $0.node != nil && $0.span == stated.balancersStatedAt }
    let others = balancers.filter { $0.vip?.value == holder?.vip?.value && $0.node != holder?.node }
    return others.isEmpty ? holder : nil
  }
}

/// One backend of a balancer.
public struct Backend: Sendable {
  public let fact: BackendFact
  /// Index of the API server that it is, in the cluster's API servers; `nil` for none.
  public let apiServer: Int?
  /// Whether no document says so: it is one of those that no other backend is.
  public let isSupposed: Bool

  public init(_ fact: BackendFact, apiServer: Int?, isSupposed: Bool = false) {
    self.fact = fact
    self.apiServer = apiServer
    self.isSupposed = isSupposed
  }

  /// Whether its host is an address that one machine has; a name may be another name of any, and a loopback
  /// address is each machine's own.
  public var isAddress: Bool { IPAddress.parse(fact.host).map { !$0.isLoopback } ?? false }

  /// `host:port` or `host`.
  public var text: Located<String> { fact.text }
  /// Its own check; `nil`: the balancer's.
  public var check: HealthCheck? { fact.check }
}

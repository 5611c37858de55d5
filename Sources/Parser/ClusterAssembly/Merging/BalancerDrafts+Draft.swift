internal import ClusterModel
internal import Syntax

extension BalancerDrafts {
  /// A load balancer whose backends are not resolved yet.
  struct Draft {
    var name: String
    /// The program, such as one HAProxy instance, whose config contains this section.
    var program: LoadBalancer.Program?
    @CopyOnWrite var fact: LoadBalancerFact
    let format: FormatName
    /// The name of the node that it may run on.
    var host: String?
    /// Whether it comes from a spec or inventory rather than from its own config.
    let isDescribed: Bool

    /// The name of the program, which the sections of one config share.
    var programName: String { program?.name ?? name }

    /// Whether it serves only the clients on its own node.
    var isNodeLocal: Bool { fact.kind == .nodeLocal }

    /// Whether it describes an instance on each of several nodes, as a DaemonSet does.
    var describesAllInstances: Bool { fact.placement != nil }

    /// Whether an inventory or a template lists it as a host that may run HAProxy.
    var isListedProxyHost: Bool {
      guard format == .ansibleInventory || fact.template != nil else { return false }
      return fact.kind == .haproxy || (fact.kind == .other && fact.vip == nil)
    }

    /// Whether a spec lists it without a machine, an address or backends that would identify it.
    var isOnlyCounted: Bool {
      guard format == .haplan, !isNodeLocal else { return false }
      return host == nil && fact.address == nil && fact.backends == nil
    }

    /// Returns whether this may be a load balancer with that VIP.
    func mayHold(_ vip: Located<String>?) -> Bool {
      guard let own = fact.vip, let vip else { return true }
      return HostName.addressKey(own.value) == HostName.addressKey(vip.value)
    }

    /// Returns whether another source describes the same program on the same machine.
    func isSameInstance(as other: Draft) -> Bool {
      guard fact.span.file != other.fact.span.file, !describesAllInstances else { return false }
      guard fact.kind.isSelfHosted, other.fact.kind.isSelfHosted else { return false }
      guard mayHold(other.fact.vip), isOnSameMachine(as: other) else { return false }

      // Different proxies, such as HAProxy and nginx, are one load balancer only if they share a VIP.
      let proxyKinds = Set([fact.kind, other.fact.kind]).subtracting([.other, .keepalived])
      return proxyKinds.count < 2 || (fact.vip != nil && other.fact.vip != nil)
    }

    /// The addresses of its machine. A VIP moves between machines, so it identifies none.
    var ownAddresses: [String] {
      let addresses = [fact.address] + fact.vrrp.map(\.unicastSource)
      return addresses.compactMap { $0?.value }.filter { $0 != fact.vip?.value }
    }

    func isOnSameMachine(as other: Draft) -> Bool {
      other.machineHosts.contains(where: HostTable(machineHosts).contains)
    }

    /// The name and the addresses of its machine. A list may have a dedicated load balancer only under its name.
    private var machineHosts: [String] {
      [host ?? (isDescribed && !fact.isUnnamed ? name : nil)].compactMap(\.self) + ownAddresses
    }

    /// Takes the name of a listed load balancer, so that `haproxy/api` becomes `lb-1/api`.
    mutating func rename(after entry: Draft) {
      name = fact.section.map { "\(entry.name)/\($0)" } ?? entry.name
      program = program.map { LoadBalancer.Program(name: entry.name, place: $0.place) }
    }

    /// Clears the VRRP settings and process states, which do not apply to a copy on another machine.
    mutating func clearMachineState() {
      fact.vrrp = []
      fact.isRunning = [:]
    }

    /// Adopts the node, address and failure domains of a declared load balancer.
    mutating func adoptPlacement(like described: Draft) {
      host = described.fact.node?.value ?? host
      fact.node = fact.node ?? described.fact.node
      fact.directPort = fact.directPort ?? described.fact.directPort
      fact.usesBGP = fact.usesBGP || described.fact.usesBGP
      fact.address = fact.address ?? described.fact.address
      let levels = Set(fact.domains.map(\.level))
      fact.domains += described.fact.domains.filter { !levels.contains($0.level) }
    }
  }
}

extension BalancerDrafts.Draft {
  /// Creates the draft for one load balancer of a document.
  init(_ fact: LoadBalancerFact, of document: Document, machines: MachineTable) {
    let machine = document.part.isWhole ? nil : document.machine
    var fact = fact
    var programName = fact.name
    var configSpan = fact.template?.span

    // A config such as haproxy.cfg does not name its load balancer, so its machine identifies it.
    if fact.name.isEmpty {
      programName = machine ?? fact.kind.rawValue
      fact.address = fact.address ?? document.part.machineHint
      configSpan = configSpan ?? document.part.anchor
    }

    // A template that is rendered on several nodes is not the config of one program.
    let isTemplateForSeveralNodes = fact.template != nil && fact.placement != nil
    let program = configSpan.map { LoadBalancer.Program(name: programName, place: $0) }
    self.init(
      name: fact.section.map { "\(programName)/\($0)" } ?? programName,
      program: isTemplateForSeveralNodes ? nil : program, fact: fact,
      format: fact.template?.value ?? document.part.format,
      host: fact.node?.value ?? machine.map(machines.name(of:)),
      isDescribed: document.part.declaresIntendedState)
  }

  /// Returns the config with the name and the machine of an entry in a list.
  func assigned(to entry: Self, isCopy: Bool) -> Self {
    var config = self
    config.fact.vip = fact.vip ?? entry.fact.vip
    config.rename(after: entry)

    // A copy runs on another machine than the config that was found.
    if isCopy {
      config.host = nil
      config.fact.node = nil
      config.fact.address = nil
      config.clearMachineState()
    }
    config.adoptPlacement(like: entry)
    return config
  }
}

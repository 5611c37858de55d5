internal import ClusterModel
internal import Syntax

extension BalancerDrafts {
  /// A load balancer whose backends are not resolved yet.
  struct Draft {
    var name: String
    /// The process whose config contains this section.
    var program: LoadBalancer.Program?
    @CopyOnWrite var fact: LoadBalancerFact
    let format: FormatName
    /// The name of the node that it may run on.
    var host: String?
    /// Whether it comes from a spec or inventory rather than from its own config.
    let isDeclared: Bool

    /// The name of the process, which the sections of one config share.
    var process: String { program?.name ?? name }

    /// Whether it serves only the clients on its own node.
    var isNodeLocal: Bool { fact.kind == .nodeLocal }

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
      guard fact.span.file != other.fact.span.file, fact.kind.isSelfHosted,
        other.fact.kind.isSelfHosted,
        fact.placement == nil, mayHold(other.fact.vip)
      else { return false }
      let isSameMachine =
        host != nil && host == other.host
        || fact.address != nil && fact.address?.value == other.fact.address?.value
          && fact.address?.value != fact.vip?.value
      let kinds: Set = [fact.kind, other.fact.kind]
      return isSameMachine
        && (kinds.subtracting([.other, .keepalived]).count < 2
          || fact.vip != nil && other.fact.vip != nil)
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

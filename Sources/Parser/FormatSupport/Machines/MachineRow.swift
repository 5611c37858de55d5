package import ClusterModel
package import Syntax

/// One machine or etcd member of a description, a server list, an inventory or Terraform.
package struct MachineRow {
  package var name: Located<String>?
  /// An address, `host:port` or a URL.
  package var address: Located<String>?
  package var domains: [FailureDomain] = []
  package var isLearner: Located<Bool>?
  /// The value that says that a control-plane node runs no etcd member.
  package var lacksEtcd: Span?
  /// The software that the machine lists, under each key that may name components.
  package var componentLists: [ComponentList] = []
  /// The components besides etcd that a control-plane node does not run.
  package var missingComponents: Set<Component> = []
  /// The key that says that the machine is disabled, retired or only planned.
  package var outOfService: Located<String>?
  /// The status, unless the machine is in service.
  package var status: (state: MachineState, text: Located<String>)?
  /// The cluster or environment that the machine belongs to, if its row names one.
  package var cluster: Located<String>?
  /// Whether the machine is listed as its own hypervisor, and so is not a VM.
  package var isOwnHost = false
  package var cpus: Int?
  package var megabytes: Int?
  /// Whether the machine has an SSD, if its kind of disk is known.
  package var hasSSD: Bool?
  /// In an inventory or Terraform, the keys that may give a failure domain or a status, but were not read.
  var unreadKeys: [Located<String>] = []
  /// The index of the control-plane node that a member or a load balancer runs on.
  package var node: Int?
  /// The settings of one load balancer.
  package var balancer = StatedBalancer()
  package var span: Span
  /// The other text that is used if the machine is, such as its role or a second mention of it.
  package var evidence: [Span] = []
  /// The places that must change when the machine is removed.
  package var origins: [Origin] = []

  package init(
    name: Located<String>? = nil, address: Located<String>? = nil, domains: [FailureDomain] = [],
    node: Int? = nil, span: Span, evidence: [Span] = [], origins: [Origin] = []
  ) {
    self.name = name
    self.address = address
    self.domains = domains
    self.node = node
    self.span = span
    self.evidence = evidence
    self.origins = origins
  }

  /// The host part of the address.
  package var host: Located<String>? { address.map { HostReference($0).name } }
  /// The name, or else the host.
  package var label: Located<String>? { name ?? host }

  /// The name and the host, by which other lists may mention the same machine.
  package var hosts: [String] { [name?.value, host?.value].compactMap(\.self) }

  /// The text that lists or counts a machine.
  package enum Origin {
    /// An item of a list, or the value of an entry in a mapping of hosts.
    case item(of: DataNode, key: DataNode?, DataNode)
    /// A number that includes the machine.
    case count(DataNode)
    /// A mapping from failure domains to numbers.
    case domainCounts(DataNode)
    /// A string of several hosts.
    case text(DataNode)
  }
}

extension MachineRow {
  /// Adds the facts from another mention of the machine. A fact that disagrees is left unread.
  package mutating func absorb(_ other: MachineRow) {
    let before = [name, address]
    name = name ?? other.name
    if address == nil
      || other.address.map({ !EndpointURL.isBareHost($0.value) }) == true
        && address.map({ EndpointURL.isBareHost($0.value) }) == true
    {
      address = other.address
    }
    evidence += (before + [other.name, other.address]).compactMap(\.self).filter {
      isSame(as: .init(address: $0, span: $0.span))
    }.map(\.span)
    isLearner = isLearner ?? other.isLearner
    lacksEtcd = lacksEtcd ?? other.lacksEtcd
    componentLists += other.componentLists
    outOfService = outOfService ?? other.outOfService
    status = status ?? other.status
    cluster = cluster ?? other.cluster
    balancer = balancer.completed(by: other.balancer)
    origins += other.origins
    if absorb(other.domains) { evidence += other.evidence }
  }

  /// Adds the failure domains of the types that the machine lacks, and returns whether all others agree.
  @discardableResult
  package mutating func absorb(_ others: [FailureDomain]) -> Bool {
    domains += others.filter { new in !domains.contains { $0.level == new.level } }
    let agreeing = others.filter { new in
      domains.contains { $0.level == new.level && $0.names == new.names }
    }
    evidence += agreeing.map(\.span)
    return agreeing.count == others.count
  }

  /// Returns whether the two have the same name or address.
  package func isSame(as other: MachineRow) -> Bool { [self].firstIndex(ofSame: other) != nil }
}

/// The command that a server list is read for.
package enum ServerListUse { case check, plan }

extension [MachineRow] {
  /// Returns the machine with the same name or address.
  package func firstIndex(ofSame machine: MachineRow) -> Int? {
    let own = HostTable(machine.hosts)
    return firstIndex { $0.hosts.contains(where: own.contains) }
  }
}

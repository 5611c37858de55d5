internal import ClusterModel
internal import Syntax

/// The statements that a file makes about one cluster, before they are checked against each other.
struct Description {
  /// The mapping that holds the description, below any header.
  let root: DataNode
  /// The entries that the description must account for, including those that it inherits.
  var entries: [DescriptionReader.Entry] = []
  /// The values that other clusters of the file inherit too.
  var shared: [Span] = []
  /// The entries that are valid sections of a spec, and that the spec's reader handles.
  var specSections: [String: DataNode] = [:]
  /// The document's `apiVersion`, or an empty string.
  var header = ""
  /// Whether the nodes and etcd are valid sections of a spec, and no other key says anything about them.
  var isPlainSpec = false
  /// Whether the whole document is a valid spec without its header.
  var isSpecBody = false

  var names: [Located<String>] = []
  var versions: [Located<String>] = []
  var endpoints: [Located<String>] = []
  var topologies: [Located<EtcdCluster.Topology>] = []
  var endpointPolicy: Located<EndpointPolicy>?
  var workers: Located<Int>?
  var lists: [MachineList] = []
  /// The lists of etcd endpoints, which may be the members or the value of `--etcd-servers`.
  var endpointLists: [(list: MachineList, setting: Setting)] = []
  var spreads: [Spread] = []
  /// The numbers of machines in each failure domain of one type, such as `masters_per_zone`.
  var countsPerDomain: [CountPerDomain] = []
  /// The etcd members that only vote, in addition to the other members.
  var witnesses: [Machine] = []
  /// In a server list, every row, the machines that can take any role, and those that are ruled out.
  var rows: [(machine: Machine, isUsable: Bool)] = []
  var unassigned: [Machine] = []
  var excluded: [(name: String, reason: String)] = []
  /// The first cell of each column that says nothing about the control plane.
  var unusedColumns: [DescriptionReader.Entry] = []
  /// The problem of a server list that is too long to be read.
  var excess: InputProblem?
  /// Whether a list gives its machines the roles of Kubernetes.
  var hasRoleColumn = false
  var namedWorkers: [Machine] = []
  /// The failure domains that the file describes, each with those that it is in.
  var places: [(domain: FailureDomain, outer: [FailureDomain])] = []
  var balancer = Balancer()
  var settings: [Setting] = []
  var goals: [Requirements.Survive] = []
  var unavailability: Located<Double>?
  /// The VIPs that are written with a prefix length.
  var networks: [IPNetwork] = []
  var tool: Located<ManagingTool>?
  /// The tool, if it calls its control-plane nodes servers.
  var distribution: Located<ManagingTool>? { [.k3s, .rke2].contains(tool?.value) ? tool : nil }

  /// The text that was understood and that rightly adds nothing to the model, such as a worker, a
  /// disabled section or an overridden default.
  var inert: [Span] = []
  /// The placeholders among the values.
  var marks: [TextMark] = []
  var guesses: [Located<Assumption>] = []
  var problems: [InputProblem] = []
  /// Whether a key that was read names Kubernetes or one of its components.
  var namesKubernetes = false

  init(root: DataNode) { self.root = root }

  var anchor: Span { root.span }

  /// Whether the description counts or lists machines that it calls control-plane nodes.
  var statesNodes: Bool {
    isPlainSpec || lists.contains { $0.role == .nodes && !$0.isGuess }
      || countsPerDomain.contains { $0.role == .nodes }
  }

  var statesEtcd: Bool {
    isPlainSpec || lists.contains { $0.role == .members } || !topologies.isEmpty
      || !endpointLists.isEmpty
  }

  /// Whether the description has any statement besides its name, its workers and the spec's sections.
  var hasStatements: Bool {
    let counts = [
      versions.count, endpoints.count, topologies.count, lists.count, endpointLists.count,
      spreads.count, countsPerDomain.count, witnesses.count, settings.count, goals.count,
    ]
    return counts.contains { $0 > 0 } || !balancer.isEmpty || endpointPolicy != nil
  }

  /// One statement of how many machines of a kind there are, or which ones.
  struct MachineList {
    let role: MachineEdit.List
    let key: String
    let span: Span
    var machines: [Machine]
    /// Whether the list covers one failure domain, and so adds to the others that do.
    var isPart = false
    /// Whether the role is a guess, which any list with a stated role overrides.
    var isGuess = false
    /// Another guess that the summary must show if the list is used.
    var assumption: Assumption?
  }

  /// One machine, or one etcd member.
  struct Machine {
    var name: Located<String>?
    /// An address, `host:port` or a URL.
    var address: Located<String>?
    var domains: [FailureDomain] = []
    var isLearner: Located<Bool>?
    /// The value that says that a control-plane node runs no etcd member.
    var lacksEtcd: Span?
    /// The key that says that the machine is disabled, retired or only planned.
    var outOfService: Located<String>?
    /// The status, unless the machine is in service.
    var status: (state: MachineState, text: Located<String>)?
    /// Whether the machine is listed as its own hypervisor, and so is not a VM.
    var isOwnHost = false
    var cpus: Int?
    var megabytes: Int?
    /// In an inventory or Terraform, the keys that may give a failure domain or a status, but were not read.
    var unreadKeys: [Located<String>] = []
    /// The index of the control-plane node that a member or a load balancer runs on.
    var node: Int?
    /// The settings of one load balancer.
    var balancer = Balancer()
    var span: Span
    /// The other text that is used if the machine is, such as its role or a second mention of it.
    var evidence: [Span] = []
    /// The places that must change when the machine is removed.
    var origins: [Origin] = []

    var host: Located<String>? { address.map { HostReference($0).name } }
    var label: Located<String>? { name ?? host }

    /// The keys under which other lists may mention the same machine.
    var hostKeys: [String] { [name, host].compactMap { $0.map { HostName.key($0.value) } } }
  }

  /// The text that lists or counts a machine.
  enum Origin {
    /// An item of a list, or the value of an entry in a mapping of hosts.
    case item(of: DataNode, key: DataNode?, DataNode)
    /// A number that includes the machine.
    case count(DataNode)
    /// A mapping from failure domains to numbers.
    case domainCounts(DataNode)
    /// A string of several hosts.
    case text(DataNode)
  }

  /// Failure domains that machines are distributed over.
  struct Spread {
    /// The machines that it applies to; `nil` for all.
    let role: MachineEdit.List?
    let level: String
    let names: [Located<String>]
    let node: DataNode
    /// Whether the file gives only the number of failure domains, so that `names` are generated.
    var isCounted = false
  }

  struct CountPerDomain {
    let role: MachineEdit.List
    let level: String
    let key: String
    let count: Located<Int>
  }

  /// The statements about one load balancer, or about all of them. If there are several of a kind,
  /// the choice among them does not depend on their order.
  struct Balancer {
    var kinds: [Located<LoadBalancer.Kind>] = []
    var addresses: [Located<String>] = []
    var vips: [Located<String>] = []
    /// The address that is called a host, and so may be the only machine.
    var calledHost: Located<String>?
    /// The value of a `name` key, unless it is an address.
    var name: Located<String>?
    /// The ports that are written as part of an address or a VIP, by host.
    var ports: [String: Int] = [:]
    var backends: Located<[Located<String>]>?
    var port: Located<Int>?
    /// The value that says that the VIP is announced by BGP.
    var bgp: Span?

    var isEmpty: Bool { kinds.isEmpty && addresses.isEmpty && vips.isEmpty && backends == nil }

    /// The kind that decides how it fails. keepalived usually moves the VIP of a proxy, and a proxy
    /// in a cloud is still a machine.
    var kind: Located<LoadBalancer.Kind>? {
      ([.haproxy, .nginx, .envoy, .kubeVIP] + LoadBalancer.Kind.allCases).firstResult { kind in
        kinds.first { $0.value == kind }
      }
    }

    var address: Located<String>? { addresses.min { $0.value < $1.value } }

    var vip: Located<String>? {
      vips.min { $0.value < $1.value } ?? (kind?.value == .kubeVIP ? address : nil)
    }

    var usesKeepalived: Bool { kinds.contains { $0.value == .keepalived } }

    /// The address of the one machine that the statements are about: a proxy's `host`, or an address
    /// with a name. It is `nil` if the address may be one that several machines share.
    var host: Located<String>? {
      guard let own = calledHost ?? address, own.value != vip?.value else { return nil }
      let isProxy = [.haproxy, .nginx, .envoy].contains(kind?.value)
      if isProxy, calledHost != nil { return own }
      guard let name, isProxy || [.other, nil].contains(kind?.value), vip != nil || !usesKeepalived
      else { return nil }
      let isOwn = IPAddress.parse(own.value) != nil || HostName.areEquivalent(name.value, own.value)
      return isOwn ? own : nil
    }

    /// Records an address or a VIP, and returns its host.
    @discardableResult
    mutating func add(_ text: Located<String>, parsed url: EndpointURL, isVIP: Bool) -> Located<
      String
    > {
      let host = Located(url.host, text.span)
      if isVIP { vips.append(host) } else { addresses.append(host) }
      if let port = text.value.writtenPort { ports[url.host] = port }
      return host
    }

    /// Returns these statements, with those of `outer` for each fact that they lack.
    func completed(by outer: Balancer) -> Balancer {
      Balancer(
        kinds: kinds.isEmpty ? outer.kinds : kinds,
        addresses: addresses.isEmpty ? outer.addresses : addresses,
        vips: vips.isEmpty ? outer.vips : vips, calledHost: calledHost ?? outer.calledHost,
        name: name ?? outer.name, ports: ports.merging(outer.ports) { own, _ in own },
        backends: backends ?? outer.backends, port: port ?? outer.port, bgp: bgp ?? outer.bgp)
    }

    var spans: [Span] {
      kinds.map(\.span) + (addresses + vips + (backends?.value ?? [])).map(\.span)
    }
  }

  /// One flag, and the collection that it is written in.
  struct Setting {
    /// The component; `nil` for both the controller manager and the scheduler.
    let component: Component?
    let machine: String?
    let flag: Flag
    let style: FlagSet.Style
    let anchor: Span
  }
}

extension String {
  /// The port of an address or a URL, unless it is only a default.
  var writtenPort: Int? {
    guard let port = EndpointURL.parse(self)?.port, !EndpointURL.isBareHost(self) else {
      return nil
    }
    return hasSuffix(":\(port)") || hasSubstring(":\(port)/") ? port : nil
  }
}

extension MachineEdit.List {
  /// The kind of machine that a subject refers to.
  init?(_ subject: Term.Subject?) {
    switch subject {
    case .controlPlane, .component(.apiServer): self = .nodes
    case .component(.etcd): self = .members
    case .loadBalancer: self = .balancers
    case .worker, .component, nil: return nil
    }
  }

  var noun: String {
    switch self {
    case .nodes: "control-plane node"
    case .members: "etcd member"
    case .balancers: "load balancer"
    }
  }

  /// Returns the name that the cluster model gives an unnamed machine.
  func placeholder(at index: Int) -> String {
    switch self {
    case .nodes: "master-\(index + 1)"
    case .members: "etcd-\(index + 1)"
    case .balancers: "lb-\(index + 1)"
    }
  }
}

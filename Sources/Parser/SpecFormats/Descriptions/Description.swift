package import ClusterModel
internal import FormatSupport
package import Syntax

/// The statements that a file makes about one cluster, before they are checked against each other.
package struct Description {
  /// The mapping that holds the description, below any header.
  package let root: DataNode
  /// The entries that the description must account for, including those that it inherits.
  var entries: [DescriptionReader.Entry] = []
  /// The keys that the spec's reader handles.
  var spec = SpecKeys()
  /// The document's `apiVersion`, or an empty string.
  package var header = ""
  /// Whether the spec's keys say all that the file says about the machines and their settings.
  package var isPlainSpec = false

  var names: [Located<String>] = []
  /// The cell that names this cluster, if the list has several.
  var clusterName: Located<String>?
  /// The cluster's key in a collection such as `environments`.
  var environmentKey: Located<String>?
  var versions: [Located<String>] = []
  var endpoints: [Located<String>] = []
  package var topologies: [Located<EtcdCluster.Topology>] = []
  /// The entries whose key names a topology, but whose value has no members.
  var emptyTopologies: [DescriptionReader.Entry] = []
  /// The database that replaces etcd.
  var datastore: Located<String>?
  var endpointPolicy: Located<EndpointPolicy>?
  package var workers: Located<Int>?
  var lists: [MachineList] = []
  /// The lists of etcd endpoints, which may be the members or the value of `--etcd-servers`.
  var endpointLists: [(list: MachineList, setting: Setting)] = []
  var spreads: [Spread] = []
  /// The numbers of machines in each failure domain of one type, such as `masters_per_zone`.
  var countsPerDomain: [CountPerDomain] = []
  /// The etcd members that only vote, in addition to the other members.
  var witnesses: [MachineRow] = []
  /// Whether a key gives the witnesses, even if it says that there are none.
  var hasWitnessKey = false
  /// In a server list, every row, the machines that can take any role, and those that are ruled out.
  var rows: [(machine: MachineRow, isUsable: Bool)] = []
  var unassigned: [MachineRow] = []
  var excluded: [(name: String, reason: String)] = []
  /// The first cell of each column that says nothing about the control plane.
  var unusedColumns: [DescriptionReader.Entry] = []
  /// The problem of a server list that is too long to be read.
  var excess: InputProblem?
  /// Whether the rows come from a table, whose other text may be in any encoding.
  var isTable = false
  /// Whether a list gives its machines the roles of Kubernetes.
  var hasRoleColumn = false
  var namedWorkers: [MachineRow] = []
  /// The failure domains that the file describes, each with those that it is in.
  var places: [(domain: FailureDomain, outer: [FailureDomain])] = []
  var balancer = StatedBalancer()
  /// The value of a switch such as `loadBalancer: true`.
  var hasBalancer: Located<Bool>?
  var settings: [Setting] = []
  var goals: [Requirements.Survive] = []
  var unavailability: Located<Double>?
  var takeoverLimit: Located<Int64>?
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
  package var namesKubernetes = false

  /// The place that identifies the description.
  package var anchor: Span { clusterName?.span ?? root.span }

  /// Whether this is a plain spec with both of its main sections.
  var isCompleteSpec: Bool { isPlainSpec && spec["controlPlane"] != nil && spec.statesEtcd }

  /// Whether the whole mapping is a valid spec, which leaves no `entries` for the free-form reader.
  var isSpecWithoutExtraKeys: Bool { isPlainSpec && entries.isEmpty }

  var isSpecWithNodesAndEtcd: Bool { isCompleteSpec && spec.statesNodes }

  /// Whether the file has spec keys that a list of hosts in another format would lose.
  package var hasSpecSections: Bool {
    isCompleteSpec || !spec.hiddenKeys.isEmpty || spec["requirements"] != nil
  }

  /// Whether the machines are written as they were read, so that edits can follow their structure.
  package var isEditable: Bool { !spec.restructuresMachines }

  /// Whether the mapping has enough of a cluster to be worth reading in full.
  package var mayBeCluster: Bool {
    hasStatements || isPlainSpec || workers != nil || hasOnlyKeysOfSpec
      || spec["requirements"] != nil
  }

  /// Whether the mapping has a name, `controlPlane` and no unknown key, whatever its values are.
  var hasOnlyKeysOfSpec: Bool {
    spec["name"] != nil && root["controlPlane"]?.kind == .mapping && spec.unknownCount == 0
      && (spec["controlPlane"] != nil || !spec.rejected.isEmpty)
  }

  /// Whether the description counts or lists machines that it calls control-plane nodes.
  package var statesNodes: Bool {
    isCompleteSpec || spec.statesNodes || lists.contains { $0.role == .nodes && !$0.isGuess }
      || countsPerDomain.contains { $0.role == .nodes }
  }

  /// Whether the description states etcd's members, topology or endpoints.
  package var statesEtcd: Bool {
    spec.statesEtcd || lists.contains { $0.role == .members } || !topologies.isEmpty
      || !endpointLists.isEmpty
  }

  /// Whether the description has any statement about the machines, their settings or a goal.
  package var hasStatements: Bool {
    let counts = [
      versions.count, endpoints.count, topologies.count, lists.count, endpointLists.count,
      spreads.count, countsPerDomain.count, witnesses.count, settings.count, goals.count,
    ]
    return counts.contains { $0 > 0 } || !balancer.isEmpty || endpointPolicy != nil
      || spec.statesNodes || spec.statesEtcd
  }

  /// One statement of how many machines of a kind there are, or which ones.
  struct MachineList {
    let role: MachineEdit.List
    let key: String
    let span: Span
    var machines: [MachineRow]
    /// Whether the list covers one failure domain, and so adds to the others that do.
    var coversOneDomain = false
    /// Whether the role is a guess, which any list with a stated role overrides.
    var isGuess = false
    /// Whether the key gives the API servers, which may run on only some of the control-plane nodes.
    var isOfAPIServers = false
    /// Another guess that the summary must show if the list is used.
    var assumption: Assumption?

    /// Whether the list gives names or addresses, rather than a number.
    var namesMachines: Bool { machines.first?.label != nil }

    /// Returns whether this list has fewer API servers than another has control-plane nodes.
    func coversOnlySomeNodes(of others: [MachineList]) -> Bool {
      guard isOfAPIServers, !coversOneDomain else { return false }

      let nodeLists = others.filter { $0.role == .nodes && !$0.isOfAPIServers && !$0.isGuess }
      let countOverDomains = nodeLists.filter(\.coversOneDomain).map(\.countInService).reduce(0, +)
      return machines.count < countOverDomains
        || nodeLists.contains { machines.count < $0.countInService }
    }

    var countInService: Int { machines.count { $0.outOfService == nil } }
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

  /// One flag, and the collection that it is written in.
  struct Setting {
    /// The component; `nil` for both the controller manager and the scheduler.
    let component: Component?
    let machine: String?
    var flag: Flag
    let style: FlagSet.Style
    let anchor: Span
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

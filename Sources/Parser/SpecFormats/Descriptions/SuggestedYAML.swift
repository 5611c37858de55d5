internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Chooses the YAML that a warning suggests in place of an entry that haplan could not read.
struct SuggestedYAML {
  let key: String
  /// The terms of the key itself.
  let keyTerms: KeyTerms
  let value: DataNode
  let context: UnreadPart.Context

  static let stateExample = "{name: m3, status: retired}"
  static let componentsExample = "masters: [{name: m1, components: [apiserver, scheduler]}]"
  private static let nodesWithRoles = "nodes: [{name: m1, role: master}]"

  /// The example for the first topic that the key is about; `nil` if the key cannot change the verdict.
  var text: String? {
    let topics: [(applies: Bool, example: String?)] = [
      (keyTerms.has(.version), versionExample),
      // Ports and workers never change the verdict, so they must not match a later topic.
      (keyTerms.has(.port) || pathTerms.isAboutWorkers, nil),
      (isWitness, "witness: {name: tie, zone: c}"),
      (pathTerms.has(.learner) || keyTerms.has(.voting), "{name: e3, voting: false}"),
      (isInMachineList && keyTerms.has(.state), Self.stateExample),
      // `loadBalancer: {role: master}` must list the hosts instead.
      (
        isAboutBalancers && keyTerms.has(.role),
        "loadBalancer: {type: haproxy, hosts: [m1, m2, m3]}"
      ),
      (isRole, roleExample),
      (isAboutBalancers && pathTerms.has(.backends), "loadBalancer: {backends: [m1, m2, m3]}"),
      (isVIP, "vip: 10.0.0.10"),
      (keyTerms.has(.flags), flagsExample),
      (isAboutEtcd && keyTerms.has(.election), "election_timeout_ms: 1000"),
      (isLeaseTiming, leaseExample),
      (pathTerms.has(.election), "leader-elect: true"),
      (keyTerms.domainType != nil, domainExample),
      (isAboutNodesOrTopLevel && keyTerms.has(.endpoint), "endpoint: 10.0.0.10:6443"),
      (isTopology, "etcd: stacked"),
      (countsOrListsMachines, machinesExample),
    ]
    return topics.first(where: \.applies)?.example
  }

  // MARK: Topics

  /// The terms of the key and of the keys above it.
  private var pathTerms: KeyTerms { context.terms + keyTerms }
  private var role: MachineEdit.List? { MachineEdit.List(pathTerms.subject) }
  private var isInMachineList: Bool { context.isInMachineList }
  private var isNumber: Bool { value.number != nil }
  private var isAboutBalancers: Bool { role == .balancers }
  private var isAboutEtcd: Bool { role == .members }
  private var isAboutNodesOrTopLevel: Bool { role == .nodes || context.path.isEmpty }
  private var isWitness: Bool {
    keyTerms.has(.witness) || (pathTerms.has(.witness) && keyTerms.has(.name))
  }
  private var isVIP: Bool { keyTerms.has(.vip) || (pathTerms.has(.vip) && keyTerms.has(.address)) }

  /// Whether the key is `role`, or the `name` of a machine that was not read for lack of a role.
  private var isRole: Bool {
    keyTerms.has(.role) || (keyTerms.has(.name) && context.terms.has(.machines) && !isInMachineList)
  }

  private var isLeaseTiming: Bool {
    guard let timing = keyTerms.timing else { return false }
    if pathTerms.has(.election) || pathTerms.has(.timing(.lease)) { return true }
    // Elsewhere, only a key with `renew` or `deadline` is specific to leader election.
    return timing == .renewDeadline
  }

  private var isTopology: Bool {
    if isAboutNodesOrTopLevel, key.inLowercase == "topology" { return true }
    return isAboutEtcd && (keyTerms.topology ?? KeyTerms(phrase: value.text)?.topology) != nil
  }

  private var countsOrListsMachines: Bool {
    let hasOnlyMachineTerms = keyTerms.hasOnly(
      .count, .machines, .enabled, .address, .endpoint, .balancer(.haproxy),
      .balancer(.keepalived), .balancer(.kubeVIP))
    guard hasOnlyMachineTerms else { return false }
    if keyTerms.has(.count) { return isNumber }

    let namesMachines =
      (keyTerms.has(.machines) && !isInMachineList) || keyTerms.namesClusterPart
      || keyTerms.has(.enabled)
    // Under an unknown key, a string such as `vault: {host: v1}` is probably about something else.
    let isInKnownSection = context.path.last.map { KeyTerms.isKnown($0) } ?? true
    return namesMachines && (isInKnownSection || isNumber || value.kind != .scalar)
  }

  // MARK: Examples

  private var versionExample: String? {
    pathTerms.has(.kubernetes) && pathTerms.subject == nil ? "version: v1.33.2" : nil
  }

  private var roleExample: String? {
    context.terms.has(.machines) || role != nil ? Self.nodesWithRoles : nil
  }

  private var flagsExample: String? {
    pathTerms.subject != nil || context.path.isEmpty ? "apiServer: {flags: [--NAME=VALUE]}" : nil
  }

  private var leaseExample: String? {
    // The lease of kube-vip is not that of the controllers, and `renewTime` is not a duration.
    let isTimestamp = key.inLowercase.hasSuffix("time")
    guard let timing = keyTerms.timing, !isAboutBalancers, !isTimestamp else { return nil }
    return Self.example(of: timing)
  }

  static func example(of timing: LeaderElection.Timing) -> String {
    "\(timing.flag): \(GoDuration.format(timing.standard))"
  }

  private var domainExample: String? {
    let isPlural = key.hasSuffix("s")
    // One site for the whole cluster changes nothing.
    let isOnePlace = value.isString && role == nil && !isInMachineList && !isPlural
    guard let level = keyTerms.domainType, !isOnePlace, value.boolean == nil else { return nil }
    let list =
      switch role {
      case .balancers: "loadBalancers"
      case .members: "etcd_members"
      case .nodes, nil: "masters"
      }
    return "\(list): [{name: m1, \(level): a}]"
  }

  private var machinesExample: String? {
    switch pathTerms.subject {
    case .controlPlane: "masters: [m1, m2, m3]"
    case .loadBalancer: "loadBalancers: {count: 2, vip: 10.0.0.10}"
    case .component(.etcd): "etcd: {members: [e1, e2, e3]}"
    case .component(.apiServer) where isNumber: "masters: [m1, m2, m3]"
    case .component where !isNumber && keyTerms.has(.machines): Self.componentsExample
    case .component(let component): isNumber ? nil : "\(component.program): {flags: [--NAME=VALUE]}"
    case .worker: nil
    case nil: context.path.isEmpty && !isNumber ? Self.nodesWithRoles : nil
    }
  }
}

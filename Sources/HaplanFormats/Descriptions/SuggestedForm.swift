internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Chooses the example with which a warning shows how to restate a key of the vocabulary.
struct SuggestedForm {
  let key: String
  /// The terms of the key itself.
  let keyTerms: KeyTerms
  let value: DataNode
  let context: UnreadPart.Context

  static let state = "{name: m3, status: retired}"
  private static let nodesWithRoles = "nodes: [{name: m1, role: master}]"

  /// The form of the first topic that the key is about; `nil` if the key cannot change the verdict.
  var text: String? {
    let topics: [(applies: Bool, form: String?)] = [
      (keyTerms.has(.version), versionForm),
      (keyTerms.has(.port) || pathTerms.subject == .worker, nil),
      (isWitness, "witness: {name: tie, zone: c}"),
      (pathTerms.has(.learner) || keyTerms.has(.voting), "{name: e3, voting: false}"),
      (isInList && keyTerms.has(.state), Self.state),
      (isOfBalancers && keyTerms.has(.role), "loadBalancer: {type: haproxy, hosts: [m1, m2, m3]}"),
      (isRole, roleForm),
      (isOfBalancers && pathTerms.has(.backends), "loadBalancer: {backends: [m1, m2, m3]}"),
      (isVIP, "vip: 10.0.0.10"),
      (keyTerms.has(.flags), flagsForm),
      (isOfMembers && keyTerms.has(.election), "election_timeout_ms: 1000"),
      (isLeaseTiming, leaseForm),
      (pathTerms.has(.election), "leader-elect: true"),
      (keyTerms.level != nil, domainForm),
      (isOfCluster && keyTerms.has(.endpoint), "endpoint: 10.0.0.10:6443"),
      (isTopology, "etcd: stacked"),
      (givesMachines, machinesForm),
    ]
    return topics.first(where: \.applies)?.form
  }

  // MARK: Topics

  /// The terms of the key and of the keys above it.
  private var pathTerms: KeyTerms { context.terms + keyTerms }
  private var role: MachineEdit.List? { MachineEdit.List(pathTerms.subject) }
  private var isInList: Bool { context.list != nil }
  private var isNumber: Bool { value.number != nil }
  private var isOfBalancers: Bool { role == .balancers }
  private var isOfMembers: Bool { role == .members }
  private var isOfCluster: Bool { role == .nodes || context.path.isEmpty }
  private var isWitness: Bool {
    keyTerms.has(.witness) || (pathTerms.has(.witness) && keyTerms.has(.name))
  }
  private var isVIP: Bool { keyTerms.has(.vip) || (pathTerms.has(.vip) && keyTerms.has(.address)) }

  /// Whether the key is a role, or the name of a machine that got none.
  private var isRole: Bool {
    keyTerms.has(.role) || (keyTerms.has(.name) && context.terms.has(.machines) && !isInList)
  }

  private var isLeaseTiming: Bool {
    guard let timing = keyTerms.timing else { return false }
    if pathTerms.has(.election) || pathTerms.has(.timing(.lease)) { return true }
    return timing == .renewDeadline && !keyTerms.hasOnly(.interval)
  }

  private var isTopology: Bool {
    if isOfCluster, key.inLowercase == "topology" { return true }
    return isOfMembers && (keyTerms.topology ?? KeyTerms(phrase: value.text)?.topology) != nil
  }

  private var givesMachines: Bool {
    let hasOnlyMachineTerms = keyTerms.hasOnly(
      .count, .machines, .enabled, .address, .endpoint, .balancer(.haproxy),
      .balancer(.keepalived), .balancer(.kubeVIP))
    guard hasOnlyMachineTerms else { return false }
    if keyTerms.has(.count) { return isNumber }

    let namesMachines =
      (keyTerms.has(.machines) && !isInList) || keyTerms.subject != nil || keyTerms.has(.enabled)
    let isInKnownSection = context.path.suffix(1).allSatisfy { KeyTerms($0) != nil }
    return namesMachines && (isInKnownSection || isNumber || value.kind != .scalar)
  }

  // MARK: Forms

  private var versionForm: String? {
    pathTerms.has(.kubernetes) && pathTerms.subject == nil ? "version: v1.33.2" : nil
  }

  private var roleForm: String? {
    context.terms.has(.machines) || role != nil ? Self.nodesWithRoles : nil
  }

  private var flagsForm: String? {
    pathTerms.subject != nil || context.path.isEmpty ? "apiServer: {flags: [--NAME=VALUE]}" : nil
  }

  private var leaseForm: String? {
    // A load balancer's lease is not the one of the controllers.
    guard let timing = keyTerms.timing, !isOfBalancers, !key.inLowercase.hasSuffix("time") else {
      return nil
    }
    return "\(timing.flag): \(GoDuration.format(timing.standard))"
  }

  private var domainForm: String? {
    // One site for the whole cluster changes nothing.
    let isOnePlace = value.isString && role == nil && !isInList && !key.hasSuffix("s")
    guard let level = keyTerms.level, !isOnePlace, value.boolean == nil else { return nil }
    let list =
      switch role {
      case .balancers: "loadBalancers"
      case .members: "etcd_members"
      case .nodes, nil: "masters"
      }
    return "\(list): [{name: m1, \(level): a}]"
  }

  private var machinesForm: String? {
    switch pathTerms.subject {
    case .controlPlane: "masters: [m1, m2, m3]"
    case .loadBalancer: "loadBalancers: {count: 2, vip: 10.0.0.10}"
    case .component(.etcd): "etcd: {members: [e1, e2, e3]}"
    case .component(.apiServer) where isNumber: "masters: [m1, m2, m3]"
    case .component(let component): isNumber ? nil : "\(component.program): {flags: [--NAME=VALUE]}"
    case .worker: nil
    case nil: context.path.isEmpty && !isNumber ? Self.nodesWithRoles : nil
    }
  }
}

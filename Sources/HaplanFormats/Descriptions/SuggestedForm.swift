internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Chooses the example with which a warning shows how to restate a key of the vocabulary.
struct SuggestedForm {
  let key: String
  /// The terms of the key itself.
  let own: KeyTerms
  let value: DataNode
  let context: UnreadPart.Context

  static let state = "{name: m3, status: retired}"
  private static let nodesWithRoles = "nodes: [{name: m1, role: master}]"

  /// The form of the first topic that the key is about; `nil` if the key cannot change the verdict.
  var text: String? {
    let topics: [(applies: Bool, form: String?)] = [
      (own.has(.version), versionForm),
      (own.has(.port) || all.subject == .worker, nil),
      (isWitness, "witness: {name: tie, zone: c}"),
      (all.has(.learner) || own.has(.voting), "{name: e3, voting: false}"),
      (isInList && own.has(.state), Self.state),
      (isOfBalancers && own.has(.role), "loadBalancer: {type: haproxy, hosts: [m1, m2, m3]}"),
      (isRole, roleForm),
      (isOfBalancers && all.has(.backends), "loadBalancer: {backends: [m1, m2, m3]}"),
      (isVIP, "vip: 10.0.0.10"),
      (own.has(.flags), flagsForm),
      (isOfMembers && own.has(.election), "election_timeout_ms: 1000"),
      (isLeaseTiming, leaseForm),
      (all.has(.election), "leader-elect: true"),
      (own.level != nil, domainForm),
      (isOfCluster && own.has(.endpoint), "endpoint: 10.0.0.10:6443"),
      (isTopology, "etcd: stacked"),
      (givesMachines, machinesForm),
    ]
    return topics.first(where: \.applies)?.form
  }

  // MARK: Topics

  private var all: KeyTerms { context.terms + own }
  private var role: MachineEdit.List? { MachineEdit.List(all.subject) }
  private var isInList: Bool { context.list != nil }
  private var isNumber: Bool { value.number != nil }
  private var isOfBalancers: Bool { role == .balancers }
  private var isOfMembers: Bool { role == .members }
  private var isOfCluster: Bool { role == .nodes || context.path.isEmpty }
  private var isWitness: Bool { own.has(.witness) || (all.has(.witness) && own.has(.name)) }
  private var isVIP: Bool { own.has(.vip) || (all.has(.vip) && own.has(.address)) }

  /// Whether the key is a role, or the name of a machine that got none.
  private var isRole: Bool {
    own.has(.role) || (own.has(.name) && context.terms.has(.machines) && !isInList)
  }

  private var isLeaseTiming: Bool {
    guard let timing = own.timing else { return false }
    if all.has(.election) || all.has(.timing(.lease)) { return true }
    return timing == .renewDeadline && !own.hasOnly(.interval)
  }

  private var isTopology: Bool {
    if isOfCluster, key.inLowercase == "topology" { return true }
    return isOfMembers && (own.topology ?? KeyTerms(phrase: value.text)?.topology) != nil
  }

  private var givesMachines: Bool {
    let hasOnlyMachineTerms = own.hasOnly(
      .count, .machines, .enabled, .address, .endpoint, .balancer(.haproxy),
      .balancer(.keepalived), .balancer(.kubeVIP))
    guard hasOnlyMachineTerms else { return false }
    if own.has(.count) { return isNumber }

    let namesMachines = (own.has(.machines) && !isInList) || own.subject != nil || own.has(.enabled)
    let isInKnownSection = context.path.suffix(1).allSatisfy { KeyTerms($0) != nil }
    return namesMachines && (isInKnownSection || isNumber || value.kind != .scalar)
  }

  // MARK: Forms

  private var versionForm: String? {
    all.has(.kubernetes) && all.subject == nil ? "version: v1.33.2" : nil
  }

  private var roleForm: String? {
    context.terms.has(.machines) || role != nil ? Self.nodesWithRoles : nil
  }

  private var flagsForm: String? {
    all.subject != nil || context.path.isEmpty ? "apiServer: {flags: [--NAME=VALUE]}" : nil
  }

  private var leaseForm: String? {
    // A load balancer's lease is not the one of the controllers.
    guard let timing = own.timing, !isOfBalancers, !key.inLowercase.hasSuffix("time") else {
      return nil
    }
    return "\(timing.flag): \(GoDuration.format(timing.standard))"
  }

  private var domainForm: String? {
    // One site for the whole cluster changes nothing.
    let isOnePlace = value.isString && role == nil && !isInList && !key.hasSuffix("s")
    guard let level = own.level, !isOnePlace, value.boolean == nil else { return nil }
    let list =
      switch role {
      case .balancers: "loadBalancers"
      case .members: "etcd_members"
      case .nodes, nil: "masters"
      }
    return "\(list): [{name: m1, \(level): a}]"
  }

  private var machinesForm: String? {
    switch all.subject {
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

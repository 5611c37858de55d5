internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
package import Syntax

/// Finds the control-plane machines that Terraform creates, given as a list, node pools or a count.
/// The role comes from an attribute's name or from a field like `machine_type = "controlplane"`.
package struct TerraformMachines {
  /// An attribute of a machine, with its value.
  package typealias Setting = (key: Located<String>, value: HCLValue)

  enum Role { case controlPlane, etcd, balancer }

  /// The words that follow the role in the name of a machine list, as in `master_nodes`.
  static let listSuffixes = [
    "s", "nodes", "vms", "machines", "hosts", "instances", "servers", "ips", "nodeips", "nodepools",
  ]
  /// Words that distinguish the node that bootstraps a cluster from the nodes that join it.
  static let bootstrapOrderWords = ["first", "initial", "additional", "other", "join"]
  static let countSuffixes = ["s", "nodes", "instances", "size", "replicas"]
  /// The suffixes of resource types that create machines.
  static let machines = [
    "instance", "server", "vm", "qemu", "domain", "machine", "droplet", "instance_v2",
  ]

  let facts: FactReader
  /// Whether the API's load balancers are VMs, detected by settings such as memory that managed ones lack.
  private var hasBalancerMachines = false

  /// The context that the config's vocabulary gives, such as whether it mentions Kubernetes.
  let words: TerraformWords

  init(facts: FactReader, words: TerraformWords) {
    self.facts = facts
    self.words = words
  }

  /// Returns the effective value of each variable, under the name that best describes it.
  mutating func settings(
    of variables: [HCLBody.Block], _ arguments: [HCLBody.Attribute], in scope: TerraformScope,
    files: [SourceFile]
  ) -> [Setting] {
    let names = (arguments.reversed().map(\.name) + variables.compactMap(\.labels.first))
      .uniqued(by: \.value)
    hasBalancerMachines =
      names.contains { name in
        let rest = nameWithoutRole(name.value, for: .balancer) ?? ""
        return ["memory", "ram", "config"].contains(where: rest.hasSubstring)
      } && files.contains(where: Self.connectsBalancerToAPI)
    let descriptions = Dictionary(
      variables.map { ($0.labels.first?.value, $0.body["description"]?.text) }
    ) { first, _ in first }
    return names.compactMap { name in
      guard let value = scope.variable(name.value) else { return nil }
      // `node_count` may be described as the "Number of control plane nodes".
      let described = descriptions[name.value]??.value.replacing(" ", with: "_")
      let aliases = value.int == nil ? [] : [name.value, described].compactMap(\.self)
      return (Located(aliases.first { nameWithoutRole($0) != nil } ?? name.value, name.span), value)
    }
  }

  /// Returns the clusters that variables, locals and resource arguments list or count.
  func listed(in body: HCLBody, variables: [Setting], label: Located<String>?) -> [ClusterFragment]
  {
    func settings(_ attributes: [HCLBody.Attribute]) -> [Setting] {
      attributes.map { ($0.name, $0.value) }
    }
    let locals = body.all("locals").flatMap(\.body.attributes).reversed().uniqued(by: \.name.value)
    let found =
      parts(of: variables, in: label) + parts(of: settings(locals.reversed()), in: label)
      + body.all("resource").flatMap { parts(of: settings($0.body.attributes), in: $0.labels.last) }
    return found.uniqued(by: \.countOrigin)
  }

  /// Returns a marker for a control plane of unknown size.
  func marker(at place: Span) -> ClusterFragment {
    var part = ClusterFragment(format: .terraform, anchor: place, isWhole: true)
    part.setStacked(at: place)
    part.etcdAnchor = place
    return part
  }

  /// Returns the cluster that the settings describe, or else those of nested objects such as
  /// per-environment maps.
  func parts(of settings: [Setting], in label: Located<String>?) -> [ClusterFragment] {
    if let part = part(of: settings, in: label) { return [part] }
    var inner = settings.flatMap { setting in
      guard case .object(let fields, _) = setting.value else { return [ClusterFragment]() }
      return parts(of: fields, in: setting.key)
    }
    // A single nested cluster takes the name of the enclosing block.
    if inner.count == 1, settings.contains(where: { $0.key.span == inner[0].name?.span }) {
      inner[0].name = label
    }
    return inner
  }

  private func part(of settings: [Setting], in label: Located<String>?) -> ClusterFragment? {
    func best(_ role: Role) -> (setting: Setting, list: HostList, isComplete: Bool)? {
      let found = settings.compactMap { setting in
        hostList(in: setting, for: role).map { (setting, $0, $1) }
      }
      // Prefer a list to a count, because it has more detail.
      return found.first { $0.0.value.int == nil } ?? found.first
    }
    guard let controlPlaneNodes = best(.controlPlane) else { return nil }
    let setting = controlPlaneNodes.setting
    let name = settings.last { $0.key.value == "cluster_name" }?.value.text
    let unknownRole = isNamed(setting, after: .controlPlane) ? nil : unknownRole(in: setting.value)
    var part = part(
      of: controlPlaneNodes.list, best(.etcd)?.list,
      hasBalancerMachines ? best(.balancer)?.list : nil,
      isComplete: controlPlaneNodes.isComplete && unknownRole == nil, at: setting.value.span,
      from: (label ?? setting.key).span,
      // Modules with node pools, such as kube-hetzner, also install Kubernetes.
      isTool: setting.key.value.hasSuffix("nodepools"))
    part.name = name?.value.isEmpty == false ? name : label
    if let (key, value) = unknownRole {
      let role = value.text.map { "`\($0.value.prefix(60))`" } ?? "an expression"
      part.stated.isPartialView = true
      part.missingFacts.append(
        MissingFact(
          about: "cluster", topic: .nodeCount,
          message: "whether a machine whose \(key.value) is \(role) runs the control plane",
          span: value.span))
    }
    readHetznerBalancer(in: settings, beside: setting, into: &part)
    // A key that differs from the source text was taken from the variable's description.
    if setting.key.value.utf8.count == setting.key.span.range.count {
      part.stated.countSource?.subject = .terraformValue(setting.key.value)
    } else {
      part.stated.countSource?.subject = .terraformVariable

    }
    return part
  }

  /// Reads whether kube-hetzner creates a load balancer for the API, which by default it does not
  /// (control_planes.tf). Version 3 renames the key.
  private func readHetznerBalancer(
    in settings: [Setting], beside nodePools: Setting, into part: inout ClusterFragment
  ) {
    let keys = ["use_control_plane_lb", "enable_control_plane_load_balancer"]
    guard let setting = settings.first(where: { keys.contains($0.key.value) }) else {
      guard nodePools.key.value == "control_plane_nodepools" else { return }

      let version = settings.first { $0.key.value == "version" }?.value.text?.value
      let isRenamed = version?.first(where: \.isNumber)?.wholeNumberValue ?? 0 >= 3
      part.stated.guesses.append(
        Located(.noBalancer(variable: keys[isRenamed ? 1 : 0]), nodePools.key.span))
      return
    }
    guard case .bool(let isOn) = setting.value else { return }

    if isOn.value {
      part.addManagedBalancer("control-plane", at: setting.key.span)
    } else {
      part.stated.guesses.append(setting.key.map { .noBalancer(variable: $0) })
    }
  }

  func part(
    of controlPlaneNodes: HostList, _ etcd: HostList?, _ balancers: HostList?, isComplete: Bool,
    at place: Span, from anchor: Span, isTool: Bool = false
  ) -> ClusterFragment {
    var part = ClusterFragment(format: .terraform, anchor: anchor, isWhole: true)
    let members = etcd?.entries ?? []
    var list = HostList(field: controlPlaneNodes.field)
    for (entries, isControlPlane) in [(controlPlaneNodes.entries, true), (members, false)] {
      for var entry in entries {
        entry.isControlPlane = isControlPlane
        entry.isEtcd = !isControlPlane || members.isEmpty
        list.append(entry)
      }
    }
    list.addNodes(to: &part, facts: facts, statedAt: isComplete ? place : nil)
    list.addMembers(to: &part, statedAt: isComplete ? place : nil)
    part.balancers = (balancers?.entries ?? []).map { entry in
      var fact = LoadBalancerFact(.haproxy, entry.label?.value ?? "balancer", at: entry.place)
      fact.domains = entry.domains
      return fact
    }
    part.stated.balancersStatedAt = part.balancers.first?.span
    part.stated.workers = nil
    part.addStatus(of: controlPlaneNodes.rows + (etcd?.rows ?? []))
    if isComplete, !isTool { part.stated.countSource = CountSource(.terraformResource, at: place) }
    part.etcdAnchor = place
    part.endpointPolicy = Located(members.isEmpty ? .local : .all, place)
    if isTool { part.identities = ["terraform/\(place.start)"] }
    // kube-hetzner installs k3s by default.
    if let distribution = words.distribution ?? (isTool ? .k3s : nil) {
      part.stated.management = Management(distribution, evidence: .config)
      part.stated.kubeletPath = Located(.everyServer, place)
      part.addAnonymousAuthDisabled()
    }
    return part
  }

  /// Returns a setting's machines for a role, or `nil` if it has none. The list is incomplete if
  /// a pool's size is unknown or out of range.
  private func hostList(in setting: Setting, for role: Role) -> (HostList, isComplete: Bool)? {
    let pools = Self.pools(in: setting.value)
    guard !pools.isEmpty else { return nil }

    let isNamedAfterRole = isNamed(setting, after: role)
    var list = HostList(field: setting.key.value)
    var isComplete = true

    for pool in pools {
      // All pools in `master_nodes` have the role. A pool in `nodes` needs `role = "master"`.
      let hasRole =
        isNamedAfterRole
        || (role == .controlPlane && pool.fields.contains(where: marksControlPlane))
      guard hasRole else { continue }

      let addedAll = add(pool, as: role, to: &list)
      if !addedAll { isComplete = false }
    }
    return list.entries.isEmpty ? nil : (list, isComplete)
  }

  private static func pools(in machineList: HCLValue) -> [Pool] {
    let items = machines(machineList)
    return items.enumerated().map { index, item in
      // A lone item is not numbered: its generated name is `etcd`, not `etcd-1`.
      Pool(key: item.key, value: item.value, position: items.count > 1 ? index + 1 : nil)
    }
  }

  /// One item of a machine list: a node pool, a bare count, or a single machine as a pool of one.
  private struct Pool {
    /// The item's key, if the list is a map.
    let key: Located<String>?
    let value: HCLValue
    /// The item's position from 1, or `nil` if it is the only item.
    let position: Int?

    var fields: [Setting] {
      if case .object(let fields, _) = value { fields } else { [] }
    }

    /// The number of machines, or `nil` if it cannot be evaluated.
    var size: Int? {
      if let field = fields.last(where: isPoolSizeField) { return field.value.int?.value }
      return value.int?.value ?? 1
    }

    /// Returns the key, or else a generated name such as `etcd-2`.
    func defaultName(for role: Role) -> String {
      if let key { return key.value }

      let prefix =
        switch role {
        case .controlPlane: "control-plane"
        case .etcd: "etcd"
        case .balancer: "lb"
        }
      return position.map { "\(prefix)-\($0)" } ?? prefix
    }
  }

  /// Adds a pool's machines unless it is out of service. Returns false if machines are missing
  /// because the pool's size is unknown or out of range.
  private func add(_ pool: Pool, as role: Role, to list: inout HostList) -> Bool {
    let fields = pool.fields
    let place = pool.value.span
    // With Proxmox, `node_name` may name the hypervisor rather than the machine.
    let nameKeys = ["name", "hostname"] + (isHypervisorNodeName(fields) ? [] : ["node_name"])
    let nameField = fields.last { nameKeys.contains($0.key.value) }
    let name = Located(nameField?.value.text?.value ?? pool.defaultName(for: role), place)

    // Every pool gets a row with its status and failure domains. Only machines in service get entries.
    let row = row(fields, name: name, at: place)
    list.rows.append(row)
    guard row.outOfService == nil else { return true }
    guard let size = pool.size else { return false }

    let hasDistinctName = nameField != nil || pool.key != nil || pool.position != nil
    return list.add(Located(size, place), named: name.value) { entry in
      entry.domains = row.domains
      guard size == 1 else { return }

      // A single machine takes the pool's address, and its name without a `-1` suffix.
      if hasDistinctName { entry.label = name }
      if let address = Self.address(of: pool.value, fields) { entry.addresses = [address] }
    }
  }

  /// Whether a field gives the size of a pool.
  static func isPoolSizeField(_ field: Setting) -> Bool {
    ["count", "node_count", "instance_count", "server_count"].contains(field.key.value)
  }

  /// Whether a field marks a control-plane node, as `is_master = true` or `role = "master"` does.
  private func marksControlPlane(_ field: Setting) -> Bool {
    if case .bool(let flag) = field.value {
      guard flag.value, let rest = nameWithoutRole(field.key.value) else { return false }
      return rest.isEmpty || rest == "is"
    }

    if field.key.value == "tags", case .list(let tags, _) = field.value {
      return tags.contains { $0.text.map { namesControlPlaneMachines($0.value) } == true }
    }

    let isRoleField = ServerColumn(heading: field.key.value) == .role
    guard isRoleField, let role = field.value.text else { return false }
    if RoleWords.isControlPlaneAnywhere(role.value) { return true }

    // An ambiguous word such as `master` counts only in a config about Kubernetes, and not in a
    // field as generic as `type`.
    guard words.isAboutKubernetes, field.key.value != "type" else { return false }
    return RoleWords.roles(inCell: role.value, skipsOtherWords: false).contains(.controlPlane)
  }

  /// Returns a field that marks some machines as the control plane, and gives another one an unknown role.
  private func unknownRole(in machineList: HCLValue) -> Setting? {
    let fields = Self.pools(in: machineList).flatMap(\.fields).filter {
      ServerColumn(heading: $0.key.value) == .role
    }
    let keys = Set(fields.filter(marksControlPlane).map(\.key.value))
    return fields.first { field in
      guard keys.contains(field.key.value), !marksControlPlane(field) else { return false }
      guard let role = field.value.text?.value else { return true }
      return RoleWords.roles(inCell: role).isEmpty && !RoleWords.namesOtherProduct(role)
    }
  }

  /// Returns the entries of a list or map of machines. A pool or a count is a single entry.
  package static func machines(_ value: HCLValue) -> [(key: Located<String>?, value: HCLValue)] {
    switch value {
    case .list(let items, _): return items.map { (nil, $0) }
    case .object(let fields, _) where fields.contains(where: Self.isPoolSizeField):
      return [(nil, value)]
    case .object(let entries, _):
      let areMachines = entries.allSatisfy {
        if case .object = $0.value { true } else { false }
      }
      return areMachines ? entries.map { ($0.key, $0.value) } : []
    default:
      guard let count = value.int?.value, count > 0 else { return [] }
      return [(nil, value)]
    }
  }
}

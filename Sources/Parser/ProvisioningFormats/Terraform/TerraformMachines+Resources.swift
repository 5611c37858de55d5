internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension TerraformMachines {
  /// Returns the cluster that the machine resources of a configuration create.
  func created(in body: HCLBody) -> ClusterFragment? {
    rancherClusters(in: body).first ?? createdCluster(by: body.all("resource")) ?? marker(in: body)
  }

  /// Returns a cluster for each of Rancher's resources. If there are several, each has its own name.
  func rancherClusters(in body: HCLBody) -> [ClusterFragment] {
    let resources = body.all("resource").filter { $0.labels.first?.value == "rancher2_cluster_v2" }
    return resources.compactMap { resource in
      var part = rancherCluster(of: resource)
      if resources.count > 1 { part?.name = resource.body["name"]?.text ?? resource.labels.last }
      return part
    }
  }

  /// Returns the cluster of a resource's `machine_pools`.
  private func rancherCluster(of resource: HCLBody.Block) -> ClusterFragment? {
    let blocks = resource.body.all("rke_config").flatMap { $0.body.all("machine_pools") }
    var unevaluatedPool: Span?
    let pools = blocks.map { block in
      RancherPool(
        name: block.body["name"]?.text?.value ?? "pool",
        quantity: block.body["quantity"].map(\.int),
        at: block.span
      ) { role in
        guard let value = block.body[Self.attribute(for: role)] else { return false }
        if case .bool(let isOn) = value { return isOn.value }
        if role != .worker { unevaluatedPool = unevaluatedPool ?? block.span }
        return true
      }
    }
    let (list, isComplete) = pools.hosts(field: "machine_pools")
    guard isComplete, unevaluatedPool == nil else {
      return marker(at: unevaluatedPool ?? blocks[0].span)
    }
    guard let place = list.entries.first(where: \.isControlPlane)?.place else { return nil }

    var part = ClusterFragment(format: .terraform, anchor: place, isWhole: true)
    part.addMachines(ofPools: list, facts: facts, statedAt: place)
    // A quantity from elsewhere is a variable, which the command line can override.
    if let outside = list.entries.first(where: {
      ($0.isControlPlane || $0.isEtcd) && !resource.span.overlaps($0.place)
    }) {
      part.stated.countSource = CountSource(.terraformVariable, at: outside.place)
    }
    return part
  }

  private static func attribute(for role: RancherPool.Role) -> String {
    switch role {
    case .controlPlane: "control_plane_role"
    case .etcd: "etcd_role"
    case .worker: "worker_role"
    }
  }

  /// Returns the cluster of the resource instances in a state or plan, which lists them all.
  func existing(_ instances: [HCLBody.Block]) -> ClusterFragment? {
    func list(_ role: Role) -> HostList {
      createdCluster(by: instances, for: role, isState: true).list
    }
    let nodes = list(.controlPlane)
    return nodes.entries.first.map {
      part(of: nodes, list(.etcd), list(.balancer), isComplete: true, at: $0.place, from: $0.place)
    }
  }

  /// Returns the cluster created by resources that are named after the control plane. Its size is
  /// unknown if the count is computed or if the resource looks like one node of several.
  private func createdCluster(by resources: [HCLBody.Block]) -> ClusterFragment? {
    let (controlPlaneNodes, isCountUnknown) = createdCluster(by: resources, for: .controlPlane)
    let etcd = createdCluster(by: resources, for: .etcd)
    guard let first = controlPlaneNodes.entries.first else { return nil }
    // A resource with `count` numbers its own instances.
    let label = resources.first { $0.labels.last?.span == first.place }?.labels.last?.value ?? ""
    let isOne =
      controlPlaneNodes.entries.count == 1
      && (nameWithoutRole(label)?.contains(where: \.isNumber) == true
        || Self.bootstrapOrderWords.contains(where: label.hasSubstring))
    return isCountUnknown || isOne || etcd.isCountUnknown
      ? marker(at: first.place)
      : part(
        of: controlPlaneNodes, etcd.list, createdCluster(by: resources, for: .balancer).list,
        isComplete: true,
        at: first.place, from: first.place)
  }

  private func createdCluster(
    by resources: [HCLBody.Block], for role: Role, isState: Bool = false
  ) -> (list: HostList, isCountUnknown: Bool) {
    var list = HostList(field: "resource")
    var isCountUnknown = false
    // Two subnets may be in one zone, so a subnet stands for a zone only if the whole cluster is in it.
    let neighbors = [.controlPlane, .etcd, role].flatMap { machines(in: resources, for: $0) }
    let hasOneSubnet = Set(neighbors.map { Self.subnet(of: $0.resource)?.value }).count == 1
    // Likewise, one expression for every machine's host is one hypervisor, whatever its value.
    let hosts = neighbors.map { hostExpression(of: $0.resource) }
    let sharedHost = Set(hosts.map { $0?.value }).count == 1 ? hosts[0] : nil
    for (resource, rest) in machines(in: resources, for: role) {
      let (label, body) = (resource.labels[1], resource.body)
      // `master_bootstrap` may be one more node, but `jenkins_master` is not.
      guard
        Self.refersToMachines(rest) || Self.bootstrapOrderWords.contains(where: rest.hasSubstring)
      else {
        isCountUnknown = true
        continue
      }
      isCountUnknown = isCountUnknown || body.instanceCount == nil
      let isSingle = body["count"] == nil && body["for_each"] == nil
      let nameInState = isState ? body["name"]?.text : nil
      let name = nameInState.flatMap { $0.value.isEmpty ? nil : $0 }
      let keys = Self.keys(of: body["for_each"])
      let values = Self.values(of: body["for_each"])
      let zone = Self.subnet(of: resource).flatMap {
        Self.zone(ofSubnet: $0.value, among: resources) ?? (hasOneSubnet ? $0 : nil)
      }
      var index = 0
      _ = list.add(Located(body.instanceCount ?? 1, label.span), named: label.value) { entry in
        if isSingle { entry.label = name ?? label }
        if keys.indices.contains(index) { entry.label = keys[index] }
        let each = values.indices.contains(index) ? values[index] : nil
        index += 1
        let fields = body.attributes.map { ($0.name, $0.value.resolving(each: each)) }
        entry.domains = row(fields, at: label.span).domains
        if entry.domains.isEmpty, let zone { entry.domains = [.zone(zone)] }
        if let sharedHost {
          entry.domains.append(
            FailureDomain(level: "hypervisor", names: [sharedHost.value], span: sharedHost.span))
        }
        let address = TerraformMachine.address(in: body)
        if isState, let address { entry.addresses = [address] }
      }
    }
    return (list, isCountUnknown)
  }

  /// Returns the machine resources that are named after a role, each with the other letters of its name.
  private func machines(in resources: [HCLBody.Block], for role: Role) -> [(
    resource: HCLBody.Block, rest: String
  )] {
    resources.compactMap { resource in
      guard resource.labels.count == 2,
        Self.machines.contains(where: resource.labels[0].value.hasSuffix),
        !["db", "rds"].contains(where: resource.labels[0].value.hasSubstring)
      else { return nil }
      return nameWithoutRole(Self.roleName(of: resource), for: role).map {
        (resource, $0.filter(\.isLetter))
      }
    }
  }

  /// Returns the ID or the address of the AWS subnet in which a resource creates all of its instances.
  private static func subnet(of resource: HCLBody.Block) -> Located<String>? {
    guard resource.labels[0].value.hasPrefix("aws_"), let value = resource.body["subnet_id"] else {
      return nil
    }
    guard let path = value.reference else { return value.text }

    let isConstant =
      path.hasSuffix(".id") && !["count.", "each."].contains(where: path.hasSubstring)
    return isConstant ? Located(String(path.dropLast(".id".count)), value.span) : nil
  }

  /// Returns the reference that gives all instances of a resource their hypervisor, if its value is unknown.
  private func hostExpression(of resource: HCLBody.Block) -> Located<String>? {
    let references = resource.body.attributes.compactMap { attribute -> Setting? in
      guard case .reference(let path) = attribute.value,
        !["count.", "each."].contains(where: path.value.hasSubstring)
      else { return nil }
      return (attribute.name, .string(path))
    }
    let host = row(references, at: resource.span).domains.first { $0.level == "hypervisor" }
    return host.map { Located($0.names[0], $0.span) }
  }

  /// Returns the zone that a subnet's own resource states.
  private static func zone(ofSubnet address: String, among resources: [HCLBody.Block])
    -> Located<String>?
  {
    let subnet = resources.first { $0.labels.map(\.value).joined(separator: ".") == address }
    return subnet?.body["availability_zone"]?.text
  }

  /// Returns the name that gives a resource its role: its label, unless its machines are named as k3s or RKE2 servers.
  private static func roleName(of resource: HCLBody.Block) -> String {
    let names =
      keys(of: resource.body["for_each"]) + [resource.body["name"]?.text].compactMap(\.self)
    let areServers = names.allSatisfy {
      ["k3s-server", "rke2-server"].contains(where: $0.value.hasPrefix)
    }
    return areServers && !names.isEmpty ? "control_plane" : resource.labels[1].value
  }
}

internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import InstallerFormats
internal import Syntax

/// The formats that describe machines as pools: Rancher, hetzner-k3s and Omni (Talos).
package enum MachinePoolFormat: Format {
  static let rancher = "provisioning.cattle.io/"

  package static let signature: Signature = .any(
    .words([rancher] + CountedMachines.tools.map(\.group)), .key("masters_pool"),
    .all("ControlPlane", .key("machines", "machineClass")), "kubernetes-control-plane")

  package static func detect(_ input: FormatInput) -> Detection {
    let isOurs = input.outline.contains { document in
      document.kind == "Cluster" && document.apiVersion.hasPrefix(rancher)
        || document.has("masters_pool") || isOmni(document) || CountedMachines.mayMatch(document)
    }
    let isOfJuju = input.outline.has(key: "applications")
    guard isOurs, !isOfJuju || input.contains("kubernetes-control-plane") else { return .none }
    return input.looksLikeScript ? .possible : .certain
  }

  /// Whether the document is part of an Omni cluster template, which has no `apiVersion`.
  private static func isOmni(_ document: FileOutline.Document) -> Bool {
    document.kind == "ControlPlane" && document.apiVersion.isEmpty
      && (document.has("machines") || document.has("machineClass"))
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: detect(input), documents: MachinePoolReader.read)
  }
}

/// Reads one cluster that is defined by machine pools.
struct MachinePoolReader {
  private var part: ClusterFragment
  private let facts: FactReader

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    if let part = CountedMachines.part(of: root, facts) {
      return [part]
    }
    if root["apiVersion"]?.text.hasPrefix(MachinePoolFormat.rancher) == true,
      let kind = root["kind"], kind.text == "Cluster"
    {
      guard let settings = facts.mapping(root["spec"]?["rkeConfig"], "spec.rkeConfig") else {
        return facts.skipDocument(
          "Rancher did not provision this cluster, so no machines are listed")
      }
      var reader = Self(at: kind.valueSpan, facts)
      reader.part.name = facts.label(root["metadata"]?["name"], "metadata.name")
      reader.part.kubernetesVersion = facts.fact(
        root["spec"]?["kubernetesVersion"], "spec.kubernetesVersion", topic: .distributionVersion)
      return reader.readRancher(settings)
        ? [reader.part] : facts.skipDocument("no machine pool has the control-plane or etcd role")
    }
    if let kind = root["kind"], kind.text == "ControlPlane", root["apiVersion"] == nil {
      var reader = Self(at: kind.valueSpan, facts)
      return reader.readOmni(root) ? [reader.part] : nil
    }
    guard let pool = root.entry("masters_pool"),
      let masters = facts.mapping(pool.value, "masters_pool")
    else { return nil }
    var reader = Self(at: pool.key.span, facts)
    reader.part.name = facts.label(root["cluster_name"], "cluster_name")
    reader.part.kubernetesVersion = facts.fact(
      root["k3s_version"], "k3s_version", topic: .distributionVersion)
    reader.readHetzner(masters, root)
    return [reader.part]
  }

  private init(at anchor: Span, _ facts: FactReader) {
    part = ClusterFragment(format: .machinePools, anchor: anchor, isWhole: true)
    self.facts = facts
  }

  // MARK: Rancher

  /// Returns false if the pools show that the object has no control plane.
  private mutating func readRancher(_ settings: DataNode) -> Bool {
    guard let pools = settings.entry("machinePools"),
      let items = facts.items(pools.value, "machinePools"), !items.isEmpty
    else {
      facts.addMissingFact(
        .nodeCount,
        "no machine pools are listed, and self-registered machines are not in the input",
        part.anchor)
      return true
    }
    let rancherPools = items.enumerated().map { index, pool in
      let field = "machinePools[\(index)]"
      // If a role is a placeholder, the number of machines with that role is unknown.
      let unresolved = [RancherPool.Role.controlPlane, .etcd].filter { role in
        guard let node = pool[role.rawValue], node.isUnresolved else { return false }
        return facts.fact(node, "\(field).\(role.rawValue)") == nil
      }
      let quantity = pool["quantity"].map { facts.number($0, "\(field).quantity") }
      return RancherPool(
        name: facts.known(pool["name"], "\(field).name")?.value ?? "pool-\(index + 1)",
        quantity: unresolved.isEmpty ? quantity : .some(nil), at: pool.span,
        hasRole: { unresolved.contains($0) || pool[$0.rawValue]?.bool() == true })
    }
    if rancherPools.allSatisfy(\.hasOnlyWorkers) { return false }

    let (list, isComplete) = rancherPools.hosts(field: "machinePools")
    part.addMachines(ofPools: list, facts: facts, statedAt: isComplete ? pools.key.span : nil)
    part.addFlagSections(of: .rancher, in: settings.span)
    let global = facts.mapping(settings["machineGlobalConfig"], "machineGlobalConfig")
    // A config without a selector applies to every machine.
    let selected = (settings["machineSelectorConfig"]?.children ?? []).filter {
      $0["machineLabelSelector"]?.isNull ?? true
    }
    for config in [global] + selected.map({ $0["config"] }) {
      for (key, component) in K3sKeys.arguments {
        part.add(assignments: config?.entry(key), key, of: component, facts)
      }
      facts.markKubelet(flags: config?["kubelet-arg"])
    }
    return true
  }

  // MARK: hetzner-k3s

  private mutating func readHetzner(_ masters: DataNode, _ root: DataNode) {
    if root["datastore"]?["mode"]?.text == "external" {
      part.stated.otherDatastore = Located("a database", root["datastore"]?.span ?? part.anchor)
    }
    var list = HostList(field: "masters_pool")
    let count = facts.number(masters["instance_count"], "masters_pool.instance_count")
    let isComplete = list.add(count, named: "master") { entry in
      entry.isControlPlane = true
      entry.isEtcd = part.stated.otherDatastore == nil
    }
    part.addMachines(ofPools: list, facts: facts, statedAt: isComplete ? part.anchor : nil)
    let places = masters["locations"] ?? masters["location"]
    let place = facts.fact(places?.kind == .sequence ? nil : places, "masters_pool.location")
    part.spread(
      over: places?.kind == .sequence ? facts.zones(places) : place.map { [.zone($0)] } ?? [])
    part.stated.workers = nil
    part.stated.installer = .hetznerK3s

    let key = "create_load_balancer_for_the_kubernetes_api"
    let span = root.entry(key)?.key.span ?? part.anchor
    if root[key]?.bool() == true {
      part.addManagedBalancer("api-load-balancer", at: span)
    } else if root[key] == nil || root[key]?.bool() == false {
      part.stated.guesses.append(Located(.noBalancer(variable: key), span))
    }
  }

  // MARK: Omni

  /// Reads a list of machine IDs or a machine class with a size. Workers reach every control-plane
  /// node through KubePrism.
  private mutating func readOmni(_ root: DataNode) -> Bool {
    guard let pool = root.entry("machines") ?? root.entry("machineClass") else { return false }
    var list = HostList(field: "machines")
    let size =
      pool.value.kind == .mapping
      ? facts.number(pool.value["size"], "machineClass.size")
      : Located(facts.items(pool.value, "machines")?.count ?? 0, pool.value.span)
    let isComplete = list.add(size, named: "control-plane") { entry in
      entry.isControlPlane = true
      entry.isEtcd = true
    }
    part.addMachines(ofPools: list, facts: facts, statedAt: isComplete ? pool.key.span : nil)
    // Omni provides the endpoint itself.
    part.stated.installer = .omni
    part.addManagedBalancer("omni", at: part.anchor)
    // A template describes a single cluster.
    let cluster = facts.input.documents.documents.map(\.root).first {
      $0["kind"]?.text == "Cluster"
    }
    part.name = facts.label(cluster?["name"], "name")
    part.kubernetesVersion = facts.fact(
      cluster?["kubernetes"]?["version"], "kubernetes.version", topic: .distributionVersion)
    return true
  }
}

extension ClusterFragment {
  /// Adds the nodes and etcd members of pools. With stacked etcd, each API server uses its local member.
  mutating func addMachines(ofPools list: HostList, facts: FactReader, statedAt place: Span?) {
    // Agents have a built-in load balancer across all servers (k3s pkg/agent/loadbalancer).
    stated.kubeletPath = Located(.everyServer, anchor)
    list.addNodes(to: &self, facts: facts, statedAt: place)
    list.addMembers(to: &self, statedAt: place)
    guard stated.otherDatastore == nil else { return }

    etcdAnchor = anchor
    endpointPolicy = Located(etcdHosts.isEmpty ? .local : .all, anchor)
    addAnonymousAuthDisabled()
  }
}

/// Reads formats that give only the number of control-plane nodes and, optionally, of external etcd
/// members: EKS Anywhere, OpenShift's assisted installer, k3d and Charmed Kubernetes.
struct CountedMachines {
  let group: String
  private let kind: String
  private let masters: [String]
  private let etcd: [String]

  static let tools = [
    CountedMachines(
      group: "anywhere.eks.amazonaws.com/", kind: "Cluster",
      masters: ["spec", "controlPlaneConfiguration", "count"],
      etcd: ["spec", "externalEtcdConfiguration", "count"]),
    CountedMachines(
      group: "extensions.hive.openshift.io/", kind: "AgentClusterInstall",
      masters: ["spec", "provisionRequirements", "controlPlaneAgents"], etcd: []),
    CountedMachines(group: "k3d.io/", kind: "Simple", masters: ["servers"], etcd: []),
  ]

  private static let juju = CountedMachines(
    group: "", kind: "", masters: ["applications", "kubernetes-control-plane", "num_units"],
    etcd: ["applications", "etcd", "num_units"])

  /// Whether the document's outline suggests one of these formats.
  static func mayMatch(_ document: FileOutline.Document) -> Bool {
    document.has("applications") && !document.isObject
      || tools.contains {
        $0.kind == document.kind && document.apiVersion.hasPrefix($0.group)
      }
  }

  /// Returns the document's fragment, or `nil` if it is in none of these formats.
  static func part(of root: DataNode, _ facts: FactReader) -> ClusterFragment? {
    let version = root["apiVersion"]?.text
    let tool = tools.first { tool in
      root["kind"]?.text == tool.kind && version?.hasPrefix(tool.group) == true
    }
    func node(_ path: [String]) -> DataNode? {
      path.isEmpty ? nil : path.reduce(root) { $0?[$1] }
    }
    guard let tool = tool ?? (version == nil ? juju : nil), let count = node(tool.masters) else {
      return nil
    }
    var part = ClusterFragment(format: .machinePools, anchor: count.span, isWhole: true)
    part.name = facts.label(root["metadata"]?["name"] ?? root["name"], "name")
    part.kubernetesVersion = facts.known(root["spec"]?["kubernetesVersion"], "kubernetesVersion")
    var list = HostList(field: tool.masters.joined(separator: "."))
    let masters = facts.number(count, list.field)
    let isComplete = list.add(masters, named: "control-plane") { $0.isControlPlane = true }
    list.addNodes(to: &part, facts: facts, statedAt: isComplete ? count.span : nil)
    part.stated.workers = nil
    readVIP(of: root, kind: tool.kind, into: &part, facts)
    // A Juju bundle can put several units on one machine.
    if let place = [tool.masters, tool.etcd].firstResult({ node($0.dropLast())?.entry("to") }) {
      part.missingFacts.append(
        MissingFact(
          unevaluated: .placement,
          "the placement of the units under `to` is not read",
          at: place.key.span, evaluation: .output("a spec that says which machine runs each unit")))
    }
    // k3d nodes are containers on one host, and k3d uses etcd only with several servers.
    if tool.kind == "Simple" {
      part.stated.installer = .k3d
      part.stated.profile = Located(.lab, count.span)
      part.stated.otherDatastore = masters?.value == 1 ? Located("SQLite", count.span) : nil
      if masters?.value == 1 { return part }
    }
    guard let members = node(tool.etcd) else {
      part.setStacked(at: count.span)
      return part
    }
    part.topology = Located(.external, members.span)
    part.etcdAnchor = members.span
    guard let number = facts.number(members, "etcd"),
      (1...HostList.maxControlPlaneHosts).contains(number.value)
    else { return part }
    part.members = (0..<number.value).map { _ in MemberFact(span: number.span) }
    part.memberList = .complete(number.span)
    part.endpointPolicy = Located(.all, number.span)
    return part
  }

  /// Reads the VIP of EKS Anywhere (kube-vip) or of the assisted installer (keepalived).
  private static func readVIP(
    of root: DataNode, kind: String, into part: inout ClusterFragment, _ facts: FactReader
  ) {
    let spec = root["spec"]
    if kind == "AgentClusterInstall" {
      part.stated.installer = .assistedInstaller
      guard spec?["loadBalancer"]?["type"]?.text != "UserManaged",
        let vip = facts.fact(spec?["apiVIPs"]?.item(0) ?? spec?["apiVIP"], "spec.apiVIPs")
      else { return }
      part.addHolders(of: vip, .keepalived, at: vip.span)
    } else if let plane = spec?["controlPlaneConfiguration"] {
      part.stated.installer = .eksAnywhere
      part.endpoint = facts.fact(plane["endpoint"]?["host"], "endpoint.host")
      // CloudStack's endpoint may be a port on a router, and kube-vip is optional there.
      guard let vip = part.endpoint, plane["skipLoadBalancerDeployment"]?.bool() != true,
        spec?["datacenterRef"]?["kind"]?.text != "CloudStackDatacenterConfig"
      else { return }
      part.addHolders(of: vip, .kubeVIP, at: vip.span)
    }
  }
}

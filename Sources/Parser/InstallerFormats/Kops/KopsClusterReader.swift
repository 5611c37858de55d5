internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads a kOps Cluster: its etcd members and their instance groups, subnets, API endpoint, version
/// and component settings.
struct KopsClusterReader {
  private let spec: DataNode
  private var part: ClusterFragment
  private var facts: FactReader

  static func read(_ document: DataNode, into part: inout ClusterFragment, facts: FactReader) {
    guard let spec = facts.mapping(document["spec"], "spec") else { return }
    var reader = KopsClusterReader(spec: spec, part: part, facts: facts)
    reader.readFields()
    reader.readSubnets()
    reader.readEtcd()
    reader.readComponents()
    reader.part.addFlagSections(of: .kOps, in: document.span)
    part = reader.part
  }

  private mutating func readFields() {
    part.kubernetesVersion = facts.fact(spec["kubernetesVersion"], "kubernetesVersion")
    part.stated.levels = ["zone"]
    let api = facts.mapping(spec["api"], "api")
    // v1alpha3 moved this field into `api` (pkg/apis/kops/v1alpha2/conversion.go).
    part.endpoint =
      facts.fact(spec["masterPublicName"], "masterPublicName")
      ?? facts.fact(api?["publicName"], "api.publicName")
    guard let api else { return }
    if let entry = api.entry("loadBalancer"), !entry.value.isNull {
      part.addManagedBalancer("api-load-balancer", at: entry.key.span)
    } else if let entry = api.entry("dns"), !entry.value.isNull {
      part.addManagedBalancer("api-dns", kind: .dns, at: entry.key.span)
    }
  }

  /// Records each subnet's zone, since InstanceGroups refer to subnets. Regional subnets have none.
  private mutating func readSubnets() {
    let networking = facts.mapping(spec["networking"], "networking")
    let list = spec["subnets"] ?? networking?["subnets"]
    for (index, item) in (facts.items(list, "subnets") ?? []).enumerated() {
      guard let subnet = facts.mapping(item, "subnets[\(index)]"),
        let name = facts.fact(subnet["name"], "subnets[\(index)].name"),
        let zone = facts.fact(subnet["zone"], "subnets[\(index)].zone", topic: .failureDomains)
      else { continue }
      part.domainsByName[name.value] = .zone(zone)
      part.stated.additionalDomains.append([.zone(zone)])
    }
  }

  private mutating func readEtcd() {
    guard let clusters = facts.items(spec["etcdClusters"], "etcdClusters") else { return }
    part.etcdAnchor = spec.entry("etcdClusters")?.key.span
    for (index, item) in clusters.enumerated() {
      guard let cluster = facts.mapping(item, "etcdClusters[\(index)]") else { continue }
      readEtcd(cluster, "etcdClusters[\(index)]")
    }
  }

  private mutating func readEtcd(_ cluster: DataNode, _ path: String) {
    let name = facts.scalar(cluster["name"], "\(path).name")
    let entry = cluster.entry("etcdMembers") ?? cluster.entry("members")
    let place = entry?.key.span ?? name?.span ?? cluster.span
    switch name?.value {
    case "events", "leases": readOverride(entry, path, name, place)
    case "main", nil: readMainEtcdCluster(cluster, entry, path, place)
    case let other:
      facts.addMissingFact(
        "etcd \(other ?? "")",
        "etcd cluster \(other?.prefix(60) ?? "") was skipped because no API server uses it", place)
    }
  }

  private mutating func readMainEtcdCluster(
    _ cluster: DataNode, _ entry: (key: DataNode, value: DataNode)?, _ path: String, _ place: Span
  ) {
    part.topology = Located(.stacked, place)
    // Each API server uses only its local etcd member (pkg/model/components/apiserver.go).
    part.endpointPolicy = Located(.local, place)
    addDefaults(at: place)
    readSettings(of: cluster, path)
    if let text = cluster["manager"]?.located("backupInterval") {
      var backup = Backup(at: text.span)
      let seconds = GoDuration.parse(text.value).map { Int($0 / 1_000_000_000) }
      backup.interval = seconds.flatMap { $0 > 0 ? $0 : nil }
      (backup.schedule, backup.storage) = (text.value, .elsewhere)
      part.stated.maintenance.serverBackups = [backup]
    }
    guard let (members, isComplete) = members(entry, path) else { return }
    part.members = members
    part.nodes += members.compactMap(\.node).map { KopsGroupReader.node(named: $0.value, in: $0) }
    guard isComplete else { return }
    part.memberList = .complete(place)
    // Every control-plane group has a member in every etcd cluster
    // (pkg/apis/kops/validation/instancegroup.go, ValidateControlPlaneInstanceGroup).
    part.nodesStatedAt = place
  }

  /// Adds the flags that kOps and etcd-manager set by default.
  private mutating func addDefaults(at span: Span) {
    let directory = "/srv/kubernetes/kube-apiserver"
    part.flagSets += [
      // nodeup/pkg/model/kube_apiserver.go.
      FlagSet.derived(
        .apiServer, format: .kops, tool: "kOps", at: span,
        known: [
          ("etcd-cafile", "\(directory)/etcd-ca.crt"),
          ("etcd-certfile", "\(directory)/etcd-client.crt"),
          ("etcd-keyfile", "\(directory)/etcd-client.key"),
          // pkg/model/components/apiserver.go.
          ("anonymous-auth", "false"),
        ], perMachine: ["advertise-address"]),
      // etcd-manager sets the remaining flags when it starts the member.
      FlagSet.derivedMember(format: .kops, tool: "etcd-manager", at: span),
    ]
  }

  /// Reads etcd's settings from the environment variables that etcd-manager passes to it.
  private mutating func readSettings(of cluster: DataNode, _ path: String) {
    let manager = facts.mapping(cluster["manager"], "\(path).manager")
    // etcd-manager supports neither (pkg/model/components/etcdmanager/model.go).
    for key in ["heartbeatInterval", "leaderElectionTimeout"] {
      guard let entry = cluster.entry(key), !entry.value.isNull else { continue }
      facts.mark(
        Located(key, entry.key.valueSpan),
        .ignoredSetting(
          "kOps rejects `\(key)`; set ETCD_HEARTBEAT_INTERVAL or ETCD_ELECTION_TIMEOUT in "
            + "`manager.env`", losesFlags: false))
    }
    let entry = manager?.entry("env")
    guard facts.items(entry?.value, "\(path).manager.env") != nil,
      let set = EtcdEnvironment.flagSet(ofList: entry, format: .kops, facts: facts)
    else { return }
    part.flagSets.append(set)
  }

  private mutating func readOverride(
    _ entry: (key: DataNode, value: DataNode)?, _ path: String, _ name: Located<String>?,
    _ place: Span
  ) {
    guard let name, let (members, isComplete) = members(entry, path) else { return }
    var override = OverrideFact(name: name.value, span: place)
    // pkg/model/components/apiserver.go, BuildOptions.
    let resource = name.value == "events" ? "/events" : "coordination.k8s.io/leases"
    override.resources = [Located(resource, name.span)]
    override.topology = Located(.stacked, place)
    override.members = members
    if isComplete { override.memberList = .complete(place) }
    part.overrides.append(override)
  }

  /// Returns the members and whether all of them could be read.
  private mutating func members(
    _ entry: (key: DataNode, value: DataNode)?, _ path: String
  ) -> ([MemberFact], isComplete: Bool)? {
    guard let entry, let items = facts.items(entry.value, "\(path).\(entry.key.text)") else {
      return nil
    }
    var members: [MemberFact] = []
    for (index, item) in items.enumerated() {
      let path = "\(path).\(entry.key.text)[\(index)]"
      guard let settings = facts.mapping(item, path) else { return (members, false) }
      members.append(
        MemberFact(
          name: facts.fact(settings["name"], "\(path).name"),
          node: facts.groupReference(settings["instanceGroup"], "\(path).instanceGroup"),
          at: item.span))
    }
    return (members, true)
  }

  private mutating func readComponents() {
    for key in ["kubelet", "controlPlaneKubelet", "masterKubelet"] {
      facts.markKubelet(gates: spec[key]?["featureGates"])
    }
    for (key, component) in [
      ("kubeAPIServer", Component.apiServer), ("kubeControllerManager", .controllerManager),
      ("kubeScheduler", .scheduler),
    ] {
      guard let entry = spec.entry(key), let settings = facts.mapping(entry.value, key) else {
        continue
      }
      part.flagSets += KopsFields.flagSets(
        settings, key: entry.key, component: component, facts: facts)
    }
  }
}

internal import ClusterModel
internal import Syntax

/// Reads a control plane of Cluster API: how many machines it has, what runs on them, and how they
/// are replaced.
struct ControlPlaneReader {
  let facts: FactReader
  /// The nearest place for the object as a whole.
  let place: Span
  /// What its machines are called before the number.
  let base: String
  /// `KubeadmControlPlane` and the like; empty where it is not known.
  let kind: String
  let listsArguments: Bool

  /// Control planes whose programs run in another cluster or as a cloud's service.
  private static let hosted: Set<String> = [
    "K0smotronControlPlane", "KamajiControlPlane", "HostedControlPlane", "NestedControlPlane",
    "AWSManagedControlPlane", "AzureManagedControlPlane", "AzureASOManagedControlPlane",
    "GCPManagedControlPlane", "OCIManagedControlPlane", "ROSAControlPlane",
  ]

  static func read(
    _ object: ClusterAPIObject, into part: inout ClusterPart, facts: FactReader
  ) {
    let reader = ControlPlaneReader(
      facts: facts, place: object.place, base: facts.nameText(object.node), kind: object.kind,
      listsArguments: object.listsArguments)
    guard !hosted.contains(object.kind) else {
      part.stated.controlPlaneRunner = Located(object.kind, object.place)
      part.kubernetesVersion = facts.fact(object.spec?["version"], "version")
      facts.addGap(
        "machines",
        "\(object.kind) is a hosted control plane, and the machines that run it are not "
          + "in the input", object.place)
      return
    }
    let spec = facts.mapping(object.node["spec"], "spec")
    if object.kind == "KubeadmControlPlane" { facts.check(spec, by: .clusterAPI, at: "spec") }
    reader.readSettings(spec, into: &part)
    part.kubernetesVersion = facts.fact(spec?["version"], "version")
    if let version = part.kubernetesVersion {
      part.stated.versions.append(RunningVersion(.apiServer, of: reader.base, version))
    }
    reader.readReplicas(spec?["replicas"], into: &part)
    reader.readRollout(spec, into: &part)
    reader.readFiles(spec, into: &part)
  }

  /// Nodes, one for each replica. Without a number there may be a patch that has it.
  func readReplicas(_ node: DataNode?, into part: inout ClusterPart) {
    let replicas = facts.number(node, "replicas")
    let name = Located(base, place)
    var group = MachineGroup(
      name: name, role: .controlPlane, format: .clusterAPI, kind: kind, span: place)
    group.size = replicas
    part.machineGroups.append(group)
    if let replicas { _ = part.setNodes(replicas, "replicas", named: base, from: 1, facts) }
  }

  /// `rolloutStrategy` up to v1beta1, `rollout.strategy` from v1beta2 on.
  func readRollout(_ spec: DataNode?, into part: inout ClusterPart) {
    let strategy = spec?["rolloutStrategy"] ?? spec?["rollout"]?["strategy"]
    guard let strategy, strategy.kind == .mapping,
      let surge = facts.fact(strategy["rollingUpdate"]?["maxSurge"], "rollingUpdate.maxSurge"),
      let index = part.machineGroups.lastIndex(where: { $0.role == .controlPlane })
    else { return }
    part.machineGroups[index].maxSurge = surge
  }

  /// What runs on the machines.
  func readSettings(_ spec: DataNode?, into part: inout ClusterPart) {
    switch kind {
    case "KubeadmControlPlane": readKubeadm(spec, into: &part)
    case "RKE2ControlPlane": readRKE2(spec, into: &part)
    case "KThreesControlPlane": readK3s(spec, into: &part)
    case "K0sControlPlane": readK0s(spec, into: &part)
    case "TalosControlPlane":
      setStacked(at: place, &part)
      var patches = TalosPatches(facts: facts)
      patches.read(
        spec?["controlPlaneConfig"]?["controlplane"]?["strategicPatches"], "strategicPatches",
        into: &part)
    default:
      facts.addGap(
        "etcd", "the datastore of this \(kind.isEmpty ? "control plane" : kind) is unknown",
        place)
    }
  }

  /// One member on each machine, which its API server uses. RKE2, k3s, k0s and Talos, whose machines
  /// are such, let nobody ask the API server without a name.
  func setStacked(at span: Span, _ part: inout ClusterPart) {
    part.flagSets.insert(
      FlagSet.derived(
        .apiServer, format: .clusterAPI, at: span, known: [("anonymous-auth", "false")]),
      at: 0)
    part.setStacked(at: span)
    part.etcdAnchor = span
  }

  private func readKubeadm(_ spec: DataNode?, into part: inout ClusterPart) {
    let config = facts.mapping(spec?["kubeadmConfigSpec"], "kubeadmConfigSpec")
    let entry = config?.entry("clusterConfiguration")
    let settings = facts.mapping(entry?.value, "kubeadmConfigSpec.clusterConfiguration")
    let name = part.name
    let endpoint = part.endpoint
    let version = listsArguments ? KubeadmVersion.v1beta4 : .v1beta3
    let keys = KubeadmKeys(facts: facts, version: version, isOfKubeadm: false)
    for kind in ["Cluster", "Init", "Join"] {
      let node = config?["\(kind.lowercased())Configuration"]
      if let node { keys.check(node, "\(kind)Configuration") }
    }
    KubeadmClusterReader.read(
      settings, version: version, anchor: entry?.key.span ?? place, into: &part, facts: facts)
    // The Cluster's own count before them (bootstrap/kubeadm reconcileTopLevelObjectSettings).
    part.name = name
    part.endpoint = endpoint ?? part.endpoint
  }

  private func readRKE2(_ spec: DataNode?, into part: inout ClusterPart) {
    let config = facts.mapping(spec?["serverConfig"], "serverConfig")
    for (key, component) in [
      ("kubeAPIServer", Component.apiServer), ("kubeControllerManager", .controllerManager),
      ("kubeScheduler", .scheduler),
    ] {
      let settings = facts.mapping(config?[key], "serverConfig.\(key)")
      part.add(
        assignments: settings?.entry("extraArgs"), "serverConfig.\(key).extraArgs", of: component,
        facts)
    }
    let etcd = facts.mapping(config?["etcd"], "serverConfig.etcd")
    let custom = facts.mapping(etcd?["customConfig"], "serverConfig.etcd.customConfig")
    part.add(
      assignments: custom?.entry("extraArgs"), "serverConfig.etcd.customConfig.extraArgs",
      of: .etcd, facts)
    if let secret = config?.entry("externalDatastoreSecret"), !secret.value.isNull {
      return facts.addGap(
        "etcd", "an external datastore is configured in a Secret; its fault tolerance is unknown",
        secret.key.span)
    }
    setStacked(at: config?.entry("etcd")?.key.span ?? place, &part)
  }

  private func readK3s(_ spec: DataNode?, into part: inout ClusterPart) {
    let settings = facts.mapping(spec?["kthreesConfigSpec"], "kthreesConfigSpec")
    let config = facts.mapping(settings?["serverConfig"], "serverConfig")
    for (key, component) in [
      ("kubeAPIServerArg", Component.apiServer), ("kubeControllerManagerArgs", .controllerManager),
      ("kubeSchedulerArgs", .scheduler),
    ] {
      part.add(assignments: config?.entry(key), "serverConfig.\(key)", of: component, facts)
    }
    setStacked(at: place, &part)
  }
}

extension FactReader {
  /// What an object's machines are called after; where its name is to be filled in, by its kind.
  func nameText(_ object: DataNode) -> String {
    guard let name = object["metadata"]?.located("name"), !Placeholder.isUnknown(name.value) else {
      return "control-plane"
    }
    return name.value
  }
}

extension ControlPlaneReader {
  /// `k0sConfigSpec.k0s`: a ClusterConfig of k0s.
  func readK0s(_ spec: DataNode?, into part: inout ClusterPart) {
    let config = facts.mapping(spec?["k0sConfigSpec"], "k0sConfigSpec")
    let k0s = facts.mapping(config?["k0s"], "k0sConfigSpec.k0s")
    let settings = facts.mapping(k0s?["spec"], "k0sConfigSpec.k0s.spec")
    for (key, component) in [
      ("api", Component.apiServer), ("controllerManager", .controllerManager),
      ("scheduler", .scheduler),
    ] {
      let program = facts.mapping(settings?[key], "k0s.spec.\(key)")
      guard let entry = program?.entry("extraArgs") else { continue }
      KubeadmArguments(facts: facts, name: "k0s.spec.\(key).extraArgs", listsArguments: false)
        .add(entry, of: component, to: &part)
    }
    let storage = facts.mapping(settings?["storage"], "k0s.spec.storage")
    let type = facts.fact(storage?["type"], "k0s.spec.storage.type")
    // etcd is what k0s takes where nothing is said (pkg/apis/k0s/v1beta1/storage.go).
    if let type, type.value != "etcd" {
      part.stated.otherDatastore = type
      return facts.addGap(
        "etcd", "the datastore is \(type.value); its fault tolerance is unknown", type.span)
    }
    let etcd = facts.mapping(storage?["etcd"], "k0s.spec.storage.etcd")
    if let external = etcd?.entry("externalCluster"), !external.value.isNull {
      part.topology = Located(.external, external.key.span)
      part.etcdAnchor = external.key.span
      part.endpointList = facts.knownTexts(
        external.value["endpoints"], "k0s.spec.storage.etcd.externalCluster.endpoints")
      return
    }
    setStacked(at: type?.span ?? place, &part)
  }

  /// Files that the control plane's machines get: a manifest of kube-vip among them holds the
  /// address on each of them. Without a number of machines nobody can say on how many.
  func readFiles(_ spec: DataNode?, into part: inout ClusterPart) {
    let places = [spec, spec?["kubeadmConfigSpec"], spec?["k0sConfigSpec"]]
    for item in places.flatMap({ $0?["files"]?.children ?? [] }) {
      guard let path = item.located("path")?.value, let content = item["content"] else { continue }
      lazy var documents = YAMLParser.parse(content.mappedText, in: facts.file).documents.map(
        \.root)
      if part.flagSets.contains(where: { $0.flags.contains { $0.text == path } }) {
        for document in documents { ConfigurationVersions.mark(document, facts) }
      }
      guard path.contains("kube-vip") else { continue }
      let own = FactReader(facts.input, isRunnable: true)
      let parts = documents.flatMap { KubeVIPReader.read($0, own) ?? [] }
      // The machines may render the manifest first: what breaks its syntax is no problem here.
      facts.add(own.problems)
      for found in parts { addVirtualAddress(found, to: &part) }
    }
  }

  private func addVirtualAddress(_ found: ClusterPart, to part: inout ClusterPart) {
    part.stated.marks += found.stated.marks
    part.gaps += found.gaps
    guard let fact = found.balancers.first else { return }
    for node in part.nodes {
      var balancer = fact
      balancer.name = "kube-vip-\(node.name)"
      balancer.node = Located(node.name, node.span)
      part.balancers.append(balancer)
    }
  }
}

internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import LoadBalancerFormats
internal import Syntax

/// Reads a Cluster API control plane: its replicas, component settings and rollout strategy.
struct ControlPlaneReader {
  let facts: FactReader
  /// The span that locates the whole object in diagnostics.
  let place: Span
  /// The prefix of the generated machine names.
  let base: String
  /// The object's kind, such as `KubeadmControlPlane`, or empty if unknown.
  let kind: String
  let listsArguments: Bool

  private static let distributions: [String: ManagingTool] = [
    "RKE2ControlPlane": .rke2, "KThreesControlPlane": .k3s, "K0sControlPlane": .k0s,
  ]

  static func read(
    _ object: ClusterAPIObject, into part: inout ClusterFragment, facts: FactReader
  ) {
    let reader = ControlPlaneReader(
      facts: facts, place: object.place, base: facts.nameOrDefault(object.node), kind: object.kind,
      listsArguments: object.listsArguments)
    guard !object.isHosted else {
      part.kubernetesVersion = facts.fact(
        object.spec?["version"], "version", topic: .distributionVersion)
      reader.readHosted(into: &part)
      return
    }
    let spec = facts.mapping(object.node["spec"], "spec")
    if object.kind == "KubeadmControlPlane" { facts.check(spec, by: .clusterAPI, at: "spec") }
    reader.readSettings(spec, into: &part)
    part.kubernetesVersion = facts.fact(spec?["version"], "version", topic: .distributionVersion)
    if let version = part.kubernetesVersion {
      part.stated.versions.append(RunningVersion(.apiServer, of: reader.base, version))
    }
    reader.readReplicas(spec?["replicas"], into: &part)
    K0sConfig([spec?["k0sConfigSpec"]?["k0s"]?["spec"]]).addVIP(to: &part, facts)
    reader.readRollout(spec, into: &part)
    reader.readFiles(spec, into: &part)
  }

  /// Records that the components run in another cluster or as a managed service.
  func readHosted(into part: inout ClusterFragment) {
    part.stated.managedProvider = Located(kind, place)
    facts.addMissingFact(
      .machines,
      "\(kind) is a hosted control plane, and the machines that run it are not in the input", place)
  }

  /// Adds one node per replica. If `replicas` is missing, adds none, because a patch may set it.
  func readReplicas(_ node: DataNode?, into part: inout ClusterFragment) {
    let replicas = facts.number(node, "replicas")
    let name = Located(base, place)
    var group = MachineGroup(
      name: name, role: .controlPlane, format: .clusterAPI, kind: kind, span: place)
    group.size = replicas
    part.machineGroups.append(group)
    if let replicas { _ = part.setNodes(replicas, "replicas", named: base, from: 1, facts) }
  }

  /// Reads `rolloutStrategy` (up to v1beta1) or `rollout.strategy` (v1beta2 and later).
  func readRollout(_ spec: DataNode?, into part: inout ClusterFragment) {
    let strategy = spec?["rolloutStrategy"] ?? spec?["rollout"]?["strategy"]
    guard let strategy,
      let surge = facts.fact(strategy["rollingUpdate"]?["maxSurge"], "rollingUpdate.maxSurge"),
      let index = part.machineGroups.lastIndex(where: { $0.role == .controlPlane })
    else { return }
    part.machineGroups[index].maxSurge = surge
  }

  /// Reads the provider-specific component and datastore settings.
  func readSettings(_ spec: DataNode?, into part: inout ClusterFragment) {
    // The version may be a variable, so the kind shows the distribution and its defaults.
    part.stated.distribution = Self.distributions[kind].map { Located($0, place) }
    if let spec, let config = InstallerConfig.clusterAPI(kind: kind, listsArguments: listsArguments)
    {
      part.addFlagSections(of: config, in: spec.span)
    }

    switch kind {
    case "KubeadmControlPlane": readKubeadm(spec, into: &part)
    case "RKE2ControlPlane": readRKE2(spec, into: &part)
    case "KThreesControlPlane": readK3s(spec, into: &part)
    case "K0sControlPlane": readK0s(spec, into: &part)
    case "TalosControlPlane": readTalos(spec, into: &part)
    default:
      facts.addMissingFact(
        .datastore, "the datastore of this \(kind.isEmpty ? "control plane" : kind) is unknown",
        place)
    }
  }

  /// Records stacked etcd. RKE2, k3s, k0s and Talos, which call this, also disable anonymous auth.
  func setStacked(at span: Span, _ part: inout ClusterFragment) {
    part.flagSets.insert(
      FlagSet.derived(
        .apiServer, format: .clusterAPI, at: span, known: [("anonymous-auth", "false")]),
      at: 0)
    part.setStacked(at: span)
    part.etcdAnchor = span
  }

  private func readKubeadm(_ spec: DataNode?, into part: inout ClusterFragment) {
    let config = facts.mapping(spec?["kubeadmConfigSpec"], "kubeadmConfigSpec")
    let entry = config?.entry("clusterConfiguration")
    let settings = facts.mapping(entry?.value, "kubeadmConfigSpec.clusterConfiguration")
    let name = part.name
    let endpoint = part.endpoint
    let version = listsArguments ? KubeadmVersion.v1beta4 : .v1beta3
    let keys = KubeadmKeys(facts: facts, version: version, isReadByKubeadm: false)
    for kind in ["Cluster", "Init", "Join"] {
      let node = config?["\(kind.inLowercase)Configuration"]
      if let node { keys.check(node, "\(kind)Configuration") }
    }
    KubeadmClusterReader.read(
      settings, version: version, anchor: entry?.key.span ?? place, into: &part, facts: facts)
    // The Cluster's values take precedence (bootstrap/kubeadm `reconcileTopLevelObjectSettings`).
    part.name = name
    part.endpoint = endpoint ?? part.endpoint
  }

  private func readRKE2(_ spec: DataNode?, into part: inout ClusterFragment) {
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
      return facts.addMissingFact(
        .datastore,
        "an external datastore is configured in a Secret; its fault tolerance is unknown",
        secret.key.span)
    }
    setStacked(at: config?.entry("etcd")?.key.span ?? place, &part)
  }

  private func readTalos(_ spec: DataNode?, into part: inout ClusterFragment) {
    setStacked(at: place, &part)
    let config = spec?["controlPlaneConfig"]?["controlplane"]
    let operations = config?["configPatches"].map {
      TalosPatch(facts.file, text: MappedText($0.flowText.utf8, from: $0.span))
    }
    part.apply(
      [operations].compactMap(\.self)
        + facts.talosPatches(config?["strategicPatches"], "strategicPatches"))
  }

  private func readK3s(_ spec: DataNode?, into part: inout ClusterFragment) {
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
  /// Returns the object's name, or `control-plane` if the name is missing or a placeholder.
  func nameOrDefault(_ object: DataNode) -> String {
    object["metadata"]?.known("name")?.value ?? "control-plane"
  }
}

extension ControlPlaneReader {
  /// Reads `k0sConfigSpec.k0s`, which is a k0s ClusterConfig.
  func readK0s(_ spec: DataNode?, into part: inout ClusterFragment) {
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
    K0sConfig([settings]).addRawArguments(to: &part, facts)

    let storage = facts.mapping(settings?["storage"], "k0s.spec.storage")
    let type = facts.fact(storage?["type"], "k0s.spec.storage.type")
    // k0s defaults to etcd (pkg/apis/k0s/v1beta1/storage.go).
    if let type, type.value != "etcd" {
      part.stated.otherDatastore = type
      return facts.addMissingFact(
        .datastore, "the datastore is \(type.value); its fault tolerance is unknown", type.span)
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

  /// Reads the files that are written to the control-plane nodes. A kube-vip manifest adds a VIP
  /// holder on each node, so it adds none if the number of nodes is unknown.
  func readFiles(_ spec: DataNode?, into part: inout ClusterFragment) {
    let places =
      [spec] + ["kubeadmConfigSpec", "k0sConfigSpec", "kthreesConfigSpec"].map { spec?[$0] }
    for item in places.flatMap({ $0?["files"]?.children ?? [] }) {
      guard let path = item.located("path")?.value, let content = item["content"] else { continue }
      lazy var parsed = YAMLParser.parse(content.mappedText, in: facts.file)
      if part.flagSets.contains(where: { $0.flags.contains { $0.text == path } }) {
        for document in parsed.documents { ConfigurationVersions.mark(document.root, facts) }
      }

      let isKubeVIP = content.text.hasSubstring("kube-vip")
      let isStaticPod = path.hasPrefix("/etc/kubernetes/manifests/") && item["encoding"] == nil
      guard isKubeVIP || isStaticPod else { continue }

      // A syntax error is not a problem, because the manifest may be a template that the node renders.
      if isStaticPod || PathName.isYAML(path), let stop = parsed.stop {
        part.missingFacts.append(
          MissingFact(unparsedManifest: path, isKubeVIP: isKubeVIP, at: stop, in: facts.file))
        continue
      }

      let own = FactReader(facts.input, isRunnable: true)
      var disabledVIPs: [DisabledVIP] = []
      let parts = parsed.documents.flatMap {
        KubeVIPReader.read($0.root, own, installedAt: path, disabledVIPs: &disabledVIPs) ?? []
      }
      // A manifest with an address that the control plane itself installs is meant for the API.
      facts.add(own.problems + disabledVIPs.map(\.problem))
      for var found in parts {
        if !own.problems.isEmpty { found.discardKubeVIPFaults() }
        addVIP(found, to: &part)
      }
    }
  }

  private func addVIP(_ found: ClusterFragment, to part: inout ClusterFragment) {
    part.stated.marks += found.stated.marks
    part.missingFacts += found.missingFacts
    guard let fact = found.balancers.first else { return }
    for node in part.nodes {
      var balancer = fact
      balancer.name = "kube-vip-\(node.name)"
      balancer.node = Located(node.name, node.span)
      part.balancers.append(balancer)
    }
  }
}

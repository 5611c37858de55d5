internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads the cluster-wide settings in a ClusterConfiguration or its predecessor,
/// MasterConfiguration. Neither specifies the number of nodes.
struct KubeadmClusterReader {
  /// The document, or `nil` if a tool runs kubeadm with all of its defaults.
  let document: DataNode?
  let version: KubeadmVersion
  /// The span of the document's `kind`, which is the location reported for defaulted settings.
  let anchor: Span
  let facts: FactReader
  var part: ClusterFragment

  static func read(
    _ document: DataNode?, version: KubeadmVersion, anchor: Span, into part: inout ClusterFragment,
    facts: FactReader
  ) {
    var reader = KubeadmClusterReader(
      document: document, version: version, anchor: anchor, facts: facts,
      part: ClusterFragment(format: part.format, anchor: anchor, isWhole: part.isWhole))
    // Swap the fragment in and out to avoid copying it.
    swap(&reader.part, &part)
    reader.readFields()
    reader.readComponents()
    reader.readEtcd()
    swap(&reader.part, &part)
  }

  private mutating func readFields() {
    part.name = facts.label(document?["clusterName"], "clusterName")
    readVersion()
    let api = facts.mapping(document?["api"], "api")
    part.endpoint =
      facts.fact(document?["controlPlaneEndpoint"], "controlPlaneEndpoint")
      ?? facts.fact(api?["controlPlaneEndpoint"], "api.controlPlaneEndpoint") ?? part.endpoint
  }

  /// Reads `kubernetesVersion`. A label such as `stable-1` can only be resolved by kubeadm.
  private mutating func readVersion() {
    guard let text = facts.fact(document?["kubernetesVersion"], "kubernetesVersion") else { return }
    let bytes = text.value.utf8
    let first = bytes.first == UInt8(ascii: "v") ? bytes.dropFirst().first : bytes.first
    if let first, first.isDigit, bytes.contains(UInt8(ascii: ".")) {
      part.kubernetesVersion = text
    } else if let version = KubernetesVersion.parse(text.value) {
      // `stable-1.33` means the latest patch release of 1.33.
      part.kubernetesVersion = text.map { _ in "v\(version.major).\(version.minor)" }
    } else {
      facts.addMissingFact(
        .kubernetesVersion, "kubeadm resolves the version `\(text.value.prefix(60))` at run time",
        text.span)
    }
  }

  private mutating func readComponents() {
    part.stated.hasKubeadmSettings = true
    for (key, component) in Component.sectionKeys {
      let settings = facts.mapping(document?[key], key)
      part.addUnresolvedFlags(of: component, in: document?[key])
      for volume in settings?["extraVolumes"]?.children ?? [] {
        guard let mount = volume.known("mountPath") else { continue }
        part.stated.ownSetup.hostPaths[mount.value] = volume.known("hostPath")?.value
      }
      if let entry = settings?.entry("extraArgs") {
        addFlags(entry, "\(key).extraArgs", component)
      } else if version < .v1beta1, let entry = document?.entry("\(key)ExtraArgs") {
        // Later API versions dropped these keys, and kubeadm ignores them with a warning.
        addFlags(entry, "\(key)ExtraArgs", component)
      }
    }
  }

  private mutating func addFlags(
    _ entry: (key: DataNode, value: DataNode), _ name: String, _ component: Component
  ) {
    KubeadmArguments(facts: facts, name: name, listsArguments: version.listsArguments)
      .add(entry, of: component, to: &part, format: .kubeadm)
  }

  private mutating func readEtcd() {
    let etcd = document?.entry("etcd")
    let settings = facts.mapping(etcd?.value, "etcd")
    part.etcdAnchor = etcd?.key.span ?? anchor
    let local = entry("local", of: settings)
    // v1alpha1 has `endpoints` directly below `etcd`.
    let external =
      entry("external", of: settings) ?? entry("endpoints", of: settings).flatMap { _ in etcd }
    let place = local?.key.span ?? etcd?.key.span ?? anchor
    if let directory = local?.value.known("dataDir") {
      part.stated.ownSetup.dataDirectory = directory.value
    }
    if let local, let external {
      part.stated.localAndExternal = (local.key.span, external.key.span)
    } else if let external {
      part.topology = Located(.external, external.key.span)
    } else {
      // kubeadm defaults to stacked etcd
      // (cmd/kubeadm/app/apis/kubeadm, SetDefaults_Etcd).
      part.setStacked(at: place)
    }
    if let external {
      readExternalEtcd(external.value)
    } else {
      part.flagSets.insert(KubeadmDefaults.apiServer(at: place), at: 0)
      part.flagSets.append(KubeadmDefaults.etcd(at: place))
    }
    if let local { readLocalEtcd(local.value) }
    if let tag = facts.label(local?.value["imageTag"], "etcd.local.imageTag"),
      KubernetesVersion.parse(tag.value) != nil
    {
      part.flagSets = part.flagSets.map { $0.component == .etcd ? $0.of(version: tag) : $0 }
    }
  }

  /// Returns the entry for `key` unless it is missing or null.
  private func entry(_ key: String, of node: DataNode?) -> (key: DataNode, value: DataNode)? {
    guard let entry = node?.entry(key), !entry.value.isNull else { return nil }
    return (entry.key, entry.value)
  }

  private mutating func readLocalEtcd(_ node: DataNode) {
    guard let local = facts.mapping(node, "etcd.local") else { return }
    if let entry = local.entry("extraArgs") {
      addFlags(entry, "etcd.local.extraArgs", .etcd)
      // kubeadm passes flag names through unchanged, and etcd rejects underscores.
      for flag in part.flagSets.last?.flags ?? [] {
        let text = facts.file.text(flag.nameSpan)
        guard text.hasSubstring("_"), !Placeholder.isUnknown(text) else { continue }
        facts.mark(Located(text, flag.nameSpan), .refusedArgument(.etcd, .underscores))
      }
      addDefaultEtcdServers(entry.key.span)
    }
    // `extraEnvs` exists since v1beta4, and flags take precedence over it
    // (cmd/kubeadm/app/phases/etcd/local.go, MergeKubeadmEnvVars).
    guard version >= .v1beta4, let entry = local.entry("extraEnvs"),
      facts.items(entry.value, "etcd.local.extraEnvs") != nil
    else { return }
    let command = part.flagSets.last { $0.component == .etcd && $0.style == .nameValueList }
    if let set = EtcdEnvironment.flagSet(
      ofList: entry, besides: command, format: .kubeadm, facts: facts)
    {
      let first = part.flagSets.firstIndex { $0.component == .etcd } ?? part.flagSets.count
      part.flagSets.insert(set, at: first)
    }
  }

  /// Derives the default `--etcd-servers` from etcd's `advertise-client-urls`, as kubeadm does
  /// (cmd/kubeadm/app/phases/controlplane/manifests.go, getAPIServerCommand). Before v1alpha3,
  /// control-plane nodes could not join, so each had its own configuration and URLs.
  private mutating func addDefaultEtcdServers(_ place: Span) {
    guard version >= .v1alpha3, let set = part.flagSets.last, set.component == .etcd,
      var servers = set.flag("advertise-client-urls")
    else { return }
    servers.name = "etcd-servers"
    part.flagSets.insert(
      FlagSet(
        component: .apiServer, flags: [servers], style: .derived, anchor: place, format: .kubeadm),
      at: 0)
  }

  private mutating func readExternalEtcd(_ node: DataNode) {
    guard let external = facts.mapping(node, "etcd.external") else { return }
    let isKnown = readEndpoints(external)
    let files = [
      ("caFile", "etcd-cafile"), ("certFile", "etcd-certfile"), ("keyFile", "etcd-keyfile"),
    ]
    let flags = files.compactMap { key, flag -> Flag? in
      guard let entry = external.entry(key),
        let text = facts.scalar(entry.value, "etcd.external.\(key)")
      else { return nil }
      return Flag(
        name: flag, value: facts.flagValue(text), nameSpan: entry.key.span, valueSpan: text.span,
        entrySpan: entry.key.span.union(entry.value.span))
    }
    part.flagSets.insert(
      FlagSet(
        component: .apiServer, flags: flags,
        absence: isKnown
          ? .isDefault : .isUnknown("the etcd endpoints contain unresolved placeholders"),
        style: .namedFields(Dictionary(files.map { ($1, $0) }) { first, _ in first }),
        anchor: external.span, format: .kubeadm), at: 0)
  }

  /// Records the external etcd endpoints if all of them are known, and returns whether they are.
  private mutating func readEndpoints(_ external: DataNode) -> Bool {
    let name = "etcd.external.endpoints"
    let items = external["endpoints"]?.children ?? []
    for (index, item) in items.enumerated() where item.isNull {
      facts.report("\(name)[\(index)] is empty", item.span)
    }
    guard let known = facts.knownTexts(external["endpoints"], name) else { return false }
    part.endpointList = known
    return true
  }

  /// Applies a ClusterConfiguration patch. Its arguments override existing ones, and its external
  /// etcd replaces the local one. Pass `usesGoFieldNames` to skip key validation if the keys are Go field
  /// names, which include fields that kubeadm does not have.
  static func applyPatch(
    _ document: DataNode, over part: inout ClusterFragment, facts: FactReader,
    usesGoFieldNames: Bool = false
  ) {
    let place = document["kind"]?.valueSpan ?? document.span
    let version =
      document["apiVersion"].flatMap { KubeadmVersion(of: $0.text) }
      ?? (hasListArguments(document) ? .v1beta4 : .v1beta3)
    if !usesGoFieldNames {
      KubeadmKeys(facts: facts, version: version).check(document, "ClusterConfiguration")
    }
    var patch = ClusterFragment(format: part.format, anchor: place, isWhole: true)
    read(document, version: version, anchor: place, into: &patch, facts: facts)
    part.kubernetesVersion = patch.kubernetesVersion ?? part.kubernetesVersion
    if patch.topology?.value == .external {
      part.topology = patch.topology
      part.etcdAnchor = patch.etcdAnchor
      part.endpointList = patch.endpointList
      part.endpointPolicy = nil
      part.memberList = .partial
      part.flagSets.removeAll { $0.style == .derived }
      part.flagSets += patch.flagSets
    } else {
      part.flagSets += patch.flagSets.filter {
        $0.style != .derived || $0.flag("etcd-servers") != nil
      }
    }
  }

  static func hasListArguments(_ document: DataNode) -> Bool {
    ["apiServer", "controllerManager", "scheduler"].contains {
      document[$0]?["extraArgs"]?.kind == .sequence
    }
  }
}

/// The flags that kubeadm sets when etcd is local. A flag that is absent from `extraArgs` has this
/// value rather than the component's default. Per-node values are unknown.
enum KubeadmDefaults {
  private static let apiServerValues = Flag.values(
    known: [
      ("etcd-cafile", "\(pkiDirectory)/etcd/ca.crt"),
      ("etcd-certfile", "\(pkiDirectory)/apiserver-etcd-client.crt"),
      ("etcd-keyfile", "\(pkiDirectory)/apiserver-etcd-client.key"),
    ], perMachine: ["advertise-address"], of: "kubeadm")

  private static let etcdValues = Flag.values(
    known: [
      ("client-cert-auth", "true"), ("peer-client-cert-auth", "true"),
      ("cert-file", "\(pkiDirectory)/etcd/server.crt"),
      ("key-file", "\(pkiDirectory)/etcd/server.key"),
      ("trusted-ca-file", "\(pkiDirectory)/etcd/ca.crt"),
      ("peer-cert-file", "\(pkiDirectory)/etcd/peer.crt"),
      ("peer-key-file", "\(pkiDirectory)/etcd/peer.key"),
      ("peer-trusted-ca-file", "\(pkiDirectory)/etcd/ca.crt"),
    ],
    perMachine: [
      "name", "initial-cluster", "initial-cluster-state", "listen-client-urls",
      "advertise-client-urls", "listen-peer-urls", "initial-advertise-peer-urls",
    ], of: "kubeadm")

  /// cmd/kubeadm/app/phases/controlplane/manifests.go, getAPIServerCommand.
  static func apiServer(at span: Span) -> FlagSet {
    flagSet(.apiServer, apiServerValues, at: span)
  }

  /// cmd/kubeadm/app/phases/etcd/local.go, getEtcdCommand.
  static func etcd(at span: Span) -> FlagSet {
    flagSet(.etcd, etcdValues, at: span)
  }

  private static func flagSet(
    _ component: Component, _ values: [(String, Flag.Value)], at span: Span
  ) -> FlagSet {
    FlagSet(
      component: component, flags: values.map { Flag($0, $1, at: span) }, style: .derived,
      anchor: span, format: .kubeadm, isBuiltIn: true)
  }

  private static let pkiDirectory = "/etc/kubernetes/pki"
}

internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Validates keys against kubeadm's v1beta1 to v1beta4 APIs. kubeadm ignores unknown keys with a
/// warning (cmd/kubeadm/app/util/config/strict).
struct KubeadmKeys {
  /// A valid key with everything that the tables say about it, so that a document needs no lookups.
  private final class Key: Sendable {
    let name: String
    /// The path of the key's value.
    let path: String
    /// The valid keys of the value, if they are known.
    let children: [Key]?
    let move: (since: KubeadmVersion, newPath: String)?
    let introducedIn: KubeadmVersion?
    let isRemovedInV1beta3: Bool
    let valueRules: KubeadmValues

    init(_ name: String, in parent: String) {
      self.name = name
      path = "\(parent).\(name)"
      children = keys(at: path)
      move = movedKeys[name]
      introducedIn = introducingVersions[name]
      isRemovedInV1beta3 = removedKeys.contains(name)
      valueRules = KubeadmValues(key: name)
    }
  }

  private static func keys(at path: String) -> [Key]? {
    knownKeys[path]?.words(separatedBy: " ").map { Key($0, in: path) }
  }

  /// The keys of each kind of document.
  private static let documentKeys = Dictionary(
    uniqueKeysWithValues: knownKeys.keys.filter { !$0.hasSubstring(".") }.map { ($0, keys(at: $0)) }
  )

  private static let knownKeys: [String: String] = [
    "ClusterConfiguration": """
    apiVersion kind etcd networking kubernetesVersion controlPlaneEndpoint apiServer \
    controllerManager scheduler dns proxy certificatesDir imageRepository useHyperKubeImage \
    featureGates clusterName encryptionAlgorithm certificateValidityPeriod \
    caCertificateValidityPeriod certificateValidityPeriodDays caCertificateValidityPeriodDays
    """,
    "ClusterConfiguration.dns": "imageRepository imageTag type disabled",
    "ClusterConfiguration.networking": "serviceSubnet podSubnet dnsDomain",
    "ClusterConfiguration.apiServer":
      "extraArgs extraVolumes extraEnvs certSANs timeoutForControlPlane",
    "ClusterConfiguration.apiServer.extraVolumes": volume,
    "ClusterConfiguration.controllerManager": "extraArgs extraVolumes extraEnvs",
    "ClusterConfiguration.controllerManager.extraVolumes": volume,
    "ClusterConfiguration.scheduler": "extraArgs extraVolumes extraEnvs",
    "ClusterConfiguration.scheduler.extraVolumes": volume,
    "ClusterConfiguration.etcd": "local external",
    "ClusterConfiguration.etcd.local":
      "imageRepository imageTag dataDir extraArgs extraEnvs serverCertSANs peerCertSANs",
    "ClusterConfiguration.etcd.external": "endpoints httpEndpoints caFile certFile keyFile",
    "InitConfiguration": """
    apiVersion kind bootstrapTokens nodeRegistration localAPIEndpoint certificateKey skipPhases \
    patches timeouts dryRun
    """,
    "InitConfiguration.localAPIEndpoint": "advertiseAddress bindPort",
    "InitConfiguration.bootstrapTokens": "token description ttl expires usages groups",
    "InitConfiguration.timeouts": timeouts,
    "InitConfiguration.nodeRegistration": nodeRegistration,
    "JoinConfiguration": """
    apiVersion kind nodeRegistration caCertPath discovery controlPlane skipPhases patches \
    timeouts dryRun
    """,
    "JoinConfiguration.nodeRegistration": nodeRegistration,
    "JoinConfiguration.timeouts": timeouts,
    "JoinConfiguration.discovery": "bootstrapToken file tlsBootstrapToken timeout",
    "JoinConfiguration.discovery.bootstrapToken":
      "token apiServerEndpoint caCertHashes unsafeSkipCAVerification",
    "JoinConfiguration.controlPlane": "localAPIEndpoint certificateKey",
    "JoinConfiguration.controlPlane.localAPIEndpoint": "advertiseAddress bindPort",
  ]

  private static let nodeRegistration = """
    name criSocket taints kubeletExtraArgs ignorePreflightErrors imagePullPolicy imagePullSerial
    """

  private static let timeouts = """
    controlPlaneComponentHealthCheck kubeletHealthCheck kubernetesAPICall etcdAPICall tlsBootstrap \
    discovery upgradeManifests
    """

  private static let volume = "name hostPath mountPath readOnly pathType"

  /// The keys of list items, keyed by the name of the list, wherever it appears. The first key
  /// identifies the item.
  private static let listItemKeys = [
    "extraArgs": "name value", "kubeletExtraArgs": "name value",
    "extraEnvs": "name value valueFrom",
    "taints": "key value effect timeAdded",
  ].mapValues { $0.words(separatedBy: " ").map { Key($0, in: "") } }

  /// The keys that moved, with the version that moved them and their new path.
  private static let movedKeys: [String: (since: KubeadmVersion, newPath: String)] = [
    "timeoutForControlPlane": (
      .v1beta4, "InitConfiguration.timeouts.controlPlaneComponentHealthCheck"
    ),
    "timeout": (.v1beta4, "JoinConfiguration.timeouts.discovery"),
    "apiServerCertSANs": (.v1beta1, "ClusterConfiguration.apiServer.certSANs"),
    "apiServerExtraArgs": (.v1beta1, "ClusterConfiguration.apiServer.extraArgs"),
    "apiServerExtraVolumes": (.v1beta1, "ClusterConfiguration.apiServer.extraVolumes"),
    "controllerManagerExtraArgs": (.v1beta1, "ClusterConfiguration.controllerManager.extraArgs"),
    "controllerManagerExtraVolumes": (
      .v1beta1, "ClusterConfiguration.controllerManager.extraVolumes"
    ),
    "schedulerExtraArgs": (.v1beta1, "ClusterConfiguration.scheduler.extraArgs"),
    "schedulerExtraVolumes": (.v1beta1, "ClusterConfiguration.scheduler.extraVolumes"),
    "apiEndpoint": (.v1beta1, "InitConfiguration.localAPIEndpoint"),
    "nodeName": (.v1beta1, "InitConfiguration.nodeRegistration.name"),
  ]

  /// The version that introduced each newer key.
  private static let introducingVersions: [String: KubeadmVersion] = [
    "certificateValidityPeriod": .v1beta4, "caCertificateValidityPeriod": .v1beta4,
    "encryptionAlgorithm": .v1beta4, "extraEnvs": .v1beta4, "proxy": .v1beta4,
    "disabled": .v1beta4, "timeouts": .v1beta4, "dryRun": .v1beta4, "imagePullSerial": .v1beta4,
    "skipPhases": .v1beta3, "patches": .v1beta3, "imagePullPolicy": .v1beta3,
  ]

  /// Keys that v1beta3 no longer has.
  private static let removedKeys: Set<String> = ["useHyperKubeImage", "type"]

  /// Collects the marks: the suspect keys and values that rules later report.
  let facts: FactReader
  let version: KubeadmVersion
  /// Whether kubeadm reads the keys directly. Cluster API has its own variants of these types.
  var isReadByKubeadm = true

  /// Recursively marks the keys that kubeadm ignores. For Cluster API, marks only those whose
  /// intended key is known.
  func check(_ node: DataNode, _ path: String) {
    check(node, path, keys: Self.documentKeys[path] ?? Self.keys(at: path), isListItem: false)
  }

  /// Checks a mapping, or each mapping in a list. `keys` are the valid keys at `path`, if known.
  private func check(_ node: DataNode, _ path: String, keys: [Key]?, isListItem: Bool) {
    if node.kind == .sequence {
      for item in node.items { check(item, path, keys: keys, isListItem: true) }
    }
    guard node.kind == .mapping else { return }

    // Items of lists such as `extraArgs` have the same keys everywhere. Other items use `keys`.
    if isListItem, let fixedKeys = Self.fixedItemKeys(ofListAt: path) {
      checkListItem(node, keys: fixedKeys)
    } else if let keys {
      checkSection(node, at: path, keys: keys)
    }
  }

  private static func fixedItemKeys(ofListAt path: String) -> [Key]? {
    path.fields(at: ".").last.flatMap { listItemKeys[String($0)] }
  }

  /// Checks the keys and values of a mapping such as `ClusterConfiguration.etcd`.
  private func checkSection(_ node: DataNode, at path: String, keys: [Key]) {
    if isReadByKubeadm, path == "JoinConfiguration.discovery" { checkDiscovery(node) }
    if isReadByKubeadm, path == "ClusterConfiguration" { checkPodNetwork(node) }

    for entry in node.entries where entry.key.kind == .scalar {
      switch lookUp(entry.key, among: keys) {
      case .moved(let newPath): markMoved(entry.key, to: newPath)
      case .unknown: markUnknown(entry.key, in: node, validKeys: keys)
      case .known(let key):
        checkVersion(of: key, at: entry.key.valueSpan)
        checkValue(entry, key)
        guard entry.value.kind != .scalar else { continue }
        check(entry.value, key.path, keys: key.children, isListItem: false)
      }
    }
  }

  /// Checks the keys of an item of a list such as `extraArgs`: `{name: v, value: "2"}`.
  private func checkListItem(_ item: DataNode, keys: [Key]) {
    for entry in item.entries where entry.key.kind == .scalar {
      switch lookUp(entry.key, among: keys) {
      case .moved(let newPath): markMoved(entry.key, to: newPath)
      case .unknown:
        // An item without its identifying key (`name`, or `key` in a taint), such as `{v: "2"}`, has
        // the wrong shape rather than a misspelled key.
        let identifyingKey = keys[0].name
        if item[identifyingKey] != nil { markUnknown(entry.key, in: item, validKeys: keys) }
      case .known(let key): checkVersion(of: key, at: entry.key.valueSpan)
      }
    }
  }

  private enum KeyStatus {
    case known(Key)
    /// This API version has the key at another path.
    case moved(to: String)
    case unknown
  }

  private func lookUp(_ name: DataNode, among keys: [Key]) -> KeyStatus {
    let key = keys.first { name.textEquals($0.name) }
    // A valid key caches its entry of `movedKeys`, which saves the lookup.
    let move = if let key { key.move } else { Self.movedKeys[name.text] }

    if let move, version >= move.since { return .moved(to: move.newPath) }
    return key.map(KeyStatus.known) ?? .unknown
  }

  /// Marks a key that this API version does not have yet, or no longer has.
  private func checkVersion(of key: Key, at span: Span) {
    if isReadByKubeadm, let since = key.introducedIn, version < since {
      facts.mark(Located(key.name, span), .keyOfOtherVersion(since: since.rawValue))
    } else if key.isRemovedInV1beta3, version >= .v1beta3 {
      facts.mark(Located(key.name, span), .keyOfOtherVersion(since: nil))
    }
  }

  private func markMoved(_ key: DataNode, to newPath: String) {
    facts.mark(Located(key.text, key.valueSpan), .ignoredKey(meant: [newPath]))
  }

  /// Marks an unknown key, with the keys that may have been intended.
  private func markUnknown(_ key: DataNode, in mapping: DataNode, validKeys: [Key]) {
    let name = key.text
    // Cluster API's v1beta2 has each duration as a number of seconds.
    if !isReadByKubeadm, validKeys.contains(where: { $0.name + "Seconds" == name }) { return }

    let intendedKeys = suggestions(of: name, among: validKeys.map(\.name))
    // Some keys are reported only if there is a suggestion: Cluster API's, which may be valid there,
    // the harmless `metadata`, and those with template syntax or other unusual characters.
    let isClearlyWrong =
      isReadByKubeadm && name != "metadata" && name.utf8.allSatisfy(\.isNamePart)
    guard isClearlyWrong || !intendedKeys.isEmpty else { return }

    let hasIntendedKey = intendedKeys.contains { mapping[$0] != nil }
    facts.mark(
      Located(name, key.valueSpan), .ignoredKey(meant: intendedKeys, isThere: hasIntendedKey))
  }

  /// Requires a single discovery method, and a CA hash or opt-out for a token (ValidateDiscovery).
  private func checkDiscovery(_ node: DataNode) {
    guard let token = node.entry("bootstrapToken"), !token.value.isNull else { return }
    let tokenKey = Located(token.key.text, token.key.valueSpan)

    let alsoHasFile = node["file"]?.isNull == false
    let hasCAHashOrOptOut =
      token.value["caCertHashes"] != nil || token.value["unsafeSkipCAVerification"] != nil
    if alsoHasFile {
      facts.mark(tokenKey, .refusedValue(.form(.oneDiscovery)))
    } else if token.value["token"] != nil, !hasCAHashOrOptOut {
      facts.mark(tokenKey, .refusedValue(.form(.trust)))
    }
  }

  /// Checks that the pod subnet can be split into per-node /24 or /64 ranges, unless controller
  /// manager flags change the allocation (ValidatePodSubnetNodeMask).
  private func checkPodNetwork(_ node: DataNode) {
    guard let subnet = node["networking"]?["podSubnet"], subnet.kind == .scalar else { return }
    let hasInvalidSize = subnet.text.fields(at: ",").contains { network in
      guard let hostBits = IPNetwork(String(network))?.hostBits else { return false }
      // The subnet must hold one node's range, and may be at most 16 bits larger.
      let isIPv6 = network.hasSubstring(":")
      let nodeBits = isIPv6 ? 64 : 8
      return hostBits < nodeBits || hostBits > nodeBits + 16
    }
    guard hasInvalidSize else { return }

    // `extraArgs` is a map before v1beta4, and a list of names and values since.
    let arguments = node["controllerManager"]?["extraArgs"]
    let names =
      (arguments?.entries.map(\.key.text) ?? [])
      + (arguments?.children.compactMap { $0["name"]?.text } ?? [])
    if !names.contains(where: { $0.hasPrefix("node-cidr-mask") || $0 == "allocate-node-cidrs" }) {
      facts.mark(Located(subnet.text, subnet.valueSpan), .refusedValue(.form(.podNetwork)))
    }
  }

  /// Marks the values of a valid key that kubeadm rejects.
  private func checkValue(_ entry: (key: DataNode, value: DataNode), _ key: Key) {
    if key.name == "kubeletExtraArgs" {
      checkShape(ofArguments: entry.value, at: Located(key.name, entry.key.valueSpan))
      facts.markKubelet(flags: entry.value)
    }

    var faults = key.valueRules.faults(in: entry.value)
    if key.name == "endpoints" { faults += KubeadmValues.faults(inEndpoints: entry.value) }
    mark(faults, at: entry.key)

    if key.name == "featureGates", entry.value.kind == .mapping { markFeatureGates(entry.value) }
  }

  /// Requires a map before v1beta4, and a list of `{name, value}` items since.
  private func checkShape(ofArguments arguments: DataNode, at key: Located<String>) {
    guard arguments.kind == .mapping || arguments.kind == .sequence else { return }

    let requiresList = version >= .v1beta4
    let isList = arguments.kind == .sequence
    if isList == requiresList, arguments.items.allSatisfy({ $0["name"] != nil }) { return }
    facts.mark(key, .refusedValue(.form(requiresList ? .argumentList : .argumentMap)))
  }

  /// Marks every gate, so that a rule can check whether the Kubernetes release supports the gate.
  private func markFeatureGates(_ gates: DataNode) {
    for (name, value) in gates.entries {
      facts.mark(Located(name.text, name.valueSpan), .kubeadmGate)
      // kubeadm requires a Boolean, and rejects a string such as `"true"`.
      if value.isString, !Placeholder.isUnknown(value.text) {
        facts.mark(Located(value.text, value.valueSpan), .refusedValue(.form(.truth)))
      }
    }
  }

  /// Marks each fault at its value, or at the key if there is no single value to quote.
  private func mark(_ faults: [(DataNode, RefusedValue)], at key: DataNode) {
    for (value, fault) in faults {
      let canQuoteValue = value.kind == .scalar && fault != .noEndpoints
      let node = canQuoteValue ? value : key
      facts.mark(Located(node.text, node.valueSpan), .refusedValue(fault))
    }
  }

  /// Returns the similarly spelled valid key or, failing that, the paths at which `key` is valid.
  private func suggestions(of key: String, among keys: [String]) -> [String] {
    if let near = Spelling.nearest(to: key, among: keys) { return [near] }

    // A volume's keys, such as `name`, are too generic to suggest `extraVolumes`.
    let sections = Self.knownKeys.filter { path, keys in
      keys.words(separatedBy: " ").contains(key) && !path.hasSuffix("Volumes")
    }
    return sections.keys.sorted().map { "\($0).\(key)" }
  }
}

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
    let move: (since: KubeadmVersion, place: String)?
    let since: KubeadmVersion?
    let isRemoved: Bool
    let values: KubeadmValues

    init(_ name: String, in parent: String) {
      self.name = name
      path = "\(parent).\(name)"
      children = keys(at: path)
      move = movedKeys[name]
      since = introducingVersions[name]
      isRemoved = removedKeys.contains(name)
      values = KubeadmValues(key: name)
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

  /// The keys of list items, keyed by the name of the list, wherever it appears.
  private static let listItemKeys = [
    "extraArgs": "name value", "kubeletExtraArgs": "name value",
    "extraEnvs": "name value valueFrom",
    "taints": "key value effect timeAdded",
  ].mapValues { $0.words(separatedBy: " ").map { Key($0, in: "") } }

  /// The keys that moved, with the version that moved them and their new path.
  private static let movedKeys: [String: (since: KubeadmVersion, place: String)] = [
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

  let facts: FactReader
  let version: KubeadmVersion
  /// Whether kubeadm reads the keys directly. Cluster API has its own variants of these types.
  var isReadByKubeadm = true

  /// Recursively marks the keys that kubeadm ignores. For Cluster API, marks only those whose
  /// intended key is known.
  func check(_ node: DataNode, _ path: String) {
    check(node, path, keys: Self.documentKeys[path] ?? Self.keys(at: path), isItem: false)
  }

  /// Checks a mapping, or each mapping in a list. `keys` are the valid keys at `path`, if known.
  private func check(_ node: DataNode, _ path: String, keys: [Key]?, isItem: Bool) {
    for item in node.items { check(item, path, keys: keys, isItem: true) }
    guard node.kind == .mapping else { return }

    if isItem, let itemKeys = Self.itemKeys(ofListAt: path) {
      checkListItem(node, keys: itemKeys)
    } else if let keys {
      checkSection(node, at: path, keys: keys)
    }
  }

  private static func itemKeys(ofListAt path: String) -> [Key]? {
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
        check(entry.value, key.path, keys: key.children, isItem: false)
      }
    }
  }

  /// Checks the keys of an item of a list such as `extraArgs`: `{name: v, value: "2"}`.
  private func checkListItem(_ item: DataNode, keys: [Key]) {
    for entry in item.entries where entry.key.kind == .scalar {
      switch lookUp(entry.key, among: keys) {
      case .moved(let newPath): markMoved(entry.key, to: newPath)
      case .unknown:
        // An item without its `name` or `key`, such as `{v: "2"}`, is malformed as a whole.
        let hasIdentifyingKey = item[keys[0].name] != nil
        if hasIdentifyingKey { markUnknown(entry.key, in: item, validKeys: keys) }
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
    let move = if let key { key.move } else { Self.movedKeys[name.text] }

    if let move, version >= move.since { return .moved(to: move.place) }
    return key.map(KeyStatus.known) ?? .unknown
  }

  /// Marks a key that this API version does not have yet, or no longer has.
  private func checkVersion(of key: Key, at span: Span) {
    if isReadByKubeadm, let since = key.since, version < since {
      facts.mark(Located(key.name, span), .keyOfOtherVersion(since: since.rawValue))
    } else if key.isRemoved, version >= .v1beta3 {
      facts.mark(Located(key.name, span), .keyOfOtherVersion(since: nil))
    }
  }

  private func markMoved(_ key: DataNode, to newPath: String) {
    facts.mark(Located(key.text, key.valueSpan), .ignoredKey(meant: [newPath]))
  }

  /// Marks an unknown key, with the keys that may have been intended.
  private func markUnknown(_ key: DataNode, in mapping: DataNode, validKeys: [Key]) {
    let name = key.text
    let intendedKeys = suggestions(of: name, among: validKeys.map(\.name))
    // `metadata` is harmless, and templates and unusual characters are reported elsewhere.
    let isAlwaysReported =
      isReadByKubeadm && name != "metadata" && name.utf8.allSatisfy(\.isNamePart)
    guard isAlwaysReported || !intendedKeys.isEmpty else { return }

    let hasIntendedKey = intendedKeys.contains { mapping[$0] != nil }
    facts.mark(
      Located(name, key.valueSpan), .ignoredKey(meant: intendedKeys, isThere: hasIntendedKey))
  }

  /// Requires a single discovery method, and a CA hash or opt-out for a token (ValidateDiscovery).
  private func checkDiscovery(_ node: DataNode) {
    guard let token = node.entry("bootstrapToken"), !token.value.isNull else { return }
    let place = Located(token.key.text, token.key.valueSpan)
    if node["file"].map({ !$0.isNull }) == true {
      facts.mark(place, .refusedValue(.form(.oneDiscovery)))
    } else if token.value["token"] != nil, token.value["caCertHashes"] == nil,
      token.value["unsafeSkipCAVerification"] == nil
    {
      facts.mark(place, .refusedValue(.form(.trust)))
    }
  }

  /// Checks that the pod subnet can be split into per-node /24 or /64 ranges, unless controller
  /// manager flags change the allocation (ValidatePodSubnetNodeMask).
  private func checkPodNetwork(_ node: DataNode) {
    guard let subnet = node["networking"]?["podSubnet"], subnet.kind == .scalar else { return }
    let isWrong = subnet.text.fields(at: ",").contains { network in
      (IPNetwork(String(network))?.hostBits).map { bits in
        !(network.hasSubstring(":") ? 64...80 : 8...24).contains(bits)
      } ?? false
    }
    guard isWrong else { return }
    let arguments = node["controllerManager"]?["extraArgs"]
    let names =
      (arguments?.entries.map(\.key.text) ?? [])
      + (arguments?.children.compactMap { $0["name"]?.text } ?? [])
    if !names.contains(where: { $0.hasPrefix("node-cidr-mask") || $0 == "allocate-node-cidrs" }) {
      facts.mark(Located(subnet.text, subnet.valueSpan), .refusedValue(.form(.podNetwork)))
    }
  }

  private func checkValue(_ entry: (key: DataNode, value: DataNode), _ known: Key) {
    let key = known.name
    if key == "kubeletExtraArgs", [.mapping, .sequence].contains(entry.value.kind),
      (entry.value.kind == .sequence) != (version >= .v1beta4)
        || entry.value.items.contains(where: { $0["name"] == nil })
    {
      let form: RefusedValue.Form = version >= .v1beta4 ? .argumentList : .argumentMap
      facts.mark(Located(key, entry.key.valueSpan), .refusedValue(.form(form)))
    }
    if key == "kubeletExtraArgs" { facts.markKubelet(flags: entry.value) }
    var faults = known.values.faults(in: entry.value)
    if key == "endpoints" { faults += KubeadmValues.faults(inEndpoints: entry.value) }
    mark(faults, at: entry.key)
    if key == "featureGates" {
      for gate in entry.value.entries where entry.value.kind == .mapping {
        facts.mark(Located(gate.key.text, gate.key.valueSpan), .kubeadmGate)
        if gate.value.isString, !Placeholder.isUnknown(gate.value.text) {
          facts.mark(Located(gate.value.text, gate.value.valueSpan), .refusedValue(.form(.truth)))
        }
      }
    }
  }

  private func mark(_ faults: [(DataNode, RefusedValue)], at key: DataNode) {
    for (node, fault) in faults {
      let place = fault == .noEndpoints || node.kind != .scalar ? key : node
      facts.mark(Located(place.text, place.valueSpan), .refusedValue(fault))
    }
  }

  /// Returns the similarly spelled valid key or, failing that, the paths at which `key` is valid.
  private func suggestions(of key: String, among keys: [String]) -> [String] {
    if let near = Spelling.nearest(to: key, among: keys) { return [near] }
    let places = Self.knownKeys.filter { path, keys in
      keys.words(separatedBy: " ").contains(key) && !path.hasSuffix("Volumes")
    }
    return places.keys.sorted().map { "\($0).\(key)" }
  }
}

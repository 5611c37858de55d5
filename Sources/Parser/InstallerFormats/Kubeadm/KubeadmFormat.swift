internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// The kubeadm configuration format, v1alpha1 to v1beta4. All kubeadm documents in a file describe
/// the same cluster.
package enum KubeadmFormat: Format {
  package static let signature: Signature = .any(.words([KubeadmKind.group]), "kubeadm-config")

  package static func detect(_ input: FormatInput) -> Detection {
    if input.outline.has(group: KubeadmKind.group) {
      // Next to a sealos or sealer Cluster, kubeadm documents are patches that `SealosFormat` reads.
      let isTheirs = SealosFormat.groups.contains { input.outline.has(kind: "Cluster", of: $0) }
      if isTheirs { return .none }
      return input.looksLikeScript ? .possible : .certain
    }
    let mayHoldOne = ["ConfigMap", "ConfigMapList", "List"].contains { input.outline.has(kind: $0) }
    return mayHoldOne && input.contains("kubeadm-config") ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var reader = KubeadmReader(facts: FactReader(input, isRunnable: false))
    for document in input.documents.documents { reader.read(document.root) }
    return ReadResult(
      parts: reader.parts(), of: reader.documents, reader.facts, detect: detect(input))
  }
}

/// Reads the kubeadm documents in one file into one fragment.
struct KubeadmReader {
  let facts: FactReader
  private var part: ClusterFragment?
  /// The first ClusterConfiguration or MasterConfiguration, of which kubeadm allows only one.
  private var firstClusterSpan: Span?
  /// The spans of all kubeadm documents, including those that contribute no facts.
  private(set) var documents: [Span] = []
  private var bindPort = KubeadmBindPort()

  init(facts: FactReader) { self.facts = facts }

  /// Reads a kubeadm document or a `kubeadm-config` ConfigMap, and ignores anything else.
  mutating func read(_ document: DataNode) {
    if document.kind == .mapping, document["kind"]?.text.hasSuffix("List") == true {
      for item in document["items"]?.children ?? [] where Self.data(of: item) != nil {
        read(item)
      }
      return
    }
    guard let data = Self.data(of: document) else { return readDocument(document) }
    documents.append(document.span)
    bindPort.mayBeStoredCopy = true
    for entry in data.entries {
      let parsed = YAMLParser.parse(entry.value.mappedText, in: facts.file)
      facts.add(parsed.problems)
      for document in parsed.documents { readDocument(document.root) }
      if !entry.value.isVerbatim, let sets = part?.flagSets {
        part?.flagSets = sets.map(\.readOnlyCopy)
      }
    }
  }

  /// Returns the `data` of the `kubeadm-config` ConfigMap, in which kubeadm stores its
  /// configuration, or `nil` for any other document.
  private static func data(of document: DataNode) -> DataNode? {
    guard document.kind == .mapping, document["kind"]?.textEquals("ConfigMap") == true,
      document["metadata"]?["name"]?.text == "kubeadm-config", let data = document["data"],
      data.kind == .mapping
    else { return nil }
    return data
  }

  private mutating func readDocument(_ document: DataNode) {
    guard let apiVersion = document["apiVersion"], apiVersion.kind == .scalar else { return }
    let versionText = apiVersion.text
    guard versionText.hasPrefix(KubeadmKind.group) else {
      // kubeadm passes these documents through, but validates their API versions.
      let kind = document["kind"]?.text
      if ["KubeletConfiguration", "KubeProxyConfiguration"].contains(kind) {
        ConfigurationVersions.mark(document, facts)
      }
      if kind == "KubeletConfiguration" { facts.markKubelet(configuration: document) }
      // Without strictARP, every node answers ARP requests for a kube-vip or MetalLB address.
      if kind == "KubeProxyConfiguration", let ipvs = document["ipvs"], ipvs["strictARP"] == nil {
        for (key, _) in ipvs.entries where key.text.inLowercase == "strictarp" {
          facts.mark(Located(key.text, key.valueSpan), .ignoredKey(meant: ["strictARP"]))
        }
      }
      return
    }
    documents.append(document.span)
    guard let (kind, version) = identify(document, apiVersion) else { return }
    let isKnown = KubeadmVersion(of: versionText) != nil
    if isKnown { ConfigurationVersions.mark(document, facts) }
    // Two `kind` keys mean that the `---` between two documents is missing.
    let isOne = document.entries.count { $0.key.textEquals("kind") } == 1
    if isKnown, isOne, version >= .v1beta1 {
      KubeadmKeys(facts: facts, version: version).check(document, kind.rawValue)
    }
    let place = document["kind"]?.valueSpan ?? document.span
    if kind == .master || kind == .initialize { bindPort.read(initial: document) }
    switch kind {
    case .master, .cluster: readCluster(document, kind, version, at: place)
    case .initialize:
      updateFragment(isWhole: false, anchor: place) { $0.readKubeadm(initial: document, $1) }
    case .join: readJoin(document, at: place)
    case .node: facts.skipDocument("NodeConfiguration configures a worker node")
    case .status:
      updateFragment(isWhole: false, anchor: place) { $0.readKubeadm(status: document, $1) }
    case .reset, .upgrade: facts.skipDocument("\(kind.rawValue) does not affect the topology")
    }
  }

  /// Returns the fragment built from the documents read so far.
  mutating func parts() -> [ClusterFragment] {
    guard var part = part.take() else {
      // A worker's configuration describes no cluster, but its invalid values are still reported.
      for mark in facts.takeMarks() {
        guard case .refusedValue = mark.kind else { continue }
        facts.report(
          "kubeadm rejects `\(mark.text.prefix(60))` here; run "
            + "`kubeadm config validate` for details",
          mark.span)
      }
      return []
    }
    if let member = externalEtcdFragment(part) { part = member }
    bindPort.apply(to: &part)
    if part.isWhole { part.identities = [part.endpoint.flatMap(Self.identity)].compactMap(\.self) }
    facts.moveMarksAndMissingFacts(to: &part)
    return [part]
  }

  /// Returns an etcd-only fragment if the file is meant for `kubeadm init phase etcd local` on an
  /// external etcd host. Only such files list several members in `initial-cluster`.
  private func externalEtcdFragment(_ part: ClusterFragment) -> ClusterFragment? {
    guard part.isWhole, part.endpoint == nil else { return nil }
    let etcd = part.flagSets.filter { $0.component == .etcd }
    guard
      etcd.contains(where: { $0.flag(InitialCluster.flag)?.text?.hasSubstring(",") == true })
    else { return nil }
    return ComponentFacts.part(of: etcd, file: facts.file)
  }

  private mutating func identify(
    _ document: DataNode, _ apiVersion: DataNode
  ) -> (KubeadmKind, KubeadmVersion)? {
    var known = KubeadmVersion(of: apiVersion.text)
    // Assume that `kubeadm.k8s.io/$(VERSION)` is v1beta3 or v1beta4, depending on `extraArgs`.
    if known == nil, facts.isUnknown(Located(apiVersion.text, apiVersion.valueSpan)) {
      known = KubeadmClusterReader.hasListArguments(document) ? .v1beta4 : .v1beta3
    }
    guard let version = known else {
      let name = apiVersion.text.dropFirst(KubeadmKind.group.count)
      facts.report(
        "unsupported kubeadm API version `\(name.prefix(60))`; haplan supports v1alpha1 to v1beta4",
        apiVersion.valueSpan)
      return nil
    }
    guard let node = document["kind"], node.hasText else {
      facts.report("`kind` is missing, and kubeadm requires it", apiVersion.valueSpan)
      return nil
    }
    guard let kind = KubeadmKind(rawValue: node.text) else {
      facts.report("kubeadm does not recognize the kind `\(node.text.prefix(60))`", node.valueSpan)
      return nil
    }
    if !kind.versions.contains(version) {
      facts.report(
        "kind \(kind.rawValue) does not exist in kubeadm \(version.rawValue)", node.valueSpan,
        related: [.init("the API version is set here", apiVersion.valueSpan)])
    }
    return (kind, version)
  }

  /// Updates the file's fragment. A ClusterConfiguration makes the fragment cluster-scoped.
  private mutating func updateFragment(
    isWhole: Bool, anchor: Span, _ body: (inout ClusterFragment, FactReader) -> Void
  ) {
    var current = part.take() ?? ClusterFragment(format: .kubeadm, anchor: anchor, isWhole: isWhole)
    if isWhole, !current.isWhole {
      var whole = ClusterFragment(format: .kubeadm, anchor: anchor, isWhole: true)
      whole.nodes = current.nodes
      whole.nodesStatedAt = current.nodesStatedAt
      whole.stated.hosts = current.stated.hosts
      whole.stated.setups = current.stated.setups
      whole.stated.kubeadmPatches = current.stated.kubeadmPatches
      whole.stated.unnamedNodePort = current.stated.unnamedNodePort
      whole.endpoint = current.endpoint
      whole.flagSets = current.flagSets
      current = whole
    }
    body(&current, facts)
    part = current
  }
}

extension KubeadmReader {
  private mutating func readCluster(
    _ document: DataNode, _ kind: KubeadmKind, _ version: KubeadmVersion, at place: Span
  ) {
    if let first = firstClusterSpan {
      facts.report(
        "duplicate \(kind.rawValue); kubeadm reads only one per file", place,
        related: [.init("first defined here", first)])
      return
    }
    firstClusterSpan = place
    // kubeadm fills in this key before it stores the document.
    if document["certificatesDir"] != nil { bindPort.mayBeStoredCopy = true }
    updateFragment(isWhole: true, anchor: place) { part, facts in
      KubeadmClusterReader.read(
        document, version: version, anchor: place, into: &part, facts: facts)
      if version >= .v1beta1 {
        part.addFlagSections(
          of: version.listsArguments ? .kubeadmV1beta4 : .kubeadmV1beta3, in: document.span)
      }
      // kubeadm rejects settings for a local etcd beside an external one.
      if part.topology?.value == .external {
        part.stated.flagSections.removeAll { $0.value.component == .etcd }
      }
      if kind == .master { part.readKubeadm(master: document, facts) }
    }
  }

  private mutating func readJoin(_ document: DataNode, at place: Span) {
    // kubeadm ignores a miscapitalized key, but the intent is clear.
    let misspelt = document.entries.first { $0.key.text.inLowercase == "controlplane" }
    // The same goes for keys that belong under `controlPlane`.
    let misplaced = document.entry("localAPIEndpoint") ?? document.entry("certificateKey")
    guard
      let entry = document.entry("controlPlane") ?? misspelt
        ?? misplaced.map({ (key: $0.key, value: document) }), !entry.value.isNull,
      entry.value.kind != .scalar || entry.value.bool() != false
    else {
      facts.skipDocument("JoinConfiguration without controlPlane configures a worker node")
      return
    }
    updateFragment(isWhole: false, anchor: place) { part, facts in
      part.readKubeadm(joining: document, controlPlane: entry.value, facts)
      guard !part.isWhole else { return }
      part.refersTo = [part.endpoint.flatMap(Self.identity)].compactMap(\.self)
      part.stated.joined = part.endpoint ?? Located("", place)
      part.machineHint = part.nodes.first.map { Located($0.name, $0.span) }
    }
  }

  /// Returns the identity that links a joining node to its cluster, based on their shared endpoint.
  private static func identity(of endpoint: Located<String>) -> String? {
    guard let parsed = HostPort.parse(endpoint.value) else { return nil }
    return "kubeadm/\(parsed.host.inLowercase):\(parsed.port ?? StandardPort.apiServer)"
  }
}

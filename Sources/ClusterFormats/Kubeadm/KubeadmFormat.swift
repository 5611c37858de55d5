internal import ClusterModel
internal import Syntax

/// kubeadm's configuration files, from v1alpha1 to v1beta4. All kubeadm documents of one file are
/// one cluster.
package enum KubeadmFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
    if input.outline.has(group: KubeadmKind.group) {
      // sealos and sealer lay what stands beside their cluster over what they have kubeadm do.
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
      parts: reader.parts(), of: reader.documents, reader.facts, claim: claim(input))
  }
}

/// Reads the kubeadm documents of one file into one part.
struct KubeadmReader {
  let facts: FactReader
  private var part: ClusterPart?
  /// The first document of each kind that kubeadm reads once.
  private var firsts: [KubeadmKind: Span] = [:]
  /// The documents that are kubeadm's, whether they say something of use or not.
  private(set) var documents: [Span] = []
  init(facts: FactReader) { self.facts = facts }

  /// Reads a document, where it is one of kubeadm's, or the object that holds one in a cluster.
  mutating func read(_ document: DataNode) {
    if document.kind == .mapping, document["kind"]?.text.hasSuffix("List") == true {
      for item in document["items"]?.children ?? [] where Self.data(of: item) != nil {
        read(item)
      }
      return
    }
    guard let data = Self.data(of: document) else { return readDocument(document) }
    documents.append(document.span)
    for entry in data.entries {
      let parsed = YAMLParser.parse(entry.value.mappedText, in: facts.file)
      facts.add(parsed.problems)
      for document in parsed.documents { readDocument(document.root) }
      if !entry.value.isVerbatim, let sets = part?.flagSets {
        part?.flagSets = sets.map(\.unwritable)
      }
    }
  }

  /// The `data` of the object `kubeadm-config`, in which kubeadm keeps its configuration inside a
  /// cluster; `nil` where the document is something else.
  private static func data(of document: DataNode) -> DataNode? {
    guard document.kind == .mapping, document["kind"]?.text == "ConfigMap",
      document["metadata"]?["name"]?.text == "kubeadm-config", let data = document["data"],
      data.kind == .mapping
    else { return nil }
    return data
  }

  private mutating func readDocument(_ document: DataNode) {
    guard document.kind == .mapping, let apiVersion = document["apiVersion"],
      apiVersion.kind == .scalar
    else { return }
    guard apiVersion.text.hasPrefix(KubeadmKind.group) else {
      // kubeadm hands these on, and knows their versions.
      let kind = document["kind"]?.text
      if ["KubeletConfiguration", "KubeProxyConfiguration"].contains(kind) {
        ConfigurationVersions.mark(document, facts)
      }
      if kind == "KubeletConfiguration" { facts.markKubelet(configuration: document) }
      // Without it kube-vip and MetalLB share their address with every machine.
      if kind == "KubeProxyConfiguration", let ipvs = document["ipvs"], ipvs["strictARP"] == nil {
        for (key, _) in ipvs.entries where key.text.lowercased() == "strictarp" {
          facts.mark(Located(key.text, key.valueSpan), .ignoredKey(meant: ["strictARP"]))
        }
      }
      return
    }
    documents.append(document.span)
    guard let (kind, version) = identify(document, apiVersion) else { return }
    let isKnown = KubeadmVersion(of: apiVersion.text) != nil
    if isKnown { ConfigurationVersions.mark(document, facts) }
    // Two kinds are two documents with no `---` between them.
    let isOne = document.entries.count { $0.key.text == "kind" } == 1
    if isKnown, isOne, version >= .v1beta1 {
      KubeadmKeys(facts: facts, version: version).check(document, kind.rawValue)
    }
    switch kind {
    case .master, .cluster: readCluster(document, kind, version)
    case .initialize:
      withPart(isWhole: false, anchor: document["kind"]?.valueSpan ?? document.span) {
        $0.readKubeadm(initial: document, $1)
      }
    case .join: readJoin(document)
    case .node: facts.leaveOut("NodeConfiguration configures a worker node")
    case .status:
      withPart(isWhole: false, anchor: document["kind"]?.valueSpan ?? document.span) {
        $0.readKubeadm(status: document, $1)
      }
    case .reset, .upgrade: facts.leaveOut("\(kind.rawValue) does not affect the topology")
    }
  }

  /// The part of all documents read.
  mutating func parts() -> [ClusterPart] {
    guard var part = part.take() else {
      // A worker's configuration is no cluster's, and has to be right too.
      for mark in facts.takeMarks() {
        guard case .refusedValue = mark.kind else { continue }
        facts.report(
          "kubeadm rejects `\(mark.text.prefix(60))` here; run "
            + "`kubeadm config validate` for details",
          mark.span)
      }
      return []
    }
    if let member = memberAlone(part) { part = member }
    facts.give(to: &part)
    return [part]
  }

  /// The member that `kubeadm init phase etcd local` makes for others' API servers: no other is told to
  /// begin with several members.
  private func memberAlone(_ part: ClusterPart) -> ClusterPart? {
    let etcd = part.flagSets.filter { $0.component == .etcd }
    guard part.isWhole, part.endpoint == nil,
      etcd.contains(where: { $0.flag(InitialCluster.flag)?.text?.contains(",") == true })
    else { return nil }
    return ComponentFacts.part(of: etcd, file: facts.file)
  }

  private mutating func identify(
    _ document: DataNode, _ apiVersion: DataNode
  ) -> (KubeadmKind, KubeadmVersion)? {
    var known = KubeadmVersion(of: apiVersion.text)
    // `kubeadm.k8s.io/$(VERSION)` is one of the last two, which differ in the form of arguments.
    if known == nil, facts.isUnknown(Located(apiVersion.text, apiVersion.valueSpan)) {
      known = KubeadmClusterReader.hasLists(document) ? .v1beta4 : .v1beta3
    }
    guard let version = known else {
      let name = apiVersion.text.dropFirst(KubeadmKind.group.count)
      facts.report(
        "unsupported kubeadm API version `\(name.prefix(60))`; haplan supports v1alpha1 to v1beta4",
        apiVersion.valueSpan)
      return nil
    }
    guard let node = document["kind"], node.kind == .scalar, !node.text.isEmpty else {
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

  /// The part that the file's documents share; a ClusterConfiguration makes it a whole cluster.
  private mutating func withPart(
    isWhole: Bool, anchor: Span, _ body: (inout ClusterPart, FactReader) -> Void
  ) {
    var current = part.take() ?? ClusterPart(format: .kubeadm, anchor: anchor, isWhole: isWhole)
    if isWhole, !current.isWhole {
      var whole = ClusterPart(format: .kubeadm, anchor: anchor, isWhole: true)
      whole.nodes = current.nodes
      whole.nodesStatedAt = current.nodesStatedAt
      whole.stated.hosts = current.stated.hosts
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
    _ document: DataNode, _ kind: KubeadmKind, _ version: KubeadmVersion
  ) {
    let place = document["kind"]?.valueSpan ?? document.span
    if let first = firsts[.cluster] {
      facts.report(
        "duplicate \(kind.rawValue); kubeadm reads only one per file", place,
        related: [.init("first defined here", first)])
      return
    }
    firsts[.cluster] = place
    withPart(isWhole: true, anchor: place) { part, facts in
      KubeadmClusterReader.read(
        document, version: version, anchor: place, into: &part, facts: facts)
      if kind == .master { part.readKubeadm(master: document, facts) }
      part.identities = [part.endpoint.flatMap(Self.identity)].compactMap(\.self)
    }
  }

  private mutating func readJoin(_ document: DataNode) {
    let place = document["kind"]?.valueSpan ?? document.span
    // A misspelt one is ignored, and shows what was meant.
    let misspelt = document.entries.first { $0.key.text.lowercased() == "controlplane" }
    // What belongs into it shows that it was meant, too.
    let misplaced = document.entry("localAPIEndpoint") ?? document.entry("certificateKey")
    guard
      let entry = document.entry("controlPlane") ?? misspelt
        ?? misplaced.map({ (key: $0.key, value: document) }), !entry.value.isNull,
      entry.value.kind != .scalar || entry.value.bool() != false
    else {
      facts.leaveOut("JoinConfiguration without controlPlane configures a worker node")
      return
    }
    withPart(isWhole: false, anchor: place) { part, facts in
      part.readKubeadm(joining: document, controlPlane: entry.value, facts)
      guard !part.isWhole else { return }
      part.refersTo = [part.endpoint.flatMap(Self.identity)].compactMap(\.self)
      part.stated.joined = part.endpoint ?? Located("", place)
      part.machineHint = part.nodes.first.map { Located($0.name, $0.span) }
    }
  }

  /// What ties a machine that joins to the cluster that it joins: the endpoint of both.
  private static func identity(of endpoint: Located<String>) -> String? {
    guard let parsed = HostPort.parse(endpoint.value) else { return nil }
    return "kubeadm/\(parsed.host.lowercased()):\(parsed.port ?? 6443)"
  }
}

internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// The kind cluster config format: node roles and embedded kubeadm config patches.
package enum KindFormat: Format {
  static let group = "kind.x-k8s.io/"

  package static let signature: Signature = .words([group])

  package static func detect(_ input: FormatInput) -> Detection {
    input.outline.has(group: group) ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let isKustomizeBase = isKustomizeBase(input)
    return ReadResult(input, detect: .certain) { root, facts in
      guard root["apiVersion"]?.text.hasPrefix(group) == true else { return nil }
      return KindReader(facts: facts, isKustomizeBase: isKustomizeBase).read(root).map { [$0] }
        ?? []
    }
  }

  /// Whether the file is a kustomize base, which needs `metadata` that kind itself rejects.
  private static func isKustomizeBase(_ input: FormatInput) -> Bool {
    input.outline.has(key: "metadata")
      && input.companionNames(inDirectory: PathName.directory(of: input.file.path) ?? ".").files
        .contains {
          $0.inLowercase.hasPrefix("kustomization")
        }
  }
}

/// Reads one kind cluster config. kind's loader rejects unknown keys
/// (pkg/internal/apis/config/encoding/load.go).
struct KindReader {
  let facts: FactReader

  /// Whether kustomize processes the file before kind reads it.
  let isKustomizeBase: Bool

  func read(_ document: DataNode) -> ClusterFragment? {
    let kind = document["kind"]
    let place = kind?.valueSpan ?? document.span
    guard kind?.text == "Cluster" else {
      facts.report("unknown kind `\(kind?.text.prefix(60) ?? "")` in a kind cluster config", place)
      return nil
    }
    var part = ClusterFragment(format: .kind, anchor: place, isWhole: true)
    if !isKustomizeBase { facts.check(document, by: .kind) }
    let named = document["name"] ?? (isKustomizeBase ? document["metadata"]?["name"] : nil)
    part.name = facts.fact(named, "name")
    let name = part.name?.value ?? "kind"
    KubeadmClusterReader.read(
      nil, version: .v1beta3, anchor: place, into: &part, facts: facts)
    part.name = part.name ?? facts.fact(named, "name")
    part.kubernetesVersion =
      (document["nodes"]?.children ?? []).firstResult {
        ContainerReader.version(in: $0.located("image"), of: "node")
      }
    if let gates = document.entry("featureGates"), gates.value.kind == .mapping {
      part.add(
        gates: gates.value.entries.map { Located("\($0.text)=\($1.text)", $0.valueSpan) },
        at: gates.key.span)
    }
    if let config = document.entry("runtimeConfig") {
      let settings = config.value.entries.map { Located("\($0.text)=\($1.text)", $0.valueSpan) }
      let flag = Flag("runtime-config", of: settings, at: config.key.span)
      part.add([flag].compactMap(\.self), of: .apiServer, .namedFields([:]), at: config.key.span)
    }
    readPatches(document, into: &part)
    readNodes(document, named: name, into: &part)
    // The node names are provisional because `kind create cluster --name` overrides the file.
    for index in part.nodes.indices { part.nodes[index].hasPlaceholderName = true }
    addLoadBalancer(named: name, to: &part)
    return part
  }

  /// Reads `nodes`, which defaults to one control-plane node (pkg/apis/config/v1alpha4/default.go).
  private func readNodes(
    _ document: DataNode, named name: String, into part: inout ClusterFragment
  ) {
    guard let entry = document.entry("nodes"), let items = facts.items(entry.value, "nodes"),
      !items.isEmpty
    else {
      part.nodes = [NodeFact(name: "\(name)-control-plane", span: part.anchor)]
      part.nodesStatedAt = part.anchor
      return
    }
    var workers: [Span] = []
    for (index, item) in items.enumerated() {
      guard let node = facts.mapping(item, "nodes[\(index)]") else { continue }
      let role = facts.fact(node["role"], "nodes[\(index)].role")
      let place = role?.span ?? node.span
      if let version = ContainerReader.version(in: node.located("image"), of: "node") {
        let isWorker = role?.value == "worker"
        let machine = isWorker ? "worker \(workers.count + 1)" : "node \(part.nodes.count + 1)"
        part.stated.versions.append(
          RunningVersion(isWorker ? .kubelet : .apiServer, of: machine, version))
      }
      switch role?.value {
      case "control-plane", nil:
        let number = part.nodes.isEmpty ? "" : "\(part.nodes.count + 1)"
        part.nodes.append(NodeFact(name: "\(name)-control-plane\(number)", span: place))
        readPatches(node, into: &part)
      case "worker": workers.append(place)
      default:
        facts.report("kind does not recognize the role `\(role?.value.prefix(60) ?? "")`", place)
      }
    }
    part.nodesStatedAt = entry.key.span
    if let first = workers.first { part.stated.workers = Located(workers.count, first) }
  }

  /// Adds the load balancer container that kind runs for two or more control-plane nodes (HAProxy,
  /// or Envoy since kind 0.32).
  private func addLoadBalancer(named name: String, to part: inout ClusterFragment) {
    guard part.nodes.count > 1, let span = part.nodesStatedAt else { return }
    let host = "\(name)-external-load-balancer"
    part.balancers = [LoadBalancerFact(name: host, span: span)]
    part.stated.balancersStatedAt = span
    part.endpoint = Located("\(host):\(StandardPort.apiServer)", span)
  }

  /// Returns the version of the kubeadm config that kind generates, if a patch has another one and so matches
  /// nothing (pkg/cluster/internal/kubeadm/config.go).
  private static func generatedVersion(ifNot patchVersion: String, for release: Located<String>?)
    -> String?
  {
    guard let release = release.flatMap({ KubernetesVersion.parse($0.value) }) else {
      // Without an image, the release depends on the version of kind.
      return patchVersion.hasSuffix("/v1beta2") ? "newer" : nil
    }

    let firstMinorVersions = [
      (minor: 36, "v1beta4"), (minor: 23, "v1beta3"), (minor: 15, "v1beta2"),
    ]
    let generated = firstMinorVersions.first { release.minor >= $0.minor }.map {
      KubeadmKind.group + $0.1
    }
    return generated == patchVersion ? nil : generated
  }

  /// Applies `kubeadmConfigPatches`, which are strings that contain partial kubeadm documents.
  private func readPatches(_ node: DataNode, into part: inout ClusterFragment) {
    for patch in facts.items(node["kubeadmConfigPatches"], "kubeadmConfigPatches") ?? [] {
      let parsed = YAMLParser.parse(patch.mappedText, in: facts.file)
      facts.add(parsed.problems)
      for document in parsed.documents.map(\.root)
      where document["kind"]?.text == "ClusterConfiguration" {
        if let version = document.located("apiVersion"),
          let generated = Self.generatedVersion(ifNot: version.value, for: part.kubernetesVersion)
        {
          facts.mark(version, .ignoredPatch(version: generated))
          continue
        }
        KubeadmClusterReader.applyPatch(document, over: &part, facts: facts)
      }
      if !patch.isVerbatim {
        part.flagSets = part.flagSets.map { set in
          let isOfPatch = set.anchor.start >= patch.span.start && set.anchor.end <= patch.span.end
          return isOfPatch ? set.readOnlyCopy : set
        }
      }
    }
  }
}

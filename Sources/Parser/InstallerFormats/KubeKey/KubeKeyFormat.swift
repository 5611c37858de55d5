internal import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// The KubeKey format: `Cluster` up to KubeKey 3, and `Inventory` since KubeKey 4.
package enum KubeKeyFormat: Format {
  /// The API group of KubeKey's config.
  package static let group = "kubekey.kubesphere.io/"

  package static let signature: Signature = .words([group])

  package static func detect(_ input: FormatInput) -> Detection {
    guard input.outline.has(group: group) else { return .none }
    return input.looksLikeScript ? .possible : .certain
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult(
      input, detect: detect(input), keys: .kubeKey, documents: KubeKeyReader.read)
    guard input.outline.has(kind: "Inventory", of: group), result.parts.count == 1 else {
      return result
    }
    KubeKeyConfig(for: input)?.add(to: &result.parts[0])
    return result
  }
}

/// The `Config` document of KubeKey 4, which sets the etcd deployment type and the API endpoint
/// (builtin/core/roles/defaults). Its hosts are in an `Inventory` in the same file or directory.
struct KubeKeyConfig {
  static let kind = "Config"

  private let root: DataNode
  private let spec: DataNode
  private let facts: FactReader

  /// Finds the `Config` for an inventory. Returns `nil` unless there is exactly one.
  init?(for input: FormatInput) {
    func documents(_ input: FormatInput) -> [(DataNode, FormatInput)] {
      guard input.outline.has(kind: Self.kind, of: KubeKeyFormat.group) else { return [] }
      return input.documents.documents.map(\.root)
        .filter { $0["kind"]?.text == Self.kind && $0["spec"]?.kind == .mapping }
        .map { ($0, input) }
    }
    var found = documents(input)
    if found.isEmpty {
      found = [".yaml", ".yml"].flatMap {
        input.companionsInDirectory(PathName.directory(of: input.file.path) ?? "", $0)
      }
      .filter { $0.id != input.file.id }.flatMap { documents(FormatInput(parsing: $0)) }
    }
    guard found.count == 1, let spec = found[0].0["spec"] else { return nil }
    (root, self.spec) = (found[0].0, spec)
    facts = FactReader(found[0].1, isRunnable: false)
  }

  /// Adds the settings to the inventory's fragment.
  func add(to part: inout ClusterFragment) {
    let kubernetes = facts.mapping(spec["kubernetes"], "kubernetes")
    part.kubernetesVersion = facts.fact(
      kubernetes?["kube_version"], "kubernetes.kube_version", topic: .distributionVersion)
    let type = facts.fact(spec["etcd"]?["deployment_type"], "etcd.deployment_type")
    if let type, type.value == "internal" {
      // etcd runs as kubeadm static pods, regardless of the `etcd` group.
      part.members = []
      part.etcdHosts = []
      part.endpointPolicy = nil
      part.etcdAnchor = type.span
      part.flagSets.removeAll { $0.component == .etcd }
      part.setKubeadmEtcd(at: type.span)
    } else {
      part.addEtcdFields(of: .kubeKey4, in: spec["etcd"]?["env"], facts)
    }
    readFlags(into: &part)
    let endpointEntry = kubernetes?.entry("control_plane_endpoint")
    readAPIEndpoint(endpointEntry?.value, at: endpointEntry?.key.span ?? part.anchor, into: &part)
    facts.moveMarksAndMissingFacts(to: &part)
    if facts.file.id != part.anchor.file { part.includedFiles.append(facts.file.id) }
  }

  /// Reads each component's `extra_args`, which KubeKey copies into kubeadm's config.
  private func readFlags(into part: inout ClusterFragment) {
    part.addFlagSections(of: .kubeKey4, in: root.span)
    for section in InstallerConfig.kubeKey4.sections where !section.hasFields {
      let settings = section.keys.dropLast().reduce(root) { $0?[$1] }
      if section.component.electsLeader {
        part.addDerived(section.component, [("leader-elect", "true")])
      }
      part.addUnresolvedFlags(of: section.component, in: settings)
      part.add(
        mapping: settings?.entry("extra_args"), section.keys.dropFirst().joined(separator: "."),
        of: section.component, by: "KubeKey", facts)
    }
  }

  private func readAPIEndpoint(_ node: DataNode?, at span: Span, into part: inout ClusterFragment) {
    let port =
      facts.known(node?["port"], "control_plane_endpoint.port")?.value
      ?? String(StandardPort.apiServer)
    switch facts.fact(node?["type"], "control_plane_endpoint.type")?.value {
    case "haproxy": part.balancers.append(LoadBalancerFact(.nodeLocal, "haproxy", at: span))
    case "kube-vip", "kube_vip":
      let name = "control_plane_endpoint.kube_vip.address"
      guard let address = facts.fact(node?["kube_vip"]?["address"], name) else { return }
      part.addVIP(address, heldBy: .kubeVIP, at: address.span)
      part.endpoint = address.withPort(port)
      if part.nodesStatedAt != nil { part.stated.balancersStatedAt = span }
    default:
      // With `local`, each worker's /etc/hosts points at the user's load balancer or, without one,
      // at the first control-plane node.
      let name = "control_plane_endpoint.local.address"
      if let address = facts.fact(node?["local"]?["address"], name) {
        part.endpoint = address.withPort(port)
      } else if part.nodes.count > 1, let first = part.nodes.first {
        // A control-plane node's own /etc/hosts has 127.0.0.1.
        let hasSeparateWorkers = part.stated.workers?.value != 0
        part.stated.kubeletPath = Located(
          hasSeparateWorkers ? .machine(first.name) : .everyServer, span)
      }
    }
  }
}

extension ClusterFragment {
  /// Records that kubeadm runs etcd, with etcd's own timings instead of those of KubeKey's units.
  mutating func setKubeadmEtcd(at span: Span) {
    setStacked(at: span)
    addDerived(
      .etcd, EtcdTiming.Defaults.etcd.flags, at: span,
      absence: .isUnknown("kubeadm sets additional flags"))
  }

  /// Reads the keys that set etcd's timings in a KubeKey config, and some `others`, by flag name.
  mutating func addEtcdFields(
    of config: InstallerConfig, and others: [String: String] = [:], in settings: DataNode?,
    _ facts: FactReader
  ) {
    guard case .fields(let timings) = config.sections.first(where: { $0.component == .etcd })?.form
    else { return }

    let fields = timings.merging(others) { own, _ in own }
    let flags = fields.compactMap { name, key -> Flag? in
      guard let entry = settings?.entry(key), let text = facts.scalar(entry.value, "etcd.\(key)")
      else { return nil }
      return Flag(name, facts.flagValue(text), in: entry)
    }
    add(
      flags.sorted { $0.nameSpan < $1.nameSpan }, of: .etcd, .namedFields(fields),
      at: etcdAnchor ?? anchor,
      absence: .isUnknown("KubeKey sets additional flags"))
  }
}

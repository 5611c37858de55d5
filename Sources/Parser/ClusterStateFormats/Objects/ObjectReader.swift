package import ClusterModel
package import FormatSupport
package import Syntax

/// Reads the Kubernetes objects that show a control plane's dependencies, from manifests and dumps.
///
/// This is not a `Format`, because such objects describe no cluster. They are added to one afterward.
package struct ObjectReader {
  /// The objects that were found.
  package internal(set) var objects = ClusterObjects()
  /// The values that the API server would reject.
  package internal(set) var problems: [InputProblem] = []

  package static let signature: Signature = .any(
    "admissionregistration.k8s.io", "discovery.k8s.io", .all("EncryptionConfiguration", "kms"),
    .all(.key("kind"), .any("List", "Namespace", "Node", "hostPath")))

  /// Reads a file. A file with a syntax error has no objects.
  package init(_ input: FormatInput) {
    guard input.matches(Self.signature), !input.isPage, input.hasObjects,
      Self.mayHaveObjects(input),
      input.documents.problems.isEmpty
    else { return }
    for root in input.documents.documents.map(\.root) {
      // The API server omits `kind` from the items of a typed list.
      let itemKind = String((root["kind"]?.text ?? "").dropLast("List".count))
      for object in root.objects { read(object, kind: object["kind"]?.text ?? itemKind) }
    }
  }

  private static func mayHaveObjects(_ input: FormatInput) -> Bool {
    let kinds = ["List", "NamespaceList", "Namespace", "NodeList", "Node"]
    return kinds.contains { input.outline.has(kind: $0) }
      || input.outline.has(anyGroup: ["admissionregistration.k8s.io", "discovery.k8s.io"])
      || input.outline.has(kind: "EncryptionConfiguration") && input.contains("kms")
      || ["Pod", "PodList", "DaemonSet", "DaemonSetList"].contains { input.outline.has(kind: $0) }
        && input.contains("hostPath")
  }

  private mutating func read(_ object: DataNode, kind: String) {
    if kind == "EncryptionConfiguration" { return readProviders(object) }
    guard let metadata = object["metadata"], let name = metadata.located("name") else { return }
    switch kind {
    case "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration":
      readWebhooks(object, name: name.value, isMutating: kind.hasPrefix("Mutating"))
    case "Namespace":
      let labels = metadata["labels"]?.entries.map { ($0.key.text, $0.value.text) } ?? []
      objects.namespaces[name.value] = Dictionary(labels) { first, _ in first }
    case "EndpointSlice": readEndpoints(object, metadata: metadata)
    case "Service" where object["spec"]?["type"]?.text == "ExternalName":
      // It has no EndpointSlice, and no machine of the cluster takes it down.
      let service = ServiceName(
        namespace: metadata["namespace"]?.text ?? "default", name: name.value)
      objects.endpoints[service] = [Dependency.Replica(machine: nil)]
    case "Node":
      let domains = NodeLabels.levels.compactMap { level, labels in
        labels.firstResult { metadata["labels"]?.located($0) }.map {
          FailureDomain(level: level, names: [$0.value], span: $0.span)
        }
      }
      if !domains.isEmpty { objects.nodeDomains[name.value] = domains }
    case "DaemonSet":
      readSocketHost(object["spec"]?["template"]?["spec"], name: name, isDaemonSet: true)
    case "Pod":
      let owner = metadata["ownerReferences"]?.children.first
      let daemonSet = owner?["kind"]?.text == "DaemonSet" ? owner?.located("name") : nil
      guard daemonSet != nil || owner == nil || owner?["kind"]?.text == "Node" else { return }
      readSocketHost(object["spec"], name: daemonSet ?? name, isDaemonSet: daemonSet != nil)
    default: break
    }
  }

  private mutating func readEndpoints(_ slice: DataNode, metadata: DataNode) {
    guard let name = metadata["labels"]?["kubernetes.io/service-name"]?.text else { return }
    let service = ServiceName(namespace: metadata["namespace"]?.text ?? "default", name: name)
    let ready = (slice["endpoints"]?.children ?? []).filter {
      $0["conditions"]?["ready"]?.bool() != false
    }
    objects.endpoints[service, default: []] += ready.map { endpoint in
      let zone = endpoint.located("zone").map(FailureDomain.zone)
      return Dependency.Replica(
        machine: endpoint.located("nodeName")?.value, domains: zone.map { [$0] } ?? [])
    }
  }
}

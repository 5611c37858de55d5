/// Decides which items of a large Kubernetes List are kept, and which of their fields.
///
/// When a format starts to read another kind or field from a List, add it here and to
/// docs/input-formats.md. An object whose kind or name cannot be found is kept.
struct KeptObjects {
  /// The kube-proxy images seen so far. One pod per image is enough to check the version skew.
  private var proxyImages: Set<String> = []

  mutating func selection(of object: RawNode) -> FieldSelection {
    guard let metadata = object["metadata"], let name = metadata["name"] else { return .keep }
    switch object["kind"]?.text ?? Self.impliedKind(of: object) {
    case "Node":
      return Self.hasControlPlaneRole(metadata) ? Self.controlPlaneFields : Self.workerFields
    case "Pod": return isUsed(pod: object, name: name) ? Self.controlPlaneFields : .drop
    case "Namespace": return Self.namespace
    case "EndpointSlice": return Self.endpointSlice
    case "Endpoints": return name.matches("kubernetes") ? Self.controlPlaneFields : .drop
    case "ConfigMap":
      let isAuthority =
        name.matches("kube-root-ca.crt", "extension-apiserver-authentication")
        && metadata["namespace"]?.matches("kube-system") == true
      return isAuthority
        || name.matches(
          "kubeadm-config", "etcd-endpoints", "kube-proxy", "kubernetes-services-endpoint",
          "cilium-config")
        ? Self.controlPlaneFields : .drop
    case "Event":
      return object["reason"]?.contains(anyOf: ["CertificateExpiration"]) == true
        ? Self.controlPlaneFields : .drop
    case "Lease":
      // k0s keeps its controllers' leases with those of the nodes.
      return metadata["namespace"]?.matches("kube-system") == false
        && !name.contains(anyOf: ["k0s-ctrl-"])
        ? .drop : Self.controlPlaneFields
    case nil, "DaemonSet", "ComponentStatus", "MutatingWebhookConfiguration",
      "ValidatingWebhookConfiguration", "ETCDSnapshotFile", "EtcdMember", "Etcd", "ClusterOperator":
      return Self.controlPlaneFields
    default:
      let isClusterAPI = object["apiVersion"]?.contains(anyOf: ["cluster.x-k8s.io/"]) == true
      return isClusterAPI ? Self.controlPlaneFields : .drop
    }
  }

  // MARK: Fields

  private static let controlPlaneFields: FieldSelection = [
    "metadata": ["managedFields": .drop, "*": .keep],
    "status": ["images": .drop, "*": .keep],
    "*": .keep,
  ]

  private static let workerFields: FieldSelection = .compact([
    "apiVersion": .keep, "kind": .keep, "metadata": identity,
    "spec": ["taints": .keep, "unschedulable": .keep],
    "status": [
      "addresses": .keep,
      "conditions": .elements(
        ["type": .keep, "status": .keep, "reason": .keep, "lastTransitionTime": .keep],
        where: { $0["type"]?.matches("Ready", "EtcdIsVoter") ?? true }),
      "nodeInfo": ["kubeletVersion": .keep, "osImage": .keep],
    ],
  ])

  private static let namespace: FieldSelection = .compact([
    "apiVersion": .keep, "kind": .keep, "metadata": identity,
  ])

  private static let endpointSlice: FieldSelection = .compact([
    "metadata": identity,
    "endpoints": .elements(["targetRef": .drop, "hints": .drop, "*": .keep]),
    "*": .keep,
  ])

  private static let identity: FieldSelection = [
    "name": .keep, "namespace": .keep, "labels": labels, "annotations": ["haplan*": .keep],
  ]

  /// Hardware discovery can add hundreds of labels to each node.
  private static let labels: FieldSelection = [
    "feature.node.kubernetes.io/*": .drop, "nvidia.com/*": .drop, "beta.kubernetes.io/*": .drop,
    "karpenter.k8s.aws/*": .drop, "cpu-*": .drop, "host-model-*": .drop, "hyperv.*": .drop,
    "*": .keep,
  ]

  // MARK: Objects

  private static let components: [StaticString] = [
    "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "hyperkube", "kube-vip",
  ]

  private static let kmsWords: [StaticString] = ["kms", "encryption-provider"]

  /// The API server omits `kind` from the items of a NodeList or PodList.
  private static func impliedKind(of object: RawNode) -> String? {
    if object["spec"]?["containers"] != nil { return "Pod" }
    return object["status"]?["nodeInfo"] == nil ? nil : "Node"
  }

  private static func hasControlPlaneRole(_ metadata: RawNode) -> Bool {
    let roles: [StaticString] = ["/control-plane", "controlplane", "/master", "/etcd", "/arbiter"]
    return metadata["labels"]?.members.contains { label in
      roles.contains { metadata.raw.contains($0, in: label.key) }
    } ?? false
  }

  /// Returns whether a pod runs a control-plane component, kube-vip, a KMS plugin or a new kube-proxy image.
  private mutating func isUsed(pod: RawNode, name: RawNode) -> Bool {
    guard let spec = pod["spec"], let containers = spec["containers"] else { return true }
    var names = [name]
    for container in containers.values {
      guard let image = container["image"] else { return true }
      if image.contains(anyOf: ["kube-proxy"]) { return proxyImages.insert(image.text).inserted }
      let program = container["command"]?.values.first { _ in true }
      names += [image] + [container["name"], program].compactMap(\.self)
    }
    // An empty or flow-style list gives no evidence that the pod is unused.
    if names.count == 1 || names.contains(where: { $0.contains(anyOf: Self.components) }) {
      return true
    }
    let paths = spec["volumes"]?.values.compactMap { $0["hostPath"]?["path"] } ?? []
    return !paths.isEmpty && (paths + names).contains { $0.contains(anyOf: Self.kmsWords) }
  }
}

internal import FormatSupport
internal import Syntax

/// A Cluster API object and the fields that identify it.
package struct ClusterAPIObject {
  /// The API group of clusters and machines.
  package static let group = "cluster.x-k8s.io/"
  /// The API group of control planes.
  package static let controlPlaneGroup = "controlplane.cluster.x-k8s.io/"
  static let infrastructureGroup = "infrastructure.cluster.x-k8s.io/"
  /// The API group of HyperShift's control plane, to which a Cluster can refer.
  private static let hyperShiftGroup = "hypershift.openshift.io/"

  /// The control planes whose components run in another cluster or as a managed service. The providers for
  /// Azure, GCP and OCI define theirs in the infrastructure group.
  static let hostedKinds: Set<String> = [
    "K0smotronControlPlane", "KamajiControlPlane", "HostedControlPlane", "NestedControlPlane",
    "AWSManagedControlPlane", "AzureManagedControlPlane", "AzureASOManagedControlPlane",
    "GCPManagedControlPlane", "OCIManagedControlPlane", "ROSAControlPlane",
  ]

  let node: DataNode
  /// The name as written. A placeholder works as a name within one file.
  let rawName: String
  /// The namespace; empty for `default`.
  let namespace: String
  /// Whether the manifest names its namespace. If not, it can be applied to any namespace.
  let hasExplicitNamespace: Bool
  let apiVersion: String
  let kind: String
  /// The span of `kind`, which locates the whole object in diagnostics.
  let place: Span

  /// Returns `nil` if the document is not a Cluster API object.
  init?(_ node: DataNode) {
    guard node.kind == .mapping, let version = node["apiVersion"], version.kind == .scalar,
      let kind = node["kind"], kind.kind == .scalar
    else { return nil }
    apiVersion = version.text
    let groups = [
      Self.group, Self.controlPlaneGroup, Self.infrastructureGroup, Self.hyperShiftGroup,
    ]
    guard groups.contains(where: apiVersion.hasPrefix) else { return nil }
    self.node = node
    self.kind = kind.text
    place = kind.valueSpan
    rawName = node["metadata"]?["name"]?.text ?? ""
    let space = node["metadata"]?["namespace"]?.located?.value
    hasExplicitNamespace = space != nil
    namespace = space == "default" ? "" : space ?? ""
  }

  var spec: DataNode? { node["spec"].flatMap { $0.kind == .mapping ? $0 : nil } }

  /// A control plane's reference to the template of its machines, which providers and versions put in different places.
  var machineTemplateReference: DataNode? {
    let template = spec?["machineTemplate"]
    return template?["infrastructureRef"] ?? template?["spec"]?["infrastructureRef"]
      ?? spec?["infrastructureTemplate"] ?? spec?["infrastructureRef"]
  }

  var isCluster: Bool { kind == "Cluster" && apiVersion.hasPrefix(Self.group) }
  var isControlPlane: Bool {
    isHosted || apiVersion.hasPrefix(Self.controlPlaneGroup) && kind.hasSuffix("ControlPlane")
  }
  var isHosted: Bool { Self.hostedKinds.contains(kind) }
  /// The reference of a ClusterClass to its control plane's template.
  var controlPlaneTemplateReference: DataNode? {
    spec?["controlPlane"]?["templateRef"] ?? spec?["controlPlane"]?["ref"]
  }
  var isInfrastructure: Bool {
    apiVersion.hasPrefix(Self.infrastructureGroup) && kind.hasSuffix("Cluster")
  }
  var isWorkerGroup: Bool {
    apiVersion.hasPrefix(Self.group) && (kind == "MachineDeployment" || kind == "MachinePool")
  }
  /// Whether this is a Machine with the control-plane label that the controllers set.
  var isControlPlaneMachine: Bool {
    kind == "Machine" && apiVersion.hasPrefix(Self.group)
      && node["metadata"]?["labels"]?["cluster.x-k8s.io/control-plane"] != nil
  }

  /// Whether the object lacks the references that every complete object of its kind has.
  var isPatch: Bool {
    func lacks(_ keys: String...) -> Bool { keys.allSatisfy { spec?[$0] == nil } }
    guard isCluster else {
      return lacks("machineTemplate", "infrastructureTemplate", "infrastructureRef")
    }
    let topology = spec?["topology"]
    return lacks("controlPlaneRef", "infrastructureRef") && topology?["class"] == nil
      && topology?["classRef"] == nil
  }

  /// Returns the namespace that one of this object's references points into. That is the object's
  /// own, unless the reference names another.
  func namespace(of stated: DataNode?) -> String {
    guard let stated, stated.isNonEmptyScalar else { return namespace }
    return stated.text == "default" ? "" : stated.text
  }

  /// Returns the candidates in the namespace that this object refers to. If there are none, returns
  /// those whose namespace is decided only when the manifests are applied.
  func reachable(_ candidates: [ClusterAPIObject], in stated: DataNode? = nil) -> [ClusterAPIObject]
  {
    let target = namespace(of: stated)
    let exact = candidates.filter { $0.namespace == target }
    let isNamespaceUnspecified = !hasExplicitNamespace && stated?.isNonEmptyScalar != true
    return exact.isEmpty
      ? candidates.filter { isNamespaceUnspecified || !$0.hasExplicitNamespace } : exact
  }

  /// Returns the identity of the named object, or nothing if the name is a placeholder.
  static func identity(_ kind: String, _ name: String, namespace: String) -> [String] {
    guard !name.isEmpty, !Placeholder.isUnknown(name), !Placeholder.isUnknown(namespace) else {
      return []
    }
    return ["cluster-api/\(namespace)/\(kind)/\(name)"]
  }

  var identity: [String] { Self.identity(kind, rawName, namespace: namespace) }

  /// Whether `extraArgs` is a list of names and values. v1beta2 takes that form from kubeadm
  /// v1beta4 (bootstrap/kubeadm/api/v1beta2).
  var listsArguments: Bool { apiVersion.hasSuffix("/v1beta2") }
}

/// The Cluster API objects of a file, indexed for resolving references.
struct ClusterAPIObjects {
  let clusters: [ClusterAPIObject]
  let controlPlanes: [ClusterAPIObject]
  let classes: [ClusterAPIObject]
  let infrastructures: [ClusterAPIObject]
  private let objectsByKey: [String: [ClusterAPIObject]]
  /// The worker groups, keyed by cluster name.
  private let workers: [String?: [ClusterAPIObject]]
  /// The control-plane Machines, keyed by cluster name.
  private let machines: [String?: [ClusterAPIObject]]

  init(_ all: [ClusterAPIObject]) {
    func byCluster(_ objects: [ClusterAPIObject]) -> [String?: [ClusterAPIObject]] {
      Dictionary(grouping: objects) { $0.spec?["clusterName"]?.text }
    }
    clusters = all.filter(\.isCluster)
    controlPlanes = all.filter(\.isControlPlane)
    classes = all.filter { $0.kind == "ClusterClass" }
    infrastructures = all.filter(\.isInfrastructure)
    objectsByKey = Dictionary(grouping: all) { "\($0.kind)/\($0.rawName)" }
    workers = byCluster(all.filter(\.isWorkerGroup))
    machines = byCluster(all.filter(\.isControlPlaneMachine))
  }

  var isEmpty: Bool { objectsByKey.isEmpty }

  /// Returns the object that one of `owner`'s references names.
  func object(namedBy reference: DataNode?, in owner: ClusterAPIObject) -> ClusterAPIObject? {
    guard let kind = reference?["kind"]?.text, let name = reference?["name"]?.text else {
      return nil
    }
    return object(kind, name, namespace: reference?["namespace"], from: owner)
  }

  func machineTemplate(of plane: ClusterAPIObject) -> ClusterAPIObject? {
    object(namedBy: plane.machineTemplateReference, in: plane)
  }

  /// Returns the named object in the given namespace, or in `owner`'s if none is given.
  func object(
    _ kind: String, _ name: String, namespace: DataNode?, from owner: ClusterAPIObject
  ) -> ClusterAPIObject? {
    owner.reachable(objectsByKey["\(kind)/\(name)"] ?? [], in: namespace).first
  }

  /// Returns whether clusters in different namespaces have this cluster's name.
  func isAmbiguous(_ cluster: ClusterAPIObject) -> Bool {
    objectsByKey["Cluster/\(cluster.rawName)"]?.contains { $0.namespace != cluster.namespace }
      == true
  }

  /// Returns the cluster's control-plane Machines.
  func machines(of cluster: ClusterAPIObject) -> [ClusterAPIObject] {
    cluster.reachable(machines[cluster.rawName] ?? [])
  }

  /// Returns the cluster's worker groups. If the file has only one cluster, this includes the
  /// groups that name no cluster.
  func workers(of cluster: ClusterAPIObject) -> [ClusterAPIObject] {
    cluster.reachable(
      (workers[cluster.rawName] ?? []) + (clusters.count == 1 ? workers[nil] ?? [] : []))
  }
}

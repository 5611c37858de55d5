internal import ClusterModel

/// One `kubectl get` that haplan sends to a running cluster.
///
/// To query something new, add a request to `all` and its permission to docs/running-cluster.md.
struct LiveRequest: Sendable {
  /// The effect of a failure of the request on `status` and `can-drain`.
  enum Role: Sendable {
    /// The request shows what runs where. Without it, no machine is safe to drain.
    case topology(affects: [FailureClass])
    /// The request shows health only. Without it, workers are still safe to drain.
    case health(affects: [FailureClass])
    /// A failure is reported and changes no answer.
    case optional
    /// The request shows how clients are configured. Any failure is listed as not checked.
    case clients
  }

  /// The clusters that the request applies to, detected by strings in the objects read so far.
  enum Condition: Sendable {
    case always
    case ifSeen(StaticString)
    case unlessSeen([StaticString])
  }

  /// The noun phrase for the data, as in "could not read the control-plane pods".
  let subject: String
  let resource: String
  var namespace: String?
  /// The arguments after the resource: a name or a selector.
  var arguments: [String] = []
  var role: Role
  var condition = Condition.always
  /// Whether the request is about certificates or etcd's size. If it fails, the summary lists them as not checked.
  var isMaintenance = false

  /// The arguments for kubectl.
  var kubectlArguments: [String] {
    (namespace.map { ["--namespace", $0] } ?? []) + ["get", resource] + arguments
      + (resource == "--raw" ? [] : ["--output", "json"])
  }

  /// A short command that tries the same resource.
  var command: String {
    if let path = nonResourcePath { return "kubectl get --raw \(path)" }
    let everywhere = arguments.contains("--all-namespaces") ? " -A" : ""
    return "kubectl get \(plural)" + (namespace.map { " -n \($0)" } ?? everywhere)
  }

  /// The path of a request that is not for a resource, such as `/metrics`.
  private var nonResourcePath: String? {
    resource == "--raw" ? arguments.first { !$0.hasPrefix("/api/") } : nil
  }

  private var plural: String {
    switch resource {
    case "--raw": "nodes"
    case "node", "configmap": resource + "s"
    default: resource
    }
  }

  /// The RBAC permission that the request needs, as in "grant `list` on pods in kube-system".
  var permission: String {
    if let path = nonResourcePath { return "`get` on the URL \(path)" }
    let isNamed = resource != "--raw" && arguments.first.map { !$0.hasPrefix("-") } == true
    return "`\(isNamed ? "get" : "list")` on \(plural)" + (namespace.map { " in \($0)" } ?? "")
  }
}

extension LiveRequest {
  private static let wholeTopologyRole = Role.topology(affects: [.etcdMember, .apiServer])
  private static let rolePrefix = "node-role.kubernetes.io/"
  private static let controlPlane = rolePrefix + "control-plane"

  /// The first request. If it fails, the cluster counts as unreachable.
  static let controlPlaneNodes = nodes(controlPlane)

  /// Kubernetes 1.26 marks these leases with `k8s.io/component`, and later releases with
  /// `apiserver.kubernetes.io/identity`. The host name label selects both in one request.
  static let identityLeases = LiveRequest(
    subject: "the API server leases", resource: "leases", namespace: "kube-system",
    arguments: ["--selector", "kubernetes.io/hostname"],
    role: .health(affects: [.etcdMember, .apiServer]))

  /// Label selectors cannot express "or", so each label that marks a control-plane node takes a request.
  private static let otherNodes =
    (["master", "controlplane", "etcd", "arbiter"].map { rolePrefix + $0 }
    + ["kubernetes.io/role=master", "node.kubernetes.io/microk8s-controlplane"])
    .map { nodes("\($0),!\(controlPlane)") }

  /// The requests that do not depend on the names in earlier responses.
  static let all: [LiveRequest] =
    [controlPlaneNodes] + otherNodes + [
      pods("tier=control-plane"),
      pods(
        "k8s-app in (kube-apiserver,kube-controller-manager,kube-scheduler,etcd-manager-main,"
          + "etcd-manager-events,etcd-manager-leases),tier!=control-plane"),
      identityLeases,
      LiveRequest(
        subject: "the API server endpoints", resource: "endpointslices", namespace: "default",
        arguments: ["--selector", "kubernetes.io/service-name=kubernetes"],
        role: .health(affects: [.apiServer])),
      LiveRequest(
        subject: "the kubeadm config", resource: "configmap", namespace: "kube-system",
        arguments: ["kubeadm-config", "--ignore-not-found"], role: .topology(affects: []),
        condition: .unlessSeen(["+k3s", "+rke2", "+k0s", "Talos (", "openshift.io"])),
      LiveRequest(
        subject: "the etcd members", resource: "etcdmembers.etcd.k0sproject.io",
        role: .topology(affects: [.etcdMember]), condition: .ifSeen("+k0s")),
      LiveRequest(
        subject: "the etcd members", resource: "configmap", namespace: "openshift-etcd",
        arguments: ["etcd-endpoints"], role: .topology(affects: [.etcdMember]),
        condition: .ifSeen("openshift")),
      LiveRequest(
        subject: "the etcd pods", resource: "pods", namespace: "openshift-etcd",
        arguments: ["--selector", "k8s-app=etcd"], role: .health(affects: [.etcdMember]),
        condition: .ifSeen("openshift")),
    ]

  /// Any one node. It identifies the distribution when the control plane has no nodes.
  static let sampleNode = LiveRequest(
    subject: "the nodes", resource: "--raw", arguments: ["/api/v1/nodes?limit=1"],
    role: wholeTopologyRole)

  /// Every other node. The API cannot select nodes by address, so haplan filters the list itself.
  static let remainingNodes = LiveRequest(
    subject: "the nodes that may run etcd", resource: "nodes",
    arguments: ["--selector", "!\(controlPlane)"], role: .topology(affects: [.etcdMember]))

  /// The same nodes, for their versions and labels.
  static let workers = LiveRequest(
    subject: "the workers", resource: "nodes", arguments: remainingNodes.arguments, role: .clients)

  static func node(named name: String) -> LiveRequest {
    LiveRequest(
      subject: "node \(name)", resource: "node", arguments: [name, "--ignore-not-found"],
      role: wholeTopologyRole)
  }

  private static func nodes(_ selector: String) -> LiveRequest {
    LiveRequest(
      subject: "the control-plane nodes", resource: "nodes", arguments: ["--selector", selector],
      role: wholeTopologyRole)
  }

  private static func pods(_ selector: String) -> LiveRequest {
    LiveRequest(
      subject: "the control-plane pods", resource: "pods", namespace: "kube-system",
      arguments: ["--selector", selector], role: wholeTopologyRole)
  }
}

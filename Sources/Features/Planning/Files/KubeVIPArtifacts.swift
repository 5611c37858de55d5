internal import Syntax

/// Generates kube-vip's manifests, for ARP mode and the control plane only.
extension EmittedCluster {
  /// Static pods, or a DaemonSet for k3s and RKE2. kubespray installs kube-vip from its variables.
  var kubeVIP: [Artifact] {
    guard let virtualIP, let first = controlPlaneNodes.first, installer != .kubespray else {
      return []
    }
    if installer?.embedsEtcd == true {
      // The first server applies the file, but it configures all of them.
      return [
        Artifact(
          on: nil, "kube-vip.yaml",
          ["# To be applied by \(first.name)."] + Self.access + daemonSet(virtualIP))
      ]
    }
    return balancers.map { node in
      let header = ["# \(title(of: node))", "apiVersion: v1", "kind: Pod", Self.metadata, "spec:"]
      let kubeconfig = [
        "    volumeMounts:", "      - {name: kubeconfig, mountPath: /etc/kubernetes/admin.conf}",
        "volumes:",
        "  # During `kubeadm init`, this must be super-admin.conf; see README.md.",
        "  - name: kubeconfig", "    hostPath: {path: /etc/kubernetes/admin.conf, type: File}",
        "# kube-vip connects to the local API server under this name.", "hostAliases:",
        "  - {ip: 127.0.0.1, hostnames: [kubernetes]}",
      ]
      return Artifact(
        on: node, "kube-vip.yaml", header + (podSpec(virtualIP) + kubeconfig).map { "  " + $0 })
    }
  }

  private static let metadata = "metadata: {name: kube-vip, namespace: kube-system}"

  /// Returns a pod spec that ends with its container. Without `vip_interface`, kube-vip uses the interface
  /// of the default route.
  private func podSpec(_ vip: EmittedAddress) -> [String] {
    let settings = [
      ("port", "\(StandardPort.apiServer)"), ("cp_enable", "true"), ("cp_namespace", "kube-system"),
      ("vip_arp", "true"), ("vip_leaderelection", "true"), ("vip_leaseduration", "15"),
      // The deadline must outlast two etcd elections, which take 5 s each in k3s and RKE2.
      ("vip_renewdeadline", installer?.embedsEtcd == true ? "11" : "10"), ("vip_retryperiod", "2"),
    ]
    return [
      "hostNetwork: true", "priorityClassName: system-node-critical", "containers:",
      "  - name: kube-vip",
      "    image: ghcr.io/kube-vip/kube-vip:v1.2.3", "    args: [manager]", "    securityContext:",
      "      capabilities: {drop: [ALL], add: [NET_ADMIN, NET_RAW]}", "    env:",
      "      - {name: address, value: \"\(vip.text)\"}\(EmittedAddress.mark(vip))",
      "      - {name: vip_nodename, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}",
    ] + settings.map { "      - {name: \($0), value: \"\($1)\"}" }
  }

  private func daemonSet(_ vip: EmittedAddress) -> [String] {
    let placement = [
      "serviceAccountName: kube-vip",
      "nodeSelector: {node-role.kubernetes.io/control-plane: \"true\"}",
      "tolerations: [{operator: Exists}]",
    ]
    let localAPI = [
      "# Renew the lease through this node's API server, so that the VIP leaves if that fails.",
      "- {name: KUBERNETES_SERVICE_HOST, value: \"\(hasIPv6Nodes ? "::1" : "127.0.0.1")\"}",
      "- {name: KUBERNETES_SERVICE_PORT, value: \"\(StandardPort.apiServer)\"}",
    ].map { "      " + $0 }
    return [
      "apiVersion: apps/v1", "kind: DaemonSet", Self.metadata, "spec:",
      "  selector: {matchLabels: {app: kube-vip}}",
      "  template:", "    metadata: {labels: {app: kube-vip}}", "    spec:",
    ] + (placement + podSpec(vip) + localAPI).map { "      " + $0 }
  }

  private static let access = [
    "apiVersion: v1", "kind: ServiceAccount", metadata, "---",
    "apiVersion: rbac.authorization.k8s.io/v1", "kind: ClusterRole", "metadata: {name: kube-vip}",
    "rules:",
    "  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, list, watch, create, update]}",
    "  - {apiGroups: [\"\"], resources: [nodes], verbs: [get, list, watch, update, patch]}", "---",
    "apiVersion: rbac.authorization.k8s.io/v1", "kind: ClusterRoleBinding",
    "metadata: {name: kube-vip}",
    "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kube-vip}",
    "subjects:",
    "  - {kind: ServiceAccount, name: kube-vip, namespace: kube-system}", "---",
  ]
}

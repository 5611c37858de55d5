import ClusterModel
import Syntax

struct KubeVIPAdminConfAtInit: Rule {
  private static let impliedInitGrade = Grade(
    "if only an InitConfiguration or Cluster API implies `kubeadm init`", lab: .note,
    standard: .note, prod: .note)

  static let about = RuleMetadata(
    name: "kube-vip-admin-conf-at-init", category: .loadBalancer,
    grades: [.alwaysWarning, impliedInitGrade],
    summary: "kube-vip uses admin.conf during `kubeadm init` on Kubernetes 1.29 or later.",
    rationale: """
      Since 1.29, admin.conf has no permissions until kubeadm creates its ClusterRoleBinding. kubeadm \
      does that through the VIP, which kube-vip takes only after it has written a lease, so \
      `kubeadm init` times out. Nodes that join later are not affected.
      """,
    remedy: """
      On the first node, set the hostPath to /etc/kubernetes/super-admin.conf, and change it back after \
      `kubeadm init`.
      """,
    sources: ["kube-vip/kube-vip#684"],
    examples: [
      .bad(exampleScript("⟦/etc/kubernetes/admin.conf⟧", "v1.32.3"), file: "first-node.sh"),
      .good(exampleScript("/etc/kubernetes/super-admin.conf", "v1.32.3"), file: "first-node.sh"),
      .good(exampleScript("/etc/kubernetes/admin.conf", "v1.28.9"), file: "first-node.sh"),
    ])

  private static func exampleScript(_ kubeconfig: String, _ version: String) -> String {
    "#!/bin/sh\ncat > /etc/kubernetes/manifests/kube-vip.yaml <<EOF\n"
      + ExampleAddresses.kubeVIP(kubeconfig: kubeconfig)
      + "EOF\nkubeadm init --kubernetes-version \(version) --control-plane-endpoint 10.0.0.9:6443\n"
  }

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    let mounts = cluster.balancers.compactMap(\.kubeVIP).filter { $0.electsLeader.value == true }
      .compactMap(\.kubeconfig).filter { $0.value.hasSuffix("/admin.conf") }
    // A cluster that is known to be running is past `kubeadm init`.
    guard let first = mounts.first, cluster.stated.outages == nil, cluster.endpointNode == nil,
      let version = cluster.version, version >= KubernetesVersion(major: 1, minor: 29, patch: nil)
    else { return [] }
    let files = cluster.files.compactMap(view.file).map(\.withoutComments)
    func mentions(_ word: StaticString) -> Bool {
      files.contains { ByteSearch.contains(word, in: $0.bytes) }
    }
    let runsInit = cluster.formats.contains(.commandLine) && mentions("kubeadm init")
    // Any mention of super-admin.conf is assumed to be the workaround, such as a `sed` before the
    // init.
    guard runsInit || mentions("kind: InitConfiguration") || cluster.formats.contains(.clusterAPI),
      !mentions("super-admin")
    else { return [] }
    var violation = Violation(
      "kube-vip uses admin.conf, which has no permissions during `kubeadm init` since Kubernetes "
        + "1.29, so creating the cluster times out", at: first.span)
    violation.help =
      "mount /etc/kubernetes/super-admin.conf on the first node until `kubeadm init` has finished"
    violation.grade = runsInit ? nil : Self.impliedInitGrade
    return [violation]
  }
}

import ClusterModel
import Syntax

struct KubeVIPAdminConfAtInit: Rule {
  private static let impliedInitGrade = Grade(
    "if only an InitConfiguration or Cluster API implies `kubeadm init`", lab: .note,
    standard: .note, prod: .note)
  private static let unknownPatchGrade = Grade(
    "if the release has a fix, and the patch version is unknown", lab: .note, standard: .note,
    prod: .note)

  /// The minor releases of Kubernetes 1 whose first patch has the fault.
  private static let affectedMinors = 29...36
  /// For a minor release, the first patch whose `kubeadm init` uses the node's own API server.
  private static let fixedPatches = [33: 12, 34: 8, 35: 5, 36: 1]

  static let about = RuleMetadata(
    name: "kube-vip-admin-conf-at-init", category: .loadBalancer,
    grades: [.alwaysWarning, impliedInitGrade, unknownPatchGrade],
    summary:
      "kube-vip uses admin.conf during `kubeadm init`, before that file has any permissions.",
    rationale: """
      Since 1.29, admin.conf has no permissions until kubeadm creates its ClusterRoleBinding. kubeadm \
      does that through the VIP, which kube-vip takes only after it has written a lease, so \
      `kubeadm init` times out. Nodes that join later are not affected. kubeadm 1.33.12, 1.34.8, \
      1.35.5, 1.36.1 and 1.37 fix this by using the node's own API server.
      """,
    remedy: """
      On the first node, set the hostPath to /etc/kubernetes/super-admin.conf, and change it back after \
      `kubeadm init`.
      """,
    sources: ["kube-vip/kube-vip#684", "kubernetes/kubernetes#138449"],
    examples: [
      .bad(exampleScript("⟦/etc/kubernetes/admin.conf⟧", "v1.32.3"), file: "first-node.sh"),
      .good(exampleScript("/etc/kubernetes/super-admin.conf", "v1.32.3"), file: "first-node.sh"),
      .good(exampleScript("/etc/kubernetes/admin.conf", "v1.28.9"), file: "first-node.sh"),
      .good(exampleScript("/etc/kubernetes/admin.conf", "v1.35.5"), file: "first-node.sh"),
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
      let version = cluster.version, Self.mayBeAffected(version)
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

    let fixedRelease = Self.fixedPatches[version.minor].map { "1.\(version.minor).\($0)" }
    let mayBeFixed = fixedRelease != nil && version.patch == nil
    var violation = Violation(
      "kube-vip uses admin.conf, which has no permissions during `kubeadm init` since Kubernetes "
        + "1.29, so creating the cluster \(mayBeFixed ? "may time" : "times") out", at: first.span)
    let workaround =
      "mount /etc/kubernetes/super-admin.conf on the first node until `kubeadm init` has finished"
    let isDefaultOfGenerator = cluster.balancers.contains { $0.kubeVIP?.span == first.span }
    if isDefaultOfGenerator { violation.label = "--k8sConfigPath defaults to admin.conf" }
    violation.help =
      fixedRelease.map { "use kubeadm \($0) or later, or \(workaround)" } ?? workaround
    if !runsInit { violation.grade = Self.impliedInitGrade }
    if mayBeFixed { violation.grade = Self.unknownPatchGrade }
    return [violation]
  }

  /// Returns whether kubeadm has the fault in this version, or in some patch if the version gives none.
  private static func mayBeAffected(_ version: KubernetesVersion) -> Bool {
    guard version.major == 1, affectedMinors.contains(version.minor) else { return false }
    guard let patch = version.patch, let fixedPatch = fixedPatches[version.minor] else {
      return true
    }
    return patch < fixedPatch
  }
}

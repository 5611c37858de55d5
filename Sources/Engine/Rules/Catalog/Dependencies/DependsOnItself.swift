import ClusterModel
import Syntax

struct DependsOnItself: Rule {
  private static let deadlockGrade = Grade.refused.only(
    "the plugin needs a Secret that it encrypts")

  static let about = RuleMetadata(
    name: "depends-on-itself", category: .recovery, grades: [.alwaysWarning, deadlockGrade],
    summary: "A KMS plugin needs the API server that it unlocks.",
    rationale: """
      An API server is not ready until its KMS plugin responds. A kubelet starts the pods of a DaemonSet \
      only after it has reached an API server, so after a restart of all control-plane nodes each waits \
      for the other. If the plugin also reads its credentials from a Secret that it has encrypted, the \
      cluster cannot start without an operator.
      """,
    remedy: """
      Run the plugin as a static pod or a systemd unit on every control-plane node, with its credentials \
      in a file.
      """,
    sources: ["kubernetes.io, Using a KMS provider for data encryption"],
    examples: [
      .bad(daemonSet, file: "plugin.yaml", beside: beside),
      .good(staticPod, file: "plugin.yaml", beside: beside),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let objects = view.cluster.stated.objects
    return objects.kmsProviders.compactMap { provider in
      guard let plugin = objects.daemonSet(serving: provider) else { return nil }
      let (name, secret) = (plugin.name.value, provider.encryptsSecrets ? plugin.secret : nil)
      var violation = Violation(
        secret.map {
          "KMS plugin \(name) needs Secret \($0.value), which only the plugin can decrypt, so it "
            + "cannot start after all control-plane nodes restart"
        } ?? "KMS plugin \(name) is a DaemonSet, so it needs the API server that it unlocks",
        at: secret?.span ?? plugin.name.span)
      violation.notes = [
        "kube-apiserver needs kms provider \(provider.name.value) at \(provider.socket), DaemonSet "
          + "\(name) serves that socket, and the kubelet needs kube-apiserver to "
          + (secret.map { "read Secret \($0.value)" } ?? "start the DaemonSet's pod")
      ]
      if secret != nil {
        violation.grade = Self.deadlockGrade
        violation.notes.append("the outage is stuck until you start the plugin by hand on one node")
      }
      violation.help = "run the plugin as a static pod, with its credentials in a file"
      violation.cause = name
      return violation
    }
  }

  private static let daemonSet = """
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: ⟦kms-plugin⟧}
    spec:
      template:
        spec:
          containers: [{name: plugin, image: kms-plugin}]
          volumes: [{name: socket, hostPath: {path: /run/kms}}]

    """

  private static let staticPod = """
    apiVersion: v1
    kind: Pod
    metadata: {name: kms-plugin}
    spec:
      containers: [{name: plugin, image: kms-plugin}]
      volumes: [{name: socket, hostPath: {path: /run/kms}}]

    """

  private static let beside = [
    "cluster.yaml": ExampleCluster.spec("controlPlane: {count: 3}", "etcd: stacked"),
    "encryption.yaml": """
    apiVersion: apiserver.config.k8s.io/v1
    kind: EncryptionConfiguration
    resources:
      - resources: [secrets]
        providers:
          - kms: {apiVersion: v2, name: vault, endpoint: "unix:///run/kms/plugin.sock"}

    """,
  ]
}

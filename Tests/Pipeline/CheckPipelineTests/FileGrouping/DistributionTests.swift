import CheckPipeline
import PipelineTestSupport
import Reports
import Testing

/// Files of different distributions are never one cluster because of their directories alone.
@Suite struct DistributionTests {
  private static let server =
    "cluster-init: true\ntls-san: [api.test]\nwrite-kubeconfig-mode: 644\n"
  private static let kubeadm = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
  private static let talos = """
    version: v1alpha1
    machine:
      type: controlplane
    cluster:
      controlPlane:
        endpoint: https://10.1.0.9:6443

    """

  private static func apiServerPod(certificates: String) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-apiserver, namespace: kube-system}
    spec:
      containers:
        - name: kube-apiserver
          command: [kube-apiserver, --client-ca-file=\(certificates)/ca.crt]

    """
  }

  private static func workers(version: String) -> String {
    "NAME   STATUS   ROLES    AGE   VERSION\nw1     Ready    <none>   9d    \(version)\n"
  }

  private func clusterCount(_ files: [(path: String, text: String)]) throws -> Int {
    let repository = try TestRepository(files)
    return withExtendedLifetime(repository) { repository.read().clusters.count }
  }

  @Test func `sibling directories of different distributions are separate clusters`() throws {
    let files = [
      ("k3s/s1/config.yaml", Self.server), ("rke2/s1/config.yaml", Self.server),
      ("blue/controlplane.yaml", Self.talos),
      ("green/kube-apiserver.yaml", Self.apiServerPod(certificates: "/etc/kubernetes/pki")),
    ]
    #expect(try clusterCount(files) == 4)
  }

  @Test func `node lists of different managed services are separate clusters`() throws {
    let files = [
      ("one/nodes.txt", Self.workers(version: "v1.33.1-eks-1a2b3c4")),
      ("two/nodes.txt", Self.workers(version: "v1.33.1-gke.100")),
    ]
    #expect(try clusterCount(files) == 2)
  }

  @Test func `a kubeadm config does not absorb a Talos node`() throws {
    let files = [("kubeadm.yaml", Self.kubeadm), ("cp1/controlplane.yaml", Self.talos)]
    #expect(try clusterCount(files) == 2)
  }

  @Test func `an RKE2 server keeps its static pods and its peers`() throws {
    let pod = Self.apiServerPod(certificates: "/var/lib/rancher/rke2/server/tls")
    let files = [
      ("s1/etc/rancher/rke2/config.yaml", Self.server), ("s1/kube-apiserver.yaml", pod),
      ("s2/config.yaml", "server: https://s1:9345\ntls-san: [api.test]\ncni: cilium\n"),
    ]
    #expect(try clusterCount(files) == 1)
  }
}

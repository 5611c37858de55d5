import Fixing
import Testing

struct FixedFilesTests {
  @Test(arguments: [
    ("/etc/kubernetes/manifests/kube-apiserver.yaml", true),
    ("/srv/tree/etc/kubernetes/manifests/kube-apiserver.yaml", false),
    ("/var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml", true),
    ("/repo/pod-manifests", false), ("/repo/manifests/kube-apiserver.yaml", false),
  ])
  func `directories that a kubelet watches are recognized`(path: String, isStaticPodPath: Bool) {
    #expect(FixedFiles.isStaticPodPath(path) == isStaticPodPath)
  }
}

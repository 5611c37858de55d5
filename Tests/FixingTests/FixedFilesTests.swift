import Fixing
import Testing

struct FixedFilesTests {
  @Test(arguments: [
    ("/etc/kubernetes/manifests/kube-apiserver.yaml", true),
    ("/srv/tree/etc/kubernetes/manifests/kube-apiserver.yaml", false),
    ("/var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml", true),
    ("/repo/pod-manifests", false), ("/repo/manifests/kube-apiserver.yaml", false),
  ])
  func `folders that a kubelet watches are known`(path: String, isLive: Bool) {
    #expect(FixedFiles.isLive(path) == isLive)
  }
}

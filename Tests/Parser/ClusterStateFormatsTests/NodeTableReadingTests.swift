import ClusterModel
import FormatSupport
import FormatTestSupport
import Syntax
import Testing

/// Tests pasted tables, with and without header rows.
@Suite struct NodeTableReadingTests {
  private func part(_ text: String) throws -> ClusterFragment {
    try #require(Rendering(text, path: "paste.txt").result.parts.first)
  }

  @Test func `a node table without a header may be incomplete`() throws {
    let nodes = """
      cp1   Ready      control-plane   90d   v1.31.2
      cp2   NotReady   control-plane   90d   v1.31.2
      w1    Ready      <none>          90d   v1.31.2
      """
    let told = try part("NAME  STATUS     ROLES           AGE   VERSION\n" + nodes)
    let bare = try part("$ kubectl get nodes --no-headers\n" + nodes)
    for part in [told, bare] {
      #expect(part.nodes.map(\.name) == ["cp1", "cp2"])
      #expect(part.stated.outages?.count == 1)
    }
    #expect(told.nodesStatedAt != nil && bare.nodesStatedAt == nil)
  }

  @Test(arguments: ["", "kube-system   "])
  func `pod rows filtered by grep are read`(_ namespace: String) throws {
    let part = try part(
      """
      $ kubectl get pods -n kube-system | grep -E 'etcd|apiserver'
      \(namespace)etcd-cp1             1/1   Running            0             40d
      \(namespace)etcd-cp2             0/1   CrashLoopBackOff   7 (3h ago)    40d
      \(namespace)kube-apiserver-cp1   1/1   Running            0             40d
      \(namespace)kube-apiserver-cp2   1/1   Running            0             40d
      """)
    #expect(part.nodes.map(\.name) == ["cp1", "cp2"])
    #expect(part.members.compactMap(\.node?.value) == ["cp1", "cp2"])
    #expect(part.stated.outages?.count == 1)
  }

  @Test func `the endpoints of the kubernetes Service are API servers`() throws {
    let part = try part(
      """
      NAME         ENDPOINTS                                               AGE
      kubernetes   10.0.0.1:6443,10.0.0.2:6443,10.0.0.3:6443 + 1 more...   90d
      web          10.0.0.9:80                                             90d
      """)
    #expect(part.stated.serving.map(\.value) == ["10.0.0.1", "10.0.0.2", "10.0.0.3", ""])
  }

  @Test func `Talos machines from two nodes are read`() throws {
    let part = try part(
      """
      NODE       NAMESPACE   TYPE     ID     VERSION   HOSTNAME   MACHINE TYPE   OS               ADDRESSES
      10.0.0.1   cluster     Member   cp-1   1         cp-1       controlplane   Talos (v1.9.1)   ["10.0.0.1"]
      10.0.0.1   cluster     Member   w-1    1         w-1        worker         Talos (v1.9.1)   ["10.0.0.3"]
      10.0.0.2   cluster     Member   cp-1   1         cp-1       controlplane   Talos (v1.9.1)   ["10.0.0.1"]
      """)
    #expect(part.nodes.map(\.name) == ["cp-1"])
    #expect(part.stated.workers?.value == 1)
  }

  /// Text copied from a web page has no-break spaces, and terminal output has color codes.
  @Test func `no-break spaces and color codes separate cells`() throws {
    let table = """
      NAME   STATUS     ROLES           AGE   VERSION
      cp1    Ready      control-plane   90d   v1.31.2
      cp2    NotReady   control-plane   90d   v1.31.2
      """
    let coloured = table.replacing(" Ready", with: " \u{1B}[32mReady\u{1B}[0m")
    for text in [table.replacing(" ", with: "\u{A0}"), coloured] {
      #expect(try part(text).nodes.map(\.name) == ["cp1", "cp2"])
    }
    let members =
      "8211f1d0f64f3269, started, m1, https://10.0.0.1:2380, https://10.0.0.1:2379, false"
    let read = try part(members.replacing(" ", with: "\u{A0}"))
    #expect(read.members.first?.clientURLs.map(\.value) == ["https://10.0.0.1:2379"])
  }
}

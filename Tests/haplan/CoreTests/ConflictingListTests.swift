import ClusterModel
import Rules
import Testing

/// Two lists of which neither contains the other are reported, and never added up.
@Suite struct ConflictingListTests {
  private func urls(_ hosts: [Int]) -> [String] { hosts.map { "https://10.4.0.\($0):2379" } }

  private func kubeadm(etcd hosts: [Int]? = nil) -> String {
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.mill.test:6443\n"
      + (hosts.map { "etcd: {external: {endpoints: [\(urls($0).joined(separator: ", "))]}}\n" }
        ?? "")
  }

  private func apiServers(listing lists: [Int]...) -> [String: String] {
    let units = lists.enumerated().map { index, hosts in
      let flags =
        "--advertise-address=10.5.0.\(index + 1) --etcd-servers=\(urls(hosts).joined(separator: ","))"
      return (
        "cp\(index + 1)/kube-apiserver.service",
        "[Service]\nExecStart=/usr/bin/kube-apiserver \(flags)\n"
      )
    }
    return Dictionary(uniqueKeysWithValues: units)
  }

  @Test(arguments: [[4, 5, 6], [3, 4, 5], [1, 2, 4]])
  func `kubeadm would restore its old list`(current: [Int]) throws {
    var files = apiServers(listing: current, current, current)
    files["kubeadm.yaml"] = kubeadm(etcd: [1, 2, 3])
    let checked = try Checked(files: files)

    #expect(checked.cluster.etcd.members.map(\.name) == current.map { "10.4.0.\($0)" })
    let findings = checked.findings(in: .etcdEndpoints)
    findings.expect(
      "error[etcd-servers-differ]", text: "kubeadm replaces --etcd-servers with this list from")
    #expect(findings.allSatisfy { $0.fixes.isEmpty && !$0.related.isEmpty })
  }

  @Test func `one API server with another list adds no members`() throws {
    let checked = try Checked(files: apiServers(listing: [1, 2, 3], [1, 2, 3], [3, 4, 5]))
    #expect(checked.cluster.etcd.voters.count == 3)

    let findings = checked.findings(in: .etcdEndpoints)
    #expect(!findings.isEmpty)
    #expect(!findings.flatMap(\.fixes).contains { $0.safety == .safe })
  }

  @Test func `a shorter list is no conflict`() throws {
    var files = apiServers(listing: [1, 2], [1, 2], [1, 2])
    files["kubeadm.yaml"] = kubeadm(etcd: [1, 2, 3])
    let checked = try Checked(files: files)
    #expect(checked.cluster.etcd.voters.count == 3)
    #expect(checked.findings(of: "etcd-servers-differ").isEmpty)
  }

  @Test(arguments: [([3, 4, 5], 3), ([4, 5, 6], 3), ([1, 2], 3), ([1, 2, 3, 4, 5], 5)])
  func `backends give no more nodes than the longest list`(second: [Int], count: Int) throws {
    func proxy(_ hosts: [Int]) -> String {
      "listen api\n  mode tcp\n  bind *:6443\n"
        + hosts.map { "  server n\($0) 10.5.0.\($0):6443 check\n" }.joined()
    }

    let checked = try Checked(files: [
      "kubeadm.yaml": kubeadm(), "lb1/haproxy.cfg": proxy([1, 2, 3]),
      "lb2/haproxy.cfg": proxy(second),
    ])
    #expect(checked.cluster.controlPlaneNodes.count == count)

    let findings = checked.findings(of: "lb-backend-missing")
    let isConflict =
      !Set(second).isSubset(of: [1, 2, 3]) && !Set(second).isSuperset(of: [1, 2, 3])
    #expect(findings.map(\.fixes.isEmpty) == [isConflict])
  }

  @Test func `differing bootstrap lists add no nodes`() throws {
    var files = ["kubeadm.yaml": kubeadm()]
    for (own, list) in [(1, [1, 2, 3]), (2, [1, 2, 3]), (3, [3, 4, 5])] {
      let members = list.map { "n\($0)=https://10.5.0.\($0):2380" }.joined(separator: ",")
      files["n\(own)/etcd.service"] =
        "[Service]\nExecStart=/usr/bin/etcd --name=n\(own) --initial-advertise-peer-urls=https://10.5.0.\(own):2380 --initial-cluster=\(members)\n"
    }

    let checked = try Checked(files: files)
    #expect(checked.cluster.controlPlaneNodes.count <= 3)
    #expect(checked.findings(in: .quorum, .drift).text.contains("n4"))
  }
}

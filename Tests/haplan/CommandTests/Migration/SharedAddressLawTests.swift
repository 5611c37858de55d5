import CommandTestSupport
import TestSupport
import Testing

/// No runbook logs in to a VIP, or to a name that several members share.
@Suite struct SharedAddressLawTests {
  private static let sharedHosts = ["10.6.0.20", "etcd.lab.example"]

  /// Returns three etcd units that advertise one client address, and that may listen on it too.
  private static func units(sharing host: String, listens: Bool) -> [String: String] {
    let list = (1...3).map { "e\($0)=http://10.6.0.\($0):2380" }.joined(separator: ",")
    return Dictionary(
      uniqueKeysWithValues: (1...3).map { number in
        let flags = [
          "name=e\(number)", "data-dir=/var/lib/etcd", "initial-cluster=\(list)",
          "initial-advertise-peer-urls=http://10.6.0.\(number):2380",
          "listen-peer-urls=http://0.0.0.0:2380",
          "advertise-client-urls=http://\(host):2379",
          "listen-client-urls=http://\(listens ? "10.6.0.20" : "0.0.0.0"):2379",
        ]
        return (
          "e\(number)/etcd.service",
          "[Service]\nExecStart=/usr/bin/etcd --\(flags.joined(separator: " --"))\n"
        )
      })
  }

  /// Returns a spec whose members have only the shared host, each with a port of its own.
  private static func spec(sharing host: String) -> [String: String] {
    let members = (1...3).map { "{name: e\($0), clientURL: \"http://\(host):\($0)2379\"}" }
    return [
      "cluster.yaml":
        "controlPlane: {count: 2}\netcd: {topology: external, members: [\(members.joined(separator: ", "))]}\n"
    ]
  }

  private static let inputs = sharedHosts.flatMap {
    [units(sharing: $0, listens: false), units(sharing: $0, listens: true), spec(sharing: $0)]
  }
  private static let requests = ["--dead e3", "--dead e2,e3 --recover", "--dead e1"]

  private func runbook(_ request: String, for files: [String: String]) throws -> String {
    try TemporaryDirectory(files: files).haplan("migrate . --tool none -o markdown \(request)")
      .stdout
  }

  @Test(arguments: inputs.indices.sampled.sliced, requests)
  func `no ssh goes to a shared address`(input: Int, request: String) throws {
    let text = try runbook(request, for: Self.inputs[input])
    let logins = text.matches(of: /(?:ssh|scp) (?:-\S+ )*(\S+)|for host in ([^;]*)/).map {
      $0.1 ?? $0.2 ?? ""
    }

    #expect(!logins.isEmpty, "\(text)")
    #expect(
      logins.filter { login in Self.sharedHosts.contains { login.contains($0) } } == [], "\(text)")
  }

  @Test func `a member's machine comes from its peer URL`() throws {
    let text = try runbook("--dead e3", for: Self.units(sharing: "10.6.0.20", listens: true))
    #expect(text.contains("ssh 10.6.0.3 -- sudo systemctl disable --now etcd"), "\(text)")
    #expect(!text.contains("_HOST"))
    #expect(text.contains("ETCDCTL_ENDPOINTS=http://10.6.0.1:2379,http://10.6.0.2:2379"), "\(text)")
  }

  @Test func `a machine that nothing identifies is a marked placeholder`() throws {
    let text = try runbook("--dead e3", for: Self.spec(sharing: "etcd.lab.example"))
    #expect(
      text.contains("ssh MEMBER_3_HOST") && text.contains("machine's own address in place of"),
      "\(text)")
  }
}

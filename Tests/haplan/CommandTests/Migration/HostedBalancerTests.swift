import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Whatever shares a node with the control plane moves before that node is retired.
@Suite struct HostedBalancerTests {
  private typealias Step = (title: String, run: String, verify: [String])

  private static func spec(_ nodes: [Int], _ lines: String...) -> String {
    let list = nodes.map { "{name: n\($0), address: 10.5.0.\($0), domains: {rack: r\($0)}}" }
    return Specs.spec(
      named: "dc", "controlPlane: {nodes: [\(list.joined(separator: ", "))]}", "etcd: stacked")
      + lines.map { "  \($0)\n" }.joined()
  }

  private static func proxies(_ kind: String, on nodes: [Int]) -> String {
    let list = zip(["east", "west"], nodes).map {
      "{name: \($0), kind: \(kind), node: n\($1), vip: 10.5.0.99}"
    }
    return "loadBalancers: [\(list.joined(separator: ", "))]"
  }

  private func steps(_ from: String, _ to: String, _ words: [String] = ["--tool", "kubeadm"]) throws
    -> [Step]
  {
    let directory = try TemporaryDirectory()
    try directory.write("from.yaml", from)
    try directory.write("to.yaml", to)
    let result = try Haplan.run(
      ["migrate", "from.yaml", "to.yaml", "-o", "json"] + words, cwd: directory.url)
    return try #require(try result.json()["steps"] as? [[String: Any]]).map { step in
      (
        ["action", "target", "machine"].compactMap { step[$0] as? String }.joined(separator: " "),
        (step["run"] as? [String] ?? []).joined(),
        (step["verify"] as? [[String: Any]] ?? []).compactMap { $0["run"] as? String }
      )
    }
  }

  private func expectOrder(_ steps: [Step], _ titles: String...) {
    #expect(steps.map(\.title).filter(titles.contains) == titles, "\(steps.map(\.title))")
  }

  @Test(arguments: ["kubeadm", "kubespray", "none"], [true, false])
  func `a proxy and its VIP move first`(_ tool: String, _ isListed: Bool) throws {
    let to =
      isListed ? Self.spec([1, 2, 4], Self.proxies("nginx", on: [1, 4])) : Self.spec([1, 2, 4])
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("nginx", on: [1, 3])), to, ["--tool", tool])
    expectOrder(
      steps, "provision n4", "add-load-balancer west n4", "remove-load-balancer west n3",
      "add-backend n4", "remove-backend n3", "remove-api-server n3")
    let commands = steps.map(\.run).joined(separator: "\n")
    let hosts = commands.matches(of: /ssh ([^-\s]\S*) --/).map { String($0.1) }
    #expect(!hosts.isEmpty && hosts.allSatisfy { $0.hasPrefix("10.5.0.") }, "\(hosts)")
    #expect(commands.contains("ssh 10.5.0.4 -- sudo systemctl reload nginx"))
    #expect(!commands.contains("ssh 10.5.0.3 -- sudo systemctl reload"))
  }

  @Test func `kube-vip starts after its node has joined`() throws {
    let line = "loadBalancers: [{name: vip, kind: kube-vip, vip: 10.5.0.99}]"
    expectOrder(
      try steps(Self.spec([1, 2, 3], line), Self.spec([1, 2, 4], line)), "add-api-server n4",
      "add-load-balancer vip-n4 n4", "remove-load-balancer vip-n3 n3", "remove-api-server n3")
  }

  @Test(arguments: [(2, "add-load-balancer west n2"), (4, "add-api-server n4")])
  func `a new keepalived is checked for FAULT once its node can serve`(_ node: Int, _ title: String)
    throws
  {
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 3])),
      Self.spec([1, 2, 4], Self.proxies("haproxy", on: [1, node])))
    let check = "ssh 10.5.0.\(node) -- sudo journalctl -b -u keepalived"
    let checked = steps.filter { $0.verify.contains { $0.hasPrefix(check) } }
    #expect(checked.map(\.title) == [title])
  }

  @Test(arguments: ["kubeadm", "kubespray", "none"])
  func `the old keepalived stays until the new one has been checked`(_ tool: String) throws {
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 3])),
      Self.spec([1, 2, 4], Self.proxies("haproxy", on: [1, 4])), ["--tool", tool])

    let check = try #require(steps.firstIndex { $0.verify.contains { $0.contains("journalctl") } })
    #expect(steps[check + 1].title == "remove-load-balancer west n3")
  }

  @Test func `each old keepalived is removed before its node`() throws {
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 3])),
      Self.spec([4, 5, 6], Self.proxies("haproxy", on: [4, 6])))

    expectOrder(steps, "add-api-server n4", "remove-load-balancer east n1", "remove-backend n1")
    expectOrder(steps, "add-api-server n6", "remove-load-balancer west n3", "remove-backend n3")
  }

  @Test func `a load balancer on its own machine is removed before any of its backends`() throws {
    let dedicated = "loadBalancers: [{name: old, kind: haproxy, address: 10.5.0.9, vip: 10.5.0.99}]"
    let steps = try steps(
      Self.spec([1, 2, 3], dedicated), Self.spec([4, 5, 6], Self.proxies("haproxy", on: [4, 6])))

    let removal = try #require(steps.firstIndex { $0.title == "remove-load-balancer old" })
    let earlier = steps[..<removal].map(\.title)
    #expect(earlier.contains("add-api-server n4"))
    #expect(!earlier.contains { $0.hasPrefix("remove-") }, "\(earlier)")
  }

  @Test func `a new proxy is probed directly, on a node and on its own machine`() throws {
    let dedicated = "loadBalancers: [{name: lb, kind: nginx, address: 10.5.0.9, vip: 10.5.0.99}]"
    let specs = [Self.proxies("haproxy", on: [2]), dedicated].map {
      Self.spec([1, 2, 3], $0).replacing("{nodes:", with: "{endpoint: '10.5.0.99:8443', nodes:")
    }

    for (from, to, host) in [(specs[0], specs[1], "10.5.0.9"), (specs[1], specs[0], "10.5.0.2")] {
      let setup = try #require(
        try steps(from, to).first { $0.title.hasPrefix("add-load-balancer") })
      #expect(setup.verify.contains { $0.hasPrefix("kubectl --server https://\(host):8443 ") })
      #expect(setup.verify.contains { $0.hasPrefix("ssh \(host) -- sudo journalctl") })
      #expect(setup.run.contains("unicast_peer"))
    }
  }

  @Test func `no probe guesses the port of a proxy`() throws {
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 3])),
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 2])))

    let setup = try #require(steps.first { $0.title == "add-load-balancer west n2" })
    #expect(!setup.verify.contains { $0.contains("--server") })
  }

  private static let start = "Starting Keepalived v2.2.7 (01/16,2022)"
  private static let backup = "(kubernetes) Entering BACKUP STATE"

  /// The journals use the messages of keepalived 2.2.7.
  @Test(arguments: [
    ([start, backup], true),
    ([start, backup, "(kubernetes) Entering MASTER STATE"], true),
    ([start, "(kubernetes) Entering FAULT STATE", backup], true),
    ([start, backup, "(kubernetes) Entering FAULT STATE"], false),
    ([start, "(kubernetes): entering FAULT state (src address not configured)"], false),
    ([start, backup, "Stopped", start, "VRRP_Script(api) failed (exited with status 1)"], false),
    ([], false),
  ])
  func `the keepalived check passes only if the running process can take the VIP`(
    _ journal: [String], _ passes: Bool
  ) throws {
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 3])),
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 2])))
    let check = try #require(steps.flatMap(\.verify).first { $0.contains("journalctl") })

    let result = try Haplan.shell(
      "ssh() { cat; }; \(check)", [], stdin: Data(journal.map { "\($0)\n" }.joined().utf8))
    #expect(result.status == (passes ? 0 : 1), "\(result.stdout)\(result.stderr)")
  }

  @Test func `no command goes to a dead node`() throws {
    let steps = try steps(
      Self.spec([1, 2, 3], Self.proxies("haproxy", on: [1, 3])),
      Self.spec([1, 2, 4], Self.proxies("haproxy", on: [1, 4])),
      ["--tool", "kubeadm", "--dead", "etcd-3"])
    expectOrder(steps, "add-load-balancer west n4", "remove-load-balancer west n3")
    #expect(!steps.contains { $0.run.contains("ssh 10.5.0.3") })
  }

  @Test func `a dependency moves first`() throws {
    let steps = try steps(
      Self.spec([1, 2, 3], "dependencies: [{name: keys, nodes: [n1, n3]}]"),
      Self.spec([1, 2, 4], "dependencies: [{name: keys, nodes: [n1, n4]}]"))
    expectOrder(steps, "add-api-server n4", "change-config dependency keys", "remove-api-server n3")
    #expect(steps.contains { $0.run.contains("move dependency keys from n3 to n4") })
  }

  @Test func `etcdctl runs on a new node while the old ones are reset`() throws {
    let steps = try steps(Self.spec([1, 2, 3]), Self.spec([4, 5, 6]))
    let resets = steps.filter { $0.title.hasPrefix("remove-api-server") }
    #expect(resets.count == 3)
    #expect(
      resets.allSatisfy {
        $0.run.contains(/etcdctl\(\) \{ kubectl -n kube-system exec etcd-n[456]/)
      })
  }
}

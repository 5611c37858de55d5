import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A fix keeps the user's text, works beside other evidence, and is easy to finish.
@Suite struct LosslessFixTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  /// Writes a file, and returns it after `improve --write`. A second run must change nothing.
  private func improve(_ text: String, as name: String = "c.yaml", _ flags: String...) throws
    -> (text: String, output: String)
  {
    try directory.write(name, text + "\n")
    let command = ["improve", "--write", "."] + flags
    let output = try Haplan.run(command, cwd: directory.url).stderr

    let files = try directory.snapshot()
    _ = try Haplan.run(command, cwd: directory.url)
    #expect(try directory.snapshot() == files)
    return (files[name] ?? "", output)
  }

  @Test(arguments: ["", ">-\n        "], ["{count: 2, vip: 10.1.0.9}", "[{name: lb1}]"])
  func `a new member is added to the flag with its one placeholder`(
    style: String, balancers: String
  ) throws {
    let urls = "https://10.1.0.5:2379,https://10.1.0.6:2379"
    let (text, _) = try improve(
      """
      controlPlane:
        count: 3
        apiServer:
          flags:
            # Keep in sync with the unit.
            etcd-servers: \(style)\(urls)
      etcd:
        topology: external
        members: [10.1.0.5, 10.1.0.6]
      loadBalancers: \(balancers)
      """)
    #expect(text.contains("unit.\n      etcd-servers: \(style)\(urls),https://192.0.2.11:2379"))
    #expect(text.contains("[10.1.0.5, 10.1.0.6, 192.0.2.11]") && !text.contains("etcdEndpoints"))
  }

  @Test func `a section that is written out keeps its comments`() throws {
    let (text, _) = try improve(
      """
      controlPlane: {count: 3, endpoint: "10.1.0.9:6443"}
      etcd: stacked
      loadBalancers:
        # Ordered in March.
        count: 1  # a VM
        kind: nginx  # not HAProxy
      """)
    #expect(text.contains("vip:"))
    for comment in ["# Ordered in March.", "# a VM", "# not HAProxy"] {
      #expect(text.contains(comment))
    }
  }

  private static let spec = """
    controlPlane:
      nodes:
        - {name: m1, address: 10.1.0.1}
        - {name: m2, address: 10.1.0.2}
    etcd: stacked
    """

  @Test(arguments: [
    ("c.yaml", spec), ("c.yaml", spec + "\nloadBalancers: {count: 1}"),
    ("c.yaml", "masters: [10.1.0.1, 10.1.0.2]\ntopology: stacked"),
    (
      "hosts.ini",
      "[kube_control_plane]\nm1 ansible_host=10.1.0.1\nm2 ansible_host=10.1.0.2\n[etcd]\nm1\nm2"
    ),
  ])
  func `an agreeing proxy config changes no fix, and gets the backend`(name: String, text: String)
    throws
  {
    let alone = try improve(text, as: name)
    try #require(alone.text.contains("192.0.2.11"))

    try directory.write(
      "haproxy.cfg",
      "listen api\n  mode tcp\n  bind *:6443\n  server m1 10.1.0.1:6443 check\n  server m2 10.1.0.2:6443 check\n"
    )
    let beside = try improve(text, as: name)
    #expect(beside.text == alone.text)
    #expect(try directory.read("haproxy.cfg").contains(" 192.0.2.11:6443"))
    #expect(beside.output.contains(/haproxy.cfg:\d+  replace 192.0.2.11/))
  }

  @Test func `replace-all clears the made-up addresses`() throws {
    let (text, _) = try improve(Self.spec + "\nloadBalancers: {count: 1}")
    let check = ["check", "--fail-on", "warning", "-"]
    #expect(try Haplan.run(check, text: text).status == 1)
    #expect(try Haplan.run(check, text: text.replacing("192.0.2.", with: "10.1.0.")).status == 0)
  }

  @Test(arguments: [
    ("ansible_port=2201", "ansible_port=2202", "m3 ansible_host=127.0.0.1 ansible_port=TODO"),
    ("", "ansible_port=2202", "m3 ansible_host=127.0.0.1 ansible_port=TODO"),
    ("ansible_port=2201", "", "m3 ansible_host=192.0.2.11"),
  ])
  func `a new host has its own SSH address or port`(first: String, second: String, expected: String)
    throws
  {
    let hosts = "m1 ansible_host=127.0.0.1 \(first)\nm2 ansible_host=127.0.0.1 \(second)"
    let (text, _) = try improve("[kube_control_plane]\n\(hosts)\n[etcd]\nm1\nm2", as: "hosts.ini")
    #expect(text.contains(expected))
  }

  @Test(arguments: [
    ("controlPlane: {count: 1}\nmanagedBy: kubeadm", "VIP as `controlPlaneEndpoint`"),
    (
      "controlPlane: {count: 3}\nloadBalancers: {count: 1}",
      "certificates, then update every kubeconfig"
    ),
    (
      "controlPlane: {count: 3, endpoint: api.shop.io}\nloadBalancers: {count: 1}",
      "DNS records of api.shop.io"
    ),
  ])
  func `the remaining tasks name the work outside the file`(spec: String, task: String) throws {
    #expect(try improve(spec + "\netcd: stacked", "--survive", "1 machine").output.contains(task))
  }

  @Test func `improve agrees with check about an even events cluster`() throws {
    let events = "{name: events, resources: [/events], topology: external, count: 6}"
    let spec =
      "controlPlane: {count: 3}\netcd: {topology: external, count: 3, overrides: [\(events)]}\n"
    #expect(try Haplan.run(["improve", "-"], text: spec).stdout.contains("events an odd number"))
  }
}

import Rules
import Testing

/// `--fix` and `improve --diff` keep the notation of a description.
@Suite struct DescriptionEditTests {
  @Test(arguments: [
    ("lease_duration: 10\nrenew_deadline: 15", "lease_duration: 15\nrenew_deadline: 10"),
    ("leaseDurationMs: 6000", "leaseDurationMs: 15000"),
    ("leaseDurationMs: 9000", "leaseDurationMs: 9000\nrenewDeadlineMs: 6000\nretryPeriodMs: 1000"),
    ("lease: 6 seconds", "lease: 15 seconds"),
    ("lease: 6000ms", "lease: 15000ms"),
    ("lease: 40s\nrenew_deadline: 45s", "lease: 70s\nrenew_deadline: 45s"),
    ("lease: 1m\nrenew_deadline: 1m", "lease: 1m30s\nrenew_deadline: 1m"),
    ("renew_deadline_ms: 16000", "renew_deadline_ms: 16000\nlease_duration_ms: 25000"),
    ("renewDeadline: 20s", "renewDeadline: 20s\nleaseDuration: 30s"),
  ])
  func `a duration keeps its unit`(before: String, after: String) {
    let head = "masters: 3\netcd: stacked\n"
    #expect(TypedFile(head + before + "\n").fixed.text == head + after + "\n")
  }

  @Test(arguments: [
    ("masters: {zones: {a: 2, b: 1, c: 1}}", "masters: {zones: {a: 1, b: 1, c: 1}}"),
    ("masters: 3\nzones: [a, b]", "masters: 3\nzones: [a, b, c]" + Self.mark("c")),
    ("masters: m1,m2,m3,m4", "masters: m1,m2,m3"),
    (
      "masters:\n  m1: 10.0.0.1\n  m2: 10.0.0.2",
      "masters:\n  m1: 10.0.0.1\n  m2: 10.0.0.2\n  m3: 192.0.2.11"
        + "  # replace: 192.0.2.11 with the address of m3"
    ),
    ("pools: [{role: master, count: 4}]", "pools: [{role: master, count: 3}]"),
    (
      "masters: [{host: m1, az: a}, {host: m2, az: b}]",
      "masters: [{host: m1, az: a}, {host: m2, az: b}, {host: m3, az: c}]"
        + "  # replace: m3 with a real host, c with a real zone"
    ),
    (
      "masters: [{name: m1, az: a}, {name: m2, az: a}, {name: m3, az: b}]",
      "masters: [{name: m1, az: a}, {name: m2, az: c}, {name: m3, az: b}]" + Self.mark("c")
    ),
    (
      "profile: prod\nmasters: {count: 3, zone: a}",
      "profile: prod\nmasters: {count: 3, zones: [a, b, c]}  # replace: b with a real zone, c with a real zone"
    ),
    (
      "zones:\n  a: {masters: 2}\n  b: {masters: 1}",
      "zones:\n  a: {masters: 1}\n  b: {masters: 1}\n  c: {masters: 1}" + Self.mark("c")
    ),
    (
      "zones:\n  a: {masters: [m1, m2]}\n  b: {masters: [m3]}\n  c: {workers: 2}",
      "zones:\n  a: {masters: [m1]}\n  b: {masters: [m3]}\n  c: {workers: 2, masters: [m2]}"
    ),
    (
      "pools:\n  - {role: master, count: 2, zone: a}\n  - {role: master, count: 1, zone: b}",
      "pools:\n  - {role: master, count: 1, zone: a}\n  - {role: master, count: 1, zone: b}\n  - {role: master, count: 1, zone: c}"
        + Self.mark("c")
    ),
  ])
  func `a machine changes wherever it is listed`(before: String, after: String) {
    #expect(
      TypedFile(before + "\netcd: stacked\n").improved.text == after + "\netcd: stacked\n")
  }

  @Test func `no endpoint is removed on a guess`() {
    let urls = (1...4).map { "https://10.0.0.\($0):2379" }.joined(separator: ",")
    let text = "masters: [a1, a2, a3, a4]\netcd: stacked\nflags: --etcd-servers=\(urls)\n"
    let expected = text.replacing("a4]", with: "a4, a5]  # replace: a5 with a real host").replacing(
      urls, with: urls + ",https://192.0.2.11:2379  # replace: 192.0.2.11 with the address of a5")
    #expect(TypedFile(text).improved.text == expected)
  }

  @Test(arguments: [("no", "yes"), ("off", "on"), ("False", "True"), ("false", "true")])
  func `leader election is turned on in the file's own spelling`(off: String, on: String) {
    let head = "masters: 3\netcd: stacked\nscheduler:\n  leader_elect: "
    #expect(TypedFile("\(head)\(off)\n").fixed.text == "\(head)\(on)\n")
  }

  @Test func `a lease is not rounded if that would miss the required takeover time`() {
    let text =
      "masters: 3\netcd: stacked\nlease: 5s\nrenew_deadline: 11s\nrequirements: {controllerTakeover: 27s}\n"
    #expect(TypedFile(text).fixed.text == text.replacing("lease: 5s", with: "lease: 17s"))
  }

  @Test func `a lease fix meets the required takeover time`() {
    let text =
      "masters: 3\netcd: stacked\nlease: 5s\nrenew_deadline: 30s\nrequirements: {controllerTakeover: 30s}\n"
    #expect(
      TypedFile(text).fixed.text
        == text.replacing("5s", with: "15s").replacing("line: 30s", with: "line: 10s"))
  }

  @Test(arguments: [
    ("loadBalancers: 1", "loadBalancers: {count: 2, racks: [r1, r2]}"),
    ("lb:\n  type: haproxy\n  count: 1", "lb:\n  type: haproxy\n  count: 2\n  racks: [r1, r2]"),
  ])
  func `a count of load balancers gets its racks`(before: String, after: String) {
    let head =
      "masters: [{name: a, rack: r1}, {name: b, rack: r2}, {name: c, rack: r3}]\netcd: stacked\n"
      + "vip: 10.0.0.9\n"
    let mark = "  # confirm: where the load balancers are\n"
    #expect(TypedFile(head + before + "\n").improved.text == head + after + mark)
  }

  @Test func `a single load balancer gets a peer and a marked VIP`() {
    let file = TypedFile("masters: 3\netcd: stacked\nlb:\n  type: haproxy\n  host: 10.0.0.5\n")
      .improved
    #expect(
      file.text.hasSuffix(
        "  hosts: [10.0.0.5, 192.0.2.11]  # replace: 192.0.2.11 with a real address\n"
          + "  vip: 192.0.2.10  # replace: 192.0.2.10 with your VIP\n"))
    #expect(file.findings.map { "\($0.severity) \($0.rule)" } == ["error placeholder-left"])
  }

  @Test func `a machine that moves to another zone gets a rack there`() {
    let masters = ["m1, zone: a, rack: a1", "m2, zone: a, rack: a2", "m3, zone: b, rack: b1"]
    let text =
      "masters:\n" + masters.map { "  - {name: \($0)}\n" }.joined()
      + "workers: [{name: w1, zone: d, rack: d7}]\netcd: stacked\n"
    #expect(TypedFile(text).improved.text == text.replacing("a, rack: a2", with: "d, rack: d7"))
  }

  @Test func `another service on a host does not block the fix`() {
    let hosts = (1...4).map { "  - {name: n\($0), roles: [master, etcd]}\n" }.joined()
    let others = "  - {name: w1, ip: 10.0.0.9, roles: [worker, mongodb]}\n"
    let file = TypedFile(
      "nodes:\n" + hosts.replacing("etcd]", with: "etcd, nfs]", maxReplacements: 1) + others)
    #expect(file.findings.map(\.rule) == ["etcd-even-member-count"])
    #expect(file.improved.findings.isEmpty && file.improved.text.hasSuffix(others))
  }

  @Test func `lease timings in the inventory itself are checked and fixed`() {
    let prefix = "kube_controller_manager_leader_elect_"
    let text =
      "[kube_control_plane]\nm[1:3]\n[etcd]\nm[1:3]\n[all:vars]\n"
      + "\(prefix)lease_duration=10s\n\(prefix)renew_deadline=12s\n"
    let file = TypedFile(text, path: "hosts.ini")
    #expect(file.findings.map(\.rule).contains("leader-elect-lease-not-greater-than-renew"))
    #expect(file.fixed.text == text.replacing("=10s", with: "=20s"))
  }

  private static func mark(_ zone: String) -> String { "  # replace: \(zone) with a real zone" }
}

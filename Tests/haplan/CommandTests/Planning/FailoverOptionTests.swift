import CommandTestSupport
import Foundation
import TestSupport
import Testing

@Suite struct FailoverOptionTests {
  private static let spec = "name: a\ncontrolPlane: {count: 3}\netcd: stacked\n"

  @Test(arguments: ["plan", "check", "improve"], ["10", "fast", "0s"])
  func `a malformed duration is a usage error`(command: String, value: String) throws {
    let result = try Haplan.run([command, "--failover", value, "-"], text: Self.spec)
    #expect(result.status == 2 && result.stderr.contains("such as 10s"))
  }

  @Test(arguments: [("24s", 0), ("23s", 1)])
  func `check enforces the limit`(limit: String, status: Int32) throws {
    let result = try Haplan.run(["check", "--failover", limit, "-"], text: Self.spec)
    #expect(result.status == status)
    #expect(result.stdout.contains("required by --failover") == (status == 1))
  }

  @Test(arguments: [
    "apiVersion: haplan.dev/v1alpha1\nkind: PlanRequest\nspec: {zones: [a, b, c], controllerTakeover: 10s}\n",
    "controllerTakeover: 10s\nservers: [{name: a, ip: 10.0.0.1}, {name: b, ip: 10.0.0.2}, {name: c, ip: 10.0.0.3}]\n",
    spec + "requirements: {controllerTakeover: 10s}\n",
  ])
  func `a planned spec states the limit of its input, and meets it`(input: String) throws {
    let plan = try Haplan.run(["plan", "-"], text: input)
    #expect(plan.status == 0 && plan.stdout.contains("controllerTakeover: \"10s\""))
    #expect(plan.stderr.contains("restart if they cannot reach the API for 4 s"))
    #expect(try Haplan.run(["check", "--fail-on", "warning", "-"], text: plan.stdout).status == 0)
  }

  @Test func `improve previews the timings once, with their result and their price`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Self.spec)

    let result = try directory.haplan("improve cluster.yaml --failover 10s")
    let text = result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(result.status == 0 && text.matches(of: /lease-duration=6s/).count == 1, "\(text)")
    #expect(text.contains("(up to 9.7 s)") && text.contains("for 4s (was 10s)"), "\(text)")
    #expect(text.hasSuffix("haplan improve --write --failover 10s cluster.yaml"), "\(text)")
  }

  @Test func `an impossible limit exits 1, and names the shortest one`() throws {
    let refused = try Haplan.run(["plan", "--failover", "7s", "-o", "json"])
    #expect(refused.status == 1)
    #expect(refused.stdout.contains("limit is 8s") && refused.stdout.contains("--election-timeout"))
    #expect(try Haplan.run(["plan", "--failover", "8s"]).status == 0)
  }

  @Test(arguments: [
    ("--topology external", 1, "stacked etcd meets 10s, with 2 fewer machines"),
    ("--etcd-endpoints all", 1, "`--etcd-endpoints local` meets 10s"),
    ("--topology any", 0, "external etcd cannot fail over that quickly; its shortest limit is 30s"),
    ("--emit k3s --output-dir out", 0, "a lost lease restarts the whole server"),
    ("--emit talos --output-dir out", 0, "KubePrism"),
    (
      "--emit kubespray,haproxy,keepalived --output-dir out", 0,
      "installed with kubespray 2.31 or later"
    ),
    (
      "--emit kubespray,haproxy,keepalived --output-dir out --kubernetes-version 1.31", 1,
      "a standby waits up to 9 s for its load balancer"
    ),
  ])
  func `a plan shows the trade-off of its limit`(options: String, status: Int32, clause: String)
    throws
  {
    let directory = try TemporaryDirectory()
    let result = try directory.haplan(
      "plan --zones a,b,c --load-balancers 2 --failover 10s -o text \(options)")
    let text = result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(result.status == status && text.contains(clause), "\(text)")
  }

  @Test(arguments: [("", 0), (", scheduler: {flags: {leader-elect-lease-duration: 16s}}", 1)])
  func `diff accepts a complete list of members, but no longer lease beside it`(
    lease: String, status: Int32
  ) throws {
    let directory = try TemporaryDirectory(files: [
      "base.yaml": Self.spec,
      "head.yaml": Self.spec.replacing("count: 3", with: "count: 3, etcdEndpoints: all\(lease)"),
    ])
    let result = try directory.haplan("diff -v base.yaml head.yaml")
    #expect(
      result.status == status && result.stdout.contains("24 s → 39 s"), "\(result.stdout)")
  }

  @Test func `another cluster's finding on the same line cancels no fix`() throws {
    let directory = try TemporaryDirectory(files: [
      "clusters.yaml": """
      defaults: {masters: 3, etcd: stacked, controllerTakeover: 12s}
      clusters:
        quick: {version: "1.33"}
        slow: {distribution: k3s}

      """
    ])
    let result = try directory.haplan("check --diff --unsafe-fixes clusters.yaml")
    #expect(
      result.stdout.contains(/\n\+ +quick:.*renewDeadline: 4s/), "\(result.stdout)\(result.stderr)")
  }

  @Test(arguments: [
    ("kube-scheduler", "--leader-elect-renew-deadline"), ("plndr-cp-lock", "vip_renewdeadline"),
  ])
  func `the help for a lost lease names its component's setting`(lease: String, setting: String)
    throws
  {
    let nodes = (1...3).map { "n\($0)     Ready    control-plane   9d    v1.33.4\n" }.joined()
    let paste =
      "NAME   STATUS   ROLES           AGE   VERSION\n\(nodes)$ kubectl logs leader\n"
      + "E0104 09:00:00.000000 1 leaderelection.go:297] failed to renew lease kube-system/\(lease): timed out\n"
    let text = try Haplan.run(["check", "-"], text: paste).stdout
    #expect(
      text.contains("to choose") && text.contains(setting) && !text.contains("ring the machine"),
      "\(text)")
  }

  @Test(arguments: [("", true), (" $ETCD_OPTS", false)])
  func `options that were not read leave the limit unproven`(options: String, isProven: Bool) throws
  {
    let directory = try TemporaryDirectory()
    let unit = "[Service]\nExecStart=/usr/bin/etcd --data-dir=/var/lib/etcd\(options)\n"
    let spec =
      "name: a\ncontrolPlane: {nodes: [a, b, c]}\netcd: stacked\nsources: [{path: etcd.service, node: a}]\n"
    try unit.write(to: directory.file("etcd.service"), atomically: true, encoding: .utf8)
    try spec.write(to: directory.file("cluster.yaml"), atomically: true, encoding: .utf8)

    let path = directory.file("cluster.yaml").path
    let result = try Haplan.run(["check", "--failover", "30s", "-o", "concise", path])
    #expect(result.stdout.contains("requirement-unproven") == !isProven, "\(result.stdout)")
  }
}

import CheckPipeline
import ClusterModel
import FaultTolerance
import Rules
import Syntax
import Testing

/// An API server keeps using a dead etcd member for 10 s if it lists several, and client-go leaves a dead API
/// server after 45 s unless the load balancer closes the connection. Both delay a standby.
@Suite struct FailoverWaitTests {
  private static let stallRule = "etcd-election-vs-leader-lease"

  private func latest(_ checked: Checked) -> Double? {
    checked.assessment.takeover(of: .scheduler).latestSeconds.map { ($0 * 100).rounded() / 100 }
  }

  private func stacked(_ timings: String, lists: String) -> String {
    "controlPlane: {count: 3, etcdEndpoints: \(lists), \(Scheduler.flags(timings))}\netcd: stacked"
  }

  /// The wait is 10 s, and one more poll of 2.2 retry periods.
  @Test(arguments: [
    ("-", "local", 23.8), ("-", "all", 38.2), ("6s 4s 800ms", "local", 9.66),
    ("6s 4s 800ms", "all", 21.42),
  ])
  func `a listed member that fails with the leader delays the takeover`(
    timings: String, lists: String, seconds: Double
  ) throws {
    #expect(latest(try Checked(stacked(timings, lists: lists))) == seconds)
  }

  @Test(arguments: [
    ("zones: {a: 1, b: 2}", "zones: {b: 1, c: 2}", 38.2),
    ("zones: {a: 1, b: 2}", "zones: {c: 3}", 23.8), ("zones: {a: 1, b: 2}", "count: 3", 23.8),
    ("count: 3", "count: 3", 23.8),
  ])
  func `an external member does so only from a stated failure domain`(
    nodes: String, members: String, seconds: Double
  ) throws {
    let checked = try Checked("controlPlane: {\(nodes)}", "etcd: {topology: external, \(members)}")
    #expect(latest(checked) == seconds)
  }

  @Test(arguments: [
    ("15s 9999ms 1s", "all", true), ("15s 10s 1s", "all", false), ("-", "all", false),
    ("6s 4s 800ms", "local", false),
  ])
  func `a renew deadline below 10 s is reported if several members are listed`(
    timings: String, lists: String, isReported: Bool
  ) throws {
    try Checked(stacked(timings, lists: lists)).findings(of: Self.stallRule)
      .expect(isReported ? "warning[\(Self.stallRule)]" : "", text: isReported ? "a dead one" : "")
  }

  @Test(arguments: [
    ("4s 2s 400ms", "local", "", "unsafe: 5s 3s 400ms"),
    ("6s 4s 800ms", "all", "", "unsafe: 17s 11s 800ms"),
    ("60s 4s 800ms", "all", "", "unsafe: 60s 11s 800ms"),
    // A takeover takes 32.42 s after the fix, and 30 s with the shortest safe timings.
    ("6s 4s 800ms", "all", "33s", "unsafe: 17s 11s 800ms"),
    ("6s 4s 800ms", "all", "32s", "unsafe: 17s 11s 500ms"),
    ("6s 4s 800ms", "all", "29s", "none"), ("6s 4s 800ms", "all", "10s", "none"),
  ])
  func `a fix goes only as far as the stall needs, and never against a limit`(
    timings: String, lists: String, limit: String, fix: String
  ) throws {
    let requirement = limit.isEmpty ? "" : "requirements: {controllerTakeover: \(limit)}"
    let checked = try Checked(stacked(timings, lists: lists), requirement)
    #expect(try checked.leaseFix(in: .etcdTiming) == fix)
  }

  @Test(arguments: [("local", "safe: 10s 6s 1s"), ("all", "safe: 15s 10s 2s")])
  func `a short lease is kept only if its deadline outlasts a dead member`(
    lists: String, fix: String
  )
    throws
  {
    #expect(try Checked(stacked("10s", lists: lists)).leaseFix() == fix)
  }

  /// With a heartbeat of 250 ms, the election takes 4.75 s instead of 4.5 s, and the takeover 24.15 s.
  @Test(arguments: [
    ("", ["set election-timeout to 5000"]), ("25s", ["set heartbeat-interval to 250"]), ("24s", []),
  ])
  func `under a limit, the heartbeat shrinks and the election does not grow`(
    limit: String, titles: [String]
  ) throws {
    let checked = try Checked(
      Scheduler.shared("-"), Scheduler.etcd(heartbeat: 500, election: 2500),
      limit.isEmpty ? "" : "requirements: {controllerTakeover: \(limit)}")
    #expect(
      checked.findings(of: "etcd-election-heartbeat-ratio").flatMap(\.fixes).map(\.title) == titles)
  }

  /// A leader survives the loss of etcd's leader if its deadline exceeds 10 s, plus a request of up to 7 s.
  @Test(arguments: [("17s", "all", true), ("18s", "all", false), ("17s", "local", false)])
  func `a lost member may restart leaders with a short deadline`(
    deadline: String, lists: String, mayRestart: Bool
  ) throws {
    let flags =
      "{flags: {leader-elect-lease-duration: 30s, leader-elect-renew-deadline: \(deadline)}}"
    let checked = try Checked(
      "controlPlane: {count: 3, etcdEndpoints: \(lists), scheduler: \(flags), controllerManager: \(flags)}",
      "etcd: stacked")
    #expect(checked.assessment.failover.memberLossMayRestartLeaders == mayRestart)
  }

  // MARK: The path to the API

  private static func haproxy(_ options: String) -> String {
    "defaults\n  mode tcp\n  timeout connect 1s\n  timeout check 1s\nlisten api\n  bind 10.7.0.9:6443\n"
      + (1...3).map { "  server m\($0) 10.7.0.\($0):6443 check inter 2s fall 3 \(options)\n" }
      .joined()
  }

  /// The health check takes 9 s.
  @Test(arguments: [
    ("local", "", 23.8), ("endpoint", "", 68.8),
    ("endpoint", "on-marked-down shutdown-sessions", 32.8),
  ])
  func `a standby waits for the load balancer that it connects through`(
    path: String, options: String, seconds: Double
  ) throws {
    let nodes = (1...3).map { "{name: m\($0), address: 10.7.0.\($0)}" }.joined(separator: ", ")
    let checked = try Checked(files: [
      "haproxy.cfg": Self.haproxy(options),
      "shop.yaml":
        "name: shop\ncontrolPlane: {nodes: [\(nodes)], scheduler: {connectsTo: \(path)}}\netcd: stacked\n",
    ])
    #expect(latest(checked) == seconds)
    #expect(
      checked.assessment.timing(.takeoverAfterHang).latestSeconds == (seconds > 60 ? seconds : nil))
  }

  /// Every member is listed, so a takeover takes 47.95 s, and 45 s more through the load balancer.
  @Test(arguments: [
    ("v1.32.9", 60, RequirementOutcome.Status.notMet), ("1.33.0", 60, .notProven),
    ("", 60, .notProven),
    ("1.34.3", 60, .notProven), ("1.35.0", 60, .met), ("", 93, .met),
  ])
  func `kubespray's release decides the path`(
    version: String, limit: Int64, status: RequirementOutcome.Status
  ) throws {
    let inventory = """
      [kube_control_plane]
      m[1:3]
      [etcd:children]
      kube_control_plane
      [kube_node]
      w1

      """
    let variables =
      "loadbalancer_apiserver: {address: 10.7.0.9, port: 6443}\n"
      + (version.isEmpty ? "" : "kube_version: \(version)\n")
    let checked = try Checked(files: ["hosts.ini": inventory, "group_vars/all.yml": variables]) {
      $0.takeoverLimit = limit * LeaseTimings.second
    }
    #expect(checked.assessment.requirements.map(\.status) == [status])

    let isAssumed = checked.cluster.stated.guesses.contains { $0.value == .currentKubespray }
    #expect(isAssumed == ["", "1.33.0", "1.34.3"].contains(version))
    // An upgraded cluster keeps its old path, whatever the version.
    let isNotUpgraded = checked.cluster.stated.guesses.contains {
      $0.value == .kubesprayNotUpgraded
    }
    #expect(isNotUpgraded == (version == "1.35.0"))
  }

  // MARK: Unknown facts

  @Test(arguments: [
    ("--name=e1", "", 23.8), ("--name=e1", "kubespray", 23.8), ("--name=e1 $ETCD_OPTS", "", nil),
    ("--config-file=/etc/etcd.yaml", "kubeadm", nil),
    ("--config-file=/etc/etcd.yaml", "rke2", 33.3),
    ("--name=e1 $ETCD_OPTS", "kubespray", 33.55),
  ])
  func `hidden timings are unknown unless the installer sets them`(
    flags: String, tool: String, seconds: Double?
  ) throws {
    let management = tool.isEmpty ? "" : "managedBy: \(tool)\n"
    let checked = try Checked(files: [
      "etcd.service": Unit.text("etcd", flags),
      "shop.yaml": "name: shop\n\(management)\(stacked("-", lists: "local"))\n",
    ])
    #expect(latest(checked) == seconds)
  }

  @Test(arguments: [
    ("election: 5000", nil), ("raft_heartbeat: 500", nil), ("snapshot_count: 5000", 23.8),
    ("election_timeout: 1000, election_wait: 5000", 23.8),
  ])
  func `an unread key about etcd's timings makes them unknown`(keys: String, seconds: Double?)
    throws
  {
    #expect(latest(try Checked("masters: 3", "etcd: {topology: stacked, \(keys)}")) == seconds)
  }

  @Test(arguments: [("25s", RequirementOutcome.Status.notProven), ("39s", .met)])
  func `an unknown list proves only a limit that covers a dead member`(
    limit: String, status: RequirementOutcome.Status
  ) throws {
    let checked = try Checked(
      "controlPlane: {count: 3, apiServer: {flags: {etcd-servers: $SERVERS}}}", "etcd: stacked",
      "requirements: {controllerTakeover: \(limit)}")
    #expect(checked.assessment.requirements.map(\.status) == [status])
  }

  // MARK: Webhooks

  @Test(arguments: [
    (3, 3, "timeoutSeconds to 2"), (3, 2, ""), (4, 3, ""), (10, 5, "timeoutSeconds to 3"),
  ])
  func `a webhook must time out before kube-vip's deadline`(
    deadline: Int, timeout: Int, help: String
  )
    throws
  {
    let variables = [
      "vip_arp": "true", "cp_enable": "true", "address": "10.7.0.9", "vip_leaderelection": "true",
      "vip_leaseduration": "15", "vip_renewdeadline": "\(deadline)", "vip_retryperiod": "1",
    ].map { "{name: \($0), value: '\($1)'}" }
    let checked = try Checked(files: [
      "kube-vip.yaml": """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip, namespace: kube-system}
      spec:
        hostNetwork: true
        containers:
          - {name: kube-vip, image: 'ghcr.io/kube-vip/kube-vip:v0.9.2', args: [manager], env: [\(variables.joined(separator: ", "))]}

      """,
      "shop.yaml": """
      name: shop
      \(stacked("-", lists: "local"))
      webhooks: [{name: audit, blocks: [leases], failurePolicy: Ignore, timeoutSeconds: \(timeout)}]

      """,
    ])
    checked.findings(of: "webhook-outlasts-lease")
      .expect(help.isEmpty ? "" : "warning[webhook-outlasts-lease]", text: help)
  }
}

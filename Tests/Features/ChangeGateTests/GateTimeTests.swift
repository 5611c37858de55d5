import Testing

/// A slower failover passes only as far as more redundancy or a repair explains it. The times follow from
/// `haplan explain timings`: the lease, two polls of 2.2 retry periods, and each wait.
@Suite struct GateTimeTests {
  private typealias Files = GateRow.Files

  /// Returns a scheduler's settings from a text such as `15s 10s 2s`, whose last values may be missing.
  private static func scheduler(_ timings: String, path: String = "local") -> String {
    let names = ["lease-duration", "renew-deadline", "retry-period"]
    let flags = zip(names, timings.split(separator: " ")).map { "leader-elect-\($0): \($1)" }
    return "scheduler: {connectsTo: \(path), flags: {\(flags.joined(separator: ", "))}}"
  }

  private static func stacked(_ timings: String = "", lists: String = "local", etcd: String = "")
    -> Files
  {
    .spec(
      "controlPlane: {count: 3, etcdEndpoints: \(lists), \(scheduler(timings))}",
      "etcd: {topology: stacked, flags: {\(etcd)}}")
  }

  // MARK: Unknown waits

  private static func units(_ scheduler: String, etcd: String = "", schedulerFile: String = "")
    -> Files
  {
    let peers = (1...3).map { "m\($0)=http://10.5.0.\($0):2380" }.joined(separator: ",")
    return (1...3).reduce(Files()) { files, number in
      let commands = [
        "etcd": "\(etcd)\nExecStart=/bin/etcd --name=m\(number) --initial-cluster=\(peers) "
          + "--initial-advertise-peer-urls=http://10.5.0.\(number):2380",
        "kube-apiserver": "ExecStart=/bin/kube-apiserver --etcd-servers=http://127.0.0.1:2379",
        "kube-scheduler":
          "\(schedulerFile)\nExecStart=/bin/kube-scheduler --leader-elect-lease-duration=\(scheduler)",
      ]
      return commands.reduce(files) {
        $0 + ["m\(number)/\($1.key).service": "[Service]\n\($1.value)\n"]
      }
    }
  }

  private static let environment = "EnvironmentFile=-/etc/default/extra"

  @Test(arguments: [
    GateRow(
      "a longer lease beside an unknown election", units("15s", etcd: environment),
      units("120s", etcd: environment),
      fails: true,
      says: ["24 s → 129 s (lease 15s → 2m; without an etcd election of unknown length)"]),
    GateRow(
      "the election becomes unknown too", units("15s"), units("120s", etcd: environment),
      fails: true),
    GateRow(
      "the election becomes known too", units("15s", etcd: environment), units("120s"), fails: true),
    GateRow(
      "only the election becomes known", units("15s", etcd: environment), units("15s"), fails: false
    ),
    GateRow(
      "a shorter lease beside an unknown election", units("30s", etcd: environment),
      units("15s", etcd: environment),
      fails: false, says: ["better worst-case scheduler failover: 39 s → 24 s"]),
    GateRow(
      "a longer lease beside an unknown retry period",
      units("15s $ARGS", schedulerFile: environment),
      units("120s $ARGS", schedulerFile: environment), fails: true,
      says: ["the unknown retry period"]),
  ])
  func `an unknown wait hides nothing`(_ row: GateRow) throws { try row.check() }

  // MARK: Redundancy

  private static func external(nodes: String, members: String) -> Files {
    .spec("controlPlane: {zones: {\(nodes)}}", "etcd: {topology: external, zones: {\(members)}}")
  }

  private static func balanced(path: String, balancers: Int, endpoint: String = "10.5.0.9") -> Files
  {
    .spec(
      "controlPlane: {count: 3, endpoint: \"\(endpoint):6443\", \(scheduler("", path: path))}",
      "etcd: stacked",
      balancers == 0 ? "" : "loadBalancers: {count: \(balancers), vip: \(endpoint)}")
  }

  private static func haproxy(_ options: String) -> Files {
    let nodes = (1...3).map { "{name: m\($0), address: 10.5.0.\($0)}" }.joined(separator: ", ")
    let servers = (1...3).map {
      "  server m\($0) 10.5.0.\($0):6443 check inter 2s fall 3 \(options)\n"
    }
    let defaults = "defaults\n  mode tcp\n  timeout connect 1s\n  timeout check 1s\n"
    return .spec(
      "controlPlane: {nodes: [\(nodes)], scheduler: {connectsTo: endpoint}}", "etcd: stacked")
      + ["haproxy.cfg": defaults + "listen api\n  bind 10.5.0.9:6443\n" + servers.joined()]
  }

  private static func kubespray(hasVIP: Bool, lease: String = "15s") -> Files {
    let vip = """
      kube_vip_enabled: true
      kube_vip_controlplane_enabled: true
      kube_vip_arp_enabled: true
      kube_vip_address: 10.5.0.9
      loadbalancer_apiserver: {address: 10.5.0.9, port: 6443}

      """
    let variables = "kube_version: v1.30.4\nkube_scheduler_leader_elect_lease_duration: \(lease)\n"
    return .inventory(nodes: 3) + ["group_vars/all.yml": variables + (hasVIP ? vip : "")]
  }

  @Test(arguments: [
    GateRow(
      "a longer list", stacked(), stacked(lists: "all"), fails: false,
      says: ["changed worst-case scheduler failover: 24 s → 39 s (new wait for a dead member"]),
    GateRow(
      "a longer list and one more second of lease", stacked(), stacked("16s", lists: "all"),
      fails: true),
    GateRow(
      "a longer list and a shorter retry period", stacked(), stacked("17s 11s 250ms", lists: "all"),
      fails: false,
      says: ["changed worst-case scheduler failover: 24 s → 30 s"], omits: ["better"]),
    GateRow(
      "a shorter list and a longer lease", stacked(lists: "all"), stacked("20s 12s"), fails: false,
      says: ["better worst-case scheduler failover: 39 s → 29 s"], omits: ["worse"]),
    GateRow(
      "a shorter list and a much longer lease", stacked(lists: "all"), stacked("30s"), fails: true),
    GateRow(
      "a longer list reveals a short deadline", stacked("9s 6s 1s"),
      stacked("9s 6s 1s", lists: "all"), fails: false,
      says: ["still warning[etcd-election-vs-leader-lease]"]),
    GateRow(
      "a longer list and a shorter deadline", stacked("9s 6s 1s"),
      stacked("9s 5s 1s", lists: "all"), fails: true),
    GateRow(
      "a short deadline with the same list", stacked(lists: "all"),
      stacked("9s 6s 1s", lists: "all"), fails: true),
    GateRow(
      "a longer list and the fix for its warning", stacked("9s 6s 1s"),
      stacked("17s 11s 1s", lists: "all"), fails: false),
    GateRow(
      "a longer list and more than that fix", stacked("9s 6s 1s"),
      stacked("18s 11s 1s", lists: "all"), fails: true),
    GateRow(
      "etcd moves into the zones of the nodes",
      external(nodes: "a: 1, b: 1, c: 1", members: "d: 1, e: 1, f: 1"),
      external(nodes: "a: 1, b: 1, c: 1", members: "a: 1, b: 1, c: 1"), fails: true,
      says: ["new wait for a dead member"]),
    GateRow(
      "the nodes spread into the zones of etcd",
      external(nodes: "d: 3", members: "a: 1, b: 1, c: 1"),
      external(nodes: "a: 1, b: 1, c: 1", members: "a: 1, b: 1, c: 1"), fails: false),
    GateRow(
      "a new VIP", kubespray(hasVIP: false), kubespray(hasVIP: true), fails: false,
      says: ["48 s → 93 s (new wait of 45 s for the load balancer)"]),
    GateRow(
      "a new VIP and a longer lease", kubespray(hasVIP: false),
      kubespray(hasVIP: true, lease: "16s"), fails: true),
    GateRow(
      "the scheduler moves to an existing load balancer", balanced(path: "local", balancers: 2),
      balanced(path: "endpoint", balancers: 2), fails: true,
      says: ["new wait of 45 s for the load balancer"]),
    GateRow(
      "the same, with one more load balancer", balanced(path: "local", balancers: 2),
      balanced(path: "endpoint", balancers: 3), fails: true),
    GateRow(
      "the same, if the load balancers are stated for the first time",
      balanced(path: "local", balancers: 0),
      balanced(path: "endpoint", balancers: 2), fails: true),
    GateRow(
      "the load balancer no longer closes connections", haproxy("on-marked-down shutdown-sessions"),
      haproxy(""),
      fails: true, says: ["wait for the load balancer 9 s → 45 s", "in haproxy.cfg"]),
  ])
  func `only a wait that comes with more redundancy passes`(_ row: GateRow) throws {
    try row.check()
  }

  // MARK: Repairs

  private static let slowEtcd = "heartbeat-interval: 1000, election-timeout: 10000"
  private static let stallRuleOff = Files.policy("ignore: [etcd-election-vs-leader-lease]")

  @Test(arguments: [
    GateRow(
      "a lease without a finding", stacked("15s"), stacked("16s"), fails: true,
      says: ["(lease 15s → 16s)"]),
    GateRow(
      "a fractional lease, fixed as haplan does", stacked("15.5s"), stacked("20s"), fails: false),
    GateRow(
      "a fractional lease, one second above that", stacked("15.5s"), stacked("21s"), fails: true,
      says: ["slower than haplan's own fix"]),
    GateRow("a short lease, back to the defaults", stacked("4s 2s 400ms"), stacked(), fails: false),
    GateRow(
      "a short lease, above the defaults", stacked("4s 2s 400ms"), stacked("16s"), fails: true),
    GateRow("a lease that stops the scheduler, fixed", stacked("8s"), stacked("15s"), fails: false),
    GateRow(
      "a lease that stops the scheduler, overdone", stacked("8s"), stacked("600s"), fails: true),
    GateRow(
      "a stall, fixed in the lease", stacked("15s 9s", etcd: slowEtcd),
      stacked("32s 21s", etcd: slowEtcd), fails: false),
    GateRow(
      "a stall, fixed in etcd beside a long lease", stacked("15s 9s", etcd: slowEtcd),
      stacked("300s 9s"), fails: true),
    GateRow(
      "the rule is turned off", stacked("15s 9s", etcd: slowEtcd),
      stacked("15s 9s", etcd: slowEtcd) + stallRuleOff,
      fails: false),
    GateRow(
      "the rule is turned off beside a longer lease", stacked("15s 9s", etcd: slowEtcd),
      stacked("16s 9s", etcd: slowEtcd) + stallRuleOff, fails: true),
    GateRow(
      "a slower election", stacked(), stacked(etcd: "election-timeout: 2000"), fails: true,
      says: ["(--election-timeout 1000 → 2000)"]),
    GateRow(
      "etcd's ratio, fixed as haplan does",
      stacked(etcd: "heartbeat-interval: 250, election-timeout: 1250"),
      stacked(etcd: "heartbeat-interval: 250, election-timeout: 2500"), fails: false),
    GateRow(
      "etcd's ratio, fixed as haplan does under a limit",
      stacked(etcd: "heartbeat-interval: 300, election-timeout: 1500"),
      stacked(etcd: "heartbeat-interval: 150, election-timeout: 1500"), fails: false),
    GateRow(
      "etcd's ratio, overdone", stacked(etcd: "heartbeat-interval: 250, election-timeout: 1250"),
      stacked(etcd: "heartbeat-interval: 250, election-timeout: 3000"), fails: true),
    GateRow(
      "a repair of the scheduler beside a slower etcd", stacked("15.5s"),
      stacked("16s", etcd: "election-timeout: 2000"),
      fails: true),
  ])
  func `a repair excuses no more than haplan's own fix or the defaults`(_ row: GateRow) throws {
    try row.check()
  }
}

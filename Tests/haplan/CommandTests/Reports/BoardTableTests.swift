import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The parts of the table and of `what-if` that a design review asks for first.
@Suite struct BoardTableTests {
  private static func run(_ arguments: [String], _ files: [String: String]) throws -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    return try Haplan.run(arguments, cwd: directory.url)
  }

  private static func table(_ lines: String...) throws -> String {
    let spec = Specs.spec(named: "prod", lines.joined(separator: "\n  "))
    return try run(["table", "-v", "c.yaml", "-o", "markdown"], ["c.yaml": spec]).stdout
  }

  private static func pair(advert: Int, check: String = "inter 2s fall 3") -> [String: String] {
    var files = [
      "cluster.yaml": Specs.spec(
        named: "prod", "kubernetesVersion: v1.33.0", "etcd: stacked", "controlPlane:",
        "  endpoint: 10.0.0.9:6443",
        "  nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}, {name: m3, address: 10.0.0.3}]"
      )
    ]
    for number in 1...2 {
      files["lb\(number)/haproxy.cfg"] =
        "global\n  daemon\ndefaults\n  mode tcp\n  timeout connect 5s\n  timeout check 1s\nlisten api\n  bind :6443\n"
        + (1...3).map { "  server m\($0) 10.0.0.\($0):6443 check \(check)\n" }.joined()
      files["lb\(number)/keepalived.conf"] =
        "vrrp_script proxy {\n  script \"/usr/bin/killall -0 haproxy\"\n}\n"
        + "vrrp_instance api {\n  track_script {\n    proxy\n  }\n  interface eth0\n  virtual_router_id 7\n  priority \(192 - 64 * number)\n"
        + "  advert_int \(advert)\n  virtual_ipaddress {\n    10.0.0.9\n  }\n}\n"
    }
    return files
  }

  private static func errors(afterLosing machine: String, _ files: [String: String]) throws
    -> [Double]
  {
    let report = try run(["what-if", ".", "--merge", "--fail", machine, "-o", "json"], files).json()
    let range = try #require(
      (report["clusters"] as? [[String: Any]])?.first?["clientErrors"] as? [String: Double])
    return ["atLeastSeconds", "atMostSeconds"].compactMap { range[$0] }
  }

  /// RFC 3768 gives 3 intervals plus (256 − priority) / 256 s. HAProxy waits `inter` for each connection here.
  @Test func `the time of client errors follows from the load balancers' settings`() throws {
    #expect(try Self.errors(afterLosing: "lb1", Self.pair(advert: 2)) == [4.5, 6.75])
    let closing = Self.pair(advert: 2, check: "inter 2s fall 3 on-marked-down shutdown-sessions")
    #expect(try Self.errors(afterLosing: "m2", closing) == [4, 12])
    // Otherwise, a connected client waits for its own HTTP/2 health check.
    #expect(try Self.errors(afterLosing: "m2", Self.pair(advert: 2)).last == 45)
  }

  @Test func `load balancers that were found but not listed have their figures`() throws {
    // The VIP moves within 6.75 s, and after a crash the track script takes up to 1 s more.
    let table = try Self.run(["table", ".", "--merge", "-o", "markdown"], Self.pair(advert: 2))
      .stdout
    #expect(
      table.contains("| load balancers (VIP 10.0.0.9) | 2 found | 1 | 1 |")
        && table.contains("moving the VIP takes up to 8 s"),
      "\(table)")
  }

  /// In ARP mode kube-vip elects a leader without `vip_leaderelection`. Its default lease grew in v1.1.
  @Test(arguments: [("v1.0.3", "4–13 s"), ("v1.1.0", "13–27 s")])
  func `kube-vip's time follows from its version's defaults`(_ version: String, _ time: String)
    throws
  {
    let nodes =
      "NAME STATUS ROLES AGE VERSION\n"
      + (1...3).map { "s\($0) Ready control-plane,etcd 9d v1.33.1+k3s1\n" }.joined()
    let daemonSet = """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: kube-vip}
      spec:
        template:
          spec:
            nodeSelector: {node-role.kubernetes.io/control-plane: "true"}
            containers:
              - name: kube-vip
                image: ghcr.io/kube-vip/kube-vip:\(version)
                env: [{name: vip_arp, value: "true"}, {name: cp_enable, value: "true"}, {name: address, value: 10.0.0.9}]
      """
    let table = try Self.run(
      ["table", ".", "-o", "markdown"], ["nodes.txt": nodes, "vip.yaml": daemonSet]
    ).stdout
    #expect(table.contains("moving the VIP takes \(time)"), "\(table)")
  }

  @Test func `a slower VIP is a change, but not a regression`() throws {
    var files: [String: String] = [:]
    for (side, advert) in [("old", 1), ("new", 2)] {
      for (path, text) in Self.pair(advert: advert) { files["\(side)/\(path)"] = text }
    }
    let result = try Self.run(["diff", "-v", "old", "new"], files)
    #expect(result.status == 0 && result.stdout.contains("VIP failover"), "\(result.stdout)")
  }

  @Test func `an unknown time stays unknown`() throws {
    let spec = Specs.spec(
      named: "prod", "controlPlane: {count: 3}", "etcd: stacked",
      "loadBalancers: [{name: api, kind: cloud}]")
    let text = try Self.run(["what-if", "c.yaml", "--fail", "master-1"], ["c.yaml": spec]).stdout
    #expect(
      text.contains("It is unknown how long clients can see errors")
        && text.contains("--election-timeout=1000 (default)"), "\(text)")
  }

  @Test func `the components show what a short list of etcd members costs`() throws {
    let members = (1...3).map { "{name: e\($0), clientURL: \"https://10.0.1.\($0):2379\"}" }.joined(
      separator: ", ")
    let table = try Self.table(
      "controlPlane: {count: 3, apiServer: {flags: {etcd-servers: \"https://10.0.1.1:2379\"}}}",
      "etcd: {topology: external, members: [\(members)]}")
    #expect(
      table.contains("| etcd (external) | 3 | 2 | **0**: the API servers list only e1 |"),
      "\(table)")
  }

  @Test func `a cut link names the side that keeps working`() throws {
    let table = try Self.table(
      "controlPlane: {zones: {a: 2, b: 1}}", "etcd: stacked",
      "loadBalancers: {kind: haproxy, vip: 10.0.0.9, zones: {b: 2}}")
    #expect(
      table.contains(
        "link between a and b: zone a keeps quorum, but clients cannot reach an API server there | down |"
      ), "\(table)")
  }

  @Test func `a redundant dependency is neutral, and availability shows its rates`() throws {
    let table = try Self.table(
      "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
      "loadBalancers: [{name: api, kind: cloud}]",
      "dependencies: [{name: vault, kind: kms, domains: {zone: [a, b, c]}}]",
      "assumptions: {node: {mtbf: 99d, mttr: 1d}}")
    #expect(
      !table.contains("Single points")
        && table.contains("goes down only if zones a, b and c fail together"), "\(table)")
    // Two of three nodes are down 3 × 0.01² × 0.99 + 0.01³ of the time.
    #expect(table.contains("99.97% available") && table.contains("(MTBF 99d, MTTR 1d)"), "\(table)")
  }
}

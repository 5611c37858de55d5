import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The review table holds for every kind of cluster, and uses plain names.
@Suite struct ReviewTableTests {
  private static let stacked = "masters: [cp1, cp2, cp3]\netcd: stacked\n"
  private static let kubeVIP = stacked + "loadBalancer: {type: kube-vip, vip: 10.0.0.9}\n"
  private static let sites = """
    masters: [{name: m1, site: oslo, rack: r1}, {name: m2, site: oslo, rack: r2}, {name: m3, site: riga, rack: r3}]
    etcd: stacked
    loadBalancer: {type: cloud}

    """
  private static let large =
    "masters: [" + (1...25).map { "{name: m\($0), zone: z\($0 % 5)}" }.joined(separator: ", ")
    + "]\netcd: stacked\n"

  /// The input, the command, and the texts that its output must and must not have.
  private static let cases: [(String, String, [String], [String])] = [
    (
      kubeVIP, "table",
      [
        "any 1 machine.**\n", "| kube-vip (VIP 10.0.0.9) | 3 | 1 | 2 |\n",
        "| controller manager, scheduler | 3 | 1 | 2 |",
        "13–24 s for the controller manager and the scheduler",
        "| Any 2 control-plane nodes | down: no quorum |",
      ], ["lb-1", "After the fix", "API writes", "provide"]
    ),
    (
      kubeVIP, "table -v", ["| API writes |", "takes over after 13–24 s", "Notes for the author"],
      ["lb-1"]
    ),
    (kubeVIP, "what-if --fail cp1", ["cp2 is serving and can hold the VIP"], ["lb-1"]),
    (kubeVIP, "what-if --fail load-balancer=lb-1-cp1", ["without kube-vip on cp1"], ["lb-1"]),
    (stacked + "endpoint: 10.0.0.9:6443\nvip: kube-vip\n", "check", ["survives"], ["share no VIP"]),
    (stacked + "loadBalancers: 1\n", "check", ["the load balancer is a single point"], ["lb-1"]),
    (stacked, "table", ["Not covered: the load balancer, which"], ["uncertain"]),
    (stacked, "table -o html", ["the load balancer, which"], ["uncertain"]),
    (
      kubeVIP + "scheduler: {leader_elect: false}\n", "table -v",
      ["| **scheduler**: no leader election", "(`leader-elect-disabled`) | Set"],
      ["valid values"]
    ),
    (
      kubeVIP + "controller_manager: {lease_duration: 5s}\n", "table",
      ["| **will not start** |", "| Failure | Once it starts |", "| Any 1 machine | up |"],
      ["No failure", "controllers down"]
    ),
    (
      "masters: 4  # haplan: ignore[etcd-even-member-count] a spare for upgrades\netcd: stacked\n",
      "table",
      ["| Accepted risk | ", "Accepted with no expiry date: a spare for upgrades"],
      ["No findings", "After the fix"]
    ),
    (
      sites, "table",
      [
        "| Site | Rack |", "| oslo | r2 | m2 |", "| Site oslo | **down**: no quorum | up |",
        "up on site oslo's side",
      ], []
    ),
    (
      "controlPlane: {count: 3}\netcd: {topology: stacked, overrides: [{name: events, resources: [/events], topology: stacked}]}\n",
      "table",
      [
        "| etcd main (stacked) | 3 | 2 | 1 |",
        "| etcd events (stacked) | 3 | 2 | 1 |",
      ],
      ["| 6 |"]
    ),
    (
      "masters: 5\netcd: stacked\nloadBalancers: {count: 2, vip: 10.0.0.9}\n", "table",
      ["| Any 2 control-plane nodes | up |", "| Any 3 control-plane nodes | down"], []
    ),
    (
      "masters: {zones: {a: 2, b: 1}}\netcd: stacked\nloadBalancer: {type: cloud}\nsurvive: [1 machine, 1 zone]\n",
      "table",
      [
        "| Survive 1 machine | met |",
        "| Survive 1 zone | **not met**: zone a has 2 of 3 etcd members |",
      ], ["is not met"]
    ),
    (
      "masters: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\nloadBalancers: {count: 2, vip: 10.0.0.9}\n",
      "table",
      ["any 1 zone if the load balancers are in different zones"], ["uncertain"]
    ),
    (
      "masters: [m1, m2, {name: m3, status: flaky}]\netcd: stacked\n", "table",
      ["which haplan did not read"], ["was not understood"]
    ),
    // 3 × 0.0005² of a year is 24 seconds.
    (kubeVIP, "table --assume machine=0.0005", ["about 24 seconds a year"], []),
    (
      kubeVIP + "survive: [2 machines]\n", "what-if",
      ["Not met  survive 2 machines: losing cp1 plus cp2"], []
    ),
    (sites, "report", ["<span class=\"n\">site oslo</span>"], []),
    (sites, "diagram", ["[\"site oslo\"]", "inner2[\"rack r2\"]"], []),
    (
      large, "table",
      [
        "| z1 | m1, m6, m11 and 2 more |", "| Any 12 control-plane nodes | up |",
        "| Any 2 zones | up |",
      ],
      ["m25"]
    ),
    (
      "masters: {zones: {a: 2, b: 1}}\netcd: stacked\n", "table", ["| a | 2 machines |"],
      ["master-"]
    ),
    (
      "masters: 4  # haplan: ignore[etcd-even-member-count] a spare until=2999-01-31\netcd: stacked\n",
      "check", ["Accepted", "until 2999-01-31: a spare"], []
    ),
    (
      "masters: 4  # haplan: ignore[etcd-even-member-count] a spare until=2999-01-31\netcd: stacked\n",
      "table", ["| Accepted until 2999-01-31: a spare |"], []
    ),
    // Two of three machines are down for 3 × 0.01² × 0.99 + 0.01³ = 0.000298 of the time.
    (kubeVIP, "table --assume machine=0.01", ["99.97% ", "2.6 hours a year"], []),
    (kubeVIP, "report --assume machine=0.01", ["99.97% ", "<details"], ["<details open"]),
    (stacked + "vip: 10.0.0.9\n", "report", [">Unknown<"], ["Stays up"]),
    (
      "masters: 3\netcd: {topology: external, count: 3}\n", "table",
      [
        "| etcd (external) | 3 | 2 | 1 |", "dead etcd member for up to 40 s", "| API servers | 3 |",
      ],
      ["worst case"]
    ),
    (
      "masters: [{name: m1, ip: 10.0.0.1}, m2, m3]\netcd: stacked\nendpoint: 10.0.0.1:6443\n",
      "table", ["| API servers | 3 | 1 | **0**: clients connect to only one of them |"], []
    ),
    (
      "masters: 3\netcd: {topology: stacked, heartbeatInterval: 250ms, electionTimeout: 2.5s}\n",
      "table", ["| etcd (stacked) | 3 | 2 | 1 |", "2–5 s for etcd"], ["No findings"]
    ),
    (
      stacked + "loadBalancers: [{name: lb1}]\nsurvive: [1 machine]\n", "table",
      ["lb1 is a single point of failure; the cluster does not meet the requirement to survive"], []
    ),
    (
      stacked + "haproxy: [{name: lb1, ip: 10.0.0.5}, {name: lb2}]\nendpoint: 10.0.0.5\n", "table",
      ["| 2 | 1 | **0**: clients connect to only one of them |"], []
    ),
    (
      "masters: [{rack: r1}, {rack: r2}, {rack: r3}]\netcd: stacked\nvip: 10.0.0.9\n", "table",
      ["| r3 | 1 machine |"], ["| unknown | – |"]
    ),
    (
      "masters: {zones: {a: 2, b: 1}}\netcd: stacked\nloadBalancer: {type: NLB, zones: [a, b]}\n",
      "improve", ["to a third zone"], ["add a load balancer"]
    ),
    (
      stacked + "loadBalancer:\n  host: lb01\n  ip: 10.0.0.5\n", "improve --diff",
      ["host: [lb01, lb02]"], []
    ),
  ]

  @Test(.slow, arguments: cases.indices)
  func `the output suits a reviewer`(index: Int) throws {
    let (text, command, present, absent) = Self.cases[index]
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", text)
    let words = command.split(separator: " ").map(String.init) + ["c.yaml"]
    let output = try Haplan.run(words, env: ["COLUMNS": "200"], cwd: directory.url).stdout
      .replacing(/(?s)<!--.*?-->/, with: "")
    for phrase in present { #expect(output.contains(phrase), "\(phrase)\n\(output)") }
    for phrase in absent { #expect(!output.contains(phrase), "\(phrase)\n\(output)") }
  }

  /// keepalived notices a crash after 4 checks that are 5 s apart, and moves the VIP within 4 s.
  @Test func `a failover time covers a crash, as in what-if`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "hosts.ini", "[masters]\n" + (1...3).map { "cp\($0) ansible_host=10.0.0.\($0)\n" }.joined())
    try directory.write(
      "kubeadm.yaml",
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.0.0.9:6443\n"
    )
    for number in 1...3 {
      try directory.write(
        "cp\(number)/keepalived.conf",
        """
        vrrp_script api {
          script "/usr/bin/curl -sfk https://localhost:6443/readyz"
          interval 5
          fall 4
        }
        vrrp_instance api {
          interface eth0
          virtual_router_id 7
          priority \(100 + number)
          virtual_ipaddress {
            10.0.0.9
          }
          track_script {
            api
          }
        }

        """)
    }
    let table = try Haplan.run(["table", "."], cwd: directory.url).stdout
    let crash = try Haplan.run(["what-if", ".", "--fail", "api-server=cp3"], cwd: directory.url)
      .stdout
    #expect(table.contains("up to 24 s for the API servers"), "\(table)")
    #expect(crash.contains("errors for up to 24 s"), "\(crash)")

    try directory.write("ha.md", table)
    #expect(try Haplan.run(["table", "--check", "ha.md", "."], cwd: directory.url).status == 0)
    let slower = try directory.read("cp1/keepalived.conf").replacing("fall 4", with: "fall 9")
    try directory.write("cp1/keepalived.conf", slower)
    #expect(try Haplan.run(["table", "--check", "ha.md", "."], cwd: directory.url).status == 1)
  }

  @Test func `an update keeps the details of a table`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Self.kubeVIP)
    let written = try Haplan.run(["table", "-v", "c.yaml"], cwd: directory.url).stdout
    try directory.write("ha.md", written)
    #expect(
      try Haplan.run(["table", "--update", "ha.md", "c.yaml"], cwd: directory.url).status == 0)
    #expect(try directory.read("ha.md") == written)
  }

  @Test func `a comparison states the assumptions behind each design`() throws {
    let directory = try TemporaryDirectory()
    let nodes = "masters: {zones: {a: 1, b: 1, c: 1}}\netcd: stacked\n"
    try directory.write("vip.yaml", nodes + "loadBalancer: {type: kube-vip, vip: 10.0.0.9}\n")
    try directory.write("nlb.yaml", nodes + "loadBalancer: {type: cloud}\n")
    let output = try Haplan.run(["table", "--compare", "vip.yaml", "nlb.yaml"], cwd: directory.url)
      .stdout
    #expect(
      output.contains(
        "the VIP can move between zones, which needs one layer 2 network or BGP (vip)"),
      "\(output)")
    #expect(output.contains("the managed load balancer stays up (nlb)"), "\(output)")
  }
}

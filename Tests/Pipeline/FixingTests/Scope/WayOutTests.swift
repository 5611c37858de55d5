import FaultTolerance
import Fixing
import FormatSupport
import Foundation
import OutputSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The help for a failover limit lists everything that the limit needs, in steps that suit the program.
@Suite struct WayOutTests {
  private func help(of rule: String, in files: AdvisedFiles) throws -> String {
    try #require(files.check.findings.first { $0.rule == rule }?.help)
  }

  private static let kubespray = [
    "inventory.ini": InstallerLeaseLawTests.inventory + "\n",
    "group_vars/all.yml": "kube_version: 1.35.0\n",
  ]
  private static let k3s = ["config.yaml": "cluster-init: true\ntls-san: [api.shop.test]\n"]

  @Test(arguments: [
    (kubespray, "group_vars/all.yml", Int64(20)), (kubespray, "group_vars/all.yml", 30),
    (kubespray, "group_vars/all.yml", 36), (k3s, "config.yaml", 20), (k3s, "config.yaml", 25),
  ])
  func `the help shows exactly the edit that meets the limit`(
    texts: [String: String], name: String, limit: Int64
  )
    throws
  {
    let (byHand, fixed) = (try AdvisedFiles(texts), try AdvisedFiles(texts))
    (byHand.failoverLimit, fixed.failoverLimit) = (limit, limit)
    let items = try #require(byHand.faults.first?.checklist).items
    try byHand.write(
      byHand.read(name) + items.flatMap(\.settings).flatMap(\.lines).joined(separator: "\n") + "\n",
      to: name)

    #expect(fixed.run(.improve(surviving: [], unsafe: false)).changes.isEmpty)
    #expect(fixed.run(.improve(surviving: [], unsafe: true)).applied.count == items.count)
    #expect(fixed.faults.map(\.message) == [])
    #expect(try Self.values(in: fixed.read(name)) == Self.values(in: byHand.read(name)))
  }

  private static func values(in text: String) -> Set<[String]> {
    let file = SourceFile(id: FileID(0), path: "any.yaml", bytes: Array(text.utf8))
    return Set(
      YAMLParser.parse(file).documents.flatMap { DataValue.all(in: $0.root) }.map {
        $0.path + [$0.text]
      })
  }

  @Test func `the lease waits for a step that only the user can take`() throws {
    let variables =
      "kube_version: 1.32.0\nloadbalancer_apiserver: {address: 192.0.2.9, port: 6443}\n"
    let files = try AdvisedFiles(Self.kubespray.merging(["group_vars/all.yml": variables]) { $1 })
    files.failoverLimit = 20

    let items = try #require(
      files.run(.improve(surviving: [], unsafe: true)).tasks.compactMap(\.checklist).first
    ).items
    let text = try files.read("group_vars/all.yml")
    #expect(items.map(\.hasFix) == [false, true])
    #expect(
      text.contains("etcd_election_timeout") && text.contains("etcd-servers")
        && !text.contains("lease"))

    try files.write(
      text + items[0].settings.flatMap(\.lines).joined(separator: "\n") + "\n",
      to: "group_vars/all.yml")
    files.run(.improve(surviving: [], unsafe: true))
    #expect(files.faults.filter { $0.category == .requirements }.map(\.message) == [])
  }

  @Test func `a write reports the time before and after, and its price`() throws {
    let files = try AdvisedFiles(Self.kubespray)
    files.failoverLimit = 20
    let result = files.run(.improve(surviving: [], unsafe: true))
    let text = FixText.verdicts(
      of: result.changedClusters, originals: result.originalClusters, on: Terminal(theme: .plain)
    ).joined()

    #expect(
      text.contains(/controller\s+failover\s+48\s+s\s+→\s+20\s+s\s+\(limit:\s+20s\)/), "\(text)")
    #expect(
      text.contains("goes down with its own etcd member") && text.contains("every 1.6s (was 2s)"))
  }

  @Test func `a flag on the command line of k3s is not sent to the config that it overrides`()
    throws
  {
    let unit =
      "[Service]\nExecStart=/usr/local/bin/k3s server --cluster-init --kube-scheduler-arg=v=2\n"
    let files = try AdvisedFiles(["k3s.service": unit])
    files.failoverLimit = 30
    #expect(
      try help(of: "requirement-unmet", in: files).contains(
        "`--kube-scheduler-arg=leader-elect-lease-duration="))
  }

  @Test func `the help omits a value that the file has`() throws {
    var texts = Self.kubespray
    texts["group_vars/all.yml"]? += "etcd_heartbeat_interval: 100\n"
    let files = try AdvisedFiles(texts)
    files.failoverLimit = 20

    let help = try help(of: "requirement-unmet", in: files)
    #expect(help.contains("etcd_election_timeout: 1000") && !help.contains("heartbeat"))
  }

  @Test func `if no change is enough, the help only raises the limit`() throws {
    let files = try AdvisedFiles(Self.kubespray)
    files.failoverLimit = 3
    #expect(try help(of: "requirement-unmet", in: files).wholeMatch(of: /raise[^;`]*/) != nil)
  }

  @Test func `OpenShift is not asked to change what its operators manage`() throws {
    let files = try AdvisedFiles([
      "install-config.yaml": """
      apiVersion: v1
      baseDomain: shop.test
      metadata: {name: shop}
      controlPlane: {name: master, replicas: 3}
      platform: {aws: {region: north}}

      """
    ])
    files.failoverLimit = 30
    let help = try help(of: "requirement-unmet", in: files)

    let seconds = try #require(help.wholeMatch(of: /raise --failover to (\d+)s/)?.1)
    files.failoverLimit = Int64(seconds)
    #expect(files.faults.map(\.message) == [])
  }

  private static let listingOneMember = """
    etcd: stacked
    controlPlane:
      nodes: [{name: a, address: 192.0.2.1}, {name: b, address: 192.0.2.2}, {name: c, address: 192.0.2.3}]
      apiServer: {flags: {etcd-servers: "http://192.0.2.1:2379"}}

    """

  @Test(arguments: [(Int64(25), "127.0.0.1"), (35, "192.0.2.3:2379")])
  func `a limit that blocks the full list gets the local member`(limit: Int64, listed: String)
    throws
  {
    let files = try AdvisedFiles(Self.listingOneMember)
    files.failoverLimit = limit
    let finding = try #require(files.faults.first { $0.rule == "etcd-servers-incomplete" })
    #expect((finding.notes + finding.fixes.map(\.title)).joined().contains("the local member"))

    files.run(.fix(unsafe: true))
    #expect(try files.text.contains(listed))
    #expect(files.faults.filter { $0.severity == .error }.map(\.message) == [])
  }

  @Test func `a file of arguments gets no line continuation`() throws {
    let arguments = "--leader-elect-renew-deadline=30s\n--bind-address=127.0.0.1\n"
    let files = try AdvisedFiles(["args/kube-scheduler": arguments])
    files.run(.fix(unsafe: false))

    #expect(
      try files.read("args/kube-scheduler") == arguments + "--leader-elect-lease-duration=45s\n")
  }

  @Test func `on kOps, a member changes zones by replacement`() throws {
    let groups = [("north", "a"), ("east", "b"), ("west", "b")]
    let members = groups.map { "{instanceGroup: \($0.0), name: \($0.0)}" }.joined(separator: ", ")
    let cluster = """
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: shop.test}
      spec:
        api: {loadBalancer: {class: Network, type: Public}}
        etcdClusters: [{name: main, etcdMembers: [\(members)]}]
        subnets: [{name: a, zone: a}, {name: b, zone: b}, {name: c, zone: c}]

      """
    let instanceGroups = groups.map { name, zone in
      "---\napiVersion: kops.k8s.io/v1alpha2\nkind: InstanceGroup\nmetadata: {name: \(name)}\n"
        + "spec: {role: Master, minSize: 1, maxSize: 1, subnets: [\(zone)]}\n"
    }
    let findings = try AdvisedFiles(cluster + instanceGroups.joined()).check.findings

    let finding = try #require(findings.first { $0.rule == "two-zone-control-plane" })
    #expect(finding.help == "replace west with a new node in zone c")
    #expect(finding.notes.contains { $0.hasSubstring("haplan migrate") })
  }
}

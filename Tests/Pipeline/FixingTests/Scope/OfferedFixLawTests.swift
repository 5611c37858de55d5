import ClusterModel
import Fixing
import Foundation
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// `check` offers only the edits that `--fix --unsafe-fixes` applies, and no two that contradict each other.
@Suite struct OfferedFixLawTests {
  private static let leases = [
    "15s 10s 2s", "10s 10s 2s", "6s 4s 800ms", "60s 40s 5s", "11s 10s 2s", "15s 2s 2s", "8s 5s 1s",
  ]
  private static let limits: [Int64?] = [nil, nil, 20, 30, 45]

  /// The way in which the lease timings of a spec are written.
  private enum Sharing: CaseIterable {
    case anchor, mergeKey, replicas
  }

  private static func flags(_ timings: String, anchor: String = "") -> String {
    zip(LeaderElection.Timing.allCases, timings.split(separator: " ")).map {
      "\($0.flag): \($0 == .lease ? anchor : "")\($1)"
    }.joined(separator: ", ")
  }

  private static func kubeVIP(_ timings: [Int]) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-vip, namespace: kube-system}
    spec:
      hostNetwork: true
      containers:
        - name: kube-vip
          image: ghcr.io/kube-vip/kube-vip:v0.9.2
          args: [manager]
          env:
            - {name: vip_arp, value: "true"}
            - {name: address, value: 192.0.2.4}
            - {name: cp_enable, value: "true"}
            - {name: vip_leaderelection, value: "true"}
            - {name: vip_leaseduration, value: "\(timings[0])"}
            - {name: vip_renewdeadline, value: "\(timings[1])"}
            - {name: vip_retryperiod, value: "\(timings[2])"}

    """
  }

  private static func spec(lists: String, _ lines: [String]) -> String {
    "name: shop\netcd: stacked\ncontrolPlane:\n  endpoint: 192.0.2.4:6443\n  etcdEndpoints: \(lists)\n"
      + lines.map { "  \($0)\n" }.joined()
  }

  private static func replicas(_ timings: [String]) -> [String] {
    ["nodes:"]
      + zip(["north", "east", "west"], timings).map {
        "  - {name: \($0), scheduler: {flags: {\(flags($1))}}}"
      }
  }

  private func files(seed: Int) throws -> AdvisedFiles {
    var random = SeededRandom(UInt64(seed))
    let (first, second) = (random.pick(Self.leases), random.pick(Self.leases))
    let lines: [String] =
      switch random.pick(Sharing.allCases) {
      case .anchor:
        [
          "count: 3",
          "controllerManager: {flags: {\(Self.flags(first, anchor: "&lease ")), node-monitor-period: *lease}}",
        ]
      case .mergeKey:
        [
          "count: 3", "controllerManager: {flags: &shared {\(Self.flags(first))}}",
          "scheduler: {flags: {<<: *shared, leader-elect-lease-duration: \(second.prefix { $0 != " " })}}",
        ]
      case .replicas: Self.replicas([first, first, second])
      }

    var texts = ["c.yaml": Self.spec(lists: random.pick(["local", "all"]), lines)]
    if let timings = random.pick([nil, [3, 4, 1], [5, 3, 1], [10, 4, 4]]) {
      texts["kube-vip.yaml"] = Self.kubeVIP(timings)
    }
    let files = try AdvisedFiles(texts)
    files.failoverLimit = random.pick(Self.limits)
    return files
  }

  @Test(arguments: Array(1...340).sampled(every: 34).sliced)
  func `every offered edit is applied, and agrees with the others`(seed: Int) throws {
    let files = try files(seed: seed)
    let context = Comment(rawValue: try files.text)
    let offers = files.check.findings.filter { !$0.followsPlan }.compactMap { finding in
      finding.fixes.first.map { (rule: finding.rule, fix: $0) }
    }

    let values = Dictionary(grouping: offers.flatMap(\.fix.values)) { $0.owner + [$0.name] }
    #expect(values.values.allSatisfy { Set($0.map(\.value)).count == 1 }, context)

    let canceled = files.run(.fix(unsafe: true)).skipped.filter {
      $0.obstacle?.isCancellation == true
    }
    for offer in offers {
      #expect(!canceled.contains { $0.rule == offer.rule && $0.title == offer.fix.title }, context)
    }
  }

  @Test func `a rejected fix becomes help with the reason`() throws {
    let flags = "leader-elect-lease-duration: &lease 4s, node-monitor-period: *lease"
    let files = try AdvisedFiles(
      Self.spec(lists: "local", ["count: 3", "controllerManager: {flags: {\(flags)}}"]))

    let finding = try #require(files.check.findings.first { $0.severity == .error })
    #expect(finding.fixes.isEmpty)
    #expect(finding.help?.contains(/not fixed automatically: .*node-monitor-period/) == true)
  }

  @Test func `a fix that adds a line after an alias does not let another one change it`() {
    let file = TypedFile(
      """
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controllerManager:
        extraArgs:
          leader-elect-lease-duration: &period 8s
          node-monitor-period: *period

      """)

    #expect(!file.quickFixed.isEmpty)
    for text in file.quickFixed {
      #expect(text.contains("&period 8s") || text.contains(/monitor-period: "?8s/), "\(text)")
    }
  }

  @Test func `a list of one etcd member is completed, although the lease is short`() throws {
    let files = try AdvisedFiles(
      """
      controlPlane:
        nodes: [192.0.2.1, 192.0.2.2]
        apiServer: {flags: {etcd-servers: "https://192.0.2.11:2379"}}
        scheduler: {flags: {\(Self.flags("8s 5s 1s"))}}
      etcd: {topology: external, members: [192.0.2.11, 192.0.2.12, 192.0.2.13]}

      """)
    files.run(.fix(unsafe: false))

    #expect(files.faults.map(\.rule) == ["etcd-election-vs-leader-lease"])
  }

  @Test func `a fix is verified against the rules that are not selected`() throws {
    let lines = [
      "count: 3", "controllerManager: {flags: &shared {\(Self.flags("30s 4s 1s"))}}",
      "scheduler: {flags: {<<: *shared, leader-elect-lease-duration: 8s}}",
    ]
    let files = try AdvisedFiles(Self.spec(lists: "all", lines))
    files.selected = ["etcd-election-vs-leader-lease"]
    #expect(!files.faults.isEmpty)
    files.run(.fix(unsafe: true))

    files.selected = []
    #expect(files.faults.filter { $0.severity == .error }.map(\.message) == [])
  }

  @Test func `aligned replicas get the timings that the limit needs`() throws {
    let files = try AdvisedFiles(
      Self.spec(lists: "local", Self.replicas(["60s 40s 5s", "60s 40s 5s", "15s 10s 2s"])))
    files.failoverLimit = 30
    files.selected = ["leader-elect-durations-differ"]
    files.run(.fix(unsafe: true))

    files.selected = []
    #expect(files.faults.map(\.message) == [])
  }

  @Test func `a replica does not copy a deadline that a dead member outlasts`() throws {
    let files = try AdvisedFiles(
      Self.spec(lists: "all", Self.replicas(["6s 4s 800ms", "6s 4s 800ms", "3s 4s 800ms"])))
    files.run(.fix(unsafe: false))

    #expect(try files.text.contains(/west.*renew-deadline: 11s/))
  }

  @Test(arguments: [
    ("all", [10, 4, 1], true), ("all", [5, 3, 1], false), ("all", [15, 10, 2], false),
    ("local", [10, 4, 1], false),
  ])
  func `kube-vip has to outlast a dead member, unless it has its defaults`(
    lists: String, timings: [Int], isReported: Bool
  ) throws {
    let files = try AdvisedFiles([
      "c.yaml": Self.spec(lists: lists, ["count: 3"]), "kube-vip.yaml": Self.kubeVIP(timings),
    ])
    #expect(files.faults.contains { $0.rule == "kube-vip-lease-ratio" } == isReported)
  }

  @Test func `the fix for kube-vip leaves no finding`() throws {
    let files = try AdvisedFiles([
      "c.yaml": Self.spec(lists: "all", ["count: 3"]), "kube-vip.yaml": Self.kubeVIP([3, 4, 1]),
    ])
    #expect(!files.run(.fix(unsafe: false)).changes.isEmpty)
    #expect(!files.faults.contains { $0.rule == "kube-vip-lease-ratio" })
  }
}

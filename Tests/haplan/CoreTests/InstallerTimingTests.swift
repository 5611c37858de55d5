import CheckPipeline
import ClusterModel
import FaultTolerance
import Rules
import Syntax
import Testing

/// An installer's timings are known or unproven, and never those of Kubernetes by accident.
@Suite struct InstallerTimingTests {
  private func checked(_ files: [String: String], limit: Int64? = nil) throws -> Checked {
    try Checked(files: files) { $0.takeoverLimit = limit.map { $0 * LeaseTimings.second } }
  }

  private static func spec(managedBy tool: String, _ more: String = "") -> [String: String] {
    [
      "shop.yaml":
        "name: shop\ncontrolPlane: {count: 3\(more)}\netcd: stacked\nmanagedBy: \(tool)\n"
    ]
  }

  private static func openShift(on platform: String) -> [String: String] {
    let text =
      "apiVersion: v1\nbaseDomain: shop.test\nmetadata: {name: shop}\ncontrolPlane: {name: master, replicas: 3}\n"
    return ["install-config.yaml": text + "platform: {\(platform): {region: north}}\n"]
  }

  private static let openShiftNodes = [
    "nodes.txt": "NAME   STATUS   ROLES    AGE   VERSION\n"
      + (1...3).map { "cp-\($0)   Ready    master   40d   v1.29.11+148a389\n" }.joined()
  ]

  private static let microK8s = [
    "status.txt": "microk8s is running\nhigh-availability: yes\n"
      + "  datastore master nodes: 10.7.0.1:19001 10.7.0.2:19001 10.7.0.3:19001\n  datastore standby nodes: none\n"
  ]

  private static func kubeKey(_ etcd: String) -> [String: String] {
    let hosts = (1...3).map { "{name: n\($0), address: 10.7.0.\($0)}" }.joined(separator: ", ")
    let text = """
      apiVersion: kubekey.kubesphere.io/v1alpha2
      kind: Cluster
      spec:
        hosts: [\(hosts)]
        roleGroups: {etcd: ["n[1:3]"], control-plane: ["n[1:3]"]}
        controlPlaneEndpoint: {internalLoadbalancer: haproxy}
        etcd: {\(etcd)}

      """
    return ["config.yaml": text]
  }

  /// OpenShift's scheduler polls every 57.2 s: 137 s, three polls, a dead member and the load balancer. On Azure, an
  /// election of up to 4.5 s is hidden by the first poll.
  @Test(arguments: [
    (openShift(on: "aws"), 363.6, 1.9), (openShift(on: "azure"), 363.6, 4.5),
    (openShiftNodes, 363.6, 1.9),
    (spec(managedBy: "openshift"), 363.6, 1.9), (microK8s, 68.8, 1.9),
    (spec(managedBy: "microk8s"), 68.8, 1.9),
    (kubeKey("type: kubekey"), 47.95, 9.75), (kubeKey("type: kubeadm"), 23.8, 1.9),
    (kubeKey("heartbeatInterval: 100, electionTimeout: 1000"), 38.2, 1.9),
    (
      spec(managedBy: "microk8s", ", scheduler: {flags: {leader-elect-lease-duration: 45s}}"), 53.8,
      1.9
    ),
  ])
  func `an installer has its own timings, and no finding for them`(
    files: [String: String], takeover: Double, election: Double
  )
    throws
  {
    func rounded(_ time: FailoverTime) -> Double? {
      time.latestSeconds.map { ($0 * 100).rounded() / 100 }
    }
    let checked = try checked(files)

    #expect(rounded(checked.assessment.takeover(of: .scheduler)) == takeover)
    #expect(rounded(checked.assessment.timing(.etcdElection)) == election)
    checked.findings(in: .leaderElection, .etcdTiming).expect("")
  }

  @Test func `KubeKey's heartbeat is too long for etcd's own election timeout`() throws {
    try checked(Self.kubeKey("electionTimeout: 1000")).findings(in: .etcdTiming).expect(
      "error[etcd-election-heartbeat-ratio]")
  }

  private static func kubeadm(patches: Bool, _ more: String = "") -> [String: String] {
    let header = "apiVersion: kubeadm.k8s.io/v1beta4\nkind:"
    let initial =
      patches
      ? "\(header) InitConfiguration\npatches: {directory: /etc/kubernetes/patches}\n---\n" : ""
    return ["kubeadm.yaml": initial + "\(header) ClusterConfiguration\nclusterName: shop\n\(more)"]
  }

  private static let longLease =
    "scheduler: {extraArgs: [{name: leader-elect-lease-duration, value: 60s}]}\n"
  private static let statedLeases = ["scheduler", "controllerManager"].map {
    ", \($0): {flags: {leader-elect-lease-duration: 15s}}"
  }.joined()

  @Test(arguments: [
    (kubeadm(patches: false), Int64(24), RequirementOutcome.Status.met),
    (kubeadm(patches: false), 23, .notMet),
    (kubeadm(patches: true), 24, .notProven), (kubeadm(patches: true), 23, .notProven),
    (kubeadm(patches: true, longLease), 24, .notMet),
    (spec(managedBy: "other"), 24, .notProven), (spec(managedBy: "other"), 23, .notMet),
    (spec(managedBy: "other", statedLeases), 24, .met), (spec(managedBy: "kops"), 24, .met),
  ])
  func `default timings prove a limit only if nothing unread can change them`(
    files: [String: String], limit: Int64, status: RequirementOutcome.Status
  ) throws {
    #expect(try checked(files, limit: limit).assessment.requirements.map(\.status) == [status])
  }

  @Test(arguments: [
    ("local", Int64(20), ""), ("all", 35, "dead one for 10 s; the shorter retry period"),
  ])
  func `a lease above the default has a reason`(lists: String, limit: Int64, reason: String) throws
  {
    let checked = try checked(
      Self.spec(managedBy: "kubeadm", ", etcdEndpoints: \(lists)"), limit: limit)
    let notes: [String] = checked.findings(of: "requirement-unmet").flatMap(\.notes)
    let note = notes.first { $0.hasSubstring("longer than the default") }
    #expect(reason.isEmpty ? note == nil : note?.hasSubstring(reason) == true)
  }
}

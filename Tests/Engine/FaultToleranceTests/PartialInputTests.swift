import ClusterAssembly
import ClusterModel
import FormatRegistry
import FormatSupport
import InstallerFormats
import Syntax
import Testing

@testable import FaultTolerance

/// Tests incomplete input: known facts are evaluated, and the rest is reported as unknown with a
/// reason.
@Suite struct PartialInputTests {
  private static func kubeadm(_ text: String) -> Cluster {
    let document = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n" + text
    let file = SourceFile(id: FileID(0), path: "kubeadm.yaml", bytes: Array(document.utf8))
    let result = KubeadmFormat.read(FormatInput(file))
    return Cluster(merging: result.parts, name: "test") { _ in file }
  }

  @Test func `the node count is not specified`() {
    let assessment = Assessment(Self.kubeadm("controlPlaneEndpoint: k8s.example:6443\n"))
    for service in Service.allCases {
      #expect(assessment.status(of: service).name == "unknown")
      #expect(assessment.singlePointsOfFailure(of: service).known == nil)
      #expect(assessment.tolerance(of: service).allSatisfy { $0.figures == nil })
    }
    #expect(assessment.isPartial)
    let messages = assessment.unknowns.map(\.message)
    #expect(messages.contains("the number of control-plane nodes is unknown"))
    #expect(messages.contains("the number of etcd members is unknown"))
  }

  @Test func `quorum is evaluated on its own`() {
    let assessment = Assessment(
      Self.kubeadm(
        """
        controllerManager:
          extraArgs: [{name: leader-elect-lease-duration, value: 20s}]
        etcd:
          external:
            endpoints: ["https://10.0.0.1:2379", "https://10.0.0.2:2379", "https://10.0.0.3:2379"]
        """))
    #expect(assessment.status(of: .etcdQuorum) == .works)
    let row = assessment.tolerance(of: .etcdQuorum, against: "etcd-member")
    #expect(row?.figures?.guaranteed == 1)
    #expect(row?.figures?.cuts == "3")
    #expect(
      assessment.status(of: .apiWrite)
        == .unknown("no file gives the number of control-plane nodes"))
    #expect(assessment.takeover(of: .controllerManager).earliestSeconds == 18)
    #expect(assessment.takeover(of: .controllerManager).meanSeconds == nil)
  }

  /// Members that appear only in an endpoint list could run on any machine.
  @Test func `members on unknown machines have a member tolerance but no machine tolerance`() {
    let place = Span(FileID(0), 0, 0)
    let urls = (1...3).map { "https://10.0.0.\($0):2379" }.joined(separator: ",")
    let flag = Flag(
      name: "etcd-servers", value: .text(urls), nameSpan: place, valueSpan: place,
      entrySpan: place)
    var part = ClusterFragment(format: .staticPod, anchor: place, isWhole: false)
    part.explicitMachine = Located("m1", place)
    part.flagSets = [
      FlagSet(
        component: .apiServer, machines: .all, flags: [flag], absence: .isDefault,
        style: .argumentList, anchor: place, format: .staticPod)
    ]
    let assessment = Assessment(Cluster(merging: [part], name: "test") { _ in nil })
    #expect(assessment.status(of: .etcdQuorum) == .works)
    #expect(assessment.tolerance(of: .etcdQuorum, against: "etcd-member")?.figures?.guaranteed == 1)
    let machines = assessment.tolerance(of: .etcdQuorum, against: "machine")
    let reason = "no file says which machines run etcd"
    #expect(machines?.figures == nil && machines?.reason == reason)
    let loss = [Requirements.Failures(className: "node", count: 1)]
    #expect(assessment.survives(loss, service: .etcdQuorum) == .unknown(reason))
    #expect(assessment.isPartial)
  }

  @Test func `different addresses with no endpoint specified`() {
    let spec = """
      controlPlane: {count: 3, scheduler: {connectsTo: endpoint}}
      etcd: stacked
      loadBalancers: [{name: lb-1, vip: 10.9.0.1}, {name: lb-2, vip: 10.9.0.2}]
      """
    let open = Assessment(cluster(spec))
    let statuses = Service.allCases.map { open.status(of: $0).name }
    #expect(statuses == ["works", "unknown", "unknown", "unknown", "works", "unknown"])
    let named = spec.replacing("count: 3", with: "count: 3, endpoint: \"10.9.0.2:6443\"")
    #expect(
      Assessment(cluster(named)).singlePointsOfFailure(of: .apiWrite).known
        == ["load-balancer:lb-2", "machine:lb-2"])
  }

  /// API servers also depend on the override etcd clusters from 1.34 on, or if the version is
  /// unknown.
  @Test func `the effect of etcd overrides depends on the version`() {
    let spec = """
      controlPlane: {count: 3, etcdEndpoints: all}
      etcd:
        topology: stacked
        overrides: [{name: events, resources: [/events], topology: external, count: 1}]
      """
    let points: [Element] = ["node:events-1", "etcd-member:events-1", "machine:events-1"]
    #expect(Assessment(cluster(spec)).singlePointsOfFailure(of: .apiWrite).known == points)
    #expect(Assessment(cluster(spec)).unknowns.contains { $0.fact == "kubernetesVersion" })
    let older = Assessment(cluster("kubernetesVersion: v1.32.9\n" + spec))
    #expect(older.singlePointsOfFailure(of: .apiWrite).known == [])
    #expect(older.tolerance(of: .apiWrite, against: "node")?.figures?.bestCase == 2)
  }
}

import CheckPipeline
import ClusterModel
import FaultTolerance
import Planning
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// The path from clients to the API servers, in the layouts that `plan --emit` writes.
@Suite struct PathLawTests {
  private typealias Files = [(path: String, text: String)]

  private static let layouts = [
    "kubeadm,haproxy,keepalived", "k3s,kube-vip", "kubeadm,nginx,keepalived", "kubeadm,kube-vip",
    "kubeadm,haproxy,keepalived,dedicated", "kubespray,kube-vip",
    "kubespray,nginx,keepalived,dedicated",
    "rke2,kube-vip", "k3s,haproxy,keepalived", "rke2,haproxy,keepalived,dedicated", "talos",
    "systemd,haproxy,keepalived,dedicated",
  ].sampled

  private func emitted(_ layout: String) throws -> Files {
    let servers = (1...5).map { "  - {name: s\($0), ip: 10.0.0.1\($0)}\n" }.joined()
    let file = SourceFile(
      id: FileID(0), path: "lab.yaml", text: "vip: 10.0.0.5\nservers:\n" + servers)
    var request = ServerPlanRequest.request(for: try #require(ServerListReading(file))).request
    if layout.hasSuffix("dedicated") { request.placeBalancers(2...2) }
    request.complete(
      for: layout.split(separator: ",").compactMap { ArtifactTool(rawValue: String($0)) })
    return try PlanArtifacts.files(Plan(request)).filter { $0.path != "README.md" }.map {
      ($0.path, $0.text)
    }
  }

  private func warnings(_ files: Files) throws -> Set<String> {
    let item = try LawCase("", files)
    return Set(
      item.check.findings.filter { $0.severity > .note }.map(\.rule)
        + item.reading.problems.map { _ in "problem" })
  }

  /// Returns the files with one link of the path changed wherever it is set, for each link that they have.
  private func variants(of files: Files) -> [(name: String, files: Files)] {
    let changes: [(name: String, line: Regex<Substring>, old: Regex<Substring>, new: String)] = [
      ("endpoint port", /[eE]ndpoint|apiserver: |^  port: |server: https/, /[68]443/, "16443"),
      (
        "endpoint address", /[eE]ndpoint|apiserver: |^  address: |server: https/, /10\.0\.0\.5/,
        "10.0.0.6"
      ),
      ("listener port", /^ *(?:bind|listen)\s/, /[68]443/, "7443"),
      ("backend port", /^ *server .*10\.0\.0\.12/, /6443/, "6433"),
      ("backend address", /^ *server\s/, /10\.0\.0\.12/, "10.0.0.92"),
      ("lease", /vip_leaseduration/, /15/, "5"),
      ("VIP", /^ *10\.0\.0\.5|value: |kube_vip_address|^name:\s/, /10\.0\.0\.5/, "10.0.0.6"),
    ]
    return changes.compactMap { change in
      let changed = files.map { path, text in
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
          line.contains(change.line) && !line.contains("localAPIEndpoint")
            ? line.replacing(change.old, with: change.new) : line
        }
        return (path: path, text: lines.joined(separator: "\n"))
      }
      return changed.map(\.text) == files.map(\.text) ? nil : (change.name, changed)
    }
  }

  @Test(arguments: layouts)
  func `changing one address or port gives a finding, which the spec does not hide`(layout: String)
    throws
  {
    let files = try emitted(layout)
    let known = try warnings(files.filter { $0.path != "cluster.yaml" })
    #expect(try warnings(files) == [])
    #expect(variants(of: files).count >= 3)
    for (name, changed) in variants(of: files).sampled.sliced {
      let found = try warnings(changed)
      // With another VIP, the spec is no longer of the same design.
      var alone = try warnings(changed.filter { $0.path != "cluster.yaml" }).subtracting(known)
      // The spec's endpoint shows that the listener has the wrong port, and not keepalived's probe.
      if name == "listener port", found.contains("lb-out-of-reach") {
        alone.remove("lb-health-check-refused")
      }
      #expect(
        !found.isEmpty && (name == "VIP" || alone.isSubset(of: found)),
        "\(name): \(found), without the spec \(alone)")
    }
  }

  @Test(arguments: layouts)
  func `a spec of the same design changes no count`(layout: String) throws {
    let files = try emitted(layout)
    let counts = try [files, files.filter { $0.path != "cluster.yaml" }].map { files in
      try LawCase(layout, files).reading.clusters.map { cluster in
        [cluster.apiServers.count, cluster.balancers.count { $0.kind != .nodeLocal }]
      }
    }
    #expect(counts[0] == counts[1])
  }

  @Test func `a bypassed proxy does not cover the loss of an API server`() throws {
    let files = try emitted("kubeadm,haproxy,keepalived").map {
      ($0.path, $0.text.replacing("10.0.0.5:8443", with: "10.0.0.5:6443"))
    }
    let assessment = Assessment(try #require(try LawCase("", files).cluster))
    #expect(try warnings(files).contains("lb-out-of-reach"))
    #expect(assessment.tolerance(of: .apiWrite, against: .apiServer)?.figures?.guaranteed == 0)
    #expect(assessment.tolerance(of: .apiWrite, against: .machine)?.figures?.guaranteed == 1)
  }

  @Test(
    arguments: [
      ("10.N.0.11/24", "", 0, false), ("10.N.0.11/24", ", mode: bgp", 1, false),
      ("10.N.0.11/8", "", 1, false),
      ("10.N.0.11", "", 1, true), ("10.1.0.1N", "", 1, false),
    ].sampled(every: 5))
  func `a VIP moves only within its network`(
    address: String, mode: String, racks: Int, isAssumed: Bool
  ) throws {
    let nodes = (1...3).map {
      "{name: m\($0), ip: \(address.replacing("N", with: "\($0)")), rack: r\($0)}"
    }
    let text =
      "masters: [\(nodes.joined(separator: ", "))]\netcd: stacked\nlb: {type: kube-vip, vip: 10.1.0.5\(mode)}"
    let spec = try String(decoding: Converting(LawCase("", spec: text).reading).yaml, as: UTF8.self)
    for item in try [text, spec].map({ try LawCase("", spec: $0) }) {
      let assessment = Assessment(try #require(item.cluster))
      #expect(
        assessment.tolerance(of: .controlPlane, against: .domain("rack"))?.figures?.guaranteed
          == racks)
      #expect(assessment.reviewAssumptions.isEmpty != isAssumed)
      let findings = item.check.findings.filter { $0.severity > .note }.map {
        "\($0.severity) \($0.rule)"
      }
      #expect(findings == (racks == 0 ? ["error lb-out-of-reach"] : []))
    }
  }

  @Test func `a kubeadm config belongs to the only inventory beside it`() throws {
    let inventory = "[masters]\n" + (1...3).map { "m\($0) ansible_host=10.0.0.\($0)\n" }.joined()
    let config = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n"
    let item = try LawCase(
      "", [("k8s.ini", inventory + "[k8s:children]\nmasters\n"), ("kubeadm.yaml", config)])
    #expect(item.check.findings.map(\.rule).contains("control-plane-endpoint-missing"))
    #expect(
      item.cluster.map { Assessment($0).verdict }
        == "not highly available: m1 is a single point of failure")
  }

  @Test func `an ingress load balancer is not a spare for the API`() throws {
    let item = try LawCase(
      "", spec: "masters: 3\netcd: stacked\nlbs: [{name: a, port: 6443}, {name: b, port: 443}]")
    #expect(item.cluster?.balancers.map(\.name) == ["a"])
  }
}

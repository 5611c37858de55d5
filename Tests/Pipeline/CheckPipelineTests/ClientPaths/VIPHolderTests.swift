import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import TestSupport
import Testing

/// The API is up only if the load balancer that holds the VIP has a live backend. The oracle follows keepalived 2.2.7
/// and HAProxy: a check of the process or the port passes without a backend, and a request for /readyz does not.
@Suite struct VIPHolderTests {
  private struct Design {
    /// The numbers of the nodes behind each load balancer, from the highest priority to the lowest.
    let backends: [Set<Int>]
    let script: String

    var files: [(path: String, text: String)] {
      let spec = """
        name: mill
        controlPlane:
          endpoint: 10.9.0.100:6443
          nodes: [\((1...3).map { "{name: n\($0), address: 10.9.0.\($0)}" }.joined(separator: ", "))]
        etcd: {topology: external, count: 7}
        loadBalancers: [\(backends.indices.map { "{name: lb\($0)}" }.joined(separator: ", "))]

        """
      return [("cluster.yaml", spec)]
        + backends.indices.flatMap {
          [("lb\($0)/haproxy.cfg", proxy($0)), ("lb\($0)/keepalived.conf", vrrp($0))]
        }
    }

    private func proxy(_ index: Int) -> String {
      "defaults\n  mode tcp\nlisten api\n  bind *:6443\n"
        + backends[index].sorted().map { "  server n\($0) 10.9.0.\($0):6443 check\n" }.joined()
    }

    private func vrrp(_ index: Int) -> String {
      """
      vrrp_script alive {
        script "\(script)"
      }
      vrrp_instance API {
        interface eth0
        virtual_router_id 7
        priority \(150 - 10 * index)
        virtual_ipaddress {
          10.9.0.100
        }
        track_script {
          alive
        }
      }

      """
    }

    func isUp(without failed: Set<String>) -> Bool {
      func canServe(_ index: Int) -> Bool {
        backends[index].contains { !failed.contains("n\($0)") }
      }

      let holder = backends.indices.first {
        !failed.contains("lb\($0)") && (!script.contains("readyz") || canServe($0))
      }
      return holder.map(canServe) ?? false
    }
  }

  private static let layouts: [[Set<Int>]] = [
    [[1], [1, 2, 3]], [[1, 2, 3], [2]], [[1, 2], [2, 3]], [[1, 2, 3], [1, 2, 3]], [[3], [1, 2]],
    [[1, 2], [3], [1, 2, 3]],
  ]

  @Test(
    arguments: layouts,
    [
      "/usr/bin/pgrep haproxy", "/usr/bin/nc -z 127.0.0.1 6443",
      "/usr/bin/curl -skf https://127.0.0.1:6443/readyz",
    ])
  func `every set of failures has the result that keepalived gives`(
    backends: [Set<Int>], script: String
  ) throws {
    let design = Design(backends: backends, script: script)
    let assessment = Assessment(
      try #require(try CheckedDirectory.check(design.files).reading.clusters.first))
    let machines = ["n1", "n2", "n3"] + backends.indices.map { "lb\($0)" }

    var smallestOutage = Int.max
    for mask in 0..<(1 << machines.count) {
      let failed = machines.indices.filter { mask >> $0 & 1 == 1 }.map { machines[$0] }
      let isUp = design.isUp(without: Set(failed))
      #expect(
        assessment.afterFailing(failed.map { Element(.machine, $0) })[.apiWrite]
          == (isUp ? .works : .down), "\(failed)")
      if !isUp { smallestOutage = min(smallestOutage, failed.count) }
    }
    #expect(
      assessment.tolerance(of: .apiWrite, against: .machine)?.figures?.guaranteed == smallestOutage
        - 1)
  }

  private static let request = "curl -skf https://127.0.0.1:6443/readyz"

  /// With real keepalived, the API stays down after each script that is not marked as working here.
  @Test(arguments: [
    (request, "up"), ("\(request) || exit 1\necho up", "up"), ("set -e\n\(request)\necho up", "up"),
    ("\(request) || true\npidof haproxy || exit 1", "unknown"),
    ("pidof haproxy && \(request)", "up"), ("exec 3<>/dev/tcp/127.0.0.1/6443", "down"),
    ("\(request) || killall -0 haproxy", "unknown"), ("\(request) || echo down", "down"),
    ("\(request)\nexit 0", "down"), ("curl -sf http://127.0.0.1:8404/healthz", "unknown"),
  ])
  func `only a script that fails moves the VIP`(script: String, expected: String) throws {
    let design = Design(backends: [[1], [1, 2, 3]], script: "/etc/keepalived/probe.sh")
    let scripts = ["lb0", "lb1"].map { (path: "\($0)/probe.sh", text: "#!/bin/bash\n\(script)\n") }
    let assessment = Assessment(
      try #require(try CheckedDirectory.check(design.files + scripts).reading.clusters.first))

    let status = try #require(assessment.afterFailing([Element(.machine, "n1")])[.apiWrite])
    #expect((status == .works ? "up" : status == .down ? "down" : "unknown") == expected)
    #expect(assessment.verdict.hasPrefix("survives") == (expected == "up"), "\(assessment.verdict)")
  }

  @Test func `clients wait for the VIP after its holder loses its last backend`() throws {
    var files = Design(backends: [[1], [1, 2, 3]], script: "/usr/bin/\(Self.request)").files
    for index in files.indices {
      files[index].text.replace(
        "vrrp_script alive {", with: "vrrp_script alive {\n  interval 3\n  fall 10")
    }
    let assessment = Assessment(
      try #require(try CheckedDirectory.check(files).reading.clusters.first))
    func vipMove(without node: String) -> Double? {
      assessment.timeline(afterFailing: [Element(.machine, node)]).first { $0.kind == .vipMoves }?
        .time.latestSeconds
    }

    // Real keepalived took up to 31.9 s.
    #expect((31.9...36).contains(try #require(vipMove(without: "n1"))))
    #expect(vipMove(without: "n2") == nil)
  }

  @Test func `an unknown script proves nothing`() throws {
    var files = Design(backends: [[1], [1, 2, 3]], script: "/etc/keepalived/probe.sh").files
    files[0].text += "requirements: {survive: [1 machine]}\n"
    let assessment = Assessment(
      try #require(try CheckedDirectory.check(files).reading.clusters.first))
    #expect(assessment.requirements.map(\.status) == [.notProven])
  }
}

import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import PipelineTestSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// `check`, `table`, `what-if` and the fix give one account of the load balancer, in every notation.
@Suite struct EntryPointLawTests {
  private static let designs = Array(BalancerDesign.all.sampled)

  @Test(arguments: designs.sampled(every: 3).sliced)
  func `the commands agree with the expected answers`(design: BalancerDesign) throws {
    let input = try LawCase("design", spec: design.text)
    let cluster = try #require(input.cluster)
    let assessment = Assessment(cluster)

    // check
    let rules = input.check.findings.filter { $0.severity > .note }.map(\.rule)
    #expect(rules == (design.loss == .down ? ["lb-single-instance"] : []))
    #expect(assessment.coversClientAccess == (design.loss != .unknown))
    let assumed = input.check.clusters.flatMap(\.summary.assumed).map(\.text)
    #expect(assumed.contains { $0.hasSuffix("a VIP or a DNS name") } == design.assumesSharedAddress)
    if let port = design.port { #expect(cluster.endpoint?.value.hasSuffix(":\(port)") == true) }

    // what-if
    func writes(without element: Element) -> ServiceStatus? {
      assessment.outcomes(afterFailing: [element]).first { $0.service == .apiWrite }?.status
    }
    let hosts = assessment.elements(of: .machine).filter { !$0.name.hasPrefix("cp") }
    #expect(hosts.count == (design.loss == .impossible ? 0 : design.count ?? 1))
    for host in hosts {
      #expect((writes(without: host) == .down) == (design.loss == .down))
      #expect((writes(without: host) == .works) == (design.loss == .up))
    }
    let outages = assessment.allElements.filter { writes(without: $0) == .down }
    #expect(outages.isEmpty == rules.isEmpty)
    // No file has the timings of a health check or of a VIP.
    for lost in [Element(.node, "cp1")] + (design.loss == .up ? hosts : []) {
      #expect(assessment.timeline(afterFailing: [lost]).clientErrors == .unknown)
    }

    // table
    let markdown = TableMarkdown.render(TableReporter.report(of: input.reading))
    let rows = String(decoding: markdown, as: UTF8.self).split(separator: "\n").map {
      $0.lowercased().filter { $0 != "*" }
    }
    let survivesAny = rows.contains { $0.hasPrefix("| any 1 machine") && $0.contains("| up") }
    #expect(survivesAny == [.up, .impossible].contains(design.loss))
    let ownRows = rows.filter { $0.hasPrefix("| the load balancer") || $0.hasPrefix("| edge1") }
    let result = [BalancerDesign.Loss.down: "| api unreachable", .unknown: "| unknown"][design.loss]
    #expect(ownRows.count == (result == nil ? 0 : 1))
    #expect(ownRows.allSatisfy { $0.contains(result ?? "") })
    #expect(rows.contains { $0.contains("| assumed up |") } == design.isManaged)
  }

  @Test(arguments: [
    ("managed", true), ("AWS Network Load Balancer", true), ("azure-standard", true),
    ("openstack-octavia", true), ("self-managed", false), ("not managed", false), ("aws-vm", false),
  ])
  func `a type is managed only if the whole value says so`(type: String, isManaged: Bool) throws {
    let text = "masters: 3\netcd: stacked\nloadBalancer: {type: \(type), count: 1}\n"
    let cluster = try #require(try LawCase(type, spec: text).cluster)
    #expect(Assessment(cluster).entryPoint.kind == (isManaged ? .managed : .oneMachine))
  }

  @Test(arguments: [
    "{type: nlb, zones: [a, b]}", "{type: nlb, count: 1, zones: [a, b]}",
    "[{name: api, type: nlb, zones: [a, b]}]",
  ])
  func `a managed load balancer fails only with all of its zones`(balancer: String) throws {
    let text = "masters: {zones: [c, d, e], count: 3}\netcd: stacked\nloadBalancer: \(balancer)\n"
    let assessment = Assessment(try #require(try LawCase(balancer, spec: text).cluster))
    let zones = ["a", "b"].map { Element(.domain("zone"), $0) }
    #expect(assessment.elements(of: .loadBalancer).isEmpty)
    #expect(zones.allSatisfy { assessment.afterFailing([$0])[.apiWrite] == .works })
    #expect(assessment.afterFailing(zones)[.apiWrite] == .down)
  }

  @Test func `a load balancer that an inventory names has an unknown redundancy`() throws {
    let files = [
      ("inventory.ini", "[kube_control_plane]\ncp1\ncp2\ncp3\n[etcd]\ncp1\ncp2\ncp3\n"),
      ("group_vars/all.yml", "loadbalancer_apiserver: {address: 10.0.0.9, port: 6443}\n"),
    ]
    let unknown = try LawCase("kubespray", files).check.clusters.flatMap(\.summary.unknown)
    #expect(unknown == [.balancerRedundancy])
  }

  @Test(arguments: Array(BalancerDesign.all.filter { $0.loss == .down }.sampled(every: 47).sliced))
  func `the fixed file has one address for clients`(design: BalancerDesign) throws {
    let runner = CommandRunner(repository: try TestRepository([("cluster.yaml", design.text)]))
    let result = runner.run(try #require(runner.check.improveCommand))
    let text = String(decoding: try #require(result.changes.first).after, as: UTF8.self)
    let fixed = try LawCase("fixed", spec: text)
    let cluster = try #require(fixed.cluster, fixed.comment)
    #expect(cluster.balancers.count == 2, fixed.comment)
    let rules = Set(fixed.check.findings.filter { $0.severity > .note }.map(\.rule))
    #expect(rules.subtracting(["placeholder-left"]) == [], fixed.comment)
    #expect(text.contains("192.0.2.10") == design.needsVIP, fixed.comment)
    #expect(!design.needsVIP || rules.contains("placeholder-left"), fixed.comment)
    let vips = Set(cluster.balancers.map { $0.vip?.value })
    switch design.address {
    case .none: #expect(vips == ["192.0.2.10"], fixed.comment)
    case .vip: #expect(vips == ["10.0.0.9"], fixed.comment)
    case .dnsName: #expect(cluster.endpoint?.value == "api.example.com:8443", fixed.comment)
    case .keepalived: #expect(text.contains("keepalived: true"), fixed.comment)
    }
  }
}

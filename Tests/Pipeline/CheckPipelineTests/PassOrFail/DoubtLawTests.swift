import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Testing

/// A missing fact hides no outage that holds without it, invents none, and proves no survival.
@Suite struct DoubtLawTests {
  private static let nodes = """
    [{name: cp1, domains: {zone: a}}, {name: cp2, domains: {zone: a}}]
    """

  private static func spec(
    endpoints: String? = nil, etcd: String = "{topology: external, zones: {a: 1, b: 1, c: 1}}"
  ) throws -> LawCase {
    let flags = endpoints.map { ", apiServer: {flags: {etcd-servers: \"\($0)\"}}" } ?? ""
    return try LawCase(
      "doubt",
      spec: """
        controlPlane: {nodes: \(nodes)\(flags)}
        etcd: \(etcd)
        loadBalancers: [{name: lb1, kind: haproxy, domains: {zone: b}}]
        requirements: {survive: [1 zone, 1 machine, 1 api-server]}

        """)
  }

  @Test(arguments: ["${ETCD_URLS}", "https://etcd.example.com:2379"])
  func `an unknown list has exactly the outages of a complete one`(endpoints: String) throws {
    let known = Assessment(try #require(Self.spec().cluster))
    let unknown = Assessment(try #require(Self.spec(endpoints: endpoints).cluster))
    let machines = known.elements(of: .machine)
    #expect(machines.count == 6)

    for mask in 0..<1 << machines.count {
      let lost = machines.indices.filter { mask >> $0 & 1 == 1 }.map { machines[$0] }
      let (expected, actual) = (known.afterFailing(lost), unknown.afterFailing(lost))
      for service in Service.allCases where service != .etcdQuorum {
        #expect(
          actual[service]?.name == (expected[service] == .down ? "down" : "unknown"), "\(lost)")
      }
    }
  }

  @Test func `the verdict, the requirements and the table show a certain outage`() throws {
    for item in [try Self.spec(endpoints: "${ETCD_URLS}"), try Self.spec(etcd: "external")] {
      let assessment = item.reading.evaluate([try #require(item.cluster)])[0]
      #expect(assessment.requirements.map(\.status) == [.notMet, .notMet, .notProven])
      #expect(
        assessment.verdict.hasPrefix("not highly available: lb1 is a single point of failure"))

      let rows = FailureList(assessment).reviewed
      let fatal = rows.filter { $0.effect.result == .down }.flatMap(\.failure.namedElements)
      #expect(Set(fatal.map(\.name)) == ["a", "b", "lb1"])
      #expect(rows.allSatisfy { $0.effect.result >= .unknown })
    }
  }
}

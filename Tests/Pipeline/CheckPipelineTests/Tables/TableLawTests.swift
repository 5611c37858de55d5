import CheckPipeline
import Foundation
import OutputSupport
import Reports
import TestSupport
import Testing

/// The printed table of a faulty cluster agrees with its JSON, row by row.
@Suite struct TableLawTests {
  private struct Report: Decodable {
    struct Cluster: Decodable {
      struct Now: Decodable { let services: [Service] }
      let services: [Service]
      let now: Now?
    }

    let clusters: [Cluster]
  }

  private struct Service: Decodable {
    struct Tolerance: Decodable {
      let `class`: String
      let guaranteed: Int?
      let weakestCut: [String]?
    }

    let name: String
    let status: String
    let tolerance: [Tolerance]
  }

  private static let components: [(program: String, title: String, type: String, service: String)] =
    [
      ("etcd", "etcd", "etcd-member", "etcd-quorum"),
      ("kube-apiserver", "API servers", "api-server", "api-write"),
      ("kube-controller-manager", "controller manager", "controller-manager", "reconciliation"),
      ("kube-scheduler", "scheduler", "scheduler", "scheduling"),
      ("haproxy", "load balancer", "load-balancer", "api-write"),
    ]

  /// The headings of the short table of failures, which has no column for each service.
  private static let results = ["Result", "Once it starts"]

  private static let startupErrors = [
    "etcd": "election-timeout: 60000", "kube-apiserver": "secure-port: many",
    "kube-controller-manager": "leader-elect-renew-deadline: 20s",
    "kube-scheduler": "leader-elect-lease-duration: 5s",
  ]

  /// Compares the rows with the JSON, and returns the "Can lose" cell of each program.
  private func verifiedCells(of item: LawCase) throws -> [String: String] {
    var report = TableReporter.report(of: item.reading)
    report.isDetailed = true
    let json = Data(TableJSON.form(report.files).render(report))
    let cluster = try #require(JSONDecoder().decode(Report.self, from: json).clusters.first)
    let services = cluster.now?.services ?? cluster.services
    let working = services.filter { $0.status == "works" }
    let markdown = String(decoding: TableMarkdown.render(report), as: UTF8.self)
    let comment: Comment = "\(item.comment)\n\(markdown)"
    let rows = markdown.filter { $0 != "*" }.split(separator: "\n").filter { $0.hasPrefix("| ") }
      .map { $0.dropFirst(2).dropLast(2).components(separatedBy: " | ") }
    var cells: [String: String] = [:]
    for component in Self.components {
      guard let row = rows.first(where: { $0.count == 4 && $0[0].contains(component.title) })
      else { continue }
      cells[component.program] = row[3]
      let instances = try #require(Int(row[1].prefix(while: \.isNumber)), comment)
      let quorum = component.program == "etcd" ? instances / 2 + 1 : 1
      #expect(row[2] == "\(quorum)", "Needed is the component's own quorum: \(comment)")
      guard working.contains(where: { $0.name == component.service }) else { continue }
      let least = working.flatMap(\.tolerance)
        .filter { $0.class == component.type && $0.weakestCut != nil }.compactMap(\.guaranteed)
        .min()
      #expect(row[3] == least.map(String.init), "\(row) \(comment)")
    }
    let headings = rows.first { $0[0] == "Failure" && !Self.results.contains($0[1]) } ?? []
    #expect(headings.isEmpty == working.isEmpty, comment)
    for (heading, service) in [("API writes", "api-write"), ("Scheduling", "scheduling")] {
      #expect(headings.contains(heading) == working.contains { $0.name == service }, comment)
    }
    return cells
  }

  @Test(arguments: [(3, "stacked"), (5, "stacked"), (2, "external, count: 3")].sampled)
  func `a startup error changes only the row of its component`(nodes: Int, etcd: String) throws {
    func description(breaking programs: [String]) throws -> LawCase {
      let flags = programs.map { "\($0)-flags: {\(Self.startupErrors[$0] ?? "")}\n" }
      return try LawCase(
        "\(programs)",
        spec: "masters: \(nodes)\netcd: {topology: \(etcd)}\n"
          + "loadBalancers: {count: 2, vip: 10.0.0.10}\n" + flags.joined())
    }
    let healthy = try verifiedCells(of: description(breaking: []))
    #expect(healthy.count == Self.components.count)
    let programs = Self.startupErrors.keys.sorted()
    for mask in (1..<1 << programs.count).sampled(every: 7).sliced {
      let broken = programs.indices.filter { mask >> $0 & 1 == 1 }.map { programs[$0] }
      let expected = healthy.merging(broken.map { ($0, "will not start") }) { $1 }
      #expect(try verifiedCells(of: description(breaking: broken)) == expected, "\(broken)")
    }
  }

  @Test(arguments: [3, 5].sampled)
  func `API servers that list one member leave etcd no member to lose`(members: Int) throws {
    let addresses = (1...members).map { "{name: e\($0), address: 10.0.0.\($0)}" }
    let item = try LawCase(
      "one of \(members) members listed",
      spec:
        "masters: 3\netcd: {topology: external, members: [\(addresses.joined(separator: ", "))]}\n"
        + "kube-apiserver-flags: {etcd-servers: \"https://10.0.0.1:2379\"}\n")
    var report = TableReporter.report(of: item.reading)
    report.isDetailed = true
    let markdown = String(decoding: TableMarkdown.render(report), as: UTF8.self)
    #expect(
      markdown.contains(
        "| etcd (external) | \(members) | \(members / 2 + 1) | **0**: the API servers list only e1 |"
      ),
      "\(markdown)")
    #expect(!markdown.contains("s for etcd"), "\(markdown)")
  }

  @Test(arguments: [3, 5].sampled, ["", "kube-scheduler", "kube-controller-manager"].sampled)
  func `machines that are down lower the figures`(total: Int, crashing: String) throws {
    for down in 0..<total {
      var nodes = "NAME   STATUS     ROLES           AGE   VERSION\n"
      var pods = "NAME   READY   STATUS   RESTARTS   AGE\n"
      for index in 0..<total {
        nodes +=
          "m\(index)     \(index < down ? "NotReady" : "Ready   ")   control-plane   9d    v1.33.4\n"
        for program in Self.startupErrors.keys.sorted() {
          let state = program == crashing ? "0/1   CrashLoopBackOff" : "1/1   Running"
          pods += "\(program)-m\(index)   \(state)   0   9d\n"
        }
      }
      let item = try LawCase("\(down) down", [("nodes.txt", nodes), ("pods.txt", pods)])
      let cells = try verifiedCells(of: item)
      let spare = total / 2 - down
      #expect(
        cells["etcd"] == (spare < 0 ? "no quorum" : "\(spare)"), item.comment)
      for program in ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] {
        let isDown = cells[program] == "not running"
        #expect(isDown == (program == crashing), "\(program) \(item.comment)")
      }
    }
  }
}

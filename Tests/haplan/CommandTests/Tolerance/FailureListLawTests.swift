import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Each row that `what-if`, `table` and `diagram` print agrees with brute force.
@Suite struct FailureListLawTests {
  private static let seeds = Array(0..<40 as Range<UInt64>).sampled.sliced

  /// The Markdown table of failures that a command prints for a cluster.
  private struct Page {
    let cluster: GeneratedCluster
    let text: String
    /// The title, the result and any further cells of each row.
    var rows: [[String]] { rows(under: "failure") }

    init(_ cluster: GeneratedCluster, _ words: String...) throws {
      self.cluster = cluster
      text = try Haplan.run(words + ["-o", "markdown", "-"], text: cluster.text).stdout
    }

    /// Returns the cells of the table whose first column has this heading, in lowercase.
    func rows(under heading: String) -> [[String]] {
      text.lowercased().filter { $0 != "*" }.components(separatedBy: "\n")
        .drop { !$0.hasPrefix("| \(heading) |") }.dropFirst(2).prefix { $0.hasPrefix("|") }
        .map { $0.dropFirst(2).dropLast(2).components(separatedBy: " | ") }
    }

    var comment: Comment { "\(cluster.text)\n\(text)" }
    /// The rows on machines and zones. The simulator does not cover a VIP after a crash.
    var simulatedRows: [[String]] { rows.filter { !$0[0].contains("a crash of") } }

    /// Returns the sets of failures that a title stands for.
    func scenarios(of title: String) -> [[String]] {
      let title = title.replacing(/\s\(.*\)/, with: "").replacing("the load balancer", with: "lb0")
      let halves = title.components(separatedBy: " plus ").map { scenarios(ofPhrase: $0) }
      guard halves.count == 2 else { return halves[0] }
      return halves[0].flatMap { first in halves[1].map { first + $0 } }.filter {
        !title.hasSuffix("outside it") || cluster.zoneOfMachine[$0[1]] != $0[0]
      }
    }

    private func scenarios(ofPhrase phrase: String) -> [[String]] {
      let kinds = [
        "machine": cluster.machines, "zone": cluster.zones, "control-plane node": cluster.nodes,
        "etcd host": cluster.etcdHosts, "load balancer": cluster.balancers,
      ]
      var names = phrase.matches(of: /\b[a-z]+\d\b/).map { String($0.output) }
      if names.isEmpty { names = kinds.first { phrase.contains($0.key) }?.value ?? [] }
      if phrase.hasPrefix("any other") {
        let others = simulatedRows.filter { !$0[0].hasPrefix("any other") }
        names.removeAll { name in others.contains { scenarios(of: $0[0]).contains([name]) } }
      }
      let count = phrase.firstMatch(of: /(?:any|all) (\d+)/).flatMap { Int($0.1) }
      return subsets(of: names, size: count ?? (phrase.hasPrefix("both") ? 2 : 1))
    }

    /// Checks a row against each of its scenarios, and returns those.
    func verify(_ row: [String], after base: [String] = []) -> [[String]] {
      let scenarios = scenarios(of: row[0])
      let results = Set(scenarios.map { cluster.result(of: base + $0) })
      let shown: GeneratedCluster.Result =
        row[1].hasPrefix("up") ? .up : row[1].hasPrefix("unknown") ? .unknown : .down
      let holds = row[1].contains("in some cases") ? results.contains(.down) : results == [shown]
      #expect(holds, "\(row): \(results)\n\(comment)")

      if let count = row.last?.prefixMatch(of: /(\d) of \d (etcd members|members of each)/)?.1 {
        let left = scenarios.map { Set(cluster.members).subtracting(cluster.lost(with: base + $0)) }
        #expect(left.allSatisfy { $0.count == Int(count) }, "\(row)\n\(comment)")
      }
      return scenarios
    }
  }

  private static func subsets(of names: [String], size: Int) -> [[String]] {
    guard size > 0 else { return [[]] }
    return names.indices.flatMap { index in
      subsets(of: Array(names[(index + 1)...]), size: size - 1).map { [names[index]] + $0 }
    }
  }

  @Test(arguments: seeds, ["what-if", "table"])
  func `every machine and zone is in one true row`(seed: UInt64, command: String) throws {
    let cluster = GeneratedCluster(seed: seed)
    let page = try Page(cluster, command)
    let singles = page.simulatedRows.flatMap { page.verify($0) }.filter { $0.count == 1 }
    #expect(singles.joined().sorted() == cluster.machines + cluster.zones, page.comment)
    #expect(page.text.contains("| Once it starts |") == cluster.hasStartupError, page.comment)

    // No input shows whether kube-vip gives up the VIP when only the API server stops. A review
    // has that under "Not covered" instead of in a row.
    let crashes = page.rows.filter { $0[0].hasPrefix("a crash of") }
    let mayKeepVIP = cluster.endpoint == .kubeVIP && cluster.result(of: ["cp1"]) == .up
    #expect(crashes.isEmpty != (mayKeepVIP && command == "what-if"), page.comment)
    if mayKeepVIP, command == "table" {
      #expect(page.text.contains(/Not covered:.*whether the VIP leaves/), page.comment)
    }
    #expect(crashes.allSatisfy { $0[1].hasPrefix("unknown") }, page.comment)
  }

  @Test(arguments: seeds) func `every figure under Can lose is true`(seed: UInt64) throws {
    let cluster = GeneratedCluster(seed: seed)
    let page = try Page(cluster, "table")
    let components: [(title: String, process: GeneratedCluster.Process, hosts: [String])] = [
      (cluster.eventMembers.isEmpty ? "etcd (" : "etcd main", .etcd, cluster.members),
      ("etcd events", .eventsEtcd, cluster.eventMembers),
      ("api servers", .apiServer, cluster.nodes),
      ("controller manager", .controllerManager, cluster.nodes),
      ("load balancer", .balancer, cluster.endpoint == .haproxy ? cluster.balancers : []),
    ]

    let rows = page.rows(under: "component")
    for (title, process, hosts) in components where !hosts.isEmpty {
      let row = try #require(rows.first { $0[0].hasPrefix(title) }, page.comment)
      let tolerance = (0...hosts.count).last { size in
        Self.subsets(of: hosts, size: size).allSatisfy {
          cluster.survivesCrash(of: process, on: $0)
        }
      }
      #expect(Int(row[1]) == hosts.count, page.comment)
      #expect(Int(row[3].prefix(while: \.isNumber)) == tolerance, "\(title)\n\(page.comment)")
    }
    #expect(rows.joined().allSatisfy { !$0.isEmpty }, page.comment)
  }

  @Test(arguments: seeds) func `the headline explains every single point of failure`(seed: UInt64)
    throws
  {
    let cluster = GeneratedCluster(seed: seed)
    let page = try Page(cluster, "table")
    let headline = try #require(page.text.split(separator: "\n").first { $0.hasPrefix("**") })
    let faults = headline.firstMatch(of: /(but not|ot highly available)[^.]*/)?.0 ?? ""
    let all = cluster.machines + cluster.zones
    let named = all.filter { faults.contains($0) }
    #expect(named.allSatisfy { cluster.result(of: [$0]) == .down }, page.comment)

    let omitted = all.filter { failure in
      let isExplained =
        named.contains(failure) || !cluster.lost(with: [failure]).isDisjoint(with: named)
      return cluster.result(of: [failure]) == .down && !isExplained
    }
    #expect(omitted.isEmpty || faults.contains(/\d more/), page.comment)
  }

  @Test(arguments: seeds) func `a node in maintenance counts as lost`(seed: UInt64) throws {
    let cluster = GeneratedCluster(seed: seed)
    let page = try Page(cluster, "what-if", "--maintain", "cp1")
    let listed = page.simulatedRows.flatMap { page.verify($0, after: ["cp1"]) }
    let expected = cluster.result(of: ["cp1"]) == .down ? ["cp1"] : cluster.machines + cluster.zones
    #expect(listed.joined().sorted() == expected, page.comment)
  }

  @Test(arguments: seeds) func `no pair is worse than its rows say`(seed: UInt64) throws {
    let cluster = GeneratedCluster(seed: seed)
    let page = try Page(cluster, "what-if", "--all-pairs")
    let listed = page.simulatedRows.filter { $0[1] != "up" }.flatMap { page.verify($0) }
    for pair in Self.subsets(of: cluster.machines + cluster.zones, size: 2) {
      let shown = listed.filter { $0.allSatisfy(pair.contains) }.map(cluster.result).max() ?? .up
      #expect(shown == cluster.result(of: pair), "\(pair)\n\(page.comment)")
    }
  }

  @Test(arguments: seeds) func `the diagram has the same results`(seed: UInt64) throws {
    let cluster = GeneratedCluster(seed: seed)
    let svg = try Haplan.run(["diagram", "-o", "svg", "-"], text: cluster.text).stdout
    let shown = svg.matches(of: /hp-m[^>]*>(Stays up|Unknown|Control plane down|API unreachable)</)
      .map {
        $0.1 == "Stays up" ? GeneratedCluster.Result.up : $0.1 == "Unknown" ? .unknown : .down
      }
    let machines = Set(cluster.machines.map { cluster.result(of: [$0]) })
    let expected =
      cluster.zones.isEmpty ? [machines.max()] : cluster.zones.map { cluster.result(of: [$0]) }
    #expect(shown == (cluster.hasStartupError ? [] : expected), "\(cluster.text)")
    #expect(!svg.contains("If any 1 machine") || machines.count == 1, "\(cluster.text)")
  }
}

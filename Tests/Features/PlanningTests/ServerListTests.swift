import CheckPipeline
import ClusterModel
import Syntax
import TestSupport
import Testing

@testable import Planning

/// Compares plans for server lists with a search over every assignment of roles and every failure.
@Suite struct ServerListTests {
  enum Use: CaseIterable { case idle, stacked, node, member, balancer }

  struct List {
    var racks: [Int]
    /// The power feed of each server, which crosses the racks; empty if the list has none.
    var feeds: [Int] = []
    var roles: [String?]
    let isExternal: Bool
    let balancers: Int
    /// The numbers of racks, machines and feeds that fail together.
    var goals: [(racks: Int, machines: Int, feeds: Int)]

    init(seed: Int) {
      var random = SeededRandom(UInt64(seed))
      let spread = 1 + random.below(5)
      racks = (0..<8 - random.below(3) * random.below(4)).map { _ in random.below(spread + 1) }
      let stated = ["control-plane", "etcd", "load-balancer"]
      roles = racks.indices.map { $0 > 0 && random.below(7) == 0 ? stated[random.below(3)] : nil }
      isExternal = random.below(3) == 0
      balancers =
        roles.contains("load-balancer")
        ? max(2, roles.count { $0 == "load-balancer" }) : random.below(3) / 2 * 2
      goals =
        [
          [(0, 1)], [(1, 0)], [(0, 1), (1, 0)], [(0, balancers > 0 ? 1 : 2)],
          [(1, balancers > 0 ? 0 : 1)],
        ][random.below(5)].map { (racks: Int, machines: Int) in (racks, machines, 0) }
      guard seed >= 300 else { return }
      let feedCount = 3 + random.below(5)
      racks = racks.map { _ in random.below(spread + 2) }
      feeds = racks.map { _ in random.below(feedCount) }
      goals = random.below(5) == 0 && balancers == 0 ? [(1, 0, 1)] : [(1, 0, 0), (0, 0, 1)]
    }

    var text: String {
      let survive = goals.map { goal in
        [(goal.racks, "rack"), (goal.machines, "machine"), (goal.feeds, "power")].filter {
          $0.0 > 0
        }.map { "\($0) \($1)" }
          .joined(separator: " + ")
      }
      return "vip: 10.0.0.99\nrequirements: {survive: \(survive)}\n"
        + (isExternal ? "etcd: external\n" : "")
        + (balancers > 0 ? "load_balancers: \(balancers)\n" : "") + "servers:\n"
        + racks.indices.map {
          "  - {name: s\($0), rack: r\(racks[$0])\(feeds.isEmpty ? "" : ", power: p\(feeds[$0])")\(roles[$0].map { ", role: \($0)" } ?? "")}\n"
        }.joined()
    }

    func choices(_ server: Int) -> [Use] {
      let all: [Use] =
        switch roles[server] {
        case "control-plane": [.stacked, .node]
        case "etcd": [.member]
        case "load-balancer": [.balancer]
        default: Use.allCases
        }
      return all.filter { ($0 != .stacked || !isExternal) && ($0 != .balancer || balancers > 0) }
    }

    /// The sets of servers that can fail together, as bit masks.
    var failures: [Int] {
      func masks(_ domains: [Int], count: Int) -> [Int] {
        if count == 0 { return [0] }
        return Set(domains).map { domain in
          domains.indices.filter { domains[$0] == domain }.reduce(0) { $0 | 1 << $1 }
        }
      }
      return goals.flatMap { goal in
        let machines = (0..<1 << racks.count).filter { $0.nonzeroBitCount <= goal.machines }
        return [masks(racks, count: goal.racks), masks(feeds, count: goal.feeds)].reduce(machines) {
          lost, more in
          lost.flatMap { mask in more.map { mask | $0 } }
        }
      }
    }

    /// Returns the fewest servers in any working assignment.
    func fewestServers(choices: [[Use]]) -> Int? {
      let failures = failures
      var best = Int.max
      func assign(_ server: Int, nodes: Int, members: Int, proxies: Int) {
        let used = (nodes | members | proxies).nonzeroBitCount
        // With local etcd endpoints, either every node has a member or none has.
        guard used < best, proxies.nonzeroBitCount <= balancers,
          nodes & members == 0 || nodes & ~members == 0
        else { return }
        guard server < choices.count else {
          let size = members.nonzeroBitCount
          let survives =
            size % 2 == 1 && proxies.nonzeroBitCount == balancers
            && failures.allSatisfy {
              (members & ~$0).nonzeroBitCount > size / 2 && nodes & ~$0 != 0
                && (proxies == 0 || proxies & ~$0 != 0)
            }
          if survives { best = used }
          return
        }
        let bit = 1 << server
        for use in choices[server] {
          assign(
            server + 1, nodes: use == .stacked || use == .node ? nodes | bit : nodes,
            members: use == .stacked || use == .member ? members | bit : members,
            proxies: use == .balancer ? proxies | bit : proxies)
        }
      }
      assign(0, nodes: 0, members: 0, proxies: 0)
      return best == .max ? nil : best
    }
  }

  static func plan(_ text: String) throws -> Plan {
    let file = SourceFile(id: FileID(0), path: "servers.yaml", text: text)
    var read = ServerPlanRequest.request(for: try #require(ServerListReading(file), "\(text)"))
    #expect(read.problems.isEmpty, "\(text)")
    read.request.complete(for: [])
    return Plan(read.request)
  }

  @Test(arguments: [0..<300, 300..<500].sampled)
  func `a plan works, and costs the same as the best assignment`(seeds: Range<Int>) throws {
    let lists = Array(seeds).sampled(every: 47).sliced.map(List.init)
    var feasible = 0
    for list in lists {
      let plan = try Self.plan(list.text)
      let fewest = list.fewestServers(choices: list.racks.indices.map(list.choices))
      #expect(plan.isProven && plan.best?.cost == fewest.map { PlanCost.one * $0 }, "\(list.text)")
      guard let best = plan.best else {
        guard list.feeds.isEmpty else {
          #expect(plan.reason?.isEmpty == false)
          continue
        }
        // No server helps if the list fixes the number of load balancers, and puts them all in one rack.
        let pinned = list.racks.indices.filter { list.roles[$0] == "load-balancer" }.map {
          list.racks[$0]
        }
        let isPinned =
          pinned.count > 1 && Set(pinned).count == 1 && list.goals.contains { $0.racks > 0 }
        #expect(plan.reason?.contains("not enough; add") == !isPinned, "\(list.text)")
        continue
      }
      feasible += 1
      let planned = PlannedCluster(best.placement, plan.request)
      let uses = list.racks.indices.map { index -> [Use] in
        guard let machine = planned.machines.first(where: { $0.name == "s\(index)" }) else {
          return [.idle]
        }
        if planned.nodes.contains(machine) { return [machine.member == nil ? .node : .stacked] }
        return [planned.members.contains(machine) ? .member : .balancer]
      }
      let allowed = uses.indices.map { uses[$0].filter(list.choices($0).contains) }
      #expect(plan.isFeasible && list.fewestServers(choices: allowed) == fewest, "\(list.text)")
    }
    #expect(feasible > lists.count / 4 || TestSupport.Sample.isSliced)
  }

  static let shortLists: [(String, String)] = [
    ("servers: [ash, elm]", "add 1 server"),
    (
      "survive: 1 rack\nservers: [{name: a, rack: x}, {name: b, rack: x}, {name: c, rack: z}]",
      "add 1 server in a new rack"
    ),
    (
      "etcd: external\nservers: [{name: a, rack: x}, {name: b, rack: x}, {name: c, rack: x}]",
      "add 2 servers in rack x"
    ),
  ]

  @Test(arguments: shortLists)
  func `a short list is told what to add`(text: String, advice: String) throws {
    #expect(try Self.plan(text).reason == "the listed servers are not enough; " + advice)
  }
}

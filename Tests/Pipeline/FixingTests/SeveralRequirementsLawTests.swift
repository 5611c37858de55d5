import ClusterModel
import Fixing
import Rules
import Syntax
import TestSupport
import Testing

/// `improve` meets requirements for several types of failure domain whenever it can meet them one at a time.
@Suite struct SeveralRequirementsLawTests {
  @Test(arguments: (0..<2 as Range<UInt64>).sampled)
  func `requirements that can be met one at a time are met together`(shard: UInt64) {
    var solved = 0
    for seed in (0..<60 as Range<UInt64>).map({ $0 * 2 + shard }).sampled.sliced {
      if Sample.hasEnough(solved) { break }
      let cluster = LayeredCluster(seed: seed)
      guard !cluster.meetsRequirements(cluster.machines) else { continue }
      let stepwise = cluster.requirements.reduce(TypedFile(cluster.machines)) { file, requirement in
        file.improved(toSurvive: requirement.count, requirement.type)
      }
      guard cluster.meetsRequirements(stepwise.text) else { continue }
      let before = TypedFile(cluster.machines + cluster.requirementsLine)
      let after = before.improved
      let comment: Comment = "seed \(seed)\n\(before.text)became\n\(after.text)"
      #expect(cluster.meetsRequirements(after.text), comment)
      // The values that the fix made up fail the run until they are replaced.
      let errors = Set(after.findings.filter { $0.severity == .error }.map(\.rule))
      #expect(errors.isEmpty || errors.contains("placeholder-left"), comment)
      #expect(errors.isSubset(of: ["placeholder-left", "requirement-unproven"]), comment)
      solved += 1
    }
    Sample.expectCases(solved, atLeast: 40)
  }
}

extension TypedFile {
  /// Returns the file after `improve --write --survive`.
  fileprivate func improved(toSurvive count: Int, _ type: String) -> TypedFile {
    let goal = Requirements.Survive(
      failures: [.init(className: type, count: count)], service: .controlPlane,
      span: Span(FileID(0), 0, 0))
    return applying(improvement(surviving: [goal]).changes)
  }
}

/// A description with two or three types of failure domain, and a check of its requirements by brute
/// force that shares no code with haplan.
private struct LayeredCluster {
  private(set) var machines = "name: metro\n"
  private(set) var requirements: [(count: Int, type: String)] = []

  init(seed: UInt64) {
    var random = SeededRandom(seed)
    let types = ["site", "rack", "hypervisor", "power"].shuffled(using: &random)
      .prefix(random.number(2...3))
    func list(_ key: String, prefix: String, count: Int, suffix: String = "") -> String {
      let lines = (1...count).map { number in
        // A hypervisor is in one rack, and a rack is in one site.
        let site = random.number(1...3)
        let rack = site * 10 + random.number(1...2)
        let hypervisor = rack * 10 + random.number(1...2)
        let names = [
          "site": "s\(site)", "rack": "r\(rack)", "hypervisor": "esx\(hypervisor)",
          "power": random.pick(["a", "b", "c"]),
        ]
        let domains = types.map { ", \($0): \(names[$0] ?? "")" }.joined()
        return "  - {name: \(prefix)\(number)\(domains)\(suffix)}\n"
      }
      return "\(key):\n" + lines.joined()
    }
    machines += list("masters", prefix: "m", count: random.number(2...5))
    machines +=
      random.oneIn(3)
      ? list("etcd", prefix: "e", count: random.number(3...4)) : "etcd: stacked\n"
    machines +=
      random.oneIn(3)
      ? list("load_balancers", prefix: "lb", count: 2, suffix: ", vip: 10.0.0.10")
      : "load_balancer: {type: managed}\n"
    requirements = types.map { (1, $0) }
    if random.oneIn(3) { requirements.append((2, "node")) }
  }

  var requirementsLine: String {
    let entries = requirements.map { "\($0.count) \($0.type)" }
    return "requirements: {survive: [\(entries.joined(separator: ", "))]}\n"
  }

  /// Returns whether the machines in a text survive every failure that a requirement names.
  func meetsRequirements(_ text: String) -> Bool {
    let all = text.matches(of: /- \{(.*)\}/).map { item in
      Dictionary(
        uniqueKeysWithValues: item.1.matches(of: /(\w+): ([^,]+)/).map {
          (String($0.1), String($0.2))
        })
    }
    func named(_ prefix: String) -> Set<Int> {
      Set(all.indices.filter { all[$0]["name"]?.hasPrefix(prefix) == true })
    }
    let nodes = named("m")
    let members = named("e").isEmpty ? nodes : named("e")
    let balancers = named("lb")
    func isUp(without down: Set<Int>) -> Bool {
      members.subtracting(down).count * 2 > members.count && !nodes.isSubset(of: down)
        && (balancers.isEmpty || !balancers.isSubset(of: down))
    }
    return requirements.allSatisfy { _, type in
      guard type != "node" else {
        let hosts = nodes.union(members)
        return hosts.allSatisfy { first in hosts.allSatisfy { isUp(without: [first, $0]) } }
      }
      let domains = Dictionary(grouping: all.indices) { all[$0][type] }
      return domains[nil] == nil && domains.values.allSatisfy { isUp(without: Set($0)) }
    }
  }
}

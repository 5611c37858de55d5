import CheckPipeline
import ClusterModel
import FaultTolerance
import PipelineTestSupport
import Planning
import Syntax
import TestSupport
import Testing

/// The same machines have the same failure domains and tolerances in every form, for `check` and `plan`.
@Suite struct MachineListLawTests {
  /// The words that people write, by the type that they mean.
  static let words: [(type: String, words: [String])] = [
    ("zone", ["zone", "az", "availability_zone"]), ("site", ["site"]),
    ("datacenter", ["dc", "datacenter"]), ("room", ["room"]), ("rack", ["rack", "cabinet"]),
    ("chassis", ["chassis", "enclosure"]), ("hypervisor", ["hypervisor", "target_node"]),
    ("host", ["esxi_host", "host"]), ("power", ["power", "pdu"]),
  ]

  struct Machines {
    var columns: [(type: String, word: String)] = []
    /// For each machine, its name, its address, its status and its domain in each column.
    var rows: [[String]] = []

    init(seed: Int) {
      var random = SeededRandom(UInt64(seed))
      // One type of each kind, so that no name is local to another column.
      for kind in [0..<5, 6..<8, 8..<9] where columns.isEmpty || random.below(2) == 0 {
        let (type, words) = MachineListLawTests.words[kind.lowerBound + random.below(kind.count)]
        columns.append((type, words[random.below(words.count)]))
      }
      if random.below(4) == 0 { columns[0] = ("chassis", "enclosure") }
      let count = 3 + 2 * random.below(2)
      for number in 1...count + random.below(2) {
        let domains = columns.map { _ in
          ["no", "y", "d3", "d4", "d5"][random.below(3) == 0 ? random.below(5) : (number - 1) % 5]
        }
        rows.append(
          ["n\(number)", "10.6.0.\(number)", number > count ? "retired" : "active"]
            + domains.map { random.below(5) == 0 ? $0.uppercased() : $0 })
      }
    }

    /// The numbers of domains of each type, and how many can fail without the loss of quorum.
    var truth: [String: [Int]] {
      let active = rows.filter { $0[2] == "active" }
      var truth = ["machine": [active.count, active.count / 2]]
      for (index, column) in columns.enumerated() {
        let sizes = Dictionary(grouping: active) { $0[3 + index].lowercased() }.values.map(\.count)
        let tolerated = (0...sizes.count).last {
          sizes.sorted(by: >).prefix($0).reduce(0, +) <= active.count / 2
        }
        truth[column.type] = [sizes.count, tolerated ?? 0]
      }
      return truth
    }

    /// Returns the machines in each form, with or without their roles.
    func forms(withRoles: Bool) -> [(path: String, text: String)] {
      let keys = ["name", "ip", "status"] + columns.map(\.word) + (withRoles ? ["role"] : [])
      let rows = rows.map { $0 + (withRoles ? ["master, etcd"] : []) }
      func lines(_ line: ([(key: String, value: String)]) -> [String], _ separator: String)
        -> [String]
      {
        rows.map { line(Array(zip(keys, $0))).joined(separator: separator) }
      }
      func quoted(_ text: String) -> String { text.contains(",") ? "\"\(text)\"" : text }
      func text(_ lines: [String]) -> String { lines.joined(separator: "\n") + "\n" }
      let yaml = lines({ $0.map { "\($0): \(quoted($1))" } }, ", ").map { "- {\($0)}" }
      let json = lines({ $0.map { "\"\($0)\": \"\($1)\"" } }, ", ").map { "{\($0)}" }
      let hosts = lines(
        { [$0[0].value] + $0[1...].filter { $0.key != "role" }.map { "\($0)=\($1)" } }, " ")
      let objects = lines({ $0.filter { $0.key != "role" }.map { "\($0) = \"\($1)\"" } }, ", ")
      return [
        ("servers.yaml", text(["servers:"] + yaml)), ("bare.yaml", text(yaml)),
        ("bare.json", "[\(json.joined(separator: ",\n"))]\n"),
        ("list.csv", text([keys.joined(separator: ",")] + lines({ $0.map { quoted($1) } }, ","))),
        (
          "capitals.tsv",
          text(
            ["Machines", keys.joined(separator: "\t").uppercased()]
              + lines({ $0.map(\.value) }, "\t"))
        ),
        (
          "page.md",
          text(
            ["# Machines", ""]
              + ([keys, keys.map { _ in "---" }] + rows).map {
                "| \($0.joined(separator: " | ")) |"
              })
        ),
        (
          "hosts.ini",
          withRoles
            ? text(["[kube_control_plane]"] + hosts + ["[etcd:children]", "kube_control_plane"])
            : text(["[metal]"] + hosts).replacing(" ip=", with: " ansible_host=")
        ),
        (
          "nodes.tfvars",
          text(
            ["\(withRoles ? "control_plane_nodes" : "machines") = ["] + objects.map { "{ \($0) }," }
              + ["]"])
        ),
      ]
    }
  }

  static func tolerances(of cluster: Cluster) -> [String: [Int]] {
    let assessment = Assessment(cluster)
    return Dictionary(
      uniqueKeysWithValues: (["machine"] + cluster.levels).map { type in
        let row = assessment.tolerance(of: .etcdQuorum, against: FailureClass(type))
        return (type, [row?.total, row?.figures?.guaranteed].compactMap(\.self))
      })
  }

  static func plan(_ form: (path: String, text: String)) throws -> Plan {
    let file = SourceFile(id: FileID(0), path: form.path, text: form.text)
    var read = ServerPlanRequest.request(for: try #require(ServerListReading(file), "\(form.text)"))
    #expect(read.problems.isEmpty, "\(form.text)")
    read.request.complete(for: [])
    return Plan(read.request)
  }

  @Test(arguments: Array(0..<16).sampled.sliced)
  func `check finds the true tolerances in every form`(seed: Int) throws {
    let machines = Machines(seed: seed)
    for form in machines.forms(withRoles: true) {
      let clusters = try TestRepository([form]).read([form.path]).clusters
      #expect(clusters.map(Self.tolerances) == [machines.truth], "\(form.text)")
    }
  }

  @Test(arguments: Array(0..<5).sampled)
  func `plan agrees with check, and is the same for every form`(seed: Int) throws {
    let machines = Machines(seed: seed)
    // With roles, an inventory or a variables file is a cluster rather than a list.
    for form in machines.forms(withRoles: true).dropLast(2) {
      #expect(try Self.plan(form).cluster.map(Self.tolerances) == machines.truth, "\(form.text)")
    }
    let plans = try machines.forms(withRoles: false).map {
      try Self.plan($0).cluster.map(Self.tolerances)
    }
    #expect(Set(plans).count == 1 && plans[0]?.count == machines.truth.count, "\(machines.rows)")
  }
}

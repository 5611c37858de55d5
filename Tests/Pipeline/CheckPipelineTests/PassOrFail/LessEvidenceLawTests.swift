import CheckPipeline
import ClusterModel
import FaultTolerance
import Syntax
import TestSupport
import Testing

/// Taking evidence away never meets a requirement, unless the edit really leaves a better cluster.
@Suite struct LessEvidenceLawTests {
  private typealias Files = [(path: String, text: String)]

  private static let placeholders = ["TBD", "TODO", "CHANGEME", "\"?\"", "${VALUE}"]
  private static let requirements = [("machine", 1), ("machine", 2), ("zone", 1)].map {
    Requirements.Failures(className: $0, count: $1)
  }

  @Test func `a deletion or a placeholder never meets a requirement`() throws {
    var count = 0
    for input in try Self.boundaryCases.sliced + LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(count), input.name != "boundary" { break }
      guard let cluster = input.cluster, cluster.isControlPlaneComplete else { continue }

      // Each input has its own seed, so that it gets the same edits in its slice as in the full set.
      var random = SeededRandom(UInt64(input.files.map(\.text.utf8.count).reduce(0, +)))
      let open = Self.requirements.filter { !Self.isFullyMet($0, by: cluster) }
      let edits = Self.edits(of: input.files, &random, isExhaustive: input.name == "boundary")
      for files in open.isEmpty ? [] : edits {
        let edited = try LawCase(input.name, files)
        guard let cluster = edited.cluster else { continue }

        count += 1
        for failures in open where Self.isFullyMet(failures, by: cluster) {
          #expect(
            Self.survives(failures, countedIn: cluster),
            "\(failures.count) \(failures.className): \(edited.comment)")
        }
      }
    }
    Sample.expectCases(count, atLeast: 2000)
  }

  private static func isFullyMet(_ failures: Requirements.Failures, by cluster: Cluster) -> Bool {
    var stated = cluster.stated
    stated.requirements = Requirements(
      survive: [.init(failures: [failures], service: .controlPlane, span: cluster.anchor)],
      duringMaintenance: nil, unavailability: nil, controllerTakeover: nil)
    let outcome = Assessment(cluster.with(stated: stated)).requirements[0]
    return outcome.status == .met && outcome.scope == nil
  }

  // MARK: Edits

  /// Returns the files without one file, without one key, or with a placeholder for one value.
  private static func edits(of files: Files, _ random: inout SeededRandom, isExhaustive: Bool)
    -> [Files]
  {
    let withoutFile = files.indices.map { index in
      files.indices.filter { $0 != index }.map { files[$0] }
    }
    let changes = files.indices.flatMap { index in
      edits(of: files[index].text, &random).map { (index: index, text: $0) }
    }
    let chosen =
      isExhaustive ? changes.sampled(every: 5) : Array(changes.shuffled(using: &random).prefix(4))
    return withoutFile.filter { !$0.isEmpty }
      + chosen.map { index, text in
        files.indices.map { $0 == index ? (files[$0].path, text) : files[$0] }
      }
  }

  private static func edits(of text: String, _ random: inout SeededRandom) -> [String] {
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).prefix(200)
    let withoutKey = lines.indices.filter { lines[$0].contains { ":=".contains($0) } }.map {
      index in
      let depth = lines[index].prefix { $0 == " " }.count
      let rest = lines[(index + 1)...].drop { $0.prefix { $0 == " " }.count > depth }
      return (lines[..<index] + rest).joined(separator: "\n")
    }
    let values = text.prefix(8000).matches(of: /(?:: |=|, |\[)([\w.-]+)(?=[\s,\]}])/).map(\.1)
    return withoutKey
      + values.map { value in
        let placeholder = placeholders.randomElement(using: &random) ?? ""
        return text[..<value.startIndex] + placeholder + text[value.endIndex...]
      }
  }

  // MARK: The law's own count

  /// Counts what is left after the worst loss, from the machines and zones that really have a name.
  private static func survives(_ failures: Requirements.Failures, countedIn cluster: Cluster)
    -> Bool
  {
    func isReal(_ text: String) -> Bool {
      !["TBD", "TODO", "CHANGEME", "?", "${VALUE}"].contains(text)
    }
    func left(of machines: [(name: String, domains: [FailureDomain])]) -> Int {
      let places = machines.compactMap { name, domains in
        let zone = domains.first { $0.level == "zone" }?.names.first
        return (failures.className == "zone" ? zone : name).flatMap { isReal($0) ? $0 : nil }
      }
      let sizes = Dictionary(grouping: places) { $0 }.values.map(\.count).sorted()
      return sizes.dropLast(failures.count).reduce(0, +)
    }
    func machine(_ name: String, _ domains: [FailureDomain], on node: Int?) -> (
      String, [FailureDomain]
    ) {
      (node.map { cluster.nodes[$0].name } ?? name, cluster.places(domains, on: node))
    }

    let voters = cluster.etcd.voters.map { machine($0.name, $0.domains, on: $0.node) }
    let servers = cluster.apiServers.map { machine($0.name, [], on: $0.node) }
    let balancers = cluster.balancers.filter { $0.kind != .nodeLocal }
    let holders = balancers.filter { $0.vip.map { isReal($0.value) } ?? ($0.format == .haplan) }
    let isOnEveryNode = holders.contains { $0.kind == .kubeVIP && $0.node == nil }
    let hasEntryPoint =
      balancers.contains { !$0.kind.isSelfHosted } || isOnEveryNode
      || left(of: holders.map { machine($0.machineName, $0.domains, on: $0.node) }) > 0
    return left(of: voters) > voters.count / 2 && left(of: servers) > 0 && hasEntryPoint
  }

  // MARK: Inputs

  /// Inputs that are one edit away from a false result.
  private static var boundaryCases: [LawCase] {
    get throws {
      let nodes = zip(1...3, ["a", "b", "b"]).map {
        "    - {name: m\($0), address: 10.8.0.\($0), domains: {zone: \($1)}}\n"
      }
      let spec =
        "name: shop\ncontrolPlane:\n  endpoint: 10.8.0.9:6443\n  nodes:\n\(nodes.joined())etcd: stacked\n"
      let proxy =
        "listen api\n  bind *:6443\n  mode tcp\n"
        + (1...3).map { "  server m\($0) 10.8.0.\($0):6443 check\n" }.joined()
      let keepalived = "vrrp_instance kube {\n  virtual_ipaddress {\n    10.8.0.9\n  }\n}\n"
      return [
        try LawCase("boundary", spec: spec + "loadBalancers: [{name: nlb, kind: cloud}]\n"),
        try LawCase(
          "boundary",
          [
            ("cluster.yaml", spec), ("lb1/haproxy.cfg", proxy), ("lb2/haproxy.cfg", proxy),
            ("lb1/keepalived.conf", keepalived),
          ]),
      ]
    }
  }
}

import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A plan that haplan has emitted for a set of tools into its own directory.
final class EmittedPlan: Sendable, CustomStringConvertible {
  let title: String
  let tools: [String]
  /// The output directory.
  let directory: URL
  /// The result of the `plan --emit` run.
  let result: Haplan.Result
  /// The plan's own spec.
  let spec: String
  /// The request that `plan` read from standard input, if any.
  let request: String

  /// The parent directory of all plans, which exists until the tests end.
  private static let top = Result { try TemporaryDirectory() }

  var description: String { "\(title) for \(tools.joined(separator: ","))" }

  /// The emitted paths, relative to the output directory.
  var files: [String] {
    get throws {
      try FileManager.default.subpathsOfDirectory(atPath: directory.path).filter {
        var isDirectory: ObjCBool = false
        let path = directory.appendingPathComponent($0).path
        return FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory)
          && !isDirectory.boolValue
      }.sorted()
    }
  }

  func text(_ path: String) throws -> String {
    try String(contentsOf: directory.appendingPathComponent(path), encoding: .utf8)
  }

  /// Emits a plan, or returns `nil` if haplan proves that the request is infeasible.
  init?(_ title: String, words: [String], text: String, tools: [String]) throws {
    self.title = title
    self.tools = tools
    request = text
    directory = try Self.top.get().file(UUID().uuidString)

    let planning = try Haplan.run(["plan"] + words, text: text)
    if planning.status == 1, planning.stdout.isEmpty { return nil }
    // Any other failure, such as a search that stops at its limit, does not prove that there is no plan.
    try #require(!planning.stdout.isEmpty, "\(title): \(planning.stderr)\(text)")

    spec = planning.stdout
    result = try Haplan.run(
      ["plan"] + words + [
        "--emit", tools.joined(separator: ","), "--output-dir", directory.path,
      ],
      text: text)
  }
}

extension EmittedPlan {
  /// Combinations of tools for dedicated load balancers, including partial ones.
  static let choices: [[String]] = [
    ["systemd", "haproxy", "keepalived"], ["kubeadm", "nginx", "keepalived"],
    ["kubespray", "haproxy", "keepalived"], ["systemd", "nginx"], ["kubeadm", "haproxy"],
    ["kubespray", "nginx"], ["kubeadm"], ["systemd"], ["kubespray"], ["haproxy"], ["nginx"],
    ["keepalived"],
  ]

  /// Every combination of tools that covers the whole path to the API, for an IPv4 and an IPv6 server list.
  static let complete: Result<[EmittedPlan], any Error> = Result {
    _ = try all.get()
    let proxies = [["haproxy", "keepalived"], ["nginx", "keepalived"]]
    var cases: [(tools: [String], words: [String])] = [
      (["talos"], []), (["talos"], ["--survive", "2 machines"]),
    ]
    for installer in ["kubeadm", "systemd", "kubespray", "k3s", "rke2", "talos"] {
      let onNodes =
        installer == "talos"
        ? [] : proxies + [["keepalived"]] + (installer == "systemd" ? [] : [["kube-vip"]])
      let own = onNodes.map { ($0, [String]()) } + proxies.map { ($0, ["--load-balancers", "2"]) }
      for topology in ["stacked"]
        + (["k3s", "rke2", "talos"].contains(installer) ? [] : ["external"])
      {
        cases += own.map { ([installer] + $0, $1 + ["--topology", topology]) }
      }
    }
    let requests = ["10.4.0.", "fd00:4::"].flatMap { net in cases.map { (net, $0.words, $0.tools) }
    }
    return try requests.sliced.map { net, words, tools in
      let servers = (1...8).map { "  - {name: s\($0), ip: '\(net)\($0)', rack: r\($0 % 3)}\n" }
      let text = "name: lab\nvip: '\(net)99'\nservers:\n" + servers.joined()
      let plan = try EmittedPlan("\(net) \(words)", words: ["-"] + words, text: text, tools: tools)
      return try #require(plan, "\(net) \(words) is infeasible")
    }
  }

  /// Hand-written requests that cover the common cases.
  static let settled: [(title: String, words: [String])] = [
    ("one of all", ["--zones", "a", "--load-balancers", "1"]),
    ("three zones", ["--zones", "a,b,c", "--survive", "zone=1", "--load-balancers", "2"]),
    (
      "three zones, all listed",
      [
        "--zones", "a,b,c", "--survive", "zone=1", "--load-balancers", "3", "--etcd-endpoints",
        "all",
      ]
    ),
    ("no balancers", ["--zones", "a,b,c", "--survive", "1 zone"]),
    (
      "a tie-breaker",
      ["--zones", "a,b", "--witness", "w", "--survive", "zone=1", "--load-balancers", "2"]
    ),
    (
      "a tie-breaker, all listed",
      [
        "--zones", "a,b", "--witness", "w", "--survive", "zone=1", "--etcd-endpoints", "all",
        "--load-balancers", "2",
      ]
    ),
    (
      "external",
      [
        "--zones", "a,b,c,d,e", "--survive", "2 zones", "--topology", "external",
        "--load-balancers", "3",
      ]
    ),
    ("nine members", ["--zones", "a,b,c", "--survive", "1 zone + 1 node", "--members", "9"]),
    (
      "an availability",
      [
        "--zones", "a,b,c", "--survive", "1 zone", "--load-balancers", "2", "--availability",
        "99.9%", "--assume", "node=0.004", "--assume", "zone=0.0005", "--assume",
        "load-balancer=0.003",
      ]
    ),
    (
      "an older kubeadm",
      [
        "--zones", "x y,b", "--survive", "1 node", "--kubernetes-version", "v1.30.4",
        "--load-balancers", "1",
      ]
    ),
    (
      "names that are settled",
      [
        "--zones", "a,b,c", "--survive", "1 zone", "--load-balancers", "2", "--endpoint",
        "k8s.company.net:8443", "--vip", "10.9.0.4",
      ]
    ),
  ]

  /// All plans under test: at least two for each hand-written request, the examples that have
  /// requirements, and random ones.
  static let all: Result<[EmittedPlan], any Error> = Result {
    atexit {
      if case .success(let directory) = EmittedPlan.top {
        try? FileManager.default.removeItem(at: directory.url)
      }
    }
    var requests: [(title: String, words: [String], text: String, tools: [String])] = []
    func add(_ title: String, _ words: [String], _ text: String, balancers: Bool, _ turn: Int) {
      let able = choices.filter { choice in
        balancers || !choice.contains { ["haproxy", "nginx", "keepalived"].contains($0) }
      }
      requests.append((title, words, text, able[turn % able.count]))
    }
    for (number, request) in settled.enumerated() {
      let hasBalancers = request.words.contains("--load-balancers")
      for turn in 0..<3 {
        add(request.title, request.words, "", balancers: hasBalancers, number + turn)
      }
    }
    for name in ["three-zones", "five-zones"] {
      for turn in 0..<3 {
        add(
          name, ["examples/good/\(name)/cluster.yaml"], "", balancers: true, turn)
      }
    }
    var random = RandomRequests(random: SeededRandom(6))
    for number in 0..<40 {
      let request = random.next()
      add(
        "random \(number)", ["-"], request.text, balancers: request.hasBalancers, number)
    }
    return try requests.sliced.compactMap { title, words, text, tools in
      try EmittedPlan(title, words: words, text: text, tools: tools)
    }
  }
}

/// Generates requests from a fixed seed.
struct RandomRequests {
  var random: SeededRandom

  private mutating func below(_ bound: Int) -> Int { random.below(bound) }

  mutating func next() -> (text: String, hasBalancers: Bool) {
    let count = 1 + below(5)
    let zones = (0..<count).map { index in
      let capacity = below(4) == 0 ? ", capacity: \(2 + below(3))" : ""
      let cost = below(4) == 0 ? ", costs: {node: \(1 + below(3)).5}" : ""
      let role = index > 0 && below(5) == 0 ? ", role: witness" : ""
      let machines =
        below(4) == 0 && role.isEmpty
        ? ", machines: [{name: cp-\(index), address: 10.0.\(index).10}]" : ""
      return "{name: zone-\(index)\(capacity)\(cost)\(role)\(machines)}"
    }
    let topology = ["stacked", "external", "any"][below(3)]
    let policy = ["local", "all"][below(2)]
    let balancers = below(3)
    var survive: [String] = []
    if count > 2, below(2) == 0 { survive.append("{zone: 1}") }
    if below(2) == 0 { survive.append("{node: \(1 + below(2))}") }
    if balancers > 1 { survive.append("{load-balancer: 1}") }
    let version = ["v1.29.3", "v1.33.1", "1.36"][below(3)]
    let text = """
      apiVersion: haplan.dev/v1alpha1
      kind: PlanRequest
      metadata: {name: random}
      spec:
        zones: [\(zones.joined(separator: ", "))]
        topology: \(topology)
        etcdEndpoints: \(policy)
        loadBalancers: {atLeast: \(balancers), atMost: \(balancers), perZone: 2}
        limits: {members: 7, nodes: 14}
        survive: [\(survive.joined(separator: ", "))]
        kubernetesVersion: \(version)

      """
    return (text, balancers > 0)
  }
}

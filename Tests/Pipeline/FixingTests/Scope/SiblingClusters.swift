import TestSupport

/// A file whose clusters inherit most of their settings. Some of them add a fault of their own.
struct SiblingClusters {
  enum Notation: CaseIterable {
    case defaults, topLevel
    /// The clusters merge a template that is not itself a cluster.
    case template
    /// The other clusters merge the first one.
    case firstCluster
  }

  /// A top-level key with a scalar, or with a mapping of scalars.
  private typealias Entry = (key: String, value: [(key: String, value: String)])

  private static let sharedEntries: [Entry] = [
    ("masters", [("", "2")]), ("etcd", [("mode", "external"), ("members", "[e1, e2, e3]")]),
    ("leader_election", [("lease_duration", "30s"), ("renew_deadline", "20s")]),
    (
      "flags",
      [("etcd-servers", urls("e")), ("heartbeat-interval", "100"), ("election-timeout", "1000")]
    ),
    ("loadBalancers", [("count", "2"), ("vip", "10.0.0.10")]),
  ]

  private static let soundChanges: [[Entry]] = [
    [("version", [("", "v1.33.2")])], [("masters", [("", "3")])],
    [("leader_election", [("lease_duration", "60s")])],
    [("loadBalancers", [("count", "3"), ("vip", "10.0.0.20")])],
  ]

  private static let faults: [[Entry]] = [
    [("leader_election", [("renew_deadline", "40s")])],
    [("leader_election", [("retry_period", "19s")])],
    [("flags", [("heartbeat-interval", "500")])],
    [("masters", [("", "1")])],
    [("loadBalancers", [("count", "1"), ("vip", "10.0.0.30")])],
    // These two need a change to a value that they inherit.
    [("etcd", [("mode", "external"), ("members", "[e1, e2, e3, e4, e5]")])],
    [("requirements", [("survive", "[2 api-server]")])],
  ]

  private static func urls(_ prefix: String) -> String {
    "\"" + (1...3).map { "https://\(prefix)\($0):2379" }.joined(separator: ",") + "\""
  }

  let notation: Notation
  private(set) var text = ""
  private(set) var soundNames: [String] = []
  private let isFlow: Bool

  init(seed: UInt64) {
    var random = SeededRandom(seed)
    notation = Notation.allCases[Int(seed) % Notation.allCases.count]
    isFlow = random.oneIn(2)

    var names = ["prod", "edge", "staging", "dev"].shuffled(using: &random).prefix(
      random.number(2...4))
    switch notation {
    case .defaults: text = "defaults:\n" + lines(Self.sharedEntries, indent: "  ") + "clusters:\n"
    case .topLevel: text = lines(Self.sharedEntries, indent: "") + "clusters:\n"
    case .template:
      text = "x-base: &base\n" + lines(Self.sharedEntries, indent: "  ") + "clusters:\n"
    case .firstCluster:
      soundNames = [names.removeFirst()]
      text = "clusters:\n  \(soundNames[0]): &base\n" + lines(Self.sharedEntries, indent: "    ")
    }

    let alwaysFaulty = random.pick(Array(names))
    let merge = [.template, .firstCluster].contains(notation) ? "    <<: *base\n" : ""
    for name in names {
      let isSound = name != alwaysFaulty && !random.oneIn(3)
      if isSound { soundNames.append(name) }
      let entries = random.pick(isSound ? Self.soundChanges : Self.faults)
      text += "  \(name):\n" + merge + lines(entries, indent: "    ")
    }
  }

  private func lines(_ entries: [Entry], indent: String) -> String {
    entries.map { key, value in
      if value[0].key.isEmpty { return "\(indent)\(key): \(value[0].value)\n" }
      let pairs = value.map { "\($0.key): \($0.value)" }
      if isFlow { return "\(indent)\(key): {\(pairs.joined(separator: ", "))}\n" }
      return "\(indent)\(key):\n" + pairs.map { "\(indent)  \($0)\n" }.joined()
    }.joined()
  }
}

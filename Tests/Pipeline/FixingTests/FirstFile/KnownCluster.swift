import TestSupport

/// A random control plane whose faults are known, and the files that people might write for it.
struct KnownCluster {
  /// How much the file says about each machine.
  enum Identity: CaseIterable {
    case count, names, addresses, namesAndAddresses, urls
  }

  let nodeCount: Int
  let memberCount: Int
  let isStacked: Bool
  let identity: Identity
  /// The members in `--etcd-servers`; `nil` if the flag is not set.
  let listed: [Int]?
  /// Whether the endpoints use the members' names rather than their addresses.
  let listsNames: Bool
  /// The lease duration, renew deadline and retry period in seconds; `nil` for the defaults.
  let timings: (lease: Int, renew: Int, retry: Int)?
  var random: SeededRandom

  init(seed: UInt64) {
    var random = SeededRandom(seed)
    isStacked = random.oneIn(2)
    nodeCount = random.pick([2, 3, 3, 3, 4, 4, 5, 6])
    memberCount = isStacked ? nodeCount : random.pick([2, 3, 3, 4, 5, 5, 6])
    identity = random.pick(Identity.allCases)
    listsNames = identity == .names && random.oneIn(2)
    let all = Array(0..<memberCount)
    // A single DNS name may be a load balancer, so it is not a fault.
    let fewest = listsNames ? 2 : 1
    let some = all.shuffled(using: &random).prefix(random.pick(Array(fewest...memberCount)))
    listed = random.pick([nil, all, some.sorted(), some.sorted()])
    timings = random.pick([nil, (15, 10, 2), (30, 20, 4), (10, 15, 2), (15, 15, 2), (15, 6, 5)])
    self.random = random
  }

  var hasEvenCount: Bool { memberCount.isMultiple(of: 2) }
  var hasBadTimings: Bool {
    timings.map { $0.lease <= $0.renew || 10 * $0.renew <= 12 * $0.retry } ?? false
  }
  var missing: [Int] {
    listed.map { listed in (0..<memberCount).filter { !listed.contains($0) } } ?? []
  }
  /// Whether the file shows which endpoint belongs to which member.
  var areEndpointsMatched: Bool { identity != .count && (identity != .names || listsNames) }

  func nodeName(_ index: Int) -> String { "cp\(index + 1)" }
  func nodeAddress(_ index: Int) -> String { "10.0.1.\(index + 11)" }
  func memberName(_ index: Int) -> String { isStacked ? nodeName(index) : "kv\(index + 1)" }
  func memberAddress(_ index: Int) -> String {
    isStacked ? nodeAddress(index) : "10.0.2.\(index + 21)"
  }

  /// The name by which a finding must refer to a member.
  func label(ofMember index: Int) -> String {
    identity == .addresses || identity == .urls ? memberAddress(index) : memberName(index)
  }

  var endpoints: [String]? {
    listed?.map { "https://\(listsNames ? memberName($0) : memberAddress($0)):2379" }
  }

  // MARK: Specs

  mutating func spec() -> String {
    var control: [(String, Value)] =
      machines(isNodes: true, addressKey: "address").map { [("nodes", $0)] } ?? [
        ("count", .number(nodeCount))
      ]
    if let endpoints {
      let value = random.pick([
        Value.text(endpoints.joined(separator: ",")), .list(endpoints.map(Value.text)),
      ])
      let flags = random.pick([
        Value.map([("etcd-servers", value)]),
        .list([.text("--etcd-servers=\(endpoints.joined(separator: ","))")]),
      ])
      control.append(("apiServer", .map([("flags", flags)])))
    }
    if timings != nil {
      let flags =
        random.oneIn(2)
        ? Value.map(leaseFlags.map { ($0, .text($1)) })
        : .list(leaseFlags.map { .text("--\($0)=\($1)") })
      control.append((random.pick(["controllerManager", "scheduler"]), .map([("flags", flags)])))
    }
    let members =
      machines(isNodes: false, addressKey: "clientURL").map { ("members", $0) } ?? (
        "count", .number(memberCount)
      )
    let etcd: Value =
      isStacked
      ? random.pick([
        .text("stacked"), .map([("topology", .text("stacked")), ("count", .number(memberCount))]),
      ])
      : .map([("topology", .text("external")), members])
    return written([
      ("apiVersion", .text("haplan.dev/v1alpha1")), ("kind", .text("Cluster")),
      ("spec", .map([("controlPlane", .map(control)), ("etcd", etcd)])),
    ])
  }

  private var leaseFlags: [(String, String)] {
    timings.map {
      [
        ("leader-elect-lease-duration", "\($0.lease)s"),
        ("leader-elect-renew-deadline", "\($0.renew)s"),
        ("leader-elect-retry-period", "\($0.retry)s"),
      ]
    } ?? []
  }

  private func machines(isNodes: Bool, addressKey: String, nameKey: String = "name") -> Value? {
    let items = (0..<(isNodes ? nodeCount : memberCount)).compactMap { index -> Value? in
      let name = isNodes ? nodeName(index) : memberName(index)
      let address = isNodes ? nodeAddress(index) : memberAddress(index)
      return switch identity {
      case .count: nil
      case .names: .text(name)
      case .addresses: .text(address)
      case .urls: .text(isNodes ? address : "https://\(address):2379")
      case .namesAndAddresses: .map([(nameKey, .text(name)), (addressKey, .text(address))])
      }
    }
    return items.isEmpty ? nil : .list(items)
  }

  // MARK: Descriptions

  mutating func description() -> String {
    var entries =
      identity == .namesAndAddresses && random.oneIn(2) ? nodesWithRoles() : nodes() + members()
    entries += topology() + endpointEntries() + timingEntries()
    if random.oneIn(2) {
      entries += [("owner", .text("platform")), ("pod cidr", .text("10.244.0.0/16"))]
    }
    let style = random.pick([0, 1, 2, 3])
    let body = Value.merged(entries.shuffled(using: &random)).map { ($0, $1) }
    let root = Value.map(
      random.oneIn(3) ? [(random.pick(["cluster", "production"]), .map(body))] : body)
    guard case .map(let spelled) = root.respelled(style) else { return "" }
    return written(spelled)
  }

  private mutating func nodes() -> [(String, Value)] {
    let subject = random.pick(["master", "control plane"])
    guard
      let list = machines(
        isNodes: true, addressKey: random.pick(["ip", "address"]),
        nameKey: random.pick(["name", "hostname"]))
    else {
      let count = Value.number(nodeCount)
      return [
        random.pick([
          ("\(subject) count", count), ("num \(subject) nodes", count), ("masters", count),
          (subject, .map([(random.pick(["replicas", "count", "size"]), count)])),
        ])
      ]
    }
    let entry = random.pick([
      ("masters", list), ("\(subject) hosts", list), (subject, .map([("nodes", list)])),
    ])
    return [entry] + (random.oneIn(4) ? [("\(subject) count", .number(nodeCount))] : [])
  }

  private mutating func members() -> [(String, Value)] {
    if isStacked {
      return random.oneIn(4) ? [("etcd", .map([("members", .number(memberCount))]))] : []
    }
    let value = machines(isNodes: false, addressKey: "ip") ?? .number(memberCount)
    return [
      random.pick([
        ("etcd nodes", value), ("etcd members", value), ("etcd", .map([("hosts", value)])),
      ])
    ]
  }

  private mutating func nodesWithRoles() -> [(String, Value)] {
    func item(_ name: String, _ address: String, _ roles: [String]) -> Value {
      .map([("name", .text(name)), ("ip", .text(address)), ("roles", .list(roles.map(Value.text)))])
    }
    let roles =
      [random.pick(["master", "control-plane"])] + (isStacked && random.oneIn(2) ? ["etcd"] : [])
    let items =
      (0..<nodeCount).map { item(nodeName($0), nodeAddress($0), roles) }
      + (0..<(isStacked ? 0 : memberCount)).map {
        item(memberName($0), memberAddress($0), ["etcd"])
      }
      + [item("app1", "10.0.3.1", ["worker"])]
    return [(random.pick(["nodes", "hosts", "machines"]), .list(items))]
  }

  private mutating func topology() -> [(String, Value)] {
    let word = Value.text(isStacked ? "stacked" : "external")
    return [
      random.pick([
        ("topology", word), ("etcd topology", word),
        ("etcd", .map([(random.pick(["mode", "type"]), word)])),
        ("external etcd", .boolean(!isStacked)), ("etcd", .map([("stacked", .boolean(isStacked))])),
      ])
    ]
  }

  private mutating func endpointEntries() -> [(String, Value)] {
    guard let endpoints else { return [] }
    let joined = endpoints.joined(separator: ",")
    let value = random.pick([Value.text(joined), .list(endpoints.map(Value.text))])
    return [
      random.pick([
        ("flags", .map([("etcd-servers", value)])), ("api server", .map([("etcd servers", value)])),
        ("apiserver flags", .text("--allow-privileged=true --etcd-servers=\(joined)")),
        ("kube apiserver", .map([("extra args", .list([.text("--etcd-servers=\(joined)")]))])),
      ])
    ]
  }

  private mutating func timingEntries() -> [(String, Value)] {
    guard let timings else { return [] }
    let seconds = [
      ("lease duration", timings.lease), ("renew deadline", timings.renew),
      ("retry period", timings.retry),
    ]
    let fields = random.pick([
      seconds.map { ($0, Value.text("\($1)s")) }, seconds.map { ($0, .number($1)) },
      seconds.map { ("\($0) seconds", .number($1)) },
      seconds.map { ("\($0) ms", .number(1000 * $1)) },
    ])
    let arguments = leaseFlags.map { "--\($0)=\($1)" }
    return random.pick([
      fields, [("leader election", .map(fields))],
      [("scheduler", .map([("leader election", .map(fields))]))],
      [("flags", .map(leaseFlags.map { ($0, .text($1)) }))],
      [("controller manager args", .list(arguments.map(Value.text)))],
      [("scheduler flags", .text(arguments.joined(separator: " ")))],
    ])
  }

  private mutating func written(_ entries: [(String, Value)]) -> String {
    let style = random.pick([0, 1, 1, 2, 9, 9])
    return style == 0
      ? Value.map(entries).flow(isJSON: true) + "\n"
      : Value.map(entries).block(depth: style).joined(separator: "\n") + "\n"
  }
}

/// A YAML or JSON value. The words of a key are separated by spaces until it is respelled.
indirect enum Value {
  case text(String)
  case number(Int)
  case boolean(Bool)
  case list([Value])
  case map([(String, Value)])

  /// Combines the mappings that have the same key.
  static func merged(_ entries: [(String, Value)]) -> [(String, Value)] {
    entries.reduce(into: []) { result, entry in
      guard let index = result.firstIndex(where: { $0.0 == entry.0 }),
        case .map(let first) = result[index].1,
        case .map(let second) = entry.1
      else { return result.append(entry) }
      result[index].1 = .map(first + second)
    }
  }

  /// Returns the value with its keys in snake, kebab, camel or upper case.
  func respelled(_ style: Int) -> Value {
    func key(_ text: String) -> String {
      let words = text.split(separator: " ").map(String.init)
      return switch style {
      case 0: words.joined(separator: "_")
      case 1: words.joined(separator: "-")
      case 2:
        words[0] + words.dropFirst().map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
      default: words.joined(separator: "_").uppercased()
      }
    }
    return switch self {
    case .list(let items): .list(items.map { $0.respelled(style) })
    case .map(let entries): .map(entries.map { (key($0), $1.respelled(style)) })
    default: self
    }
  }

  func flow(isJSON: Bool) -> String {
    switch self {
    case .text(let text): isJSON || text.contains(",") || text.contains(" ") ? "\"\(text)\"" : text
    case .number(let number): String(number)
    case .boolean(let isOn): String(isOn)
    case .list(let items): "[\(items.map { $0.flow(isJSON: isJSON) }.joined(separator: ", "))]"
    case .map(let entries):
      "{"
        + entries.map { "\(Value.text($0).flow(isJSON: isJSON)): \($1.flow(isJSON: isJSON))" }
        .joined(separator: ", ") + "}"
    }
  }

  /// Returns the lines in block style, and in flow style below a depth.
  func block(depth: Int) -> [String] {
    switch self {
    case .list(let items) where depth > 0:
      items.flatMap { $0.block(depth: depth - 1).enumerated().map { ($0 == 0 ? "- " : "  ") + $1 } }
    case .map(let entries) where depth > 0:
      entries.flatMap { key, value in
        let lines = value.block(depth: depth - 1)
        return value.isCollection && depth > 1
          ? ["\(key):"] + lines.map { "  " + $0 } : ["\(key): \(lines[0])"]
      }
    case .text(let text): [text]
    default: [flow(isJSON: false)]
    }
  }

  private var isCollection: Bool {
    switch self {
    case .list, .map: true
    default: false
    }
  }
}

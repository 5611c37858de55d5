package import ClusterModel
internal import FormatSupport
internal import SpecFormats
package import Syntax

/// An entry of `clusters` in a `.haplan.yaml`. Its locations are in that file.
package struct ClusterEntry: Sendable {
  private static let groups = Shape.either([
    .text(example: "masters"), .list(of: .text(example: "masters"), atLeast: 1),
  ])
  private static let count = Shape.integer(1...AssumedMachines.most)

  private static let flagsShape = Shape.object(
    "The flags of each component.",
    Component.allCases.map { component in
      let keys = DecidingSetting.flags(of: component).map {
        ObjectShape.Key($0.flag, .scalar, "The value of --\($0.flag).")
      }
      let about = "The flags of \(component.program)."
      return .init(component.specKey, .object(about, keys), about)
    })

  static let shape = Shape.object(
    "A cluster that consists of exactly these files.",
    [
      .init("name", .text(example: "north"), isRequired: true, "The cluster's name in all output."),
      .init(
        "paths", .list(of: .text(example: "inventory/fleet.ini"), atLeast: 1), isRequired: true,
        "Files and directories, relative to this directory. Clusters may share a file."),
      .init(
        "control-plane-group", groups, "The Ansible inventory group of the control-plane nodes.",
        example: "north_heads"),
      .init(
        "etcd-group", groups, "The Ansible inventory group of the etcd members.",
        example: "north_etcd"),
      .init(
        "control-planes", .either([count, .map(of: count, keys: "zone"), .choice(["found"])]),
        "The number of control-plane nodes, in total or by zone. `found` confirms the files' count.",
        example: "{a: 1, b: 1, c: 1}"),
      .init(
        "endpoint", .text(example: "10.72.0.1:6443"),
        "The address that kubelets and clients connect to."),
      .init(
        "load-balancers", ClusterSchema.balancers,
        "All load balancers in front of the API servers, as in a spec's `loadBalancers`. "
          + "Without a count, they are those in the files.",
        example: "{count: 2, kind: haproxy, vip: 10.72.0.1}"),
      .init(
        "flags", flagsShape,
        "The values that run, for the flags that a file sets in a form that haplan does not read.",
        example: "{scheduler: {leader-elect-lease-duration: 90s}}"),
      .init(
        "datastore", .text(example: "postgres"),
        "The datastore of k3s or RKE2: `etcd` if it is embedded, or else the database."),
    ] + Policy.keys)

  package let name: Located<String>
  package let paths: [Located<String>]
  package let controlPlaneGroups: [Located<String>]
  package let etcdGroups: [Located<String>]
  package let endpoint: Located<String>?
  package let policy: Policy
  private(set) var machines: Located<AssumedMachines>?
  private var balancers: Located<[LoadBalancerFact]>?
  private var confirmedBalancers: Located<String?>?
  private var confirmsCount = false
  private var flags: [(component: Component, name: Located<String>, value: Located<String>)] = []
  private let datastore: Located<String>?
  /// The keys other than the policy's, each as one line of YAML.
  let lines: [String]

  /// Reads an entry whose shape has been checked.
  init(_ entry: DataNode, problems: inout [InputProblem]) {
    func texts(_ key: String) -> [Located<String>] {
      let nodes = entry[key].map { $0.kind == .sequence ? Array($0.items) : [$0] } ?? []
      return nodes.map { Located($0.text, $0.span) }
    }
    name = texts("name").first ?? Located("", entry.span)
    paths = texts("paths")
    controlPlaneGroups = texts("control-plane-group")
    etcdGroups = texts("etcd-group")
    endpoint = texts("endpoint").first
    datastore = texts("datastore").first?.map(DatastoreName.of)
    for component in Component.allCases {
      for (name, value) in (entry["flags"]?[component.specKey]).entries {
        flags.append(
          (component, Located(name.text, name.valueSpan), Located(value.text, value.valueSpan)))
      }
    }
    policy = Policy(entry, problems: &problems)
    lines = [
      "name", "paths", "control-plane-group", "etcd-group", "control-planes", "endpoint",
      "load-balancers", "flags", "datastore",
    ]
    .compactMap { key in entry[key].map { "\(key): \(Policy.flowText($0))" } }
    if let endpoint, endpoint.value.contains(where: { $0 == "/" || $0.isWhitespace }) {
      let message = "endpoint must be a host or host:port, such as 10.72.0.1:6443"
      problems.append(InputProblem(message, endpoint.span))
    }
    // Only load balancers with machines of their own need a count.
    let kind = entry["load-balancers"]?["kind"].flatMap { LoadBalancer.Kind(rawValue: $0.text) }
    let needsCount = kind.map { $0.isSelfHosted && $0 != .kubeVIP } ?? true
    if let node = entry["load-balancers"], node.kind == .mapping, node.count > 0, needsCount,
      node["count"] == nil, node["zones"] == nil
    {
      confirmedBalancers = Located(node["vip"]?.text, (node["vip"] ?? node).span)
    } else if let node = entry["load-balancers"] {
      balancers = Located(HaplanFormat.balancers(node, problems: &problems), node.span)
    }
    confirmsCount = entry["control-planes"]?.text == "found"
    guard let node = entry["control-planes"], !confirmsCount else { return }
    let zones = node.entries.map { "\($0.key.text)=\($0.value.int() ?? 0)" }
    let text = node.int().map { "\($0)" } ?? zones.joined(separator: ",")
    machines = AssumedMachines.parse(text).map { Located($0, node.span) }
    if machines == nil {
      let message = "control-planes must add up to between 1 and \(AssumedMachines.most) nodes"
      problems.append(InputProblem(message, node.span))
    }
  }

  /// Returns the entry's facts, located in the file with this ID.
  package func declaration(in file: FileID) -> Declaration {
    func place(_ span: Span) -> Span { Span(file, Int(span.start), Int(span.end)) }
    func moved<Value>(_ value: Located<Value>) -> Located<Value> {
      Located(value.value, place(value.span))
    }
    func balancer(_ written: LoadBalancerFact) -> LoadBalancerFact {
      var fact = written
      fact.span = place(fact.span)
      (fact.node, fact.address) = (fact.node.map(moved), fact.address.map(moved))
      fact.vip = fact.vip.map(moved)
      fact.domains = fact.domains.map {
        FailureDomain(level: $0.level, names: $0.names, span: place($0.span))
      }
      fact.backends = fact.backends.map(moved)?.map { list in
        list.map { BackendFact(text: moved($0.text), entry: place($0.entry)) }
      }
      return fact
    }
    var declaration = Declaration(name: moved(name))
    declaration.machines = machines.map(moved)
    declaration.endpoint = endpoint.map(moved)
    declaration.balancers = balancers.map(moved)?.map { $0.map(balancer) }
    declaration.datastore = datastore.map(moved)
    declaration.flags = flags.grouped(by: \.component).map { written in
      let flags = written.map { _, name, value in
        Flag(
          name: name.value, value: .text(value.value), nameSpan: place(name.span),
          valueSpan: place(value.span), entrySpan: place(name.span.union(value.span)))
      }
      return FlagSet(
        component: written[0].component, flags: flags, style: .derived, anchor: flags[0].nameSpan,
        format: .haplan)
    }
    declaration.confirmsCount = confirmsCount
    declaration.confirmedBalancers = confirmedBalancers.map(moved)
    declaration.namesGroup = !controlPlaneGroups.isEmpty
    return declaration
  }
}

extension Configuration {
  /// Returns a path of an entry of `clusters` as it is reached from the root directory.
  package func path(of listed: String) -> String {
    listed.hasPrefix("/") ? listed : "\(directory)/\(listed)"
  }
}

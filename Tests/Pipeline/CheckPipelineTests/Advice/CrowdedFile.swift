import Syntax
import TestSupport

/// A file with several faults, in which the control plane shares hosts, names and anchors with other things.
struct CrowdedFile {
  enum Form: CaseIterable { case lists, roles, spec, ini, yamlInventory }

  private struct Host {
    let name: String
    let zone: String
    /// `master`, `etcd`, `worker` or `nfs`.
    let roles: [String]
    var address: String { "10.0.0.\(name.filter(\.isNumber))" }
  }

  let form: Form
  private(set) var text = ""
  /// Whether another key is an alias of a value that a fix may have to change.
  private(set) var sharesAnchor = false
  private var random: SeededRandom
  private var hosts: [Host] = []
  private let isStacked: Bool
  private let hasZones: Bool

  var path: String {
    form == .ini ? "hosts.ini" : form == .yamlInventory ? "hosts.yaml" : "cluster.yaml"
  }

  init(seed: UInt64) {
    random = SeededRandom(seed)
    form = Form.allCases[Int(seed) % Form.allCases.count]
    isStacked = random.oneIn(2)
    hasZones = random.oneIn(2)
    let zones = random.pick([["east", "west"], ["east", "west", "north"]])
    // One series of names, so that the next free number is not the next one.
    func add(_ count: Int, _ roles: [String], others: [String]) {
      for index in 0..<count {
        let extra = random.oneIn(3) ? [random.pick(others)] : []
        hosts.append(
          Host(name: "n\(hosts.count + 1)", zone: zones[index % zones.count], roles: roles + extra))
      }
    }
    add(
      random.number(2...4), isStacked ? ["master", "etcd"] : ["master"], others: ["worker", "nfs"])
    add(isStacked ? 0 : random.number(2...4), ["etcd"], others: ["worker", "nfs"])
    add(2, ["worker"], others: ["nfs"])
    switch form {
    case .lists, .roles: writeDescription()
    case .spec: writeSpec()
    case .ini: writeINI()
    case .yamlInventory: writeYAMLInventory()
    }
  }

  private func hosts(_ role: String) -> [Host] { hosts.filter { $0.roles.contains(role) } }

  private func zone(_ host: Host, _ form: (String) -> String = { ", zone: \($0)" }) -> String {
    hasZones ? form(host.zone) : ""
  }

  /// The flags of the scheduler and the controller manager, which may be one mapping.
  private mutating func electionFlags() -> (scheduler: String, controllerManager: String) {
    let off = form == .spec ? "false" : random.pick(["false", "no", "off", "False"])
    let faults = [
      "{leader-elect: \(off)}", "{leader-elect-lease-duration: 8s}", "{leader-elect: true}",
      "{leader-elect-lease-duration: 3s, leader-elect-renew-deadline: 3s, leader-elect-retry-period: 3s}",
    ]
    let first = "&election \(random.pick(faults))"
    return (first, random.oneIn(2) ? "*election" : random.pick(faults))
  }

  private mutating func etcdServers() -> String {
    let members = hosts("etcd")
    return members.prefix(random.number(1...members.count)).map { "https://\($0.address):2379" }
      .joined(separator: ",")
  }

  private mutating func writeDescription() {
    func item(_ host: Host, _ rest: String = "") -> String {
      "  - {name: \(host.name), ip: \(host.address)\(zone(host))\(rest)}\n"
    }
    text = "name: shop\n"
    if form == .roles {
      text +=
        "nodes:\n"
        + hosts.map {
          item($0, ", roles: [\($0.roles.filter { $0 != "nfs" }.joined(separator: ", "))]")
        }.joined()
    } else {
      text += "masters:\n" + hosts("master").map { item($0) }.joined()
      text +=
        isStacked ? "etcd: stacked\n" : "etcd_members:\n" + hosts("etcd").map { item($0) }.joined()
      text += "workers:\n" + hosts("worker").map { item($0) }.joined()
    }
    let flags = electionFlags()
    text +=
      "scheduler:\n  flags: \(flags.scheduler)\ncontrollerManager:\n  flags: \(flags.controllerManager)\n"
    if !isStacked { text += "apiServer:\n  flags:\n    etcd-servers: \(etcdServers())\n" }
    text +=
      "loadBalancer: {type: haproxy, count: \(random.number(1...2)), vip: 10.0.0.100}  # front\n"
    text += "backup: {host: n\(hosts.count + 1)}\n"
    sharesAnchor = random.oneIn(4)
    if sharesAnchor { text += "monitoring: {options: *election}\n" }
  }

  private mutating func writeSpec() {
    func domains(_ host: Host) -> String { zone(host) { ", domains: {zone: \($0)}" } }
    let flags = electionFlags()
    let members = hosts("etcd").map {
      "      - {name: \($0.name), clientURL: \"https://\($0.address):2379\"\(domains($0))}\n"
    }
    text = "apiVersion: haplan.dev/v1alpha1\nkind: Cluster\nmetadata: {name: shop}\nspec:\n"
    text += "  controlPlane:\n    nodes:\n"
    text += hosts("master").map {
      "      - {name: \($0.name), address: \($0.address)\(domains($0))}\n"
    }.joined()
    text +=
      "    scheduler: {flags: \(flags.scheduler)}\n    controllerManager: {flags: \(flags.controllerManager)}\n"
    if !isStacked { text += "    apiServer: {flags: {etcd-servers: \"\(etcdServers())\"}}\n" }
    text +=
      isStacked
      ? "  etcd: stacked\n" : "  etcd:\n    topology: external\n    members:\n" + members.joined()
    text +=
      "  loadBalancers: {kind: haproxy, count: \(random.number(1...2)), vip: 10.0.0.100}\n  workers: {count: 2}\n"
  }

  private static let groups = [
    ("kube_control_plane", "master"), ("etcd", "etcd"), ("kube_node", "worker"), ("nfs", "nfs"),
  ]

  private mutating func writeINI() {
    var defined: Set<String> = []
    for (group, role) in Self.groups {
      text += "[\(group)]\n"
      for host in hosts(role) {
        let variables = " ansible_host=\(host.address)" + zone(host) { " zone=\($0)" }
        text += host.name + (defined.insert(host.name).inserted ? variables : "") + "\n"
      }
    }
    text += "[postgres]\nn[\(hosts.count + 1):\(hosts.count + 2)]\n"
  }

  private mutating func writeYAMLInventory() {
    var defined: Set<String> = []
    text = "all:\n  children:\n"
    for (group, role) in Self.groups {
      text += "    \(group):\n"
      if role == "etcd", isStacked {
        text += "      hosts: *servers\n"
        continue
      }
      text += "      hosts:\(role == "master" ? " &servers" : "")\n"
      for host in hosts(role) {
        let variables =
          "\n          ansible_host: \(host.address)" + zone(host) { "\n          zone: \($0)" }
        text += "        \(host.name):\(defined.insert(host.name).inserted ? variables : "")\n"
      }
    }
    sharesAnchor = random.oneIn(4)
    if sharesAnchor { text += "    monitoring:\n      hosts: *servers\n" }
  }

  /// Returns everything in a version of the file that no fix may change: the keys about other things,
  /// and each host's other roles together with its address.
  func bystanders(in text: String) -> [String] {
    if form == .ini {
      var group = ""
      var roles: [(group: String, host: String)] = []
      var addresses: [String: String] = [:]
      for words in text.split(separator: "\n").map({ $0.split(separator: " ").map(String.init) }) {
        if words[0].hasPrefix("[") { group = words[0] } else { roles.append((group, words[0])) }
        for word in words where word.hasPrefix("ansible_host=") { addresses[words[0]] = word }
      }
      return roles.filter { !["[kube_control_plane]", "[etcd]"].contains($0.group) }
        .map { "\($0.group) \($0.host) \(addresses[$0.host] ?? "")" }
    }
    let root = YAMLTree.documents(text)[0]
    if form == .yamlInventory, case .mapping(let groups)? = root["all"]?["children"] {
      let entries = groups.flatMap {
        group, value -> [(group: String, host: String, address: String?)] in
        guard case .mapping(let hosts)? = value["hosts"] else { return [] }
        return hosts.map { (group, $0.key, $0.value["ansible_host"]?.text) }
      }
      return entries.filter { !["kube_control_plane", "etcd"].contains($0.group) }.map { entry in
        "\(entry.group) \(entry.host) \(entries.filter { $0.host == entry.host }.compactMap(\.address).uniqued)"
      }
    }
    let workers = (root["nodes"]?.items ?? []).filter {
      $0["roles"]?.text.contains("worker") == true
    }
    return ["name", "metadata", "workers", "backup", "monitoring"].map { root[$0]?.text ?? "" }
      + [root["spec"]?["workers"]?.text ?? ""]
      + workers.map { "\($0["name"]?.text ?? "") \($0["ip"]?.text ?? "")" }
  }

  /// The host names that the file uses, including those in a range.
  var usedNames: [String] {
    let others = form == .ini ? 2 : form == .lists || form == .roles ? 1 : 0
    let own =
      form == .spec
      ? hosts.filter { $0.roles.contains("master") || $0.roles.contains("etcd") } : hosts
    return own.map(\.name) + (0..<others).map { "n\(hosts.count + $0 + 1)" }
  }
}

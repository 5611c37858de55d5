import CheckPipeline
import ClusterModel
import Foundation
import Reports
import Runbooks
import Syntax

/// A cluster spec that changes as an operator follows a runbook. It sees only the steps, never the
/// target cluster.
struct RunbookState {
  private typealias Object = [String: Any]

  private var document: Object
  private var rest: Object
  private var nodes: [Object]
  private var members: [Object]
  private var balancers: [Object]
  /// The client URLs that each API server lists.
  private var etcdServers: [String: [String]] = [:]
  /// The failure domains of the machines that were provisioned.
  private var provisioned: [String: Object] = [:]
  /// The steps that could not have worked.
  private(set) var mistakes: [String] = []

  /// Returns `nil` unless the input lists every node and member.
  init?(_ cluster: Cluster) {
    let json = Data(SpecBuilder(cluster).document.render())
    guard let document = try? JSONSerialization.jsonObject(with: json) as? Object,
      let rest = document["spec"] as? Object, rest["partial"] == nil,
      let nodes = (rest["controlPlane"] as? Object)?["nodes"] as? [Object],
      let members = (rest["etcd"] as? Object)?["members"] as? [Object]
    else { return nil }
    (self.document, self.rest, self.nodes, self.members) = (document, rest, nodes, members)
    balancers = rest["loadBalancers"] as? [Object] ?? []
    let urls = cluster.etcd.members.map { member in
      let node = member.node.map { cluster.nodes[$0] }
      return member.clientURLs.first?.value
        ?? "https://\(node?.address?.value ?? node?.name ?? member.name):2379"
    }
    known = Set(cluster.nodes.flatMap(\.addresses).map(\.value))
      .union(
        cluster.etcd.members.flatMap(\.peerURLs).compactMap { EndpointURL.parse($0.value)?.host })
    for index in urls.indices { self.members[index]["clientURL"] = urls[index] }
    for server in cluster.apiServers {
      etcdServers[server.name] = server.servers.members.map { urls[$0] }
    }
    for (index, balancer) in cluster.balancers.enumerated() where Self.isProxy(balancers[index]) {
      balancers[index]["backends"] = cluster.apiServers(behind: balancer).map {
        cluster.apiServers[$0].name
      }
    }
  }

  private static func isProxy(_ balancer: Object) -> Bool {
    ["haproxy", "nginx"].contains(balancer["kind"] as? String)
  }

  var spec: String {
    var (spec, document) = (rest, document)
    var controlPlane = spec["controlPlane"] as? Object ?? [:]
    controlPlane["etcdEndpoints"] = nil
    controlPlane["nodes"] = nodes.map { node in
      var node = node
      node["etcdEndpoints"] = nil
      if let urls = etcdServers[node["name"] as? String ?? ""] {
        var flags = (node["apiServer"] as? Object)?["flags"] as? Object ?? [:]
        flags["etcd-servers"] = urls.joined(separator: ",")
        node["apiServer"] = ["flags": flags]
      }
      return node
    }
    var etcd = spec["etcd"] as? Object ?? [:]
    (etcd["topology"], etcd["members"]) = ("external", members)
    (spec["controlPlane"], spec["etcd"]) = (controlPlane, etcd)
    if !balancers.isEmpty { spec["loadBalancers"] = balancers }
    document["spec"] = spec
    let data = try? JSONSerialization.data(
      withJSONObject: document, options: [.sortedKeys, .withoutEscapingSlashes])
    return String(decoding: data ?? Data(), as: UTF8.self)
  }

  /// Applies a step. Returns `false` if its instruction cannot be applied to a spec.
  mutating func apply(_ step: MigrationReport.Step) -> Bool {
    let (name, commands) = (step.target, step.run.joined(separator: "\n"))
    let urls = commands.firstMatch(of: /--etcd-servers=(http[^#\s]+)/)?.1.split(separator: ",").map(
      String.init)
    if step.action == .provision { provisioned[name] = Self.domains(step.place, of: name) }
    checkHosts(in: commands)
    switch step.action {
    case .addAPIServer:
      if !nodes.contains(where: { $0["name"] as? String == name }) {
        nodes.append(["name": name, "domains": provisioned[name] ?? [:]])
      }
      if step.includes.contains(.startMember) {
        members.append(["name": "on-\(name)", "node": name, "clientURL": "https://\(name):2379"])
      }
      guard let urls = step.includes.contains(.startMember) ? ["https://\(name):2379"] : urls else {
        return false
      }
      etcdServers[name] = urls
    case .startMember:
      guard let url = commands.firstMatch(of: /ADVERTISE_CLIENT_URLS=(\S+\/\/([^:]+)\S+)/) else {
        return false
      }
      var member: Object = ["name": name, "clientURL": String(url.1), "learner": true]
      member["node"] =
        nodes.first { Self.hosts(of: $0).contains(String(url.2)) }?["name"] ?? String(url.2)
      member["domains"] = provisioned[String(url.2)] ?? provisioned[name]
      members.append(member)
    case .promote:
      for index in members.indices where members[index]["name"] as? String == name {
        members[index]["learner"] = nil
      }
    case .setEtcdServers: etcdServers[name] = urls
    case .removeAPIServer, .removeMember: remove(name, parts: [step.action] + step.includes)
    case .addBackend, .removeBackend:
      for index in balancers.indices {
        guard let backends = balancers[index]["backends"] as? [String] else { continue }
        balancers[index]["backends"] =
          backends.filter { $0 != name } + (step.action == .addBackend ? [name] : [])
      }
    case .addLoadBalancer: return addBalancer(step)
    case .removeLoadBalancer:
      let index = balancers.firstIndex {
        $0["name"] as? String == name && $0["node"] as? String == step.machine
      }
      guard let index else { return false }
      balancers.remove(at: index)
    case .changeConfig where step.target == "the endpoint":
      guard let endpoint = step.title?.firstMatch(of: /(?:Store|Switch to) (\S+:\d+)/) else {
        // A step cannot be replayed if the user has yet to choose the address.
        return step.title?.contains("the new endpoint") != true
      }
      var controlPlane = rest["controlPlane"] as? Object ?? [:]
      controlPlane["endpoint"] = String(endpoint.1)
      rest["controlPlane"] = controlPlane
    case .changeConfig:
      return step.target == "kubeadm-config" || moveDependency(commands) || changeSetting(commands)
    default: break
    }
    return true
  }

  private mutating func remove(_ name: String, parts: [MigrationReport.Action]) {
    let isNode = parts.contains(.removeAPIServer)
    if parts.contains(.removeMember) {
      // The machine stays, and may get a member again.
      let domains = members.first { $0["name"] as? String == name }?["domains"] as? Object
      provisioned[name] = domains ?? provisioned[name]
      members.removeAll { $0[isNode ? "node" : "name"] as? String == name }
    }
    guard isNode else { return }
    nodes.removeAll { $0["name"] as? String == name }
    if balancers.contains(where: { $0["node"] as? String == name }) {
      mistakes.append("\(name) is retired with its load balancer")
    }
  }

  private mutating func addBalancer(_ step: MigrationReport.Step) -> Bool {
    let instruction = step.run[0]
    guard let kind = instruction.firstMatch(of: /set up (\S+) for/)?.1 else { return false }
    var balancer: Object = ["name": step.target, "kind": String(kind)]
    balancer["vip"] = instruction.firstMatch(of: /VIP (\S+)/).map { String($0.1) }
    balancer["node"] = step.machine
    if step.machine == nil { balancer["domains"] = provisioned[step.target] }
    if Self.isProxy(balancer) {
      balancer["backends"] = nodes.compactMap { $0["name"] as? String }.filter(
        etcdServers.keys.contains)
    }
    balancers.append(balancer)
    return true
  }

  /// Applies an instruction that sets the flags of a component on every machine, or the backends.
  private mutating func changeSetting(_ commands: String) -> Bool {
    var controlPlane = rest["controlPlane"] as? Object ?? [:]
    defer { rest["controlPlane"] = controlPlane }
    if commands.contains(/# make .* route to every API server\n/) {
      for index in balancers.indices where balancers[index]["backends"] != nil {
        balancers[index]["backends"] = etcdServers.keys.sorted()
      }
      return true
    }
    let keys = ["kube-scheduler": "scheduler", "kube-controller-manager": "controllerManager"]
    guard let change = commands.firstMatch(of: /# for (\S+) on every machine, set (.*)/),
      let key = keys[String(change.1)]
    else { return false }
    var flags = (controlPlane[key] as? Object)?["flags"] as? Object ?? [:]
    for flag in change.2.matches(of: /--([a-z-]+)=([^\s,]+)/) {
      flags[String(flag.1)] = String(flag.2)
    }
    controlPlane[key] = ["flags": flags]
    return true
  }

  private mutating func moveDependency(_ commands: String) -> Bool {
    guard
      let move = commands.firstMatch(of: /move (dependency|webhook) (\S+) from (\S+) to (\S+)\n/)
    else { return false }
    let key = move.1 == "webhook" ? "webhooks" : "dependencies"
    rest[key] = (rest[key] as? [Object] ?? []).map { item in
      guard item["name"] as? String == String(move.2) else { return item }
      var item = item
      item["nodes"] = (item["nodes"] as? [Any] ?? []).map {
        $0 as? String == String(move.3) ? String(move.4) : $0
      }
      return item
    }
    return true
  }

  /// Records each ssh command whose host is not a machine.
  private mutating func checkHosts(in commands: String) {
    let own = balancers.filter { $0["node"] == nil }
    let urls = members.compactMap { ($0["clientURL"] as? String).flatMap(EndpointURL.parse)?.host }
    known.formUnion((nodes + own).flatMap(Self.hosts) + urls + provisioned.keys)
    for match in commands.matches(of: /ssh ([^-\s]\S*) --/) where !known.contains(String(match.1)) {
      mistakes.append("\(match.1) is not a machine")
    }
  }

  /// The names and addresses of all machines so far.
  private var known: Set<String> = []

  private static func hosts(of machine: Object) -> [String] {
    ["name", "address"].compactMap { machine[$0] as? String }
  }

  /// Parses a place such as `zone b and a separate rack`.
  private static func domains(_ place: String?, of machine: String) -> Object {
    var domains: Object = [:]
    for phrase in (place ?? "").replacing(" and ", with: ", ").split(separator: ", ") {
      let words = phrase.split(separator: " ").map(String.init)
      if words.first == "a" {
        domains[words[words.count - 1]] = "own-\(machine)"
      } else {
        domains[words[0]] = words.dropFirst().joined(separator: " ").split(separator: "+").map(
          String.init)
      }
    }
    return domains
  }
}

import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import Reports
import Syntax

/// The owner of a cluster, who does what a `Next` line says with values in place of its placeholders.
struct StepTaker {
  private(set) var files: [(path: String, text: String)]
  private(set) var options: Options
  private let item: LawCase
  private let cluster: Cluster

  init(_ item: LawCase, _ cluster: Cluster, options: Options) {
    (self.item, self.cluster, files, self.options) = (item, cluster, item.files, options)
  }

  /// Takes a step. Returns `false` if it needs something that only the real cluster could give.
  mutating func take(_ step: NextStep) -> Bool {
    let pasted = filledIn(step).map { YAMLTree.documents($0)[0].document } ?? ""
    switch step {
    case .editStarterSpec:
      edit(item.reading.file(cluster.anchor.file)?.path ?? "") {
        $0.replacing("name: prod", with: "name: own")
      }
    case .declare(_, let entry): edit(entry.config) { Self.declaring(pasted, in: $0, entry) }
    case .selectGroup(_, let entry): edit(entry.config) { Self.declaring(pasted, in: $0, entry) }
    case .selectFile(_, _, let config), .raiseSeverity(_, let config): edit(config) { $0 + pasted }
    // This owner edits only YAML files, and not a code block in a page.
    case .editSpec(_, let path, _) where PathName.isPage(path): return false
    case .editSpec(_, let path, hasHeader: false):
      editCluster(in: path) {
        $0.merging(YAMLTree.documents(pasted)[0], sections: ["controlPlane"])
      }
    case .editSpec(_, let path, hasHeader: true):
      editCluster(in: path) {
        $0.merging(
          .mapping([("spec", YAMLTree.documents(pasted)[0])]), sections: ["spec", "controlPlane"])
      }
    case .mergeSpec:
      files.append(("more.yaml", pasted))
      options.merges = true
    case .countNodes(let spec, _):
      files.append((relative(spec), pasted.replacing("count: N", with: "count: 3")))
    case .passNodeCount(let count): options.controlPlanes = AssumedMachines(count: count)
    case .add(let listing, let config):
      guard let output = output(of: listing) else { return false }
      add(output, listedIn: config)
    case .addAPIServerConfig(let nodes, let config):
      let urls = cluster.etcd.members.map {
        $0.clientURLs.first?.value ?? "https://\($0.name):2379"
      }
      let unit =
        "[Service]\nExecStart=/usr/bin/kube-apiserver --etcd-servers=\(urls.joined(separator: ","))"
      if nodes.isEmpty { add(unit + "\n", listedIn: config) }
      for node in cluster.nodes where nodes.contains(node.name) {
        guard let address = node.address else { return false }
        add("\(unit) --advertise-address=\(address.value)\n", listedIn: config)
      }
    case .placeMachines(let names, let level, let spec):
      guard let spec else { return false }
      editCluster(in: spec) { [self] in placing(names, at: level, in: $0) }
    case .countMembers(let spec):
      editCluster(in: spec) { document in
        let etcd = YAMLTree.documents("etcd: {topology: external, count: 3}")[0]
        guard document["spec"] != nil else { return document.merging(etcd) }
        return document.merging(.mapping([("spec", etcd)]), sections: ["spec"])
      }
    case .placeBalancers(let names, _, let spec):
      editCluster(in: spec) { [self] in placing(names, at: "zone", in: $0) }
    // This command changes no input, and `PrintedCommandLawTests` runs it. The step beside it must settle the count.
    case .growSingleNode: break
    case .placeDependencies(let names, let level, let spec):
      let domains = Set(cluster.places.filter { $0.level == level }.flatMap(\.names)).sorted()
        .joined(separator: ", ")
      editCluster(in: spec) { document in
        var result = document
        // A dependency in a single failure domain would be a single point of failure.
        let placeholder = level.map { "[\($0.uppercased())]" } ?? "[]"
        let line = step.text.components(separatedBy: "`")[1].replacing(
          placeholder, with: "[\(domains)]")
        let hosts = YAMLTree.documents(line)[0]
        result["spec"]?["dependencies"] = .list(
          (document["spec"]?["dependencies"]?.items ?? []).map {
            names.contains($0["name"]?.string ?? "")
              ? $0.merging(hosts).merging(.mapping([("name", $0["name"] ?? .scalar(""))])) : $0
          })
        return result
      }
    // `ToolComparisonTests` runs these commands.
    case .evaluate, .compareOutput: return false
    // Only the user has the file.
    case .addFile: return false
    // Only `status` gives this step, and it needs a running cluster.
    case .collect: return false
    // `RepairLawTests` follows this step.
    case .repair: return false
    // `AdviceLawTests` makes such changes.
    case .change: return false
    }
    return true
  }

  /// Returns the step's YAML with the values of its settings in place of the placeholders.
  private func filledIn(_ step: NextStep) -> String? {
    step.yaml.map { yaml in
      step.settings.reduce(yaml) { yaml, setting in
        switch setting {
        case .nodeCount(let count):
          return yaml.replacing("control-planes: N", with: "control-planes: \(count)")
            .replacing("controlPlane: {count: N", with: "controlPlane: {count: \(count)")
        case .value(let setting, _):
          let urls = cluster.etcd.members.map {
            $0.clientURLs.first?.value ?? "https://\($0.name):2379"
          }
          let value =
            switch setting {
            case .leaderElection: "true"
            // The lease that `UnreadSettingLawTests` plants.
            case .lease: "150s"
            case .renewDeadline: "10s"
            case .retryPeriod: "2s"
            case .etcdServers: "'\(urls.joined(separator: ","))'"
            case .heartbeat: "100"
            case .electionTimeout: "5000"
            case .datastore, .clusterInit: "postgres"
            }
          let key = setting.selectsDatastore ? "datastore" : setting.flag
          return yaml.replacing("\(key): \(setting.placeholder)", with: "\(key): \(value)")
        case .nodeZones(let zones):
          let counts = Set(zones).sorted().map { zone in "\(zone): \(zones.count { $0 == zone })" }
          return yaml.replacing("ZONE: N", with: counts.joined(separator: ", "), maxReplacements: 1)
        default: return yaml
        }
      }
    }
  }

  // MARK: Editing files

  private func relative(_ path: String) -> String {
    String(path.trimmingPrefix(item.directory + "/"))
  }

  private mutating func edit(_ path: String, _ change: (String) -> String) {
    let path = relative(path)
    guard let index = files.firstIndex(where: { $0.path == path }) else {
      return files.append((path, change("")))
    }
    files[index].text = change(files[index].text)
  }

  private mutating func editCluster(in path: String, _ change: (YAMLTree) -> YAMLTree) {
    edit(path) { [name = cluster.identity.own] text in
      let documents = YAMLTree.documents(text)
      return documents.map { document in
        let isOwn =
          documents.count == 1 || (document["metadata"] ?? document)["name"]?.string == name
        return (isOwn ? change(document) : document).document
      }.joined(separator: "---\n")
    }
  }

  private static let flagSections = Set(["flags"] + Component.allCases.map(\.specKey))

  private static func declaring(_ pasted: String, in text: String, _ entry: ClusterSite.Entry)
    -> String
  {
    guard [.section, .entry].contains(entry.existing) else { return text + pasted }
    var config = YAMLTree.documents(text)[0]
    let (entries, added) = (config["clusters"]?.items ?? [], YAMLTree.documents(pasted)[0])
    config["clusters"] = .list(
      entry.existing == .section
        ? entries + (added.items.isEmpty ? [added] : added.items)
        : entries.map {
          $0["name"]?.string == entry.name ? $0.merging(added, sections: flagSections) : $0
        })
    return config.document
  }

  /// Lists every kind of machine that is only counted, and gives the named ones a failure domain.
  private func placing(_ names: [String], at level: String, in document: YAMLTree) -> YAMLTree {
    var number = 0
    func placed(_ written: YAMLTree?, _ all: [(name: String, domains: [FailureDomain])]) -> YAMLTree
    {
      let own = written?.items ?? []
      let listed = all.map { machine in
        let domains = machine.domains.map { "\($0.level): \($0.names[0])" }.joined(separator: ", ")
        return YAMLTree.documents("{name: \(machine.name), domains: {\(domains)}}")[0]
      }
      return .list(
        zip(own.isEmpty ? listed : own, listed).map { entry, plain in
          guard names.contains(plain["name"]?.string ?? "") else { return entry }
          var result =
            entry["name"] == nil && entry["node"] == nil
            ? plain.merging(entry["kind"] == nil ? plain : entry) : entry
          number += 1
          result["domains"] = (result["domains"] ?? .mapping([])).merging(
            .mapping([(level, .scalar(["a", "b", "c"][number % 3]))]))
          return result
        })
    }
    var result = document
    func list(_ section: String, _ key: String, _ all: [(name: String, domains: [FailureDomain])]) {
      guard all.contains(where: { names.contains($0.name) }) else { return }
      var own = result["spec"]?[section] ?? .mapping([])
      own[key] = placed(own[key], all)
      (own["count"], own["zones"]) = (nil, nil)
      result["spec"]?[section] = own
    }
    list(
      "controlPlane", "nodes",
      cluster.nodes.filter { $0.isControlPlane || cluster.etcd.topology?.value == .stacked }.map {
        ($0.name, $0.domains)
      })
    if cluster.etcd.topology?.value == .external {
      list(
        "etcd", "members",
        cluster.etcd.members.map { member in
          member.node.map { (cluster.nodes[$0].name, cluster.nodes[$0].domains) } ?? (
            member.name, member.domains
          )
        })
    }
    if cluster.balancers.contains(where: { names.contains($0.name) }) {
      result["spec"]?["loadBalancers"] = placed(
        document["spec"]?["loadBalancers"], cluster.balancers.map { ($0.name, $0.domains) })
    }
    return result
  }

  // MARK: The output of commands

  /// Saves output next to the cluster's files.
  private mutating func add(_ output: String, listedIn config: String?) {
    let directories = cluster.files.compactMap { item.reading.file($0)?.path }
      .filter { !$0.hasSuffix(".haplan.yaml") }.map { PathName.directory(of: $0) ?? "." }
    let path = relative("\(PathName.common(directories))/output-\(files.count).txt")
    files.append((path, output))
    guard let config else { return }
    edit(config) { [name = cluster.name] text in
      var tree = YAMLTree.documents(text)[0]
      tree["clusters"] = .list(
        (tree["clusters"]?.items ?? []).map { entry in
          guard entry["name"]?.string == name else { return entry }
          return entry.merging(
            .mapping([
              ("paths", .list((entry["paths"]?.items ?? []) + [.scalar(path.debugDescription)]))
            ]))
        })
      return tree.document
    }
  }

  /// The names and addresses of the known nodes, and of enough others.
  private var nodes: [(name: String, address: String?)] {
    let known = cluster.controlPlaneNodes.map { ($0.name, $0.address?.value) }
    if known.isEmpty, !cluster.etcd.members.isEmpty, cluster.etcd.topology?.value != .external {
      return cluster.etcd.members.map { ($0.name, Self.host(of: $0)) }
    }
    let count = cluster.isControlPlaneComplete ? known.count : max(3, known.count)
    return known + (known.count..<count).map { ("extra-\($0)", nil) }
  }

  private static func host(of member: Member) -> String? {
    (member.clientURLs + member.peerURLs).lazy.compactMap { EndpointURL.parse($0.value) }
      .first { !$0.isLoopback }?.host
  }

  /// Members are named after their nodes, whatever else is known about them.
  private var members: [(name: String, host: String)] {
    let (known, nodes) = (cluster.etcd.members, nodes)
    let found = known.enumerated().map { index, member in
      let host = Self.host(of: member)
      let isStacked = cluster.hasSupposed && known.count == nodes.count
      // A member that is known only by its endpoint has the name of the machine that runs it.
      let machines = cluster.nodes.filter {
        !$0.isControlPlane && $0.addresses.isEmpty && IPAddress.parse($0.name) == nil
      }
      if member.name == host, machines.count == known.count {
        return (machines[index].name, member.name)
      }
      return (isStacked ? nodes[index].name : member.name, host ?? member.name)
    }
    let isPartial = cluster.hasSupposed && known.count < nodes.count
    return found.isEmpty || isPartial ? nodes.map { ($0, $1 ?? $0) } : found
  }

  private func output(of listing: Listing) -> String? {
    func list(_ nodes: [(name: String, address: String?)]) -> String {
      let items = nodes.map { name, address in
        let status = address.map { ", status: {addresses: [{type: InternalIP, address: '\($0)'}]}" }
        return "- {apiVersion: v1, kind: Node, metadata: {name: '\(name)', labels: "
          + "{node-role.kubernetes.io/control-plane: ''}}\(status ?? "")}\n"
      }
      return "apiVersion: v1\nkind: List\nitems:\n" + items.joined()
    }
    switch listing {
    case .nodes:
      // A real list has the addresses, which show the node of each stacked member.
      let needsAddresses =
        cluster.isControlPlaneComplete && cluster.etcd.members.contains(where: \.hasUnknownMachine)
      return (needsAddresses ? output(of: .nodesAndPods) : nil) ?? list(nodes)
    case .nodesAndPods:
      guard members.count == nodes.count, members.allSatisfy({ IPAddress.parse($0.host) != nil })
      else {
        return nil
      }
      return list(zip(nodes, members).map { ($0.name, $1.host) })
    case .members:
      let flags = cluster.invocations(of: .apiServer).compactMap {
        $0.flag("etcd-servers")?.flag.text
      }
      let urls = cluster.etcd.members.flatMap(\.clientURLs).map(\.value) + flags
      let scheme = urls.contains { $0.hasPrefix("http:") } ? "http" : "https"
      return members.enumerated().map { index, member in
        let host = member.host.contains(":") ? "[\(member.host)]" : member.host
        return
          "8e9e05c52164694\(index), started, \(member.name), https://\(host):2380, \(scheme)://\(host):2379, false\n"
      }.joined()
    case .k0sMembers:
      let entries = members.map { "\"\($0.name)\":\"https://\($0.host):2380\"" }
      return "{\"members\":{\(entries.joined(separator: ","))}}\n"
    case .talosMembers:
      let rows = members.enumerated().map { index, member in
        [
          members[0].host, "8e9e05c52164694\(index)", member.name, "https://\(member.host):2380",
          "https://\(member.host):2379", "false",
        ]
      }
      return ([["NODE", "ID", "HOSTNAME", "PEER URLS", "CLIENT URLS", "LEARNER"]] + rows)
        .map { $0.map { $0.padding(toLength: 40, withPad: " ", startingAt: 0) }.joined() + "\n" }
        .joined()
    // Only Terraform knows the resources of a configuration.
    case .terraform: return nil
    }
  }
}

extension NextStep {
  /// Returns the step with the values of a highly available cluster, where the input shows none.
  func withTypicalValues(for cluster: Cluster) -> NextStep {
    func typical(_ settings: [Setting]) -> [Setting] {
      let endpoints =
        settings.compactMap { if case .endpoint(let address, _) = $0 { address } else { nil } }
        + [cluster.stated.endpointAddress?.value, cluster.endpoint?.value].compactMap(\.self)
      let address = endpoints.compactMap { HostPort.parse($0)?.host }.first {
        IPAddress.parse($0) != nil
      }
      return settings.map { setting in
        switch setting {
        case .nodeCount(let count): return .nodeCount(max(3, count))
        // The step shows a placeholder, and a healthy cluster has its nodes in three zones.
        case .nodeZones(let zones) where Set(zones).count < 3:
          let names = (zones + ["second", "third"]).uniqued
          return .nodeZones(zones.indices.map { names[$0 % 3] })
        case .endpoint(let address, _): return .endpoint(address, isSeen: true)
        case .balancers(let kind, let count, let level, let domains, let vip, _):
          return .balancers(
            kind, count: max(2, count), level: level,
            domains: domains.map { count < 2 ? $0 + ["other"] : $0 },
            vip: kind?.isSelfHosted == false ? nil : vip ?? address ?? "192.0.2.10", isSeen: true)
        default: return setting
        }
      }
    }
    switch self {
    case .declare(let settings, let entry): return .declare(typical(settings), entry)
    case .editSpec(let settings, let path, let hasHeader):
      return .editSpec(typical(settings), path: path, hasHeader: hasHeader)
    case .mergeSpec(let settings): return .mergeSpec(typical(settings))
    default: return self
    }
  }
}

import ClusterModel
import InputLoading
import ProjectConfig
import Syntax
import TestSupport

@testable import CheckPipeline

/// A random spec in which every machine has a zone.
struct RandomDesign {
  enum Endpoint: CaseIterable { case none, cloud, onNodes, machines }

  /// The zone of each control-plane node.
  var nodes: [String]
  /// The zone of each external etcd member; empty if etcd is stacked.
  var members: [String] = []
  /// The zone of an etcd-only node beside stacked members.
  var witness: String?
  var endpoint: Endpoint
  /// The zone of each load balancer machine.
  var balancers: [String] = []
  var requirement: String?

  init(from random: inout SeededRandom) {
    let count = [1, 2, 3, 3, 3, 4].randomElement(using: &random) ?? 3
    let names = Array(["a", "b", "c", "d"].prefix(count))
    func zones(_ counts: [Int]) -> [String] {
      let isSpread = Int.random(in: 0..<3, using: &random) > 0
      return (0..<(counts.randomElement(using: &random) ?? 1)).map {
        names[isSpread ? $0 % count : Int.random(in: 0..<count, using: &random)]
      }
    }
    nodes = zones([1, 2, 3, 3, 3, 4, 5])
    switch Int.random(in: 0..<4, using: &random) {
    case 0: members = zones([1, 3, 3, 4, 5])
    case 1: witness = Bool.random(using: &random) ? "w" : names[count - 1]
    default: break
    }
    endpoint = Endpoint.allCases.randomElement(using: &random) ?? .cloud
    if endpoint == .machines { balancers = zones([1, 2, 2, 3]) }
    let requirements: [String?] = [nil, nil, "1 machine", "1 zone", "2 nodes"]
    requirement = requirements[Int.random(in: requirements.indices, using: &random)]
  }

  var zones: [String] {
    Set(nodes + members + balancers + [witness].compactMap(\.self)).sorted()
  }

  /// The names of all machines, as `what-if` takes them.
  var machines: [String] {
    let dedicated = members.indices.map { "db\($0)" } + balancers.indices.map { "lb\($0)" }
    return nodes.indices.map { "cp\($0)" } + dedicated + (witness == nil ? [] : ["witness"])
  }

  /// Designs that fail whenever this one does: with two zones merged, or with one load balancer
  /// fewer.
  var worse: [RandomDesign] {
    var designs: [RandomDesign] = []
    if let first = zones.first, let last = zones.last, first != last {
      var merged = self
      func moved(_ zone: String) -> String { zone == last ? first : zone }
      (merged.nodes, merged.members) = (nodes.map(moved), members.map(moved))
      (merged.balancers, merged.witness) = (balancers.map(moved), witness.map(moved))
      designs.append(merged)
    }
    if balancers.count > 1 {
      var fewer = self
      fewer.balancers.removeLast()
      designs.append(fewer)
    }
    return designs
  }

  var spec: String {
    func entries(_ zones: [String], _ prefix: String, _ keys: String = "") -> [String] {
      zones.enumerated().map { "{name: \(prefix)\($0), \(keys)domains: {zone: \($1)}}" }
    }
    func list(_ entries: [String]) -> String { "[\(entries.joined(separator: ", "))]" }
    let tiebreaker = witness.map { ["{name: witness, runs: [etcd], domains: {zone: \($0)}}"] } ?? []
    let front: [String] =
      switch endpoint {
      case .none: []
      case .cloud: ["{name: nlb, kind: cloud}"]
      case .onNodes:
        nodes.indices.map { "{name: vip\($0), kind: kube-vip, node: cp\($0), vip: 10.0.0.4}" }
      case .machines: entries(balancers, "lb", "kind: haproxy, vip: 10.0.0.4, ")
      }
    let external = "{topology: external, members: \(list(entries(members, "db")))}"
    var lines = [
      "apiVersion: haplan.dev/v1alpha1", "kind: Cluster", "metadata: {name: design}", "spec:",
      "  controlPlane: {nodes: \(list(entries(nodes, "cp") + tiebreaker))}",
      "  etcd: \(members.isEmpty ? "stacked" : external)",
    ]
    if !front.isEmpty { lines.append("  loadBalancers: \(list(front))") }
    if let requirement { lines.append("  requirements: {survive: [\(requirement)]}") }
    return lines.joined(separator: "\n") + "\n"
  }

  /// Reads a spec without touching the file system.
  static func read(_ spec: String, profile: Profile? = nil) -> Reading {
    var list = InputList()
    let file = SourceFile(id: FileID(0), path: "design/cluster.yaml", bytes: Array(spec.utf8))
    list.inputs.append(.init(file: file, origin: .scanned(directory: "design")))
    var options = Options()
    options.configuration = .none
    options.profile = profile
    return Reading.read(
      list, options: options, texts: [file.path: Array(spec.utf8)], isClosed: true)
  }
}

internal import ClusterModel
internal import Syntax

/// Pairs the nodes and etcd members of FROM with those of TO. A machine never changes its failure
/// domain or address, and generated names are weak evidence.
struct MigrationMatching {
  let from: Cluster
  let to: Cluster
  /// Whether the planner generated the names in TO.
  var isPlanned = false
  /// Returns whether a node's name in TO was generated from a node count.
  let hasGeneratedName: (Node) -> Bool

  /// Returns the matches as a map from TO to FROM indices into `controlPlaneNodes`.
  func nodes() -> [Int: Int] {
    let (old, new) = (from.controlPlaneNodes, to.controlPlaneNodes)
    return matched(old.count, new.count) { first, second, pass in
      let (one, two) = (old[first], new[second])
      guard from.isWitness(one) == to.isWitness(two) || isSame(one, two) else { return false }
      return switch pass {
      case 0: isSame(one, two) && (!isPlanned || places(of: one) == places(of: two))
      case 1: (isPlanned || hasGeneratedName(two)) && places(of: one) == places(of: two)
      case 2: (isPlanned || hasGeneratedName(two)) && !isMoved(places(of: one), places(of: two))
      default: false
      }
    }
  }

  /// Returns the matches as a map from TO to FROM member indices.
  func members() -> [Int: Int] {
    let (oldNodes, newNodes) = (from.controlPlaneNodes, to.controlPlaneNodes)
    let hosts = Dictionary(
      nodes().map { (newNodes[$0.key].name, oldNodes[$0.value].name) },
      uniquingKeysWith: { one, _ in one })
    return matched(from.etcd.members.count, to.etcd.members.count) { old, new, pass in
      let (one, two) = (from.etcd.members[old], to.etcd.members[new])
      guard !isMoved(from.places(of: one), to.places(of: two)) else { return false }
      let (oneHosts, twoHosts) = (endpoints(one), endpoints(two))
      if shareEndpoint(oneHosts, twoHosts) { return pass == 0 }
      // Both members have URLs, and they differ.
      if !oneHosts.isEmpty, !twoHosts.isEmpty { return false }
      let stacked = (host(of: one, from), host(of: two, to))
      if let first = stacked.0, let second = stacked.1 {
        return pass == 1 && hosts[second] == first
      }
      let isAloneTwice = one.node != nil && two.node != nil
      // A witness is the same machine whether it is listed as a node or as an external member.
      let areDedicated = isDedicated(one, from) && isDedicated(two, to)
      guard areDedicated || !isAloneTwice else { return false }
      return switch pass {
      case 2:
        HostTable([one.name]).contains(two.name)
          && (!isPlanned || from.places(of: one) == to.places(of: two))
      case 3:
        (isPlanned || !two.isNameStated) && from.places(of: one) == to.places(of: two)
      case 4: isPlanned || !two.isNameStated
      default: false
      }
    }
  }

  /// Returns the name of the control-plane node that a member runs on, if any.
  private func host(of member: Member, _ cluster: Cluster) -> String? {
    member.node.map { cluster.nodes[$0] }.flatMap { $0.isControlPlane ? $0.name : nil }
  }

  /// Returns whether a member's machine runs no API server.
  private func isDedicated(_ member: Member, _ cluster: Cluster) -> Bool {
    member.node.map { cluster.nodes[$0] }.map { !$0.isControlPlane || cluster.isWitness($0) }
      ?? true
  }

  private func matched(
    _ old: Int, _ new: Int, _ isMatch: (_ old: Int, _ new: Int, _ pass: Int) -> Bool
  ) -> [Int: Int] {
    var pairs: [Int: Int] = [:]
    var taken: Set<Int> = []
    for pass in 0...4 {
      for second in 0..<new where pairs[second] == nil {
        let first = (0..<old).first { !taken.contains($0) && isMatch($0, second, pass) }
        guard let first else { continue }
        pairs[second] = first
        taken.insert(first)
      }
    }
    return pairs
  }

  private func isSame(_ one: Node, _ two: Node) -> Bool {
    guard !isMoved(places(of: one), places(of: two)) else { return false }
    guard let address = one.address?.value, let other = two.address?.value else {
      return HostTable(one.hosts).contains(two.name)
    }
    return HostTable([address]).contains(other)
  }

  private func places(of node: Node) -> [String: [[String]]] {
    Dictionary(node.domains.map { ($0.level, [$0.names.sorted()]) }, uniquingKeysWith: +)
  }

  /// Returns whether the two sides have different domains of the same type.
  private func isMoved(_ old: [String: [[String]]], _ new: [String: [[String]]]) -> Bool {
    old.contains { level, places in new[level].map { Set($0) != Set(places) } ?? false }
  }

  /// Returns a member's peer and client endpoints, using loopback ones only if it has no others.
  private func endpoints(_ member: Member) -> [EndpointURL] {
    let urls = (member.peerURLs + member.clientURLs).compactMap { EndpointURL.parse($0.value) }
    let own = urls.filter { !$0.isLoopback }
    return own.isEmpty ? urls : own
  }

  /// Ports distinguish members on the same machine.
  private func shareEndpoint(_ old: [EndpointURL], _ new: [EndpointURL]) -> Bool {
    new.contains { url in
      HostTable(old.filter { $0.port == url.port }.map(\.host)).contains(url.host)
    }
  }
}

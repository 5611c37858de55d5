import ClusterAssembly
import ClusterModel
import Syntax

/// Small clusters, each built from one fragment like those that the readers produce.
enum SampleCluster {
  static let span = Span(FileID(0), 0, 5)

  /// Returns a cluster with stacked etcd and one control-plane node per entry of `zones`. A `nil`
  /// entry has no zone.
  static func stacked(
    name: String = "prod", zones: [String?], balancers: [String?] = [],
    change: (inout ClusterFragment) -> Void = { _ in }
  ) -> Cluster {
    var part = part(name, zones, balancers)
    part.topology = Located(.stacked, span)
    part.memberList = .onEachNode
    part.endpointPolicy = Located(.local, span)
    change(&part)
    return Cluster(merging: [part], name: name) { _ in nil }
  }

  /// Returns a cluster with external etcd members and control-plane nodes in the given zones.
  static func external(
    name: String = "prod", members: [String?], masters: [String?], balancers: [String?] = [],
    change: (inout ClusterFragment) -> Void = { _ in }
  ) -> Cluster {
    var part = part(name, masters, balancers)
    part.topology = Located(.external, span)
    part.members = members.map { zone in
      var member = MemberFact(span: span)
      member.domains = domains(zone)
      return member
    }
    part.memberList = .complete(span)
    part.endpointPolicy = Located(.all, span)
    change(&part)
    return Cluster(merging: [part], name: name) { _ in nil }
  }

  /// Returns a cluster known only from one machine's kube-apiserver unit.
  static func lone() -> Cluster {
    var part = ClusterFragment(format: .systemdUnit, anchor: span, isWhole: false)
    part.flagSets = [
      FlagSet(
        component: .apiServer, machines: .all, flags: [], absence: .isDefault, style: .commandLine,
        anchor: span, format: .systemdUnit)
    ]
    return Cluster(merging: [part], name: "lone") { _ in nil }
  }

  private static func part(
    _ name: String, _ masters: [String?], _ balancers: [String?]
  ) -> ClusterFragment {
    var part = ClusterFragment(format: .haplan, anchor: span, isWhole: true)
    part.name = Located(name, span)
    part.nodes = masters.enumerated().map { index, zone in
      var node = NodeFact(name: "master-\(index + 1)", span: span)
      node.domains = domains(zone)
      return node
    }
    part.nodesStatedAt = span
    part.balancers = balancers.enumerated().map { index, zone in
      var balancer = LoadBalancerFact(name: "lb-\(index + 1)", span: span)
      balancer.kind = .haproxy
      balancer.vip = Located("10.240.0.4", span)
      balancer.domains = domains(zone)
      return balancer
    }
    part.stated.balancersStatedAt = balancers.isEmpty ? nil : span
    return part
  }

  private static func domains(_ zone: String?) -> [FailureDomain] {
    zone.map { [FailureDomain(level: "zone", names: [$0], span: span)] } ?? []
  }
}

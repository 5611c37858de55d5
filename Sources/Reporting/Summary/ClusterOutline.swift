internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

extension Cluster {
  /// The topology in one phrase: `3 control-plane nodes in 3 zones with stacked etcd`.
  var outline: String {
    let control =
      isControlPlaneComplete
      ? Words.counted(controlPlaneNodes.count, "control-plane node") + namedDomains
      : "an unknown number of control-plane nodes"
    let countsMembers = etcd.isComplete && etcd.topology?.value != .stacked && datastoreName == nil
    var parts = [control + (countsMembers ? ", " : " with ") + datastoreOutline]
    if stated.balancersStatedAt != nil, !balancers.isEmpty {
      parts.append(balancerOutline)
    }
    if let endpoint, !balancers.contains(where: { $0.vip?.value == endpoint.value }) {
      parts.append("endpoint \(endpoint.value)")
    }
    parts += [kubernetesVersion.map { "Kubernetes \($0.value)" }].compactMap(\.self)
    return parts.joined(separator: ", ")
  }

  /// The topology that a scan found: `3 control-plane nodes, stacked etcd, VIP 10.0.0.10 (kube-vip)`.
  /// It is `nil` for a spec, and if the headline already says all that is known.
  var foundOutline: String? {
    guard let site = stated.site, site.isScanned, stated.managedProvider == nil else { return nil }
    if case .spec = site.home { return nil }
    var parts: [String] = []
    if !controlPlaneNodes.isEmpty, isControlPlaneComplete || !stated.hasScriptAsNode {
      parts.append((isControlPlaneComplete ? "" : "at least ") + nodesOutline)
    }
    let isAssumed = stated.guesses.contains { [.embeddedEtcd, .localDatastore].contains($0.value) }
    if !isAssumed,
      etcd.isComplete && !etcd.members.isEmpty || etcd.topology != nil || datastoreName != nil
    {
      parts.append(datastoreOutline)
    }
    parts += accessOutline
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }

  /// The failure domains of the control-plane nodes by name, so that a misread one is visible.
  private var namedDomains: String {
    let domains = controlPlaneNodes.flatMap(\.domains)
    let phrases = levels.sorted { DomainType($0).rank ?? .max < DomainType($1).rank ?? .max }
      .compactMap { level -> String? in
        let names = domains.filter { $0.level == level }.flatMap(\.names).uniqued
        let noun = Words.noun(DomainType(level).noun, for: names.count)
        return names.isEmpty ? nil : "\(noun) \(Words.truncated(names, after: 5))"
      }
    return phrases.isEmpty ? "" : " (\(phrases.joined(separator: "; ")))"
  }

  private var balancerOutline: String {
    if balancers.allSatisfy({ $0.kind == .kubeVIP }) { return "kube-vip" }
    if balancers.map(\.kind) == [.cloud] { return "a managed load balancer" }
    return Words.counted(balancers.count, "load balancer")
  }

  private var nodesOutline: String {
    Words.counted(controlPlaneNodes.count, "control-plane node")
      + spread(controlPlaneNodes.flatMap(\.domains))
  }

  private var datastoreOutline: String {
    if let other = stated.otherDatastore { return other.value }
    let (placement, store) = (placement(of: etcd), usesDqlite ? "dqlite" : "etcd")
    let isMixed = placement == .mixed
    let kind = usesDqlite || isMixed || placement == .unknown ? "" : "\(placement.rawValue) "
    guard etcd.isComplete, placement != .stacked || etcd.members.count != controlPlaneNodes.count
    else { return kind + store }
    let stacked = etcd.members.count { $0.node.map { nodes[$0].isControlPlane } == true }
    return Words.counted(etcd.members.count, "\(kind)\(store) member")
      + spread(etcd.members.flatMap { places($0.domains, on: $0.node) })
      + (isMixed ? " (\(stacked) stacked)" : "")
  }

  /// The VIPs, or else the load balancers, and the endpoint if it is another address.
  private var accessOutline: [String] {
    let shared = balancers.filter { $0.kind != .nodeLocal }
    let kinds = shared.map(\.kind).uniqued.filter { $0 != .other }.map(\.rawValue)
    let programs = kinds.isEmpty ? "" : " (\(kinds.joined(separator: ", ")))"
    let vips = shared.compactMap(\.vip?.value).uniqued
    var parts: [String] = []
    if !vips.isEmpty {
      parts.append("\(Words.noun("VIP", for: vips.count)) \(Words.few(vips))\(programs)")
    } else if !shared.isEmpty {
      let count = shared.uniqued(by: \.machineName).count
      parts.append(Words.counted(count, "load balancer") + programs)
    }
    if shared.count < balancers.count { parts.append("node-local load balancing") }
    if let endpoint, !vips.map(HostName.addressKey).contains(HostName.addressKey(endpoint.value)) {
      parts.append("endpoint \(endpoint.value)")
    }
    return parts
  }

  private func spread(_ domains: [FailureDomain]) -> String {
    let order = [mainLevel].compactMap(\.self) + levels
    guard let level = order.first(where: { level in domains.contains { $0.level == level } })
    else { return "" }
    let names = domains.filter { $0.level == level }.flatMap(\.names).uniqued
    return names.count == 1
      ? " in \(Words.named(DomainType(level).noun, names))"
      : " in \(Words.counted(names.count, DomainType(level).noun))"
  }
}

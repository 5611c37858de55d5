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
    // A member count is an item of its own: "3 control-plane nodes, 5 external etcd members".
    let countsMembers = etcd.isComplete && etcd.topology?.value != .stacked && datastoreName == nil
    var parts = [control + (countsMembers ? ", " : " with ") + datastoreOutline]
    if stated.balancersStatedAt != nil, !balancers.isEmpty {
      parts.append(balancerOutline)
    }
    if let endpoint, !balancers.contains(where: { $0.vip?.value == endpoint.value }) {
      parts.append("endpoint \(endpoint.value)")
    }
    if let kubernetesVersion { parts.append("Kubernetes \(kubernetesVersion.value)") }
    return parts.joined(separator: ", ")
  }

  /// The topology that a scan found: `3 control-plane nodes, stacked etcd, VIP 10.0.0.10 (kube-vip)`.
  /// It is `nil` for a spec, and if the headline already says all that is known.
  var foundOutline: String? { foundOutline(naming: nil) }

  /// Returns that topology with the origin of the node count; `nil` if there is no count for it to follow.
  func foundOutline(naming count: CountSource?) -> String? {
    guard let site = stated.site, site.isScanned, stated.managedProvider == nil else { return nil }
    if case .spec = site.home { return nil }
    var parts: [String] = []
    // A script does not give the number of nodes, because any number of machines may run it.
    if !controlPlaneNodes.isEmpty, isControlPlaneComplete || !stated.hasScriptAsNode {
      parts.append(
        (isControlPlaneComplete ? "" : "at least ") + nodesOutline
          + (count.map { " (\($0.shortText))" } ?? ""))
    } else if count != nil {
      return nil
    }

    let isDatastoreAssumed = stated.guesses.contains {
      [.embeddedEtcd, .localDatastore].contains($0.value)
    }
    let hasMemberList = etcd.isComplete && !etcd.members.isEmpty
    if !isDatastoreAssumed, hasMemberList || etcd.topology != nil || datastoreName != nil {
      parts.append(datastoreOutline)
    }

    parts += accessOutline
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }

  /// A suffix that names the failure domains of the control-plane nodes, such as
  /// ` (zone a; rack r1)`, so that a misread one is visible.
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

  /// The datastore as a phrase, such as `stacked etcd` or `5 external etcd members in 3 zones`.
  private var datastoreOutline: String {
    if let other = stated.otherDatastore { return other.value }

    let placement = placement(of: etcd)
    let omitsPlacement = usesDqlite || placement == .mixed || placement == .unknown
    let adjective = omitsPlacement ? "" : "\(placement.rawValue) "
    let store = adjective + (usesDqlite ? "dqlite" : "etcd")
    guard etcd.isComplete else { return store }

    // With a member on each node, the member count would only repeat the node count.
    if placement == .stacked, etcd.members.count == controlPlaneNodes.count { return store }

    let domains = etcd.members.flatMap { places($0.domains, on: $0.node) }
    let members = Words.counted(etcd.members.count, "\(store) member") + spread(domains)
    guard placement == .mixed else { return members }

    let stackedCount = etcd.members.compactMap(\.node).count { nodes[$0].isControlPlane }
    return "\(members) (\(stackedCount) stacked)"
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

  /// Returns a suffix such as ` in zone a` or ` in 3 zones`, preferably for the main failure-domain
  /// type. It is empty if there are no domains.
  private func spread(_ domains: [FailureDomain]) -> String {
    var candidates = levels
    if let mainLevel { candidates.insert(mainLevel, at: 0) }
    let usedLevels = domains.map(\.level)
    guard let level = candidates.first(where: usedLevels.contains) else { return "" }

    let names = domains.filter { $0.level == level }.flatMap(\.names).uniqued
    return names.count == 1
      ? " in \(Words.named(DomainType(level).noun, names))"
      : " in \(Words.counted(names.count, DomainType(level).noun))"
  }
}

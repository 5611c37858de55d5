/// The model of one cluster's spec. It predicts haplan's answers from quorum arithmetic alone.
struct TeamSpec: Equatable {
  let path: String
  var name: String
  var nodeCount = 3
  var hasShortLease = false
  var hasSyntaxError = false
  var hasRequirement = false
  /// Whether the three nodes are in two zones, although the requirement is to survive a zone.
  var hasTwoZones = false
  /// The last day on which the team accepts the risk of two etcd members or zones, if it has accepted that.
  var acceptedUntil: String?

  var text: String {
    """
    # Ask the platform team before you change this file.
    name: \(name)
    controlPlane:
    \(placement)  # one for each hypervisor
      scheduler:
        flags:
          # The same in every environment.
          leader-elect-lease-duration: \(hasShortLease ? "5s" : "15s")
          leader-elect-renew-deadline: 10s
    etcd: stacked
    loadBalancers: [{name: api, kind: cloud}]
    \(requirement)\(hasSyntaxError ? "workers: [\n" : "")
    """
  }

  private var placement: String {
    if hasTwoZones {
      return comment("  ", "two-zone-control-plane(zone a, cluster=\(name))")
        + "  zones: {a: 2, b: 1}"
    }
    return comment("  ", "etcd-two-members(cluster=\(name))") + "  count: \(nodeCount)"
  }

  private var requirement: String {
    guard hasRequirement else { return "" }
    if hasTwoZones {
      return comment("", "requirement-unmet(1 zone a, cluster=\(name))")
        + "requirements: {survive: [1 zone]}\n"
    }
    return comment("", "requirement-unmet(1 machine, cluster=\(name))")
      + "requirements: {survive: [1 machine]}\n"
  }

  private func comment(_ indentation: String, _ subject: String) -> String {
    guard let acceptedUntil else { return "" }
    return "\(indentation)# haplan: ignore[\(subject)] on order until=\(acceptedUntil)\n"
  }

  /// The rules that report a finding.
  var rules: [String] {
    let memberRules = [2: ["etcd-two-members"], 4: ["etcd-even-member-count"]]
    let leaseRules = hasShortLease ? ["leader-elect-lease-not-greater-than-renew"] : []
    return memberRules[nodeCount, default: []] + leaseRules
  }

  /// The line about etcd in the facts comment of the cluster's table.
  var etcdFact: String {
    "etcd stacked members \(nodeCount) voters \(nodeCount) quorum \(nodeCount / 2 + 1)"
  }
}

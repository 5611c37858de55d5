internal import ClusterModel
internal import Syntax

extension Cluster {
  /// The checks that a running cluster's inputs had no evidence for, with the arguments that would
  /// collect it. Without them, a passed check would read as if it had covered everything.
  var uncheckedEvidence: [String] {
    guard formats.contains(.nodeDump) || !stated.maintenance.collectedHosts.isEmpty else {
      return []
    }
    let gaps = maintenanceGaps
    let hosted = missingFacts.filter { $0.fact == MissingFact.hostedControlPlane }
    let showsWebhooks =
      stated.maintenance.showsWebhooks || stated.presence.query?.showsWebhooks == true
    return (gaps.isEmpty ? [] : ["\(Words.listed(gaps)) (\(maintenanceRemedy))"])
      + (showsWebhooks
        ? [] : ["webhooks" + (stated.presence.query == nil ? " (run `haplan check live:`)" : "")])
      + hosted.map { String($0.message.trimmingPrefix("not checked: ")) }

  }

  /// The distribution, if it is known from the nodes.
  private var distribution: String? {
    stated.presence.learnerPromoter ?? stated.anonymousAuthDisabledBy?.value
  }

  private var maintenanceGaps: [String] {
    let servers = nodes.filter(\.isControlPlane)
    guard stated.managedProvider == nil, !servers.isEmpty else { return [] }
    var gaps: [String] = []
    let covered = Set(certificates.filter(\.isOnDisk).map(\.machine))
    let missing = servers.map(\.name).filter { !covered.contains($0) }
    // Talos and OpenShift renew their certificates by themselves.
    if !missing.isEmpty, !["Talos", "OpenShift"].contains(distribution) {
      let isPartial = missing.count < servers.count
      gaps.append(isPartial ? "certificates on \(Words.listed(missing))" : "certificates")
    }
    if stated.otherDatastore == nil,
      !stated.maintenance.databases.contains(where: { $0.quota != nil })
    {
      gaps.append("etcd space")
    }
    return gaps
  }

  private var maintenanceRemedy: String {
    if distribution == "Talos" { return "pass --from-command 'talosctl etcd status'" }
    if stated.maintenance.collectedHosts.isSuperset(of: nodes.map(\.name))
      || ["OpenShift", "k0s"].contains(distribution)
    {
      return "see `haplan explain ssh`"
    }
    let hosts = nodes.map(\.name).joined(separator: ",")
    return "pass --ssh \(hosts.count > 30 ? "HOST,..." : ShellWord.quoted(hosts))"
  }
}

extension LiveQuery {
  fileprivate var showsWebhooks: Bool {
    !(failures + omissions).contains(where: \.concernsWebhooks)
  }
}

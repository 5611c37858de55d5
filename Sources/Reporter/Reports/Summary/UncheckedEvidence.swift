internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension Cluster {
  /// The checks that the inputs had no evidence for. Without them, a passed check would read as if it
  /// had covered everything.
  var uncheckedEvidence: [Unchecked] {
    stated.uncheckedTemplates.map { .template($0) } + stated.uncheckedGroups.map { .group($0) }
      + stated.skippedFiles.map { .file($0) } + uncheckedWhileRunning
  }

  /// Whether some input was collected from the API or from the machines of a running cluster.
  private var hasRuntimeEvidence: Bool {
    if !stated.maintenance.collectedHosts.isEmpty { return true }

    // A table or a shell variable lists nodes as a dump does, but has nothing from the API.
    let isFromAPI =
      stated.outages != nil || !stated.versions.isEmpty || stated.showsLabels
      || stated.presence.query != nil
    let isPlainList = !isFromAPI && !nodes.isEmpty && stated.otherDatastore == nil
    return formats.contains(.nodeDump) && !isPlainList
  }

  /// The checks of a running cluster that lack evidence.
  private var uncheckedWhileRunning: [Unchecked] {
    guard hasRuntimeEvidence else { return [] }

    var unchecked: [Unchecked] = []
    let upkeep = uncheckedUpkeep
    if !upkeep.isEmpty { unchecked.append(.upkeep(upkeep, collector)) }
    if !nodesWithUnreadKubeconfigs.isEmpty {
      // Only the first line says how to collect the evidence.
      unchecked.append(.kubeconfigs(upkeep.isEmpty ? collector : nil))
    }

    let query = stated.presence.query
    let omissions = (query?.omissions ?? []).filter { !$0.concernsWebhooks }
    unchecked += omissions.uniqued(by: \.subject).map { .request($0) }

    let showsWebhooks = stated.maintenance.showsWebhooks || query?.showsWebhooks == true
    if !showsWebhooks { unchecked.append(.webhooks(wasQueried: query != nil)) }
    return unchecked + missingFacts(on: .hostedControlPlane).map { .hostedControlPlane($0) }
  }

  /// The load balancers that were seen neither running nor stopped, as at most one entry.
  var unseenBalancers: [Unchecked] {
    let unseen = balancers.filter {
      $0.kind.isSelfHosted && !$0.isSeenRunning && $0.stoppedProgram == nil
    }
    let hosts = unseen.map(machine(of:)).uniqued.filter { !downMachines.contains($0) }
    // Talos has no SSH, kube-vip runs as a pod, and a host that was already read shows nothing new.
    let wouldSSHHelp =
      managingTool != .talos && unseen.contains { $0.kind != .kubeVIP }
      && !hosts.contains { stated.presence.hosts[$0] != nil }
    return hosts.isEmpty ? [] : [.balancers(hosts: hosts, canAsk: wouldSSHHelp)]
  }

  /// The distribution, if it is known from the nodes.
  private var distribution: ManagingTool? {
    stated.presence.learnerPromoter ?? stated.distribution?.value
  }

  /// The checks of certificates and of etcd's database size that lack evidence.
  private var uncheckedUpkeep: [Unchecked.Upkeep] {
    let servers = nodes.filter(\.isControlPlane).map(\.name)
    let databases = stated.maintenance.databases
    let hasQuota = databases.contains { $0.quota != nil }
    let assumedQuota = databases.first(where: \.isQuotaAssumed)?.quotaText

    // Without control-plane machines to read, only etcd's size can be checked.
    let isManaged = stated.managedProvider != nil
    if isManaged || servers.isEmpty {
      if let assumedQuota { return [.etcdQuota(assumed: assumedQuota)] }
      let wasQueried = stated.presence.query != nil
      return isManaged && wasQueried && !hasQuota ? [.etcdSpace] : []
    }

    var gaps = uncheckedCertificates(servers: servers)
    if stated.otherDatastore == nil, !hasQuota { gaps.append(.etcdSpace) }
    if let assumedQuota { gaps.append(.etcdQuota(assumed: assumedQuota)) }
    return gaps
  }

  /// Returns the certificates that were not read, on the control-plane nodes and on etcd's machines.
  private func uncheckedCertificates(servers: [String]) -> [Unchecked.Upkeep] {
    if distribution?.installer.renewsCertificates == true { return [] }

    let onDisk = certificates.filter(\.isOnDisk)
    let readServers = onDisk.filter { !$0.role.isOfMember }.map(\.machine)
    let unreadServers = servers.filter { !readServers.contains($0) }
    // `nil` means all nodes.
    if unreadServers.count == servers.count { return [.certificates(on: nil)] }

    let readEtcdHosts = onDisk.filter(\.role.isOfMember).map(\.machine)
    let tlsMembers = etcd.members.filter { member in
      !member.clientURLs.contains { $0.value.hasPrefix("http:") }
    }
    // Omit the machines that `unreadServers` already reports.
    let unreadEtcdHosts = tlsMembers.map { machine(ofMember: $0.name) }
      .filter { !readEtcdHosts.contains($0) && !unreadServers.contains($0) }

    var gaps: [Unchecked.Upkeep] = []
    if !unreadServers.isEmpty { gaps.append(.certificates(on: unreadServers)) }
    if !unreadEtcdHosts.isEmpty { gaps.append(.etcdCertificates(on: unreadEtcdHosts)) }
    return gaps
  }

  /// The way to collect the missing evidence from the machines.
  private var collector: Unchecked.Collector {
    let hosts = nodes.map(\.name)
    if stated.managedProvider != nil || hosts.isEmpty { return .provider }

    switch distribution {
    case .talos: return .talosctl
    case .openShift, .k0s: return .manual
    default:
      // Suggesting --ssh is no help if it has already been tried.
      let collectedHosts = stated.maintenance.collectedHosts
      let collectedNothing = stated.site?.hasHosts == true && collectedHosts.isEmpty
      return collectedNothing || collectedHosts.isSuperset(of: hosts) ? .manual : .ssh(hosts: hosts)
    }
  }
}

extension LiveQuery {
  fileprivate var showsWebhooks: Bool {
    !(failures + omissions).contains(where: \.concernsWebhooks)
  }
}

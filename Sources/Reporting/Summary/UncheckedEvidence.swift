internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension Cluster {
  /// The checks that the inputs had no evidence for. Without them, a passed check would read as if it
  /// had covered everything.
  var uncheckedEvidence: [Unchecked] {
    stated.uncheckedTemplates.map { .template($0) } + uncheckedWhileRunning
  }

  private var uncheckedWhileRunning: [Unchecked] {
    // A table or a shell variable lists nodes as a dump does, but has nothing from the API.
    let isFromAPI =
      stated.outages != nil || !stated.versions.isEmpty || stated.showsLabels
      || stated.presence.query != nil
    let isPlainList = !isFromAPI && !nodes.isEmpty && stated.otherDatastore == nil
    guard formats.contains(.nodeDump) && !isPlainList || !stated.maintenance.collectedHosts.isEmpty
    else {
      return []
    }
    let upkeep = uncheckedUpkeep
    let query = stated.presence.query
    let showsWebhooks = stated.maintenance.showsWebhooks || query?.showsWebhooks == true
    let omissions = (query?.omissions ?? []).filter { !$0.concernsWebhooks }
    let kubeconfigs = Unchecked.kubeconfigs(upkeep.isEmpty ? collector : nil)
    return (upkeep.isEmpty ? [] : [.upkeep(upkeep, collector)])
      + (nodesWithUnreadKubeconfigs.isEmpty ? [] : [kubeconfigs])
      + omissions.uniqued(by: \.subject).map { .request($0) }
      + (showsWebhooks ? [] : [.webhooks(wasQueried: query != nil)])
      + missingFacts(on: .hostedControlPlane).map { .hostedControlPlane($0) }
  }

  /// The load balancers that were seen neither running nor stopped, as at most one entry.
  var unseenBalancers: [Unchecked] {
    let unseen = balancers.filter {
      $0.kind.isSelfHosted && !$0.isSeenRunning && $0.stoppedProgram == nil
    }
    let hosts = unseen.map(machine(of:)).uniqued.filter { !downMachines.contains($0) }
    let canAsk =
      managingTool != .talos && unseen.contains { $0.kind != .kubeVIP }
      && !hosts.contains { stated.presence.hosts[$0] != nil }
    return hosts.isEmpty ? [] : [.balancers(hosts: hosts, canAsk: canAsk)]
  }

  /// The distribution, if it is known from the nodes.
  private var distribution: ManagingTool? {
    stated.presence.learnerPromoter ?? stated.distribution?.value
  }

  private var uncheckedUpkeep: [Unchecked.Upkeep] {
    let servers = nodes.filter(\.isControlPlane).map(\.name)
    let databases = stated.maintenance.databases
    let quota = databases.first(where: \.isQuotaAssumed).map {
      [Unchecked.Upkeep.etcdQuota(assumed: $0.quotaText)]
    }
    guard stated.managedProvider == nil, !servers.isEmpty else {
      let wasQueried = stated.managedProvider != nil && stated.presence.query != nil
      return quota ?? (wasQueried && !databases.contains { $0.quota != nil } ? [.etcdSpace] : [])
    }
    var gaps: [Unchecked.Upkeep] = []
    func lacking(_ machines: [String], etcd: Bool) -> [String] {
      let own = certificates.filter { $0.isOnDisk && $0.role.isOfMember == etcd }.map(\.machine)
      return distribution?.renewsCertificates == true ? [] : machines.filter { !own.contains($0) }
    }
    let missing = lacking(servers, etcd: false)
    if !missing.isEmpty {
      gaps.append(.certificates(on: missing.count < servers.count ? missing : nil))
    }
    let secured = etcd.members.filter { !$0.clientURLs.contains { $0.value.hasPrefix("http:") } }
    let members = lacking(secured.map { machine(ofMember: $0.name) }, etcd: true).filter {
      missing.count < servers.count && !missing.contains($0)
    }
    if !members.isEmpty { gaps.append(.etcdCertificates(on: members)) }
    if stated.otherDatastore == nil, !databases.contains(where: { $0.quota != nil }) {
      gaps.append(.etcdSpace)
    }
    return gaps + (quota ?? [])
  }

  private var collector: Unchecked.Collector {
    let hosts = nodes.map(\.name)
    if stated.managedProvider != nil || hosts.isEmpty { return .provider }
    return switch distribution {
    case .talos: .talosctl
    case .openShift, .k0s: .manual
    default:
      stated.site?.hasHosts == true && stated.maintenance.collectedHosts.isEmpty
        || stated.maintenance.collectedHosts.isSuperset(of: hosts) ? .manual : .ssh(hosts: hosts)
    }
  }
}

extension LiveQuery {
  fileprivate var showsWebhooks: Bool {
    !(failures + omissions).contains(where: \.concernsWebhooks)
  }
}

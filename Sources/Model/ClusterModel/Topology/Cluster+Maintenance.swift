public import Syntax

extension Cluster {
  /// The certificates that the control plane needs.
  public var certificates: [Certificate] { stated.maintenance.certificates }

  /// The etcd members whose database has reached 80% of the quota, the fullest first.
  public var nearlyFullDatabases: [EtcdDatabase] {
    stated.maintenance.databases.filter { $0.percent >= 80 }.sorted { $0.percent > $1.percent }
  }

  /// The host through which the cluster's own clients connect: the endpoint, or else the one address that
  /// several kubelets verify.
  public var clientHost: String? {
    if let endpointHost { return endpointHost }

    let hosts = stated.clients.filter { $0.kind == .kubelet }.map(\.verifiedHost)
    return hosts.count > 1 && Set(hosts).count == 1 ? hosts[0] : nil
  }

  /// The hosts against which some client verifies the serving certificates, with `clientHost` first.
  public var verifiedHosts: [String] {
    let hosts = ([clientHost] + stated.clients.map(\.verifiedHost)).compactMap(\.self)
    return (hosts + stated.kubeletVerifiedHosts).uniqued
  }

  /// The serving certificates that are not valid for `clientHost`.
  public var certificatesLackingEndpoint: [Certificate] {
    certificates.isEmpty ? [] : clientHost.map(certificates(lacking:)) ?? []
  }

  /// Returns the serving certificates that clients of this host reach, and that are not valid for it.
  public func certificates(lacking host: String) -> [Certificate] {
    // A load balancer that terminates TLS presents its own certificate.
    guard !Placeholder.isUnknown(host), !HostName.isLoopback(host),
      balancers.allSatisfy({ $0.endsTLS == nil })
    else { return [] }

    let lacking = certificates.filter { !$0.mayCover(host) }
    let isEndpoint = host == endpointHost
    let node =
      isEndpoint
      ? endpointNode
      : nodes.firstIndex { $0.name == host || $0.addresses.contains { $0.value == host } }
    if let node { return lacking.filter { $0.machine == nodes[node].name } }

    // Any other address may be that of one API server, which alone needs it in its certificate.
    let isShared =
      isEndpoint || isSharedName(host)
      || balancers.contains { $0.vip.map { HostName.addressKey($0.value) } == host }
    return isShared || areAllAPIServers(among: lacking) ? lacking : []
  }

  /// Returns whether several clients verify a DNS name that is no node's, as they do with an endpoint's name.
  private func isSharedName(_ host: String) -> Bool {
    guard IPAddress.parse(host) == nil, stated.clients.count(where: { $0.verifiedHost == host }) > 1
    else { return false }
    return !HostTable(nodes.flatMap(\.hosts)).contains(host)
  }

  private func areAllAPIServers(among certificates: [Certificate]) -> Bool {
    isControlPlaneComplete
      && apiServers.allSatisfy { server in certificates.contains { $0.machine == server.name } }
  }

  /// The indices of the API servers whose certificate clients reject, although they accept another's.
  public var serversRejectedByClients: [Int] {
    let lacking = certificatesLackingEndpoint.map(\.machine)
    if lacking.isEmpty || isEndpointUncertified { return [] }
    return apiServers.indices.filter { lacking.contains(apiServers[$0].name) }
  }

  /// Whether no API server has a certificate that is valid for the endpoint.
  public var isEndpointUncertified: Bool {
    let lacking = certificatesLackingEndpoint
    return !lacking.isEmpty && (endpointNode != nil || areAllAPIServers(among: lacking))
  }

  /// The endpoint without its port.
  public var endpointHost: String? {
    endpoint.map { EndpointURL.parse($0.value)?.host ?? HostPort.parse($0.value)?.host ?? $0.value }
  }

  /// The backups of etcd as a whole; `nil` if the input shows none.
  public var backup: Backup? {
    if let declared = stated.maintenance.declaredBackup { return declared }
    guard stated.otherDatastore == nil, !etcd.members.isEmpty else { return nil }
    if formats.contains(.kops) {
      if let stated = stated.maintenance.serverBackups.first { return stated }
      var backup = Backup(at: anchor)
      (backup.interval, backup.storage, backup.isDefault) = (15 * 60, .elsewhere, true)
      return backup
    }
    let servers = stated.maintenance.serverBackups
    let active = servers.filter { !$0.isOff }
    // A server whose config is missing may still take snapshots.
    guard var backup = active.min(by: { $0.interval ?? .max < $1.interval ?? .max }) else {
      return servers.count >= etcd.members.count ? servers.first : nil
    }
    backup.isDefault = servers.allSatisfy(\.isDefault)
    if active.contains(where: { $0.storage == .elsewhere }) { backup.storage = .elsewhere }
    if active.contains(where: { $0.schedule != backup.schedule }) { backup.schedule = "" }
    return backup
  }

  /// Returns the cluster with its certificates and etcd space as dependencies. Expiry is checked at `time`.
  /// A certificate that only a dump shows is checked at the dump's time, unless the user requested `time`.
  public func withUpkeepDependencies(at time: Int, isRequested: Bool) -> Cluster {
    guard !certificates.isEmpty || !stated.maintenance.databases.isEmpty else { return self }
    var stated = stated
    stated.maintenance.certificates = certificates.compactMap { certificate in
      var certificate = certificate
      certificate.checkedAt = isRequested ? time : certificate.checkedAt ?? time
      // Every restart replaces the loopback certificate, so a distant date says nothing.
      return certificate.role == .loopback && !certificate.expiresSoon ? nil : certificate
    }
    stated.maintenance.databases = stated.maintenance.databases.map { database in
      var database = database
      // A size from any one member is compared with the largest quota.
      let members = database.member.isEmpty ? etcd.members.map(\.name) : [database.member]
      let quotas = members.compactMap(configuredQuota)
      database.quota = database.quota ?? (quotas.count == members.count ? quotas.max() : nil)
      if database.quota == nil { database.assumeQuota(provider: stated.managedProvider?.value) }
      return database
    }
    stated.dependencies += with(stated: stated).maintenanceDependencies
    return with(
      supposed: { $0.withUpkeepDependencies(at: time, isRequested: isRequested) }, stated: stated)
  }

  private var maintenanceDependencies: [Dependency] {
    var all = certificates.compactMap(\.dependency)
    if isEndpointUncertified, let host = clientHost, let first = certificatesLackingEndpoint.first {
      var dependency = Dependency(.certificate, name: host, at: first.span)
      dependency.dependents = [.service(.apiWrite)]
      dependency.hasFailed = true
      dependency.failure = "no API server has a certificate for the endpoint \(host)"
      dependency.recovery = "reissue the serving certificates with the name \(host)"
      dependency.remedy = dependency.recovery
      all.append(dependency)
    }
    return all
      + nearlyFullDatabases.map { database in
        var dependency = Dependency(
          .etcdSpace, name: database.member.isEmpty ? "etcd" : database.member, at: database.span)
        dependency.dependents = [Service.apiWrite, .nodeHeartbeats, .scheduling, .reconciliation]
          .map { .service($0) }
        dependency.failure = "\(database.subject) is full, so etcd rejects all writes"
        dependency.recovery = "free space and run `etcdctl alarm disarm`"
        dependency.remedy = database.remedy
        return dependency
      }
  }

  /// Returns the member's `--quota-backend-bytes`; `nil` if the input does not show its flags.
  private func configuredQuota(ofMember name: String) -> Int? {
    let machine = machine(ofMember: name)
    let all = invocations(of: .etcd)
    guard
      let invocation = all.first(where: { $0.machine == machine })
        ?? all.first(where: { $0.machine == nil })
    else { return nil }
    let fact = invocation.value("quota-backend-bytes", default: 0) {
      GoInt.parse($0).map { Int($0) }
    }
    // Other installers, such as Kubespray and kOps, set a quota in files that are not part of the input.
    let showsFlags =
      invocation.layers.contains {
        flagSets[$0].isCommandLine || flagSets[$0].format == .etcdConfig
      }
      || formats.contains { $0.has(.showsEtcdSettings) }
        && etcd.topology?.value != .external
    guard fact.isStated || showsFlags else { return nil }
    return fact.value.map { $0 == 0 ? EtcdDatabase.defaultQuota : $0 }
  }
}

/// The result of `certificatesValidFor` or `dataLoss`.
public struct CertificateOrBackupResult: Sendable {
  /// The key under `requirements`.
  public let key: String
  /// The required time, as in `60d`.
  public let limit: Located<String>
  /// Whether the cluster meets it; `nil` if the input does not show.
  public let isMet: Bool?
  /// The evidence, or the missing fact.
  public let detail: String
  /// The imperative that meets the requirement, or provides the missing fact.
  public let help: String
}

extension Cluster {
  /// The results of the requirements on certificates and backups.
  public var certificateAndBackupResults: [CertificateOrBackupResult] {
    [
      stated.requirements?.certificatesValidFor.map(certificateValidityResult),
      stated.requirements?.dataLoss.map(dataLoss),
    ].compactMap(\.self)
  }

  private func certificateValidityResult(_ limit: Located<Int>) -> CertificateOrBackupResult {
    func result(_ isMet: Bool?, _ detail: String, _ help: String) -> CertificateOrBackupResult {
      CertificateOrBackupResult(
        key: "certificatesValidFor", limit: limit.map(Timestamp.duration), isMet: isMet,
        detail: detail, help: help)
    }
    let short = certificates.filter { $0.expires(withinSeconds: limit.value) }
    if let clause = short.expiryClause { return result(false, clause, short[0].renewal) }
    let known = Set(certificates.filter { !$0.role.isAuthority }.map(\.machine))
    let missing = nodes.first { !known.contains($0.name) }
    guard missing == nil, isControlPlaneComplete, let first = certificates.map(\.expires).min()
    else {
      return result(
        nil, "the input shows no certificates for \(missing?.name ?? "some nodes")",
        "add each node's certificate report or PEM files, or set `certificates` in a spec")
    }
    return result(true, "the first expires on \(Timestamp.date(first))", "")
  }

  private func dataLoss(_ limit: Located<Int>) -> CertificateOrBackupResult {
    func result(_ isMet: Bool?, _ detail: String, _ help: String) -> CertificateOrBackupResult {
      CertificateOrBackupResult(
        key: "dataLoss", limit: limit.map(Timestamp.duration), isMet: isMet, detail: detail,
        help: help)
    }
    let help = "back up etcd at least every \(Timestamp.duration(limit.value))"
    let declare = "set `etcd.backup` in a spec"
    if backup?.isOff == true { return result(false, "etcd backups are turned off", help) }
    guard let backup, let interval = backup.interval else {
      return result(nil, "the input shows no backup schedule", declare)
    }
    let detail = "etcd backups are up to \(Timestamp.duration(interval)) apart"
    if interval <= limit.value { return result(true, detail, "") }
    return backup.schedule.isEmpty && !backup.isDefault
      ? result(nil, "the servers have different snapshot schedules", declare)
      : result(false, detail, help)
  }
}

extension APIClient {
  /// The host against which the client verifies the serving certificate, if it does.
  public var verifiedHost: String? {
    verifiesAddress ? servers.first.map { HostName.addressKey($0.value) } : nil
  }
}

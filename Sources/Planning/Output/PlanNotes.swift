internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import HaplanFormats
internal import Reporting
internal import Syntax

extension Plan {
  /// Sentences on what the plan does not model or carry over, for every output format.
  package var notes: [String] {
    guard let placement = best?.placement else { return readingNotes }
    let planned = PlannedCluster(placement, request)
    let notes = [
      newMachinesNote(planned), rateNote, leaseNote, latencyNote(placement), vipNote(placement),
      endpointNote,
      omissionNote, freshInstallNote,
    ]
    return readingNotes + notes.compactMap(\.self)
  }

  private var readingNotes: [String] {
    guard let servers = request.servers else { return [] }
    let excluded = servers.excluded.map { "\($0.name) (\($0.reason))" }
    let hasRoles = request.zones.flatMap(\.machines).contains {
      $0.role != nil && !servers.running.contains($0.name)
    }
    let uncovered = servers.uncoveredLevels.map { level in
      let noun = DomainType(level).noun
      let machines = request.zones.flatMap(\.machines)
      let unplaced = machines.filter { $0.names(at: level).isEmpty }.map(\.name)
      let count = Set(machines.flatMap { $0.names(at: level) }).count
      let reason =
        count < 3
        ? "That takes three \(Words.plural(noun)), and the list has only \(count)."
        : isProven
          ? "No choice from the list\(hasRoles ? ", with its roles," : "") survives that."
          : "The search stopped before it found a choice that does."
      return "The plan does not survive the loss of any 1 \(noun). \(reason)"
        + (unplaced.isEmpty
          ? "" : " The \(noun) of \(Words.few(unplaced)) is unknown, and may be any.")
    }
    let hasAddresses = request.zones.flatMap(\.machines).contains { $0.address != nil }
    // An unread column may be the reason to prefer another server.
    let hasChoice = best.map { !PlannedCluster($0.placement, request).spares.isEmpty } == true
    let unread =
      "Not read: \(Words.truncated(servers.unreadKeys, after: 12))."
      + (hasChoice ? " To keep a server out of the plan, give it the role worker." : "")
      + (hasAddresses ? "" : " To give the servers' addresses, add a column or key named IP.")
    let removed =
      cluster.map { planned in
        servers.running.filter { !planned.machineDomains.map(\.name).contains($0) }
      } ?? []
    let undersized = (cluster?.controlPlaneNodes ?? []).compactMap { node in
      servers.undersized[node.name].map {
        "\(node.name) has only \($0), but kubeadm requires \(ServerList.minCPUs) CPUs and \(ServerList.minMegabytes) MB."
      }
    }
    return uncovered + undersized
      + (removed.isEmpty
        ? [] : ["The plan removes \(Words.listed(removed)) from the control plane."])
      + (excluded.isEmpty ? [] : ["Skipped: \(Words.truncated(excluded, after: 12))."])
      + servers.guesses.map { "Assumed that \($0)." }
      + (servers.unreadKeys.isEmpty ? [] : [unread])
  }

  /// Without a list of machines, every name is evidently made up.
  private func newMachinesNote(_ planned: PlannedCluster) -> String? {
    let new = planned.machines.filter(\.isNew)
    guard !new.isEmpty, request.zones.contains(where: { !$0.machines.isEmpty }) else { return nil }
    let places = new.map {
      $0.name + (request.hasDomains ? " in \(DomainType(request.level).noun) \($0.zone)" : "")
    }
    return "The plan needs \(Words.counted(new.count, "new machine")): \(Words.listed(places))."
      + (planned.spares.isEmpty ? "" : " It does not use \(Words.few(planned.spares.map(\.name))).")
  }

  private var freshInstallNote: String? {
    guard request.changesRunningCluster,
      let installer = request.tools.first(where: { $0.kind == .controlPlane })
    else { return nil }
    return
      "The \(installer.rawValue) files create a new cluster, and may lack your installer settings, such as the pod network. "
      + "Do not apply them to the running cluster; follow the migration steps, which `-o text` prints."
  }

  private var leaseNote: String? {
    let flags = request.timings(of: .scheduler).dropFirst().map { "--\($0)=\($1)" }
    return request.isRetimed
      ? "To meet `controllerTakeover`, the plan sets \(Words.listed(flags))." : nil
  }

  private var rateNote: String? {
    request.assumesBalancerFailureRate
      ? "Assumed that load balancer machines have the failure rate of the nodes. To override it, set a rate for `machine`."
      : nil
  }

  private func latencyNote(_ placement: Placement) -> String? {
    let used = zip(request.zones, placement.zones).filter { $1.members > 0 }.map(\.0)
    guard used.count > 1,
      DomainType(request.level).has(.distant) || used.contains(where: \.isWitness)
    else { return nil }
    let timings = request.timings(of: .etcd).map { "--\($0)=\($1)" }.joined(separator: " ")
    let hasOwnTimings = request.tools.contains(.k3s) || request.tools.contains(.rke2)
    return "Latency is not modeled, and etcd spans \(Words.listed(used.map(\.name))). "
      + (hasOwnTimings ? "" : "The plan and --emit use \(timings) (milliseconds). ")
      + "Measure the longest round trip between members; "
      + "the heartbeat should be about as long, and the election timeout at least 10 times as long."
  }

  private func vipNote(_ placement: Placement) -> String? {
    var request = request
    // Load balancer machines will share a VIP, even if it has not been chosen yet.
    if placement.balancers > 1 {
      request.virtualAddress = request.virtualAddress ?? DocumentationNet.shared
    }
    guard request.virtualAddress != nil || !request.kept.hosted.isEmpty else { return nil }
    let planned =
      request.virtualAddress == self.request.virtualAddress ? cluster.map { Assessment($0) } : nil
    return (planned ?? PlanEvaluation(placement, request).assessment).reviewAssumptions.first.map {
      "Assumed that \($0.text)."
    }
  }

  private var endpointNote: String? {
    request.replacedEndpoint.map { old in
      "Endpoint \(old) is the address of one machine. "
        + (request.endpoint.map { "The plan uses \($0) instead." }
          ?? "Replace it with a VIP or DNS name, and pass that with --endpoint.")
    }
  }

  private var omissionNote: String? {
    guard let cluster = request.existing else { return nil }
    let omitted =
      cluster.overrides.dropFirst(self.cluster?.overrides.count ?? 0).map(\.title)
      + (cluster.stated.otherDatastore.map {
        ["datastore \($0.value.withoutCredentials.prefix { $0 != "?" })"]
      } ?? [])
    return omitted.isEmpty ? nil : "The plan does not include \(Words.listed(omitted))."
  }
}

internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import OutputSupport
internal import Reports
internal import SpecFormats
internal import Syntax

/// A remark on a plan.
package struct PlanNote {
  /// The type of remark, with its label.
  enum Kind: String, CaseIterable {
    case change = "Changes"
    case tradeOff = "Trade-off"
    case assumed = "Assumed"
    case notCovered = "Not covered"
    case skipped = "Skipped"
    case notRead = "Not read"
    case other = "Note"
  }

  let kind: Kind
  /// The words that follow the label.
  let text: String

  /// Returns `nil` if there is no text.
  init?(_ kind: Kind, _ text: String?) {
    guard let text else { return nil }
    self.kind = kind
    self.text = text
  }

  /// The remark for a format that has no labels.
  package var sentence: String {
    [.change, .other].contains(kind) ? "\(text.capitalizedFirst)." : "\(kind.rawValue): \(text)."
  }
}

extension Plan {
  /// Sentences on what the plan does not model or carry over, for every output format.
  package var notes: [String] { (timingNotes + limits).map(\.sentence) }

  /// The timings that the plan sets, and their price.
  private var timingNotes: [PlanNote] {
    guard isFeasible else { return [] }
    let timings = request.retiming
    let change = timings.summary.map { "the plan meets `controllerTakeover` \($0)" }
    return ([PlanNote(.other, change)] + timings.tradeOffs.map { PlanNote(.tradeOff, $0) })
      .compactMap(\.self)
  }

  var limits: [PlanNote] {
    guard let placement = best?.placement else { return serverListNotes }
    let notes = [
      PlanNote(.change, newMachinesNote(PlannedCluster(placement, request))),
      PlanNote(.assumed, rateNote),
      PlanNote(.other, latencyNote(placement)),
      PlanNote(.assumed, vipNote(placement)),
      PlanNote(.other, endpointNote), PlanNote(.other, omissionNote),
      PlanNote(.other, freshInstallNote),
    ]
    return serverListNotes + failoverNotes(placement) + notes.compactMap(\.self)
  }

  /// Returns the assumptions on which the limit on the takeover time rests.
  private func failoverNotes(_ placement: Placement) -> [PlanNote] {
    guard isFeasible, let cluster else { return [] }

    var assumptions = Assessment(cluster).failoverAssumptions
    if request.assumesCurrentKubespray(for: placement) { assumptions.append(.currentKubespray) }
    return assumptions.compactMap { PlanNote(.assumed, $0.text) }
  }

  /// The remarks on the requirements that haplan assumed, or could not check.
  package var requestNotes: [PlanNote] {
    let rates =
      "the required availability was not checked; pass a failure rate, such as --assume node=0.004"
    return [
      PlanNote(.assumed, assumedRequirements),
      PlanNote(.other, lacksFailureRates ? rates : nil),
    ].compactMap(\.self)
  }

  /// The remark for a plan that has no load balancer or VIP.
  package var clientAccessNote: PlanNote? {
    guard cluster?.balancers.isEmpty == true, request.servers == nil || request.endpoint == nil
    else { return nil }

    if let endpoint = request.endpoint {
      return PlanNote(.notCovered, "the load balancer behind \(endpoint)")
    }

    let count = BalancerBound(request).recommendedCount
    return PlanNote(.notCovered, "the load balancer; pass --vip IP or --load-balancers \(count)")
  }

  private var assumedRequirements: String? {
    guard !request.assumed.isEmpty else { return nil }
    let loss = ImprovementWording.loss(
      of: request.assumed.map { ImprovementWording.spoken($0.failures) })
    let keepsSize =
      request.isOfClusterConfig && request.required.isEmpty
      && !request.minimizesChanges
    return
      "the cluster must survive \(loss)\(keepsSize ? ", with no fewer machines than now" : ""); pass --survive to change that"
  }

  private var serverListNotes: [PlanNote] {
    guard let servers = request.servers else { return [] }
    var notes = servers.uncoveredLevels.map {
      PlanNote(.other, uncoveredLevelNote($0, running: servers.running))
    }

    for node in cluster?.controlPlaneNodes ?? [] {
      guard let size = servers.undersized[node.name] else { continue }
      let minimum = "\(ServerList.minCPUs) CPUs and \(ServerList.minMegabytes) MB"
      notes.append(
        PlanNote(.other, "server \(node.name) has only \(size), but kubeadm requires \(minimum)"))
    }

    let hosts = cluster?.etcd.members.map { cluster?.machine(ofMember: $0.name) ?? $0.name } ?? []
    let slow = hosts.filter(servers.withHardDisks.contains)
    if !slow.isEmpty {
      notes.append(
        PlanNote(
          .other, "etcd is on a hard disk on \(Words.listed(slow)); it needs an SSD's latency"))
    }

    let planned = cluster?.machineDomains.map(\.name) ?? servers.running
    let removed = servers.running.filter { !planned.contains($0) }
    if !removed.isEmpty {
      notes.append(
        PlanNote(.change, "the plan removes \(Words.listed(removed)) from the control plane"))
    }

    let excluded = servers.excluded.map { "\($0.name) (\($0.reason))" }
    if !excluded.isEmpty { notes.append(PlanNote(.skipped, Words.truncated(excluded, after: 12))) }
    notes += servers.guesses.map { PlanNote(.assumed, $0) }
    notes.append(PlanNote(.notRead, unreadKeysNote(servers.unreadKeys)))
    return notes.compactMap(\.self)
  }

  private func uncoveredLevelNote(_ level: String, running: [String]) -> String {
    let noun = DomainType(level).noun
    let machines = request.zones.flatMap(\.machines)
    let count = Set(machines.flatMap { $0.names(at: level) }).count
    let hasRoles = machines.contains { $0.role != nil && !running.contains($0.name) }
    let reason =
      if count < 3 {
        "That takes three \(Words.plural(noun)), and the list has only \(count)"
      } else if isProven {
        "No choice from the list\(hasRoles ? ", with its roles," : "") survives that"
      } else {
        "The search stopped before it found a choice that does"
      }

    let unplaced = machines.filter { $0.names(at: level).isEmpty }.map(\.name)
    return "the plan does not survive the loss of any 1 \(noun). \(reason)"
      + (unplaced.isEmpty
        ? "" : ". The \(noun) of \(Words.few(unplaced)) is unknown, and may be any")
  }

  private func unreadKeysNote(_ keys: [String]) -> String? {
    guard !keys.isEmpty else { return nil }

    // An unread column may be the reason to prefer another server.
    let hasChoice = best.map { !PlannedCluster($0.placement, request).spares.isEmpty } == true
    let hasAddresses = request.zones.flatMap(\.machines).contains { $0.address != nil }
    return Words.truncated(keys, after: 12)
      + (hasChoice ? ". To keep a server out of the plan, give it the role worker" : "")
      + (hasAddresses ? "" : ". To give the servers' addresses, add a column or key named IP")
  }

  /// Without a list of machines, every name is evidently made up.
  private func newMachinesNote(_ planned: PlannedCluster) -> String? {
    let new = planned.machines.filter(\.isNew)
    guard !new.isEmpty, request.zones.contains(where: { !$0.machines.isEmpty }) else { return nil }
    let places = new.map {
      $0.name + (request.hasDomains ? " in \(DomainType(request.level).noun) \($0.zone)" : "")
    }
    return "the plan needs \(Words.counted(new.count, "new machine")): \(Words.listed(places))"
      + (planned.spares.isEmpty ? "" : ". It does not use \(Words.few(planned.spares.map(\.name)))")
  }

  private var freshInstallNote: String? {
    guard request.changesRunningCluster, let installer = request.installer else { return nil }
    return
      "the \(installer.rawValue) files create a new cluster, and may lack your installer settings, such as the pod network. "
      + "Do not apply them to the running cluster; follow the migration steps, which `-o text` prints"
  }

  private var rateNote: String? {
    request.assumesBalancerFailureRate
      ? "load balancer machines have the failure rate of the nodes. To override it, set a rate for `machine`"
      : nil
  }

  private func latencyNote(_ placement: Placement) -> String? {
    let used = zip(request.zones, placement.zones).filter { $1.members > 0 }.map(\.0)
    guard used.count > 1,
      DomainType(request.level).has(.distant) || used.contains(where: \.isWitness)
    else { return nil }
    let timings = request.timings(of: .etcd).map { "--\($0)=\($1)" }.joined(separator: " ")
    let hasOwnTimings = request.tools.contains(.k3s) || request.tools.contains(.rke2)
    return "latency is not modeled, and etcd spans \(Words.listed(used.map(\.name))). "
      + (hasOwnTimings ? "" : "The plan and --emit use \(timings) (milliseconds). ")
      + "Measure the longest round trip between members; "
      + "the heartbeat should be about as long, and the election timeout at least 10 times as long"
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
    return (planned ?? PlanEvaluation(placement, request).assessment).reviewAssumptions.first?.text
  }

  private var endpointNote: String? {
    request.replacedEndpoint.map { old in
      "endpoint \(old) is the address of one machine. "
        + (request.endpoint.map { "The plan uses \($0) instead" }
          ?? "Replace it with a VIP or DNS name, and pass that with --endpoint")
    }
  }

  private var omissionNote: String? {
    guard let cluster = request.existing else { return nil }
    let omitted =
      cluster.overrides.dropFirst(self.cluster?.overrides.count ?? 0).map(\.title)
      + (cluster.stated.otherDatastore.map {
        ["datastore \($0.value.withoutCredentials.prefix { $0 != "?" })"]
      } ?? [])
    return omitted.isEmpty ? nil : "the plan does not include \(Words.listed(omitted))"
  }
}

package import ClusterModel
package import Syntax

/// The doubts that need no evaluation of failures. Only these can reach a finding.
extension Cluster {
  func findDoubts() -> [Doubt] {
    var doubts = placeholderDoubts + balancerDoubts + nodeCountDoubts
    doubts += missingFacts.compactMap { Doubt($0, in: self) }

    let counts = [assumedNodeCount, assumedMemberCount].compactMap(\.self)
    doubts += (counts + stated.guesses.map(\.value) + datastoreAssumptions).compactMap {
      Doubt($0, in: self)
    }
    doubts += possibleEtcdProxies.map {
      Doubt(
        .etcdProxy, reach: [.headline, .topology], "\($0.value) is not an etcd member",
        need: .edit("list the members' client URLs as the etcd endpoints"), at: $0.span)
    }
    return doubts + overrideDoubts + settingDoubts + stated.raisedDoubts + madeUpDoubts
  }

  /// The etcd endpoints that are not members, and that work only if a proxy listens there.
  package var possibleEtcdProxies: [Located<String>] {
    (apiServers + [commonAPIServer].compactMap(\.self)).compactMap(\.servers.endpoints.first)
      .filter { $0.doubt == .possibleProxy }.map(\.text).uniqued(by: \.span)
  }

  /// Whether `.haplan.yaml` gives or confirms the control-plane nodes. The defaults of a spec then apply.
  var areNodesConfirmed: Bool { stated.declaration?.coversNodes == true }

  /// Whether a spec or `.haplan.yaml` lists the load balancers.
  var listsBalancers: Bool {
    let isListedInSpec = formats.contains(.haplan) && stated.balancersStatedAt != nil
    return isListedInSpec || stated.declaration?.balancers != nil
  }

  var findingsAboutNodeCount: Doubt.Reach {
    let source = stated.countSource?.span ?? controlPlaneStatedAt ?? anchor
    return .findings(.nodeCount(statedIn: [source.file, anchor.file]))
  }

  private var nodeCountDoubts: [Doubt] {
    var doubts = stated.rivals.map { rival in
      Doubt(
        .rival(rival), reach: [.headline, .nodeCount(rival.nodeCount), findingsAboutNodeCount],
        "the control plane may be \(rival.text)", need: .choice(rival), at: rival.span)
    }

    if let source = stated.countSource, !source.caveats.isEmpty {
      // Modules default to one node so that they are cheap to try, but any other default is a design.
      let isDesign = source.caveats == [.defaultValue] && controlPlaneNodes.count > 1
      doubts.append(
        Doubt(
          .count(source), reach: isDesign ? [.topology] : [.topology, findingsAboutNodeCount],
          "the number of nodes comes from \(source.text)", need: .topic(.nodeCount),
          at: source.span))
    }
    if stated.isStarter {
      doubts.append(
        Doubt(
          .starter, reach: [.headline],
          "the unedited starter spec from `haplan init`, which describes no real cluster",
          need: .edit("edit the spec to match your control plane"), at: anchor))
    }
    if stated.isIllustrative {
      doubts.append(Doubt(aboutSampleAt: controlPlaneStatedAt ?? anchor, reach: .unmetPolicy))
    }
    return doubts
  }

  /// The doubts about the size of each etcd cluster of `--etcd-servers-overrides` that no file states.
  private var overrideDoubts: [Doubt] {
    overrides.filter { $0.basis == .seen }.map { etcd in
      // No member list can confirm a list of endpoints, because haplan takes it for the main cluster's.
      let findings: Doubt.Findings =
        etcd.isListedByEndpoints ? .override(name: etcd.name) : .foundMachines
      return Doubt(
        .assumption(.membersFound(etcd.members.count)), reach: [.findings(findings)],
        "\(etcd.title) may have more members", need: .topic(.members), at: etcd.statedAt)
    }
  }

  /// The doubts about deciding settings. The model already leaves every result that depends on one unknown.
  private var settingDoubts: [Doubt] {
    var doubts = stated.unreadSettings.map { unread in
      Doubt(
        .unknownSetting(unread.setting), reach: [.headline], [unread].missingFacts[0].message,
        need: .topic(.unreadSetting), at: unread.span)
    }

    let lists = invocations(of: .apiServer).compactMap { $0.flag(DecidingSetting.etcdServers.flag) }
    for (flag, set) in lists where flag.text == nil && flagSets[set].style != .derived {
      doubts.append(
        Doubt(
          .unknownSetting(.etcdServers), reach: [.headline], "--etcd-servers is unknown",
          need: .topic(.etcdEndpoints), at: flag.valueSpan))
    }
    return doubts
  }

  private var balancerDoubts: [Doubt] {
    func doubt(_ reach: [Doubt.Reach], _ reason: String, step: String, at span: Span) -> Doubt {
      Doubt(.clientPath, reach: reach, reason, need: .edit(step), at: span)
    }

    let nameBackends = "use the nodes' own names or addresses as the backends"
    var doubts = backendDoubts.map {
      doubt(
        [.headline, .clientAccess],
        "no file shows which API servers are behind \(Words.few($0.hosts))",
        step: nameBackends, at: $0.span)
    }
    for node in nodesBesideUnresolvedBackends where apiServers.count > 1 {
      doubts.append(
        doubt(
          [.findings(.singlePoint(at: node.span))], "the other backends may be API servers too",
          step: nameBackends, at: node.span))
    }

    guard let first = balancers.first else { return doubts }
    if hasDisprovedBalancers {
      doubts.append(
        doubt(
          [.findings(.loadBalancers)], "the API responds, although no load balancer routes to it",
          step: "pass the config that the load balancers run", at: first.span))
    }
    if mayHaveSecondBalancer {
      doubts.append(
        Doubt(
          .assumption(.balancersFound(1)), reach: [.findings(.foundMachines)],
          "there may be more load balancers", need: .topic(.clientAccess), at: first.span))
    }
    return doubts
  }

  /// A doubt for each machine name, VIP or endpoint that is still a placeholder.
  private var placeholderDoubts: [Doubt] {
    let machines =
      nodes.map { Located($0.name, $0.span) } + etcd.members.map { Located($0.name, $0.span) }
    return machines.compactMap { Doubt(ifPlaceholder: $0, reach: .topology) }
  }

  /// A doubt for each value that a fix made up, such as a new node or its zone, and that the user has yet to replace.
  private var madeUpDoubts: [Doubt] {
    stated.marks.compactMap { mark in mark.madeUpValue.map { Doubt(madeUp: [$0], at: mark.span) } }
  }
}

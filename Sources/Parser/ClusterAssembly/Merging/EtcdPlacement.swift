internal import ClusterModel
internal import Syntax

/// Decides where etcd runs. Readers state only what their files say, and this is the one place that assumes more.
extension [Document] {
  /// The documents, with stacked etcd assumed if one of them gives the nodes and none says where etcd runs.
  var withStackedEtcdAssumed: [Document] {
    guard !contains(where: \.locatesEtcd), let (index, reason) = reasonToAssumeStacked else {
      return self
    }

    var documents = self
    documents[index] = self[index].changed { part in
      part.topology = Located(.stacked, reason.span)
      part.memberList = .onEachNode
      if reason.value != .noEtcdRole, reason.value != .stackedEtcd { part.etcdAnchor = reason.span }
      // For a declared cluster, the summary states the assumption only beside a claim of survival.
      if reason.value == .stackedEtcd {
        part.stated.declaration?.assumesStackedEtcd = true
      } else {
        part.stated.guesses.insert(
          reason, at: reason.value == .etcdTopology(.stacked) ? 0 : part.stated.guesses.count)
      }
    }
    return documents
  }

  /// The documents, without the embedded etcd that an inventory assumes if another file names a database.
  var withoutDisprovedEmbeddedEtcd: [Document] {
    // A config that sets no datastore also counts as SQLite, so that disproves nothing.
    let namesDatabase = contains {
      $0.part.stated.otherDatastore != nil && !$0.part.stated.usesSQLite
    }
    guard namesDatabase else { return self }

    return map { document in
      guard document.part.stated.guesses.contains(where: { $0.value == .embeddedEtcd }) else {
        return document
      }
      return document.changed { $0.removeEmbeddedEtcd() }
    }
  }

  /// The document whose nodes are assumed to run etcd, and the assumption to state.
  private var reasonToAssumeStacked: (document: Int, assumption: Located<Assumption>)? {
    if let index = firstIndex(where: { $0.omittedEtcd != nil }),
      let reason = self[index].omittedEtcd
    {
      // Any other file about the control plane may know better than a spec or a table that is silent.
      let isDescription = reason.value == .etcdTopology(.stacked)
      let isAlone = allSatisfy { document in
        let listsOnlySources = !document.part.sources.isEmpty && !document.locatesEtcd
        return document.omittedEtcd != nil || document.isLoadBalancerOnly || listsOnlySources
      }
      let isDeclaredSpec = reason.value == .noEtcdKey && contains(where: \.declaresNodes)
      if isDescription || isAlone && !isDeclaredSpec { return (index, reason) }
    }
    return firstIndex(where: \.declaresNodes).map {
      ($0, Located(.stackedEtcd, self[$0].part.anchor))
    }
  }
}

extension Document {
  /// The assumption that applies because the document gives the nodes but says nothing about etcd, not even
  /// `etcd: unknown`.
  var omittedEtcd: Located<Assumption>? {
    guard !locatesEtcd, !hasEtcdNearby else { return nil }
    // A scanned page is too weak a source for its table.
    if let stated = part.stated.omittedEtcd {
      return root != nil && isPage && part.stated.serverTable != nil ? nil : stated
    }

    guard part.format == .haplan, part.stated.serverTable == nil, part.etcdAnchor == nil,
      !part.nodes.isEmpty
    else { return nil }
    return part.nodesStatedAt.map { Located(.noEtcdKey, $0) }
  }

  /// Whether `.haplan.yaml` gives or confirms the nodes of the document's cluster.
  fileprivate var declaresNodes: Bool { part.stated.declaration?.coversNodes == true }
}

extension ClusterBuilder {
  /// The reasons to believe that every control-plane node runs an etcd member.
  enum StackedEvidence {
    /// A file states it, or `withStackedEtcdAssumed` has.
    case stated
    /// The API servers' config implies it.
    case implied
    /// The cluster is a typical topology that stands in for an incomplete input.
    case typical
  }

  /// The evidence that each control-plane node runs a member; `nil` if there is none.
  var evidenceForMemberOnEachNode: StackedEvidence? {
    let isStated = documents.contains { $0.part.memberList == .onEachNode }
    if isStated || isImplicitlyStacked, !formsSeparateClusters {
      return isStated ? .stated : .implied
    }
    return assumesDefaults && isDatastoreUnknown ? .typical : nil
  }

  /// Returns whether to assume the worst for a running etcd whose members match no machine at all: that they
  /// run on the control-plane nodes. Only a typical topology does.
  func assumesUnmatchedMembersAreStacked(_ facts: [MemberFact], places: [Int?]) -> Bool {
    assumesDefaults && hasLiveOutput && places.allSatisfy { $0 == nil }
      && !facts.contains { $0.name.flatMap { machines[$0.value] } != nil }
  }

  /// Returns whether the nodes without files can be assumed to be stacked like those with files.
  func unseenNodesAreStacked(memberCount: Int) -> Bool {
    hasNodesWithoutFiles && appearsStacked && nodes.count(where: \.isControlPlane) == memberCount
  }

  /// Whether etcd is implicitly stacked: API servers list only loopback endpoints, and either no
  /// file names or places a member, or kubeadm manifests exist for only some of the nodes.
  var isImplicitlyStacked: Bool {
    if specStatesExternalEtcd { return false }

    let endpoints = writtenEtcdServers.flatMap(\.value)
    if endpoints.isEmpty { return isEtcdSeenOnSome }
    let isDescribed = documents.flatMap(\.part.members).contains {
      !$0.isAnonymous || !$0.domains.isEmpty
    }
    return (isEtcdSeenOnSome || !isDescribed)
      && endpoints.allSatisfy { EndpointURL.parse($0)?.isLoopback == true }
  }

  private var isEtcdSeenOnSome: Bool {
    guard nodesStatedAt != nil, documents.allSatisfy({ $0.part.memberList == .partial }) else {
      return false
    }
    let controlPlaneNames = Set(nodes.filter(\.isControlPlane).map(\.name))
    var named: Set<String> = []
    for part in documents.map(\.part) where !part.members.isEmpty {
      // This is the output of `crictl ps` on one machine.
      let isLook = part.format == .nodeDump && part.members.count == 1 && part.nodes.count == 1
      // In a live pod list, a missing etcd pod is really missing.
      guard part.explicitMachine == nil,
        isLook || part.flagSets.contains(where: \.usesKubeadmEtcdCA),
        part.format.has(.describesPods) || part.format == .commandLine
      else { return false }
      named.formUnion(part.members.map { $0.name?.value ?? $0.node?.value ?? "" })
    }
    return !named.isEmpty && named.isSubset(of: controlPlaneNames)
      && named.count < controlPlaneNames.count
  }

  /// Whether a file declares stacked etcd, or some machine runs both etcd and the control plane.
  var appearsStacked: Bool {
    if let told = documents.firstResult({ $0.determinesMemberPlacement ? $0.part.topology : nil }) {
      return told.value == .stacked
    }
    if isImplicitlyStacked { return true }
    lazy var controlPlaneNames = Set(nodes.filter(\.isControlPlane).map(\.name))
    return documents.contains { document in
      document.part.isWhole
        && document.part.members.contains {
          $0.node.map { controlPlaneNames.contains($0.value) } ?? false
        }
    } || DiscoveredMachine.all(in: documents).contains { $0.controlPlane != nil && $0.etcd != nil }
  }

  /// Whether an installer stacks etcd, so that every member implies a control-plane node. Manually
  /// managed members can run anywhere.
  var isStackedByInstaller: Bool {
    documents.contains { document in
      document.determinesMemberPlacement
        || document.part.flagSets.contains { set in
          set.component == .etcd && (document.part.format == .staticPod || set.usesKubeadmEtcdCA)
        }
    } && appearsStacked
  }

  /// Whether a spec or a description says that etcd is external. In an installer's config, that word may
  /// mean only that the installer does not manage etcd.
  var specStatesExternalEtcd: Bool {
    documents.contains { document in
      document.part.format == .haplan && document.part.topology?.value == .external
        && !document.part.stated.guesses.contains { $0.value == .etcdTopology(.external) }
    }
  }

  /// Whether a file declares external etcd.
  var isDeclaredExternal: Bool { documents.firstResult(\.part.topology)?.value == .external }
}

extension FlagSet {
  /// Whether etcd's certificates are in kubeadm's directory.
  var usesKubeadmEtcdCA: Bool {
    component == .etcd
      && flag("trusted-ca-file")?.text?.hasPrefix("/etc/kubernetes/pki/etcd/") == true
  }
}

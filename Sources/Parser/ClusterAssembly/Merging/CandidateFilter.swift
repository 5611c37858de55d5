internal import ClusterModel
internal import Syntax

/// Decides whether a candidate that no link has placed is a cluster, a fragment or neither.
enum CandidateFilter {
  private static let kubernetesWords: [StaticString] = [
    "kube", "k8s", "6443", "apiserver", "haproxy", "nginx", "envoy",
  ]

  /// Returns the rule that ignores a candidate that has nothing to do with a control plane.
  /// `otherFiles` are the scanned files that no format recognized.
  static func rule(
    ignoring documents: [Document], isOnlyCandidate: Bool, otherFiles: [SourceFile],
    file: (FileID) -> SourceFile?
  ) -> AssemblyRule? {
    if documents.allSatisfy({ $0.part.stated.kubeletServer != nil }) { return .kubelet }
    if documents.contains(where: \.isEtcdProxyOnly),
      documents.allSatisfy({ $0.isEtcdProxyOnly || $0.holdsOnlyVIPs })
    {
      return .unrelatedEtcd
    }
    if isUnrelatedVIP(documents, isOnlyCandidate, otherFiles, file) { return .unrelatedVIP }
    if areScanned(documents), UnrelatedEtcd.isOnUnrelatedPages(documents, file: file) {
      return .unrelatedEtcd
    }
    return (!isOnlyCandidate || areScanned(documents))
      && UnrelatedEtcd.isUsedOnly(by: otherFiles, documents)
      ? .unrelatedEtcd : nil
  }

  /// Returns the rule that makes scanned documents a fragment, or `nil` if they are a cluster.
  /// `hasCompleteCluster` says whether the scan found any cluster of known size.
  static func incompleteRule(
    for documents: [Document], _ cluster: Cluster, hasCompleteCluster: Bool
  ) -> AssemblyRule? {
    guard areScanned(documents) else { return nil }
    if documents.areLoadBalancers { return .loadBalancerOnly }
    guard !hasStatedSize(cluster) else { return nil }
    let configs = documents.filter { !$0.isLoadBalancerOnly }
    if configs.allSatisfy(isInRoleOrModule) { return .roleOrModule }
    guard cluster.nodes.count < 2, cluster.etcd.members.count < 2 else { return nil }
    if configs.allSatisfy({ $0.part.authority == .template }) { return .template }
    if configs.allSatisfy({ $0.part.authority == .documentation }) { return .documentation }
    // Many other products ship a sample config for their own etcd.
    if configs.allSatisfy({ $0.part.authority == .sample && $0.part.roles == ["etcd"] }) {
      return .unrelatedEtcd
    }
    return hasCompleteCluster && configs.allSatisfy(\.isScript) ? .script : nil
  }

  /// Whether a scan found the documents, and the user has not said that they are a cluster.
  static func areScanned(_ documents: [Document]) -> Bool {
    documents.allSatisfy { $0.root != nil && $0.link != .declared && $0.link != .merge }
  }

  /// Returns a document without its machines.
  static func withoutTopology(_ document: Document) -> Document {
    document.changed { part in
      (part.nodes, part.nodesStatedAt, part.members, part.memberList) = ([], nil, [], .partial)
      (part.balancers, part.stated.balancersStatedAt) = ([], nil)
    }
  }

  /// Whether a file or the user gives the number of control-plane nodes.
  static func hasStatedSize(_ cluster: Cluster) -> Bool {
    cluster.controlPlaneBasis == .stated || cluster.controlPlaneBasis == .assumed
  }

  private static func isInRoleOrModule(_ document: Document) -> Bool {
    let directory = document.relativeDirectory
    return PathClassifier.isInRole(directory) || PathClassifier.isInModule(directory)
  }

  /// keepalived holds addresses for many services, so most of its configs must mention Kubernetes
  /// or a proxy. A proxy does not count if its own config was found and serves something else.
  private static func isUnrelatedVIP(
    _ documents: [Document], _ isOnlyCandidate: Bool, _ otherFiles: [SourceFile],
    _ file: (FileID) -> SourceFile?
  ) -> Bool {
    guard documents.areLoadBalancers,
      documents.allSatisfy({
        $0.root != nil && $0.part.balancers.allSatisfy { $0.kind == .keepalived }
      })
    else { return false }
    let words = kubernetesWords.filter { word in
      let stem = "\(word)"
      return !otherFiles.contains { PathName.stem($0.name) == stem }
    }
    if isOnlyCandidate, !documents.allSatisfy(\.isPage), words.count == kubernetesWords.count {
      return false
    }
    let related = documents.count { document in
      (file(document.file)?.withoutComments).map { text in
        words.contains { ByteSearch.contains($0, in: text.bytes) }
      }
        ?? true
    }
    return related * 2 < documents.count
  }
}

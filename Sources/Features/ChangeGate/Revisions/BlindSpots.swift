internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import Reports
internal import Syntax

extension Cluster {
  /// Whether a file that haplan reads gives the control-plane nodes, so that `diff` would see a cut. A count
  /// in `.haplan.yaml` or on the command line stays the same whatever happens to the cluster.
  var isGuarded: Bool {
    // The nodes of a managed control plane are its provider's concern.
    if stated.managedProvider != nil { return true }

    switch controlPlaneBasis {
    case .stated, .seen: return true
    // The nodes that only make up a stated count have no names.
    case .assumed:
      return stated.provisionedNodes != nil || !controlPlaneNodes.contains(where: \.isUnnamed)
    case .unknown: return false
    }
  }
}

extension RevisionDiff.Side {
  /// Returns what `diff` cannot see of a cluster that is not guarded, and the way to guard it.
  func blindSpot(of cluster: Cluster, besides uncompared: UncomparedFiles) -> DiffReport.BlindSpot {
    let unevaluated = unevaluatedPaths(of: cluster)
    let ownPaths = Set(unevaluated.map { displayPath(relativePath($0)) })
    let isOnlyCluster = reading.describedClusters.count == 1

    return DiffReport.BlindSpot(
      uncompared: uncompared.paths.filter { isOnlyCluster || ownPaths.contains($0) },
      step: step(toGuard: cluster, unevaluated: unevaluated))
  }

  private func step(toGuard cluster: Cluster, unevaluated: [String]) -> NextStep {
    if cluster.hasMissingFact(on: .overlay) { return .compareOutput(of: "kustomize build") }
    if cluster.formats.contains(.terraform) || unevaluated.contains(where: { $0.hasSuffix(".tf") })
    {
      return .compareOutput(of: "terraform show -json")
    }
    if case .spec(let path) = cluster.stated.site?.home {
      let hasHeader = !cluster.stated.isDescription && !cluster.stated.lacksHeader
      return .editSpec([.nodeCount(1)], path: displayPath(relativePath(path)), hasHeader: hasHeader)
    }

    // Without `sources`, a spec beside the config would be a second cluster. So would a file that the config overrides.
    let ownPaths = reading.inputs.filter {
      !$0.documents.isEmpty && cluster.files.contains($0.file.id)
    }.map(\.file.path)
    let overridden = reading.exclusions.filter {
      $0.disposition.rule == .inactive && $0.disposition.supersededBy.map(ownPaths.contains) == true
    }
    let paths = (ownPaths + overridden.map(\.path)).uniqued

    // The kubelet and Ansible read every file in their directories, and would take the spec for one of theirs.
    let common = PathName.common(paths.map { PathName.directory(of: $0) ?? "." })
    let isReadWhole =
      common.hasSuffix("kubernetes/manifests") || PathName.base(common) == "inventory"
    let directory = isReadWhole && common != root ? PathName.directory(of: common) ?? "." : common
    let prefix = paths.allSatisfy { $0.hasPrefix(directory + "/") } ? directory + "/" : ""
    let isTaken = reading.files.contains { $0.path == prefix + "cluster.yaml" }
    let spec = prefix + (isTaken ? "haplan-cluster.yaml" : "cluster.yaml")
    return .countNodes(
      spec: displayPath(relativePath(spec)),
      sources: paths.map { String($0.dropFirst(prefix.count)) })
  }
}

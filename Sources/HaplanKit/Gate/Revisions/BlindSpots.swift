internal import ClusterModel
internal import Reporting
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
      remedy: remedy(toGuard: cluster, unevaluated: unevaluated))
  }

  private func remedy(toGuard cluster: Cluster, unevaluated: [String])
    -> DiffReport.BlindSpot.Remedy
  {
    if cluster.hasMissingFact(on: .overlay) { return .compareKustomizeOutput }
    if cluster.formats.contains(.terraform) || unevaluated.contains(where: { $0.hasSuffix(".tf") })
    {
      return .compareTerraformOutput
    }
    if case .spec(let path) = cluster.stated.site?.home {
      return .countInSpec(path: displayPath(relativePath(path)))
    }
    return .commitNodeList
  }
}

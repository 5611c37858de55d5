internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension Reading {
  /// Returns a test for whether a file belongs to a cluster that is down, or has a component that will not
  /// start. That hides other findings, so the run cannot show that their suppressions are obsolete.
  func stoppedClusterTest() -> (FileID) -> Bool {
    let filesOfCluster = filesWithCompanions()
    var clustersByFile: [FileID: [Cluster]] = [:]
    for cluster in models {
      for file in filesOfCluster(cluster) { clustersByFile[file, default: []].append(cluster) }
    }

    var results: [FileID: Bool] = [:]
    return { file in
      if let known = results[file] { return known }

      let isStopped = clustersByFile[file, default: []].contains { cluster in
        cluster.hasStartupFailure || Assessment(cluster).status(of: .controlPlane) == .down
      }
      results[file] = isStopped
      return isStopped
    }
  }
}

internal import ClusterModel
internal import SystemCalls

extension Reading {
  /// Checks each cluster's certificates against the clock or `--as-of`. The model itself has no clock.
  mutating func checkMaintenance(_ options: Options) {
    let time = options.asOf ?? System.secondsSince1970
    func checked(_ cluster: Cluster) -> Cluster {
      cluster.checkingMaintenance(at: time, isRequested: options.asOf != nil)
    }
    describedClusters = describedClusters.map(checked)
    fragments = fragments.map(checked)
  }
}

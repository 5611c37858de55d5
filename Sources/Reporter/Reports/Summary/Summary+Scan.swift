internal import ClusterModel
internal import FaultTolerance

extension Summary {
  /// Keeps only the lines that the owner of a scanned cluster must know: the topology, the doubts and one step.
  mutating func shorten(forScanned cluster: Cluster) {
    lab = nil
    assumed.removeAll(where: \.isInstallerDefault)
    unknown.removeAll { if case .flags = $0 { true } else { false } }
    next = Array(next.prefix(1))

    guard source != nil, let count = cluster.stated.countSource,
      let outline = cluster.foundOutline(naming: count)
    else { return }
    (source, found) = (nil, outline)
    // The outline names the default, and only a requirement needs more.
    if standing == .sound, count.caveats == [.defaultValue] {
      next.removeAll { $0.settings == [.foundNodes] }
    }
  }
}

extension Assumption {
  /// Whether an installer documents this behavior.
  fileprivate var isInstallerDefault: Bool {
    [
      .localDatastore, .currentKubespray, .kubesprayNotUpgraded, .upstreamTimings,
      .kubePrismStaysLocal,
    ].contains(self)
  }
}

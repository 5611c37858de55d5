internal import ClusterAssembly
internal import ClusterModel
internal import Syntax

/// Decides which models must meet the requirements of `--survive` and `.haplan.yaml`.
struct PolicyScope {
  /// The files that only illustrate a cluster.
  private var examples: Set<FileID> = []
  private var dispositions: [FileID: Disposition] = [:]
  private var clusters: [Cluster] = []

  /// Creates a scope that covers every model.
  init() {}

  init(_ models: ClusterModels, _ outcomes: FileOutcomes) {
    examples = outcomes.examples
    dispositions = outcomes.dispositions
    clusters = models.clusters
  }

  /// Returns whether only notes or examples list a model's nodes. A spec or a declaration is not a guess.
  func isIllustrative(_ model: Cluster) -> Bool {
    let isSpec = model.formats.contains(.haplan) && model.stated.serverTable == nil
    guard !isSpec, model.stated.declaration == nil else { return false }
    return examples.contains((model.controlPlaneStatedAt ?? model.anchor).file)
  }

  /// Returns whether the requirements apply to a cluster. Beside a real one, an illustration is exempt.
  func covers(cluster: Cluster) -> Bool {
    !isIllustrative(cluster) || clusters.allSatisfy(isIllustrative)
  }

  /// Returns whether the requirements apply to an incomplete cluster, which may still be a real one.
  func covers(incomplete cluster: Cluster) -> Bool {
    if clusters.isEmpty { return true }
    let isThrowaway = dispositions[cluster.anchor.file]?.rule == .throwaway
    return !isThrowaway && !examples.isSuperset(of: cluster.files)
  }
}

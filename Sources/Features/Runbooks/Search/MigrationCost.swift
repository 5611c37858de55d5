/// The risk of a migration order, which breaks ties between orders with the same minimum margin and
/// length. Each field is a sum over the states, and earlier fields take precedence.
struct MigrationCost: Comparable {
  /// The number of `--etcd-servers` entries that are not live voting members.
  var danglingEndpoints = 0
  /// The weighted count of states by etcd margin. A lower margin weighs more.
  var margins = 0
  /// The weighted count of states by API server margin.
  var servers = 0
  /// The weighted count of states by failure-domain margin.
  var domains = 0
  /// The number of learners awaiting promotion.
  var learners = 0

  /// The ratio between the weights of adjacent margins. It exceeds the number of states in a
  /// migration, so one state outweighs any number with a higher margin.
  private static let weight = 128
  /// The margin from which all states weigh the same.
  private static let maxWeightedMargin = 4

  static func < (left: MigrationCost, right: MigrationCost) -> Bool {
    (left.danglingEndpoints, left.margins, left.servers, left.domains, left.learners)
      < (right.danglingEndpoints, right.margins, right.servers, right.domains, right.learners)
  }

  static func + (left: MigrationCost, right: MigrationCost) -> MigrationCost {
    MigrationCost(
      danglingEndpoints: left.danglingEndpoints + right.danglingEndpoints,
      margins: left.margins + right.margins,
      servers: left.servers + right.servers, domains: left.domains + right.domains,
      learners: left.learners + right.learners)
  }

  /// Returns the weight of a state with the given margin.
  static func weight(of margin: Int) -> Int {
    (0..<(maxWeightedMargin - min(maxWeightedMargin, max(0, margin)))).reduce(1) { product, _ in
      product * weight
    }
  }
}

internal import ClusterModel

/// Computes the unavailability of API writes for a request's placements. Zones fail independently,
/// so the cluster's distribution is the convolution of each zone's `Outcomes`. Only failing
/// outcomes are summed, which preserves the precision of a tiny unavailability.
struct UnavailabilityTable {
  private struct Key: Hashable {
    let group: Int
    let load: ZoneLoad
  }

  /// The joint distribution of the number of etcd members up, whether any API server is up and
  /// whether any load balancer is up.
  struct Outcomes {
    let voters: Int
    /// `[voters × 4 + (server ? 2 : 0) + (balancer ? 1 : 0)]`.
    var values: [Double]

    static let nothing = Outcomes(voters: 0, values: [1, 0, 0, 0])
  }

  private let node: Double
  private let member: Double
  private let server: Double
  private let balancer: Double
  private let balancerMachine: Double
  /// The unavailability of each zone.
  private let zone: [Double]
  private let groups: [Int]
  private let usesLocalEndpoints: Bool
  private var cache: [Key: Outcomes] = [:]
  /// The number of values cached in `cache`.
  private var cachedValueCount = 0
  /// The cache limit (32 MB), beyond which the cache is cleared.
  private static let maxCachedValues = 1 << 22
  /// The number of multiplications since the last `takeMultiplicationCount()`.
  private var multiplicationCount = 0

  init(_ request: PlanRequest, groups: [Int]) {
    func failing(_ failureClass: FailureClass) -> Double? {
      request.failureRates?.classes[failureClass.name]?.unavailability
    }
    node = failing(.node) ?? failing(.machine) ?? 0
    member = failing(.etcdMember) ?? 0
    server = failing(.apiServer) ?? 0
    balancer = failing(.loadBalancer) ?? 0
    balancerMachine = failing(.machine) ?? 0
    zone = request.zones.map {
      request.failureRates?.failing(of: request.level, $0.name)?.unavailability ?? 0
    }
    usesLocalEndpoints = request.endpoints == .local
    self.groups = groups
  }

  /// Returns and resets the number of multiplications performed.
  mutating func takeMultiplicationCount() -> Int {
    defer { multiplicationCount = 0 }
    return multiplicationCount
  }

  /// Returns the probability that writes fail. Without load balancers, clients reach every API
  /// server.
  mutating func unavailability(_ zones: [ZoneLoad]) -> Double {
    var whole = Outcomes.nothing
    for index in zones.indices where zones[index].nodes + zones[index].balancers > 0 {
      whole = convolve(whole, outcomes(index, zones[index]))
    }
    let quorum = EtcdCluster.quorum(of: whole.voters)
    let hasBalancers = zones.contains { $0.balancers > 0 }
    var down = 0.0
    for voters in 0...whole.voters {
      for flags in 0..<4 {
        let works = voters >= quorum && flags & 2 != 0 && (!hasBalancers || flags & 1 != 0)
        if !works { down += whole.values[voters * 4 + flags] }
      }
    }
    return down
  }

  /// Returns the probability of losing quorum, a lower bound that no additional API server or load
  /// balancer can improve.
  mutating func lostQuorum(_ zones: [ZoneLoad]) -> Double {
    var whole = Outcomes.nothing
    for index in zones.indices { whole = convolve(whole, outcomes(index, zones[index])) }
    let quorum = EtcdCluster.quorum(of: whole.voters)
    return (0..<quorum).reduce(0) { sum, voters in
      (0..<4).reduce(sum) { $0 + whole.values[voters * 4 + $1] }
    }
  }

  private mutating func outcomes(_ index: Int, _ load: ZoneLoad) -> Outcomes {
    let key = Key(group: groups[index], load: load)
    if let cached = cache[key] { return cached }
    var result = Outcomes.nothing
    for _ in 0..<load.stacked { result = convolve(result, stackedNode) }
    for _ in 0..<load.dedicatedMembers { result = convolve(result, dedicatedMember) }
    for _ in 0..<load.nodesWithoutEtcd { result = convolve(result, nodeWithoutEtcd) }
    for _ in 0..<load.balancers { result = convolve(result, oneBalancer) }
    let fallen = zone[index]
    for place in result.values.indices { result.values[place] *= 1 - fallen }
    result.values[0] += fallen
    cachedValueCount += result.values.count
    if cachedValueCount > Self.maxCachedValues {
      cache = [:]
      cachedValueCount = result.values.count
    }
    cache[key] = result
    return result
  }

  private var stackedNode: Outcomes {
    let up = 1 - node
    let both = up * (1 - member) * (1 - server)
    let memberOnly = up * (1 - member) * server
    let serverOnly = up * member * (1 - server)
    let neither = node + up * member * server
    return Outcomes(
      voters: 1,
      values: [
        neither + (usesLocalEndpoints ? serverOnly : 0), 0, usesLocalEndpoints ? 0 : serverOnly, 0,
        memberOnly, 0, both,
        0,
      ])
  }

  private var dedicatedMember: Outcomes {
    let down = node + (1 - node) * member
    return Outcomes(voters: 1, values: [down, 0, 0, 0, (1 - node) * (1 - member), 0, 0, 0])
  }

  private var nodeWithoutEtcd: Outcomes {
    let down = node + (1 - node) * server
    return Outcomes(voters: 0, values: [down, 0, (1 - node) * (1 - server), 0])
  }

  private var oneBalancer: Outcomes {
    let down = balancerMachine + (1 - balancerMachine) * balancer
    return Outcomes(
      voters: 0, values: [down, (1 - balancerMachine) * (1 - balancer), 0, 0])
  }

  private mutating func convolve(_ left: Outcomes, _ right: Outcomes) -> Outcomes {
    multiplicationCount += left.values.count * right.values.count
    if left.voters == 0, left.values[0] == 1 { return right }
    let voters = left.voters + right.voters
    var values = [Double](repeating: 0, count: (voters + 1) * 4)
    for one in left.values.indices where left.values[one] != 0 {
      for two in right.values.indices where right.values[two] != 0 {
        // Add the member counts, and combine the two flags with "or".
        let place = (one >> 2 + two >> 2) << 2 | (one | two) & 3
        values[place] += left.values[one] * right.values[two]
      }
    }
    return Outcomes(voters: voters, values: values)
  }
}

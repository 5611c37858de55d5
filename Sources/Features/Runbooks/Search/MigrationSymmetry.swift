/// Finds interchangeable etcd members and API servers, so that the search visits only one of the
/// states that differ by swapping them.
struct MigrationSymmetry {
  /// A member, an API server or a pair of them that is swapped as a unit.
  private struct Bundle {
    let member: Int?
    let server: Int?
  }

  private var equivalenceClasses: [[Bundle]] = []
  private let problem: MigrationProblem

  init(_ problem: MigrationProblem) {
    self.problem = problem
    var freeMembers = Set(problem.members.indices)
    var freeServers = Set(problem.servers.indices)
    for first in problem.members.indices where freeMembers.contains(first) {
      var bundles = [Bundle(member: first, server: nil)]
      for other in problem.members.indices.dropFirst(first + 1) where freeMembers.contains(other) {
        guard let (own, others) = serversToSwap(first, other, freeServers, bundles) else {
          continue
        }
        if let own, bundles.count == 1 { bundles = [Bundle(member: first, server: own)] }
        bundles.append(Bundle(member: other, server: others))
      }
      guard bundles.count > 1 else { continue }
      freeMembers.subtract(bundles.compactMap(\.member))
      freeServers.subtract(bundles.compactMap(\.server))
      equivalenceClasses.append(bundles)
    }
    for first in problem.servers.indices where freeServers.contains(first) {
      let alike = problem.servers.indices.dropFirst(first + 1).filter {
        freeServers.contains($0) && isSymmetric(swapping: nil, and: (first, $0))
      }
      guard !alike.isEmpty else { continue }
      freeServers.subtract([first] + alike)
      equivalenceClasses.append(([first] + alike).map { Bundle(member: nil, server: $0) })
    }
  }

  /// Returns the API servers, if any, that must be swapped along with two members, or `nil` if the
  /// members are not interchangeable.
  private func serversToSwap(
    _ first: Int, _ other: Int, _ servers: Set<Int>, _ bundles: [Bundle]
  ) -> (own: Int?, others: Int?)? {
    if bundles.count == 1 || bundles[0].server == nil,
      isSymmetric(swapping: (first, other), and: nil)
    {
      return (nil, nil)
    }
    let known = bundles.count > 1 ? bundles[0].server.map { [$0] } ?? [] : servers.sorted()
    let taken = Set(bundles.compactMap(\.server))
    for own in known {
      for others in servers.sorted() where others != own && !taken.contains(others) {
        if isSymmetric(swapping: (first, other), and: (own, others)) { return (own, others) }
      }
    }
    return nil
  }

  private func isSymmetric(swapping members: (Int, Int)?, and servers: (Int, Int)?) -> Bool {
    func image(_ index: Int, _ pair: (Int, Int)?) -> Int {
      guard let (first, second) = pair else { return index }
      if index == first { return second }
      if index == second { return first }
      return index
    }
    if let members {
      let (one, two) = (problem.members[members.0], problem.members[members.1])
      guard one.before == two.before, one.after == two.after, one.isAlive == two.isAlive,
        one.places == two.places
      else { return false }
    }
    for (index, server) in problem.servers.enumerated() {
      let other = problem.servers[image(index, servers)]
      let before = server.before.map { Set($0.map { image($0, members) }) }
      let after = server.after.map { Set($0.map { image($0, members) }) }
      let companion = server.companion.map { image($0, members) }
      guard other.before == before, other.after == after, other.companion == companion else {
        return false
      }
    }
    return true
  }

  /// Returns the representative of a state's equivalence class.
  func canonical(_ state: MigrationState) -> MigrationState {
    var state = state
    for bundles in equivalenceClasses {
      let stateBits = bundles.map { Self.stateBits(of: $0, state) }.sorted(by: >)
      for (bundle, mark) in zip(bundles, stateBits) { Self.set(mark, of: bundle, &state) }
    }
    return state
  }

  private static func stateBits(of bundle: Bundle, _ state: MigrationState) -> UInt32 {
    var stateBits: UInt32 = 0
    if let member = bundle.member {
      if state.voters.hasBit(member) { stateBits |= 1 }
      if state.learners.hasBit(member) { stateBits |= 2 }
      if state.removed.hasBit(member) { stateBits |= 4 }
    }
    if let server = bundle.server {
      if state.servers.hasBit(server) { stateBits |= 8 }
      if state.reconfiguredServers.hasBit(server) { stateBits |= 16 }
    }
    return stateBits
  }

  private static func set(_ stateBits: UInt32, of bundle: Bundle, _ state: inout MigrationState) {
    func put(_ isSet: Bool, _ index: Int, _ path: WritableKeyPath<MigrationState, UInt32>) {
      if isSet { state[keyPath: path] |= .bit(index) } else { state[keyPath: path] &= ~.bit(index) }
    }
    if let member = bundle.member {
      put(stateBits & 1 != 0, member, \.voters)
      put(stateBits & 2 != 0, member, \.learners)
      put(stateBits & 4 != 0, member, \.removed)
    }
    if let server = bundle.server {
      put(stateBits & 8 != 0, server, \.servers)
      put(stateBits & 16 != 0, server, \.reconfiguredServers)
    }
  }
}

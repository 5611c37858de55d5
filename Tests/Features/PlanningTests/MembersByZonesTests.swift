import ClusterModel
import Syntax
import TestSupport
import Testing

@testable import Planning

/// Compares the planner with a brute-force enumeration of zone and member failures.
@Suite("Member placement across zones matches brute force")
struct MembersByZonesTests {
  /// Returns whether the given members per zone keep quorum after any such zone and member
  /// failures.
  private static func survives(_ spread: [Int], zones: Int, members: Int) -> Bool {
    let total = spread.reduce(0, +)
    var owners: [Int] = []
    for (zone, count) in spread.enumerated() { owners += Array(repeating: zone, count: count) }
    return subsets(spread.indices.map(\.self), zones).allSatisfy { fallen in
      let left = owners.filter { !fallen.contains($0) }
      return subsets(Array(left.indices), members).allSatisfy { lost in
        2 * (left.count - lost.count) > total
      }
    }
  }

  private static func subsets(_ items: [Int], _ size: Int) -> [Set<Int>] {
    guard size > 0, let first = items.first else { return [[]] }
    if size >= items.count { return [Set(items)] }
    let rest = Array(items.dropFirst())
    return subsets(rest, size - 1).map { $0.union([first]) } + subsets(rest, size)
  }

  /// Returns every distribution over the zones, with fuller zones first.
  private static func spreads(_ members: Int, _ zones: Int, most: Int = .max) -> [[Int]] {
    guard zones > 1 else { return members <= most ? [[members]] : [] }
    return (0...min(members, most)).reversed().flatMap { first in
      spreads(members - first, zones - 1, most: first).map { [first] + $0 }
    }
  }

  private static func request(_ zones: Int, _ fallen: Int, _ nodes: Int) -> PlanRequest {
    var entry: [(String, Int)] = []
    if fallen > 0 { entry.append(("zone", fallen)) }
    if nodes > 0 { entry.append(("node", nodes)) }
    var request = Sample.request(zones: zones, survive: entry.isEmpty ? [] : [entry])
    request.layout = .stacked
    request.maxNodes = 40
    return request
  }

  static func search(_ members: Int, _ request: PlanRequest) -> PlacementSearch {
    var request = request
    request.minMembers = members
    request.maxMembers = members
    return PlacementSearch(request, budget: SearchBudget(Plan.defaultStepLimit))
  }

  @Test(
    "the tolerance of each member and zone count is exact", arguments: (1...7).sampled(every: 4))
  func exactly(zones: Int) {
    for members in stride(from: 1, through: 9, by: 2) {
      for fallen in 0...2 {
        for nodes in 0...3 {
          let expected = Self.spreads(members, zones).contains {
            Self.survives($0, zones: fallen, members: nodes)
          }
          let search = Self.search(members, Self.request(zones, fallen, nodes))
          #expect(
            search.isComplete && (search.best != nil) == expected,
            "\(members) members, \(zones) zones: \(fallen) zones and \(nodes) nodes")
        }
      }
    }
  }

  @Test("the fewest members that survive zones and nodes", arguments: (1...7).sampled(every: 4))
  func fewest(zones: Int) {
    for fallen in 1...2 {
      for nodes in 0...1 {
        let expected = stride(from: 1, through: 9, by: 2).first { members in
          Self.spreads(members, zones).contains {
            Self.survives($0, zones: fallen, members: nodes)
          }
        }
        let plan = Plan(Self.request(zones, fallen, nodes))
        #expect(plan.isProven && plan.best?.placement.members == expected)
      }
    }
  }

  /// Rows are 1 to 9 members and columns are 1 to 5 zones. Each cell has the zones that the best
  /// spread can lose, and the additional members it can lose after one zone. The values are from
  /// the published table, or computed by hand for up to two zones.
  static let tolerated: [[(zones: Int, further: Int)]] = [
    [(0, 0), (0, 0), (0, 0), (0, 0), (0, 0)], [(0, 0), (0, 0), (1, 0), (1, 0), (1, 0)],
    [(0, 0), (0, 0), (1, 0), (1, 0), (2, 1)], [(0, 0), (0, 0), (1, 0), (1, 1), (1, 1)],
    [(0, 0), (0, 0), (1, 1), (1, 1), (2, 2)],
  ]

  @Test("the results match the published table")
  func publishedTable() {
    for (row, columns) in Self.tolerated.enumerated() {
      for (column, cell) in columns.enumerated() {
        func isPossible(_ fallen: Int, _ nodes: Int) -> Bool {
          Self.search(2 * row + 1, Self.request(column + 1, fallen, nodes)).best != nil
        }
        let place = "\(2 * row + 1) members, \(column + 1) zones"
        #expect(isPossible(cell.zones, 0), "\(place)")
        #expect(!isPossible(cell.zones + 1, 0), "\(place)")
        guard cell.zones > 0 else { continue }
        #expect(isPossible(1, cell.further), "\(place)")
        #expect(!isPossible(1, cell.further + 1), "\(place)")
      }
    }
  }
}

/// Failure conditions as formulas over basic events ("this element has failed").
///
/// Formulas are coherent: they have no negation, so an additional failure never repairs anything.
/// They share one arena in which each node follows its children, so every traversal is a loop over
/// indices.
package struct FailureModel: Sendable {
  enum Node: Equatable, Sendable {
    case never
    case always
    case event(Int)
    /// A k-of-n gate: "or" for k = 1 and "and" for k = n.
    case atLeast(Int, [Formula])
  }

  private(set) var nodes: [Node] = [.never, .always]
  /// Indices of nodes by a hash of their parts.
  private var nodesByHash: [Int: [Int]] = [:]

  /// Creates a model that contains only the two constants.
  package init() {}

  /// Returns the formula for the failure of an element. The caller chooses IDs, which may be
  /// sparse.
  package mutating func event(_ id: Int) -> Formula { formula(.event(id)) }

  /// Returns a formula that holds if any part does, or `.never` if there are no parts.
  package mutating func any(of parts: [Formula]) -> Formula {
    if parts.contains(.always) { return .always }
    let parts = distinct(parts, without: .never)
    if parts.isEmpty { return .never }
    return parts.count == 1 ? parts[0] : formula(.atLeast(1, parts))
  }

  /// Returns a formula that holds if every part does, or `.always` if there are no parts.
  package mutating func all(of parts: [Formula]) -> Formula {
    if parts.contains(.never) { return .never }
    let parts = distinct(parts, without: .always)
    if parts.isEmpty { return .always }
    return parts.count == 1 ? parts[0] : formula(.atLeast(parts.count, parts))
  }

  /// Returns a formula that holds if at least `k` parts do. A repeated part counts each time.
  package mutating func atLeast(_ k: Int, of parts: [Formula]) -> Formula {
    let need = k - parts.count { $0 == .always }
    let parts = parts.filter { $0 != .always && $0 != .never }.sorted()
    if need <= 0 { return .always }
    if need > parts.count { return .never }
    if need == 1 { return any(of: parts) }
    return need == parts.count ? all(of: parts) : formula(.atLeast(need, parts))
  }

  /// Returns the distinct events that `root` depends on.
  package func events(under root: Formula) -> [Int] {
    indices(under: root).compactMap { index in
      if case .event(let id) = nodes[index] { id } else { nil }
    }
  }

  /// Returns the indices of the nodes reachable from `root`, children first. The traversal skips
  /// any node with a non-negative entry in `nodesByHash`.
  func indices(under root: Formula, besides nodesByHash: [Int32] = []) -> [Int] {
    var isUsed = Array(repeating: false, count: root.index + 1)
    isUsed[root.index] = true
    for index in isUsed.indices.reversed() where isUsed[index] {
      if index < nodesByHash.count, nodesByHash[index] >= 0 {
        isUsed[index] = false
        continue
      }
      switch nodes[index] {
      case .never, .always, .event: break
      case .atLeast(_, let parts): for part in parts { isUsed[part.index] = true }
      }
    }
    return isUsed.indices.filter { isUsed[$0] }
  }

  private mutating func formula(_ node: Node) -> Formula {
    let key = hash(node)
    if let same = nodesByHash[key]?.first(where: { nodes[$0] == node }) {
      return Formula(index: same)
    }
    let formula = Formula(index: nodes.count)
    nodes.append(node)
    nodesByHash[key, default: []].append(formula.index)
    return formula
  }

  /// Returns the parts sorted, without duplicates or `constant`.
  private func distinct(_ parts: [Formula], without constant: Formula) -> [Formula] {
    var result: [Formula] = []
    for part in parts.sorted() where part != constant && part != result.last {
      result.append(part)
    }
    return result
  }

  private func hash(_ node: Node) -> Int {
    var hash = 0
    func mix(_ value: Int) { hash = (hash &+ value) &* 0x2545_F491_4F6C_DD1D }
    switch node {
    case .never, .always: break
    case .event(let id):
      mix(1)
      mix(id)
    case .atLeast(let count, let parts):
      mix(2)
      mix(count)
      for part in parts { mix(part.index) }
    }
    return hash
  }
}

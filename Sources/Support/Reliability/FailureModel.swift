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

    /// The ID of a basic event.
    var event: Int? { if case .event(let id) = self { id } else { nil } }
  }

  private(set) var nodes: [Node] = [.never, .always]
  /// The index of each node, by the two halves of its hash and the number of earlier collisions.
  private var nodesByHash = TripleTable()
  /// A hash of all nodes in order.
  private var modelHash = 0

  /// Creates a model that contains only the two constants.
  package init() { nodes.reserveCapacity(64) }

  /// The number of distinct formulas, including the constants.
  package var count: Int { nodes.count }

  /// Returns whether the model has a formula with this handle.
  package func contains(_ formula: Formula) -> Bool { formula.index < nodes.count }

  /// Returns the formula for the failure of an element. The caller chooses IDs, which may be
  /// sparse.
  package mutating func event(_ id: Int) -> Formula { formula(.event(id)) }

  /// Returns a formula that holds if any part does, or `.never` if there are no parts.
  package mutating func any(of parts: [Formula]) -> Formula {
    if parts.contains(.always) { return .always }
    if let only = soleElement(of: parts, besides: .never) { return only }
    return formula(.atLeast(1, distinct(parts, without: .never)))
  }

  /// Returns a formula that holds if every part does, or `.always` if there are no parts.
  package mutating func all(of parts: [Formula]) -> Formula {
    if parts.contains(.never) { return .never }
    if let only = soleElement(of: parts, besides: .always) { return only }
    let parts = distinct(parts, without: .always)
    return formula(.atLeast(parts.count, parts))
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

  /// Returns a formula that holds if `part` does, but has a handle of its own, so that an evaluation can override it.
  package mutating func separate(_ part: Formula) -> Formula {
    part == .never ? .never : formula(.atLeast(1, [part]))
  }

  /// Returns `root` for the case that some events do not happen.
  package mutating func formula(_ root: Formula, without events: Set<Int>) -> Formula {
    var rebuilt: [Int: Formula] = [:]
    for index in indices(under: root) {
      rebuilt[index] =
        switch nodes[index] {
        case .event(let id) where events.contains(id): .never
        case .atLeast(let need, let parts):
          atLeast(need, of: parts.compactMap { rebuilt[$0.index] })
        case .never, .always, .event: Formula(index: index)
        }
    }
    return rebuilt[root.index] ?? root
  }

  /// Returns the distinct events that `root` depends on.
  package func events(under root: Formula) -> [Int] {
    indices(under: root).compactMap { nodes[$0].event }
  }

  /// Returns the indices of the nodes reachable from `root`, children first. The traversal skips
  /// any node with a non-negative entry in `built`.
  func indices(under root: Formula, besides built: [Int32] = []) -> [Int] {
    var isUsed = Array(repeating: false, count: root.index + 1)
    isUsed[root.index] = true
    for index in isUsed.indices.reversed() where isUsed[index] {
      if index < built.count, built[index] >= 0 {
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
    let hash = Self.hash(of: node)
    let (low, high) = (Int32(truncatingIfNeeded: hash), Int32(truncatingIfNeeded: hash >> 32))
    var collisions: Int32 = 0
    while let index = nodesByHash.value(low, high, collisions) {
      if nodes[Int(index)] == node { return Formula(index: Int(index)) }
      collisions += 1
    }
    nodesByHash.insert(Int32(nodes.count), low, high, collisions)
    nodes.append(node)
    modelHash = modelHash &* 31 &+ hash
    return Formula(index: nodes.count - 1)
  }

  /// Returns the only part that is not `constant`, or `constant` if there is none. Returns `nil` if
  /// there are several.
  private func soleElement(of parts: [Formula], besides constant: Formula) -> Formula? {
    let first = parts.first { $0 != constant } ?? constant
    return parts.allSatisfy { $0 == constant || $0 == first } ? first : nil
  }

  /// Returns the parts sorted, without duplicates or `constant`.
  private func distinct(_ parts: [Formula], without constant: Formula) -> [Formula] {
    var result: [Formula] = []
    result.reserveCapacity(parts.count)
    for part in parts where part != constant { result.append(part) }
    result.sort()
    var count = 0
    for index in result.indices where count == 0 || result[index] != result[count - 1] {
      result[count] = result[index]
      count += 1
    }
    if count < result.count { result.removeLast(result.count - count) }
    return result
  }

  private static func hash(of node: Node) -> Int {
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

extension FailureModel: Hashable {
  /// Returns whether both models have the same formulas under the same handles.
  package static func == (left: FailureModel, right: FailureModel) -> Bool {
    left.modelHash == right.modelHash && left.nodes == right.nodes
  }

  /// Hashes the formulas in constant time.
  package func hash(into hasher: inout Hasher) { hasher.combine(modelHash) }
}

internal import ClusterModel

/// The rows for individual elements and failure domains.
extension FailureMatrix {
  /// Returns the number of machines of each kind in a failure domain.
  private func contents(_ level: String, _ name: String) -> [ReviewGroup.Count] {
    func holds(_ places: [FailureDomain]) -> Bool {
      places.contains { $0.level == level && $0.names == [name] }
    }
    let nodeCount = cluster.nodes.indices.count {
      cluster.isControlPlaneNode($0) && holds(cluster.nodes[$0].domains)
    }
    let members = cluster.etcdClusters.flatMap(\.members).filter { member in
      let node = member.node.map { cluster.nodes[$0] }
      return member.node.map(cluster.isControlPlaneNode) != true
        && holds(member.domains + (node?.domains ?? []))
    }
    let learners = members.count(where: \.isLearner)
    let balancers = cluster.balancers.count { holds(cluster.places($0.domains, on: $0.node)) }
    let counts: [(ReviewGroup.Kind, Int)] = [
      (.controlPlaneNode, nodeCount), (.etcdMember, members.count - learners), (.learner, learners),
      (.balancer, balancers),
    ]
    return counts.filter { $0.1 > 0 }.map { .init(kind: $0, count: $1) }
  }

  private func holdsControlPlane(_ level: String, _ name: String) -> Bool {
    cluster.nodes.indices.contains { node in
      cluster.isControlPlaneNode(node)
        && cluster.nodes[node].domains.contains { $0.level == level && $0.names.contains(name) }
    }
  }

  mutating func addDomains(of level: String) {
    let domains = assessment.elements(of: .domain(level))
    let isShort = domains.count <= Self.maxDomainRows
    if isShort {
      addElementRows(
        of: domains.map {
          ($0, contents(level, $0.name), movesLeader: holdsControlPlane(level, $0.name))
        })
    }
    guard let row = assessment.tolerance(of: .controlPlane, against: .domain(level)),
      let figures = row.figures, figures.weakestCut != nil
    else { return }
    // Add the tolerated count and one more, except a count of 1 that individual rows already cover.
    for count in [figures.guaranteed, figures.guaranteed + 1]
    where count >= (isShort ? 2 : 1) && count <= domains.count {
      let left = figures.guaranteed - count
      rows.append(
        self.row(
          .together([.init(className: level, count: count)]),
          left: left < 0 ? [] : [.init(kind: .domain(level), count: left)]
        ) { service in
          let row = assessment.tolerance(of: service, against: .domain(level))
          return MatrixOutcome(
            row?.figures, after: count, isUpperBound: row?.isUpperBound ?? false)
        })
    }
  }

  /// Adds a row for each element, and combines those with the same contents and outcome.
  mutating func addElementRows(
    of items: [(element: Element, contents: [ReviewGroup.Count], movesLeader: Bool)]
  ) {
    var found: [(elements: [Element], contents: [ReviewGroup.Count], row: Row)] = []
    for item in items {
      let after = assessment.afterFailing([item.element])
      let worst = assessment.afterFailing([item.element], suspectingUnplaced: true)
      let row = row(
        .each([], contents: []), movesLeader: item.movesLeader, left: left(after: item.element)
      ) { MatrixOutcome(after[$0], worst: worst[$0]) }
      let same = found.firstIndex {
        $0.contents == item.contents && $0.row.left == row.left
          && $0.row.outcomes == row.outcomes && $0.row.movesLeader == row.movesLeader
      }
      if let same {
        found[same].elements.append(item.element)
      } else {
        found.append(([item.element], item.contents, row))
      }
    }
    for (elements, contents, var row) in found {
      row.failure = .each(elements, contents: contents)
      rows.append(row)
    }
  }

  /// Returns the number of additional machines and load balancers that can fail after an element.
  private func left(after element: Element) -> [ReviewGroup.Count] {
    (groups + [balancers].compactMap(\.self)).compactMap { group in
      assessment.left(of: .controlPlane, among: group.elements, afterFailing: [element])
        .map { .init(kind: group.kind, count: $0) }
    }
  }
}

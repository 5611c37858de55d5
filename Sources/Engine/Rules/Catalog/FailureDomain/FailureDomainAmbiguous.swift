import ClusterModel

struct FailureDomainAmbiguous: Rule {
  static let about = RuleMetadata(
    name: "failure-domain-ambiguous", category: .failureDomain, grades: [.warning],
    summary: "Two failure domains of the same type have the same name.",
    rationale: """
      haplan identifies a failure domain by its type and name. Rack 1 in one zone and rack 1 in \
      another are treated as a single rack that spans both zones, so fault tolerance is \
      underestimated. A rack's name is local to its site, datacenter or room, but not to its zone.
      """,
    remedy:
      "Give each failure domain a unique name, for example by prefixing racks with their zone.",
    sources: ["kubernetes.io, well-known labels: zone names should be unique across regions"],
    examples: [
      .bad(
        ExampleCluster.nodes(in: "zone: a, rack: r1", "zone: b, rack: ⟦r1⟧", "zone: c, rack: r3")),
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  nodes:", "    - {name: m1, domains: {hall: x, row: one}}",
          "    - {name: m2, domains: {hall: y, row: ⟦one⟧}}", "etcd: stacked",
          "failureDomains: [hall, row]")),
      .good(
        ExampleCluster.nodes(
          in: "datacenter: a, rack: r1", "datacenter: b, rack: r1", "datacenter: c, rack: r2")),
      .good(
        ExampleCluster.nodes(in: "zone: a, rack: a1", "zone: b, rack: b1", "zone: c, rack: c1")),
      .good(
        ExampleCluster.nodes(in: "zone: a, rack: a1", "zone: b, rack: b1", "zone: b, rack: b1")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    guard cluster.levels.count > 1 else { return [] }
    let sites =
      cluster.nodes.map(\.domains) + cluster.balancers.filter { $0.node == nil }.map(\.domains)
    return adjacentLevelPairs(cluster).flatMap { wide, narrow in
      ambiguityViolations(wide: wide, narrow: narrow, sites)
    }
  }

  /// Returns the pairs of adjacent failure domain types, with the wider type first.
  private func adjacentLevelPairs(_ cluster: Cluster) -> [(String, String)] {
    let declared = cluster.stated.levels.filter(cluster.levels.contains)
    if declared.count > 1 { return Array(zip(declared, declared.dropFirst())) }
    let order = cluster.levelsWidestFirst.filter { DomainType($0).rank != nil }
    return zip(order, order.dropFirst()).filter { DomainType($0).rank != DomainType($1).rank }
  }

  private func ambiguityViolations(
    wide: String, narrow: String, _ sites: [[FailureDomain]]
  ) -> [Violation] {
    var first: [String: (wider: String, place: FailureDomain)] = [:]
    var told: Set<String> = []
    return sites.compactMap { places in
      guard let wider = soleDomainName(places, wide),
        let place = places.first(where: { $0.level == narrow }),
        let name = soleDomainName(places, narrow)
      else { return nil }
      guard let known = first[name] else {
        first[name] = (wider, place)
        return nil
      }
      guard known.wider != wider, told.insert(name).inserted else { return nil }
      var violation = Violation(
        "\(narrow) \(name) appears in both \(wide) \(known.wider) and \(wide) \(wider), but is "
          + "treated as one \(narrow)", at: place.span)
      violation.related = [.init("in \(wide) \(known.wider)", at: known.place.span)]
      violation.help = "use unique names, such as \(known.wider)-\(name) and \(wider)-\(name)"
      violation.subject = "\(narrow):\(name)"
      return violation
    }
  }

  private func soleDomainName(_ places: [FailureDomain], _ level: String) -> String? {
    let names = places.filter { $0.level == level }.flatMap(\.names)
    return names.count == 1 ? names[0] : nil
  }
}

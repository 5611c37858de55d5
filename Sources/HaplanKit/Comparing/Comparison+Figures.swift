internal import ClusterModel
internal import FaultTolerance
internal import Reporting
internal import Syntax

extension Comparison {
  /// Certificates that only the head shows, such as those of new nodes, lower no tolerance: they were
  /// unknown before.
  static func excusingNewCertificates(
    _ facts: [DiffReport.Fact], _ before: Cluster, _ after: Cluster
  ) -> [DiffReport.Fact] {
    let counts = [before, after].map { $0.dependencies.count { $0.kind == .certificate } }
    return facts.map { fact in
      guard fact.failureClass == .dependency(.certificate), counts[0] != counts[1],
        fact.direction == (counts[1] > counts[0] ? .worse : .better)
      else { return fact }
      var fact = fact
      fact.direction = .changed
      return fact
    }
  }

  /// Without a known load balancer, the figures omit the clients' path to the API. A first VIP brings that
  /// path into them. If the VIP stays on a node whose API server or etcd member has crashed, the figures
  /// drop, but that is not a regression.
  static func excusingFirstVIP(
    _ facts: [DiffReport.Fact], _ before: Cluster, _ after: Cluster
  ) -> [DiffReport.Fact] {
    let hadNoBalancer = before.balancers.allSatisfy { $0.kind == .nodeLocal }
    guard hadNoBalancer, after.balancers.contains(where: { $0.vip != nil }) else { return facts }

    return excusing(facts) { fact in
      let isOfClients = [.apiWrite, .controlPlane].contains(fact.service)
      let isTotal = [.singlePointsOfFailure, .downtimeMinutesPerYear].contains(fact.metric)
      return isOfClients && ([.apiServer, .etcdMember].contains(fact.failureClass) || isTotal)
    }
  }

  /// Losing a spare component is not a regression, unless another figure also gets worse.
  static func excusingSpares(_ facts: [DiffReport.Fact]) -> [DiffReport.Fact] {
    excusing(facts) { fact in
      fact.metric == .tolerance && fact.after.number ?? 0 >= 1
        && (FailureClass.replicated + [.etcdMember]).contains { $0 == fact.failureClass }
    }
  }

  /// Turns the regressions into neutral changes, if all of them are harmless.
  private static func excusing(
    _ facts: [DiffReport.Fact], ifAll isHarmless: (DiffReport.Fact) -> Bool
  ) -> [DiffReport.Fact] {
    guard facts.allSatisfy({ $0.direction != .worse || isHarmless($0) }) else { return facts }
    return facts.map { fact in
      var fact = fact
      if fact.direction == .worse { fact.direction = .changed }
      return fact
    }
  }

  static func facts(_ old: [ClusterFigures.Figure], _ new: [ClusterFigures.Figure])
    -> [DiffReport.Fact]
  {
    struct Key: Hashable {
      let metric: DiffReport.Metric
      let service: Service?
      let failureClass: FailureClass?
    }
    func key(_ figure: ClusterFigures.Figure) -> Key {
      Key(metric: figure.metric, service: figure.service, failureClass: figure.failureClass)
    }
    func fact(
      _ figure: ClusterFigures.Figure, _ before: DiffReport.Value?, _ after: DiffReport.Value?,
      _ direction: DiffReport.Direction
    ) -> DiffReport.Fact {
      .init(
        figure.metric, subject: figure.subject, service: figure.service,
        failureClass: figure.failureClass, before: before ?? .init("not there"),
        after: after ?? .init("not there"), direction: direction)
    }
    let before = Dictionary(old.map { (key($0), $0) }, uniquingKeysWith: { $1 })
    let after = Set(new.map(key))
    let changed = new.compactMap { figure -> DiffReport.Fact? in
      let old = before[key(figure)]
      guard old?.value.text != figure.value.text else { return nil }
      return fact(figure, old?.value, figure.value, direction(old, figure))
    }
    let lost = old.filter { !after.contains(key($0)) }
    return changed + lost.map { fact($0, $0.value, nil, .changed) }
  }
}

extension Cluster {
  /// Whether the backends of the load balancers are the only list of nodes, so that dropping one drops a node.
  var listsNodesOnlyAsBackends: Bool {
    let backends = balancers.flatMap(\.listedBackends).map(\.fact.entry)
    return !backends.isEmpty
      && controlPlaneNodes.allSatisfy { node in backends.contains(where: node.span.overlaps) }
  }
}

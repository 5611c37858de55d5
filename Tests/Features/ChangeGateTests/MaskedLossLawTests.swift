import Reports
import TestSupport
import Testing

/// No harmless context hides a loss from `diff`, whether both revisions have that context or the change adds it.
@Suite struct MaskedLossLawTests {
  enum Context: CaseIterable {
    case nodeList, nodeObjects, memberList, schedulerPods
    case etcdEnvironment, etcdOptions, etcdVariable
    case smallerNamesake, namesake, rename, declaredCount
  }

  enum Loss: CaseIterable { case nodes, balancers, zones, lease, requirement, profile }

  struct Case: Sendable, CustomTestStringConvertible {
    let layout: GateLayout
    let context: Context

    var testDescription: String { "\(layout), \(context)" }
  }

  private static let cases = GateLayout.allCases.flatMap { layout in
    Context.allCases.map { Case(layout: layout, context: $0) }.filter { item in
      let changesFiles =
        layout.files(of: GateCluster().adding(item.context)) != layout.files(of: GateCluster())
      // Components that systemd runs have no pods.
      return changesFiles && !(layout == .units && item.context == .schedulerPods)
    }
  }

  @Test(arguments: cases.sampled(every: 29).sliced)
  func `a context passes on its own, and hides no loss`(_ item: Case) throws {
    func diff(_ before: GateCluster, _ after: GateCluster) throws -> DiffReport {
      try GateRow.report(from: item.layout.files(of: before), to: item.layout.files(of: after))
    }
    let sound = GateCluster()
    let beside = sound.adding(item.context)

    // Settings that become unknown keep the requirement from being proven, so both revisions need that context.
    let hidesSettings = [.etcdEnvironment, .etcdOptions, .etcdVariable].contains(item.context)
    let bases = hidesSettings ? [beside] : [sound, beside]
    for base in bases {
      let harmless = try diff(base, beside)
      #expect(harmless.outcome == .passed, "\(GateRow.text(of: harmless))")
    }

    // Not every layout can state every loss.
    let losses = Loss.allCases.filter {
      item.layout.files(of: sound.losing($0)) != item.layout.files(of: sound)
    }
    #expect(losses.count >= 5)
    for loss in losses {
      for base in bases {
        let report = try diff(base, beside.losing(loss))
        #expect(report.outcome == .failed, "\(loss): \(GateRow.text(of: report))")
      }
    }
  }
}

extension GateCluster {
  fileprivate func losing(_ loss: MaskedLossLawTests.Loss) -> GateCluster {
    var cluster = self
    switch loss {
    case .nodes: cluster.size = 3
    case .balancers: cluster.hasBalancers = false
    case .zones: cluster.hasZones = false
    case .lease: cluster.lease = "120s"
    case .requirement: cluster.policy["requirements"] = nil
    case .profile: cluster.policy["profile"] = "lab"
    }
    return cluster
  }

  fileprivate func adding(_ context: MaskedLossLawTests.Context) -> GateCluster {
    var cluster = self
    switch context {
    case .nodeList:
      let rows = nodes.map {
        "\($0.name)    Ready    control-plane   90d   v1.34.1   \($0.address)\n"
      }
      cluster.savedOutput =
        "NAME   STATUS   ROLES           AGE   VERSION   INTERNAL-IP\n" + rows.joined()
    case .nodeObjects:
      cluster.savedOutput = nodes.map(Self.object).joined()
    case .memberList:
      cluster.savedOutput = nodes.enumerated().map { index, node in
        "8e9e05c52164694\(index), started, \(node.name), http://\(node.address):2380, http://\(node.address):2379, false\n"
      }.joined()
    case .schedulerPods:
      cluster.savedOutput = nodes.map { Self.object(of: $0) + schedulerPod(on: $0) }.joined()
    case .etcdEnvironment: cluster.etcdUnitLine = "EnvironmentFile=-/etc/default/etcd"
    case .etcdOptions: cluster.etcdArgument = "$ETCD_OPTS"
    case .etcdVariable: cluster.etcdArgument = "--election-timeout=${TIMEOUT}"
    case .smallerNamesake: cluster.namesakeSize = 3
    case .namesake: cluster.namesakeSize = 5
    case .rename: cluster.name = "shop"
    case .declaredCount:
      cluster.policy["clusters"] = "[{name: kubernetes, paths: [.], control-planes: 5}]"
    }
    return cluster
  }

  private static func object(of node: Node) -> String {
    """
    ---
    apiVersion: v1
    kind: Node
    metadata:
      name: \(node.name)
      labels: {node-role.kubernetes.io/control-plane: "", topology.kubernetes.io/zone: \(node.zone)}
    status:
      addresses: [{type: InternalIP, address: \(node.address)}]

    """
  }

  private func schedulerPod(on node: Node) -> String {
    """
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-scheduler-\(node.name), namespace: kube-system, labels: {component: kube-scheduler}}
    spec:
      nodeName: \(node.name)
      containers: [{name: kube-scheduler, command: [kube-scheduler, --leader-elect-lease-duration=\(lease)]}]
    status: {phase: Running}

    """
  }
}

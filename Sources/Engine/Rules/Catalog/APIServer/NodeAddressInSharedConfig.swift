import ClusterModel
import Syntax

struct NodeAddressInSharedConfig: Rule {
  private static let etcdFailsGrade = Grade.refused.only("if etcd starts on only one of its nodes")
  private static let singleNodeGrade = Grade.advice.only(
    "if the endpoint may be that of a single node")

  static let about = RuleMetadata(
    name: "node-address-in-shared-config", category: .apiServer,
    grades: [.mistake, etcdFailsGrade, singleNodeGrade],
    summary: "A config that all control-plane nodes share contains one node's address.",
    rationale: """
      Every control-plane node gets the flags in kubeadm's ClusterConfiguration, and in the shared \
      settings of other installers. A component that must listen on another node's address exits, and \
      one that advertises it cannot be reached. The first node works, so the fault appears only when \
      the second one joins.
      """,
    remedy: """
      Remove the flag so that each node uses its own address. With kubeadm, set \
      localAPIEndpoint.advertiseAddress in each node's InitConfiguration or JoinConfiguration.
      """,
    sources: [
      "kubernetes.io, Customizing components with the kubeadm API",
      "kubernetes cmd/kubeadm/app/phases/etcd/local.go getEtcdCommand",
    ],
    supersedes: ["etcd-servers-incomplete"],
    stopsComponent: true,
    examples: [
      .bad(kubeadm("apiServer:", "advertise-address", "⟦10.0.0.1⟧"), file: "kubeadm.yaml"),
      .bad(ExampleText.etcd("listen-peer-urls: ⟦https://10.0.0.1:2380⟧")),
      .good(kubeadm("scheduler:", "bind-address", "0.0.0.0"), file: "kubeadm.yaml"),
      .good(ExampleText.apiServer(count: 1, "advertise-address: 10.0.0.1")),
    ])

  private static func kubeadm(_ component: String, _ flag: String, _ value: String) -> String {
    ExampleText.kubeadm(
      "controlPlaneEndpoint: 10.0.0.9:6443", component,
      "  extraArgs: [{name: \(flag), value: \(value)}]")
  }

  /// The flags that take a machine's own address. A component exits if it cannot bind the address.
  private static let bindFlags = [
    "bind-address", "listen-peer-urls", "listen-client-urls", "listen-metrics-urls",
  ]
  private static let advertiseFlags = [
    "advertise-address", "initial-advertise-peer-urls", "advertise-client-urls",
  ]
  private static let addressFlags = bindFlags + advertiseFlags

  func violations(in view: ClusterView) -> [Violation] {
    let sets = view.cluster.flagSets
    return sets.indices.compactMap { index in
      let set = sets[index]
      guard set.machines == .all, !set.isCommandLine, !set.isBuiltIn, set.format != .etcdConfig
      else { return nil }
      let uses = Self.addressFlags.compactMap { addressFlag(of: $0, in: index, view) }
      return uses.isEmpty || !isForSeveralNodes(set, view.cluster)
        ? nil : violation(uses, of: index, view)
    }
  }

  private struct AddressFlag {
    let flag: String
    let host: String
    let span: Span
  }

  /// Returns the first address in a flag that only one machine can have, unless all nodes override
  /// the flag.
  private func addressFlag(of name: String, in set: Int, _ view: ClusterView) -> AddressFlag? {
    guard let flag = view.cluster.flagSets[set].flag(name),
      !view.invocations(with: name, of: set).isEmpty
    else { return nil }
    // Configs that disagree were each written for one node.
    let shared = view.cluster.flagSets.filter {
      $0.machines == .all && $0.component == view.cluster.flagSets[set].component
    }
    guard Set(shared.compactMap { $0.flag(name)?.text }).count == 1 else { return nil }
    return view.items(of: flag).firstResult { item -> AddressFlag? in
      let host = HostName.addressKey(item.value)
      guard let address = IPAddress.parse(host), !address.isLoopback, !address.isUnspecified
      else { return nil }
      return AddressFlag(flag: name, host: host, span: item.span)
    }
  }

  private func isForSeveralNodes(_ set: FlagSet, _ cluster: Cluster) -> Bool {
    if set.component == .etcd {
      // A config that names its member or its peers is written for one node.
      if set.flag("name")?.text != nil || set.flag(InitialCluster.flag)?.text != nil {
        return false
      }
      if cluster.etcd.isComplete { return Set(cluster.etcd.members.compactMap(\.node)).count > 1 }
    }
    if cluster.isControlPlaneComplete { return cluster.controlPlaneNodes.count > 1 }
    // An endpoint apart from the node's own address exists so that more nodes can join.
    return set.format == .kubeadm && cluster.endpoint != nil && cluster.endpointNode == nil
  }

  private func violation(_ uses: [AddressFlag], of set: Int, _ view: ClusterView) -> Violation? {
    let cluster = view.cluster
    let component = cluster.flagSets[set].component
    guard let first = uses.first else { return nil }
    let binds = Self.bindFlags.contains(first.flag)
    let role = view.addressRoles[first.host]
    let isEndpoint = cluster.endpoint.map { HostName.addressKey($0.value) } == first.host
    var violation = Violation(
      "every node gets --\(first.flag) with \(first.host), so \(component.program) "
        + (binds ? "can bind it on only one node" : "advertises the same address on all of them"),
      at: first.span)
    violation.label = "shared by all nodes"
    violation.related = uses.dropFirst().map { .init("also shared by all nodes", at: $0.span) }
    violation.help =
      "remove \(Words.listed(uses.map { "--\($0.flag)" })) here so that each node uses its own address"
    if isEndpoint, !cluster.isControlPlaneComplete { violation.grade = Self.singleNodeGrade }
    violation.isUnconfirmed = cluster.controlPlaneNodes.count < 2
    violation.subject = binds ? "" : first.host
    if component == .etcd {
      // kubeadm copies the advertised client URL into every API server's --etcd-servers.
      violation.additionalSubjects = view.serversWithStatedLists.filter { server in
        uses.contains { $0.span == server.servers.span }
      }.map(EtcdServersUnknownEndpoint.subject)
    }
    // If the components are known to be running, their real flags differ from this config.
    if binds, cluster.isControlPlaneComplete, cluster.stated.outages == nil {
      let users = view.invocations(with: first.flag, of: set)
      var owner = users.first?.machine
      if case .node(let node) = role { owner = cluster.nodes[node].name }
      violation.failingInvocations = users.filter {
        $0.machine != owner || $0.machine == nil && component == .etcd
      }
      if component == .etcd, !violation.failingInvocations.isEmpty {
        violation.grade = Self.etcdFailsGrade
        violation.basis = cluster.controlPlaneBasis
      }
    }
    return violation
  }
}

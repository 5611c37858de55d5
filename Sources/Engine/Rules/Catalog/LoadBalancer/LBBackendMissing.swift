import ClusterModel
import FaultTolerance
import Syntax

struct LBBackendMissing: Rule {
  private static let noBackendsGrade = Grade.refused.only(
    "if no load balancer routes to any API server")

  static let about = RuleMetadata(
    name: "lb-backend-missing", category: .loadBalancer, grades: [.error, noBackendsGrade],
    summary: "An API server is missing from a load balancer's backends.",
    rationale: """
      An API server that no load balancer routes to adds no redundancy for clients. A cluster with \
      three API servers may then be no more available than one with two, or even one.
      """,
    remedy: "Add the API server to the load balancer's backends.",
    sources: [
      "kubespray docs/operations/nodes.md: node-local lists are not refreshed by themselves"
    ],
    supersedes: ["lb-backend-stale"],
    outages: [.otherMachine],
    fixRisk: "the API server may have been left out on purpose",
    examples: [
      .bad(
        balancer("[\"10.0.0.1:6443\", \"10.0.0.2:6443\"]", marked: true),
        fixed: balancer("[\"10.0.0.1:6443\", \"10.0.0.2:6443\", \"10.0.0.3:6443\"]")),
      .good(balancer("[\"10.0.0.1:6443\", \"10.0.0.2:6443\", \"10.0.0.3:6443\"]")),
      .bad(
        ExampleLoadBalancer.haproxy(
          "⟦server cp1 10.0.0.1:6443 check inter 2s  # first",
          "server cp2 10.0.0.2:6443 check inter 2s⟧  # second"),
        file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": ExampleLoadBalancer.cluster],
        fixed: ExampleLoadBalancer.haproxy(
          "server cp1 10.0.0.1:6443 check inter 2s  # first",
          "server cp2 10.0.0.2:6443 check inter 2s  # second",
          "server cp3 10.0.0.3:6443 check inter 2s")),
      .good(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check",
          "server m3 10.0.0.3:6443 check")
          + "\nlisten staging\n  bind *:7443\n  server s1 10.9.0.1:6443 check\n",
        file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": ExampleLoadBalancer.cluster]),
      .bad(
        ExampleLoadBalancer.haproxy("⟦server s1 10.9.0.1:6443 check⟧"),
        file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": ExampleLoadBalancer.cluster]),
      .good(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server m2 10.0.0.2:6443 check",
          "server m3 m3:6443 check backup"),
        file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": ExampleLoadBalancer.cluster]),
      .good(
        ExampleLoadBalancer.haproxy(
          "server m1 10.0.0.1:6443 check", "server-template m 2 _api._tcp.k8s.internal:6443 check"),
        file: "lb-1/haproxy.cfg", beside: ["cluster.yaml": ExampleLoadBalancer.cluster]),
    ])

  private static func balancer(_ backends: String, marked: Bool = false) -> String {
    ExampleCluster.spec(
      "controlPlane:", "  nodes:", "    - {name: m1, address: 10.0.0.1}",
      "    - {name: m2, address: 10.0.0.2}", "    - {name: m3, address: 10.0.0.3}", "etcd: stacked",
      "loadBalancers:", "  - name: lb-1", "    kind: cloud",
      "    backends: \(marked ? "⟦\(backends)⟧" : backends)")
  }

  /// A backend, and the address of the API server that it was meant for.
  private typealias Typo = (backend: Backend, host: String)

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    return cluster.balancers.indices.compactMap { index in
      let balancer = cluster.balancers[index]
      let missing = cluster.apiServers(missingBehind: balancer)
      guard case .stated(let backends, let list) = balancer.backends, !missing.isEmpty else {
        return nil
      }
      let mistypedBackends = mistypedBackends(backends, missing, cluster)
      if mistypedBackends.isEmpty,
        let conflict = conflict(of: balancer, at: list, lacking: missing, cluster)
      {
        return conflict
      }

      var violation = violation(balancer, backends, list, missing, mistypedBackends, cluster)
      violation.fix = fix(index, backends, missing, mistypedBackends, view)
      if violation.fix == nil, mistypedBackends.count == missing.count,
        let typo = mistypedBackends.first
      {
        violation.help =
          "correct whichever address is wrong, \(typo.host) or \(typo.backend.fact.host)"
        violation.cause = "\(typo.host) \(typo.backend.fact.host)"
      }
      let strayNames = backends.filter { $0.isStray && $0.isStrayName }.map(\.fact.host)
      if let help = StrayNames.replacements(
        of: strayNames, by: missing.map { cluster.apiServers[$0].name })
      {
        // The name may be a DNS alias, and a fix would then list one API server twice.
        violation.fix = nil
        violation.isUnconfirmed = true
        violation.help = "\(help) in the backends"
        violation.notes = [StrayNames.note(strayNames, owner: "node")]
      } else if missing.count == cluster.apiServers.count,
        view.assessment.status(of: .apiWrite) == .down
      {
        violation.grade = Self.noBackendsGrade
      }
      return violation
    }
  }

  /// Reports a list with unknown backends, if the missing ones are known only from another load balancer's list.
  /// Either list may be the current one, so there is no fix.
  private func conflict(
    of balancer: LoadBalancer, at list: Span, lacking missing: [Int], _ cluster: Cluster
  ) -> Violation? {
    let strays = balancer.listedBackends.filter { $0.isStray && $0.isAddress }
    let nodes = missing.compactMap { cluster.apiServers[$0].node }.map { cluster.nodes[$0] }
    let peer = cluster.balancers.first { peer in
      nodes.allSatisfy { node in peer.listedBackends.contains { $0.text.span == node.span } }
    }
    guard !strays.isEmpty, !nodes.isEmpty, let peer else { return nil }

    var violation = Violation(
      "\(balancer.name) and \(peer.name) route to different API servers", on: balancer.name,
      at: list)
    violation.label = "only \(balancer.name) lists \(Words.few(strays.map(\.fact.host)))"
    violation.related = nodes.map { .init("only \(peer.name) lists this one", at: $0.span) }
    violation.help = "list the current control-plane nodes on both; `kubectl get nodes` shows them"
    violation.subject = balancer.name
    return violation
  }

  private func violation(
    _ balancer: LoadBalancer, _ backends: [Backend], _ list: Span, _ missing: [Int],
    _ mistypedBackends: [Typo], _ cluster: Cluster
  ) -> Violation {
    let left = cluster.apiServers.count - missing.count
    // If backends were matched to API servers by a guess, the missing ones cannot be named.
    let isInferred = backends.contains(where: \.isInferred)
    let names =
      isInferred
      ? Words.counted(missing.count, "API server")
      : Words.listed(missing.map { cluster.apiServers[$0].name })
    let total = Words.counted(cluster.apiServers.count, "API server")
    let verb = missing.count == 1 ? "is" : "are"
    var violation = Violation(
      "\(balancer.name) routes to \(left == 0 ? "0" : "only \(left)") of \(total)"
        + (isInferred ? "" : ": \(names) \(verb) missing"), on: balancer.name, at: list)
    violation.label = "does not route to \(names)"
    violation.item = missing.map { cluster.apiServers[$0].name }.joined(separator: ",")
    violation.subject = balancer.name
    violation.dependsOnNodeCount = left > 0
    violation.risk = Risk(
      names: isInferred ? [] : missing.map { cluster.apiServers[$0].name }, extent: missing.count)
    let disabled = backends.filter { backend in
      backend.fact.isDisabled && backend.apiServer.map(missing.contains) == true
    }
    if isInferred {
      violation.help = "add every API server to the backends"
      return violation
    }
    violation.related =
      missing.compactMap { index in
        cluster.apiServers[index].node.map {
          .init("receives no traffic from \(balancer.name)", at: cluster.nodes[$0].span)
        }
      } + disabled.map { .init("listed, but disabled", at: $0.fact.entry) }
    violation.related += mistypedBackends.map {
      .init("the node's address is \($0.host)", at: $0.backend.text.span)
    }
    // A mistyped address is both a stale and a missing backend; report it once.
    let unmatched = backends.filter(\.isStray)
    violation.related += unmatched.filter { stranger in
      !mistypedBackends.contains { $0.backend.text.span == stranger.text.span }
    }.map { .init("not an API server", at: $0.text.span) }
    violation.help =
      if disabled.count == missing.count {
        "enable the \(Words.noun("backend", for: missing.count)) for \(names)"
      } else if mistypedBackends.count == missing.count {
        "correct the backend address for \(names)"
      } else {
        "add \(names) to the backends"
      }
    return violation
  }

  /// Returns the backends that look like a typo for a missing API server: they have its name but
  /// another address, its address with swapped digits, or one wrong digit if it is the only one
  /// missing.
  private func mistypedBackends(_ backends: [Backend], _ missing: [Int], _ cluster: Cluster)
    -> [Typo]
  {
    let unmatched = backends.filter { $0.apiServer == nil && $0.isAddress && !$0.fact.isBootstrap }
    let isInPlace =
      missing.count == 1 && unmatched.count == 1 && backends.count == cluster.apiServers.count
    return missing.compactMap { index -> Typo? in
      guard let node = cluster.apiServers[index].node.map({ cluster.nodes[$0] }),
        let host = node.address.map({ HostPort.parse($0.value)?.host ?? $0.value })
      else { return nil }
      func isTypo(_ backend: Backend) -> Bool {
        guard backend.isAddress, backend.apiServer != index else { return false }
        if backend.fact.label?.value == node.name { return true }
        guard backend.apiServer == nil else { return false }
        let hasOneWrongDigit = isInPlace && Spelling.distance(backend.fact.host, host) < 2
        return hasOneWrongDigit || HostName.haveTransposedDigits(backend.fact.host, host)
      }
      return backends.first(where: isTypo).map { (backend: $0, host: host) }
    }
  }

  /// Returns the node's address on the network that the other backends use. For example, if they
  /// all use their node's second address, returns the second address.
  private func address(of node: Node, like backends: [Backend], _ cluster: Cluster) -> String? {
    let places = backends.compactMap { backend -> Int? in
      let sibling = backend.apiServer.flatMap { cluster.apiServers[$0].node }
      return sibling.flatMap { index in
        cluster.nodes[index].addresses.firstIndex { $0.value == backend.fact.host }
      }
    }
    guard let place = places.first, places.allSatisfy({ $0 == place }),
      node.addresses.indices.contains(place), IPAddress.parse(node.addresses[place].value) != nil
    else { return node.address?.value }
    return node.addresses[place].value
  }

  /// Returns a fix that corrects mistyped backends, or adds the missing ones in the same style.
  private func fix(
    _ balancer: Int, _ backends: [Backend], _ missing: [Int], _ mistypedBackends: [Typo],
    _ view: ClusterView
  ) -> Fix? {
    let cluster = view.cluster
    if !mistypedBackends.isEmpty {
      // To decide which address is right, require live state or a majority of files.
      let areConfirmed = mistypedBackends.allSatisfy { typo in
        cluster.stated.outages != nil
          || view.files(naming: typo.host) > view.files(naming: typo.backend.fact.host)
      }
      let makesLoop = mistypedBackends.contains {
        cluster.isLoop($0.host, behind: cluster.balancers[balancer])
      }
      guard areConfirmed, !makesLoop, mistypedBackends.count == missing.count else { return nil }
      let changes = mistypedBackends.map { typo -> Change in
        let port = HostPort.parse(typo.backend.text.value)?.port
        return .replaceText(typo.backend.text.span, HostPort(host: typo.host, port: port).text)
      }
      return Fix("correct the backend address", safety: .safe, changes)
    }
    let listed = Set(backends.compactMap(\.apiServer))
    let new = missing.compactMap { index -> BalancerChange.NewBackend? in
      guard !listed.contains(index), let node = cluster.apiServers[index].node,
        let address = address(of: cluster.nodes[node], like: backends, cluster),
        !cluster.isLoop(address, behind: cluster.balancers[balancer])
      else { return nil }
      return BalancerChange.NewBackend(
        name: cluster.nodes[node].name, host: HostPort.parse(address)?.host ?? address)
    }
    guard new.count == missing.count else { return nil }
    let names = Words.listed(new.map(\.name))

    // A node that a fix has made up cannot have been left out on purpose.
    let madeUp = cluster.stated.marks.compactMap(\.madeUpValue?.text)
    var safety: Fix.Safety = new.allSatisfy { madeUp.contains($0.host) } ? .safe : .unsafe
    // If no backend belongs to this cluster, the load balancer may serve another one.
    if listed.isEmpty { safety = .suggestion }
    return Fix(
      "add \(names) to the backends", safety: safety, [.changeBalancer(balancer, .addBackends(new))]
    )
  }
}

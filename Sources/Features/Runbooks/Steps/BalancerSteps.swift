internal import ClusterModel
internal import Syntax

/// Steps that add and remove load balancers, and that change their backends.
extension MigrationContext {
  /// Adds the new load balancers, moves any endpoint, and then removes the old ones, so that one is always serving.
  var balancerSteps: [Step] {
    let figures = migration.figures(migration.start)
    return balancers.added.filter { !needsJoinedNode($0) }.map { addBalancer($0, figures) }
      + endpointSteps + (removesLate ? [] : balancers.removed.map { removeBalancer($0, figures) })
  }

  /// Returns `moves` with the load balancer steps that have to wait for a node to join.
  func addingLateBalancerSteps(to moves: [Step]) -> [Step] {
    var steps = moves
    for site in balancers.added where needsJoinedNode(site) {
      let index = steps.lastIndex { $0.joins(site.node?.name) }.map { $0 + 1 } ?? 0
      steps.insert(addBalancer(site, figures(before: index, of: steps)), at: index)
    }
    for site in balancers.removed where removesLate {
      let index = removalIndex(of: site, in: steps)
      steps.insert(removeBalancer(site, figures(before: index, of: steps)), at: index)
    }
    return steps
  }

  /// Returns where an old load balancer is removed: once every new keepalived has been checked, but no
  /// later than its node. One on its own machine cannot outlast a backend, because its config is not updated.
  private func removalIndex(of site: BalancerSite, in steps: [Step]) -> Int {
    let nodeRetires = steps.firstIndex { $0.retires(site.node?.name) } ?? steps.count
    if balancers.added.contains(where: needsJoinedNode) { return nodeRetires }

    let lastCheck = steps.lastIndex { step in joiningKeepalivedNodes.contains(where: step.joins) }
    let backendRetires = steps.firstIndex { sides.retiredMachines.contains(where: $0.retires) }
    let deadline = site.node == nil ? backendRetires ?? steps.count : nodeRetires
    return min(lastCheck.map { $0 + 1 } ?? 0, deadline)
  }

  /// kube-vip runs as a pod, and Cluster API and kOps create a machine only when it joins.
  func needsJoinedNode(_ site: BalancerSite) -> Bool {
    // A new endpoint needs its first holder before any node can join.
    if endpoint != nil, from.nodes.contains(where: { $0.name == site.node?.name }) { return false }
    return site.node != nil
      && (site.balancer.kind == .kubeVIP || tool == .clusterAPI || tool == .kops)
  }

  /// Whether the old load balancers have to wait for a replacement on a node that joins later.
  private var removesLate: Bool {
    balancers.added.contains(where: needsJoinedNode) || !joiningKeepalivedNodes.isEmpty
  }

  // MARK: Adding and removing

  private func addBalancer(_ site: BalancerSite, _ figures: MigrationReport.Figures) -> Step {
    let kind = site.balancer.kind == .other ? "the load balancer" : site.balancer.kind.rawValue
    let isFirst =
      endpoint != nil && from.balancers.isEmpty && balancers.added.first?.title == site.title
    let join =
      site.balancer.vip.map {
        "let it hold VIP \(Visible.text($0.value))\(isFirst ? "" : " as a backup")"
      }
      ?? "add it to the endpoint's DNS record"
    let machine = site.node?.name ?? "the new \(site.name)"
    var step = balancerStep(.addLoadBalancer, site, figures)
    step.run = Shell.manual(
      "on \(machine), set up \(kind) for the current API servers, and \(join)",
      until: "\(site.title) is set up")
    step.run.insert(contentsOf: configSource(of: site) + vrrpAdvice(for: site), at: 1)
    if let (host, units) = units(of: site) {
      let stage = MachineStage.balancer(
        [site.balancer.kind] + (site.balancer.vip == nil ? [] : [.keepalived]))
      step.run.insert(contentsOf: stage.map { ["# " + $0.prerequisites] } ?? [], at: 1)
      step.run += validation(of: site.balancer.kind, on: host)
      step.run += (stage?.start ?? []).map { on(host, "sudo " + $0) }
      step.undo = [on(host, "sudo systemctl disable --now \(units)")]
    }
    step.duringNote = "the other load balancers keep serving"
    if endpoint != nil, !needsJoinedNode(site) {
      step.duringNote = "no client uses it yet"
      step.waitUntil = "\(site.title) is running"
      step.verify = [
        Check(units(of: site).map { on($0, "systemctl is-active \($1)") }, expect: "it is active")
      ]
    }
    step.verify += proxyChecks(of: site)
    step.ifItFails = "take the new load balancer out of service, and fix its config"
    return step
  }

  /// Returns the comment on how to get the config for the load balancer of a new endpoint.
  private func configSource(of site: BalancerSite) -> [String] {
    let kind = site.balancer.kind
    guard endpoint != nil, [.haproxy, .nginx, .keepalived, .kubeVIP].contains(kind) else {
      return []
    }
    let tools = kind.rawValue + (site.isBehindKeepalived ? ",keepalived" : "")
    let target = targetPath.map { ShellWord.quoted(Visible.text($0)) } ?? "SPEC"
    return [
      "# `haplan plan \(target) --as-written --emit \(tools) --output-dir lb` writes the config, and a README that says where it goes; install it only on this machine now"
    ]
  }

  /// Returns the comment on how to join the machines that already hold the VIP.
  private func vrrpAdvice(for site: BalancerSite) -> [String] {
    guard endpoint == nil, site.usesKeepalived else { return [] }
    return [
      "# use the same virtual_router_id as the other holders of the VIP; with unicast VRRP, first add "
        + "this machine to their unicast_peer lists and reload them, or it will also become MASTER"
    ]
  }

  private func removeBalancer(_ site: BalancerSite, _ figures: MigrationReport.Figures) -> Step {
    let old = site.node == nil ? "the old \(site.name)" : site.title
    let vip = site.balancer.vip.map { "VIP \(Visible.text($0.value))" }
    var step = balancerStep(.removeLoadBalancer, site, figures)
    if let (host, units) = units(of: site), let vip {
      // Stop keepalived first, so that the VIP never points at a stopped proxy.
      step.run = balancers.added.compactMap(units(of:)).flatMap { host, units in
        units.split(separator: " ").map { on(host, "systemctl is-active \($0)") }
      }
      step.run += [
        "# move \(vip) off \(site.node?.name ?? host)",
        on(host, "sudo systemctl disable --now keepalived"), Self.endpointIsReady,
      ]
      if units != "keepalived" {
        step.run.append(on(host, "sudo systemctl disable --now \(units)"))
      }
      step.undo = [on(host, "sudo systemctl enable --now \(units)")]
    } else {
      step.run = Shell.manual(
        "move \(vip ?? "the DNS record") off \(old), then shut that load balancer down",
        until: "\(old) is out of service")
    }
    step.run.append(Self.endpointIsReady)
    step.duringNote = "its clients reconnect through another load balancer"
    step.ifItFails = "put the old load balancer back in service"
    return step
  }

  private static let endpointIsReady = "again kubectl get --raw=/readyz"

  private func balancerStep(
    _ action: MigrationReport.Action, _ site: BalancerSite, _ figures: MigrationReport.Figures
  ) -> Step {
    var step = manualStep(action, site.name, figures)
    step.machine = site.node?.name
    if site.node == nil { step.place = Self.describe(site.balancer.domains) }
    return step
  }

  /// Returns the systemd units of a load balancer on a reachable node; `nil` if they are unknown.
  private func units(of site: BalancerSite) -> (host: String, units: String)? {
    let kind = site.balancer.kind
    guard site.node != nil, let host = reachableHost(of: site),
      [.haproxy, .nginx, .keepalived].contains(kind)
    else { return nil }
    return (host, kind.rawValue + (site.isBehindKeepalived ? " keepalived" : ""))
  }

  /// The notes on what the load balancer steps assume.
  var balancerNotices: [String] {
    let scripted =
      balancers.removed.filter { units(of: $0) != nil }
      + balancers.added.filter { endpoint == nil && reachableHost(of: $0) != nil }
    let isGuessed = scripted.contains { $0.isBehindKeepalived && $0.balancer.vrrp.isEmpty }
    return balancers.notices
      + (isGuessed
        ? ["Assumed that keepalived manages the VIP. If not, adapt the load balancer steps."] : [])
  }

  // MARK: Backends

  /// Returns one step for all load balancers that need manual updates, or none if all of them
  /// discover their backends.
  func backend(
    _ action: MigrationReport.Action, _ index: Int, _ state: MigrationState
  ) -> [Step] {
    let server = server(index)
    let sites = balancers.remaining.filter {
      [.haproxy, .nginx, .envoy, .cloud, .other].contains($0.balancer.kind)
    }
    guard !sites.isEmpty else { return [] }
    var step = step(action, server.name, state, state)
    let change =
      action == .addBackend
      ? "add backend \(server.host):\(port(of: server)) to"
      : "remove backend \(server.host):\(port(of: server)) from"
    step.run = Shell.manual(
      "\(change) the config of \(Words.listed(sites.map(\.title)))",
      until: "every config is changed")
    step.run += sites.flatMap { reload($0, state) }
    step.duringNote =
      action == .addBackend
      ? "clients start using this API server" : "clients stop using this API server"
    step.waitUntil = "new connections succeed"
    step.timeout = "1m"
    step.verify = [
      Check(
        "kubectl get --raw=/readyz",
        expect: "ok, ten times in a row, through the load balancer")
    ]
    step.ifItFails = "restore the load balancer's config and reload it"
    step.typicalDuration = "a minute"
    return [step]
  }

  private func reload(_ site: BalancerSite, _ state: MigrationState) -> [String] {
    let kind = site.balancer.kind
    guard kind == .haproxy || kind == .nginx else { return [] }
    if let node = site.node, isDown(node.name, in: state) {
      return ["# \(node.name) is down, so change \(site.title) when it is back"]
    }
    guard let host = site.host else {
      return Shell.manual("reload \(kind.rawValue)", until: "\(kind.rawValue) is reloaded")
    }
    return validation(of: kind, on: host) + [on(host, "sudo systemctl reload \(kind.rawValue)")]
  }

  private func validation(of kind: LoadBalancer.Kind, on host: String) -> [String] {
    switch kind {
    case .haproxy: [on(host, "sudo haproxy -c -f /etc/haproxy/haproxy.cfg")]
    case .nginx: [on(host, "sudo nginx -t")]
    default: []
    }
  }

  /// Returns whether a machine's etcd member is dead and has not been replaced yet.
  func isDown(_ machine: String, in state: MigrationState) -> Bool {
    sides.members.indices.contains { index in
      member(index).node == machine && !isAlive(index)
        && !migration.liveVoters(state).contains(index)
    }
  }
}

internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The differences between FROM and TO in anything but their machines.
struct SettingChanges {
  let from: Cluster
  let to: Cluster

  /// Whether a fact that TO lacks has been removed. Other formats show only a part of the cluster.
  private var areSpecs: Bool { from.formats == [.haplan] && to.formats == [.haplan] }

  /// The flags that name a machine or list the members, which the steps for those set.
  private static func isPerMachine(_ flag: String) -> Bool {
    ["etcd-servers", "name", "advertise-address", "bind-address"].contains(flag)
      || flag.hasSuffix("-urls")
      || flag.hasPrefix("initial-")
  }

  /// An imperative for each component whose flags differ, such as `on kube-scheduler, set --v=2`.
  var flags: [String] {
    Component.allCases.flatMap { component -> [String] in
      let (old, new) = (from.invocations(of: component), to.invocations(of: component))
      let edits = new.compactMap { invocation -> (machine: String?, text: String)? in
        guard let before = old.first(where: { $0.machine == invocation.machine }) ?? old.first
        else { return nil }
        return self.edits(from: before, to: invocation).map { (invocation.machine, $0) }
      }
      return edits.map(\.text).uniqued.map { text in
        let machines = edits.filter { $0.text == text }.compactMap(\.machine)
        let place =
          machines.isEmpty || machines.count == new.count ? "every machine" : Words.listed(machines)
        return "for \(component.program) on \(place), \(text)"
      }
    }
  }

  private func edits(from old: Invocation, to new: Invocation) -> String? {
    // A converted spec states these defaults, which the machines already use.
    let defaults = from.defaultsUnlikeInstaller(of: old.component).filter {
      old.flag($0.key) == nil
    }

    let set = new.flags.filter { flag in
      !Self.isPerMachine(flag.name) && flag.text != nil
        && !defaults.contains { $0.key == flag.name && $0.value == flag.text }
        && ![flag.value, .withheld].contains(old.flag(flag.name)?.flag.value)
    }.map { flag in
      let text = flag.text ?? ""
      return Redactor.value(text, ofFlag: flag.name) == text
        ? "--\(flag.name)=\(text)" : "--\(flag.name) to its value in the target"
    }
    let removed = old.flags.filter {
      areSpecs && [nil, new.machine ?? old.machine].contains(old.machine)
        && !Self.isPerMachine($0.name) && new.flag($0.name) == nil
    }
    .map { "--\($0.name)" }
    let clauses = [("set", set), ("remove", removed)].filter { !$1.isEmpty }.map {
      "\($0) \(Words.listed($1))"
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", and ")
  }

  /// An imperative for the load balancers that have to route to more of the API servers that stay.
  var backends: [String] {
    func reached(_ balancer: LoadBalancer, _ cluster: Cluster) -> Set<String> {
      Set(cluster.apiServers(behind: balancer).map { cluster.apiServers[$0].name })
    }
    let kept = Set(from.apiServers.map(\.name)).intersection(to.apiServers.map(\.name))
    let changes = from.balancers.compactMap { old -> (name: String, servers: [String])? in
      guard let new = to.balancers.first(where: { $0.name == old.name }) else { return nil }
      let servers = reached(new, to).intersection(kept)
      // A spec lists no backends for a load balancer that fails to start.
      return servers.isEmpty || servers == reached(old, from).intersection(kept)
        ? nil : (old.name, servers.sorted())
    }
    return changes.map(\.servers).uniqued.map { servers in
      let names = changes.filter { $0.servers == servers }.map(\.name)
      return
        "make \(Words.listed(names)) route to \(servers.count == kept.count ? "every API server" : "only " + Words.listed(servers))"
    }
  }

  /// Returns the differences that no step covers, as imperatives. `balancers` are the changes that steps
  /// make, and `retired` the machines from which steps move the dependencies.
  func remainingWork(besides balancers: BalancerChanges, retired: [String]) -> [String] {
    let (old, new) = (facts(of: from), facts(of: to))
    let moved = from.dependencies.filter {
      $0.replicas.compactMap(\.machine).contains(where: retired.contains)
    }
    .map { "\($0.kind.noun) \($0.name)" }
    let covered =
      moved + (balancers.added + balancers.removed).map { subject(of: $0.balancer) }
    let changed = new.filter { !covered.contains($0.subject) }.compactMap {
      subject, value -> String? in
      guard let before = old.first(where: { $0.subject == subject })?.value else {
        guard areSpecs else { return nil }
        return "set up \(subject)" + (value.isEmpty ? "" : " (\(value))")
      }
      guard before != value, !value.isEmpty else { return nil }
      return "change \(subject) to \(value)" + (before.isEmpty ? "" : ", from \(before)")
    }
    let gone = old.map(\.subject).filter { subject in
      areSpecs && !covered.contains(subject) && !new.contains { $0.subject == subject }
    }
    return changed + gone.map { "remove \($0)" }
  }

  /// Returns a load balancer as a subject, under its name in FROM if TO only spells that differently.
  private func subject(of balancer: LoadBalancer) -> String {
    let index = HostTable(from.balancers) { [$0.name] }[balancer.name]
    return "load balancer \(index.map { from.balancers[$0].name } ?? balancer.name)"
  }

  private func facts(of cluster: Cluster) -> [(subject: String, value: String)] {
    var facts: [(subject: String, value: String)] = []
    if let version = cluster.kubernetesVersion {
      facts.append(("the Kubernetes version", "v" + version.value.trimmingPrefix("v")))
    }
    if let backup = cluster.backup, !backup.isDefault {
      facts.append(("the etcd backup", backup.phrase))
    }
    for (component, instances) in [
      (Component.controllerManager, cluster.controllerManagers), (.scheduler, cluster.schedulers),
    ] {
      guard let path = cluster.path(of: instances) else { continue }
      facts.append(
        (
          "the kubeconfig of \(component.program)",
          path == .endpoint ? "the endpoint" : "its local API server"
        ))
    }
    facts += cluster.overrides.map {
      ("the \($0.name ?? "second") etcd cluster", Words.counted($0.members.count, "member"))
    }
    facts += cluster.balancers.filter { $0.kind != .nodeLocal }.map { balancer in
      let kind = balancer.kind == .other ? [] : [balancer.kind.rawValue]
      return (
        subject(of: balancer),
        (kind
          + [
            balancer.vip.map {
              "VIP \(HostName.addressKey($0.value))" + (balancer.usesBGP ? " announced by BGP" : "")
            }
          ]
          .compactMap(\.self)).joined(
            separator: " with ")
      )
    }
    return facts
      + cluster.dependencies.filter { [.external, .webhook].contains($0.kind) }.map { dependency in
        let replicas = dependency.replicas.map { replica in
          replica.machine
            ?? replica.domains.map { "\($0.level) \($0.names.joined(separator: "+"))" }.joined(
              separator: " ")
        }
        return (
          "\(dependency.kind.noun) \(dependency.name)",
          replicas.isEmpty ? "" : "replicas on \(Words.listed(replicas.sorted()))"
        )
      }
  }
}

internal import ClusterModel
internal import OutputSupport
internal import Syntax

/// The steps before etcd changes: new machines and settings.
extension MigrationContext {
  /// Whether the migration has any step.
  var hasWork: Bool {
    !migration.steps.isEmpty || !balancers.isEmpty || !configChanges.isEmpty || endpoint != nil
  }

  // MARK: Provisioning

  /// One step for each machine that later steps use and that does not exist yet.
  var provisioning: [Step] {
    let balancers = balancers.added.filter { $0.node == nil }.map {
      provision($0.name, address: $0.address, in: $0.balancer.domains)
    }
    // Cluster API and kOps create their machines themselves.
    guard tool != .clusterAPI, tool != .kops else { return balancers }
    return newMachines.map { machine in
      var step = provision(
        Self.machineName(machine), address: machine.hasAddress ? machine.host : nil,
        in: machine.domains)
      if tool == .kubespray, from.stated.workerNames.contains(step.target) {
        step.title = "Remove worker \(step.target), so that it can join again"
        step.duringNote =
          "its pods are evicted, because kubespray does not join a host that is already a node"
        step.run = [removal([step.target])]
        step.ifItFails = "fix the cause, and run the playbook again"
      }
      step.verify.append(
        Check(
          on(machine.host, "df -h /var/lib"),
          expect: "free space of three times etcd's DB SIZE, on a fast disk"))
      return step
    } + balancers
  }

  private static func machineName(_ element: MigrationElement) -> String {
    element.isStacked ? element.machine : element.name
  }

  private var newMachines: [MigrationElement] {
    let problem = sides.problem
    let isNew = problem.servers.map { $0.before == nil } + problem.members.map { $0.before == nil }
    // A machine that replaces another has a new name, which only the server's own name shows.
    let servers = sides.servers.map { server in
      var machine = server
      machine.node = server.name
      return machine
    }
    let all = Array(zip(servers + sides.members, isNew))
    let old =
      all.filter { !$0.1 }.map(\.0) + from.nodes.map { MigrationElement(machine: $0, in: from) }
    return all.filter(\.1).map(\.0).filter { new in
      !old.contains { $0.host == new.host && !$0.domains.differ(from: new.domains) }
    }.uniqued(by: { Self.machineName($0) }).uniqued(by: \.host)
  }

  private func provision(_ name: String, address: String?, in domains: [FailureDomain]) -> Step {
    var step = step(.provision, name, migration.start, migration.start)
    step.place = Self.describe(domains)
    let place = step.place.map { " in \($0)" } ?? ""
    let reach = address.map { "the address \(Visible.text($0))" } ?? "a DNS name and an address"
    step.duringNote = "the cluster is not affected"
    step.run = [
      "# create a new machine for \(name)\(place), with \(reach), and install the same software "
        + "versions as on its peers"
    ]
    step.waitUntil = "\(name) is running\(place)"
    step.timeout = "1h"
    step.verify = [
      Check(nil, expect: "it reaches the other machines, and its clock is synchronized")
    ]
    step.ifItFails = "fix or recreate the machine; the cluster does not use it yet"
    step.typicalDuration = "minutes to hours"
    return step
  }

  /// Returns `zone b and rack r2`, or `nil` without failure domains.
  static func describe(_ domains: [FailureDomain]) -> String? {
    let phrases = domains.map { place in
      // `improve` gives a new machine its own rack or host, under a name such as "rack of cp2".
      place.names.allSatisfy { $0.hasPrefix("\(place.level) of ") }
        ? "a separate \(DomainType(place.level).noun)"
        : "\(DomainType(place.level).noun) \(place.names.joined(separator: "+"))"
    }
    return phrases.isEmpty ? nil : Visible.text(Words.listed(phrases))
  }

  // MARK: Settings and dependencies

  /// One step for each setting that has to change.
  var configSteps: [Step] {
    configChanges.map { change in
      var step = manualStep(.changeConfig, "the cluster", migration.figures(migration.start))
      step.title = change.capitalizedFirst
      step.run = Shell.manual(change, until: "the config is changed")
      step.duringNote = "change one machine at a time, so that the others keep serving"
      step.ifItFails = "restore the previous config"
      return step
    }
  }

  /// Returns `moves` with a step that moves each dependency off a node before that node is retired.
  func addingDependencySteps(to moves: [Step]) -> [Step] {
    var steps = moves
    for dependency in from.dependencies where [.external, .webhook].contains(dependency.kind) {
      let old = dependency.replicas.compactMap(\.machine)
      let final = to.dependencies.first { $0.kind == dependency.kind && $0.name == dependency.name }
      var new = (final?.replicas ?? []).compactMap(\.machine).map { name in
        to.nodes.firstIndex { $0.name == name }.flatMap { sides.finalMachines[$0]?.name } ?? name
      }
      let stays = old.filter(new.contains)
      new.removeAll(where: old.contains)
      for node in old where sides.retiredMachines.contains(node) && !stays.contains(node) {
        let index = steps.firstIndex { $0.retires(node) } ?? steps.count
        let title = "\(dependency.kind.noun) \(Visible.text(dependency.name))"
        let target = new.isEmpty ? "another machine" : new.removeFirst()
        var step = manualStep(.changeConfig, title, figures(before: index, of: steps))
        step.run = Shell.manual(
          "move \(title) from \(node) to \(target)", until: "\(title) has moved")
        step.title = "Move \(title) to \(target)"
        step.duringNote = "the control plane needs it, so start the new replica first"
        step.ifItFails = "keep \(node) in service until the new replica is up"
        steps.insert(step, at: index)
      }
    }
    return steps
  }

  /// Returns the state before the step at `index`, which may be the end of `steps`.
  func figures(before index: Int, of steps: [Step]) -> MigrationReport.Figures {
    index > 0 ? steps[index - 1].after : migration.figures(migration.start)
  }

  /// Returns a step that changes neither etcd members nor API servers, without its commands.
  func manualStep(
    _ action: MigrationReport.Action, _ target: String, _ figures: MigrationReport.Figures
  ) -> Step {
    var step = Step(action, target, before: figures, after: figures)
    step.waitUntil = "new connections succeed"
    step.timeout = "10m"
    step.verify = [
      Check("kubectl get --raw=/readyz", expect: "ok, ten times in a row, through the endpoint")
    ]
    step.typicalDuration = "minutes"
    return step
  }
}

extension Step {
  /// Returns whether the step starts the control-plane components of a machine.
  func joins(_ machine: String?) -> Bool { action == .addAPIServer && isAbout(machine) }

  /// Returns whether the step takes a machine out of the cluster.
  func retires(_ machine: String?) -> Bool {
    [.removeBackend, .removeAPIServer, .removeMember].contains(action) && isAbout(machine)
  }

  private func isAbout(_ machine: String?) -> Bool {
    target.split(separator: ", ").contains { $0 == machine ?? "" }
  }
}

internal import ClusterModel
internal import Reporting
internal import Syntax

/// The steps before etcd changes: new machines, load balancers and settings.
extension MigrationContext {
  private var balancerChanges: BalancerChanges { BalancerChanges(from: from, to: to) }

  /// Whether the migration has any step.
  var hasWork: Bool {
    !migration.steps.isEmpty || !balancerChanges.isEmpty || !configChanges.isEmpty
  }

  // MARK: Provisioning

  /// One step for each machine that later steps use and that does not exist yet.
  var provisioning: [Step] {
    let balancers = balancerChanges.added.map {
      provision(Visible.text($0.name), address: $0.address?.value, in: $0.domains)
    }
    // Cluster API and kOps create their machines themselves.
    guard tool != .clusterAPI, tool != .kops else { return balancers }
    return newMachines.map { machine in
      var step = provision(
        Self.machineName(machine), address: machine.hasAddress ? machine.host : nil,
        in: machine.domains)
      step.verify.append(
        Check(
          on(machine.host, "df -h /var/lib"),
          expect: "free space of three times etcd's DB SIZE, on a fast disk"))
      return step
    } + balancers
  }

  private static func machineName(_ element: MigrationElement) -> String {
    element.isStacked ? element.node ?? element.name : element.name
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
    let old = all.filter { !$0.1 }.map(\.0) + from.nodes.map { MigrationElement($0) }
    return all.filter(\.1).map(\.0).filter { new in
      !old.contains { $0.host == new.host && !$0.domains.differ(from: new.domains) }
    }.firstOfEach(by: { Self.machineName($0) }).firstOfEach(by: \.host)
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
  private static func describe(_ domains: [FailureDomain]) -> String? {
    let phrases = domains.map { place in
      // `improve` gives a new machine its own rack or host, under a name such as "rack of cp2".
      place.names.allSatisfy { $0.hasPrefix("\(place.level) of ") }
        ? "a separate \(place.level)" : "\(place.level) \(place.names.joined(separator: "+"))"
    }
    return phrases.isEmpty ? nil : Visible.text(Wording.listed(phrases))
  }

  // MARK: Load balancers and settings

  /// Adds the new load balancers, then removes the old ones, so that one is always serving.
  var balancerSteps: [Step] {
    let changes = balancerChanges
    return changes.added.map { balancer in
      let name = Visible.text(balancer.name)
      let join = balancer.vip.map { "let it hold VIP \(Visible.text($0.value)) as a backup" }
      var step = manualStep(
        .addLoadBalancer, name,
        "on the new \(name), configure the current API servers as backends, then "
          + (join ?? "add it to the endpoint's DNS record or VIP"))
      step.place = Self.describe(balancer.domains)
      step.duringNote = "the other load balancers keep serving"
      step.ifItFails = "take the new load balancer out of service, and fix its config"
      return step
    }
      + changes.removed.map { balancer in
        let name = Visible.text(balancer.name)
        var step = manualStep(
          .removeLoadBalancer, name,
          "move the VIP or DNS record off the old \(name), then shut it down")
        step.place = Self.describe(balancer.domains)
        step.duringNote = "its clients reconnect through another load balancer"
        step.ifItFails = "put the old load balancer back in service"
        return step
      }
  }

  /// One step for each setting that has to change.
  var configSteps: [Step] {
    configChanges.map { change in
      var step = manualStep(.changeConfig, "the cluster", Visible.text(change))
      step.duringNote = "change one machine at a time, so that the others keep serving"
      step.ifItFails = "restore the previous config"
      return step
    }
  }

  private func manualStep(
    _ action: MigrationReport.Action, _ target: String, _ instruction: String
  ) -> Step {
    var step = step(action, target, migration.start, migration.start)
    step.run = ["# \(instruction)"]
    step.waitUntil = "new connections succeed"
    step.timeout = "10m"
    step.verify = [
      Check("kubectl get --raw=/readyz", expect: "ok, ten times in a row, through the endpoint")
    ]
    step.typicalDuration = "minutes"
    return step
  }
}

extension Array {
  /// Returns the first element for each distinct key.
  func firstOfEach(by key: (Element) -> String) -> [Element] {
    var seen: Set<String> = []
    return filter { seen.insert(key($0)).inserted }
  }
}

internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The machines and flags of a description, after its statements have been checked against each
/// other. Each ambiguity that this settles becomes a guess, and each contradiction a problem.
package struct DescribedCluster {
  var lists: [MachineEdit.List: Description.MachineList] = [:]
  /// The topology; `nil` if it is unknown, or if only some members are on control-plane nodes.
  var topology: Located<EtcdCluster.Topology>?
  /// Whether the members have no list of their own, apart from any witness.
  var areMembersOnNodes = false
  private(set) var settings: [Description.Setting]
  var guesses: [Located<Assumption>]
  var problems: [InputProblem]
  /// The machines that are disabled, retired or planned.
  package private(set) var uncounted: [MachineRow] = []
  private(set) var version: Located<String>?
  private(set) var endpoint: Located<String>?
  private(set) var endpointPolicy: Located<EndpointPolicy>?
  package let description: Description

  init(_ description: Description) {
    self.description = description
    endpointPolicy = description.endpointPolicy
    (settings, guesses, problems) = (
      description.settings, description.guesses, description.problems
    )
    topology = agreed(description.topologies, "the etcd topology") { $0.rawValue }
    version = agreed(description.versions, "the Kubernetes version") { version in
      KubernetesVersion.parse(version).map { "\($0.major).\($0.minor)" } ?? version
    }
    // An endpoint with a port says more than an address, wherever it is in the file.
    endpoint = description.endpoints.min {
      (EndpointURL.isBareHost($0.value) ? 1 : 0, $0.value) < (
        EndpointURL.isBareHost($1.value) ? 1 : 0, $1.value
      )
    }
    let all = description.lists + listsFromCountsPerDomain() + memberListsFromEndpoints()
    for role in MachineEdit.List.allCases { lists[role] = merged(all.filter { $0.role == role }) }
    addSingleBalancer()
    let witnesses = inService(description.witnesses) + takeEtcdOnlyMachines()
    settleTopology(witnesses: witnesses)
    moveDomainsToNodes()
    for role in MachineEdit.List.allCases {
      applyPlaces(to: role)
      applySpreads(to: role)
    }
    settleMembers(witnesses: witnesses)
    checkSettings()
    noteRepeatedNodes()
  }

  /// Assembly merges nodes that have the same name, which may hide a copy-and-paste mistake.
  private mutating func noteRepeatedNodes() {
    var seen: Set<String> = []
    for label in (lists[.nodes]?.machines ?? []).compactMap(\.label)
    where !seen.insert(label.value).inserted {
      guesses.append(label.map { .repeatedEntries(node: $0.withoutCredentials) })
    }
  }

  /// Returns the first value, and reports any that differs from it.
  private mutating func agreed<Value>(
    _ values: [Located<Value>], _ fact: String, _ describe: (Value) -> String
  ) -> Located<Value>? {
    guard let first = values.first else { return nil }
    if let other = values.first(where: { describe($0.value) != describe(first.value) }) {
      let (one, another) = (describe(first.value).prefix(60), describe(other.value).prefix(60))
      problems.append(
        InputProblem(
          "\(fact) is both \(one) and \(another); keep one of them", other.span,
          related: [.init("also set here", first.span)]))
    }
    return first
  }

  // MARK: Machines

  /// Decides whether lists such as `etcd.endpoints` are the members or what the API servers use.
  /// They are the latter if something else gives the members, and no flag is set.
  private mutating func memberListsFromEndpoints() -> [Description.MachineList] {
    guard let (list, setting) = description.endpointLists.first else { return [] }
    let stated = description.lists.filter { $0.role == .members }
    let areKnown = !stated.isEmpty || topology?.value == .stacked
    let count = stated.first?.machines.count
    let isURLs = list.machines.allSatisfy {
      $0.address.map { !EndpointURL.isBareHost($0.value) } == true
    }
    // As many endpoints as counted members identify those members.
    let identifies =
      count == list.machines.count && stated.allSatisfy { $0.machines.first?.label == nil }
    let others = description.endpointLists.dropFirst().map(\.list)
    guard isURLs, !settings.contains(where: { $0.flag.name == setting.flag.name }) else {
      return [list] + others
    }
    guard areKnown, !identifies else {
      // If there are two lists, the one that is named like the flag holds the flag's value.
      let flag = description.endpointLists.first {
        KeyTerms.words(of: $0.list.key).count == 2 && $0.list.key.inLowercase.hasSuffix("servers")
      }
      guard let flag else { return [list] + others }
      guard !others.isEmpty else {
        // The only list is both the members and the flag's value.
        endpointPolicy = endpointPolicy ?? Located(.all, list.span)
        return [list]
      }
      settings.append(flag.setting)
      return description.endpointLists.map(\.list).filter { $0.span != flag.list.span }
    }
    settings.append(setting)
    if !KeyTerms.words(of: list.key).joined().inLowercase.hasSuffix("etcdservers") {
      guesses.append(Located(.keyIsEtcdServers(list.key), list.span))
    }
    return others
  }

  /// Returns the lists that `masters_per_zone: 2` stands for.
  private mutating func listsFromCountsPerDomain() -> [Description.MachineList] {
    description.countsPerDomain.compactMap { each in
      guard let names = spreads(for: each.role).first(where: { $0.level == each.level })?.names
      else { return nil }
      let machine = MachineRow(span: each.count.span, evidence: [each.count.span])
      var machines = Array(
        repeating: machine, count: min(each.count.value * names.count, MachineLimit.most + 1))
      _ = machines.spread(over: names, level: each.level)
      return .init(role: each.role, key: each.key, span: each.count.span, machines: machines)
    }
  }

  /// Returns the machines that count, and records the others.
  private mutating func inService(_ machines: [MachineRow]) -> [MachineRow] {
    uncounted += machines.filter { $0.outOfService != nil }
    guesses += machines.compactMap(\.absence)
    return machines.filter { $0.outOfService == nil }
  }

  /// Adds the load balancer that one mapping describes as a machine.
  private mutating func addSingleBalancer() {
    let shared = description.balancer
    guard lists[.balancers] == nil, let host = shared.host else { return }
    lists[.balancers] = .init(
      role: .balancers, key: "host", span: host.span,
      machines: [.init(name: shared.name, address: host, span: host.span)])
  }

  /// Merges the lists of one role, which must have the same length.
  private mutating func merged(_ all: [Description.MachineList]) -> Description.MachineList? {
    func summed(_ lists: [Description.MachineList]) -> [Description.MachineList] {
      guard var sum = lists.first(where: \.coversOneDomain) else { return lists }
      sum.machines = lists.filter(\.coversOneDomain).flatMap(\.machines)
      return [sum] + lists.filter { !$0.coversOneDomain }
    }
    let stated = summed(all.filter { !$0.isGuess })
    // Beside a stated list, one without a role counts only if it places or details the same machines.
    let guessed = summed(all.filter(\.isGuess)).filter { list in
      stated.isEmpty
        || stated.contains { known in
          known.sizes.contains(list.machines.count)
            && list.machines.allSatisfy {
              list.coversOneDomain && ($0.label == nil || known.machines.first?.label == nil)
                || known.machines.firstIndex(ofSame: $0) != nil
            }
        }
    }
    let lists = stated + guessed
    let named = lists.filter { $0.machines.first?.label != nil }
    guard var base = named.max(by: { $0.machines.count < $1.machines.count }) ?? lists.first else {
      return nil
    }
    guard base.machines.count <= MachineLimit.most else {
      problems.append(MachineLimit.problem(at: base.span))
      return nil
    }
    for list in lists {
      let guess = list.isGuess ? Assumption.keyIsControlPlane(list.key) : nil
      guesses += [guess, list.assumption].compactMap { $0.map { Located($0, list.span) } }
    }
    // The longer lists go first, because they may include the machines that are out of service.
    for other in lists.sorted(by: { $0.machines.count > $1.machines.count })
    where other.span != base.span {
      if other.machines.count < base.machines.count { base.machines = inService(base.machines) }
      guard other.machines.count == base.machines.count else {
        problems.append(
          InputProblem(
            "`\(other.key)` gives \(Words.counted(other.machines.count, other.role.noun)), but "
              + "`\(base.key)` gives \(base.machines.count)", other.span,
            related: [.init("\(base.machines.count) here", base.span)]))
        continue
      }
      pair(&base, with: other)
    }
    base.machines = inService(base.machines)
    return base
  }

  /// Adds the facts of a second list to the same machines: by name or address, or else in order.
  private mutating func pair(
    _ base: inout Description.MachineList, with other: Description.MachineList
  ) {
    let places = other.machines.map { machine in base.machines.firstIndex(ofSame: machine) }
    let isMatched = Set(places.compactMap(\.self)).count == places.count
    let areDistinct = [base, other].allSatisfy {
      $0.machines.first?.label != nil || $0.machines.first?.domains.isEmpty == false
    }
    if !isMatched, areDistinct {
      guesses.append(Located(.sameOrder(base.key, other.key), other.span))
    }
    var machines = other.machines
    // Counts per zone say nothing about the order of machines that have their zones already.
    for index in machines.indices
    where machines[index].label == nil && !machines[index].domains.isEmpty {
      let known = base.machines[index].domains.map(\.names)
      if let match = machines[index...].firstIndex(where: {
        $0.domains.allSatisfy { known.contains($0.names) }
      }) {
        machines.swapAt(index, match)
      }
    }
    for (offset, machine) in machines.enumerated() {
      base.machines[isMatched ? places[offset] ?? offset : offset].absorb(machine)
    }
  }

  // MARK: Failure domains

  /// Gives each control-plane node the failure domains of the member and the load balancer on it.
  private mutating func moveDomainsToNodes() {
    for role in [MachineEdit.List.members, .balancers] {
      for (index, machine) in (lists[role]?.machines ?? []).enumerated() {
        guard let node = lists[.nodes]?.machines.firstIndex(ofSame: machine) else { continue }
        lists[.nodes]?.machines[node].absorb(machine.domains)
        lists[role]?.machines[index].node = node
      }
    }
  }

  /// Adds the failure domains that the file puts around a machine's own, such as the datacenter of its rack.
  private mutating func applyPlaces(to role: MachineEdit.List) {
    let places = Dictionary(grouping: description.places) { [$0.domain.level] + $0.domain.names }
    let nodes = Set((lists[.nodes]?.machines ?? []).compactMap(\.label?.value))
    for (index, var machine) in (lists[role]?.machines ?? []).enumerated()
    where !machine.domains.isEmpty {
      // The `host` of a member or a load balancer may be the node that it runs on.
      machine.domains.removeAll { $0.level == "host" && nodes.contains($0.names[0]) }
      var next = 0
      while next < machine.domains.count {
        let own = machine.domains[next]
        next += 1
        let outer = (places[[own.level] + own.names] ?? []).map(\.outer).filter { !$0.isEmpty }
        // Several sites may have a rack of this name.
        if Set(outer.map { $0.map(\.names) }).count == 1 { machine.absorb(outer[0]) }
      }
      lists[role]?.machines[index] = machine
    }
  }

  /// Returns the spreads that apply to a role, the most specific first.
  private func spreads(for role: MachineEdit.List) -> [Description.Spread] {
    let all = description.spreads.filter { !$0.isCounted } + description.spreads.filter(\.isCounted)
    let isStacked = role == .nodes && topology?.value == .stacked
    return all.filter { $0.role == role || isStacked && $0.role == .members }
      + all.filter { $0.role == nil }
  }

  /// The failure domains of one managed load balancer, which is in all that are listed for it.
  var managedBalancerDomains: [FailureDomain] {
    description.spreads.filter { $0.role == .balancers && !$0.isCounted }.map {
      FailureDomain(level: $0.level, names: $0.names.map(\.value), span: $0.node.span)
    }
  }

  private mutating func applySpreads(to role: MachineEdit.List) {
    guard var machines = lists[role]?.machines, !machines.isEmpty,
      role != .members || topology?.value != .stacked
    else { return }
    if role == .balancers, machines.count == 1, machines[0].domains.isEmpty,
      machines[0].balancer.completed(by: description.balancer).kind?.value == .cloud
    {
      machines[0].domains = managedBalancerDomains
      lists[role]?.machines = machines
      return
    }
    for spread in spreads(for: role) where !spread.names.isEmpty {
      let names = spread.names
      let known = Set(
        machines.flatMap(\.domains).filter { $0.level == spread.level }.flatMap(\.names))
      guard known.isEmpty else {
        // The list only repeats the failure domains that the machines have.
        let agrees =
          spread.isCounted ? known.count <= names.count : known.isSubset(of: names.map(\.value))
        if agrees { machines[0].evidence += names.map(\.span) }
        continue
      }
      let guess = machines.spread(over: names, level: spread.level)
      if names.count > 1, spread.role == nil || names.count != machines.count {
        guesses.append(Located(guess, spread.node.span))
      }
    }
    lists[role]?.machines = machines
  }

  // MARK: Flags

  /// Reports a flag that has two values for the same component and machine.
  private mutating func checkSettings() {
    let scopes = Dictionary(grouping: settings) {
      [$0.component?.program, $0.machine, $0.flag.name]
    }
    for own in scopes.values.sorted(by: { $0[0].flag.nameSpan < $1[0].flag.nameSpan })
    where Set(own.map(\.anchor)).count > 1 {
      let values = own.compactMap { setting in
        setting.flag.text.map { Located($0, setting.flag.valueSpan) }
      }
      if let other = values.first(where: { $0.value != values[0].value }) {
        problems.append(
          InputProblem(
            "--\(own[0].flag.name) has two different values; keep one of them", other.span,
            related: [.init("also set here", values[0].span)]))
      }
    }
    if let shared = settings.first(where: { $0.component == nil && $0.flag.text != "true" }) {
      guesses.append(Located(.sharedLeaseFlags, shared.flag.nameSpan))
    }
  }
}

extension Description.MachineList {
  /// The number of machines, with and without those that are out of service.
  fileprivate var sizes: [Int] { [machines.count, machines.count { $0.outOfService == nil }] }
}

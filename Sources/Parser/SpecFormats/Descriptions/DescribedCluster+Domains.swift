internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension DescribedCluster {
  /// The failure domains that the description names anywhere, of the types that its machines have. A
  /// new machine can go to one that is only listed, or that has only workers.
  var namedDomains: [[FailureDomain]] {
    let machines = lists.values.flatMap(\.machines)
    let levels = Set(machines.flatMap(\.domains).map(\.level))
    if levels.isEmpty { return [] }

    // `zones: 3` has generated names, which a search of the file cannot find.
    let countedSpreads = description.spreads.filter { levels.contains($0.level) && $0.isCounted }
    let generatedDomains = countedSpreads.flatMap { spread in
      spread.names.map { [FailureDomain(spread.level, $0)] }
    }

    var collector = DomainCollector(
      levels: levels, retiredSpans: Set(uncounted.flatMap(\.domains).map(\.span)))
    collector.visit(description.entries, within: [])
    return generatedDomains + collector.locations.filter { !$0.isEmpty }
  }

  /// Gives each control-plane node the failure domains of the member and the load balancer on it.
  mutating func moveDomainsToNodes() {
    for role in [MachineEdit.List.members, .balancers] {
      for (index, machine) in (lists[role]?.machines ?? []).enumerated() {
        guard let node = lists[.nodes]?.machines.firstIndex(ofSame: machine) else { continue }
        lists[.nodes]?.machines[node].absorb(machine.domains)
        lists[role]?.machines[index].node = node
      }
    }
  }

  /// Adds the failure domains that the file puts around a machine's own, such as the datacenter of its rack.
  mutating func addEnclosingDomains(to role: MachineEdit.List) {
    let placesByDomain = Dictionary(grouping: description.places) {
      [$0.domain.level] + $0.domain.names
    }
    let nodeNames = Set((lists[.nodes]?.machines ?? []).compactMap(\.label?.value))
    for (index, var machine) in (lists[role]?.machines ?? []).enumerated()
    where !machine.domains.isEmpty {
      // The `host` of a member or a load balancer may be the node that it runs on.
      machine.domains.removeAll { $0.level == "host" && nodeNames.contains($0.names[0]) }

      // The list grows during the loop: a rack adds its room, which then adds its site.
      var next = 0
      while next < machine.domains.count {
        let domain = machine.domains[next]
        next += 1

        let mentions = placesByDomain[[domain.level] + domain.names] ?? []
        let enclosing = mentions.map(\.outer).filter { !$0.isEmpty }
        // Several sites may have a rack of this name.
        let isUnambiguous = Set(enclosing.map { $0.map(\.names) }).count == 1
        if isUnambiguous { machine.absorb(enclosing[0]) }
      }
      lists[role]?.machines[index] = machine
    }
  }

  /// Returns the spreads, such as `zones: [a, b]`, that apply to a role, the most specific first.
  func spreads(for role: MachineEdit.List) -> [Description.Spread] {
    // Real names, as in `zones: [a, b]`, take precedence over those generated for `zones: 2`.
    let namedFirst =
      description.spreads.filter { !$0.isCounted } + description.spreads.filter(\.isCounted)
    // With stacked etcd, the zones of the members are those of the nodes.
    let hostsMembers = role == .nodes && topology?.value == .stacked
    let forThisRole = namedFirst.filter { $0.role == role || (hostsMembers && $0.role == .members) }
    let forAllRoles = namedFirst.filter { $0.role == nil }
    return forThisRole + forAllRoles
  }

  /// The failure domains of one managed load balancer, which is in all that are listed for it.
  var managedBalancerDomains: [FailureDomain] {
    description.spreads.filter { $0.role == .balancers && !$0.isCounted }.map {
      FailureDomain(level: $0.level, names: $0.names.map(\.value), span: $0.node.span)
    }
  }

  /// Distributes the machines of a role over lists of failure domains, such as `zones: [a, b]`.
  mutating func applySpreads(to role: MachineEdit.List) {
    guard var machines = lists[role]?.machines, !machines.isEmpty else { return }
    // Stacked members are in the failure domains of their nodes.
    if role == .members, topology?.value == .stacked { return }

    let isSingleManagedBalancer =
      role == .balancers && machines.count == 1
      && machines[0].balancer.completed(by: description.balancer).kind?.value == .cloud
    if isSingleManagedBalancer, machines[0].domains.isEmpty {
      machines[0].domains = managedBalancerDomains
    } else {
      for spread in spreads(for: role) where !spread.names.isEmpty { apply(spread, to: &machines) }
    }
    lists[role]?.machines = machines
  }

  /// Assigns `zones: [a, b]` to the machines round-robin (a, b, a), unless any of them already has
  /// a zone. The same goes for the other failure-domain types.
  private mutating func apply(_ spread: Description.Spread, to machines: inout [MachineRow]) {
    let names = spread.names
    let assigned = Set(
      machines.flatMap(\.domains).filter { $0.level == spread.level }.flatMap(\.names))
    guard assigned.isEmpty else {
      // The list counts as read if it agrees with the failure domains that the machines have.
      let agrees =
        spread.isCounted ? assigned.count <= names.count : assigned.isSubset(of: names.map(\.value))
      if agrees { machines[0].evidence += names.map(\.span) }
      return
    }

    let guess = machines.spread(over: names, level: spread.level)
    // The placement is certain with one zone, or if the role itself lists one zone per machine.
    let listsOneDomainPerMachine = spread.role != nil && names.count == machines.count
    if names.count > 1, !listsOneDomainPerMachine {
      guesses.append(Located(guess, spread.node.span))
    }
  }
}

/// Searches a description at every depth for the names of failure domains.
private struct DomainCollector {
  /// The failure-domain types to collect.
  let levels: Set<String>
  /// The locations of the failure domains of machines that are out of service.
  let retiredSpans: Set<Span>
  /// The results. Each is a combination of failure domains, such as a site and one of its racks.
  var locations: [[FailureDomain]] = []

  /// Collects the failure domains of a mapping, such as `rack: r1`, and then those below it.
  mutating func visit(_ entries: [DescriptionReader.Entry], within outer: [FailureDomain]) {
    var location = outer
    var sections: [(value: DataNode, level: String?)] = []
    for (key, value) in entries {
      // A node label has a prefix: `topology.kubernetes.io/zone`.
      let terms = KeyTerms(String(key.text.fields(at: "/").last ?? ""))
      let level = level(ofKey: key.text, terms: terms)
      if value.kind == .scalar {
        guard let level, let name = domainName(in: value) else { continue }
        location.append(FailureDomain(level, name))
      } else if Section(key: key.text) != .foreign {
        // Workers are normally ignored, but a new machine can go to their failure domains.
        let isRelevant = terms?.subject == .worker || !HarmlessKeys.contains((key, value))
        if isRelevant { sections.append((value, level)) }
      }
    }
    if location.count > outer.count { locations.append(location) }

    for (value, level) in sections {
      if let level {
        visitDomains(listedIn: value, level: level, within: location)
      } else {
        for mapping in [value] + value.children { visit(Array(mapping.entries), within: location) }
      }
    }
  }

  /// Collects the failure domains in `zones: [a, {name: b}]` or `zones: {a: …, b: …}`.
  private mutating func visitDomains(
    listedIn list: DataNode, level: String, within outer: [FailureDomain]
  ) {
    var domains = list.children.map { (name: $0.located ?? $0.located("name"), body: $0) }
    for (key, body) in list.entries where KeyTerms(key.text)?.has(.count) != true {
      domains.append((key.located, body))
    }

    for (name, body) in domains {
      var location = outer
      if let name { location.append(FailureDomain(level, name)) }
      locations.append(location)
      visit(Array(body.entries), within: location)
    }
  }

  /// Returns the type among `levels` that a key names, or `nil` for a count such as `zone_count`.
  private func level(ofKey key: String, terms: KeyTerms?) -> String? {
    guard let level = terms?.level ?? MachineRow.types(of: key).first?.name else { return nil }
    return levels.contains(level) && terms?.has(.count) != true ? level : nil
  }

  /// Returns the name in a scalar, unless it is a number, a list, a placeholder or a retired machine's.
  private func domainName(in value: DataNode) -> Located<String>? {
    guard value.number == nil, let name = value.located, !value.text.hasSubstring(","),
      !retiredSpans.contains(name.span), !Placeholder.isUnfilled(name.value)
    else { return nil }
    return name
  }
}

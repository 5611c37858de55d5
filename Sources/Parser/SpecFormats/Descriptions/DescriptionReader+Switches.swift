internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the values that turn a part of the cluster on or off.
extension DescriptionReader {
  /// Reads `keepalived: true`, `enabled: true` or `external_etcd: false`.
  mutating func readSwitch(_ entry: Entry, isOn: Bool, keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    if let kind = keyTerms.balancerKinds.first, scope.role == .balancers {
      if isOn, keyTerms.hasOnly(.balancer(kind), .enabled),
        keyTerms.subject == .loadBalancer || keyTerms.terms.count == 1
      {
        readBalancerKinds(keyTerms, at: entry.key.span, scope)
        return true
      }
      // `keepalived: false` adds nothing. `managed: false` rules out a cloud load balancer, and so
      // implies load balancer hosts that may be unlisted.
      if keyTerms.terms.count == 1, kind != .cloud {
        markAsRead(entry.value.span)
        return true
      }
    }
    if readBalancerSwitch(Located(isOn, entry.value.span), keyTerms, scope) { return true }

    if keyTerms.terms == [.enabled] {
      // `enabled: true` adds nothing. `readMapping` handles the sections that can be disabled.
      if isOn { markAsRead(entry.value.span) }
      return isOn
    }

    // The vocabulary reads `no` as "number", so `no_external_etcd: true` would lose its negation.
    guard !keyTerms.has(.count) else { return false }
    return readTopology(isOn: isOn, entry, keyTerms, scope)
  }

  /// Reads whether the API has a load balancer, as in `loadBalancer: true` or `lb: {enabled: false}`.
  @discardableResult
  mutating func readBalancerSwitch(_ isOn: Located<Bool>, _ keyTerms: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let terms = scope.pathTerms
    let isForAPI = terms.subjects.allSatisfy {
      [.nodes, .balancers].contains(MachineEdit.List($0))
    }
    guard scope.role == .balancers, isForAPI, !scope.isIn(.foreign), !scope.isInsideMachine,
      keyTerms.namesClusterPart || keyTerms.has(.enabled)
    else { return false }

    // `external_lb: true` states a load balancer, but `external_lb: false` leaves room for another kind.
    let isAboutAnyKind = terms.hasOnly(.enabled)
    guard isAboutAnyKind || (isOn.value && terms.hasOnly(.enabled, .topology(.external))) else {
      return false
    }
    if result.hasBalancer?.value != true { result.hasBalancer = isOn }
    if isOn.value { markAsRead(isOn.span) }
    return true
  }

  /// Reads a load balancer, a VIP or an etcd topology that has `enabled: false`.
  mutating func readDisabledSection(_ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope) -> Bool {
    if keyTerms.subject == .loadBalancer || keyTerms.has(.vip) {
      readBalancerSwitch(Located(false, entry.value.span), keyTerms, scope)
    } else {
      guard keyTerms.topology != nil, readTopology(isOn: false, entry, keyTerms, scope) else {
        return false
      }
    }
    markAsRead(entry.value.span)
    return true
  }

  /// Reads `external_etcd: true`, `stacked: false` or `etcd_on_masters: true`.
  mutating func readTopology(isOn: Bool, _ entry: Entry, _ keyTerms: KeyTerms, _ scope: Scope)
    -> Bool
  {
    let subjects = scope.pathTerms.subjects
    let isAboutEtcd = subjects.last == .component(.etcd)
    let isOnNodes =
      keyTerms.subjects.contains(.controlPlane) && subjects.contains(.component(.etcd))
    // Unlike `external`, `stacked` can only be about etcd.
    let saysStacked = entry.key.text.inLowercase.hasSubstring("stacked")
    guard isAboutEtcd || isOnNodes || saysStacked else { return false }
    guard let topology = keyTerms.topology ?? (isOnNodes ? .stacked : nil) else { return false }

    let opposite: EtcdCluster.Topology = topology == .stacked ? .external : .stacked
    result.topologies.append(Located(isOn ? topology : opposite, entry.key.span))
    if isOn, Self.hasNoMembers(entry.value) { result.emptyTopologies.append(entry) }
    return true
  }

  /// Returns whether a value is like `[]`, `0`, `{}` or `{endpoints: [], caFile: ca.crt}`.
  private static func hasNoMembers(_ value: DataNode) -> Bool {
    if value.isBlank || value.number == 0 { return true }
    guard value["enabled"] == nil else { return false }

    let memberValues = value.entries.filter { key, _ in
      [.machines, .endpoint, .address, .count].contains { KeyTerms(key.text)?.has($0) == true }
    }.map(\.value)
    return !memberValues.isEmpty && memberValues.allSatisfy(hasNoMembers)
  }
}

extension Description {
  /// Drops each topology that only the key of an empty value names, as in `external_endpoints: []`,
  /// if another statement contradicts it. Templates often have such keys for both topologies.
  /// `inherited` is the default topology, which `external: {}` overrides but an empty list does not.
  mutating func dropEmptyTopologies(inheriting inherited: EtcdCluster.Topology? = nil) {
    let stated = topologies.first { topology in
      !emptyTopologies.contains { $0.key.span == topology.span }
    }
    // Stacked etcd needs no members of its own, so `local: {}` is a complete statement.
    let stacked = topologies.first { $0.value == .stacked }

    for (key, value) in emptyTopologies {
      let isBareSection = value.kind == .mapping && value.count == 0
      guard let winner = (stated ?? stacked)?.value ?? (isBareSection ? nil : inherited),
        let index = topologies.firstIndex(where: { $0.span == key.span && $0.value != winner })
      else { continue }

      topologies.remove(at: index)
      lists.removeAll { $0.machines.isEmpty && value.span.contains($0.span) }
      inert += [key.span, value.span]
    }
  }
}

internal import ClusterModel
internal import Syntax

/// A keepalived that only holds an address belongs to a proxy, and does not add a route to the API servers.
extension [BalancerDrafts.Draft] {
  /// Merges each such keepalived into the proxies on its machine, or else into a proxy that has none.
  mutating func mergeHoldersIntoProxies(endpoint: Located<String>?, machines: MachineTable) {
    guard contains(where: \.onlyHoldsAddresses) else { return }

    mergeHoldersByMachine(endpoint: endpoint)
    mergeRemainingHolders(machines: machines)
  }

  private mutating func mergeHoldersByMachine(endpoint: Located<String>?) {
    let endpointHost = endpoint.map { HostName.addressKey($0.value) }
    var proxiesByHost: [String: [Int]] = [:]
    for (index, draft) in enumerated() where !draft.onlyHoldsAddresses {
      if let host = draft.host { proxiesByHost[host, default: []].append(index) }
    }

    var merged: Set<Int> = []
    for (index, keepalived) in enumerated() where keepalived.onlyHoldsAddresses {
      guard let host = keepalived.host, let proxies = proxiesByHost[host] else { continue }
      addVIPs(of: keepalived, toProxies: proxies, endpointHost: endpointHost)
      merged.insert(index)
    }
    self = indices.filter { !merged.contains($0) }.map { self[$0] }
  }

  private mutating func addVIPs(
    of keepalived: Element, toProxies proxies: [Int], endpointHost: String?
  ) {
    let holdsEndpoint = keepalived.fact.vrrp.contains { instance in
      instance.addresses.contains { HostName.key($0.value) == endpointHost }
    }
    for proxy in proxies where self[proxy].fact.vrrp.isEmpty {
      self[proxy].fact.vrrp = keepalived.fact.vrrp

      // One proxy must be meant to serve the endpoint, even if all listen only on loopback.
      if holdsEndpoint, proxies.allSatisfy({ self[$0].isNodeLocal }) {
        self[proxy].fact.kind = self[proxy].format == .nginx ? .nginx : .haproxy
      }
    }
  }

  /// Pairs the remaining holders with the proxies that have no VIP. A directory or a file name often stands
  /// for a program, so two of them do not show two machines.
  private mutating func mergeRemainingHolders(machines: MachineTable) {
    func isOnNode(_ draft: Element) -> Bool { draft.host.flatMap { machines[$0] } != nil }

    let holders = indices.filter { self[$0].onlyHoldsAddresses }
    var programs = indices.filter { self[$0].lacksHolder }.grouped(by: { self[$0].programName })
    let isOnlyPair = holders.count == 1 && programs.count == 1

    var merged: Set<Int> = []
    // Several holders on control-plane nodes are a route of their own, each to its node's API server.
    for index in holders where isOnlyPair || !isOnNode(self[index]) {
      let holder = self[index]
      let match = programs.firstIndex { sections in
        let proxy = self[sections[0]]
        return !(isOnNode(holder) && isOnNode(proxy)) && !holder.hasOtherAddress(than: proxy)
      }
      guard let match else { continue }

      for section in programs.remove(at: match) {
        self[section].fact.vrrp = holder.fact.vrrp

        let isNamedAfterProgram = self[section].programName == self[section].fact.kind.rawValue
        if isOnNode(holder) || isNamedAfterProgram && holder.name != holder.fact.kind.rawValue {
          self[section].rename(after: holder)
          self[section].host = holder.host
        }
      }
      merged.insert(index)
    }
    self = indices.filter { !merged.contains($0) }.map { self[$0] }
  }
}

extension BalancerDrafts.Draft {
  fileprivate var onlyHoldsAddresses: Bool {
    fact.kind == .keepalived && fact.backends == nil && !fact.vrrp.isEmpty
  }

  /// Whether it is a shared proxy whose machine has no keepalived config.
  fileprivate var lacksHolder: Bool { fact.kind.isProxy && !isNodeLocal && fact.vrrp.isEmpty }

  /// Returns whether the configs show that the two run on different machines.
  fileprivate func hasOtherAddress(than proxy: Self) -> Bool {
    let virtual = fact.vrrp.flatMap(\.addresses).map { HostName.addressKey($0.value) }
    let (own, others) = (Set(ownAddresses), Set(proxy.ownAddresses).subtracting(virtual))
    return !own.isEmpty && !others.isEmpty && own.isDisjoint(with: others)
  }
}

extension [BalancerDrafts.Draft] {
  /// Removes the keepalived of other services' machines, such as DNS servers, if another VIP is known to be the API's.
  mutating func removeOtherServices(endpoint: Located<String>?, machines: MachineTable) {
    let host = endpoint.map { HostName.addressKey($0.value) }
    let apiHolders = filter { draft in
      guard let vip = draft.fact.vip else { return false }
      return HostName.addressKey(vip.value) == host || draft.fact.backends?.value.isEmpty == false
    }
    if apiHolders.isEmpty { return }

    let apiVIPs = apiHolders.compactMap(\.fact.vip?.value)
    // An instance in the same election has a mistyped VIP.
    let routerIDs = Set(apiHolders.flatMap(\.fact.vrrp).compactMap(\.routerID.value))
    removeAll { draft in
      guard draft.fact.kind == .keepalived, draft.fact.backends == nil, let vip = draft.fact.vip
      else { return false }
      let isOnNode =
        draft.host.flatMap { machines[$0] }.map { machines.nodes[$0].isControlPlane } == true
      return !isOnNode && !apiVIPs.contains(vip.value)
        && routerIDs.isDisjoint(with: draft.fact.vrrp.compactMap(\.routerID.value))
    }
  }
}

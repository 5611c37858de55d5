internal import ClusterModel
internal import Syntax

/// The etcd clusters that `--etcd-servers-overrides` names: `group/resource#url;url`, separated by
/// commas (k8s.io/apiserver pkg/server/options/etcd.go).
struct OverrideFlags {
  /// One override cluster, which several resources may share.
  struct Store {
    var resources: [Located<String>]
    /// The endpoints, each with the machine whose API server lists it, or `nil` for all machines.
    var endpoints: [(url: Located<String>, machine: String?)]
  }

  private(set) var stores: [Store] = []

  init(_ flagSets: [FlagSet], file: (FileID) -> SourceFile?) {
    for set in flagSets where set.component == .apiServer {
      guard let flag = set.flag("etcd-servers-overrides"),
        let entries = flag.list(in: file(flag.valueSpan.file))
      else { continue }
      for entry in entries {
        let halves = entry.value.split(separator: "#", omittingEmptySubsequences: false)
        guard halves.count == 2, halves[0].hasSubstring("/") else { continue }
        let urls = halves[1].split(separator: ";").map { Located(String($0), entry.span) }
        add(Located(String(halves[0]), entry.span), urls.map { ($0, set.machines.name) })
      }
    }
  }

  /// Adds endpoints to the store with the same resource or the same endpoints, or to a new store.
  private mutating func add(
    _ resource: Located<String>, _ endpoints: [(url: Located<String>, machine: String?)]
  ) {
    guard !endpoints.isEmpty else { return }
    let urls = Set(endpoints.map(\.url.value))
    let index = stores.firstIndex { store in
      store.resources.contains { $0.value == resource.value }
        || Set(store.endpoints.map(\.url.value)) == urls
    }
    guard let index else {
      stores.append(Store(resources: [resource], endpoints: endpoints))
      return
    }
    if !stores[index].resources.contains(where: { $0.value == resource.value }) {
      stores[index].resources.append(resource)
    }
    for endpoint in endpoints
    where !stores[index].endpoints.contains(where: {
      $0.url.value == endpoint.url.value && $0.machine == endpoint.machine
    }) {
      stores[index].endpoints.append(endpoint)
    }
  }
}

extension ClusterBuilder {
  /// Builds the override clusters that only the flag defines, except those that are the main
  /// cluster.
  mutating func buildFlagOverrides(
    _ described: [EtcdCluster], main: EtcdCluster, _ lists: [EndpointList]
  ) -> [EtcdCluster] {
    let stores = OverrideFlags(flagSets, file: file).stores
    if stores.isEmpty { return [] }
    func key(_ resource: String) -> String {
      resource.hasSubstring("/") ? resource : "/\(resource)"
    }
    let known = Set(described.flatMap(\.resources).map { key($0.value) })
    let urls = main.members.flatMap { $0.clientURLs + $0.listenURLs } + lists.flatMap(\.endpoints)
    let own = Set(urls.compactMap { EndpointURL.parse($0.value) }.map(EndpointKey.init))
    return stores.compactMap { store in
      let keys = store.endpoints.compactMap { EndpointURL.parse($0.url.value) }
        .map(EndpointKey.init)
      guard let first = store.resources.first, !keys.isEmpty, !keys.allSatisfy(own.contains),
        !store.resources.contains(where: { known.contains(key($0.value)) })
      else { return nil }
      let name = first.value.split(separator: "/").last.map(String.init) ?? first.value
      let facts = members(of: store, besides: main)
      return EtcdCluster(
        name: name, topology: nil,
        members: resolve(facts, prefix: name, topology: nil),
        membership: isComplete(store)
          ? .namedByEndpoints(first.span) : .atLeast(max(1, facts.count)),
        anchor: first.span, resources: store.resources)
    }
  }

  /// Returns whether the endpoints list all members. A single name may be a load balancer, and a
  /// loopback address means one member per node.
  private func isComplete(_ store: OverrideFlags.Store) -> Bool {
    let urls = store.endpoints.compactMap { EndpointURL.parse($0.url.value) }
    if urls.contains(where: \.isLoopback) { return nodeCountEvidence.span != nil }
    return urls.count > 1 || urls.allSatisfy { IPAddress.parse($0.host) != nil }
  }

  /// Returns one member per endpoint. A loopback endpoint yields one on each machine that uses it.
  private func members(
    of store: OverrideFlags.Store, besides main: EtcdCluster
  ) -> [MemberFact] {
    var memberHosts = HostTable()
    for member in main.members {
      guard let node = member.node else { continue }
      for url in (member.clientURLs + member.peerURLs).compactMap({ EndpointURL.parse($0.value) })
      where !url.isLoopback { memberHosts.add(url.host, at: node) }
    }
    var facts: [MemberFact] = []
    var seen: Set<String> = []
    for (text, machine) in store.endpoints {
      guard let url = EndpointURL.parse(text.value) else { continue }
      if url.isLoopback {
        let asking = machine.map { [$0] } ?? nodes.filter(\.isControlPlane).map(\.name)
        for name in asking where seen.insert(name).inserted {
          var fact = MemberFact(span: text.span)
          fact.node = Located(name, text.span)
          facts.append(fact)
        }
      } else if seen.insert(HostName.endpointKey(url)).inserted {
        var fact = MemberFact(span: text.span)
        fact.name = Located(url.host, text.span)
        fact.clientURLs = [text]
        fact.node = Located(
          (machines[url.host] ?? memberHosts[url.host]).map { nodes[$0].name } ?? url.host,
          text.span)
        facts.append(fact)
      }
    }
    return facts
  }
}

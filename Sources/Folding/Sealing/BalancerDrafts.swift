internal import ClusterModel
internal import Syntax

/// The balancers of a cluster's documents, folded: keepalived and a proxy on one machine are one balancer
/// with a virtual address, and a balancer that is described and whose configuration is given too is
/// one. What its program reads counts.
struct BalancerDrafts {
  /// A balancer before its backends are resolved.
  struct Draft {
    var name: String
    /// The program that it is a section of.
    var program: LoadBalancer.Program?
    var fact: BalancerFact
    let format: FormatName
    /// The name of the node that it may run on.
    var host: String?
    /// Whether a description tells of it; else its program reads what is said.
    let isDescribed: Bool

    /// Puts it where a description does.
    mutating func stand(like described: Draft) {
      host = described.fact.node?.value ?? host
      fact.node = fact.node ?? described.fact.node
      fact.address = fact.address ?? described.fact.address
      let levels = Set(fact.domains.map(\.level))
      fact.domains += described.fact.domains.filter { !levels.contains($0.level) }
    }
  }

  private(set) var all: [Draft] = []
  private(set) var conflicts: [Conflict] = []

  /// `endpoint` tells which of several virtual addresses is the API's, `nodeNames` which node a
  /// machine is where the two are called differently.
  init(_ documents: [Document], endpoint: Located<String>?, nodeNames: [String: String]) {
    var described: [Draft] = []
    let servers = Set(
      documents.filter { $0.part.roles.contains(Component.apiServer.program) }.map(\.file))
    for document in documents {
      // A script of its own sets up a machine of its own, and a page says in prose which one it is about.
      let isApart =
        document.part.machineStated == nil
        && (document.isPage || document.isScript && !servers.contains(document.file))
      for fact in document.part.balancers {
        var draft = Self.draft(fact, of: document, nodeNames)
        if isApart { draft.host = fact.node?.value }
        // What each machine has for itself is told by the configuration of each.
        let isKnown = fact.kind == .nodeLocal && all.contains { $0.name == draft.name }
        if isKnown, !fact.name.isEmpty { continue }
        if draft.isDescribed { described.append(draft) } else { all.append(draft) }
      }
    }
    foldKeepalived(endpoint)
    foldDumps()
    for index in all.indices { all[index].fact.chooseAddress(endpoint) }
    spread(
      over: described.filter { $0.format == .ansibleInventory && $0.fact.kind == .haproxy })
    for draft in described { add(described: draft) }
  }

  /// A configuration of no machine that an inventory has is that of all its balancers; where there are as
  /// many as these, each has one.
  private mutating func spread(over hosts: [Draft]) {
    let programs = Set(all.map(\.program)).sorted { ($0?.name ?? "") < ($1?.name ?? "") }
    guard !hosts.isEmpty, !programs.contains(nil), [1, hosts.count].contains(programs.count),
      !hosts.contains(where: { host in all.contains { $0.host == host.name } })
    else { return }
    all = hosts.enumerated().flatMap { place, host in
      all.filter { $0.program == programs[place % programs.count] }.map { draft in
        var own = draft
        own.name = draft.fact.section.map { "\(host.name)/\($0)" } ?? host.name
        own.program = draft.program.map { .init(name: host.name, place: $0.place) }
        own.stand(like: host)
        // Each has a priority of its own, whatever the copy says.
        if programs.count == 1, place > 0 { own.fact.vrrp = [] }
        return own
      }
    }
  }

  private static func draft(
    _ fact: BalancerFact, of document: Document, _ nodeNames: [String: String]
  ) -> Draft {
    let machine = document.part.isWhole ? nil : document.machine
    let own = fact.name.isEmpty ? machine ?? fact.kind.rawValue : fact.name
    var fact = fact
    if fact.name.isEmpty { fact.address = fact.address ?? document.part.machineHint }
    let isNamed = !fact.name.isEmpty
    return Draft(
      name: fact.section.map { "\(own)/\($0)" } ?? own,
      program: isNamed ? nil : .init(name: own, place: document.part.anchor), fact: fact,
      format: document.part.format,
      host: fact.node?.value ?? machine.map { nodeNames[$0] ?? $0 },
      isDescribed: document.part.isDescription)
  }

  /// Why nobody gets through who comes by the address of a proxy's machine; `nil` also where another
  /// balancer may stand before it, which sends the header that it waits for.
  func mismatch(of draft: Draft, for endpoint: Located<String>?) -> Located<TLSMismatch>? {
    let own = draft.fact.mismatch
    guard own == nil || own?.value == .awaitsHeader else { return own }
    guard [.haproxy, .nginx, .envoy].contains(draft.format), draft.fact.kind != .nodeLocal,
      let wanted = endpoint.flatMap({ HostPort.parse($0.value) }), let port = wanted.port,
      [draft.fact.vip, draft.fact.address].contains(where: { address in
        address.map { HostName.key($0.value) } == HostName.key(wanted.host)
      }), let first = draft.fact.listens.first
    else { return nil }
    let isHeard = all.contains { other in
      other.program == draft.program
        && other.fact.listens.contains { listen in
          let number = listen.value.split(separator: ":").last.flatMap { Int($0) } ?? 0
          let host = HostPort.parse(listen.value)?.host ?? ""
          return number == 0
            || number == port && Self.hears(host, at: wanted.host, isBoth: draft.format == .envoy)
        }
    }
    return isHeard ? own : Located(.listensElsewhere, first.span)
  }

  /// Whether all that a balancer sends to are other balancers, each of which leads to API servers.
  func leadsToOthers(_ draft: Draft) -> Bool {
    let hosts = (draft.fact.backends?.value ?? []).map { HostName.key($0.host) }
    let doors = all.filter { $0.name != draft.name && $0.fact.backends?.value.isEmpty == false }
      .flatMap { [$0.fact.address, $0.fact.vip] }.compactMap { $0.map { HostName.key($0.value) } }
    return !hosts.isEmpty && hosts.allSatisfy(doors.contains)
  }

  /// Whether a socket on one address accepts what comes to another; what a name stands for is not known.
  private static func hears(_ host: String, at wanted: String, isBoth: Bool) -> Bool {
    guard let own = IPAddress.parse(host) else { return host != "localhost" }
    guard let wanted = IPAddress.parse(wanted) else { return !own.isLoopback }
    let isEvery = own.bytes.allSatisfy { $0 == 0 }
    return own == wanted || isEvery && (isBoth || own.bytes.count == wanted.bytes.count)
  }

  /// keepalived that balances nothing itself gives its addresses to the proxies of its machine. One that
  /// listens to the machine alone is no way in for others, unless the clients' address is there.
  private mutating func foldKeepalived(_ endpoint: Located<String>?) {
    let door = endpoint.flatMap { HostPort.parse($0.value) }.map { HostName.key($0.host) }
    var proxies: [String: [Int]] = [:]
    for (index, draft) in all.enumerated() where !Self.onlyHoldsAddresses(draft) {
      if let host = draft.host { proxies[host, default: []].append(index) }
    }
    var folded: Set<Int> = []
    for (index, draft) in all.enumerated() where Self.onlyHoldsAddresses(draft) {
      guard let host = draft.host, let targets = proxies[host] else { continue }
      for target in targets where all[target].fact.vrrp.isEmpty {
        all[target].fact.vrrp = draft.fact.vrrp
        let isAlone = targets.allSatisfy { all[$0].fact.kind == .nodeLocal }
        let isDoor = draft.fact.vrrp.contains { instance in
          instance.addresses.contains { HostName.key($0.value) == door }
        }
        if isAlone, isDoor {
          all[target].fact.kind = all[target].format == .nginx ? .nginx : .haproxy
        }
      }
      folded.insert(index)
    }
    all = all.indices.filter { !folded.contains($0) }.map { all[$0] }
  }

  /// Amazon's dumps name a balancer and its targets in two answers, neither of which names the other:
  /// where there is one of each, they are of one balancer.
  private mutating func foldDumps() {
    let dumps = all.indices.filter { all[$0].format == .aws }
    let named = dumps.filter { all[$0].fact.backends == nil }
    let targets = dumps.filter { all[$0].fact.backends != nil }
    guard let balancer = named.first, let group = targets.first, dumps.count == 2,
      named.count == 1
    else { return }
    all[balancer].fact.backends = all[group].fact.backends
    all[balancer].fact.mayHaveMoreBackends = all[group].fact.mayHaveMoreBackends
    all.remove(at: group)
  }

  private static func onlyHoldsAddresses(_ draft: Draft) -> Bool {
    draft.fact.kind == .keepalived && draft.fact.backends == nil && !draft.fact.vrrp.isEmpty
  }

  /// What a description adds to the balancer that it tells of. Between two descriptions that differ the
  /// fact is not known.
  private mutating func add(described draft: Draft) {
    guard let twin = all.firstIndex(where: { $0.name == draft.name }) else {
      all.append(draft)
      return
    }
    // The other sections of its program stand there too.
    let (main, program) = (all[twin].fact, all[twin].program)
    for index in all.indices
    where index == twin || program != nil && all[index].program == program {
      all[index].stand(like: draft)
    }
    let (name, areEqual) = (draft.name, all[twin].isDescribed)
    // One that listens to its own machine alone may be meant for others.
    if main.kind == .nodeLocal { all[twin].fact.kind = draft.fact.kind }
    all[twin].fact.vip = choose("vip of \(name)", main.vip, draft.fact.vip, areEqual, false) {
      [$0]
    }
    all[twin].fact.backends = choose(
      "backends of \(name)", main.backends, draft.fact.backends, areEqual, true
    ) { list in list.filter { !$0.isBackup }.map(\.text.value) }
  }

  /// `hosts` are what two values are compared and told by.
  private mutating func choose<Value>(
    _ name: String, _ first: Located<Value>?, _ second: Located<Value>?, _ areEqual: Bool,
    _ changesCount: Bool, hosts: (Value) -> [String]
  ) -> Located<Value>? {
    guard let first, let second else { return first ?? second }
    func keys(_ fact: Located<Value>) -> Set<String> {
      Set(hosts(fact.value).map { HostName.key(HostPort.parse($0)?.host ?? $0) })
    }
    guard keys(first) != keys(second) else { return first }
    func text(_ fact: Located<Value>) -> Located<String> {
      let names = hosts(fact.value)
      return fact.map { _ in names.count == 1 && !changesCount ? names[0] : Conflict.list(names) }
    }
    conflicts.append(
      Conflict(fact: name, first: text(first), second: text(second), changesCount: changesCount))
    return areEqual ? nil : first
  }
}

extension BalancerFact {
  /// The virtual address that counts: the one that the endpoint names, else the one that it listens
  /// on, else the first.
  mutating func chooseAddress(_ endpoint: Located<String>?) {
    guard vip == nil else { return }
    let addresses = vrrp.flatMap(\.addresses)
    let wanted = ([endpoint].compactMap(\.self) + listens).compactMap { HostPort.parse($0.value) }
    let hosts = wanted.map { HostName.key($0.host) }
    vip = addresses.first { hosts.contains(HostName.key($0.value)) } ?? addresses.first
  }
}

internal import ClusterModel
internal import Syntax

/// Gives each failure domain of a cluster one name of its own. Rack `r1` in two sites is two racks, and
/// `R1` is `r1`.
struct DomainNames {
  /// For a type and a lowercase name, the wider domains that it occurs in, by their type.
  private var scopes: [[String]: [String: Set<String>]] = [:]
  /// For a type and a lowercase name, its first spelling.
  private var spellings: [[String]: String] = [:]
  private var guesses: [Located<Assumption>] = []

  /// Returns the documents with these names, and a guess for each spelling that was replaced.
  static func resolve(in documents: [Document]) -> ([Document], guesses: [Located<Assumption>]) {
    let documents = DomainSynonyms.resolve(in: documents)
    var names = DomainNames()
    for document in documents {
      for domains in document.part.machineDomains where domains.count > 1 { names.record(domains) }
    }
    let hasRepeats = names.scopes.values.contains { $0.values.contains { $0.count > 1 } }
    let resolved = documents.map { document in
      // A spec's names are exact, and failure-domain-lookalike reports those that are too similar.
      let isExact = document.part.format == .haplan && !document.part.stated.isDescription
      guard hasRepeats || !isExact, document.part.machineDomains.contains(where: { !$0.isEmpty })
      else { return document }
      return document.changed { part in
        part.mapDomains { isExact ? names.qualified($0) : names.respelled(names.qualified($0)) }
      }
    }
    return (resolved, names.guesses.uniqued(by: \.value))
  }

  private static func key(_ domain: FailureDomain) -> [String] {
    [domain.level] + domain.names.map(\.inLowercase)
  }

  private mutating func record(_ domains: [FailureDomain]) {
    for domain in domains where DomainType(domain.level).has(.local) {
      for outer in domains where DomainType(outer.level).scopes(DomainType(domain.level)) {
        scopes[Self.key(domain), default: [:]][outer.level, default: []].insert(
          outer.names[0].inLowercase)
      }
    }
  }

  /// Prefixes each repeated name with the wider domains that tell it apart. Without them, it is unknown.
  private func qualified(_ domains: [FailureDomain]) -> [FailureDomain] {
    domains.compactMap { domain in
      let levels = (scopes[Self.key(domain)] ?? [:]).filter { $1.count > 1 }.keys.sorted {
        (DomainType($0).rank ?? 0, $0) < (DomainType($1).rank ?? 0, $1)
      }
      let prefix = levels.compactMap { level in domains.first { $0.level == level }?.names[0] }
      guard prefix.count == levels.count else { return nil }
      return prefix.isEmpty ? domain : domain.within(prefix)
    }
  }

  private mutating func respelled(_ domains: [FailureDomain]) -> [FailureDomain] {
    domains.map { domain in
      var domain = domain
      for (index, name) in domain.names.enumerated() {
        let first = spellings[[domain.level, name.inLowercase]] ?? name
        spellings[[domain.level, name.inLowercase]] = first
        guard first != name, !domain.isExact else { continue }
        domain.names[index] = first
        guesses.append(
          Located(.sameDomain(level: domain.level, first: first, second: name), domain.span))
      }
      return domain
    }
  }
}

extension ClusterFragment {
  var machineDomains: [[FailureDomain]] {
    nodes.map(\.domains) + etcdHosts.map(\.domains) + members.map(\.domains)
      + balancers.map(\.domains)
  }

  /// Replaces the failure domains of each machine.
  mutating func mapDomains(_ transform: ([FailureDomain]) -> [FailureDomain]) {
    func map<Machine>(_ all: inout [Machine], _ domains: WritableKeyPath<Machine, [FailureDomain]>)
    {
      for index in all.indices {
        all[index][keyPath: domains] = transform(all[index][keyPath: domains])
      }
    }
    map(&nodes, \.domains)
    map(&etcdHosts, \.domains)
    map(&members, \.domains)
    map(&balancers, \.domains)
    stated.additionalDomains = stated.additionalDomains.map(transform).filter { !$0.isEmpty }
    for index in overrides.indices { map(&overrides[index].members, \.domains) }
    for index in stated.dependencies.indices {
      map(&stated.dependencies[index].replicas, \.domains)
    }
  }
}

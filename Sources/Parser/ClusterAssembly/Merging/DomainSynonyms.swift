internal import ClusterModel
internal import Syntax

/// Gives each failure-domain type of a spec or a description one name, so that `zones: a` on a dependency
/// is the `zone: a` of a node. The first spelling on a machine wins.
struct DomainSynonyms {
  /// The names in use for each canonical name, in order of precedence.
  private var names: [String: [String]] = [:]

  static func resolve(in documents: [Document]) -> [Document] {
    documents.map { document in
      guard document.part.format == .haplan, mayHaveSynonyms(document.part) else { return document }
      let synonyms = DomainSynonyms(of: document.part, among: documents)
      return document.changed { synonyms.rename(in: &$0) }
    }
  }

  private static func mayHaveSynonyms(_ part: ClusterFragment) -> Bool {
    func hasSynonym(_ domains: [FailureDomain]) -> Bool {
      domains.contains { DomainType.canonicalName(of: $0.level) != $0.level }
    }
    return !part.stated.dependencies.isEmpty || !part.stated.webhooks.isEmpty
      || part.stated.failureRates != nil || part.nodes.contains { hasSynonym($0.domains) }
      || part.members.contains { hasSynonym($0.domains) }
      || part.balancers.contains { hasSynonym($0.domains) }
  }

  private init(of part: ClusterFragment, among documents: [Document]) {
    let own = part.machineDomains.map { $0.map(\.level) }.uniqued
    let others = documents.flatMap(\.part.machineDomains).map { $0.map(\.level) }.uniqued
    let replicas =
      part.stated.dependencies.flatMap(\.replicas)
      + part.stated.webhooks.flatMap { $0.replicas ?? [] }
    let rates = part.stated.failureRates?.classes.keys.sorted() ?? []

    let placed = own + others + replicas.map { $0.domains.map(\.level) }
    for levels in placed + [part.stated.levels, rates] {
      // Side by side, as `feed` and `pdu` may be, two synonyms are different types.
      for (type, spellings) in Dictionary(grouping: levels, by: DomainType.canonicalName)
      where names[type] == nil || spellings.count > 1 {
        names[type] = (names[type, default: []] + spellings).uniqued
      }
    }
  }

  private func name(for level: String) -> String {
    DomainType.synonym(of: level, among: names[DomainType.canonicalName(of: level)] ?? []) ?? level
  }

  private func renamed(_ domains: [FailureDomain]) -> [FailureDomain] {
    domains.map { domain in
      var domain = domain
      domain.level = name(for: domain.level)
      return domain
    }
  }

  private func renamed<Value>(_ rates: [String: Value]) -> [String: Value] {
    let pairs = rates.sorted { $0.key < $1.key }.map { (name(for: $0.key), $0.value) }
    return Dictionary(pairs) { first, _ in first }
  }

  private func rename(in part: inout ClusterFragment) {
    part.mapDomains(renamed)
    for (index, webhook) in part.stated.webhooks.enumerated() {
      part.stated.webhooks[index].replicas = webhook.replicas?.map {
        Dependency.Replica(machine: $0.machine, domains: renamed($0.domains))
      }
    }
    part.stated.levels = part.stated.levels.map(name)
    part.stated.failureRates = part.stated.failureRates.map {
      FailureRates(classes: renamed($0.classes), elements: renamed($0.elements))
    }
  }
}

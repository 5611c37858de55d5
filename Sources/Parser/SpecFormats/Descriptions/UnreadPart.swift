internal import ClusterModel
internal import FormatSupport
package import Syntax

/// An unread value of a known key, or an unknown key with everything below it.
package struct UnreadPart {
  /// The keys above a part.
  struct Context {
    /// The keys, without those that name a machine or a failure domain.
    var path: [String] = []
    var terms = KeyTerms()
    /// The list of machines that the part is in.
    var list: DataNode?
    /// The mapping that has the key; `nil` at the top level.
    var section: DataNode?
    /// The list that the value is an item of.
    var sequence: DataNode?

    var isInMachineList: Bool { list != nil }
  }

  let key: DataNode
  let value: DataNode
  let context: Context
  /// The flag, if the part is one word of a command line.
  var flag: Located<String>?

  /// The name to report: the flag, or the key with up to two keys above it. It never includes a value.
  var name: String {
    func withoutValue(_ key: String) -> String {
      String(key.withoutCredentials.prefix { $0 != "=" }.prefix(60))
    }
    if let flag { return withoutValue(flag.value) }

    let parentKeys = isColumn ? [] : Array(context.path.suffix(2))
    return (parentKeys + [key.text]).map(withoutValue).joined(separator: ".")
  }

  /// Whether the key is a column of a server list, which needs no path.
  private var isColumn: Bool { context.isInMachineList && context.path == ["servers"] }

  /// The place to report: the value if the key is known, and otherwise the key.
  var span: Span {
    if let flag { return flag.span }
    return value.isNonEmptyScalar && KeyTerms.isKnown(key.text) ? value.valueSpan : key.span
  }

  /// Whether the key is about machines, their placement, latency, failover or a requirement.
  var mentionsFaultTolerance: Bool {
    let words = (context.path.suffix(1) + [key.text]).flatMap(KeyTerms.words).map(\.inLowercase)
    if words.contains(where: Self.isAboutAvailability) { return true }

    // A time in milliseconds is a latency or a timer, and either can decide an election.
    let namesLatency = words.contains(where: ["rtt", "latency", "roundtrip", "trip"].contains)
    let isMilliseconds = value.text.first?.isNumber == true && value.text.hasSuffix("ms")
    if namesLatency || isMilliseconds { return true }

    guard let lastWord = KeyTerms.words(of: key.text).last, let meaning = KeyTerms(lastWord) else {
      return mayCountMachines
    }
    return meaning.terms.contains { term in
      switch term {
      case .subject, .machines, .count, .address, .endpoint, .vip, .role, .learner, .voting,
        .witness, .backends, .topology, .domain, .election, .timing:
        true
      default: false
      }
    }
  }

  private static func isAboutAvailability(_ word: String) -> Bool {
    if word == "ha" || DescriptionReader.isSurvivalVerb(word) { return true }
    return ["availab", "redundan", "failover", "require", "quorum"].contains(where: word.hasPrefix)
  }

  /// Whether the value is a small number in a section about the cluster or its failure domains, as in
  /// `regions: {north: 2}`.
  private var mayCountMachines: Bool {
    guard let number = value.number, (0...9).contains(number), let section = context.path.last
    else { return false }
    if DomainType.meant(by: section, among: DomainType.known.map(\.name)) != nil { return true }

    guard let sectionTerms = KeyTerms(section) else { return false }
    return sectionTerms.has(.kubernetes) || sectionTerms.namesClusterPart
  }

  /// Whether the part says nothing. An empty list of backends or etcd endpoints may mean that there are none.
  var isEmpty: Bool { value.isBlank && !listsTargets }

  /// Whether the part is a blank `etcd_servers`, which stacked etcd does not need.
  var isBlankEndpointList: Bool { value.isBlank && DescriptionReader.isEndpointsFlag(key.text) }

  /// Whether the key lists a load balancer's backends or the API servers' etcd endpoints.
  var listsTargets: Bool {
    if DescriptionReader.isEndpointsFlag(key.text) { return true }
    guard let terms = KeyTerms(key.text), terms.has(.backends) else { return false }
    return (context.terms + terms).subject == .loadBalancer
  }

  /// The values below the key that are not harmless, each with the keys above it.
  var leaves: [UnreadPart] {
    let mappings = ([value] + value.children).filter { $0.kind == .mapping }
    let keyTerms = KeyTerms(key.text)
    // The keys below a failure-domain type or `backends` are names, and a typo is the cause of everything
    // below it.
    guard flag == nil, !mappings.isEmpty, keyTerms?.domainType == nil, spellingHint == nil,
      !listsTargets
    else {
      return [self]
    }

    var inner = context
    inner.path.append(key.text)
    inner.sequence = nil
    inner.terms = context.terms + (keyTerms ?? KeyTerms.ifLastWordIsKnown(key.text) ?? KeyTerms())
    return mappings.flatMap { mapping in
      inner.section = mapping
      let entries = mapping.entries.filter { !HarmlessKeys.contains($0, below: inner.path) }
      return entries.flatMap { UnreadPart(key: $0.key, value: $0.value, context: inner).leaves }
    }
  }

  /// Returns the entries below a node at any depth, apart from the harmless ones.
  package static func entries(below node: DataNode) -> [DescriptionReader.Entry] {
    if node.kind == .scalar { return [] }
    return node.items.flatMap(entries)
      + node.entries.filter { !HarmlessKeys.contains($0) }.flatMap {
        [$0] + entries(below: $0.value)
      }
  }
}

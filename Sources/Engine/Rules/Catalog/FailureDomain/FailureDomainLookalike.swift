import ClusterModel
import Syntax

struct FailureDomainLookalike: Rule {
  static let about = RuleMetadata(
    name: "failure-domain-lookalike", category: .failureDomain, grades: [.warning],
    summary: "Two failure-domain names differ only in case, whitespace or punctuation.",
    rationale: """
      A spec's names are compared exactly, so `eu-1a` and `EU-1a` are two zones. If they are really the same \
      zone, machines that fail together are counted as independent, and fault tolerance is \
      overestimated.
      """,
    remedy:
      "Spell each name consistently, and give different failure domains clearly distinct names.",
    sources: ["kubernetes.io, labels: values are compared exactly"],
    examples: [
      .bad(ExampleCluster.nodes(in: "zone: a", "zone: ⟦A⟧", "zone: b")),
      .good(ExampleCluster.nodes(in: "zone: a1", "zone: a2", "zone: a3")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let cluster = view.cluster
    if cluster.levels.isEmpty { return [] }
    var places: [FailureDomain] = []
    for node in cluster.nodes { places += node.domains }
    for balancer in cluster.balancers { places += balancer.domains }
    for etcd in cluster.etcdClusters {
      for member in etcd.members { places += member.domains }
    }
    // Ruling out lookalikes first saves 3% of the specs benchmark.
    var spellings = places.map(\.level).uniqued
    for place in places { spellings += place.names }
    spellings = spellings.uniqued
    let mayLookAlike =
      spellings.contains { $0.hasSubstring(".") }
      || spellings.map(Self.normalized).uniqued.count < spellings.count
    guard mayLookAlike else { return [] }
    let levels = places.map { (what: "levels", name: $0.level, place: $0) }
    let names = places.flatMap { place in
      place.names.map { (what: place.level, name: $0, place: place) }
    }
    var first: [[String]: (name: String, place: FailureDomain)] = [:]
    var told: Set<[String]> = []
    return (levels + names).compactMap { what, name, place in
      let key = [Self.normalized(what), Self.normalized(name)]
      // A short hostname also matches its fully qualified form.
      let short = Self.host(ofFullName: name).map { [key[0], Self.normalized($0)] }
      guard let known = first[key] ?? short.flatMap({ first[$0] }) ?? first[key + ["in full"]]
      else {
        first[key] = (name, place)
        if let short { first[short + ["in full"]] = (name, place) }
        return nil
      }
      guard known.name != name, told.insert(key + [name]).inserted else { return nil }
      let kind = what == "levels" ? "failure-domain types" : Words.plural(what)
      var violation = Violation(
        "`\(name)` and `\(known.name)` look alike, but are counted as separate \(kind)",
        at: place.span)
      violation.related = [.init("spelled `\(known.name)` here", at: known.place.span)]
      violation.help = "if they are the same, use one spelling for both"
      violation.subject = "\(what):\(name)"
      violation.doubt = Doubt(
        reaching: [.sharedFailure(.domain(place.level))], "`\(name)` may be `\(known.name)`",
        step: "use one spelling, or suppress \(Self.about.name) if they really differ",
        at: place.span)
      return violation
    }
  }

  /// Returns the first label of a fully qualified name, such as `esx-4` for `esx-4.corp.example`.
  private static func host(ofFullName name: String) -> String? {
    let labels = name.fields(at: ".", keepsEmpty: true)
    guard labels.count > 2, let end = labels.last, end.count > 1, end.allSatisfy(\.isLetter) else {
      return nil
    }
    return String(labels[0])
  }

  /// Normalizes the differences that a reader overlooks: case, digit width, whitespace, quotes, a
  /// trailing dot and the choice of word separator, which is dropped between a letter and a digit.
  private static func normalized(_ name: String) -> String {
    if name.utf8.allSatisfy(\.isLowercase) { return name }
    let words = name.inLowercase.split { character in
      character.isWhitespace
        || character.asciiValue.map("\"'`-_".utf8.contains)
          ?? "“”„‘’‚«»\u{200B}".contains(character)
    }
    var normalized = ""
    for word in words {
      let word =
        word.allSatisfy(\.isASCII)
        ? String(word) : word.map { $0.wholeNumberValue.map { String($0) } ?? String($0) }.joined()
      let isApart = normalized.last?.isNumber == word.first?.isNumber
      normalized += (normalized.isEmpty || !isApart ? "" : "-") + word
    }
    return normalized.hasSuffix(".") ? String(normalized.dropLast()) : normalized
  }
}

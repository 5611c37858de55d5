internal import Syntax

/// A type of failure domain, such as a zone or a rack. Any name is valid, and `known` has those that
/// haplan recognizes in the user's own words.
public struct DomainType: Sendable {
  /// A property of all domains of a type.
  public enum Trait: Sendable {
    /// They are far apart.
    case distant
    /// Each has its own link to the others, which can be cut.
    case linked
    /// They are often separate layer 2 networks.
    case routed
    /// Their names repeat: every site may have a rack `r1`.
    case local
    /// They cut across the other types, and a machine may be in several for redundancy.
    case crossing
    /// Kubernetes has a topology label for them.
    case labeled
    /// Each is a single physical machine.
    case machine
    /// Naming one only says where a cluster is.
    case location
    /// A description may list them, or group its machines by them.
    case section
  }

  /// The name in specs, requirements and reports.
  public private(set) var name: String
  /// The word with which a sentence counts the domains.
  public private(set) var noun: String
  /// The depth at which the type nests, or `nil` if it has none. Of two equal ranks, either may be wider.
  public private(set) var rank: Int?
  private var traits: Set<Trait> = []
  /// The keys, columns and variables that state the type, as `Words.normalized` writes them.
  public private(set) var synonyms: [String] = []
  /// The words that only suggest the type. A key with one is reported instead of read.
  private var hints: [String] = []
  /// The types that a requirement for this one refers to, in a cluster that lacks it.
  private var substitutes: [String] = []

  /// The well-known types, widest first.
  public static let known: [DomainType] = [
    .init("provider", [.distant, .location]),
    .init("city", [.distant, .location], hints: "city"),
    .init("region", rank: 0, [.distant, .linked, .labeled, .location], synonyms: "region"),
    .init(
      "zone", rank: 1, [.linked, .routed, .labeled, .section],
      synonyms: "zone az availabilityzone failuredomain faultdomain 可用区",
      substitutes: "site datacenter"),
    .init(
      "site", rank: 1, [.distant, .linked, .section, .location],
      synonyms: "site location standort colo",
      hints: "facility campus"),
    .init(
      "datacenter", rank: 1, [.distant, .linked, .section, .location],
      synonyms: "datacenter datacentre dc rz 机房"),
    .init("building", rank: 2, [.local, .location], synonyms: "building"),
    // Beside a site, as in NetBox, a location is a room.
    .init(
      "room", rank: 3, [.routed, .local, .section], synonyms: "room serverroom location",
      hints: "hall floor"),
    .init(
      "rack", rank: 4, [.routed, .local, .section], synonyms: "rack cabinet", hints: "row switch"),
    .init("chassis", rank: 5, [.local, .machine], synonyms: "chassis enclosure parentdevice"),
    .init(
      "hypervisor", rank: 6, [.section, .machine],
      synonyms: "hypervisor hostnode targetnode proxmoxnode pvenode hostsystemid",
      hints: "node esx esxi pve proxmox kvm hv", substitutes: "host"),
    .init(
      "host", rank: 6, [.machine],
      synonyms: "host esxi esxihost esxhost pve pvehost proxmoxhost kvmhost vmhost physicalhost",
      substitutes: "hypervisor"),
    .init("datastore", []),
    .init(
      "power", noun: "power feed", [.crossing],
      synonyms: "power powerfeed feed powerfeeds feeds powercircuit circuit pdu pdufeed",
      hints: "ups"),
  ]

  private static let byName = Dictionary(uniqueKeysWithValues: known.map { ($0.name, $0) })
  private static let bySynonym = Dictionary(
    known.flatMap { type in type.synonyms.map { ($0, [type]) } }, uniquingKeysWith: +)

  private init(
    _ name: String, noun: String? = nil, rank: Int? = nil, _ traits: Set<Trait>,
    synonyms: String = "", hints: String = "", substitutes: String = ""
  ) {
    self.name = name
    self.noun = noun ?? name
    self.rank = rank
    self.traits = traits
    self.synonyms = synonyms.split(separator: " ").map(String.init)
    self.hints = hints.split(separator: " ").map(String.init)
    self.substitutes = substitutes.split(separator: " ").map(String.init)
  }

  /// Returns the type with a name. A synonym, such as a spec's `dc`, has the rank and the distance of its type.
  public init(_ name: String) {
    self = Self.byName[name] ?? Self.stated(by: name).first ?? DomainType(name, [])
    guard self.name != name else { return }
    self.name = name
    noun = name
    traits.subtract([.labeled, .crossing])
  }

  /// Returns the types that a key or a column can state, the most likely first.
  public static func stated(by key: String) -> [DomainType] {
    bySynonym[Words.normalized(key)] ?? []
  }

  /// Returns the type that a lowercase word states or suggests.
  public static func suggested(by word: String) -> DomainType? {
    known.first { $0.hints.contains(word) } ?? bySynonym[word]?.first
  }

  /// Returns the name that all spellings of a type share: `zone` for `Zones` or `az`.
  public static func canonicalName(of word: String) -> String {
    if byName[word] != nil { return word }
    let singular = singular(word)
    return (byName[singular] ?? stated(by: word).first ?? stated(by: singular).first)?.name
      ?? singular
  }

  private static func singular(_ name: String) -> String {
    String(name.inLowercase.dropLast(name.inLowercase.hasSuffix("s") ? 1 : 0))
  }

  /// Returns the closest of `names` that is a spelling of the same type as `word`.
  public static func synonym(of word: String, among names: [String]) -> String? {
    if names.contains(word) { return word }
    let canonical = canonicalName(of: word)
    return names.first { singular($0) == singular(word) } ?? names.first { $0 == canonical }
      ?? names.first { canonicalName(of: $0) == canonical }
  }

  /// Returns the one of a cluster's types that the user means by a word such as `Zones` or `dc`.
  public static func meant(by word: String, among names: [String]) -> String? {
    synonym(of: word, among: names)
      ?? byName[canonicalName(of: word)]?.substitutes.firstResult { synonym(of: $0, among: names) }
  }

  /// Returns whether all domains of the type have a trait.
  public func has(_ trait: Trait) -> Bool { traits.contains(trait) }

  /// Returns whether the names of another type are unique only within one domain of this type.
  public func scopes(_ other: DomainType) -> Bool {
    other.has(.local) && (has(.distant) || has(.local) && rank ?? 0 < other.rank ?? 0)
  }
}

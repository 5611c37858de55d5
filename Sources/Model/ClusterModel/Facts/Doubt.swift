public import Syntax

/// Something in the files that suggests that the real cluster differs from its model.
public struct Doubt: Sendable {
  /// The cause.
  public enum Kind: Sendable, Hashable {
    case assumption(Assumption)
    case missingFact(MissingFact)
    /// Only a sample, a page, a template or a variable's default gives the number of nodes.
    case count(CountSource)
    case rival(Rival)
    /// No cluster is known to run from the files, as with notes, an example or an unused template.
    case sample
    /// The input is the spec that `haplan init` writes, with nothing changed.
    case starter
    case placeholder
    case madeUp(MadeUpValue)
    /// A file sets a deciding setting to a value that haplan does not know.
    case unknownSetting(DecidingSetting)
    /// A key that could change the result was not understood.
    case unreadKey(name: String, value: String)
    /// The files do not show the whole path from clients to the API servers.
    case clientPath
    /// The VIP may stay on this machine if all of its backends are down.
    case vipHolder(String)
    case vrrpPriority
    /// The only etcd endpoint is not a member, and may be a proxy.
    case etcdProxy

    /// No file says where this dependency runs.
    case dependencyPlacement(String)
    /// A rule suspects a fault, such as two machines that are really one.
    case finding
  }

  /// A result that the doubt limits.
  public enum Reach: Sendable, Hashable {
    /// The headline, which gets a `?` whatever the requirements are.
    case headline
    /// Every requirement about failures or availability.
    case topology
    /// Those of them that include the loss of a failure domain, or of one of this type.
    case domains(of: String? = nil)
    /// Those of them that need the path from clients to the API servers.
    case clientAccess
    /// Those of them whose failures can take down every load balancer that was found.
    case foundBalancers
    /// Those of them that are not met without these nodes.
    case nodes([String])
    /// Those of them that a control plane with this many nodes could miss.
    case nodeCount(Int)
    /// Those of them that are not met if two machines, or two failure domains, are really one.
    case sharedFailure(FailureClass)
    /// Those of them that depend on a value that a fix made up.
    case madeUp(MadeUpValue)
    /// Every limit on the takeover time.
    case takeover
    /// The limits that are not met if the assumption is wrong.
    case slowerTakeover
    /// The requirements from another file that the cluster misses.
    case unmetPolicy
    /// Some findings, which are at most warnings.
    case findings(Findings)
  }

  /// The findings that would be wrong if a doubt is justified.
  public enum Findings: Sendable, Hashable {
    /// Those that depend on the number of control-plane nodes, which these files give.
    case nodeCount(statedIn: Set<FileID>)
    /// Those that depend on etcd's members.
    case members
    /// Those that assume that there are no machines besides the ones that were found.
    case foundMachines
    /// Those about the size of an etcd cluster that only `--etcd-servers-overrides` lists.
    case override(name: String?)
    case domains(of: String)
    case loadBalancers
    /// Those that report the node at this location as a single point of failure.
    case singlePoint(at: Span)
    case located(in: Set<FileID>)
  }

  public let kind: Kind
  public let reach: [Reach]
  /// The cause, as a clause.
  public let reason: String
  public let need: Need
  public let span: Span

  public init(_ kind: Kind, reach: [Reach], _ reason: String, need: Need, at span: Span) {
    self.kind = kind
    self.reach = reach
    self.reason = reason
    self.need = need
    self.span = span
  }

  /// Creates the doubt that a rule's finding raises. `step` is the imperative that settles it.
  public init(reaching reach: [Reach], _ reason: String, step: String, at span: Span) {
    self.init(.finding, reach: [.headline] + reach, reason, need: .edit(step), at: span)
  }

  /// The rival, if that is the cause.
  public var rival: Rival? { if case .rival(let rival) = kind { rival } else { nil } }
}

extension [Doubt] {
  /// Returns the first doubt that limits a result.
  public func first(reaching reach: Doubt.Reach) -> Doubt? { first { $0.reach.contains(reach) } }
}

/// The input that settles a doubt or a finding. `NextSteps` chooses the step that provides it.
public enum Need: Sendable {
  case topic(MissingFact.Topic)
  case fact(MissingFact)
  /// The values that run, of the settings that decide the failover time.
  case timings
  /// The choice between a rival and the source in use.
  case choice(Rival)
  /// An edit to config that is ambiguous as it is written, as an imperative.
  case edit(String)
}

extension Cluster {
  /// Returns the cluster with more doubts that its files alone do not show.
  public func adding(_ doubts: [Doubt]) -> Cluster {
    if doubts.isEmpty { return self }
    var stated = stated
    stated.raisedDoubts += doubts
    return with(stated: stated)
  }
}

public import Syntax

/// A setting that decides a verdict or a failover time. Every mention of one has to be accounted for.
public enum DecidingSetting: String, CaseIterable, Sendable {
  case leaderElection = "leader-elect"
  case lease = "leader-elect-lease-duration"
  case renewDeadline = "leader-elect-renew-deadline"
  case retryPeriod = "leader-elect-retry-period"
  case etcdServers = "etcd-servers"
  case heartbeat = "heartbeat-interval"
  case electionTimeout = "election-timeout"
  /// The external datastore of k3s or RKE2.
  case datastore = "datastore-endpoint"
  /// The embedded etcd of k3s, which is the alternative to `datastore`.
  case clusterInit = "cluster-init"

  /// The flag that sets it.
  public var flag: String { rawValue }

  /// The words that end every spelling, as in `leaseDuration` and `ETCD_ELECTION_TIMEOUT`.
  public var lastWords: [String] { flag.words(separatedBy: "-").suffix(2) }

  /// The components that have the setting. k3s's datastore counts as the API server's.
  public var components: [Component] {
    switch self {
    case .leaderElection, .lease, .renewDeadline, .retryPeriod: Component.electing
    case .etcdServers, .datastore, .clusterInit: [.apiServer]
    case .heartbeat, .electionTimeout: [.etcd]
    }
  }

  /// Returns the settings that are flags of a component.
  public static func flags(of component: Component) -> [DecidingSetting] {
    allCases.filter { $0.components.contains(component) && !$0.selectsDatastore }
  }

  /// Whether k3s has the setting, rather than one of the components.
  public var selectsDatastore: Bool { self == .datastore || self == .clusterInit }

  /// Whether only the failover time depends on the setting, and not the fault tolerance.
  public var decidesOnlyFailover: Bool { components != [.apiServer] }

  /// The name used in messages.
  public var title: String {
    switch self {
    case .leaderElection: "leader election"
    case .lease: LeaderElection.Timing.lease.title
    case .renewDeadline: LeaderElection.Timing.renewDeadline.title
    case .retryPeriod: LeaderElection.Timing.retryPeriod.title
    case .etcdServers: "--etcd-servers"
    case .heartbeat: "heartbeat interval"
    case .electionTimeout: "election timeout"
    case .datastore, .clusterInit: "datastore"
    }
  }
}

/// A deciding setting of a cluster that a file mentions, and that no reader has turned into a fact.
public struct UnreadSetting: Sendable, Hashable {
  public let setting: DecidingSetting
  public let component: Component
  public let span: Span
  /// The file and the line, as `path:line`.
  public let place: String

  public init(
    _ setting: DecidingSetting, of component: Component, at span: Span, in file: SourceFile
  ) {
    self.setting = setting
    self.component = component
    self.span = span
    place = "\(Visible.text(file.path)):\(LineMap(file.bytes).position(of: Int(span.start)).line)"
  }

  /// The program that has the setting, in the possessive.
  fileprivate var owner: String {
    if setting.selectsDatastore { return "the servers'" }
    return switch component {
    case .apiServer: "the API server's"
    case .controllerManager: "the controller manager's"
    case .scheduler: "the scheduler's"
    case .etcd: "etcd's"
    }
  }
}

extension [UnreadSetting] {
  /// One missing fact for the settings of each file.
  public var missingFacts: [MissingFact] {
    grouped(by: \.span.file).map { settings in
      let subjects = settings.grouped(by: \.owner)
        .map { (owner: $0[0].owner, titles: $0.map(\.setting.title)) }
        .grouped(by: \.titles)
        .map { "\(Words.listed($0.map(\.owner))) \(Words.listed($0[0].titles))" }
      let result =
        settings.allSatisfy(\.setting.decidesOnlyFailover)
        ? "the failover time" : "the fault tolerance"
      return MissingFact(
        about: "cluster", topic: .unreadSetting,
        message: "\(settings[0].place) sets \(Words.listed(subjects)), so \(result) is unknown",
        span: settings[0].span)
    }
  }
}

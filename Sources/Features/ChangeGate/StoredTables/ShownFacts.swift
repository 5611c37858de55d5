internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The recorded facts as a stored table shows them: which ones, at what precision, and in which words.
struct ShownFacts {
  /// A JSON report has every figure at full precision.
  private let isJSON: Bool
  /// The times in the page's table of components, which shows only the slowest event of each.
  private let componentTimes: [String]?
  private let assessment: Assessment

  /// `hasDetails` is true for a page from `table -v`, which lists every event.
  init(of assessment: Assessment, in layout: TableLayout, isJSON: Bool, hasDetails: Bool) {
    self.assessment = assessment
    self.isJSON = isJSON

    let times = FailoverTimes(events: assessment.timelineEvents)
    let hasOnlySlowest = layout.showsCrashFailover && !isJSON && !hasDetails
    let election = times.durationText(for: .etcdMember)
    let etcdTimes =
      layout.showsBothEtcdTimes ? [election, times.reconnection] : [times.slowestEtcdTime]
    let otherTimes = [.apiServer, .loadBalancer].map(times.durationText)
    componentTimes = hasOnlySlowest ? (etcdTimes + otherTimes).compactMap(\.self) : nil
  }

  // MARK: Times

  /// Returns whether the table prints a time, or would if it were known.
  func shows(_ timing: Timing) -> Bool {
    switch timing {
    case .controllerManagerTakeover, .schedulerTakeover: return true
    case .kubernetesEndpointRemoval, .nodeToEviction, .takeoverAfterHang: return isJSON
    case .etcdElection, .etcdEndpointFailover, .balancerEjection, .clientReconnect, .vipFailover:
      guard let componentTimes, let time = assessment.timing(timing).spoken else { return true }
      return componentTimes.contains { $0.hasPrefix(time) }
    }
  }

  /// Returns a recorded time, such as `13.0 to 23.8` or `5.6`, rounded outward as the table does.
  func range(_ recorded: String, of timing: Timing?) -> ClosedRange<Double>? {
    let bounds = recorded.split(separator: " to ").compactMap { Double($0) }
    guard let latest = bounds.last, bounds.allSatisfy({ (0...min(latest, 1e12)).contains($0) })
    else {
      return nil
    }
    let earliest = bounds.count > 1 ? bounds[0] : 0
    if isJSON { return earliest...latest }

    let isTakeover = timing == .controllerManagerTakeover || timing == .schedulerTakeover
    let shownLatest = isTakeover ? assessment.roundedTakeover(latest) : latest.rounded(.up)
    return earliest.rounded(.down)...shownLatest
  }

  static func text(_ range: ClosedRange<Double>) -> String {
    let bounds = [range.lowerBound, range.upperBound].map {
      Int(($0 * 1000).rounded()).decimals(per: 1000)
    }
    return range.lowerBound == 0 ? "up to \(bounds[1]) s" : "\(bounds[0])–\(bounds[1]) s"
  }

  /// Returns the name of a time. `nil` stands for the VIP's time after a crash.
  static func title(of timing: Timing?) -> String {
    switch timing {
    case .controllerManagerTakeover: "failover of the controller manager"
    case .schedulerTakeover: "failover of the scheduler"
    case .etcdElection: "etcd election"
    case .etcdEndpointFailover: "time until the API servers stop using a dead etcd member"
    case .kubernetesEndpointRemoval: "time until an API server leaves the kubernetes Service"
    case .balancerEjection: "time until the load balancer drops an API server"
    case .nodeToEviction: "time until pods are evicted"
    case .clientReconnect: "time until clients leave a dead API server"
    case .takeoverAfterHang: "takeover behind a hung connection"
    case .vipFailover: "time to move the VIP"
    case nil: "time to move the VIP after a crash"
    }
  }

  // MARK: Other facts

  /// Returns the words for a missing fact that only one side has, such as `cluster front-door` or `node:m1 zone`.
  func text(ofMissingFact recorded: String, isSupplied: Bool) -> String {
    let about = recorded.prefix { $0 != " " }
    let fact = String(recorded.dropFirst(about.count + 1))
    let nouns: [MissingFact.Topic: String] = [
      .clientAccess: "load balancer", .nodeCount: "number of control-plane nodes",
      .members: "etcd members", .failureDomains: "zone", .kubernetesVersion: "Kubernetes version",
      .etcdEndpoints: "value of --etcd-servers", .datastore: "etcd topology", .vip: "VIP",
    ]
    guard let noun = MissingFact.Topic(rawValue: fact).flatMap({ nouns[$0] }) else {
      // Only a current fact has a message.
      let current = assessment.unknowns.first { TableFacts.item(of: $0) == recorded }
      return current?.message ?? "a fact that was missing or assumed is now known"
    }

    let owner = about.split(separator: ":").dropFirst().first.map { " of \($0)" } ?? ""
    return "now \(isSupplied ? "known" : "unknown"): the \(noun)\(owner)"
  }

  /// Returns the tolerance that a table implies by omitting a class. A component type that cannot cause an outage
  /// has no figure.
  static func omittedTolerance(of type: FailureClass) -> String {
    if case .domain = type { "not stated" } else { "any" }
  }

  /// Returns the current tolerance for a class that has no figure.
  func unrecordedTolerance(of type: FailureClass) -> String {
    if case .domain = type { return Self.omittedTolerance(of: type) }
    return assessment.elements(of: type).isEmpty ? "none found" : Self.omittedTolerance(of: type)
  }

  /// Returns a recorded unavailability as the table prints it, or `nil` if it omits that service's.
  func availability(_ recorded: String, of service: Service?) -> String? {
    guard let share = Double(recorded), (0...1).contains(share), !isJSON else { return recorded }
    guard service == .apiWrite else { return nil }

    let (percentage, downtime) = assessment.availabilityWords(unavailability: share)
    return "\(percentage) (down \(downtime))"
  }

  /// Returns the words for a recorded requirement, such as `control-plane/zone=1`.
  func requirement(_ id: String) -> String {
    let current = RequirementResult.all(of: assessment).first { TableFacts.plain($0.id) == id }
    return "requirement \"\(current?.text ?? id)\""
  }

  /// Returns a recorded value, such as `works` or `not-met`, in the table's words.
  static func value(_ recorded: String) -> String {
    if recorded == "works" { return "up" }
    return RequirementOutcome.Status(rawValue: recorded)?.word ?? recorded
  }
}

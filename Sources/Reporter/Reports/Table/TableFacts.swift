package import ClusterModel
package import FaultTolerance
internal import Syntax

/// The facts of a table without its wording. They are embedded in a comment, so that the table can
/// be checked after a new release or a user rewords it.
package struct TableFacts {
  /// The start of the comment with the facts, which its checksum follows.
  package static let opening = GeneratedTable.factsPrefix + "1"

  /// The end of that comment.
  package static let closing = "-->"
  /// The start of a line that records the result of a requirement.
  package static let requirement = "requirement "

  /// The start of a line that records a machine, a failure domain or a VIP that the table prints.
  package static let printed = "shows "

  /// The start of a line that records the number of replicas of a component.
  package static let replicas = "replicas "

  /// The start of a line that records the longest time in which the VIP moves after a crash.
  package static let crashFailover = "vipFailoverAfterCrash "

  /// The start of the line that records the `ClusterParts`.
  package static let parts = "parts "

  /// The start of the line that records the endpoint of a cluster whose name does not identify it.
  package static let endpoint = "endpoint "
  /// The start of a line that records a missing fact.
  package static let unknown = "unknown "

  /// The start of a clause that records a single point of failure.
  package static let stoppedBy = "stopped by "

  /// The start of a clause that records the share of time for which a service is down.
  package static let unavailability = "unavailability "

  /// The cluster name, then one line per fact.
  package let lines: [String]

  /// The line for each machine, failure domain and VIP, with the name by which a table would print it.
  package private(set) var placement: [(name: String, line: String)] = []

  /// The endpoint's line, which only a document's comment has.
  private var endpointLines: [String] = []

  package init(lines: [String]) { self.lines = lines }

  package init(_ assessment: Assessment) {
    var lines = [Self.title(assessment)]
    for figure in ComparableFigure.all {
      let texts = Self.texts(of: figure, in: assessment)
      // A service has one line, which starts with its status.
      if let service = figure.service, figure != .status(service) {
        lines[lines.count - 1] += texts.map { ", " + $0 }.joined()
      } else {
        lines += texts
      }
    }
    self.lines = lines
    placement = Self.placement(in: assessment)
    if assessment.cluster.identity.isGeneric, let endpoint = assessment.cluster.endpoint {
      endpointLines = [Self.endpoint + Self.plain(HostName.addressKey(endpoint.value))]
    }
  }

  /// Returns the lines that record a figure, or its clauses in the line of its service.
  private static func texts(of figure: ComparableFigure, in assessment: Assessment) -> [String] {
    switch figure {
    case .parts: return [line(for: ClusterParts(assessment.cluster))]
    case .etcd: return [etcdLine(of: assessment.cluster)]
    // The statuses and the tolerances show their effect.
    case .outages: return []
    case .status(let service): return ["\(service.rawValue) \(assessment.status(of: service).name)"]
    case .tolerance(let service): return assessment.tolerance(of: service).compactMap(text)
    case .singlePoints(let service):
      return assessment.singlePointsOfFailure(of: service).certain.map {
        stoppedBy + plain($0.label)
      }
    case .availability(let service):
      guard assessment.status(of: service) == .works,
        let share = assessment.unavailability(of: service)
      else { return [] }
      return ["\(unavailability)\(share)"]
    case .replicas: return replicaLines(of: assessment)
    case .times: return timingLines(of: assessment)
    case .missingFacts: return assessment.unknowns.map { unknown + item(of: $0) }
    case .requirements:
      return RequirementResult.all(of: assessment).map {
        line(requirement: $0.id, status: $0.status.rawValue)
      }
    }
  }

  /// Returns the words by which a missing fact is recorded, such as `cluster front-door`.
  package static func item(of missing: MissingFact) -> String {
    plain("\(missing.about) \(missing.fact)")
  }

  /// Returns a line such as `parts nodes 3, etcd-members 3, load-balancers 2, vip 10.0.0.9, domain zone 3`.
  package static func line(for parts: ClusterParts) -> String {
    let counts = [
      "nodes \(parts.nodes)", "etcd-members \(parts.etcdMembers)",
      "load-balancers \(parts.loadBalancers)",
    ]
    let vips = (parts.hasKubeVIP ? ["kube-vip"] : []) + parts.vips.map { "vip \(plain($0))" }
    let domains = parts.domains.map { "domain \(plain($0.key)) \($0.value)" }.sorted()
    return Self.parts + (counts + vips + domains).joined(separator: ", ")
  }

  /// Returns a line such as `etcd stacked members 3 voters 3 quorum 2`.
  private static func etcdLine(of cluster: Cluster) -> String {
    func text(_ count: Int?) -> String { count.map { String($0) } ?? "unknown" }
    let etcd = EtcdFacts(cluster)
    return "etcd \(etcd.topology) members \(text(etcd.members)) "
      + "voters \(text(etcd.voters)) quorum \(text(etcd.quorum))"
  }

  /// Returns lines such as `replicas api-server 3` if the control plane's status is unknown. Otherwise its
  /// tolerances have these numbers.
  private static func replicaLines(of assessment: Assessment) -> [String] {
    guard assessment.status(of: .controlPlane).reason != nil else { return [] }

    return assessment.tolerance(of: .controlPlane).compactMap {
      line(replicasOf: $0.failureClass.name, count: String($0.total))
    }
  }

  /// Returns the line for a class, or `nil` if it has no replicas.
  package static func line(replicasOf name: String, count: String) -> String? {
    guard FailureClass.replicated.contains(where: { $0.name == name }) else { return nil }
    return "\(replicas)\(name) \(plain(count))"
  }

  /// Returns a line for each known failover time, such as `etcdElection 1.0 to 2.0`.
  private static func timingLines(of assessment: Assessment) -> [String] {
    var lines: [String] = []
    for timing in Timing.allCases {
      let range = assessment.timing(timing)
      guard let from = range.earliestSeconds, let to = range.latestSeconds else { continue }
      lines.append("\(timing.rawValue) \(from) to \(to)")
    }

    // The VIP may take longer to move after a crash than after a power loss.
    let slowestMove = assessment.timelineEvents.last { $0.kind == .vipMoves }
    if let seconds = slowestMove?.time.latestSeconds,
      seconds != assessment.timing(.vipFailover).latestSeconds
    {
      lines.append("\(crashFailover)\(seconds)")
    }
    return lines
  }

  /// Returns lines such as `shows machine cp1 in zone a`, each with the name to look for in a table.
  private static func placement(in assessment: Assessment) -> [(name: String, line: String)] {
    let cluster = assessment.cluster
    func entry(_ kind: String, _ name: String, in domains: [FailureDomain] = []) -> (
      name: String, line: String
    ) {
      let places = domains.map { "\($0.level) \($0.names.joined(separator: "+"))" }.sorted()
      return (name, printed + plain("\(kind) \(name)" + places.map { " in \($0)" }.joined()))
    }

    let machines = cluster.nodes.filter { !$0.isUnnamed }.map {
      entry("machine", $0.name, in: $0.domains)
    }
    let balancers = cluster.balancers.filter { !$0.isUnnamed && $0.node == nil }.map {
      entry("load balancer", $0.machineName, in: $0.domains)
    }
    let domains = cluster.places.flatMap { place in place.names.map { entry(place.level, $0) } }
    let vips = cluster.balancers.compactMap(\.vip).map { entry("VIP", $0.value) }
    var entries = machines + balancers + domains + vips
    // Without failure domains, the page has no placement table.
    if cluster.levels.isEmpty { return entries.uniqued(by: \.line) }

    let table = PlacementTable(assessment)
    entries += table.namedEtcdHosts.map { entry("etcd host", $0.name, in: $0.places) }
    entries += table.counts.map { count, role, places in
      // A count has no name to look for, and the table always prints it.
      ("", entry("\(count)", Words.noun(role, for: count), in: places).line)
    }
    return entries.uniqued(by: \.line)
  }

  /// Returns the first line of a cluster's facts, which identifies its table.
  package static func title(_ assessment: Assessment) -> String {
    title(ofCluster: assessment.cluster.name)
  }

  /// Returns the title of a table from its cluster's name.
  package static func title(ofCluster name: String) -> String { "cluster \(plain(name))" }

  /// The first line, which identifies the table.
  package var title: String { lines.first ?? "" }

  /// The lines that record a machine, a failure domain or a VIP that the table prints.
  package var printedLines: [String] { lines.filter { $0.hasPrefix(Self.printed) } }

  /// Returns the line that records the result of a requirement.
  package static func line(requirement id: String, status: String) -> String {
    "\(requirement)\(plain(id)) \(plain(status))"
  }

  /// Returns the facts that a table in the given layout can state.
  package func lines(in layout: TableLayout, isJSON: Bool) -> [String] {
    lines.filter { line in
      if line.hasPrefix(Self.requirement) { return layout.showsRequirements }
      if line.hasPrefix(Self.crashFailover) { return layout.showsCrashFailover && !isJSON }
      return true
    }
  }

  /// Returns the fact for a row, or `nil` if that component type cannot cause an outage.
  private static func text(_ row: ToleranceRow) -> String? {
    guard let figures = row.figures else { return "\(plain(row.failureClass.name)) unknown" }
    guard figures.weakestCut != nil || row.isUpperBound else { return nil }
    let bound = row.isUpperBound ? "at most " : ""
    return "\(plain(row.failureClass.name)) \(bound)\(figures.guaranteed) of \(row.total)"
  }

  /// Percent-encodes the characters that could end an HTML comment or separate facts.
  package static func plain(_ text: String) -> String {
    var result = ""
    for scalar in Visible.text(text).unicodeScalars {
      // A single hyphen is harmless, but `--` could end the comment.
      if scalar == "-", result.hasSuffix("-") || result.isEmpty {
        result += "%2D"
      } else if scalar == ">" || scalar == "<" || scalar == "%" || scalar == "," {
        result += "%" + String(scalar.value, radix: 16, uppercase: true)
      } else {
        result.unicodeScalars.append(scalar)
      }
    }
    return result
  }

  /// Returns a table between its layout marker and the comment with its checksum and facts.
  func wrapping(_ table: String) -> String {
    let checksum = Figures.sum(of: table, layout: .current)

    let words = TableWords(table)
    let shown = placement.filter { words.has($0.name) }

    let comment =
      ["\(Self.opening) \(checksum)"] + lines + endpointLines + shown.map(\.line) + [Self.closing]
    return ([TableLayout.current.marker, table] + comment).joined(separator: "\n")
  }
}

internal import ClusterModel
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

  /// The cluster name, then one line per fact.
  package let lines: [String]

  /// The line for each machine, failure domain and VIP, with the name by which a table would print it.
  package private(set) var placement: [(name: String, line: String)] = []

  package init(lines: [String]) { self.lines = lines }

  package init(_ assessment: Assessment) {
    var lines = [Self.title(assessment), Self.etcdLine(of: assessment.cluster)]
    lines += Service.allCases.map { Self.line(for: $0, in: assessment) }
    lines += Self.replicaLines(of: assessment)
    lines += Self.timingLines(of: assessment)
    lines += assessment.unknowns.map { "unknown \(Self.plain("\($0.about) \($0.fact)"))" }
    lines += RequirementResult.all(of: assessment).map {
      Self.line(requirement: $0.id, status: $0.status.rawValue)
    }
    self.lines = lines
    placement = Self.placement(in: assessment)
  }

  /// Returns a line such as `etcd stacked members 3 voters 3 quorum 2`.
  private static func etcdLine(of cluster: Cluster) -> String {
    func text(_ count: Int?) -> String { count.map { String($0) } ?? "unknown" }
    let etcd = EtcdFacts(cluster)
    return "etcd \(etcd.topology) members \(text(etcd.members)) "
      + "voters \(text(etcd.voters)) quorum \(text(etcd.quorum))"
  }

  /// Returns a line such as `control-plane works, machine 1 of 3, stopped by zone:a`.
  private static func line(for service: Service, in assessment: Assessment) -> String {
    var parts = ["\(service.rawValue) \(assessment.status(of: service).name)"]
    parts += assessment.tolerance(of: service).compactMap(text)

    let singlePoints = assessment.singlePointsOfFailure(of: service).certain
    parts += singlePoints.map { "stopped by \(plain($0.label))" }

    if assessment.status(of: service) == .works,
      let unavailability = assessment.unavailability(of: service)
    {
      parts.append("unavailability \(unavailability)")
    }
    return parts.joined(separator: ", ")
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

    // Record only the names that the table prints. Compare words, to ignore markup and escapes.
    func words(in text: String) -> [Substring] { text.split { !$0.isLetter && !$0.isNumber } }
    let tableWords = Set(words(in: table.filter { $0 != "\\" }))
    let shown = placement.filter { words(in: $0.name).allSatisfy(tableWords.contains) }

    let comment = ["\(Self.opening) \(checksum)"] + lines + shown.map(\.line) + [Self.closing]
    return ([TableLayout.current.marker, table] + comment).joined(separator: "\n")
  }
}

/// Extracts the numbers and outcomes from a table, ignoring its wording.
package enum Figures {
  /// Returns a 64-bit FNV-1a checksum, in hex, of the numbers and outcomes in order.
  package static func sum(of text: String, layout: TableLayout) -> String {
    let all = figures(of: text, words: layout.outcomeWords).map { $0 + "\0" }.joined()
    return String(Fingerprints.hash(all).prefix(16))
  }

  /// Returns the words that contain a digit, and those of `words` (such as "up") that are in a
  /// Markdown or HTML table row. The line "Whole machines: …" of layouts up to 9 counts as a row.
  static func figures(of text: String, words: Set<String>) -> [String] {
    text.split(whereSeparator: \.isNewline).flatMap { line -> [String] in
      let isRow =
        line.hasPrefix("|") || line.hasPrefix("<t")
        || line.hasSubstring("Whole machines: ")
      let lineWords = line.unicodeScalars.split { !isAlphanumeric($0) }.map { String($0) }
      return lineWords.filter { word in
        word.utf8.contains(where: \.isDigit) || (isRow && words.contains(word))
      }
    }
  }

  private static func isAlphanumeric(_ scalar: Unicode.Scalar) -> Bool {
    scalar.properties.isAlphabetic || ("0"..."9").contains(scalar)
  }
}

internal import ClusterModel
package import FaultTolerance
internal import Syntax

/// The facts of a table without its wording. They are embedded in a comment, so that the table can
/// be checked after a new release or a user rewords it.
package struct TableFacts {
  static let opening = "<!-- haplan facts v1"
  static let closing = "-->"
  /// The start of a line that records the result of a requirement.
  static let requirement = "requirement "

  /// The start of a line that records a machine, a failure domain or a VIP that the table prints.
  static let printed = "shows "

  /// The start of a line that records the longest time in which the VIP moves after a crash.
  private static let crashFailover = "vipFailoverAfterCrash "

  /// The cluster name, then one line per fact.
  let lines: [String]

  /// The line for each machine, failure domain and VIP, with the name by which a table would print it.
  private(set) var placement: [(name: String, line: String)] = []

  init(lines: [String]) { self.lines = lines }

  package init(_ assessment: Assessment) {
    let cluster = assessment.cluster
    let etcd = EtcdFacts(cluster)
    var lines = [Self.title(assessment)]
    let counts = [("members", etcd.members), ("voters", etcd.voters), ("quorum", etcd.quorum)]
    lines.append(
      "etcd \(etcd.topology) "
        + counts.map { "\($0) \($1.map { String($0) } ?? "unknown")" }.joined(separator: " "))
    for service in Service.allCases {
      var parts = ["\(service.rawValue) \(assessment.status(of: service).name)"]
      parts += assessment.tolerance(of: service).compactMap(Self.text)
      parts += (assessment.singlePointsOfFailure(of: service) ?? []).map {
        "stopped by \(Self.plain($0.label))"
      }
      if assessment.status(of: service) == .works,
        let unavailability = assessment.unavailability(of: service)
      {
        parts.append("unavailability \(unavailability)")
      }
      lines.append(parts.joined(separator: ", "))
    }
    for timing in Timing.allCases {
      let found = assessment.timing(timing)
      guard let from = found.earliestSeconds, let to = found.latestSeconds else { continue }
      lines.append("\(timing.rawValue) \(from) to \(to)")
    }
    let moves = assessment.timelineEvents.filter { $0.kind == .vipMoves }
    if let seconds = moves.last?.time.latestSeconds,
      seconds != assessment.timing(.vipFailover).latestSeconds
    {
      lines.append("\(Self.crashFailover)\(seconds)")
    }
    lines += assessment.unknowns.map { "unknown \(Self.plain("\($0.about) \($0.fact)"))" }
    lines += RequirementResult.all(of: assessment).map {
      Self.line(requirement: $0.id, status: $0.status.rawValue)
    }
    self.lines = lines
    placement = Self.placement(in: assessment)
  }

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
  static func title(_ assessment: Assessment) -> String {
    title(ofCluster: assessment.cluster.name)
  }

  static func title(ofCluster name: String) -> String { "cluster \(plain(name))" }

  var title: String { lines.first ?? "" }

  /// Returns the line that records the result of a requirement.
  static func line(requirement id: String, status: String) -> String {
    "\(requirement)\(plain(id)) \(plain(status))"
  }

  /// Returns the facts that a table in the given layout can state.
  func lines(in layout: TableLayout, isJSON: Bool) -> [String] {
    lines.filter { layout.showsRequirements || !$0.hasPrefix(Self.requirement) }
      .filter { layout.showsCrashFailover && !isJSON || !$0.hasPrefix(Self.crashFailover) }
  }

  /// Returns the fact for a row, or `nil` if that component type cannot cause an outage.
  private static func text(_ row: ToleranceRow) -> String? {
    guard let figures = row.figures else { return "\(plain(row.failureClass.name)) unknown" }
    guard figures.weakestCut != nil || row.isUpperBound else { return nil }
    let bound = row.isUpperBound ? "at most " : ""
    return "\(plain(row.failureClass.name)) \(bound)\(figures.guaranteed) of \(row.total)"
  }

  /// Percent-encodes the characters that could end an HTML comment or separate facts.
  static func plain(_ text: String) -> String {
    var result = ""
    for scalar in Visible.text(text).unicodeScalars {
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
    let words = Set(table.filter { $0 != "\\" }.split { !$0.isLetter && !$0.isNumber })
    let shown = placement.filter { entry in
      entry.name.split { !$0.isLetter && !$0.isNumber }.allSatisfy(words.contains)
    }
    return
      ([TableLayout.current.marker, table, "\(Self.opening) \(checksum)"] + lines
      + shown.map(\.line) + [Self.closing])
      .joined(separator: "\n")
  }
}

/// Extracts the numbers and outcomes from a table, ignoring its wording.
enum Figures {
  /// Returns a 64-bit FNV-1a checksum, in hex, of the numbers and outcomes in order.
  static func sum(of text: String, layout: TableLayout) -> String {
    let all = figures(of: text, words: layout.outcomeWords).map { $0 + "\0" }.joined()
    return String(Fingerprints.hash(all).prefix(16))
  }

  /// Returns the words that contain a digit, and the outcome words in table rows and in the totals
  /// of layouts up to 9.
  static func figures(of text: String, words: Set<String>) -> [String] {
    var found: [String] = []
    for line in text.split(whereSeparator: \.isNewline) {
      let isRow =
        line.hasPrefix("|") || line.hasPrefix("<t")
        || line.hasSubstring("Whole machines: ")
      var word = ""
      func end() {
        if word.utf8.contains(where: \.isDigit) || isRow && words.contains(word) {
          found.append(word)
        }
        word = ""
      }
      for scalar in line.unicodeScalars {
        let isPart = scalar.properties.isAlphabetic || ("0"..."9") ~= scalar
        if isPart { word.unicodeScalars.append(scalar) } else { end() }
      }
      end()
    }
    return found
  }
}

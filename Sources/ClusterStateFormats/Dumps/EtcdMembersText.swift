internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads etcd members from etcdctl's text formats: comma-separated values, tables and `-w fields`.
/// Other lines, such as warnings from standard error, are skipped.
struct EtcdMembersText {
  /// The maximum number of lines that are searched for etcdctl output.
  private static let maxLinesSearched = 40

  /// A sentence or a field that etcdctl prints, or a row with at least three separators.
  static let signature: Signature = .any(
    " is healthy: ", " is unhealthy: ", " alarm:", .key("ClusterID", "Health"),
    .all(.any("started", "true", "false"), .test { !$0.outline.isManifest && hasColumns($0.file) }))

  private static func hasColumns(_ file: SourceFile) -> Bool {
    file.lines.contains {
      file.bytes[$0].count { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: "|") || $0 == 0xE2 } > 2
    }
  }

  private var members: [MemberFact] = []
  private var topology: Located<EtcdCluster.Topology>?
  private var management: Management?
  private var statuses: [MemberFact] = []
  private var answers: [EtcdEndpointStatus] = []
  private var versions: [RunningVersion] = []
  /// The leader's endpoint.
  private var leader: Located<String>?
  /// The endpoints that passed a health check.
  private var healthy: [Located<String>] = []
  /// The endpoints that were queried and did not respond.
  private var silent: [Located<String>] = []
  /// The endpoints that have a health check result.
  private var healthCheckedEndpoints: Set<String> = []
  /// The active alarm, if any.
  private var alarm: Located<String>?
  /// The other outages that JSON output inside the text shows.
  private var embeddedJSONOutages: [Outage] = []
  private var embeddedJSONStatuses: [EtcdEndpointStatus] = []
  private var isInterrupted = false
  /// The fragments from earlier runs of the command in the same file.
  private var earlierRunFragments: [ClusterFragment] = []
  /// The member rows that could not be read. A skipped member may change the quorum.
  private(set) var problems: [InputProblem] = []
  /// The values of the current `-w fields` record, by key.
  private var record: [String: [Located<String>]] = [:]

  private let queriedAllMembers: Bool

  /// Reads a file. `queriedAllMembers` is true if all members were queried.
  init(_ broken: SourceFile, queriedAllMembers: Bool) {
    let file = WrappedLines.joined(broken) { line in
      let bytes = broken.bytes[line].drop(while: \.isWhitespace)
      return ["|", "+", "http"].contains { bytes.starts(with: $0.utf8) }
        || Self.isMemberRow(Self.fields(line, broken))
    }
    self.queriedAllMembers = queriedAllMembers
    var isDisarmed = false
    for line in Self.lines(of: file) {
      let text = Self.field(line, file)
      if let found = EtcdWriteOutage.alarm(in: text) {
        alarm = isDisarmed ? nil : found
      } else {
        // `alarm disarm` prints the alarms that it cleared.
        isDisarmed = text.value.hasSuffix("alarm disarm")
      }
      if let answer = Self.json(line, file) {
        members += answer.memberList.statedAt == nil ? [] : answer.members
        topology = topology ?? answer.topology
        management = management ?? answer.stated.management
        statuses += answer.memberList.statedAt == nil ? answer.members : []
        let outages = answer.stated.outages ?? []
        silent += outages.filter { $0.cause == .silent }.map { Located($0.name, $0.span) }
        embeddedJSONOutages += outages.filter { $0.cause != .silent }
        embeddedJSONStatuses += answer.stated.memberStatuses
        versions += answer.stated.versions
        leader = leader ?? answer.stated.leader
      } else if let endpoint = Self.unresponsiveEndpoint(line, file) {
        // Failures are printed before the statuses, so this line starts a new run.
        if !statuses.isEmpty { begin() }
        silent.append(endpoint)
      } else if let (told, isHealthy) = Self.health(line, file) {
        let endpoint = RedactedName.told(told, healthCheckedEndpoints.count + 1)
        if healthCheckedEndpoints.contains(endpoint.value), !EtcdMembersReader.isLocal(endpoint) {
          begin()
        }
        healthCheckedEndpoints.insert(endpoint.value)
        if isHealthy { healthy.append(endpoint) } else { silent.append(endpoint) }
      } else if Self.isComment(line, file) {
        continue
      } else if let (key, value) = Self.entry(line, file) {
        let isRepeated = ["ID", "Endpoint"].contains(key) && record[key] != nil
        if key == "ClusterID" || isRepeated { flushRecord() }
        if !value.value.isEmpty { record[key, default: []].append(value) }
      } else {
        read(Self.fields(line, file))
      }
    }
    flushRecord()
  }

  private mutating func begin() {
    earlierRunFragments = parts
    embeddedJSONStatuses = []
    (members, statuses, versions, leader, embeddedJSONOutages) = ([], [], [], nil, [])
    (healthy, silent, healthCheckedEndpoints, alarm, answers) = ([], [], [], nil, [])
  }

  /// Returns whether one of the first lines is etcdctl output.
  static func hasDistinctiveContent(_ file: SourceFile) -> Bool {
    let lines = file.lines.lazy.map { trimmed($0, file) }.filter { !$0.isEmpty }
    return lines.prefix(maxLinesSearched).contains { line in
      if health(line, file) != nil { return true }
      if EtcdWriteOutage.alarm(in: field(line, file)) != nil { return true }
      if let (key, value) = entry(line, file) {
        return key == "ClusterID" && UInt64(value.value) != nil || key == "Health"
      }
      if json(line, file) != nil { return true }
      let fields = fields(line, file)
      return isMemberRow(fields) || isStatusRow(fields)
    }
  }

  /// The fragments so far. A member list is complete, but statuses cover only the queried members.
  var parts: [ClusterFragment] {
    var list = EtcdMembersReader.part(of: self.members, isComplete: true)
    list?.topology = topology
    list?.stated.management = management
    let told = Set(statuses.flatMap(\.clientURLs).map(\.value))
    func members(at endpoints: [Located<String>]) -> [MemberFact] {
      endpoints.map { MemberFact(clients: [$0], at: $0.span) }
    }
    let statuses = statuses + members(at: healthy.filter { !told.contains($0.value) })
    let respondingEndpoints = statuses.flatMap(\.clientURLs)
    var known = Set(respondingEndpoints.map(\.value))
    let asked = statuses + members(at: silent.filter { known.insert($0.value).inserted })
    // Unreachable members are reported on standard error, which a saved copy may lack.
    let areAll = queriedAllMembers && (!silent.isEmpty || EtcdMembersReader.mayBeAllMembers(asked))
    var answers = EtcdMembersReader.part(of: asked, isComplete: areAll)
    answers?.stated.respondingEndpoints = respondingEndpoints
    answers?.stated.versions = versions
    answers?.stated.leader = leader
    answers?.stated.memberStatuses =
      self.answers + embeddedJSONStatuses + healthy.map { .init(endpoint: $0, hasLeader: true) }
    let trouble = EtcdWriteOutage.outages(alarm: alarm)
    answers?.stated.outages =
      trouble + embeddedJSONOutages
      + silent.map { Outage(.etcdMember, $0.value, .silent, at: $0.span) }
    if answers == nil, let first = trouble.first {
      answers = ClusterFragment(format: .etcdctl, anchor: first.span, isWhole: false)
      answers?.isLive = true
      answers?.stated.outages = trouble
    }
    return earlierRunFragments + [list, answers].compactMap(\.self)
  }

  /// Reads a line of JSON output, which can follow a log line.
  private static func json(_ line: Range<Int>, _ file: SourceFile) -> ClusterFragment? {
    guard "[{".utf8.contains(file.bytes[line.lowerBound]),
      ["\"Endpoint\"", "\"endpoint\"", "\"members\""].contains(where: {
        ByteSearch.contains($0, in: Array(file.bytes[line]))
      }), let root = JSONParser.parse(file.excerpt(line)).documents.first?.root
    else { return nil }
    return EtcdMembersReader(queriedAllMembers: false).read(root)
  }

  /// `Failed to get the status of endpoint https://10.0.0.3:2379 (context deadline exceeded)`.
  private static func unresponsiveEndpoint(_ line: Range<Int>, _ file: SourceFile) -> Located<
    String
  >? {
    let head = Array("Failed to get the status of endpoint ".utf8)
    guard file.bytes[line].starts(with: head) else { return nil }
    let start = line.lowerBound + head.count
    let end = file.bytes[start..<line.upperBound].firstIndex(of: 0x20) ?? line.upperBound
    return file.located(start..<end)
  }

  /// Reads `https://10.0.0.3:2379 is unhealthy: …`, with or without the scheme, or a table row of
  /// endpoint, health and duration.
  private static func health(
    _ line: Range<Int>, _ file: SourceFile
  ) -> (endpoint: Located<String>, isHealthy: Bool)? {
    let bytes = file.bytes[line]
    if let end = bytes.firstIndex(of: 0x20), bytes[..<end].contains(UInt8(ascii: ":")) {
      let rest = bytes[end...]
      let isHealthy = rest.starts(with: " is healthy: ".utf8)
      guard isHealthy || rest.starts(with: " is unhealthy: ".utf8) else { return nil }
      return (field(line.lowerBound..<end, file), isHealthy)
    }
    guard columnSeparators.contains(where: { bytes.starts(with: $0) }) else { return nil }
    let fields = fields(line, file)
    guard (3...5).contains(fields.count), fields[0].value.hasSubstring(":"), isBoolean(fields[1])
    else {
      return nil
    }
    return (fields[0], fields[1].value == "true")
  }

  /// Returns whether a line is a comment within the output: it follows no empty line and contains
  /// no command.
  private static func isComment(_ line: Range<Int>, _ file: SourceFile) -> Bool {
    file.bytes[line.lowerBound] == UInt8(ascii: "#")
      && file.bytes[safe: line.lowerBound - 2] != 0x0A
      && !ByteSearch.contains("etcdctl", in: Array(file.bytes[line]))
  }

  // MARK: One line per member

  private mutating func read(_ fields: [Located<String>]) {
    // A second header starts a new table, possibly of another cluster.
    let isNewList = fields.count > 4 && fields[0].value == "ID" && !members.isEmpty
    let isNewStatus = fields.count > 5 && fields[0].value == "ENDPOINT" && !statuses.isEmpty
    if isNewList || isNewStatus { begin() }
    // A prompt or a title separates two lists. A wrapped line's remainder has no space or final
    // colon.
    let isText =
      fields.count == 1 && (fields[0].value.hasSubstring(" ") || fields[0].value.last == ":")
    defer { isInterrupted = isText || isInterrupted && !Self.isMemberRow(fields) }
    if Self.isMemberRow(fields) {
      let isRepeated = members.contains { $0.id == fields[0].value }
      if isRepeated || isInterrupted && !members.isEmpty { begin() }
      let name = fields[2].value.isEmpty ? nil : fields[2]
      members.append(
        MemberFact(
          // If the row is truncated, its last field is incomplete.
          id: fields[0].value, name: name, peers: fields.count > 4 ? fields[3].pieces : [],
          clients: fields.count > 4 ? fields[4].pieces : [],
          isLearner: fields.count > 5 && fields[5].value.prefix { $0 != " " } == "true",
          isStarted: fields[1].value == "started", at: (name ?? fields[0]).span))
    } else if Self.isStatusRow(fields) {
      // Compare IDs too, because each node may have been queried at the same local address.
      let isRepeated = statuses.contains {
        $0.clientURLs.first?.value == fields[0].value && $0.id == fields[1].value
      }
      if isRepeated { begin() }
      let endpoint = RedactedName.told(fields[0], statuses.count + 1)
      let hasLeader = !fields.contains(where: EtcdWriteOutage.isLeaderless)
      if hasLeader, fields.contains(where: { $0.value.hasPrefix("etcdserver:") }) {
        silent.append(endpoint)
      }
      // The Boolean columns are IS LEADER and, since 3.4, IS LEARNER.
      let truths = fields.drop { !Self.isBoolean($0) }.map(\.value)
      let numbers = truths.drop { ["true", "false"].contains($0) }.map { Int($0) }
      readRow(
        EtcdEndpointStatus(
          endpoint: endpoint, isRaftLeader: truths.first == "true",
          hasLeader: hasLeader,
          term: numbers.first ?? nil,
          index: numbers.dropFirst().first ?? nil, isLearner: truths.dropFirst().first == "true",
          id: fields[1].value, appliedIndex: numbers.dropFirst(2).first ?? nil),
        fields.dropFirst(2).first { $0.value.hasPrefix("3.") })
    } else if let odd = Self.malformedID(in: fields) {
      problems.report(
        "`\(odd.value.prefix(40))` is not a valid etcd member ID, so this line is ignored", odd.span
      )
    }
  }

  /// Returns whether the fields are `ID, started, name, peer URLs, client URLs, learner`.
  private static func isMemberRow(_ fields: [Located<String>]) -> Bool {
    fields.count >= 4 && isNumber(fields[0].value)
      && (fields[1].value == "started" || fields[1].value == "unstarted")
  }

  /// Returns whether the fields are `endpoint, ID, version, …, is leader, …`.
  private static func isStatusRow(_ fields: [Located<String>]) -> Bool {
    fields.count >= 6 && isNumber(fields[1].value) && fields[0].value.hasSubstring(":")
      && fields[3...].contains(where: isBoolean)
  }

  /// Returns the malformed member ID in an otherwise valid row.
  private static func malformedID(in fields: [Located<String>]) -> Located<String>? {
    if fields.count >= 4, ["started", "unstarted"].contains(fields[1].value) { return fields[0] }
    let matches =
      fields.count >= 6 && fields[0].value.hasSubstring("://")
      && fields[3...].contains(where: isBoolean)
    return matches ? fields[1] : nil
  }

  private static func isBoolean(_ field: Located<String>) -> Bool {
    field.value == "true" || field.value == "false"
  }

  private static func isNumber(_ text: String) -> Bool {
    (1...16).contains(text.utf8.count)
      && text.allSatisfy { $0.isASCII && $0.isHexDigit }
  }

  // MARK: One line per value

  /// Adds the member or endpoint status in the current record, and clears the record.
  private mutating func flushRecord() {
    let values = record.compactMapValues(\.first)
    let isLearner = values["IsLearner"]?.value == "true"
    if let id = values["ID"] {
      let (peers, clients) = (record["PeerURL"] ?? [], record["ClientURL"] ?? [])
      members.append(
        MemberFact(
          id: EtcdMembersReader.hexadecimal(id.value), name: values["Name"], peers: peers,
          clients: clients, isLearner: isLearner,
          isStarted: values["Name"] != nil || !clients.isEmpty,
          at: (values["Name"] ?? peers.first ?? id).span))
    } else if let endpoint = values["Endpoint"], let health = values["Health"] {
      if health.value == "true" { healthy.append(endpoint) } else { silent.append(endpoint) }
    } else if let endpoint = values["Endpoint"], let id = values["MemberID"] {
      readRow(
        EtcdEndpointStatus(
          endpoint: endpoint, isRaftLeader: values["Leader"]?.value == id.value,
          hasLeader: values["Leader"]?.value != "0"
            && values["Errors"].map(EtcdWriteOutage.isLeaderless) != true,
          term: values["RaftTerm"].flatMap { Int($0.value) },
          index: values["RaftIndex"].flatMap { Int($0.value) }, isLearner: isLearner,
          id: EtcdMembersReader.hexadecimal(id.value), clusterID: values["ClusterID"]?.value,
          appliedIndex: values["RaftAppliedIndex"].flatMap { Int($0.value) }),
        values["Version"])
    }
    record = [:]
  }

  private mutating func readRow(_ answer: EtcdEndpointStatus, _ version: Located<String>?) {
    let endpoint = answer.endpoint
    answers.append(answer)
    if answer.isRaftLeader { leader = endpoint }
    statuses.append(
      MemberFact(id: answer.id, clients: [endpoint], isLearner: answer.isLearner, at: endpoint.span)
    )
    versions += [version.map { RunningVersion(.etcd, of: endpoint.value, $0) }].compactMap(\.self)
  }

  /// Parses `"Key" : value`, and removes the quotes around a string value.
  private static func entry(_ line: Range<Int>, _ file: SourceFile) -> (String, Located<String>)? {
    let bytes = file.bytes
    guard bytes[line.lowerBound] == UInt8(ascii: "\""),
      let close = bytes[(line.lowerBound + 1)..<line.upperBound].firstIndex(of: UInt8(ascii: "\"")),
      bytes[(close + 1)..<line.upperBound].starts(with: " : ".utf8)
    else { return nil }
    var value = close + 4..<max(line.upperBound, close + 4)
    if value.count >= 2, bytes[value.lowerBound].isQuote, bytes[value.upperBound - 1].isQuote {
      value = value.lowerBound + 1..<value.upperBound - 1
    }
    return (file.text(line.lowerBound + 1..<close), field(value, file))
  }
}

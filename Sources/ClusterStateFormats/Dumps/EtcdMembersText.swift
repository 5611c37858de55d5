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
  /// Whether a prompt or a title has followed the last member row.
  private var isInterrupted = false
  /// Whether the current line is output of `alarm disarm`, which prints the alarms that it cleared.
  private var followsDisarm = false
  /// The fragments from earlier runs of the command in the same file.
  private var earlierRunFragments: [ClusterFragment] = []
  /// The member rows that could not be read. A skipped member may change the quorum.
  private(set) var problems: [InputProblem] = []
  /// The values of the current `-w fields` record, by key.
  private var record: [String: [Located<String>]] = [:]

  private let queriedAllMembers: Bool

  /// Reads a file. `queriedAllMembers` is true if all members were queried.
  init(_ wrappedFile: SourceFile, queriedAllMembers: Bool) {
    self.queriedAllMembers = queriedAllMembers

    let file = Self.joiningWrappedRows(of: wrappedFile)
    for line in Self.lines(of: file) {
      trackAlarm(in: Self.field(line, file))
      read(line: line, in: file)
    }
    flushRecord()
  }

  /// Rejoins the rows that a narrow terminal has wrapped.
  private static func joiningWrappedRows(of file: SourceFile) -> SourceFile {
    WrappedLines.joined(file) { line in
      let bytes = file.bytes[line].drop(while: \.isWhitespace)
      return ["|", "+", "http"].contains { bytes.starts(with: $0.utf8) }
        || isMemberRow(fields(line, file))
    }
  }

  private mutating func trackAlarm(in line: Located<String>) {
    if let printedAlarm = EtcdWriteOutage.alarm(in: line) {
      alarm = followsDisarm ? nil : printedAlarm
    } else {
      followsDisarm = line.value.hasSuffix("alarm disarm")
    }
  }

  /// Reads a line in any output format, since a paste can mix the output of several commands.
  private mutating func read(line: Range<Int>, in file: SourceFile) {
    if let fragment = Self.json(line, file) {
      addJSONOutput(fragment)
    } else if let endpoint = Self.unresponsiveEndpoint(line, file) {
      // Failures are printed before the statuses, so this line starts a new run.
      if !statuses.isEmpty { startNewRun() }
      silent.append(endpoint)
    } else if let (endpoint, isHealthy) = Self.health(line, file) {
      addHealthCheck(of: endpoint, isHealthy: isHealthy)
    } else if let (key, value) = Self.entry(line, file) {
      addToRecord(key: key, value: value)
    } else if !Self.isComment(line, file) {
      read(Self.fields(line, file))
    }
  }

  private mutating func addJSONOutput(_ fragment: ClusterFragment) {
    let isMemberList = fragment.memberList.statedAt != nil
    if isMemberList { members += fragment.members } else { statuses += fragment.members }

    topology = topology ?? fragment.topology
    management = management ?? fragment.stated.management
    leader = leader ?? fragment.stated.leader
    versions += fragment.stated.versions
    embeddedJSONStatuses += fragment.stated.memberStatuses

    let outages = fragment.stated.outages ?? []
    silent += outages.filter { $0.cause == .silent }.map { Located($0.name, $0.span) }
    embeddedJSONOutages += outages.filter { $0.cause != .silent }
  }

  private mutating func addHealthCheck(of printedEndpoint: Located<String>, isHealthy: Bool) {
    let endpoint = RedactedName.told(printedEndpoint, healthCheckedEndpoints.count + 1)
    // Each node may have been queried at the same local address.
    let isRepeated =
      healthCheckedEndpoints.contains(endpoint.value) && !EtcdMembersReader.isLocal(endpoint)
    if isRepeated { startNewRun() }

    healthCheckedEndpoints.insert(endpoint.value)
    if isHealthy { healthy.append(endpoint) } else { silent.append(endpoint) }
  }

  /// Sets the output so far aside, so that two runs of etcdctl do not add up to one larger cluster.
  private mutating func startNewRun() {
    earlierRunFragments = parts

    members = []
    statuses = []
    answers = []
    versions = []
    leader = nil
    healthy = []
    silent = []
    healthCheckedEndpoints = []
    alarm = nil
    embeddedJSONOutages = []
    embeddedJSONStatuses = []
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

  // MARK: One line per member

  /// Reads a row of `member list` or `endpoint status`, or a line between such rows.
  private mutating func read(_ fields: [Located<String>]) {
    // A second header starts a new table, possibly of another cluster.
    if isRepeatedHeader(fields) { startNewRun() }

    if Self.isMemberRow(fields) {
      readMemberRow(fields)
    } else if Self.isStatusRow(fields) {
      readStatusRow(fields)
    } else if Self.isPromptOrTitle(fields) {
      isInterrupted = true
    } else if let id = Self.malformedID(in: fields) {
      problems.report(
        "`\(id.value.prefix(40))` is not a valid etcd member ID, so this line is ignored", id.span)
    }
  }

  private func isRepeatedHeader(_ fields: [Located<String>]) -> Bool {
    let isMemberHeader = fields.count > 4 && fields[0].value == "ID"
    let isStatusHeader = fields.count > 5 && fields[0].value == "ENDPOINT"
    return (isMemberHeader && !members.isEmpty) || (isStatusHeader && !statuses.isEmpty)
  }

  /// Unlike the remainder of a wrapped row, a prompt or a title has a space or a final colon.
  private static func isPromptOrTitle(_ fields: [Located<String>]) -> Bool {
    fields.count == 1 && (fields[0].value.hasSubstring(" ") || fields[0].value.last == ":")
  }

  /// Reads `ID, started, name, peer URLs, client URLs, learner`.
  private mutating func readMemberRow(_ fields: [Located<String>]) {
    let id = fields[0]
    let isRepeated = members.contains { $0.id == id.value }
    if isRepeated || (isInterrupted && !members.isEmpty) { startNewRun() }
    isInterrupted = false

    let name = fields[2].value.isEmpty ? nil : fields[2]
    // If the row ends at the peer URLs, they may be incomplete.
    let isTruncated = fields.count <= 4
    let isLearner = fields.count > 5 && fields[5].value.prefix { $0 != " " } == "true"
    members.append(
      MemberFact(
        id: id.value, name: name, peers: isTruncated ? [] : fields[3].pieces,
        clients: isTruncated ? [] : fields[4].pieces, isLearner: isLearner,
        isStarted: fields[1].value == "started", at: (name ?? id).span))
  }

  /// Reads `endpoint, ID, version, …, is leader, is learner, term, index, applied index, errors`.
  private mutating func readStatusRow(_ fields: [Located<String>]) {
    let id = fields[1].value
    // Compare IDs too, because each node may have been queried at the same local address.
    let isRepeated = statuses.contains {
      $0.clientURLs.first?.value == fields[0].value && $0.id == id
    }
    if isRepeated { startNewRun() }

    let endpoint = RedactedName.told(fields[0], statuses.count + 1)
    let hasLeader = !fields.contains(where: EtcdWriteOutage.isLeaderless)
    let hasOtherError = hasLeader && fields.contains { $0.value.hasPrefix("etcdserver:") }
    if hasOtherError { silent.append(endpoint) }

    // The columns vary by version, so count from the Boolean ones: IS LEADER and, since 3.4, IS LEARNER.
    let raftFields = fields.drop { !Self.isBoolean($0) }
    let booleans = raftFields.prefix(while: Self.isBoolean).map(\.value)
    let numbers = raftFields.drop(while: Self.isBoolean).map(\.value)
    func number(at index: Int) -> Int? { numbers.dropFirst(index).first.flatMap { Int($0) } }

    let status = EtcdEndpointStatus(
      endpoint: endpoint, isRaftLeader: booleans.first == "true", hasLeader: hasLeader,
      term: number(at: 0), index: number(at: 1), isLearner: booleans.dropFirst().first == "true",
      id: id, appliedIndex: number(at: 2))
    addStatus(status, version: fields.dropFirst(2).first { $0.value.hasPrefix("3.") })
  }

  // MARK: One line per value

  /// Adds a line of `-w fields` output, in which only the keys show where the next record starts.
  private mutating func addToRecord(key: String, value: Located<String>) {
    let isRepeated = ["ID", "Endpoint"].contains(key) && record[key] != nil
    if key == "ClusterID" || isRepeated { flushRecord() }

    if !value.value.isEmpty { record[key, default: []].append(value) }
  }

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
      addStatus(
        EtcdEndpointStatus(
          endpoint: endpoint, isRaftLeader: values["Leader"]?.value == id.value,
          hasLeader: values["Leader"]?.value != "0"
            && values["Errors"].map(EtcdWriteOutage.isLeaderless) != true,
          term: values["RaftTerm"].flatMap { Int($0.value) },
          index: values["RaftIndex"].flatMap { Int($0.value) }, isLearner: isLearner,
          id: EtcdMembersReader.hexadecimal(id.value), clusterID: values["ClusterID"]?.value,
          appliedIndex: values["RaftAppliedIndex"].flatMap { Int($0.value) }),
        version: values["Version"])
    }
    record = [:]
  }

  private mutating func addStatus(_ answer: EtcdEndpointStatus, version: Located<String>?) {
    let endpoint = answer.endpoint
    answers.append(answer)
    if answer.isRaftLeader { leader = endpoint }
    statuses.append(
      MemberFact(id: answer.id, clients: [endpoint], isLearner: answer.isLearner, at: endpoint.span)
    )
    versions += [version.map { RunningVersion(.etcd, of: endpoint.value, $0) }].compactMap(\.self)
  }
}

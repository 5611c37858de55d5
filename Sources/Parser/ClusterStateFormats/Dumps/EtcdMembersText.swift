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
    // 0xE2 starts a box-drawing character.
    let separators = [UInt8(ascii: ","), UInt8(ascii: "|"), 0xE2]
    let offsets = separators.compactMap { ByteSearch.firstIndex(of: $0, in: file.bytes) }
    guard let first = offsets.min() else { return false }

    return file.bytes.lines(from: first).contains { line in
      var start = line.lowerBound
      for _ in 1...3 {
        guard
          let next = file.bytes.firstOffset(
            in: start..<line.upperBound, where: { $0 == 0xE2 || $0.isOne(of: ",|") })
        else { return false }
        start = next + 1
      }
      return true
    }
  }

  private var members: [MemberFact] = []
  private var topology: Located<EtcdCluster.Topology>?
  private var management: Management?
  private var membersWithStatus: [MemberFact] = []
  private var statuses: [EtcdEndpointStatus] = []
  private var versions: [RunningVersion] = []
  /// The leader's endpoint.
  private var leader: Located<String>?
  /// The endpoints that passed a health check.
  private var healthyEndpoints: [Located<String>] = []
  /// The endpoints that did not respond, or responded with an error.
  private var failedEndpoints: [Located<String>] = []
  /// The endpoints that have a health check result.
  private var healthCheckedEndpoints: Set<String> = []
  /// The active alarm, if any.
  private var alarm: Located<String>?
  /// The other outages that JSON output inside the text shows.
  private var embeddedJSONOutages: [Outage] = []
  private var embeddedJSONStatuses: [EtcdEndpointStatus] = []
  /// Whether a prompt or a title has followed the last member row.
  private var followsPromptOrTitle = false
  /// Whether the current line is output of `alarm disarm`, which prints the alarms that it cleared.
  private var followsDisarm = false
  /// The fragments from earlier runs of the command in the same file.
  private var earlierRunFragments: [ClusterFragment] = []
  /// The member rows that could not be read. A skipped member may change the quorum.
  private(set) var problems: [InputProblem] = []
  /// The values of the current `-w fields` record, by key.
  private var record: [String: [Located<String>]] = [:]

  private let queriedAllMembers: Bool

  /// Reads output whose long rows a terminal may have wrapped. `queriedAllMembers` is true if etcdctl
  /// ran with `--cluster`.
  init(_ wrappedFile: SourceFile, queriedAllMembers: Bool) {
    self.queriedAllMembers = queriedAllMembers

    let file = Self.joiningWrappedRows(of: wrappedFile)
    for line in Self.lines(of: file) {
      trackAlarm(in: file.located(line))
      read(line: line, in: file)
    }
    // `-w fields` prints a record over several lines, and nothing marks the end of the last record.
    flushRecord()
  }

  /// Rejoins the rows that a narrow terminal has wrapped.
  private static func joiningWrappedRows(of file: SourceFile) -> SourceFile {
    WrappedLines.joined(file) { line in
      let bytes = file.bytes[line].drop(while: \.isWhitespace)
      let startsRow =
        ["|", "+", "http"].contains { bytes.starts(with: $0.utf8) }
        || isMemberRow(fields(line, file))
      return startsRow
    }
  }

  /// Records the active alarm. An alarm that `alarm disarm` prints has just been cleared.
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
      if !membersWithStatus.isEmpty { startNewRun() }
      failedEndpoints.append(endpoint)
    } else if let (endpoint, isHealthy) = Self.health(line, file) {
      addHealthCheck(of: endpoint, isHealthy: isHealthy)
    } else if let (key, value) = Self.entry(line, file) {
      addToRecord(key: key, value: value)
    } else if !Self.isComment(line, file) {
      readRow(Self.fields(line, file))
    }
  }

  private mutating func addJSONOutput(_ fragment: ClusterFragment) {
    let isMemberList = fragment.memberList.statedAt != nil
    if isMemberList { members += fragment.members } else { membersWithStatus += fragment.members }

    topology = topology ?? fragment.topology
    management = management ?? fragment.stated.management
    leader = leader ?? fragment.stated.leader
    versions += fragment.stated.versions
    embeddedJSONStatuses += fragment.stated.memberStatuses

    let outages = fragment.stated.outages ?? []
    failedEndpoints += outages.filter { $0.cause == .silent }.map { Located($0.name, $0.span) }
    embeddedJSONOutages += outages.filter { $0.cause != .silent }
  }

  private mutating func addHealthCheck(of printedEndpoint: Located<String>, isHealthy: Bool) {
    let endpoint = RedactedName.madeUnique(printedEndpoint, row: healthCheckedEndpoints.count + 1)
    // A repeated endpoint starts a new run, except a local one such as 127.0.0.1, which every node has.
    let isRepeated =
      healthCheckedEndpoints.contains(endpoint.value) && !EtcdMembersReader.isLocal(endpoint)
    if isRepeated { startNewRun() }

    healthCheckedEndpoints.insert(endpoint.value)
    if isHealthy { healthyEndpoints.append(endpoint) } else { failedEndpoints.append(endpoint) }
  }

  /// Sets the output so far aside, so that two runs of etcdctl do not add up to one larger cluster.
  private mutating func startNewRun() {
    earlierRunFragments = parts

    members = []
    membersWithStatus = []
    statuses = []
    versions = []
    leader = nil
    healthyEndpoints = []
    failedEndpoints = []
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

  /// The fragments of all runs so far.
  var parts: [ClusterFragment] {
    earlierRunFragments
      + [memberListFragment, endpointFragment ?? alarm.map(EtcdWriteOutage.part)].compactMap(\.self)
  }

  /// The output of `member list`, which always has every member.
  private var memberListFragment: ClusterFragment? {
    var fragment = EtcdMembersReader.part(of: members, isComplete: true)
    fragment?.topology = topology
    fragment?.stated.management = management
    return fragment
  }

  /// The output of `endpoint status` and `endpoint health`, which covers only the queried members.
  private var endpointFragment: ClusterFragment? {
    let responding = Self.adding(healthyEndpoints, to: membersWithStatus)
    let queried = Self.adding(failedEndpoints.uniqued(by: \.value), to: responding)
    // Unreachable members are reported on standard error, which a saved copy may lack.
    let includesFailures = !failedEndpoints.isEmpty
    let isComplete =
      queriedAllMembers && (includesFailures || EtcdMembersReader.mayBeAllMembers(queried))

    var fragment = EtcdMembersReader.part(of: queried, isComplete: isComplete)
    fragment?.stated.respondingEndpoints = responding.flatMap(\.clientURLs)
    fragment?.stated.versions = versions
    fragment?.stated.leader = leader
    fragment?.stated.memberStatuses =
      statuses + embeddedJSONStatuses
      + healthyEndpoints.map { .init(endpoint: $0, hasLeader: true) }
    fragment?.stated.outages =
      EtcdWriteOutage.outages(alarm: alarm) + embeddedJSONOutages
      + failedEndpoints.map { Outage(.etcdMember, $0.value, .silent, at: $0.span) }
    return fragment
  }

  /// Returns `members`, plus a member for each endpoint that none of them has.
  private static func adding(_ endpoints: [Located<String>], to members: [MemberFact])
    -> [MemberFact]
  {
    let knownURLs = Set(members.flatMap(\.clientURLs).map(\.value))
    let newEndpoints = endpoints.filter { !knownURLs.contains($0.value) }
    return members + newEndpoints.map { MemberFact(clients: [$0], at: $0.span) }
  }

  // MARK: One line per member

  /// Reads a row of `member list` or `endpoint status`, or a line between such rows.
  private mutating func readRow(_ fields: [Located<String>]) {
    // A second header comes from another run of etcdctl, possibly on another cluster.
    if isRepeatedHeader(fields) { startNewRun() }

    if Self.isMemberRow(fields) {
      readMemberRow(fields)
    } else if Self.isStatusRow(fields) {
      readStatusRow(fields)
    } else if Self.isPromptOrTitle(fields) {
      // Comma-separated output has no header, so this line may be the only sign of another run.
      followsPromptOrTitle = true
    } else if let id = Self.malformedID(in: fields) {
      problems.report(
        "`\(id.value.prefix(40))` is not a valid etcd member ID, so this line is ignored", id.span)
    }
  }

  private func isRepeatedHeader(_ fields: [Located<String>]) -> Bool {
    // Every etcdctl version prints at least this many columns.
    let isMemberHeader = fields.count >= 5 && fields[0].value == "ID"
    let isStatusHeader = fields.count >= 6 && fields[0].value == "ENDPOINT"
    return (isMemberHeader && !members.isEmpty) || (isStatusHeader && !membersWithStatus.isEmpty)
  }

  /// Matches `$ etcdctl member list` or `prod:`, but not the end of a wrapped row, such as `false`.
  private static func isPromptOrTitle(_ fields: [Located<String>]) -> Bool {
    fields.count == 1 && (fields[0].value.hasSubstring(" ") || fields[0].value.last == ":")
  }

  /// Reads `ID, started, name, peer URLs, client URLs, learner`.
  private mutating func readMemberRow(_ fields: [Located<String>]) {
    let id = fields[0]
    let isRepeated = members.contains { $0.id == id.value }
    if isRepeated || (followsPromptOrTitle && !members.isEmpty) { startNewRun() }
    followsPromptOrTitle = false

    let name = fields[2].value.isEmpty ? nil : fields[2]
    // If the row ends at the peer URLs, they may be incomplete.
    let isTruncated = fields.count <= 4
    // Only the first word counts, since other text may follow the last column.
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
    let isRepeated = membersWithStatus.contains {
      $0.clientURLs.first?.value == fields[0].value && $0.id == id
    }
    if isRepeated { startNewRun() }

    let endpoint = RedactedName.madeUnique(fields[0], row: membersWithStatus.count + 1)
    // A member that reports `etcdserver: no leader` is still up. Any other server error counts as a failure.
    let hasLeader = !fields.contains(where: EtcdWriteOutage.isLeaderless)
    let hasOtherError = hasLeader && fields.contains { $0.value.hasPrefix("etcdserver:") }
    if hasOtherError { failedEndpoints.append(endpoint) }

    // The columns vary by version, so count from the Boolean ones: IS LEADER and, since 3.4, IS LEARNER.
    let raftFields = fields.drop { !Self.isBoolean($0) }
    let booleans = raftFields.prefix(while: Self.isBoolean).map(\.value)
    let numbers = raftFields.drop(while: Self.isBoolean).map(\.value)
    func number(at index: Int) -> Int? { numbers.dropFirst(index).first.flatMap { Int($0) } }

    let status = EtcdEndpointStatus(
      endpoint: endpoint, isRaftLeader: booleans.first == "true", hasLeader: hasLeader,
      term: number(at: 0), index: number(at: 1), isLearner: booleans.dropFirst().first == "true",
      id: id, appliedIndex: number(at: 2))
    let etcdVersion = fields.dropFirst(2).first { $0.value.hasPrefix("3.") }
    addStatus(status, version: etcdVersion)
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
    if let id = recordValue("ID") {
      members.append(memberInRecord(id: id))
    } else if let endpoint = recordValue("Endpoint"), let health = recordValue("Health") {
      if health.value == "true" {
        healthyEndpoints.append(endpoint)
      } else {
        failedEndpoints.append(endpoint)
      }
    } else if let endpoint = recordValue("Endpoint"), let id = recordValue("MemberID") {
      addStatus(statusInRecord(of: endpoint, id: id.value), version: recordValue("Version"))
    }
    record = [:]
  }

  private func recordValue(_ key: String) -> Located<String>? { record[key]?.first }

  private func memberInRecord(id: Located<String>) -> MemberFact {
    let name = recordValue("Name")
    let peers = record["PeerURL"] ?? []
    let clients = record["ClientURL"] ?? []
    // A member publishes its name and client URLs when it first starts.
    let isStarted = name != nil || !clients.isEmpty

    return MemberFact(
      id: EtcdMembersReader.hexadecimal(id.value), name: name, peers: peers, clients: clients,
      isLearner: recordValue("IsLearner")?.value == "true", isStarted: isStarted,
      at: (name ?? peers.first ?? id).span)
  }

  private func statusInRecord(of endpoint: Located<String>, id: String) -> EtcdEndpointStatus {
    func number(_ key: String) -> Int? { recordValue(key).flatMap { Int($0.value) } }
    let leaderID = recordValue("Leader")?.value
    // Without a leader, etcd prints 0 as the leader's ID, or an error.
    let isLeaderless =
      leaderID == "0" || recordValue("Errors").map(EtcdWriteOutage.isLeaderless) == true

    return EtcdEndpointStatus(
      endpoint: endpoint, isRaftLeader: leaderID == id, hasLeader: !isLeaderless,
      term: number("RaftTerm"), index: number("RaftIndex"),
      isLearner: recordValue("IsLearner")?.value == "true",
      id: EtcdMembersReader.hexadecimal(id), clusterID: recordValue("ClusterID")?.value,
      appliedIndex: number("RaftAppliedIndex"))
  }

  private mutating func addStatus(_ status: EtcdEndpointStatus, version: Located<String>?) {
    let endpoint = status.endpoint
    statuses.append(status)
    if status.isRaftLeader { leader = endpoint }
    membersWithStatus.append(
      MemberFact(id: status.id, clients: [endpoint], isLearner: status.isLearner, at: endpoint.span)
    )
    if let version { versions.append(RunningVersion(.etcd, of: endpoint.value, version)) }
  }
}

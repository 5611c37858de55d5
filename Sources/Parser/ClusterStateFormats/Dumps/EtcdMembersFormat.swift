internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The output of `etcdctl member list`, `endpoint status` and `endpoint health` in any format, the
/// responses of etcd's gRPC gateway, and the member lists of Talos and k0s.
package enum EtcdMembersFormat: Format {
  private static let talosHeadings: Signature = .any(
    .all("PEER URLS", "HOSTNAME"), .all("RAFT APPLIED INDEX", .test { !$0.contains("ENDPOINT") }),
    .all("PEER ADDRESS", "JOINED"))
  package static let signature: Signature = .any(
    .key("members", "raftTerm"),
    .all(.key("Endpoint", "endpoint"), .key("Status", "status", "health")), talosHeadings,
    .all("ALARM", "MEMBER"), "[{\"Endpoint\"", EtcdV2MembersText.signature,
    EtcdMembersText.signature)
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    if input.looksLikeJSON, input.outline.contains(where: hasDistinctiveContent) {
      return .possible
    }
    guard !input.outline.hasObjects, !input.looksLikeScript,
      isOfTalos(input) || input.matches(EtcdV2MembersText.signature)
        || EtcdMembersText.hasDistinctiveContent(input.file) || hasFailuresAboveJSON(input)
    else { return .none }
    return .certain
  }

  private static func hasFailuresAboveJSON(_ input: FormatInput) -> Bool {
    input.contains("Failed to get the status of endpoint") && input.contains("[{\"Endpoint\"")
  }

  private static func isOfTalos(_ input: FormatInput) -> Bool {
    input.matches(talosHeadings)
      || input.contains("ALARM") && input.contains("MEMBER") && talosAlarms(input.file) != nil
  }

  /// Reads `talosctl etcd alarm list`.
  private static func talosAlarms(_ file: SourceFile) -> ClusterFragment? {
    let rows = TextTable.tables(in: file) { $0.contains("ALARM") }.flatMap(\.rows)
    let alarms = rows.compactMap { $0["ALARM"]?.map { "alarm:\($0)" } }
    return alarms.firstResult(EtcdWriteOutage.alarm).map(EtcdWriteOutage.part)
  }

  /// Reads `talosctl etcd status`, which prints one line per queried node.
  private static func talosStatus(_ file: SourceFile) -> ClusterFragment? {
    let rows = TextTable.tables(in: file) { $0.contains("RAFT APPLIED INDEX") }.flatMap(\.rows)
    let members = rows.compactMap { row -> MemberFact? in
      guard let node = row["NODE"], let id = row["MEMBER"] else { return nil }
      return MemberFact(
        id: id.value, clients: [node.map { "https://\($0):2379" }],
        isLearner: row["LEARNER"]?.value == "true", at: node.span)
    }
    var part = EtcdMembersReader.part(of: members, isComplete: false)
    part?.stated.respondingEndpoints = members.flatMap(\.clientURLs)
    let complete = rows.filter { $0["NODE"] != nil && $0["MEMBER"] != nil }
    let answers = zip(complete, members.flatMap(\.clientURLs)).map { row, endpoint in
      func number(_ heading: String) -> Int? { row[heading].flatMap { Int($0.value) } }
      return EtcdEndpointStatus(
        endpoint: endpoint, isRaftLeader: row["LEADER"]?.value == row["MEMBER"]?.value,
        hasLeader: !row.values.contains(where: EtcdWriteOutage.isLeaderless),
        term: number("RAFT TERM"), index: number("RAFT INDEX"),
        isLearner: row["LEARNER"]?.value == "true", id: row["MEMBER"]?.value,
        appliedIndex: number("RAFT APPLIED INDEX"))
    }
    part?.stated.memberStatuses = answers
    part?.stated.outages =
      EtcdWriteOutage.outages(
        alarm: complete.flatMap(\.values).firstResult(EtcdWriteOutage.alarm))
    return part
  }

  /// Reads k0s's `kubectl get etcdmembers`, or `talosctl etcd members`, in which each queried node
  /// lists all members.
  private static func talosMembers(_ file: SourceFile) -> ClusterFragment? {
    let rows = TextTable.tables(in: file) { headings in
      headings.contains("PEER URLS") || headings.contains("PEER ADDRESS")
    }.flatMap(\.rows).filter { $0["JOINED"]?.value != "False" }
    let members = rows.compactMap { row -> MemberFact? in
      guard let id = row["ID"] ?? row["MEMBER ID"],
        id.value.allSatisfy(\.isHexDigit) || row["CLIENT URLS"]?.value.hasSubstring("://") == true
      else {
        return nil
      }
      // An unstarted member has no name or client URL, so its cells shift in an unaligned table.
      guard let name = row["HOSTNAME"] ?? row["NAME"], !name.value.hasSubstring("://") else {
        return MemberFact(
          id: id.value, peers: [row["HOSTNAME"] ?? row["PEER URLS"]], clients: [],
          isLearner: row.values.contains { $0.value == "true" }, isStarted: false, at: id.span)
      }
      return MemberFact(
        id: id.value, name: name,
        peers: [row["PEER URLS"] ?? row["PEER ADDRESS"]?.map { "https://\($0):2380" }],
        clients: [row["CLIENT URLS"]], isLearner: row["LEARNER"]?.value == "true", at: name.span)
    }
    var part = EtcdMembersReader.part(of: members.uniqued(by: \.id), isComplete: true)
    part?.stated.presence.learnerPromoter = rows.contains { $0["HOSTNAME"] != nil } ? .talos : .k0s
    return part
  }

  private static func hasDistinctiveContent(_ document: FileOutline.Document) -> Bool {
    document.has("members")
      || (document.has("Endpoint") && document.has("Status"))
      || (document.has("endpoint") && document.has("status"))
      || (document.has("endpoint") && document.has("health"))
      || (document.has("raftTerm") && document.has("leader"))
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let queriedAllMembers = input.isPrinted(with: "--cluster")
    // With `2>&1`, a JSON warning can precede plain text output.
    let isJSON =
      input.looksLikeJSON && input.outline.contains(where: hasDistinctiveContent)
      && !input.file.bytes.starts(with: "{\"level\"".utf8)
    if isJSON {
      // Unreachable members are reported above the JSON and are missing from the list.
      let queriedAllMembers =
        queriedAllMembers && !input.contains("Failed to get the status of endpoint")
      result.parts = input.documents.documents.compactMap {
        EtcdMembersReader(queriedAllMembers: queriedAllMembers).read($0.root)
      }
    } else if isOfTalos(input) {
      result.parts = [talosMembers(input.file), talosStatus(input.file), talosAlarms(input.file)]
        .compactMap(\.self)
    } else if input.matches(EtcdV2MembersText.signature) {
      result.parts = EtcdV2MembersText(input.file).part.map { [$0] } ?? []
    } else {
      let text = EtcdMembersText(input.file, queriedAllMembers: queriedAllMembers)
      result.parts = text.parts
      if !result.parts.isEmpty { result.problems = text.problems }
      result.template = input.template
    }
    let isBroken = isJSON && input.contains("peerURLs") && !input.documents.problems.isEmpty
    // A partial list would be mistaken for the whole cluster.
    if isBroken { result.parts = [] }
    if let last = result.parts.indices.last {
      result.parts[last].stated.maintenance.databases = DatabaseSizes.read(input)
    }
    result.isRecognized = !result.parts.isEmpty || isBroken
    if result.isRecognized, isJSON { result.problems += input.documents.problems }
    return result
  }
}

/// Reads etcdctl v2 output: the `ID: name=… peerURLs=… clientURLs=… isLeader=…` lines of `member
/// list`, and `cluster-health`, which queries every member (etcdctl/ctlv2/command).
struct EtcdV2MembersText {
  private var members: [MemberFact] = []
  private var outages: [Outage] = []
  private var healthy: [Sighting] = []
  private var leader: Located<String>?

  static let signature: Signature = .any(
    "isLeader=", "healthy result from http", "are all unreachable")

  init(_ file: SourceFile) {
    for line in file.lines {
      let words = file.wordRanges(in: line).map(file.located)
      guard words.count > 1 else { continue }
      if words[0].value == "member", words.count > 5, words[2].value == "is" {
        readHealth(words)
      } else if words[0].value.hasSuffix(":"),
        words.dropFirst().contains(where: { $0.value.hasPrefix("peerURLs=") })
      {
        readMember(words)
      }
    }
  }

  var part: ClusterFragment? {
    guard var part = EtcdMembersReader.part(of: members, isComplete: true) else { return nil }
    if !outages.isEmpty || !healthy.isEmpty { part.stated.outages = outages }
    part.stated.presence.sightings = healthy
    part.stated.leader = leader
    return part
  }

  private mutating func readMember(_ words: [Located<String>]) {
    func values(_ key: String) -> [Located<String>] {
      guard let word = words.first(where: { $0.value.hasPrefix("\(key)=") }) else { return [] }
      return word.value.dropFirst(key.count + 1).split(separator: ",").map {
        Located(String($0), word.span)
      }
    }
    let name = values("name").first
    let id = String(words[0].value.prefix(while: \.isHexDigit))
    let clients = values("clientURLs")
    if values("isLeader").first?.value == "true" { leader = clients.first }
    members.removeAll { $0.id == id }
    members.append(
      MemberFact(
        id: id, name: name, peers: values("peerURLs"), clients: clients,
        isStarted: name != nil || !clients.isEmpty, at: (name ?? words[0]).span))
  }

  /// `member ID is healthy: got healthy result from URL`, `member ID is unreachable: [URL] are all …`.
  private mutating func readHealth(_ words: [Located<String>]) {
    let url = words.lazy.map { word in
      word.map { $0.trimmingPrefix("[").prefix { $0 != "]" && $0 != "," }.description }
    }.first { $0.value.hasSubstring("://") }
    let known = members.firstIndex { $0.id == words[1].value }
    if known == nil {
      members.append(
        MemberFact(
          id: words[1].value, name: url?.map { EndpointURL.parse($0)?.host ?? $0 }, clients: [url],
          at: (url ?? words[1]).span))
    }
    let name = known.flatMap { members[$0].name?.value } ?? url?.value ?? words[1].value
    if words[3].value == "healthy:" {
      healthy.append(Sighting(.etcdMember, name, .answered))
    } else {
      outages.append(Outage(.etcdMember, name, .silent, at: words[1].span))
    }
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads etcd members from JSON. Member IDs are read from their source text, because they need 64
/// bits and may be numbers, strings (from the gateway), or rounded by another tool.
struct EtcdMembersReader {
  /// Whether all members were queried, as with `endpoint status --cluster`.
  let queriedAllMembers: Bool

  /// Returns the fragment for a document, or `nil` if it is not etcd output.
  func read(_ root: DataNode) -> ClusterFragment? {
    if let members = root["members"], members.kind != .scalar {
      return members.kind == .sequence ? readMembers(members.children) : readK0sMemberList(members)
    }
    let answers = root.kind == .sequence ? root.children : [root]
    if let part = readHealth(answers) { return part }
    let members = answers.compactMap(status)
    guard members.count == answers.count,
      var part = Self.part(
        of: members, isComplete: queriedAllMembers && Self.mayBeAllMembers(members))
    else { return nil }
    part.stated.respondingEndpoints = members.flatMap(\.clientURLs)
    part.stated.versions = zip(answers, members).compactMap { answer, member in
      Self.status(of: answer).located("version").map {
        RunningVersion(.etcd, of: member.clientURLs.first?.value ?? member.id ?? "", $0)
      }
    }
    let told = zip(answers, members).compactMap { answer, member -> EtcdEndpointStatus? in
      let status = Self.status(of: answer)
      func number(_ key: String) -> Int? { status[key].flatMap { Int($0.text) } }
      let leader = status["leader"].map { Self.hexadecimal($0.text) }
      return member.clientURLs.first.map { endpoint in
        EtcdEndpointStatus(
          endpoint: endpoint, isRaftLeader: leader != nil && leader == member.id,
          hasLeader: leader != nil && leader != "0"
            && status["errors"]?.texts.contains(where: EtcdWriteOutage.isLeaderless) != true,
          term: number("raftTerm"),
          index: number("raftIndex"), isLearner: member.isLearner, id: member.id,
          clusterID: status["header"]?["cluster_id"]?.text, appliedIndex: number("raftAppliedIndex")
        )
      }
    }
    part.stated.memberStatuses = told
    part.stated.leader = told.first(where: \.isRaftLeader)?.endpoint
    let errors = answers.flatMap { Self.status(of: $0)["errors"]?.texts ?? [] }
    part.stated.outages = EtcdWriteOutage.outages(alarm: errors.firstResult(EtcdWriteOutage.alarm))
    return part
  }

  /// Returns whether all members may have responded. An even count suggests that one is missing.
  static func mayBeAllMembers(_ answers: [MemberFact]) -> Bool { answers.count % 2 == 1 }

  /// Returns the fragment for the members of a running cluster, or `nil` if there are none.
  static func part(of members: [MemberFact], isComplete: Bool) -> ClusterFragment? {
    guard let first = members.first else { return nil }
    var part = ClusterFragment.live(.etcdctl, at: first.span)
    part.etcdAnchor = first.span
    part.members = members.enumerated().map { $1.replacingRedactedNames($0 + 1) }
    if isComplete { part.memberList = .complete(first.span) }
    return part
  }

  /// Reads a member list, which is always complete.
  private func readMembers(_ objects: [DataNode]) -> ClusterFragment? {
    guard objects.allSatisfy({ $0["peerURLs"] != nil }) else { return nil }
    return Self.part(of: objects.map(member), isComplete: true)
  }

  /// Reads `k0s etcd member-list`: the peer URLs of stacked members, keyed by name.
  private func readK0sMemberList(_ map: DataNode) -> ClusterFragment? {
    let members = map.entries.compactMap { name, value -> MemberFact? in
      guard let url = value.located, EndpointURL.parse(url.value) != nil else { return nil }
      let place = name.valueSpan
      return MemberFact(name: Located(name.text, place), peers: [url], at: place)
    }
    guard members.count == map.count else { return nil }
    var part = Self.part(of: members, isComplete: true)
    part?.topology = members.first.map { Located(.stacked, $0.span) }
    part?.stated.management = Management(.k0s, evidence: .output)
    return part
  }

  /// Reads the output of `etcdctl endpoint health`.
  private func readHealth(_ answers: [DataNode]) -> ClusterFragment? {
    let endpoints = answers.enumerated().compactMap { index, answer -> (Located<String>, Bool)? in
      guard let isHealthy = answer["health"]?.bool() else { return nil }
      return answer.located("endpoint").map {
        (RedactedName.madeUnique($0, row: index + 1), isHealthy)
      }
    }
    let members = endpoints.map { MemberFact(clients: [$0.0], at: $0.0.span) }
    guard endpoints.count == answers.count,
      var part = Self.part(of: members, isComplete: queriedAllMembers)
    else { return nil }
    part.stated.respondingEndpoints = endpoints.filter(\.1).map(\.0)
    part.stated.memberStatuses = part.stated.respondingEndpoints.map {
      .init(endpoint: $0, hasLeader: true)
    }
    let alarm = answers.compactMap { $0.located("error") }.firstResult(EtcdWriteOutage.alarm)
    part.stated.outages =
      EtcdWriteOutage.outages(alarm: alarm)
      + endpoints.filter { !$0.1 }.map { endpoint, _ in
        Outage(.etcdMember, endpoint.value, .silent, at: endpoint.span)
      }
    return part
  }

  /// Returns whether an endpoint is a loopback address.
  static func isLocal(_ endpoint: Located<String>) -> Bool {
    let host = EndpointURL.parse(endpoint.value)?.host ?? HostPort.parse(endpoint.value)?.host
    return host.map(HostName.isLoopback) ?? false
  }

  private func member(_ object: DataNode) -> MemberFact {
    let name = object.located("name")
    let peers = object["peerURLs"]?.texts ?? []
    let clients = object["clientURLs"]?.texts ?? []
    return MemberFact(
      id: (object["ID"] ?? object["id"])?.located.map { Self.hexadecimal($0.value) }, name: name,
      peers: peers, clients: clients, isLearner: object["isLearner"]?.bool() ?? false,
      // etcd lists a member's name and client URLs only once it has started.
      isStarted: name != nil || !clients.isEmpty, at: name?.span ?? peers.first?.span ?? object.span
    )
  }

  /// Returns the member in one `endpoint status` entry. Other members may not have been queried.
  private func status(_ object: DataNode) -> MemberFact? {
    let status = Self.status(of: object)
    guard status["raftTerm"] != nil || status["leader"] != nil else { return nil }
    let endpoint = (object["Endpoint"] ?? object["endpoint"])?.located
    return MemberFact(
      id: status["header"]?.located("member_id").map { Self.hexadecimal($0.value) },
      clients: [endpoint], isLearner: status["isLearner"]?.bool() ?? false,
      at: (endpoint?.span ?? status["header"]?.span) ?? status.span)
  }

  static func status(of answer: DataNode) -> DataNode {
    answer["Status"] ?? answer["status"] ?? answer
  }

  /// Returns a decimal member ID in the hexadecimal form that etcdctl accepts. Other text is
  /// unchanged.
  static func hexadecimal(_ number: String) -> String {
    UInt64(number).map { String($0, radix: 16) } ?? number
  }
}

extension MemberFact {
  /// Returns the member without a redacted name, and with redacted hosts replaced by its row
  /// number.
  fileprivate func replacingRedactedNames(_ number: Int) -> MemberFact {
    var member = self
    if let name, RedactedName.isRedacted(name.value[...]) { member.name = nil }
    member.peerURLs = peerURLs.map { RedactedName.madeUnique($0, row: number) }
    member.clientURLs = clientURLs.map { RedactedName.madeUnique($0, row: number) }
    return member
  }
}

/// Conditions in which etcd rejects writes although all members run: a missing leader, or an alarm,
/// which applies to the whole cluster until it is disarmed (etcd server/etcdserver/apply).
enum EtcdWriteOutage {
  /// Returns the name of the alarm in a line. `alarm list` and `endpoint status` print `memberID:…
  /// alarm:NOSPACE`, and `endpoint health` prints `Active Alarm(s): NOSPACE`.
  static func alarm(in text: Located<String>) -> Located<String>? {
    ["NOSPACE", "CORRUPT"].first { name in
      ["alarm:\(name)", "Alarm(s): \(name)"].contains(where: text.value.hasSubstring)
    }.map { name in text.map { _ in name } }
  }

  /// Returns whether an error in `endpoint status` says that the member has no leader.
  static func isLeaderless(_ error: Located<String>) -> Bool {
    error.value.hasSubstring("no leader")
  }

  /// Returns the fragment for the output of `alarm list` by itself.
  static func part(alarm: Located<String>) -> ClusterFragment {
    var part = ClusterFragment.live(.etcdctl, at: alarm.span)
    part.stated.outages = outages(alarm: alarm)
    return part
  }

  /// Returns the outage that an alarm causes, if there is one.
  static func outages(alarm: Located<String>?) -> [Outage] {
    guard let alarm else { return [] }
    let isFull = alarm.value == "NOSPACE"
    let words =
      "etcd rejects writes because its database is \(isFull ? "full" : "corrupt") (alarm \(alarm.value))"
    return [.ofEtcd(isFull ? .noSpace : .corrupt, words, at: alarm.span)]
  }
}

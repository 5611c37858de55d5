internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The peers named in an etcd member's log: all members at startup, and later the unreachable ones
/// (etcd server/etcdserver/api/membership, rafthttp).
struct EtcdPeers {
  private var members: [MemberFact] = []
  /// The URLs of the peers that were last seen unreachable, keyed by member ID.
  private var unreachablePeerURLs: [String: Located<String>] = [:]
  /// Whether the log continues after the last membership record. If not, the list may be truncated.
  private var isMembershipComplete = true

  init(_ file: SourceFile) {
    guard file.bytes.contains("-peer-id\"") else { return }
    for line in file.lines where ByteSearch.contains("-peer-id\"", in: Array(file.bytes[line])) {
      guard let start = file.bytes[line].firstIndex(of: UInt8(ascii: "{")),
        let record = JSONParser.parse(file.excerpt(start..<line.upperBound)).documents.first?.root
      else { continue }
      read(record, record["msg"]?.text ?? "", file.span(line))
      if record["remote-peer-id"] == nil {
        isMembershipComplete = file.bytes[line.upperBound...].contains { $0 > 0x20 }
      }
    }
  }

  private mutating func read(_ record: DataNode, _ message: String, _ line: Span) {
    if let id = (record["added-peer-id"] ?? record["recovered-remote-peer-id"])?.text {
      let urls = record["added-peer-peer-urls"] ?? record["recovered-remote-peer-urls"]
      members.removeAll { $0.id == id }
      members.append(
        MemberFact(
          id: id, peers: urls?.texts ?? [],
          isLearner: record["recovered-remote-peer-is-learner"]?.bool() ?? false, at: line))
    } else if let id = record["removed-remote-peer-id"]?.text {
      members.removeAll { $0.id == id }
    } else if let id = record["remote-peer-id"]?.text {
      if ["peer became active", "established TCP"].contains(where: message.hasPrefix) {
        unreachablePeerURLs[id] = nil
      } else if ["unhealthy", "lost the TCP", "became inactive"].contains(
        where: message.hasSubstring)
      {
        let words = record["error"]?.text.split(separator: " ").map(String.init) ?? []
        let address = words.firstIndex(of: "tcp").flatMap { place in
          words.dropFirst(place + 1).first?.dropLast()
        }
        unreachablePeerURLs[id] = Located(
          address.map { "http://\($0)" } ?? unreachablePeerURLs[id]?.value ?? "", line)
      }
    }
  }

  /// The fragment for these members, or `nil` if the log names none.
  var part: ClusterFragment? {
    let silent = unreachablePeerURLs.sorted { $0.key < $1.key }.compactMap {
      id, place -> Located<String>? in
      let url = members.first { $0.id == id }?.peerURLs.first?.value ?? place.value
      return url.isEmpty ? nil : Located(url, place.span)
    }
    let known = members.isEmpty ? silent.map { MemberFact(peers: [$0], at: $0.span) } : members
    var part = EtcdMembersReader.part(
      of: known, isComplete: isMembershipComplete && !members.isEmpty)
    // The log names only the unreachable peers, so there may be more members.
    if members.isEmpty { part?.memberList = .open }
    if !silent.isEmpty {
      part?.stated.outages = silent.map { Outage(.etcdMember, $0.value, .silent, at: $0.span) }
    }
    return part
  }
}

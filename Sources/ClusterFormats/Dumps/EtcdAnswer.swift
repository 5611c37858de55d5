internal import ClusterModel
internal import Syntax

/// What one member of etcd says of itself, as `endpoint status` has it: beside the others' answers it tells
/// who is no part of the cluster, or no longer follows it.
struct EtcdAnswer {
  let endpoint: Located<String>
  /// Whether it leads.
  let leads: Bool
  let term: Int?
  /// How far its log goes.
  let index: Int?
  var isLearner = false

  /// Entries by which a member that follows may be behind: they are asked one after the other, and one that does
  /// not answer takes seconds. From here on the leader sends its whole state (etcd's --snapshot-count).
  private static let mostBehind = 100_000

  /// A leader is one of a cluster: several in one term are clusters of their own.
  static func areApart(_ answers: [EtcdAnswer]) -> Bool {
    let leaders = answers.filter(\.leads)
    return leaders.count > 1
      && (leaders.count == answers.count || Set(leaders.map(\.term)).count < leaders.count)
  }

  /// Lists of several machines that each name a member of its own alone, as one part; `nil` for others.
  static func apart(_ lists: [ClusterPart]) -> ClusterPart? {
    let members = lists.flatMap(\.members)
    guard lists.count > 1, Set(members.map(\.id)).count == lists.count, var part = lists.first,
      lists.allSatisfy({ $0.members.count == 1 && $0.memberList.statedAt != nil })
    else { return nil }
    part.members = members
    part.memberList = .open
    part.stated.outages = [leadingAlone(members.count, at: members[0].span)]
    return part
  }

  private static func leadingAlone(_ count: Int, at place: Span) -> Outage {
    .ofEtcd(
      "etcd is split into \(count) separate clusters, each with its own leader and data", at: place)
  }

  /// What the answers tell together.
  static func outages(_ answers: [EtcdAnswer]) -> [Outage] {
    if areApart(answers), let first = answers.first(where: \.leads) {
      return [leadingAlone(answers.count(where: \.leads), at: first.endpoint.span)]
    }
    let newest = answers.compactMap(\.index).max() ?? 0
    return answers.filter { !$0.isLearner && newest - ($0.index ?? newest) > mostBehind }.map {
      Outage(.etcdMember, $0.endpoint.value, .behind, at: $0.endpoint.span)
    }
  }
}

/// Names and addresses that somebody blacked out before showing an output: `xxxx`, `<redacted>`, `10.x.x.x`.
/// Equal ones are not one.
enum HiddenName {
  private static let words = ["redacted", "hidden", "masked", "censored", "removed"]

  /// A name, or the host of a URL, with the number of its line in place of what hides it.
  static func told(_ text: Located<String>, _ number: Int) -> Located<String> {
    text.map { text in
      let start = text.firstRange(of: "://")?.upperBound ?? text.startIndex
      let end = text[start...].lastIndex(of: ":") ?? text.endIndex
      guard hides(text[start..<end]) else { return text }
      return start == text.startIndex && end == text.endIndex
        ? "\(text)-\(number)" : "\(text[..<start])number-\(number)\(text[end...])"
    }
  }

  /// Whether something stands for a name that is not shown.
  static func hides(_ name: Substring) -> Bool {
    let labels = name.split(separator: ".")
    let isWord = name.first.map { "<[(".contains($0) } ?? false
    return isWord && words.contains(where: name.lowercased().contains)
      || labels.contains { label in
        (label.count > 1 || labels.count > 2) && label.allSatisfy { "xX*#•█".contains($0) }
      }
  }
}

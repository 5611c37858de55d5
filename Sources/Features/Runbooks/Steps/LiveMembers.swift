internal import ClusterModel
internal import Syntax

/// The members of a running etcd, from `etcdctl member list` and `etcdctl endpoint status`.
struct LiveMembers {
  /// One member and its health.
  struct Entry {
    let fact: MemberFact
    /// Whether the member responded, or `nil` if there is no endpoint status.
    let didRespond: Bool?

    /// The member's name, or else its URL or ID.
    var title: String {
      fact.name?.value ?? fact.peerURLs.first?.value ?? fact.clientURLs.first?.value ?? fact.id
        ?? "a member"
    }
  }

  /// The members in the member list.
  private(set) var entries: [Entry] = []

  /// Reads the command output among the inputs. The result is empty if there is no member list.
  init(_ source: MigrationSource) {
    let live = source.parts.filter { $0.isLive && !$0.members.isEmpty }
    // The output also names the endpoints that failed. A list of pods has no IDs, and is not etcd's answer.
    let statuses = live.filter { $0.memberList.statedAt == nil }.flatMap { part in
      let answered = part.stated.respondingEndpoints.map(\.value)
      return part.members.filter {
        $0.clientURLs.isEmpty && $0.id != nil
          || $0.clientURLs.contains { answered.contains($0.value) }
      }
    }
    guard let list = live.first(where: { $0.memberList.statedAt != nil }) else { return }
    let respondingIDs = Set(statuses.compactMap(\.id))
    let endpoints = Set(statuses.flatMap(\.clientURLs).map { Self.key($0.value) })
    entries = list.members.map { fact in
      guard fact.isStarted else { return Entry(fact: fact, didRespond: false) }
      guard !statuses.isEmpty else { return Entry(fact: fact, didRespond: nil) }

      let didRespond =
        fact.id.map(respondingIDs.contains) == true
        || fact.clientURLs.contains { endpoints.contains(Self.key($0.value)) }
      return Entry(fact: fact, didRespond: didRespond)
    }
  }

  /// The names of the members that responded.
  var respondingNames: [String] { entries.filter { $0.didRespond == true }.map(\.title) }

  /// The names of the started members that did not respond although others did.
  var unresponsiveNames: [String] {
    entries.filter { $0.didRespond == false && $0.fact.isStarted }.map(\.title)
  }

  /// Returns the form in which member URLs are compared.
  static func key(_ url: String) -> String {
    EndpointURL.parse(url).map(HostName.endpointKey) ?? url
  }
}

internal import ClusterModel
internal import Syntax

extension MachineTable {
  /// Returns whether the documents state that a member runs on a machine, so that no guess is needed for it.
  ///
  /// Merging may have paired a member's URL with another list's name or node, so this starts again from the
  /// documents: from the entries that have the ID or URL by which a command would remove the member.
  func isStated(_ member: MemberFact, on index: Int, in documents: [Document]) -> Bool {
    func leadsThere(_ host: String) -> Bool {
      machine(identifiedBy: host) == index
        && !HostTable(nodes[index].guessedHosts).contains(host)
    }

    let entries = documents.flatMap { document in
      document.part.members.map {
        (fact: $0, machine: $0.node?.value ?? document.machine(running: $0))
      }
    }
    let hosts = member.hosts.filter { !HostName.isLoopback($0) }
    let own = entries.filter { entry in
      if let id = member.id { return entry.fact.id == id }
      return hosts.isEmpty
        ? entry.fact.name?.value == member.name?.value
        : entry.fact.hosts.contains(where: hosts.contains)
    }
    // A member that no document lists was derived from its node.
    guard !own.isEmpty else { return true }

    let names = own.compactMap(\.fact.name?.value)
    let ownHosts = own.flatMap(\.fact.hosts).filter { !HostName.isLoopback($0) }
    let related = entries.filter { entry in
      entry.fact.name.map { names.contains($0.value) } == true
        || entry.fact.hosts.contains(where: ownHosts.contains)
    }
    let machines = (own + related).compactMap(\.machine).map { self[$0] == nil ? name(of: $0) : $0 }
    let named = related.compactMap(\.fact.name?.value).flatMap(Member.nodeNames(of:))
    return (machines + named + related.flatMap(\.fact.hosts)).contains(where: leadsThere)
  }
}

extension MemberFact {
  /// The hosts of the member's URLs.
  var hosts: [String] { (clientURLs + peerURLs).compactMap { EndpointURL.parse($0.value)?.host } }

  /// The properties that can affect a verdict, as the traits of a `Guesses.Item`.
  var traits: String { "\(isLearner) \(isStarted) \(domains.traits)" }

  /// Whether the member has neither a name nor a URL.
  var isAnonymous: Bool { name == nil && clientURLs.isEmpty && peerURLs.isEmpty }
}

extension Document {
  /// Returns the document's machine if its etcd config starts this member: the one that `--name` selects or,
  /// without that flag, the only one.
  func machine(running member: MemberFact) -> String? {
    let flagSets = part.flagSets.filter { $0.component == .etcd }
    guard !part.isWhole, !flagSets.isEmpty else { return nil }

    let localName = flagSets.compactMap { $0.flag("name")?.text }.last
    let isLocal = localName == nil ? part.members.count == 1 : member.name?.value == localName
    return isLocal ? machine : nil
  }
}

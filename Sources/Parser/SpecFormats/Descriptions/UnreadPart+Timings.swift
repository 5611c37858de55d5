internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Keeps a default from replacing a timing that is stated, but was not understood.
extension UnreadPart {
  /// Returns the timing that an entry such as `renew_within: 5s` seems to set, if the description
  /// sets other timings.
  func intendedTiming(given known: KnownFacts) -> LeaderElection.Timing? {
    guard !known.timingSpans.isEmpty, flag == nil, value.text.first?.isNumber == true,
      !isAboutAnotherTopic, !electingComponents.isEmpty
    else { return nil }

    // A key may end in unknown words, but one that starts with them, as `join_retry` does, is about something else.
    let terms = context.terms + leadingTerms
    guard !terms.has(.count), terms.domainType == nil else { return nil }
    let isLifetime = leadingTerms.has(.duration) || keyWords.last == "ttl"
    guard let timing = terms.timing ?? (isLifetime ? .lease : nil) else { return nil }

    // Many programs have a duration and a retry period, so those need more evidence.
    let isInSectionWithTiming = context.section.map {
      known.timingSpans.contains(where: $0.span.contains)
    }
    if terms.has(.election) || isInSectionWithTiming == true { return timing }
    guard terms.timing != nil else { return nil }
    let isAtTopLevel = context.section == nil
    return isAtTopLevel || timing != .retryPeriod ? timing : nil
  }

  /// The flag of etcd that an entry such as `etcd.election: 5000` seems to set.
  var intendedEtcdTimingFlag: String? {
    guard flag == nil, value.text.first?.isNumber == true, !isAboutAnotherTopic else { return nil }

    // The key may name etcd anywhere, as `raft_election_ms_of_etcd` does.
    let words = context.path.flatMap(KeyTerms.words).map(\.inLowercase) + keyWords
    let terms = words.compactMap { KeyTerms($0) }.reduce(KeyTerms(), +)
    let isAboutEtcd = terms.subject == .component(.etcd) || words.contains("raft")
    guard isAboutEtcd, !terms.has(.count), !words.contains("events") else { return nil }

    if words.contains("heartbeat") { return EtcdTiming.heartbeatFlag }
    return words.contains("election") ? EtcdTiming.electionFlag : nil
  }

  /// The terms of the key with its typos corrected, up to its first unknown word.
  private var leadingTerms: KeyTerms {
    if let terms = KeyTerms(key.text) ?? KeyTerms.corrected(key.text).flatMap({ KeyTerms($0) }) {
      return terms
    }
    return keyWords.map { KeyTerms($0) }.prefix { $0 != nil }.compactMap(\.self).reduce(
      KeyTerms(), +)
  }

  /// The components that a leader-election setting under these keys applies to.
  fileprivate var electingComponents: [Component] {
    switch (context.terms + leadingTerms).subject {
    case nil, .controlPlane: [.controllerManager, .scheduler]
    case .component(let component) where component.electsLeader: [component]
    default: []
    }
  }
}

extension ClusterFragment {
  /// Sets each timing that an unread entry seems to give to an unknown value.
  mutating func addUnknownTimings(for unread: [UnreadPart], given known: UnreadPart.KnownFacts) {
    // Later sets override earlier ones, so a timing that was read elsewhere still applies.
    let statedSets = flagSets
    flagSets = []
    for entry in unread {
      func addUnknown(_ name: String, of component: Component) {
        let flag = Flag(
          name, .unknown("`\(entry.name)` was not understood"), in: (entry.key, entry.value))
        add([flag], of: component, .mapping(stringsOnly: false), at: entry.key.span)
      }

      if let name = entry.intendedEtcdTimingFlag {
        addUnknown(name, of: .etcd)
      } else if let timing = entry.intendedTiming(given: known) {
        for component in entry.electingComponents { addUnknown(timing.flag, of: component) }
      }
    }
    flagSets += statedSets
  }
}

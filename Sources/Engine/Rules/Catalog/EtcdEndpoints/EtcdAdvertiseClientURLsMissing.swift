import ClusterModel
import Syntax

struct EtcdAdvertiseClientURLsMissing: Rule {
  private static let unservedURL = Grade.alwaysWarning.only(
    "etcd advertises a URL that it does not serve, but no API server uses it")

  static let about = RuleMetadata(
    name: "etcd-advertise-client-urls-missing", category: .etcdEndpoints,
    grades: [.refused, unservedURL],
    summary: "etcd's advertised URLs are missing or do not match its listen URLs.",
    rationale: """
      If --listen-client-urls is set, --advertise-client-urls has no default and etcd will not \
      start without it. etcd serves only its listen URLs, so connections to an advertised URL with \
      a different scheme or address fail. The same applies to peer URLs.
      """,
    remedy: "Set --advertise-client-urls to a URL that the member serves and clients can reach.",
    sources: [
      "etcd server/embed/config.go ErrUnsetAdvertiseClientURLsFlag; seen with 3.4.23"
    ],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=e1", "--listen-client-urls=⟦http://10.0.0.1:2379⟧"),
        file: "etcd.service"),
      .bad(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=e1", "--listen-peer-urls=http://10.0.0.1:2380",
          "--initial-advertise-peer-urls=⟦https://10.0.0.1:2380⟧"), file: "etcd.service"),
      .good(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=e1", "--listen-client-urls=http://10.0.0.1:2379",
          "--advertise-client-urls=http://10.0.0.1:2379"), file: "etcd.service"),
      .bad(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=e1", "--listen-client-urls=https://10.0.0.1:2379",
          "--advertise-client-urls=⟦http://10.0.0.1:2379⟧"), file: "etcd.service",
        becomes: "https://10.0.0.1:2379"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    missingURLViolations(in: view)
      + unservedClientURLViolations(in: view)
      + unreachablePeerURLViolations(in: view)
      + peerSchemeViolations(in: view)
  }

  /// A member that serves its advertised peer URL with a different scheme.
  private struct PeerSchemeMismatch {
    let invocation: Invocation
    let advertisedURL: Located<EndpointURL>
    let servedScheme: String
  }

  /// Reports, in one violation, the members that serve peers with a scheme other than the one they
  /// advertise.
  private func peerSchemeViolations(in view: ClusterView) -> [Violation] {
    let members = view.cluster.invocations(of: .etcd)
    let mismatches = members.compactMap { peerSchemeMismatch(of: $0, in: view) }
    guard let first = mismatches.first, let advertisedScheme = first.advertisedURL.value.scheme
    else { return [] }

    var violation = Violation(
      "etcd advertises its peer URL as \(advertisedScheme) but serves \(first.servedScheme) on "
        + "that port, so other members cannot connect", at: first.advertisedURL.span)
    violation.related = mismatches.dropFirst().map { .init("also here", at: $0.advertisedURL.span) }
    violation.help = "use \(advertisedScheme):// in --listen-peer-urls"

    // One reachable end is enough for two members to communicate, so etcd is down only if every
    // member has this fault. A single member needs no peers.
    let noMembersCanCommunicate = members.count > 1 && mismatches.count == members.count
    // If the input shows what is up and down right now, the flags are not used to infer an outage.
    let hasLiveState = view.cluster.stated.outages != nil
    if noMembersCanCommunicate, !hasLiveState {
      violation.failingInvocations = mismatches.map(\.invocation)
    } else {
      violation.grade = Self.unservedURL
    }
    return [violation]
  }

  /// Returns a mismatch if the member serves none of its advertised peer URLs, and the first one has
  /// the wrong scheme. Returns `nil` if the member's listen URLs are unknown.
  private func peerSchemeMismatch(of invocation: Invocation, in view: ClusterView)
    -> PeerSchemeMismatch?
  {
    guard let listeners = EtcdListeners(invocation, in: view, by: ["listen-peer-urls"]) else {
      return nil
    }

    let advertisedURLs = view.urls(of: "initial-advertise-peer-urls", invocation)
    // Peers need only one URL that works.
    let servesAnyURL = advertisedURLs.contains { listeners.answer(to: $0.value) == .served }
    guard !servesAnyURL, let firstURL = advertisedURLs.first,
      case .scheme(let servedScheme) = listeners.answer(to: firstURL.value)
    else { return nil }

    return PeerSchemeMismatch(
      invocation: invocation, advertisedURL: firstURL, servedScheme: servedScheme)
  }

  /// Reports, in one violation, the members that advertise a routable peer URL but listen only on
  /// loopback.
  private func unreachablePeerURLViolations(in view: ClusterView) -> [Violation] {
    let members = view.cluster.invocations(of: .etcd)
    let unreachableURLs = members.compactMap { firstUnreachablePeerURL(of: $0, in: view) }
    guard let span = unreachableURLs.first?.span else { return [] }

    let urlText = view.file(span.file)?.text(span) ?? ""
    var violation = Violation(
      "etcd advertises peer URL \(urlText) but does not listen on it, so other members cannot "
        + "connect", at: span)
    violation.related = unreachableURLs.dropFirst().map { .init("also here", at: $0.span) }
    violation.help = "add the address to --listen-peer-urls"

    // If no member can be reached, etcd never elects a leader. A single member needs no peers.
    let noMembersCanCommunicate = members.count > 1 && unreachableURLs.count == members.count
    if noMembersCanCommunicate {
      violation.failingInvocations = members
    } else {
      violation.grade = Self.unservedURL
    }
    return [violation]
  }

  /// Returns the first routable peer URL that the member advertises but does not listen on, or
  /// `nil` if there is none or the member's listen URLs are unknown.
  private func firstUnreachablePeerURL(of invocation: Invocation, in view: ClusterView)
    -> Located<EndpointURL>?
  {
    guard let listeners = EtcdListeners(invocation, in: view, by: ["listen-peer-urls"]) else {
      return nil
    }
    return view.urls(of: "initial-advertise-peer-urls", invocation).first { url in
      // etcd-peer-url-not-own and etcd-peer-url-client-port check loopback peer URLs.
      guard !url.value.isLoopback else { return false }

      let isNothingListening = listeners.answer(to: url.value) == .nobody
      return isNothingListening
    }
  }

  /// Finds client URLs that a member advertises but does not serve. Skips a member or a URL if the
  /// input does not show what is served.
  private func unservedClientURLViolations(in view: ClusterView) -> [Violation] {
    let apiServers = view.serversWithStatedLists
    let urlsInUse = Set(apiServers.flatMap(\.servers.endpoints).compactMap(\.url))

    var violations: [Violation] = []
    for invocation in view.cluster.invocations(of: .etcd) {
      guard let listeners = EtcdListeners(invocation, in: view) else { continue }

      for url in view.urls(of: "advertise-client-urls", invocation) {
        let answer = listeners.answer(to: url.value)
        if answer == .served || answer == .unknown { continue }

        var violation = unservedURLViolation(
          url, answer: answer, isInUse: urlsInUse.contains(url.value), view)
        // The member itself runs. Only the API servers that can reach no endpoint fail to start.
        violation.failingInvocations = view.invocationsWithoutEtcd(apiServers)
        violations.append(violation)
      }
    }
    return violations
  }

  /// Returns the violation for a client URL whose address or scheme the member does not serve.
  ///
  /// - Parameters:
  ///   - answer: The result of connecting to `url`.
  ///   - isInUse: Whether an API server lists the URL, in which case the listener must change
  ///     rather than the advertised URL.
  private func unservedURLViolation(
    _ url: Located<EndpointURL>, answer: EtcdListeners.Answer, isInUse: Bool, _ view: ClusterView
  ) -> Violation {
    let urlText = view.file(url.span.file)?.text(url.span) ?? ""

    // Unless the scheme is the fault, nothing listens at the address.
    guard case .scheme(let servedScheme) = answer, let advertisedScheme = url.value.scheme else {
      var violation = Violation(
        "etcd advertises client URL \(urlText) but does not listen on it", at: url.span)
      violation.help = "add the address to --listen-client-urls"
      // A URL that an API server uses keeps the rule's default grade, which is more severe.
      violation.grade = isInUse ? nil : Self.unservedURL
      // Violations with the same cause are merged into one finding.
      violation.cause = "address"
      return violation
    }

    var violation = Violation(
      "etcd advertises client URL \(urlText) but serves \(servedScheme) on that port", at: url.span)
    // Merge only the violations that get the same help.
    violation.cause = "\(isInUse) \(advertisedScheme) \(servedScheme)"
    if isInUse {
      violation.help = "use \(advertisedScheme):// in --listen-client-urls to match the API servers"
      return violation
    }

    // No API server depends on the URL, so it is safe to change.
    violation.grade = Self.unservedURL
    violation.help = "use \(servedScheme):// in --advertise-client-urls"
    if let change = view.change(advertisedScheme, at: url.span, to: servedScheme) {
      violation.setFix("change the scheme to \(servedScheme)://", safety: .safe, [change])
    }
    return violation
  }

  /// Finds members whose command line has --listen-client-urls but no --advertise-client-urls.
  private func missingURLViolations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).compactMap { invocation in
      guard let (listenFlag, flagSet) = invocation.flag("listen-client-urls"),
        let listenURLs = listenFlag.text, !listenURLs.isEmpty
      else { return nil }
      guard isKnownToLackAdvertiseClientURLs(invocation, in: view.cluster) else { return nil }

      var violation = Violation(
        "--listen-client-urls is set without --advertise-client-urls, so etcd will not start",
        of: view.title(ofFlagSet: flagSet), at: listenFlag.valueSpan)
      violation.help = "add --advertise-client-urls with the member's own address"
      violation.failingInvocations = [invocation]
      return violation
    }
  }

  /// Returns whether the input proves that a member starts without advertised client URLs.
  private func isKnownToLackAdvertiseClientURLs(_ invocation: Invocation, in cluster: Cluster)
    -> Bool
  {
    guard invocation.flag("advertise-client-urls") == nil else { return false }

    // With a config file, etcd applies a default instead of failing.
    guard invocation.flag("config-file") == nil else { return false }

    // An installer's config or a spec may list only some of the flags.
    let isCommandLine = invocation.layers.allSatisfy { cluster.flagSets[$0].isCommandLine }
    let areAllFlagsVisible = invocation.incompletenessReason == nil
    return isCommandLine && areAllFlagsVisible
  }
}

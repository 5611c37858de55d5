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
    missingURLViolations(in: view) + unservedClientURLs(in: view) + unreachablePeerURLs(in: view)
      + peerSchemeViolations(in: view)
  }

  /// Finds members that serve peers with a scheme other than the one they advertise. One reachable
  /// end is enough for two members to communicate, so etcd is down only if every member has this
  /// fault.
  private func peerSchemeViolations(in view: ClusterView) -> [Violation] {
    let members = view.cluster.invocations(of: .etcd)
    let faulty = members.compactMap {
      invocation -> (invocation: Invocation, url: Located<EndpointURL>, served: String)? in
      guard let listeners = EtcdListeners(invocation, in: view, by: ["listen-peer-urls"]) else {
        return nil
      }

      // The member is faulty if it serves none of its peer URLs, and the first has the wrong
      // scheme.
      let urls = view.urls(of: "initial-advertise-peer-urls", invocation)
      let answers = urls.map { listeners.answer(to: $0.value) }
      guard !answers.contains(.served), case .scheme(let served) = answers.first else { return nil }
      return (invocation, urls[0], served)
    }
    guard let (_, url, served) = faulty.first, let advertised = url.value.scheme else { return [] }

    var violation = Violation(
      "etcd advertises its peer URL as \(advertised) but serves \(served) on that port, so other members "
        + "cannot connect", at: url.span)
    violation.related = faulty.dropFirst().map { .init("also here", at: $0.url.span) }
    violation.help = "use \(advertised):// in --listen-peer-urls"

    // `outages` is set if the input has live state, which takes precedence over the flags.
    if faulty.count == members.count, members.count > 1, view.cluster.stated.outages == nil {
      violation.failingInvocations = faulty.map(\.invocation)
    } else {
      violation.grade = Self.unservedURL
    }
    return [violation]
  }

  /// Finds members that advertise a peer URL but listen only on loopback. If all members do, etcd
  /// never elects a leader.
  private func unreachablePeerURLs(in view: ClusterView) -> [Violation] {
    let members = view.cluster.invocations(of: .etcd)
    let faulty = members.compactMap { invocation -> (invocation: Invocation, span: Span)? in
      let listeners = EtcdListeners(invocation, in: view, by: ["listen-peer-urls"])
      let unreachable = view.urls(of: "initial-advertise-peer-urls", invocation)
        .first { !$0.value.isLoopback && listeners?.answer(to: $0.value) == .nobody }
      guard let unreachable else { return nil }
      return (invocation, unreachable.span)
    }
    guard let span = faulty.first?.span else { return [] }

    let text = view.file(span.file)?.text(span) ?? ""
    var violation = Violation(
      "etcd advertises peer URL \(text) but does not listen on it, so other members cannot connect",
      at: span)
    violation.related = faulty.dropFirst().map { .init("also here", at: $0.span) }
    violation.help = "add the address to --listen-peer-urls"
    if faulty.count == members.count, members.count > 1 {
      violation.failingInvocations = faulty.map(\.invocation)
    } else {
      violation.grade = Self.unservedURL
    }
    return [violation]
  }

  /// Finds client URLs that a member advertises but does not serve.
  private func unservedClientURLs(in view: ClusterView) -> [Violation] {
    let servers = view.serversWithStatedLists
    let urlsInUse = Set(servers.flatMap(\.servers.endpoints).compactMap(\.url))
    return view.cluster.invocations(of: .etcd).flatMap { invocation -> [Violation] in
      guard let listeners = EtcdListeners(invocation, in: view) else { return [] }
      return view.urls(of: "advertise-client-urls", invocation).compactMap { url in
        let answer = listeners.answer(to: url.value)
        guard answer != .served, answer != .unknown else { return nil }

        var violation = unservedURLViolation(
          url, answer, isInUse: urlsInUse.contains(url.value), view)
        violation.failingInvocations = view.invocationsWithoutEtcd(servers)
        return violation
      }
    }
  }

  /// Returns the violation for a client URL whose address or scheme the member does not serve.
  /// `isInUse` is whether an API server lists the URL, in which case the listener must change.
  private func unservedURLViolation(
    _ url: Located<EndpointURL>, _ answer: EtcdListeners.Answer, isInUse: Bool, _ view: ClusterView
  ) -> Violation {
    let text = view.file(url.span.file)?.text(url.span) ?? ""
    // Unless the scheme is the fault, nothing listens at the address.
    guard case .scheme(let scheme) = answer, let advertised = url.value.scheme else {
      var violation = Violation(
        "etcd advertises client URL \(text) but does not listen on it", at: url.span)
      violation.help = "add the address to --listen-client-urls"
      violation.grade = isInUse ? nil : Self.unservedURL
      violation.cause = "address"
      return violation
    }

    var violation = Violation(
      "etcd advertises client URL \(text) but serves \(scheme) on that port", at: url.span)
    // Violations with the same cause are merged into one finding.
    violation.cause = "\(isInUse) \(advertised) \(scheme)"
    if isInUse {
      violation.help = "use \(advertised):// in --listen-client-urls to match the API servers"
      return violation
    }

    violation.grade = Self.unservedURL
    violation.help = "use \(scheme):// in --advertise-client-urls"
    if let change = view.change(advertised, at: url.span, to: scheme) {
      violation.setFix("change the scheme to \(scheme)://", safety: .safe, [change])
    }
    return violation
  }

  /// Finds members whose command line has --listen-client-urls but no --advertise-client-urls.
  private func missingURLViolations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).compactMap { invocation in
      // With a config file, etcd applies a default instead of failing.
      guard let (flag, set) = invocation.flag("listen-client-urls"), flag.text?.isEmpty == false,
        invocation.flag("advertise-client-urls") == nil, invocation.flag("config-file") == nil,
        invocation.incompletenessReason == nil,
        invocation.layers.allSatisfy({ view.cluster.flagSets[$0].isCommandLine })
      else { return nil }

      var violation = Violation(
        "--listen-client-urls is set without --advertise-client-urls, so etcd will not start",
        of: view.title(ofFlagSet: set), at: flag.valueSpan)
      violation.help = "add --advertise-client-urls with the member's own address"
      violation.failingInvocations = [invocation]
      return violation
    }
  }
}

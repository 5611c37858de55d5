import ClusterModel
import Syntax

struct EtcdServersSchemeMismatch: Rule {
  static let about = RuleMetadata(
    name: "etcd-servers-scheme-mismatch", category: .etcdEndpoints, grades: [.refused],
    summary: "An etcd endpoint uses http but the member serves https, or vice versa.",
    rationale: """
      A member that serves TLS rejects plaintext connections, and vice versa, so the API server \
      cannot use the endpoint. If a list mixes http and https, only one of the schemes can work.
      """,
    remedy: "Use the same scheme in each endpoint as in the member's client URL.",
    sources: ["kubernetes cmd/kubeadm/app/apis/kubeadm/validation/validation.go ValidateEtcd"],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleCluster.external(
          "etcd-servers: ⟦http://10.0.0.21:2379⟧,https://10.0.0.22:2379,https://10.0.0.23:2379"),
        fixed: ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .bad(
        ExampleText.unit(
          "/usr/local/bin/kube-apiserver",
          "--etcd-servers=https://10.0.0.1:2379,⟦http://10.0.0.2:2379⟧,https://10.0.0.3:2379",
          "--etcd-cafile=/pki/ca.crt", "--etcd-certfile=/pki/c.crt", "--etcd-keyfile=/pki/c.key"),
        file: "kube-apiserver.service"),
      .bad(
        ExampleText.externalEtcd("⟦http://10.0.0.1:2379⟧", "caFile: /pki/ca.crt"),
        file: "kubeadm.yaml"),
      .good(ExampleText.externalEtcd("http://10.0.0.1:2379"), file: "kubeadm.yaml"),
      .good(ExampleCluster.external(ExampleCluster.allMembersFlag)),
    ])

  /// An endpoint with the wrong scheme, and the correct scheme if it is known.
  private typealias Mismatch = (endpoint: EtcdEndpoint, expected: String?)

  func violations(in view: ClusterView) -> [Violation] {
    view.serversWithStatedLists.compactMap { server in
      hasKubeadmTLSFiles(server, view.cluster)
        ? kubeadmViolation(server, view)
        : violation(mismatchedEndpoints(server, view), server, view)
    }.uniqued(by: \.span)
  }

  /// Reports `http` endpoints in a kubeadm config that also sets TLS files, which kubeadm rejects.
  private func kubeadmViolation(_ server: APIServer, _ view: ClusterView) -> Violation? {
    let plain = server.servers.endpoints.filter { $0.url?.scheme == "http" }
    guard let first = plain.first else { return nil }

    var violation = Violation(
      "\(first.text.value) uses http but TLS files are set, so kubeadm rejects the config",
      of: view.title(of: server), at: first.text.span)
    violation.related = plain.dropFirst().map { .init("also uses http", at: $0.text.span) }
    violation.help = "use https://, or remove caFile, certFile and keyFile"
    return violation
  }

  /// Returns the endpoints with the wrong scheme, each with the correct one if it is known.
  private func mismatchedEndpoints(
    _ server: APIServer, _ view: ClusterView
  ) -> [Mismatch] {
    let endpoints = server.servers.endpoints.compactMap {
      endpoint -> (endpoint: EtcdEndpoint, url: EndpointURL)? in
      guard let url = endpoint.url, Self.hasKnownScheme(url) else { return nil }
      return (endpoint, url)
    }

    let confirmed = endpoints.compactMap { endpoint, url -> Mismatch? in
      guard let expected = correctScheme(of: endpoint, url, view) else { return nil }
      return (endpoint, expected)
    }
    if !confirmed.isEmpty { return confirmed }

    // Only one scheme can work in a list that has both. Assume that http is the wrong one.
    let httpEndpoints = endpoints.filter { $0.url.scheme == "http" }.map(\.endpoint)
    let hasHTTPSEndpoint = httpEndpoints.count < endpoints.count
    guard hasHTTPSEndpoint else { return [] }
    return httpEndpoints.filter { view.answer(to: $0) != .served }.map {
      (endpoint: $0, expected: nil)
    }
  }

  /// Returns whether a kubeadm config sets TLS files for its external etcd endpoints.
  private func hasKubeadmTLSFiles(_ server: APIServer, _ cluster: Cluster) -> Bool {
    // The endpoints and files must come from the fields of `etcd.external`, such as `caFile`, and
    // not from `extraArgs`. Those fields are read as the flags that kubeadm generates.
    guard server.servers.source == .list else { return false }
    return ["etcd-cafile", "etcd-certfile", "etcd-keyfile"].contains { name in
      guard let (flag, set) = server.invocation.flag(name), flag.text != "" else { return false }
      let flagSet = cluster.flagSets[set]
      guard case .namedFields = flagSet.style else { return false }
      return flagSet.format == .kubeadm
    }
  }

  /// Returns the scheme that the member serves, if the endpoint uses a different one. Its listen
  /// URLs take precedence over its advertised URLs; a wrong advertised scheme is reported by
  /// another rule.
  private func correctScheme(
    of endpoint: EtcdEndpoint, _ url: EndpointURL, _ view: ClusterView
  ) -> String? {
    guard let member = endpoint.member.map({ view.cluster.etcd.members[$0] }) else { return nil }

    let advertised = advertisedScheme(of: member, at: url)
    switch view.answer(to: endpoint) {
    case .served, .nobody: return nil
    case .scheme(let scheme): return advertised == url.scheme ? nil : scheme
    case .unknown:
      // If the members are inferred from endpoint lists, no list is more reliable than another.
      guard case .stated = view.cluster.etcd.membership else { return nil }
      return advertised == url.scheme ? nil : advertised
    }
  }

  /// Returns the scheme of the member's client URLs with this host and port, if they all agree.
  private func advertisedScheme(of member: Member, at url: EndpointURL) -> String? {
    let urls = member.clientURLs.compactMap { EndpointURL.parse($0.value) }
    let matching = urls.filter { $0.host == url.host && $0.port == url.port }
    guard let scheme = matching.first(where: Self.hasKnownScheme)?.scheme,
      matching.allSatisfy({ $0.scheme == scheme })
    else { return nil }
    return scheme
  }

  private static func hasKnownScheme(_ url: EndpointURL) -> Bool {
    url.scheme == "http" || url.scheme == "https"
  }

  /// Returns one violation, with one fix, for all wrong endpoints in a list.
  private func violation(
    _ mismatchedEndpoints: [Mismatch], _ server: APIServer,
    _ view: ClusterView
  ) -> Violation? {
    guard let (endpoint, expected) = mismatchedEndpoints.first else { return nil }

    let text = endpoint.text.value
    let actual = endpoint.url?.scheme ?? ""
    let name = endpoint.member.map { view.cluster.etcd.members[$0].name } ?? "the member"
    var violation = Violation(
      expected.map { "\(text) uses \(actual), but \(name) serves \($0)" }
        ?? "\(text) uses http but other etcd endpoints use https, and only one scheme can work",
      of: view.title(of: server), at: endpoint.text.span)

    // Show the member's client URL as evidence, if it has the correct scheme.
    if let member = endpoint.member, expected != nil,
      let url = view.cluster.etcd.members[member].clientURLs.first,
      EndpointURL.parse(url.value)?.scheme == expected
    {
      violation.related = [.init("\(name)'s client URL", at: url.span)]
    }
    violation.related += mismatchedEndpoints.dropFirst().map {
      .init("also has the wrong scheme", at: $0.endpoint.text.span)
    }
    violation.failingInvocations = view.invocationsWithoutEtcd([server])
    violation.help = "use \(expected ?? "https"):// in \(view.endpointsSetting(of: server))"

    if expected != "http", lacksCAFile(server.invocation, view) {
      // Switching to https without the TLS files would fail too, so offer no fix.
      violation.help =
        "use https://, and set --etcd-cafile, --etcd-certfile and --etcd-keyfile"
    } else if expected == "http", server.invocation.flag("etcd-certfile") != nil {
      // The API server has a client certificate, so the member may be the side to change.
      violation.help = "configure \(name) to serve https, or use http:// in this endpoint"
    } else if let expected, let changes = changes(correcting: mismatchedEndpoints, view) {
      violation.setFix("change the scheme to \(expected)://", safety: .safe, changes)
    }
    return violation
  }

  /// Returns whether the API server's whole command line is known and has no --etcd-cafile.
  private func lacksCAFile(_ invocation: Invocation, _ view: ClusterView) -> Bool {
    view.isOnCommandLine(invocation) && invocation.incompletenessReason == nil
      && invocation.flag("etcd-cafile") == nil
  }

  /// Returns a change for each wrong scheme, or `nil` if one of them cannot be corrected.
  private func changes(correcting mismatches: [Mismatch], _ view: ClusterView) -> [Change]? {
    var changes: [Change] = []
    for (endpoint, expected) in mismatches {
      guard let expected, let actual = endpoint.url?.scheme,
        let change = view.change(actual, at: endpoint.text.span, to: expected)
      else { return nil }
      changes.append(change)
    }
    return changes
  }
}

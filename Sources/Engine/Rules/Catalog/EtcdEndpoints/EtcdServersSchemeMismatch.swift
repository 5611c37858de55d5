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

  /// An endpoint with the wrong scheme.
  private struct Mismatch {
    let endpoint: EtcdEndpoint
    /// The scheme that the member serves, or `nil` if the only evidence is that the list mixes
    /// schemes.
    let servedScheme: String?
  }

  func violations(in view: ClusterView) -> [Violation] {
    let violations = view.serversWithStatedLists.compactMap { server in
      // With TLS files, kubeadm requires https, whatever the members serve.
      if hasKubeadmTLSFiles(server, view.cluster) { return kubeadmViolation(server, view) }
      return violation(for: mismatches(of: server, view), of: server, view)
    }

    // API servers can share a list, which is reported once.
    return violations.uniqued(by: \.span)
  }

  /// Reports `http` endpoints in a kubeadm config that also sets TLS files, which kubeadm rejects.
  private func kubeadmViolation(_ server: APIServer, _ view: ClusterView) -> Violation? {
    let httpEndpoints = server.servers.endpoints.filter { $0.url?.scheme == "http" }
    guard let first = httpEndpoints.first else { return nil }

    var violation = Violation(
      "\(first.text.value) uses http but TLS files are set, so kubeadm rejects the config",
      of: view.title(of: server), at: first.text.span)
    violation.related = httpEndpoints.dropFirst().map { .init("also uses http", at: $0.text.span) }
    violation.help = "use https://, or remove caFile, certFile and keyFile"
    return violation
  }

  /// Returns the endpoints with the wrong scheme, each with the correct one if it is known.
  private func mismatches(of server: APIServer, _ view: ClusterView) -> [Mismatch] {
    let endpoints = server.servers.endpoints

    var confirmedMismatches: [Mismatch] = []
    for endpoint in endpoints {
      guard let url = endpoint.url, Self.hasKnownScheme(url) else { continue }
      if let servedScheme = correctScheme(of: endpoint, url: url, view) {
        confirmedMismatches.append(Mismatch(endpoint: endpoint, servedScheme: servedScheme))
      }
    }
    if !confirmedMismatches.isEmpty { return confirmedMismatches }

    // Only one scheme can work in a list that has both. Assume that http is the wrong one, unless
    // the member is known to serve it.
    let hasHTTPSEndpoint = endpoints.contains { $0.url?.scheme == "https" }
    guard hasHTTPSEndpoint else { return [] }

    let suspectEndpoints = endpoints.filter { endpoint in
      endpoint.url?.scheme == "http" && view.answer(to: endpoint) != .served
    }
    return suspectEndpoints.map { Mismatch(endpoint: $0, servedScheme: nil) }
  }

  /// Returns whether a kubeadm config sets TLS files for its external etcd endpoints.
  ///
  /// The endpoints and files must come from the fields of `etcd.external`, such as `caFile`, because
  /// kubeadm's validation of etcd ignores `extraArgs`.
  private func hasKubeadmTLSFiles(_ server: APIServer, _ cluster: Cluster) -> Bool {
    let areEndpointsFromListField = server.servers.source == .list
    guard areEndpointsFromListField else { return false }

    // The fields are read as the flags that kubeadm generates from them, so only the `.namedFields`
    // style of their flag set distinguishes them from `extraArgs`.
    for flagName in ["etcd-cafile", "etcd-certfile", "etcd-keyfile"] {
      guard let (flag, setIndex) = server.invocation.flag(flagName), flag.text != "" else {
        continue
      }
      let flagSet = cluster.flagSets[setIndex]
      if case .namedFields = flagSet.style, flagSet.format == .kubeadm { return true }
    }
    return false
  }

  /// Returns the scheme that the member serves if the endpoint uses a different one, or else `nil`.
  ///
  /// - Parameter url: The parsed form of `endpoint`.
  private func correctScheme(
    of endpoint: EtcdEndpoint, url: EndpointURL, _ view: ClusterView
  ) -> String? {
    guard let memberIndex = endpoint.member else { return nil }
    let member = view.cluster.etcd.members[memberIndex]

    // If the endpoint has the scheme that the member advertises, any fault is the member's, and
    // etcd-advertise-client-urls-missing reports it.
    let advertisedScheme = advertisedScheme(of: member, at: url)
    if advertisedScheme == url.scheme { return nil }

    switch view.answer(to: endpoint) {
    case .served, .nobody:
      // The endpoint works, or fails for a reason other than its scheme.
      return nil
    case .scheme(let servedScheme):
      return servedScheme
    case .unknown:
      // The listen URLs are inconclusive, so rely on the advertised URL. That takes a stated member
      // list, because an inferred one only repeats the endpoints.
      guard case .stated = view.cluster.etcd.membership else { return nil }
      return advertisedScheme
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

  /// Returns one violation, with one fix, for all wrong endpoints in a list. The message describes
  /// the first one.
  private func violation(for mismatches: [Mismatch], of server: APIServer, _ view: ClusterView)
    -> Violation?
  {
    guard let first = mismatches.first else { return nil }
    let endpoint = first.endpoint
    let member = endpoint.member.map { view.cluster.etcd.members[$0] }
    let memberName = member?.name ?? "the member"

    let urlText = endpoint.text.value
    let message =
      if let servedScheme = first.servedScheme {
        "\(urlText) uses \(endpoint.url?.scheme ?? ""), but \(memberName) serves \(servedScheme)"
      } else {
        "\(urlText) uses http but other etcd endpoints use https, and only one scheme can work"
      }
    var violation = Violation(message, of: view.title(of: server), at: endpoint.text.span)
    violation.item = first.servedScheme

    // Show the member's client URL as evidence, if it has the correct scheme.
    if let servedScheme = first.servedScheme, let clientURL = member?.clientURLs.first,
      EndpointURL.parse(clientURL.value)?.scheme == servedScheme
    {
      violation.related = [.init("\(memberName)'s client URL", at: clientURL.span)]
    }
    violation.related += mismatches.dropFirst().map { mismatch in
      .init("also has the wrong scheme", at: mismatch.endpoint.text.span)
    }
    // The API server fails to start only if none of its endpoints works.
    violation.failingInvocations = view.invocationsWithoutEtcd([server])

    addAdvice(to: &violation, for: mismatches, of: server, memberName: memberName, view)
    return violation
  }

  /// Adds the help, and a fix if changing the schemes is enough to make the endpoints work.
  ///
  /// - Parameter memberName: The member that the first of `mismatches` refers to.
  private func addAdvice(
    to violation: inout Violation, for mismatches: [Mismatch], of server: APIServer,
    memberName: String, _ view: ClusterView
  ) {
    // The served scheme is unknown only for a mixed list, in which http is assumed to be wrong.
    let targetScheme = mismatches.first?.servedScheme ?? "https"
    let switchesToTLS = targetScheme != "http"

    // Switching to https without the TLS files would fail too, so offer no fix.
    if switchesToTLS, lacksCAFile(server.invocation, view) {
      violation.help = "use https://, and set --etcd-cafile, --etcd-certfile and --etcd-keyfile"
      return
    }

    // A client certificate suggests that TLS was intended, so the member may be the side to change.
    if !switchesToTLS, server.invocation.flag("etcd-certfile") != nil {
      violation.help = "configure \(memberName) to serve https, or use http:// in this endpoint"
      return
    }

    violation.help = "use \(targetScheme):// in \(view.endpointsSetting(of: server))"
    if let changes = changes(correcting: mismatches, view) {
      violation.setFix("change the scheme to \(targetScheme)://", safety: .safe, changes)
    }
  }

  /// Returns whether the API server's whole command line is known and has no --etcd-cafile.
  private func lacksCAFile(_ invocation: Invocation, _ view: ClusterView) -> Bool {
    // A spec, an installer's config or a partly visible command line may omit a flag that is set.
    let areAllFlagsKnown =
      view.isOnCommandLine(invocation) && invocation.incompletenessReason == nil
    return areAllFlagsKnown && invocation.flag("etcd-cafile") == nil
  }

  /// Returns a change for each wrong scheme, or `nil` if for one of them the served scheme is
  /// unknown or the file does not have the wrong scheme verbatim.
  private func changes(correcting mismatches: [Mismatch], _ view: ClusterView) -> [Change]? {
    var changes: [Change] = []
    for mismatch in mismatches {
      let endpoint = mismatch.endpoint
      guard let servedScheme = mismatch.servedScheme, let wrongScheme = endpoint.url?.scheme,
        let change = view.change(wrongScheme, at: endpoint.text.span, to: servedScheme)
      else { return nil }
      changes.append(change)
    }
    return changes
  }
}

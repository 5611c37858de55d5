public import Syntax

/// The response that a health check gets from a healthy API server.
public struct HealthCheckResponse: Hashable, Sendable {
  /// The possible HTTP statuses; empty if the check sends no request, and `nil` if they are
  /// unknown.
  public let statuses: [Int]?
  /// Whether the check passes; `nil` if that is unknown.
  public let passes: Bool?

  static let connection = HealthCheckResponse(statuses: [], passes: true)
  static let unknown = HealthCheckResponse(statuses: nil, passes: nil)
}

/// The way an API server treats anonymous requests, such as health checks.
public enum AnonymousAccess: Hashable, Sendable, CaseIterable {
  /// Anonymous clients may `get` the paths of `system:public-info-viewer`. This is the default.
  case open
  /// Every anonymous request gets a 401.
  case closed
  /// Access is open or closed, depending on an AuthenticationConfiguration or an unknown flag.
  case either
  /// The API server uses an authorizer that haplan does not model.
  case unknown

  /// The public paths (plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go).
  private static let publicPaths: Set<String> = ["/readyz", "/livez", "/healthz", "/version"]
  /// The discovery paths, which are public in OpenShift and in clusters created before 1.14.
  private static let discoveryPaths = ["/api", "/openapi", "/swagger"]
  /// The paths that k3s serves itself without authentication (pkg/server/router.go).
  fileprivate static let k3s: Set<String> = ["/ping", "/cacerts"]

  /// Returns the statuses that a request over TLS may get, or `nil` if the authorizer is unknown.
  /// Pass `nil` for an unknown method or path. With `isOpenShift`, discovery is public too.
  public func statuses(method: String?, path: String?, isOpenShift: Bool = false) -> [Int]? {
    if let path, Self.k3s.contains(path) { return [200, 401, 403] }
    return switch self {
    case .open: Self.open(method, path, isOpenShift)
    case .closed: [401]
    case .either: [401] + Self.open(method, path, isOpenShift)
    case .unknown: nil
    }
  }

  private static func open(_ method: String?, _ path: String?, _ isOpenShift: Bool) -> [Int] {
    guard let method, let path else { return [200, 403] }
    guard method.inLowercase == "get" else { return [403] }
    let bare = String(path.prefix { $0 != "?" })
    if publicPaths.contains(bare) { return [200] }
    // Go's server refuses a target that is neither a path nor a URL.
    if !bare.hasPrefix("/"), !bare.contains(where: { "%:*$".contains($0) }) { return [400] }
    let isCertain =
      bare.hasPrefix("/") && !bare.hasSubstring("%") && bare != "/version/"
      && !(isOpenShift && discoveryPaths.contains(where: bare.hasPrefix))
    return isCertain ? [403] : [200, 403]
  }
}

extension Cluster {
  /// Returns the response that a check gets from a healthy API server, and whether it passes. A
  /// `nil` backend means any API server.
  public func answer(to check: HealthCheck, from backend: Backend? = nil) -> HealthCheckResponse {
    guard let kind = check.kind.value else { return .unknown }
    if check.canNeverPass || check.lacksClusterCA {
      return HealthCheckResponse(statuses: [], passes: false)
    }
    guard kind == .http || kind == .https else { return .connection }
    guard check.asksAPIServer(at: backend) else { return .unknown }
    let statuses: [Int]?
    if kind == .http {
      // Go answers plain HTTP on a TLS port with a 400 (net/http server.go).
      statuses = [400]
    } else {
      // If no flags are known, a check that expects a 401 is evidence that anonymous auth is off.
      let expected = check.expectation
      let isRefusal =
        !expected.matchesContent && !expected.mayAccept(200) && expected.mayAccept(401)
      let isUntold = invocations(behind: backend).allSatisfy(\.layers.isEmpty)
      let access = isRefusal && isUntold ? .closed : anonymousAccess(of: backend)
      statuses =
        check.isAnonymous
        ? access.statuses(
          method: check.method.value, path: check.path?.value,
          isOpenShift: formats.contains(.openShift)) : nil
    }
    guard let statuses else { return .unknown }
    let accepted = statuses.filter(check.expectation.mayAccept)
    if accepted.isEmpty { return HealthCheckResponse(statuses: statuses, passes: false) }

    let isCertain = accepted.count == statuses.count && !check.expectation.matchesContent
    return HealthCheckResponse(statuses: statuses, passes: isCertain ? true : nil)
  }

  /// Returns the indices of the API servers that a load balancer routes to while they are healthy.
  /// This excludes disabled backends and those that are certain to fail their check. The result is
  /// empty if no client can connect through the load balancer.
  public func apiServers(behind balancer: LoadBalancer) -> [Int] {
    if balancer.mismatch != nil || alwaysFailingVIPCheck(of: balancer) != nil { return [] }
    if balancer.bypassedListener != nil {
      return apiServers.indices.filter { apiServers[$0].node == balancer.node }
    }
    guard case .stated(let all, _) = balancer.backends else {
      let isOut = balancer.check.map { !$0.failsOpen && answer(to: $0).passes == false } ?? false
      return isOut ? [] : Array(apiServers.indices)
    }
    let isPlain = all.allSatisfy { backend in
      !backend.fact.isDisabled && balancer.check(of: backend) == nil
        && blockedListener(of: backend) == nil
    }
    let used = isPlain ? all : usedBackends(of: balancer)
    var known = used.compactMap(\.apiServer)
    known.removeAll { !apiServers.indices.contains($0) }
    return known.isEmpty && used.contains(where: mayBeAPIServer) ? Array(apiServers.indices) : known
  }

  /// Returns the backends that get traffic: those that pass their checks, or all if the check fails open.
  private func usedBackends(of balancer: LoadBalancer) -> [Backend] {
    let backends = balancer.listedBackends.filter {
      !$0.fact.isDisabled && blockedListener(of: $0) == nil
    }
    let passing = backends.filter { backend in
      balancer.check(of: backend).map { answer(to: $0, from: backend).passes != false } ?? true
    }
    let failsOpen = backends.contains { balancer.check(of: $0)?.failsOpen == true }
    return passing.isEmpty && failsOpen ? backends : passing
  }

  /// Returns the check of kube-vip or of a keepalived script that always fails and keeps every machine
  /// from holding the VIP.
  public func alwaysFailingVIPCheck(of balancer: LoadBalancer) -> HealthCheck? {
    var checks = balancer.vrrp.flatMap(\.scripts).filter { $0.weight.value == 0 }.compactMap(
      \.check)
    if balancer.usesBGP, let check = balancer.kubeVIP?.routeCheck { checks.append(check) }
    return checks.first { answer(to: $0).passes == false }
  }

  /// The nodes that are the only known backend of a load balancer whose other backends may be API servers too.
  public var nodesBesideUnresolvedBackends: [Node] {
    balancers.compactMap { balancer in
      let known = apiServers(behind: balancer)
      guard known.count == 1, balancer.listedBackends.contains(where: mayBeAPIServer) else {
        return nil
      }
      return apiServers[known[0]].node.map { nodes[$0] }
    }
  }

  /// Returns whether an unmatched backend may still be an API server. A host name can resolve to
  /// any machine, and an IP address can belong to a node whose address is unknown.
  private func mayBeAPIServer(_ backend: Backend) -> Bool {
    guard backend.apiServer == nil, !backend.fact.isBootstrap, !backend.namesOtherMachine else {
      return false
    }
    if IPAddress.parse(backend.fact.host) == nil { return backend.fact.host != "localhost" }
    return backend.isAddress
      && apiServers.contains { $0.node.map { nodes[$0].addresses.isEmpty } ?? true }
  }

  /// Returns the API servers that a load balancer omits or disables, or none if that is uncertain.
  /// An unmatched backend may be another name or the unknown address of an API server.
  public func apiServers(missingBehind balancer: LoadBalancer) -> [Int] {
    let backends = balancer.listedBackends
    guard !backends.isEmpty, balancer.hasAllBackends else { return [] }
    var isListed = Array(repeating: false, count: apiServers.count)
    for backend in backends where !backend.fact.isDisabled {
      if let server = backend.apiServer, isListed.indices.contains(server) {
        isListed[server] = true
      }
    }
    let missing = apiServers.indices.filter { !isListed[$0] }
    if missing.isEmpty { return [] }
    let unmatched = backends.filter { $0.apiServer == nil && !$0.fact.isBootstrap }
      .filter { !$0.isStrayName && !$0.namesOtherMachine }
    let areAddresses = unmatched.allSatisfy { $0.isAddress || $0.fact.isBackup }
    let isCertain =
      areAddresses
      && missing.allSatisfy { apiServers[$0].node.map { nodes[$0].address != nil } ?? false }
    return unmatched.isEmpty || isCertain ? missing : []
  }

  /// Returns whether k3s serves a path without authentication, unlike `/readyz`. If no API server
  /// flags are known, probing such a path is evidence of k3s, because only k3s has it.
  public func isServedByK3s(_ path: String) -> Bool {
    AnonymousAccess.k3s.contains(path)
      && (stated.distribution?.value == .k3s || formats.contains(.k3s)
        || invocations(of: .apiServer).allSatisfy(\.layers.isEmpty))
  }

  /// Returns the anonymous access of a backend, or of all API servers for `nil`.
  public func anonymousAccess(of backend: Backend? = nil) -> AnonymousAccess {
    let all = Set(invocations(behind: backend).map(access))
    guard all.count < 2 else { return .either }
    guard let told = all.first, told != .open || isAccessSetByFlags(of: backend) else {
      return access(ofUntold: backend)
    }
    return told
  }

  /// Returns the distribution's default for anonymous access.
  private func access(ofUntold backend: Backend?) -> AnonymousAccess {
    if stated.distribution != nil { return .closed }
    // A truncated config identifies the distribution, but may have overridden its default.
    if formats.contains(where: { $0.has(.deniesAnonymous) }) { return .either }
    // Until RBAC is enabled, MicroK8s uses AlwaysAllow, which rejects anonymous requests.
    let port = backend.flatMap { HostPort.parse($0.text.value)?.port }
    return backend?.fact.access ?? (port == Self.microK8sPort ? .either : .open)
  }

  /// Returns whether flags, rather than the distribution's default, determine anonymous access.
  private func isAccessSetByFlags(of backend: Backend?) -> Bool {
    invocations(behind: backend).contains { invocation in
      invocation.flag("anonymous-auth") != nil
        || invocation.layers.contains {
          flagSets.indices.contains($0) && flagSets[$0].isCommandLine
        }
    }
  }

  private func invocations(behind backend: Backend?) -> [Invocation] {
    backend?.apiServer.map { [apiServers[$0].invocation] } ?? invocations(of: .apiServer)
  }

  /// Returns the location of the flag that disables anonymous access, if there is one.
  public func anonymousRefusal(of backend: Backend? = nil) -> Span? {
    let closed = invocations(behind: backend).first { access($0) == .closed }
    return ["anonymous-auth", "authorization-mode"].firstResult { closed?.flag($0)?.flag.entrySpan }
  }

  /// The API server port of MicroK8s (microk8s-resources/default-args/kube-apiserver).
  private static let microK8sPort = 16443

  /// Mirrors pkg/kubeapiserver/options/authentication.go, in which `AlwaysAllow` disables anonymous
  /// requests (ApplyAuthorization).
  private func access(_ invocation: Invocation) -> AnonymousAccess {
    if let modes = invocation.flag("authorization-mode")?.flag {
      guard let text = modes.text else { return .unknown }
      if text.hasSubstring("AlwaysAllow") { return .closed }
      if !text.hasSubstring("RBAC") { return .unknown }
    }
    let hasConfiguration = invocation.flag("authentication-config") != nil
    guard let (flag, set) = invocation.flag("anonymous-auth") else {
      return hasConfiguration || hasUnreadableFlags(invocation) ? .either : .open
    }
    guard let isOpen = flag.text.flatMap(GoBool.parse) else { return .either }
    // The authentication config may override the installer's own setting.
    if hasConfiguration, flagSets[set].style == .derived { return .either }
    return isOpen ? .open : .closed
  }

  /// Returns whether a command line has flags that could not be read. An installer's config does
  /// not count, because its reader fills in the installer's defaults.
  private func hasUnreadableFlags(_ invocation: Invocation) -> Bool {
    invocation.layers.contains { layer in
      guard flagSets.indices.contains(layer), case .isUnknown = flagSets[layer].absence else {
        return false
      }
      return flagSets[layer].style.isCommand
    }
  }
}

extension HealthCheck {
  /// Returns whether the check probes the API server rather than another process on its machine.
  /// Pass the backend if it is known.
  public func asksAPIServer(at backend: Backend?) -> Bool {
    let own = backend.flatMap { HostPort.parse($0.text.value)?.port }
    if backend?.fact.isInsecure == true { return false }
    guard let port else { return true }
    guard let asked = port.value else { return false }
    return own.map { $0 == asked } ?? !BackendFact.insecurePorts.contains(asked)
  }
}

internal import ClusterModel
internal import Syntax
internal import SystemCalls

/// Observes a cluster over time: polls leases until the awaited ones have been renewed, and sends probes.
///
/// A renewal is a write that went through one API server and reached etcd's quorum. Comparing a lease with its
/// own earlier value needs no clock agreement, and no permission beyond reading leases.
struct LeaseWatch {
  private let kubectl: Kubectl
  private let options: LiveOptions
  private let plan: LiveQuery.Plan
  private(set) var result = LiveQuery.Watch()
  /// The requests whose failure left an observation out.
  private(set) var failures: [(request: LiveRequest, error: String)] = []
  private var now: Int { options.host.milliseconds() }

  private static let windowMilliseconds = LiveQuery.Watch.seconds * 1000
  private static let pauseMilliseconds = 1000
  /// A poll that hangs on a dead API server is abandoned after this many seconds.
  private static let pollTimeoutSeconds = 5
  /// The watch gives up after this many milliseconds if polls keep failing.
  private static let timeoutMilliseconds = 2 * windowMilliseconds
  /// With two backends chosen at random, all of these requests reach the same one once in 256 times.
  private static let routeProbes = 8
  /// The number of reads for each API server. It uses its etcd endpoints in turn.
  private static let readProbes = 3
  /// kubectl measures this from the request, so a slow start does not count as a hang.
  private static let probeTimeout = "--request-timeout=3s"

  /// Runs the watch. `hasKubeconfig` is false inside a pod, whose requests bypass the load balancer.
  init(_ plan: LiveQuery.Plan, kubectl: Kubectl, options: LiveOptions, hasKubeconfig: Bool) {
    (self.plan, self.kubectl, self.options) = (plan, kubectl, options)
    defer { options.progress?(nil) }
    let requests = [LiveRequest.identityLeases] + (plan.nodes.isEmpty ? [] : [nodeLeases])
    var baseline: [[Renewal]?] = []
    for (request, response) in zip(requests, kubectl.get(requests)) {
      if case .failure(let failure) = response { failures.append((request, failure.message)) }
      baseline.append(Self.renewals(in: response))
    }
    guard let identities = baseline[0] else { return }
    let start = now
    if plan.probesLoadBalancer, hasKubeconfig { probeRoutes() }
    if let node = plan.probedNode { probeReads(of: node, hasKubeconfig: hasKubeconfig) }
    watch(identities: identities, nodes: baseline.dropFirst().first ?? nil, since: start)
    // One second of the deadline is left for the snapshot.
    let pause = min(options.earliestWatchEnd, (options.deadline ?? .max) - 1000) - now
    if pause > 0 {
      options.progress?("waiting for readiness probes to catch up")
      options.host.sleep(pause)
    }
    if now < options.earliestWatchEnd { result.isCutShort = true }
  }

  private var nodeLeases: LiveRequest {
    LiveRequest(
      subject: LiveQuery.nodeLeases, resource: "leases", namespace: "kube-node-lease",
      arguments: plan.nodes.filter { !$0.hasPrefix("-") } + ["--ignore-not-found"], role: .optional)
  }

  private mutating func watch(identities: [Renewal], nodes: [Renewal]?, since start: Int) {
    let end = min(start + Self.timeoutMilliseconds, options.deadline ?? .max)
    let hosts = Set(identities.compactMap(\.host)).intersection(plan.hosts)
    result.silentNodes = Set((nodes ?? []).map(\.name)).intersection(plan.nodes)
    if nodes != nil { result.nodesWithoutLease = Set(plan.nodes).subtracting(result.silentNodes) }
    var pending: [String] { hosts.subtracting(result.renewed).union(result.silentNodes).sorted() }
    while !pending.isEmpty {
      let sent = now
      guard sent < end else { return result.isCutShort = true }
      options.progress?(
        "waiting for \(pending.joined(separator: ", ")) to renew a lease (\((sent - start) / 1000) s)"
      )
      let requests = [LiveRequest.identityLeases] + (result.silentNodes.isEmpty ? [] : [nodeLeases])
      let polls = kubectl.get(requests, seconds: Self.pollTimeoutSeconds).map(Self.renewals)
      result.renewed.formUnion(
        (polls[0] ?? []).filter { !identities.contains($0) }.compactMap(\.host))
      for lease in (polls.dropFirst().first ?? nil) ?? [] where nodes?.contains(lease) == false {
        result.renewedNodes.formUnion(result.silentNodes.remove(lease.name).map { [$0] } ?? [])
      }
      if sent - start >= Self.windowMilliseconds, !polls.contains(nil) {
        return result.isComplete = true
      }
      if !pending.isEmpty { options.host.sleep(max(0, min(Self.pauseMilliseconds, end - now))) }
    }
  }

  /// Records which API servers answer `/api`, unless the kubeconfig names one of them directly.
  private mutating func probeRoutes() {
    let server = EndpointURL.parse(kubectl.server)
    guard server?.isLoopback != true else { return }
    let request = LiveRequest(
      subject: "the API server addresses", resource: "--raw",
      arguments: ["/api", Self.probeTimeout],
      role: .optional)
    let responses = kubectl.get(Array(repeating: request, count: Self.routeProbes))
    let reached = responses.compactMap { try? $0.get().first?.fields.serverAddress }
    if reached.isEmpty, case .failure(let failure) = responses[0] {
      failures.append((request, failure.message))
    }
    let isDirect = server.map { HostTable(reached + plan.hosts).contains($0.host) }
    result.reached = isDirect == true ? [] : reached
  }

  /// Counts the reads of a node that time out. Each one goes to etcd, past the API server's cache.
  private mutating func probeReads(of node: String, hasKubeconfig: Bool) {
    // With --request-timeout, kubectl ignores the credentials of a pod.
    let timeout = hasKubeconfig ? [Self.probeTimeout] : []
    let request = LiveRequest(
      subject: "node \(node)", resource: "--raw",
      arguments: ["/api/v1/nodes/\(node)"] + timeout, role: .topology(affects: []))
    let count = Self.readProbes * max(3, plan.hosts.count + 1)
    for case .failure(let failure) in kubectl.get(
      Array(repeating: request, count: count), seconds: 8)
    {
      if Kubectl.isTimeout(failure) {
        result.hungReads += 1
      } else {
        failures.append((request, failure.message))
      }
    }
  }

  private struct Renewal: Equatable {
    let name: String
    /// The host of an identity lease.
    let host: String?
    let time: String
  }

  /// Returns the last renewal of each lease; `nil` if the request failed.
  private static func renewals(in response: Kubectl.Response) -> [Renewal]? {
    (try? response.get())?.map(\.fields).compactMap { lease in
      lease.renewTime.map {
        Renewal(name: lease.identity.last ?? "", host: lease.machine, time: $0)
      }
    }
  }
}

import ClusterModel
import FaultTolerance

struct WebhookOutlastsLease: Rule {
  static let about = RuleMetadata(
    name: "webhook-outlasts-lease", category: .leaderElection, grades: [.alwaysWarning],
    summary: "A fail-open admission webhook can delay lease renewals until they time out.",
    rationale: """
      With failurePolicy Ignore, the API server still waits for timeoutSeconds before it admits a \
      request. The scheduler and the controller manager abandon a lease request after half of \
      --leader-elect-renew-deadline, 5s by default, and then exit. Mutating webhooks are called in turn, \
      so their timeouts add up. Validating webhooks are called in parallel, so the longest counts. A \
      kubelet abandons a heartbeat after nodeStatusUpdateFrequency, 10s by default, and its node \
      becomes NotReady.
      """,
    remedy: "Exempt leases from the webhook, or set timeoutSeconds to 3 or less.",
    sources: [
      "k8s.io/client-go tools/leaderelection/resourcelock NewFromKubeconfig",
      "k8s.io/kubernetes cmd/kubelet/app/server.go",
      "Gardener, Shoot Status (webhook constraints)",
    ],
    examples: [
      .bad(
        WebhookBlocksControlPlane.spec("{name: ⟦audit⟧, blocks: [leases], failurePolicy: Ignore}")),
      .good(
        WebhookBlocksControlPlane.spec(
          "{name: audit, blocks: [leases], failurePolicy: Ignore, timeoutSeconds: 3}")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    if view.cluster.stated.webhooks.isEmpty { return [] }
    let second = LeaseTimings.second
    let leases = renewDeadline(view).flatMap { violation(of: .leases, timeout: $0 / 2, in: view) }
    let heartbeats = Webhook.Block.heartbeats.defaultRequestTimeout.flatMap {
      violation(of: .heartbeats, timeout: Int64($0) * second, in: view)
    }
    // One webhook gets one finding, whose help covers both namespaces.
    guard var leases else { return [heartbeats].compactMap(\.self) }
    guard let heartbeats else { return [leases] }
    guard heartbeats.span == leases.span else { return [leases, heartbeats] }
    leases.help = leases.help?.replacing("kube-system", with: "kube-system and kube-node-lease")
    return [leases]
  }

  /// Returns the violation if the webhooks can delay these renewals by `timeout` nanoseconds.
  private func violation(of block: Webhook.Block, timeout: Int64, in view: ClusterView)
    -> Violation?
  {
    let chain = view.cluster.failOpenWebhooks(delaying: block)
    let delay = chain.map(\.timeoutSeconds).reduce(0, +)
    guard let slowest = chain.max(by: { $0.timeoutSeconds < $1.timeoutSeconds }),
      Int64(delay) * LeaseTimings.second >= timeout
    else { return nil }
    let subject = chain.count == 1 ? "webhook \(slowest.name)" : "\(chain.count) webhooks"
    let effect =
      block == .leases
      ? "lease renewals by \(delay)s, so the scheduler and controller manager lose leadership"
      : "node heartbeats by \(delay)s, so nodes become NotReady"
    var violation = Violation("\(subject) can delay \(effect)", at: slowest.span)
    violation.label = "times out after \(slowest.timeoutSeconds)s"
    violation.related = chain.filter { $0.span != slowest.span }.map {
      Violation.Related("adds \($0.timeoutSeconds)s", at: $0.span)
    }
    let (limit, namespace) =
      block == .leases
      ? ("half of --leader-elect-renew-deadline", "kube-system")
      : ("the kubelet's nodeStatusUpdateFrequency", "kube-node-lease")
    violation.notes = ["a renewal times out after \(limit)"]
    violation.help =
      "exempt leases in \(namespace), or lower timeoutSeconds to 3\(chain.count > 1 ? " in total" : "")"
    return violation
  }

  /// Returns the shortest renew deadline in nanoseconds, or the default if the input shows no component.
  private func renewDeadline(_ view: ClusterView) -> Int64? {
    let standard = LeaderElection.Timing.renewDeadline.standard
    guard !view.elections.isEmpty else { return standard }
    return view.elections.filter { $0.elect.value != false }
      .map { $0.renewDeadline.value ?? standard }.min()
  }
}

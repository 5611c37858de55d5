import ClusterModel
import FaultTolerance
import Syntax

struct WebhookOutlastsLease: Rule {
  static let about = RuleMetadata(
    name: "webhook-outlasts-lease", category: .leaderElection, grades: [.alwaysWarning],
    summary: "A fail-open admission webhook can delay lease renewals until they time out.",
    rationale: """
      With failurePolicy Ignore, the API server still waits for timeoutSeconds before it admits a \
      request. The scheduler and the controller manager abandon a lease request after half of \
      --leader-elect-renew-deadline, 5s by default, and then exit. kube-vip gives up the VIP after \
      vip_renewdeadline. Mutating webhooks are called in turn, \
      so their timeouts add up. Validating webhooks are called in parallel, so the longest counts. A \
      kubelet abandons a heartbeat after nodeStatusUpdateFrequency, 10s by default, and its node \
      becomes NotReady.
      """,
    remedy:
      "Exempt leases from the webhook, or set timeoutSeconds to 3 or less, and below the shortest of those times.",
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

  /// A client whose renewals a webhook can delay.
  private struct Renewal {
    let block: Webhook.Block
    /// The delay in nanoseconds at which the renewal fails.
    let timeout: Int64
    /// The setting behind `timeout`.
    let setting: String
    /// The result of a failed renewal, as a clause.
    let effect: String

    var namespace: String { block == .leases ? "kube-system" : "kube-node-lease" }
  }

  /// The longest timeout in seconds that the help recommends. It leaves room for the request itself.
  private static let recommendedTimeout: Int64 = 3

  func violations(in view: ClusterView) -> [Violation] {
    if view.cluster.stated.webhooks.isEmpty { return [] }

    let shortestLease = leaseRenewals(in: view).min { $0.timeout < $1.timeout }
    let delayed = [shortestLease, heartbeat].compactMap(\.self).compactMap { renewal in
      violation(of: renewal, in: view).map { (renewal: renewal, violation: $0) }
    }

    // One webhook gets one finding, whose help covers both namespaces.
    return delayed.uniqued(by: \.violation.span).map { first in
      let renewals = delayed.filter { $0.violation.span == first.violation.span }.map(\.renewal)
      var violation = first.violation
      violation.help = help(for: renewals, in: view)
      return violation
    }
  }

  /// Returns the violation if the webhooks can delay a renewal until it fails.
  private func violation(of renewal: Renewal, in view: ClusterView) -> Violation? {
    let chain = view.cluster.failOpenWebhooks(delaying: renewal.block)
    let delay = chain.map(\.timeoutSeconds).reduce(0, +)
    guard let slowest = chain.max(by: { $0.timeoutSeconds < $1.timeoutSeconds }),
      Int64(delay) * LeaseTimings.second >= renewal.timeout
    else { return nil }

    let subject = chain.count == 1 ? "webhook \(slowest.name)" : "\(chain.count) webhooks"
    let requests = renewal.block == .leases ? "lease renewals" : "node heartbeats"
    var violation = Violation(
      "\(subject) can delay \(requests) by \(delay)s, so \(renewal.effect)", at: slowest.span)
    violation.label = "times out after \(slowest.timeoutSeconds)s"
    violation.related = chain.filter { $0.span != slowest.span }.map {
      Violation.Related("adds \($0.timeoutSeconds)s", at: $0.span)
    }
    violation.notes = ["a renewal times out after \(renewal.setting)"]
    return violation
  }

  /// Returns the help for one webhook.
  private func help(for renewals: [Renewal], in view: ClusterView) -> String {
    let exempt = "exempt leases in \(Words.listed(renewals.map(\.namespace)))"
    let shortestTimeout = renewals.map(\.timeout).min() ?? 0
    let seconds = min(Self.recommendedTimeout, (shortestTimeout - 1) / LeaseTimings.second)
    let chainLength =
      renewals.map { view.cluster.failOpenWebhooks(delaying: $0.block).count }.max() ?? 1

    // No webhook can have a timeout below a second.
    guard seconds >= chainLength else { return exempt }
    return "\(exempt), or lower timeoutSeconds to \(seconds)\(chainLength > 1 ? " in total" : "")"
  }

  private var heartbeat: Renewal? {
    Webhook.Block.heartbeats.defaultRequestTimeout.map { seconds in
      Renewal(
        block: .heartbeats, timeout: Int64(seconds) * LeaseTimings.second,
        setting: "the kubelet's nodeStatusUpdateFrequency", effect: "nodes become NotReady")
    }
  }

  /// Returns the renewals of the leader leases. A component that the input lacks has the default deadline.
  private func leaseRenewals(in view: ClusterView) -> [Renewal] {
    let standard = LeaseTimings.standard.renewDeadline
    let elections = view.elections.filter { $0.elect.value != false }
    let deadlines =
      view.elections.isEmpty ? [standard] : elections.map { $0.renewDeadline.value ?? standard }
    let controllers = deadlines.map { deadline in
      Renewal(
        block: .leases, timeout: deadline / 2, setting: "half of --leader-elect-renew-deadline",
        effect: "the scheduler and controller manager lose leadership")
    }

    // kube-vip has no request timeout, so one renewal can use its whole deadline. In ARP mode it
    // holds an election even without `vip_leaderelection`.
    let holders = view.cluster.balancers.compactMap(\.kubeVIP).filter {
      $0.electsLeader.value == true || $0.usesBGP.value == false
    }
    let kubeVIP = holders.compactMap { holder in
      holder.renewDeadline.value.map { seconds in
        Renewal(
          block: .leases, timeout: seconds.saturatingMultiply(LeaseTimings.second),
          setting: "kube-vip's \(holder.variablePrefix)vip_renewdeadline, which is \(seconds)s",
          effect: "kube-vip drops the VIP")
      }
    }
    return (controllers + kubeVIP).filter { $0.timeout > 0 }
  }
}

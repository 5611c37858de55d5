internal import Syntax

/// An error message of a broken control plane, with its meaning and the next command.
public struct KnownError: Hashable, Sendable {
  /// The step that follows an error.
  enum Step: Hashable {
    case askMachines, askMembers, listMembers, listAlarms
    /// Compares this setting with the times for which the API can stall.
    case compareRenewDeadline(String)
    case other(String)
  }

  /// The fixed strings, any of which identifies the error.
  public let messages: [String]
  /// The meaning, as a clause.
  public let meaning: String
  let step: Step
  /// Whether the server itself says that it cannot serve. Other errors may be old, or the client's fault.
  public var provesOutage = false

  /// Whether a healthy component logs the message too.
  public var isNormal = false

  /// The signs that an error is about another server: kubectl's default without a kubeconfig, the
  /// metrics add-on, a webhook, a kubelet or a registry.
  private static let otherServers = [
    "localhost:8080", "metrics", "failed calling webhook", ":10250", "from daemon", "pull image",
  ]

  /// Returns the first error of the table that a text contains.
  public static func first(in text: String) -> KnownError? {
    guard !otherServers.contains(where: text.hasSubstring) else { return nil }
    return all.first { $0.messages.contains { text.hasSubstring($0) } }
  }

  /// Returns the next step as an imperative. `hasHosts` is set if this run has used `--ssh` already.
  public func next(for tool: ManagingTool? = nil, hasHosts: Bool = false) -> String {
    switch step {
    case .askMachines where hasHosts:
      "check the load balancer, and the logs of the API servers and etcd"
    case .askMachines where tool != .talos:
      "run `haplan status --ssh NODE,NODE,NODE`, which works without the API"
    case .askMachines, .askMembers:
      "run `\(EtcdQuery.memberStatus.command(for: tool))`\(tool == .talos ? "" : " on every member"), and pass the output to haplan"
    case .listMembers:
      "run `\(EtcdQuery.members.command(for: tool))` and `\(EtcdQuery.clusterStatus.command(for: tool))`, and pass the output to haplan"
    case .listAlarms:
      "run `\(EtcdQuery.alarms.command(for: tool))`, and pass the output to `haplan migrate`"
    case .compareRenewDeadline(let setting):
      "check etcd's log for an election or a slow disk at that time, and run `haplan explain timings` to choose \(setting)"
    case .other(let text): text
    }
  }

  /// The error for a request that got no response.
  public static let unanswered = KnownError(
    messages: [
      "Unable to connect to the server: dial", "The connection to the server",
      "Unable to connect to the server: context deadline exceeded", "Error from server (Timeout)",
    ], meaning: "the API did not answer, so it is down or unreachable from this client",
    step: .askMachines)

  /// The errors, with causes before the symptoms that they lead to.
  public static let all = [
    KnownError(
      messages: ["mvcc: database space exceeded"],
      meaning: "etcd has reached its quota and rejects writes",
      step: .listAlarms),
    KnownError(
      messages: ["x509: certificate has expired or is not yet valid"],
      meaning: "a certificate has expired, or a clock is wrong", step: .askMachines),
    KnownError(
      messages: ["x509: certificate is valid for", "x509: cannot validate certificate for"],
      meaning: "the server's certificate lacks the address that the client uses, such as the VIP",
      step: .other(
        "run `haplan explain endpoint-not-in-tls-san`, and add the address to tls-san or certSANs")),
    KnownError(
      messages: ["cluster ID mismatch"],
      meaning: "an etcd member has started its own cluster, or has another cluster's data",
      step: .askMembers),
    KnownError(
      messages: ["has already been bootstrapped"],
      meaning: "an etcd member has lost its data, and must be removed and added again",
      step: .other("run `haplan migrate INPUT --dead MEMBER`")),
    KnownError(
      messages: ["the member has been permanently removed"],
      meaning: "a machine still has the data of an etcd member that was removed",
      step: .other("run `haplan migrate INPUT --dead NODE`")),
    KnownError(
      messages: ["member count is unequal"],
      meaning: "a new etcd member's --initial-cluster differs from the member list",
      step: .listMembers),
    KnownError(
      messages: [
        "etcdserver: unhealthy cluster", "etcd cluster is not healthy",
        "not enough started members",
      ],
      meaning: "etcd's members cannot change while one is down, often that of a deleted node",
      step: .listMembers),
    KnownError(
      messages: ["etcdserver: no leader"],
      meaning: "an etcd member is running, but cannot reach a majority", step: .askMembers),
    KnownError(
      messages: ["etcdserver: request timed out"],
      meaning: "etcd has lost quorum, or a disk or the network is too slow", step: .askMembers),
    KnownError(
      messages: ["Error from server (ServiceUnavailable)", "apiserver not ready"],
      meaning: "the API server cannot serve requests, often because etcd has no quorum",
      step: .askMachines, provesOutage: true),
    KnownError(
      messages: [
        "to renew lease kube-system/plndr-", "to renew lease\" lock=\"kube-system/plndr-",
        "lost leadership, restarting kube-vip",
      ],
      meaning:
        "kube-vip has lost its lease and dropped the VIP, because the API or etcd was down or slow "
        + "for longer than its vip_renewdeadline",
      step: .compareRenewDeadline("vip_renewdeadline")),
    KnownError(
      messages: ["etcdserver: leader changed", "lost leadership"],
      meaning:
        "a leader was replaced, often because a disk or the network is slower than the timings allow",
      step: .other("run `haplan explain timings`")),
    KnownError(
      messages: ["leaderelection lost", "failed to renew lease", "Failed to renew lease"],
      meaning:
        "a component has lost its lease, because the API or etcd was down or slow for longer than "
        + "its --leader-elect-renew-deadline",
      step: .compareRenewDeadline("--leader-elect-renew-deadline")),
    KnownError(
      messages: ["error retrieving resource lock", "Error retrieving lease lock"],
      meaning: "a component cannot read its lease, because its API server or etcd is down or slow",
      step: .askMachines),
    KnownError(
      messages: [
        "TLS handshake timeout", "the server: EOF", "the server: unexpected EOF", "\": EOF",
      ],
      meaning: "the endpoint accepted the connection, but no API server answered behind it",
      step: .askMachines), unanswered,
    KnownError(
      messages: ["Error: context deadline exceeded"],
      meaning: "an etcd member is down, has no quorum, or rejects the client certificate",
      step: .askMembers),
    KnownError(
      messages: ["attempting to acquire leader lease", "Attempting to acquire leader lease"],
      meaning: "this instance is a standby, which is normal while another one holds the lease",
      step: .other("to see the leader, run `kubectl get leases -n kube-system`"), isNormal: true),
  ]
}

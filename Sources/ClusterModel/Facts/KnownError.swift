internal import Syntax

/// An error message of a broken control plane, with its meaning and the next command.
public struct KnownError: Hashable, Sendable {
  /// The fixed strings, any of which identifies the error.
  public let messages: [String]
  /// The meaning, as a clause.
  public let meaning: String
  /// The next step, as an imperative.
  public let next: String
  /// Whether the server itself says that it cannot serve. Other errors may be old, or the client's fault.
  public var provesOutage = false

  /// Returns the first error of the table that a text contains.
  public static func first(in text: String) -> KnownError? {
    // kubectl tries localhost:8080 if it has no kubeconfig, and an add-on serves the metrics API.
    guard !text.hasSubstring("localhost:8080"), !text.hasSubstring("metrics") else { return nil }
    return all.first { $0.messages.contains { text.hasSubstring($0) } }
  }

  private static let askMembers =
    "run `etcdctl endpoint status -w json` on every member, and pass the output to haplan"
  private static let listMembers =
    "run `etcdctl member list` and `etcdctl endpoint health --cluster`, and pass the output to haplan"
  private static let askMachines =
    "run `haplan status --ssh NODE,NODE,NODE`, which works without the API"

  /// The errors, with causes before the symptoms that they lead to.
  public static let all = [
    KnownError(
      messages: ["mvcc: database space exceeded"],
      meaning: "etcd has reached its quota and rejects writes",
      next: "run `etcdctl alarm list`, and pass the output to `haplan migrate`"),
    KnownError(
      messages: ["x509: certificate has expired or is not yet valid"],
      meaning: "a certificate has expired, or a clock is wrong", next: askMachines),
    KnownError(
      messages: ["cluster ID mismatch"],
      meaning: "an etcd member has started its own cluster, or has another cluster's data",
      next: askMembers),
    KnownError(
      messages: ["has already been bootstrapped"],
      meaning: "an etcd member has lost its data, and must be removed and added again",
      next: "run `haplan migrate INPUT --dead MEMBER`"),
    KnownError(
      messages: ["the member has been permanently removed"],
      meaning: "a machine still has the data of an etcd member that was removed",
      next: "run `haplan migrate INPUT --dead NODE`"),
    KnownError(
      messages: ["member count is unequal"],
      meaning: "a new etcd member's --initial-cluster differs from the member list",
      next: listMembers),
    KnownError(
      messages: ["etcdserver: unhealthy cluster", "etcd cluster is not healthy"],
      meaning: "etcd's members cannot change while one is down, often that of a deleted node",
      next: listMembers),
    KnownError(
      messages: ["etcdserver: no leader"],
      meaning: "an etcd member is running, but cannot reach a majority", next: askMembers),
    KnownError(
      messages: ["etcdserver: request timed out"],
      meaning: "etcd has lost quorum, or a disk or the network is too slow", next: askMembers),
    KnownError(
      messages: ["Error from server (ServiceUnavailable)", "apiserver not ready"],
      meaning: "the API server cannot serve requests, often because etcd has no quorum",
      next: askMachines, provesOutage: true),
    KnownError(
      messages: ["leaderelection lost", "failed to renew lease"],
      meaning: "a component has lost its lease, because the API or etcd was down or slow",
      next: askMembers),
    KnownError(
      messages: [
        "Unable to connect to the server: dial", "The connection to the server",
        "Error from server (Timeout)",
      ], meaning: "the API did not answer, so it is down or unreachable from this client",
      next: askMachines),
    KnownError(
      messages: ["Error: context deadline exceeded"],
      meaning: "an etcd member is down, has no quorum, or rejects the client certificate",
      next: askMembers),
  ]
}

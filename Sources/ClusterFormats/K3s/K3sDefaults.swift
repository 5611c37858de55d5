internal import ClusterModel
internal import Syntax

/// The flags that RKE2 and k3s give to the components of a server of their own accord
/// (k3s pkg/daemons/control/server.go, pkg/etcd/etcd.go).
enum K3sDefaults {
  /// A server with its own member; `founds` where it joins no other server.
  static func embedded(at span: Span, founds: Bool = false) -> [FlagSet] {
    [
      set(.apiServer, span, [("etcd-servers", "https://127.0.0.1:2379"), refusal] + files),
      set(.controllerManager, span, []), set(.scheduler, span, []),
      // Half a second and five seconds, for slow disks.
      FlagSet.derivedMember(
        format: .k3s, tool: "k3s/RKE2", at: span,
        known: [("heartbeat-interval", "500"), ("election-timeout", "5000")]
          + (founds ? [("initial-cluster-state", "new")] : [])),
    ]
  }

  /// The API server of one that has no member, among others that have.
  static func withoutMember(at span: Span) -> FlagSet { set(.apiServer, span, [refusal] + files) }

  /// A server whose state is in an etcd elsewhere, whose endpoints k3s hands on as they are, in no
  /// etcd, or nobody knows where; `isTold` where a file says that much.
  static func elsewhere(
    at span: Span, _ reason: String, endpoints: String? = nil, isTold: Bool = true
  ) -> [FlagSet] {
    let servers: Flag.Value = endpoints.map { .text($0) } ?? .unknown(reason)
    let flags = isTold ? [Flag("etcd-servers", servers, at: span)] : []
    return [
      FlagSet(
        component: .apiServer, flags: flags + [Flag(refusal.0, .text(refusal.1), at: span)],
        absence: .isUnknown(reason), style: .derived, anchor: span, format: .k3s),
      set(.controllerManager, span, []), set(.scheduler, span, []),
    ]
  }

  /// Nobody asks the API server without a name, for `/readyz` neither.
  private static let refusal = ("anonymous-auth", "false")

  private static let files = [
    ("etcd-cafile", "/var/lib/rancher/server/tls/etcd/server-ca.crt"),
    ("etcd-certfile", "/var/lib/rancher/server/tls/etcd/client.crt"),
    ("etcd-keyfile", "/var/lib/rancher/server/tls/etcd/client.key"),
  ]

  private static func set(
    _ component: Component, _ span: Span, _ known: [(String, String)]
  ) -> FlagSet {
    FlagSet.derived(component, format: .k3s, at: span, known: known)
  }
}

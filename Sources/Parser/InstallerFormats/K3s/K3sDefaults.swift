package import ClusterModel
internal import ComponentFormats
package import Syntax

/// The component flags that k3s and RKE2 set implicitly (k3s pkg/daemons/control/server.go,
/// pkg/etcd/etcd.go).
package enum K3sDefaults {
  /// Returns the flags of a server with embedded etcd. `startsNewCluster` is true if it bootstraps the
  /// cluster.
  package static func embedded(at span: Span, startsNewCluster: Bool = false) -> [FlagSet] {
    [
      set(
        .apiServer, span,
        [("etcd-servers", "https://127.0.0.1:2379"), anonymousAuthDisabled] + files),
      set(.controllerManager, span, []), set(.scheduler, span, []),
      FlagSet.derivedMember(
        format: .k3s, tool: "k3s/RKE2", at: span,
        known: Installer.k3s.etcdFlags
          + (startsNewCluster ? [("initial-cluster-state", "new")] : [])),
    ]
  }

  /// Returns the API server flags of a server that has `disable-etcd` set.
  static func apiServerWithoutLocalEtcd(at span: Span) -> FlagSet {
    set(.apiServer, span, [anonymousAuthDisabled] + files)
  }

  /// Returns the flags of a server without embedded etcd. k3s passes external etcd `endpoints`
  /// through unchanged. `isTold` is true if a datastore endpoint is configured.
  package static func elsewhere(
    at span: Span, _ reason: String, endpoints: String? = nil, isTold: Bool = true
  ) -> [FlagSet] {
    let servers: Flag.Value = endpoints.map { .text($0) } ?? .unknown(reason)
    let flags = isTold ? [Flag("etcd-servers", servers, at: span)] : []
    return [
      FlagSet(
        component: .apiServer,
        flags: flags + [Flag(anonymousAuthDisabled.0, .text(anonymousAuthDisabled.1), at: span)],
        absence: .isUnknown(reason), style: .derived, anchor: span, format: .k3s),
      set(.controllerManager, span, []), set(.scheduler, span, []),
    ]
  }

  /// Returns the flags of a server that uses SQLite, and so has no datastore endpoint.
  static func sqlite(at span: Span) -> [FlagSet] {
    elsewhere(at: span, "k3s uses SQLite as its datastore", isTold: false)
  }

  /// Anonymous auth is disabled, even for `/readyz`.
  private static let anonymousAuthDisabled = ("anonymous-auth", "false")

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

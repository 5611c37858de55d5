internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Whether the flags of the API servers show that none of them loads an EncryptionConfiguration.
  var isUnencrypted: Bool {
    let sets = flagSets.filter { $0.component == .apiServer && $0.style != .derived }
    return !sets.isEmpty
      && sets.allSatisfy {
        $0.absence == .isDefault && $0.flag("encryption-provider-config") == nil
          && $0.format.has(.startsProcess)
      }
  }

  /// Returns the key service behind each KMS provider.
  ///
  /// Without it an API server fails /readyz and /healthz, and up to 1.28 also /livez (k8s.io/apiserver
  /// pkg/server/options/etcd.go). It keeps serving unencrypted resources, so clients lose the API only
  /// if every load balancer probes such a path, or if leases are encrypted too.
  func keyServices(in stated: StatedFacts, balancers: [LoadBalancer]) -> [Dependency] {
    let shared = balancers.filter { $0.kind != .nodeLocal && $0.kind != .keepalived }
    let paths = ["/readyz", "/healthz"] + (livezChecksKMS ? ["/livez"] : [])
    let probes = shared.flatMap(Self.probedPaths)
    let isProbed = !probes.isEmpty && probes.allSatisfy(paths.contains)
    let hasOwnPath = stated.kubeletPath != nil || balancers.contains { $0.kind == .nodeLocal }
    return stated.objects.kmsProviders.map { provider in
      let name = provider.name.value
      var dependency = Dependency(.external, name: name, at: provider.name.span)
      dependency.failure = "KMS \(name) is down"
      if stated.objects.kmsProviders.contains(where: { $0.name.value == name && $0.encryptsLeases })
      {
        dependency.dependents = [.apiWrite, .nodeHeartbeats, .scheduling, .reconciliation].map {
          .service($0)
        }
        dependency.failure += ", so within minutes no lease can be renewed"
      } else if isProbed {
        dependency.dependents =
          [.service(.apiWrite)] + (hasOwnPath ? [] : [.service(.nodeHeartbeats)])
        dependency.failure +=
          ", so every API server fails the load balancers' \(probes.uniqued.joined(separator: " or ")) probe"
      }
      if provider.encryptsSecrets, let secret = stated.objects.daemonSet(serving: provider)?.secret
      {
        dependency.restartFailure =
          "the plugin of KMS \(name) needs Secret \(secret.value), which only that plugin can decrypt"
      }
      return dependency
    }
  }

  /// Whether an API server is known to be older than 1.29.
  private var livezChecksKMS: Bool {
    let images = flagSets.filter { $0.component == .apiServer }.compactMap(\.version)
    return (images.isEmpty ? documents.compactMap(\.part.kubernetesVersion) : images)
      .compactMap { KubernetesVersion.parse($0.value) }.contains { ($0.major, $0.minor) < (1, 29) }
  }

  /// Returns the path of each backend's health check, or an empty string if the check cannot remove
  /// an API server because of the KMS.
  private static func probedPaths(_ balancer: LoadBalancer) -> [String] {
    let backends = balancer.listedBackends.filter { !$0.fact.isDisabled }
    let checks = backends.isEmpty ? [balancer.check] : backends.map(balancer.check(of:))
    return checks.map { check in
      guard let check, !check.failsOpen, let path = check.path?.value,
        !path.hasSubstring("exclude=kms")
      else { return "" }
      return String(path.prefix { $0 != "?" })
    }
  }
}

internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Whether the flags of the API servers show that none of them loads an EncryptionConfiguration.
  var isUnencrypted: Bool {
    let sets = flagSets.filter { $0.component == .apiServer && $0.style != .derived }
    return !sets.isEmpty
      && sets.allSatisfy {
        $0.absence == .isDefault && $0.flag("encryption-provider-config") == nil
          && [.staticPod, .systemdUnit].contains($0.format)
      }
  }

  /// Returns the key service behind each KMS provider.
  ///
  /// Without it an API server fails /readyz but keeps serving everything except the encrypted resources. So
  /// clients lose the API only if every load balancer probes /readyz.
  func keyServices(in stated: StatedFacts, balancers: [LoadBalancer]) -> [Dependency] {
    let shared = balancers.filter { $0.kind != .nodeLocal && $0.kind != .keepalived }
    let isProbed = !shared.isEmpty && shared.allSatisfy(Self.needsKMS)
    let hasOwnPath = stated.kubeletPath != nil || balancers.contains { $0.kind == .nodeLocal }
    return stated.objects.kmsProviders.map { provider in
      let name = provider.name.value
      var dependency = Dependency(.external, name: name, at: provider.name.span)
      dependency.failure = "KMS \(name) is down"
      if isProbed {
        dependency.dependents =
          [.service(.apiWrite)] + (hasOwnPath ? [] : [.service(.nodeHeartbeats)])
        dependency.failure += ", so every API server fails the load balancers' /readyz probe"
      }
      if provider.encryptsSecrets, let secret = stated.objects.daemonSet(serving: provider)?.secret
      {
        dependency.restartFailure =
          "the plugin of KMS \(name) needs Secret \(secret.value), which only that plugin can decrypt"
      }
      return dependency
    }
  }

  private static func needsKMS(_ balancer: LoadBalancer) -> Bool {
    let backends = balancer.listedBackends.filter { !$0.fact.isDisabled }
    let checks = backends.isEmpty ? [balancer.check] : backends.map(balancer.check(of:))
    return checks.allSatisfy { check in
      guard let check, !check.failsOpen, let path = check.path?.value else { return false }
      return path.prefix { $0 != "?" } == "/readyz" && !path.contains("exclude=kms")
    }
  }
}

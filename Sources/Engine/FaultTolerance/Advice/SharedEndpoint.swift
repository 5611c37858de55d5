package import ClusterModel
package import Syntax

/// The address to which a proposed change moves the endpoint from a single machine.
package struct SharedEndpoint: Sendable {
  /// An address from the range that is reserved for documentation.
  package static let exampleHost = MadeUpValue.vip.text

  package let address: HostPort
  /// Whether the input has no shared address, so that the user has to choose one.
  package let isPlaceholder: Bool
  /// Whether the cluster has no load balancer or VIP to point it at.
  package let needsBalancer: Bool

  /// The endpoint as a config has it.
  package var text: String { address.text }
}

extension Cluster {
  /// Whether kubeadm has no endpoint, so that no other control-plane node can join the first.
  package var isKubeadmWithoutEndpoint: Bool {
    endpoint == nil && apiServers.count == 1 && formats.contains(.kubeadm)
      && !hasMissingFact(on: .endpoint)
      || configWithoutEndpoint != nil
  }

  /// The new endpoint; `nil` unless a proposed change has moved it.
  package var sharedEndpoint: SharedEndpoint? {
    guard stated.isEndpointShared else { return nil }
    let shared = balancers.filter { $0.kind != .nodeLocal }
    let known = shared.compactMap { $0.vip ?? ($0.kind.isSelfHosted ? nil : $0.address) }.first
      .map { HostPort.parse($0.value)?.host ?? $0.value }
    let port = endpoint.flatMap { HostPort.parse($0.value)?.port } ?? StandardPort.apiServer
    return SharedEndpoint(
      address: HostPort(host: known ?? SharedEndpoint.exampleHost, port: port),
      isPlaceholder: known == nil, needsBalancer: shared.isEmpty)
  }
}

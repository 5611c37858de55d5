public import Syntax

/// The address of a kube-vip instance whose `cp_enable` is false. kube-vip ignores it, so it matters only if
/// a cluster relies on that address.
public struct DisabledVIP: Sendable {
  private let address: String
  /// The location of the value of `cp_enable`.
  private let span: Span

  public init(address: String, at span: Span) {
    self.address = address
    self.span = span
  }

  /// The problem to report if the address is needed.
  public var problem: InputProblem {
    InputProblem(
      "kube-vip does not serve the control-plane VIP \(address) because cp_enable is false", span)
  }

  /// Returns whether a cluster's clients use the address, and no other config holds it.
  public func isNeeded(by cluster: Cluster) -> Bool {
    let key = HostName.addressKey(address)
    let holders = cluster.balancers.filter { $0.vip.map { HostName.addressKey($0.value) } == key }
    let isUsed = cluster.endpoint.map { HostName.addressKey($0.value) } == key || !holders.isEmpty
    return isUsed && !holders.contains { $0.kubeVIP != nil || !$0.vrrp.isEmpty }
  }
}

/// A setting with which a k3s or RKE2 server starts, but may not work with the other servers.
public enum ServerSetting: Sendable, Hashable {
  /// `vpn-auth` moves the API to a VPN, but not etcd.
  case vpnWithoutNodeIP
  /// `advertise-address` moves the API to another address, but not etcd.
  case advertiseAddressWithoutNodeIP
  /// `disable-agent` leaves the etcd member without a Node object.
  case agentless
  /// Whether the server runs ServiceLB, which all servers should agree on.
  case serviceLB(isOn: Bool)
}

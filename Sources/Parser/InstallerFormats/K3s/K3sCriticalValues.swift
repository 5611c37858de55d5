internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The settings that a joining k3s or RKE2 server compares with the cluster's. It exits if any of them
/// differs (k3s pkg/daemons/config/types.go, CriticalControlArgs; pkg/cluster/bootstrap.go).
/// `disable: servicelb` is not among them, because `Control` shadows the field that is compared.
struct K3sCriticalValues {
  let layers: K3sLayers
  let isRKE2: Bool
  /// Whether the layers are all of the server's settings, so that an absent key has its default.
  let isComplete: Bool
  /// The location of a value that is not written anywhere.
  let anchor: Span

  private static let stringSettings = [
    "cluster-cidr": "10.42.0.0/16", "service-cidr": "10.43.0.0/16",
    "cluster-domain": "cluster.local", "egress-selector-mode": "agent", "flannel-backend": "vxlan",
    "secrets-encryption-provider": "aescbc",
  ]
  /// The boolean settings, all of which default to false.
  static let booleanSettings = [
    "disable-cloud-controller", "disable-helm-controller", "disable-network-policy",
    "embedded-registry", "flannel-external-ip", "flannel-ipv6-masq", "secrets-encryption",
    "supervisor-metrics",
  ]

  /// The effective value of each setting in one canonical spelling. Unknown values are omitted.
  var values: [String: Located<String>] {
    var values: [String: Located<String>] = [:]
    for (key, standard) in Self.stringSettings { values[key] = list(key, default: standard) }
    for key in Self.booleanSettings {
      guard let entry = layers.entry(key) else {
        values[key] = assumedDefault("false")
        continue
      }
      values[key] = layers.isOn(key).map { Located(String($0), entry.value.span) }
    }
    values["cluster-dns"] = list(
      "cluster-dns", default: values["service-cidr"].flatMap { Self.dnsAddresses(in: $0.value) })
    // These bundled providers replace the cloud controller (rke2 pkg/cli/cmds/root.go).
    let provider = layers.items("cloud-provider-name")
    if let name = provider?.first, ["rancher-vsphere", "harvester"].contains(name.value) {
      values["disable-cloud-controller"] = name.map { _ in "true" }
    } else if provider == nil {
      values["disable-cloud-controller"] = nil
    }
    // RKE2 fixes these itself, whatever its config says.
    return values.filter { key, _ in
      !isRKE2
        || !K3sKeys.k3s.contains(key) && !key.hasPrefix("flannel-")
          && key != "disable-helm-controller"
    }
  }

  private func assumedDefault(_ value: String?) -> Located<String>? {
    isComplete ? value.map { Located($0, anchor) } : nil
  }

  private func list(_ key: String, default standard: String?) -> Located<String>? {
    guard let items = layers.items(key) else { return nil }
    guard let first = items.first else { return assumedDefault(standard) }
    let texts = items.map { item in
      Self.network(item.value).map { "\($0.address)/\($0.prefix)" }
        ?? IPAddress.parse(item.value)?.description ?? item.value
    }
    return Located(texts.joined(separator: ","), first.span)
  }

  /// The settings that let a server start, but may keep it from working with the others.
  var doubtfulSettings: [(setting: ServerSetting, span: Span)] {
    var found: [(setting: ServerSetting, span: Span?)] = []
    // etcd's address is node-ip, or else that of flannel-iface or of the default route
    // (k3s pkg/cli/server/server.go, PrivateIP).
    if isComplete, !layers.has("node-ip"), !layers.has("flannel-iface"),
      layers.isOn("disable-etcd") != true
    {
      if let vpn = layers.entry("vpn-auth") ?? layers.entry("vpn-auth-file") {
        found.append((.vpnWithoutNodeIP, vpn.key.span))
      } else if !layers.advertisesSharedAddress {
        found.append((.advertiseAddressWithoutNodeIP, layers.entry("advertise-address")?.key.span))
      }
    }
    if layers.isOn("disable-agent") == true, layers.isOn("disable-etcd") != true {
      found.append((.agentless, layers.entry("disable-agent")?.key.span))
    }
    if !isRKE2, let disabled = layers.items("disable") {
      let item = disabled.first { $0.value == "servicelb" }
      found.append((.serviceLB(isOn: item == nil), item?.span ?? (isComplete ? anchor : nil)))
    }
    return found.compactMap { setting, span in span.map { (setting, $0) } }
  }

  /// Returns the default `cluster-dns`: the tenth address of each service CIDR
  /// (k3s pkg/cli/server/server.go).
  private static func dnsAddresses(in ranges: String) -> String? {
    let all = ranges.split(separator: ",").map { network(String($0), offset: 10)?.address }
    return all.contains(nil) ? nil : all.compactMap(\.self).joined(separator: ",")
  }

  /// Returns the address at a small offset from the start of a CIDR, and the prefix length.
  private static func network(_ text: String, offset: UInt8 = 0) -> (address: String, prefix: Int)?
  {
    let halves = text.split(separator: "/")
    guard halves.count == 2, var bytes = IPAddress.parse(String(halves[0]))?.bytes,
      let prefix = Int(halves[1]), prefix >= 0, prefix <= bytes.count * 8 - 4
    else { return nil }
    for index in bytes.indices {
      bytes[index] &= ~(UInt8.max >> min(8, max(0, prefix - index * 8)))
    }
    bytes[bytes.count - 1] |= offset
    return IPAddress.from(bytes: bytes).map { ($0.description, prefix) }
  }
}

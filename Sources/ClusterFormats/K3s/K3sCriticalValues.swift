internal import ClusterModel
internal import Syntax

/// The settings that a joining k3s or RKE2 server compares with the cluster's. It exits if any of them
/// differs (k3s pkg/daemons/config/types.go, CriticalControlArgs; pkg/cluster/bootstrap.go).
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
    values["servicelb"] = serviceLB
    // RKE2 fixes these itself, whatever its config says.
    return values.filter { key, _ in
      !isRKE2 || !K3sKeys.k3s.contains(key) && !key.hasPrefix("flannel-")
    }
  }

  private func assumedDefault(_ value: String?) -> Located<String>? {
    isComplete ? value.map { Located($0, anchor) } : nil
  }

  /// Returns the comma-separated or listed items of a key, or `nil` if any of them is a placeholder.
  private func items(_ key: String) -> [Located<String>]? {
    let nodes = layers.entries(key).flatMap {
      $0.value.kind == .sequence ? Array($0.value.items) : [$0.value]
    }
    guard nodes.allSatisfy({ $0.kind == .scalar && !ValueConstraint.containsPlaceholder($0.text) })
    else { return nil }
    return nodes.filter { !$0.isNull }.flatMap { node in
      node.text.split { $0 == "," || $0 == " " }.map { Located(String($0), node.span) }
    }
  }

  private func list(_ key: String, default standard: String?) -> Located<String>? {
    guard let items = items(key) else { return nil }
    guard let first = items.first else { return assumedDefault(standard) }
    let texts = items.map { item in
      Self.network(item.value).map { "\($0.address)/\($0.prefix)" }
        ?? IPAddress.parse(item.value)?.description ?? item.value
    }
    return Located(texts.joined(separator: ","), first.span)
  }

  private var serviceLB: Located<String>? {
    guard let items = items("disable") else { return nil }
    return items.first { $0.value == "servicelb" }?.map { _ in "disabled" }
      ?? assumedDefault("enabled")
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
    let written =
      bytes.count == 4
      ? bytes.map { String($0) }.joined(separator: ".")
      : stride(from: 0, to: bytes.count, by: 2)
        .map { String(Int(bytes[$0]) << 8 | Int(bytes[$0 + 1]), radix: 16) }.joined(separator: ":")
    return IPAddress.parse(written).map { ($0.description, prefix) }
  }
}

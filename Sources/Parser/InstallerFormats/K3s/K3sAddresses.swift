internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension K3sLayers {
  private func values(_ key: String) -> [Located<String>] {
    entries(key).flatMap(\.value.oneOrMore).flatMap { text in
      text.value.split { $0 == "," || $0 == " " }.map { Located(String($0), text.span) }
    }
  }

  /// Whether `advertise-address` is the cluster's shared address: the server joins through it, and
  /// either lists it in `tls-san` or has a different `node-ip`.
  var advertisesSharedAddress: Bool {
    guard let advertised = values("advertise-address").first?.value,
      values("server").first.map({ HostName.addressKey($0.value) })
        == HostName.addressKey(advertised)
    else { return false }
    let own = values("node-ip").map(\.value)
    return own.isEmpty
      ? values("tls-san").contains { $0.value == advertised } : !own.contains(advertised)
  }

  /// Returns the hosts in the server's certificate (k3s pkg/cli/server/server.go). `isComplete` is
  /// false if the server may get flags that are not among these layers.
  func servingNames(isRKE2: Bool, isComplete: Bool, at anchor: Span) -> ServingNames {
    let own = ["advertise-address", "node-ip", "node-external-ip", "node-name"].flatMap(values)
    let isKnown =
      isComplete && entry("tls-san-security")?.value.bool() != false
      && !has("tls_san")
      && items("tls-san") != nil
    return ServingNames(
      additionalNames: isKnown ? values("tls-san") : nil, own: own.map(\.value), isShared: !isRKE2,
      span: entry("tls-san")?.key.span ?? anchor)
  }
}

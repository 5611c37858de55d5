internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// A new control-plane endpoint, which has to be in place before any node joins.
struct EndpointChange {
  /// The old endpoint's host, if there was one.
  let oldHost: String?
  /// The new host; `nil` if the user has yet to choose it.
  let host: String?
  let port: Int
  /// The load balancers' old port, if that changes.
  let replacedPort: Int?
  /// Whether only the port changes.
  let keepsHost: Bool

  /// The new endpoint in a sentence.
  var title: String { host.map { HostPort(host: $0, port: port).text } ?? "the new endpoint" }

  /// Returns `nil` if the endpoint stays, or if the input does not show that it changes.
  init?(_ matching: MigrationMatching) {
    let (from, to) = (matching.from, matching.to)
    let old = from.endpoint.flatMap { HostPort.parse($0.value) } ?? from.vipEndpoint
    // A target that keeps the VIP and names no endpoint keeps the endpoint too, unless that is a node.
    let keepsVIP = from.endpointNode == nil && from.vipEndpoint?.host == to.vipEndpoint?.host
    let new =
      to.sharedEndpoint.map { $0.isPlaceholder ? nil : $0.address }
      ?? to.endpoint.flatMap { HostPort.parse($0.value) } ?? (keepsVIP ? nil : to.vipEndpoint)
    oldHost = old.flatMap(Self.plainHost)
    host = new.flatMap(Self.plainHost).flatMap {
      to.endpoint == nil && $0 == SharedEndpoint.exampleHost ? nil : $0
    }
    port = new?.port ?? old?.port ?? StandardPort.apiServer
    keepsHost = new.map { HostTable([old?.host].compactMap(\.self)).contains($0.host) } ?? false
    let changesPort = old?.port ?? port != port
    replacedPort = changesPort && from.endpointNode == nil ? old?.port : nil

    let isNeeded =
      switch (old, new) {
      case (.some, .some): !keepsHost || changesPort
      case (nil, .some): from.apiServers.count == 1
      case (_, nil):
        // A plan omits an endpoint that is the address of one machine.
        matching.isPlanned && (from.endpointNode != nil || !from.balancersNamedByEndpoint.isEmpty)
          || from.isKubeadmWithoutEndpoint && to.apiServers.count > 1
      }
    guard isNeeded || to.stated.isEndpointShared else { return nil }
  }

  /// Only a plain name or address is safe in the commands, which pass it through ssh and sed.
  private static func plainHost(_ address: HostPort) -> String? {
    address.host.utf8.allSatisfy { $0.isLetter || $0.isDigit || ".:-".utf8.contains($0) }
      ? address.host : nil
  }

  /// The lines of the shell setup that kubeadm's steps use.
  var variables: [String] {
    guard let host else {
      return [
        "ENDPOINT_HOST=  # replace: a free IP address or a DNS name",
        "ENDPOINT=$ENDPOINT_HOST:\(port)",
      ]
    }
    return ["ENDPOINT_HOST=\(host)", "ENDPOINT=\(ShellWord.quoted(title))"]
  }
}

extension Cluster {
  /// The address that clients use if no endpoint is stated: the only VIP, as in `check`. Unless a proxy's
  /// config shows the port, it is the one that `plan` would generate.
  fileprivate var vipEndpoint: HostPort? {
    let holders = balancers.filter { $0.kind != .nodeLocal && $0.vip != nil }
    let vips = holders.compactMap { $0.vip.flatMap { HostPort.parse($0.value) } }
    guard let vip = vips.first, vips.allSatisfy({ HostTable([vip.host]).contains($0.host) })
    else { return nil }

    let listened = holders.flatMap(\.listenAddresses).firstResult {
      $0.value.split(separator: ":").last.flatMap { Int($0) }
    }
    let isProxyOnNodes = holders.contains { $0.kind.isProxy && $0.node != nil }
    let standard = isProxyOnNodes ? StandardPort.proxyOnNodes : StandardPort.apiServer
    return HostPort(host: vip.host, port: vip.port ?? listened ?? standard)
  }
}

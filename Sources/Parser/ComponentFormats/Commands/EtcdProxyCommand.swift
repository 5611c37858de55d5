package import ClusterModel
internal import FormatSupport
package import Syntax

extension ClusterFragment {
  /// Reads `etcd gateway start` or `etcd grpc-proxy start` (server/etcdmain/gateway.go, grpc_proxy.go). Returns
  /// `nil` for any other command, and if the proxy's members are not listed.
  package init?(etcdProxyCommand words: [Word], format: FormatName) {
    let command = words.drop { $0.program != Component.etcd.program }
    guard let mode = command.dropFirst().first, ["gateway", "grpc-proxy"].contains(mode.value)
    else {
      return nil
    }

    let arguments = command.map { Located($0.text.string, $0.span) }
    let defaultAddress = Located("127.0.0.1:\(StandardPort.etcdGateway)", mode.span)
    let endpoints = arguments.value(of: "--endpoints").map { list in
      list.value.words(separatedBy: ",").map { Located($0, list.span) }
    }
    let proxy = EtcdProxy(
      listenAddresses: [arguments.value(of: "--listen-addr") ?? defaultAddress],
      backends: endpoints ?? [])
    guard let proxy else { return nil }

    self.init(format: format, anchor: mode.span, isWhole: false)
    stated.etcdProxies = [proxy]
  }
}

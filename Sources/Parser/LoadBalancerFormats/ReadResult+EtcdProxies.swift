internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ReadResult {
  /// Returns the result for a config that routes to no API server. It is recognized only if it routes to etcd.
  static func ofEtcdProxies(_ proxies: [EtcdProxy], format: FormatName) -> ReadResult {
    guard let backend = proxies.first?.backends.first else { return ReadResult() }

    var part = ClusterFragment(format: format, anchor: backend.span, isWhole: false)
    part.stated.etcdProxies = proxies
    return ReadResult(parts: [part])
  }
}

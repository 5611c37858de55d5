internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ReadResult {
  /// Returns the result for a config that routes to no API server. It is recognized only if it routes to etcd.
  static func ofEtcdProxies(_ proxies: [EtcdProxy], format: FormatName) -> ReadResult {
    var result = ReadResult()
    guard let backend = proxies.first?.backends.first else { return result }

    var part = ClusterFragment(format: format, anchor: backend.span, isWhole: false)
    part.stated.etcdProxies = proxies
    result.isRecognized = true
    result.parts = [part]
    return result
  }
}

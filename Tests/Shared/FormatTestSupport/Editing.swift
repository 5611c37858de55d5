package import ClusterModel
internal import FormatSupport
package import Syntax
internal import Testing

extension SourceFile {
  /// Applies the edits from last to first, independently of the code under test.
  package func text(after edits: [TextEdit]) -> String {
    var bytes = bytes
    for edit in edits.sorted(by: { $0.span > $1.span }) {
      bytes.replaceSubrange(edit.span.range, with: Array(edit.replacement.utf8))
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

extension Rendering {
  /// Returns the only load balancer in a config, read without any known API servers.
  package static func balancer(_ text: String) throws -> (Rendering, LoadBalancer) {
    let read = Rendering(text, path: "haproxy.cfg")
    let part = try #require(read.result.parts.first)
    let fact = try #require(part.balancers.first)
    let list = try #require(fact.backends)
    let backends = list.value.map { Backend($0, apiServer: nil) }
    return (
      read,
      LoadBalancer(
        fact, name: "lb", format: part.format, node: nil,
        backends: .stated(backends, list: list.span))
    )
  }
}

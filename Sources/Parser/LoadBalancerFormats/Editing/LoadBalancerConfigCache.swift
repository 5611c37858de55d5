internal import Syntax

/// A cache of parsed load balancer configs, so that each file is parsed once per run.
package final class LoadBalancerConfigCache {
  private var pools: [FileID: (bySpan: [Span: HAProxyPool], isFragment: Bool)] = [:]
  private var blocks: [FileID: [Span: BlockConfig.Directive]] = [:]

  package init() {}

  /// Returns the HAProxy pool whose name is at `span`, and whether it depends on defaults outside
  /// this file.
  func pool(at span: Span, in file: SourceFile) -> (HAProxyPool, isFragment: Bool)? {
    if pools[file.id] == nil {
      let layers = HAProxyLayers(HAProxyConfig(file))
      let all = HAProxyPool.all(of: layers).map { ($0.name.span, $0) }
      pools[file.id] = (Dictionary(all) { first, _ in first }, layers.isFragment)
    }
    return pools[file.id].flatMap { known in known.bySpan[span].map { ($0, known.isFragment) } }
  }

  /// Returns the nginx `upstream` or keepalived `virtual_server` whose first argument is at `span`.
  func block(
    _ name: String, at span: Span, in file: SourceFile, _ dialect: BlockConfig.Dialect
  ) -> BlockConfig.Directive? {
    if blocks[file.id] == nil {
      var found: [Span: BlockConfig.Directive] = [:]
      Self.collect(name, BlockConfig(file, dialect).directives, into: &found)
      blocks[file.id] = found
    }
    return blocks[file.id]?[span]
  }

  private static func collect(
    _ name: String, _ directives: [BlockConfig.Directive],
    into found: inout [Span: BlockConfig.Directive]
  ) {
    for directive in directives {
      guard let children = directive.children else { continue }
      if directive.name == name, let place = directive.argument?.located.span {
        found[place] = found[place] ?? directive
      }
      collect(name, children, into: &found)
    }
  }
}

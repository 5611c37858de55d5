package import ClusterModel
internal import FormatSupport
package import Syntax

/// Builds edits to one keepalived `virtual_server` that match the style of the file.
package struct KeepalivedEdits {
  private let balancer: LoadBalancer
  private let servers: [BlockConfig.Directive]
  private let text: EditedText

  /// Returns `nil` if the file has no such virtual server.
  package init?(balancer: LoadBalancer, file: SourceFile, configs: LoadBalancerConfigCache) {
    self.balancer = balancer
    text = EditedText(file)
    let virtual = configs.block("virtual_server", at: balancer.span, in: file, .keepalived)
    guard let virtual else { return nil }
    servers = virtual.all("real_server").filter { $0.children != nil && $0.argument != nil }
  }

  /// Returns the edits for a change, or `nil` if this config cannot express it.
  package func edits(_ change: BalancerChange) -> [TextEdit]? {
    switch change {
    case .addBackends(let new): add(new)
    case .removeBackend(let index): remove(index)
    case .enableChecks, .encryptChecks, .probeReadyz, .probeTCP, .passThroughTLS: nil
    }
  }

  /// Appends a copy of the first `real_server` on the usual port for each new backend, with the
  /// address replaced throughout.
  private func add(_ new: [BalancerChange.NewBackend]) -> [TextEdit]? {
    func port(_ server: BlockConfig.Directive) -> Int? { server.port.flatMap { Int($0.text) } }
    let usual = NewBackend.mostCommonPort(servers.map(port))
    // If the checks have per-server targets other than the address, a block cannot be copied.
    let healthCheckTargets = servers.map {
      Self.healthCheckTargets($0, of: $0.argument?.text ?? "")
    }.filter { !$0.isEmpty }
    guard let last = servers.last, Set(healthCheckTargets).count < 2,
      let sibling = servers.first(where: { port($0) == usual }), let host = sibling.argument
    else { return nil }
    let end = Int(last.span.end)
    let prefix = text.prefix(of: Int(last.span.start))
    guard prefix.allSatisfy(\.isWhitespace), text.endsLine(at: end) else { return nil }
    let before = text.file.text(Int(sibling.span.start)..<Int(host.span.start))
    let after = text.file.text(Int(host.span.end)..<Int(sibling.span.end))
    let added = new.map {
      prefix + before + $0.host + Self.replace(host.text, in: after, with: $0.host)
    }
    return [text.insertionOfLines(added, below: end)]
  }

  /// Returns the targets of a server's health checks, with the server's own address removed.
  private static func healthCheckTargets(_ block: BlockConfig.Directive, of host: String) -> String
  {
    let own = ["misc_path", "connect_ip"].contains(block.name) ? block.argument?.text ?? "" : ""
    return replace(host, in: own, with: "")
      + (block.children ?? []).map { healthCheckTargets($0, of: host) }.joined()
  }

  /// Replaces `host` with `new`, except where `host` is part of a longer address.
  private static func replace(_ host: String, in text: String, with new: String) -> String {
    guard !host.isEmpty else { return text }
    var result = ""
    var rest = text[...]
    while let range = rest.rangeOfSubstring(host) {
      let neighbours = [rest[..<range.lowerBound].last, rest[range.upperBound...].first]
      let isWhole = !neighbours.contains { $0.map { $0.isHexDigit || $0 == "." } ?? false }
      result += rest[..<range.lowerBound] + (isWhole ? new : host)
      rest = rest[range.upperBound...]
    }
    return result + rest
  }

  /// Deletes the lines of a backend's `real_server` block.
  private func remove(_ index: Int) -> [TextEdit]? {
    guard let range = balancer.entry(ofBackend: index),
      text.prefix(of: range.lowerBound).allSatisfy(\.isWhitespace),
      text.endsLine(at: range.upperBound)
    else { return nil }
    return [text.removalOfLines(of: range)]
  }
}

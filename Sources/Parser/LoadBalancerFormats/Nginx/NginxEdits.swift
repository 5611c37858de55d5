package import ClusterModel
internal import FormatSupport
package import Syntax

/// Builds edits to one nginx upstream that match the style of the file.
package struct NginxEdits {
  private let balancer: LoadBalancer
  private let servers: [NginxServer]
  private let text: EditedText

  /// Returns `nil` if the file has no such upstream.
  package init?(balancer: LoadBalancer, file: SourceFile, configs: LoadBalancerConfigCache) {
    self.balancer = balancer
    text = EditedText(file)
    guard let upstream = configs.block("upstream", at: balancer.span, in: file, .nginx) else {
      return nil
    }
    servers = upstream.all("server").compactMap(NginxServer.init)
  }

  /// Returns the edits for a change, or `nil` if this config cannot express it.
  package func edits(_ change: BalancerChange) -> [TextEdit]? {
    switch change {
    case .addBackends(let new): add(new)
    case .removeBackend(let index): remove(index)
    case .enableChecks: enableChecks()
    case .encryptChecks, .probeReadyz, .probeTCP, .passThroughTLS: nil
    }
  }

  /// Appends a copy of the last active `server` for each new backend, keeping the line layout.
  private func add(_ new: [BalancerChange.NewBackend]) -> [TextEdit]? {
    let used = servers.filter { !$0.words.contains("backup") && !$0.words.contains("down") }
    guard let last = servers.last, let sibling = used.last ?? servers.last,
      let port = NewBackend.mostCommonPort(used.map { $0.endpoint?.port })
        ?? sibling.endpoint?.port
    else { return nil }
    let end = Int(last.directive.span.end)
    let prefix = text.prefix(of: Int(last.directive.span.start))
    let isOnLineOfItsOwn = prefix.allSatisfy(\.isWhitespace)
    let separator = isOnLineOfItsOwn ? text.lineBreak(at: end) + prefix : " "
    let added = new.map { backend in
      separator + directive(like: sibling, address: HostPort(host: backend.host, port: port).text)
    }
    let place = isOnLineOfItsOwn && text.endsLine(at: end) ? text.line(at: end).upperBound : end
    return [text.insertion(at: place, added.joined())]
  }

  private func directive(like sibling: NginxServer, address: String) -> String {
    var line = ""
    var place = Int(sibling.directive.span.start)
    for (index, word) in sibling.directive.words.enumerated() {
      if index > 1, word.text == "backup" || word.text == "down" {
        place = Int(word.span.end)
        continue
      }
      line += text.file.text(place..<Int(word.span.start))
      line += index == 1 ? address : text.file.text(word.span)
      place = Int(word.span.end)
    }
    return line + text.file.text(place..<Int(sibling.directive.span.end))
  }

  private func remove(_ index: Int) -> [TextEdit]? {
    guard let range = balancer.entry(ofBackend: index) else { return nil }
    if text.prefix(of: range.lowerBound).allSatisfy(\.isWhitespace),
      text.endsLine(at: range.upperBound)
    {
      return [text.removalOfLine(of: range)]
    }
    var start = range.lowerBound
    while let byte = text.bytes[safe: start - 1], byte.isBlank { start -= 1 }
    return [TextEdit(text.span(start..<range.upperBound), "")]
  }

  /// Replaces `max_fails=0`, the only setting that disables nginx's passive health checks.
  private func enableChecks() -> [TextEdit]? {
    let edits = servers.compactMap { server -> TextEdit? in
      guard let parameter = server.parameters["max_fails"], parameter.value == "0" else {
        return nil
      }
      return TextEdit(parameter.span, "1")
    }
    return edits.isEmpty ? nil : edits
  }
}

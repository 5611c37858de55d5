package import ClusterModel
internal import FormatSupport
package import LoadBalancerFormats
package import Syntax

/// Edits a load balancer's config in its own format and style.
package enum BalancerEditing {
  /// Returns the edits for a change, or `nil` if the format cannot express it.
  package static func edits(
    _ change: BalancerChange, of balancer: LoadBalancer, file: SourceFile,
    configs: LoadBalancerConfigCache = LoadBalancerConfigCache()
  ) -> [TextEdit]? {
    switch balancer.format {
    case .haplan: specEdits(change, of: balancer, file: file)
    case .haproxy: HAProxyEdits(balancer: balancer, file: file, configs: configs)?.edits(change)
    case .nginx: NginxEdits(balancer: balancer, file: file, configs: configs)?.edits(change)
    case .keepalived:
      KeepalivedEdits(balancer: balancer, file: file, configs: configs)?.edits(change)
    case .terraform: terraformEdits(change, of: balancer, file: file)
    default: nil
    }
  }

  /// Returns the edits for a haplan spec, whose backends are a list of strings.
  private static func specEdits(
    _ change: BalancerChange, of balancer: LoadBalancer, file: SourceFile
  ) -> [TextEdit]? {
    guard case .stated(let backends, let list) = balancer.backends else { return nil }
    let text = EditedText(file)
    switch change {
    case .addBackends(let new):
      let ports = Set(backends.map { HostPort.parse($0.text.value)?.port })
      guard ports.count == 1, let port = ports.first else { return nil }
      return add(new.map { HostPort(host: $0.host, port: port).text }, toListAt: list.range, text)
    case .removeBackend(let index):
      guard backends.indices.contains(index) else { return nil }
      return remove(itemAt: backends[index].text.span.range, text)
    case .enableChecks, .encryptChecks, .probeReadyz, .probeTCP, .passThroughTLS: return nil
    }
  }

  /// Returns edits that append items to a flow or block list, or `nil` if that is not safe. For a
  /// block list, `range` runs from the first item to the last.
  private static func add(
    _ items: [String], toListAt range: Range<Int>, _ text: EditedText
  ) -> [TextEdit]? {
    func written(_ quote: UInt8?, isFlow: Bool) -> [String] {
      items.map { ScalarText.write($0, mustBeText: true, isFlow: isFlow, quote: quote) }
    }
    guard !range.isEmpty, range.upperBound <= text.bytes.count else { return nil }
    if text.bytes[range.lowerBound] == UInt8(ascii: "[") {
      let inner = (range.lowerBound + 1)..<(range.upperBound - 1)
      let last = inner.last { text.bytes[$0] > 0x20 }
      let quote = text.isJSON ? ScalarText.doubleQuote : last.flatMap { text.quote(at: $0) }
      let added = written(quote, isFlow: true).joined(separator: ", ")
      guard let last else { return [text.insertion(at: inner.lowerBound, added)] }
      let separator = text.bytes[last] == UInt8(ascii: ",") ? " " : ", "
      return [text.insertion(at: last + 1, separator + added)]
    }
    let line = text.file.text(text.line(at: range.upperBound))
    let prefix = line.prefix { $0 == " " || $0 == "\t" }
    guard text.endsLine(at: range.upperBound), line.dropFirst(prefix.count).hasPrefix("- ") else {
      return nil
    }
    let lines = written(text.quote(at: range.upperBound - 1), isFlow: false)
    return [text.insertionOfLines(lines.map { "\(prefix)- \($0)" }, below: range.upperBound)]
  }

  /// Returns edits that remove an item, and its line if it is alone there, or `nil` if that is not
  /// safe.
  private static func remove(itemAt item: Range<Int>, _ text: EditedText) -> [TextEdit]? {
    let isQuoted = text.quote(around: item) != nil
    let range = isQuoted ? (item.lowerBound - 1)..<(item.upperBound + 1) : item
    if text.isBlockItem(range) {
      return text.endsLine(at: range.upperBound) ? [text.removalOfLines(of: range)] : nil
    }
    let cut = text.rangeIncludingComma(range)
    return cut == range ? nil : [TextEdit(text.span(cut), "")]
  }

  /// Returns the edits for a Terraform health check. Backends come from other resources, and are
  /// not edited.
  private static func terraformEdits(
    _ change: BalancerChange, of balancer: LoadBalancer, file: SourceFile
  ) -> [TextEdit]? {
    guard case .encryptChecks = change, case .stated(.http, let span) = balancer.check?.kind,
      span.file == file.id
    else { return nil }
    // Keep the original capitalization. Classic ELBs use the form `HTTP:6443/readyz`.
    let text = file.text(span)
    let protocols = ["HTTP": "HTTPS", "Http": "Https", "http": "https"]
    let new = protocols[text] ?? (text.hasPrefix("HTTP:") ? "HTTPS:" + text.dropFirst(5) : nil)
    return new.map { [TextEdit(span, $0)] }
  }
}

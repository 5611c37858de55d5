import ClusterModel
import Syntax

extension ClusterView {
  /// Returns the number of the cluster's files that mention `host`.
  func files(naming host: String) -> Int { cluster.files.count { names(host, in: $0) } }

  /// Returns whether a file mentions `host`, other than as part of a longer address.
  func names(_ host: String, in id: FileID) -> Bool {
    func isInner(_ character: Character?) -> Bool { character.map { $0.isHexDigit } ?? false }
    let text = String(decoding: file(id)?.bytes ?? [], as: UTF8.self)
    return text.ranges(of: host).contains { range in
      !isInner(text[..<range.lowerBound].last) && !isInner(text[range.upperBound...].first)
    }
  }

  /// Returns changes that replace one item of a list flag, or remove it if `text` is `nil`. The item
  /// is edited in place so that fixes to several items can be combined. If it does not appear
  /// verbatim in the file, the whole value is rewritten.
  func changes(
    _ item: Located<String>, to text: String?, of flag: Flag, in flagSet: Int
  ) -> [Change] {
    if let text, isVerbatim(item) { return [.replaceText(item.span, text)] }
    if text == nil, isVerbatim(item), let bytes = file(item.span.file)?.bytes {
      let (start, end) = (Int(item.span.start), Int(item.span.end))
      if start > 0, bytes[start - 1] == UInt8(ascii: ",") {
        return [.replaceText(Span(item.span.file, start - 1, end), "")]
      }
      if end < bytes.count, bytes[end] == UInt8(ascii: ",") {
        return [.replaceText(Span(item.span.file, start, end + 1), "")]
      }
    }
    let parts = (flag.text ?? "").split(separator: ",").compactMap { part in
      part.filter { $0 != " " } == item.value ? text : String(part)
    }
    return [
      parts.isEmpty
        ? .removeFlag(flagSet: flagSet, name: flag.name)
        : .setFlag(flagSet: flagSet, name: flag.name, value: parts.joined(separator: ","))
    ]
  }

  /// Returns the range of the port if the text at `span` ends with it.
  func place(ofPort port: Int, at span: Span) -> Span? {
    let digits = String(port)
    guard file(span.file)?.text(span).hasSuffix(digits) == true else { return nil }
    return Span(span.file, Int(span.end) - digits.utf8.count, Int(span.end))
  }

  /// Returns a change that replaces a URL's scheme, if the scheme appears verbatim at `span`.
  func change(_ scheme: String, at span: Span, to new: String) -> Change? {
    guard file(span.file)?.text(span).inLowercase.hasPrefix("\(scheme)://") == true else {
      return nil
    }
    let start = Int(span.start)
    return .replaceText(Span(span.file, start, start + scheme.utf8.count), new)
  }

  private func isVerbatim(_ item: Located<String>) -> Bool {
    file(item.span.file).map { ByteSearch.isEqual($0.bytes, item.span.range, item.value) } ?? false
  }
}

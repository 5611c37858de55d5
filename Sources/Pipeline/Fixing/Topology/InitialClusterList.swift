internal import Syntax

/// The value of an `--initial-cluster` flag or variable, as one string or as a list of entries.
struct InitialClusterList {
  /// One `name=URL`.
  struct Entry {
    let name: String
    let url: EndpointURL
    let range: Range<Int>
  }

  private(set) var entries: [Entry]
  private let file: SourceFile

  var span: Span {
    Span(file.id, entries[0].range.lowerBound, entries[entries.count - 1].range.upperBound)
  }

  /// Returns the lists in a part of a file, outside of comments.
  static func all(in bytes: ArraySlice<UInt8>, of file: SourceFile) -> [InitialClusterList] {
    var lists: [InitialClusterList] = []
    for equalsSign in bytes.rangesOfSubstring("=http").map(\.lowerBound) {
      guard let entry = entry(around: equalsSign, in: bytes, of: file) else { continue }

      if let last = lists.last, last.isContinued(by: entry) {
        lists[lists.count - 1].entries.append(entry)
      } else if endsWithKey(bytes[..<entry.range.lowerBound]) {
        lists.append(InitialClusterList(entries: [entry], file: file))
      }
    }
    return lists
  }

  /// Parses an entry such as `m1=https://10.0.0.1:2380`, given the offset of its equals sign.
  private static func entry(
    around equalsSign: Int, in bytes: ArraySlice<UInt8>, of file: SourceFile
  ) -> Entry? {
    let name = bytes[..<equalsSign].reversed().prefix(while: MadeUpValue.isWordPart)
    let text = bytes[(equalsSign + 1)...].prefix {
      !$0.isWhitespace && !$0.isQuote && !",}\\".utf8.contains($0)
    }
    // A final bracket closes a flow list. An earlier one belongs to an IPv6 address.
    let urlText = text.dropLast(text.last == UInt8(ascii: "]") ? 1 : 0)
    guard let url = EndpointURL.parse(String(decoding: urlText, as: UTF8.self)), !name.isEmpty
    else { return nil }

    let start = equalsSign - name.count
    return Entry(name: file.text(start..<equalsSign), url: url, range: start..<urlText.endIndex)
  }

  /// Returns whether text ends with the list's key, outside a comment. Only letters are compared, to match
  /// `--initial-cluster=`, `ETCD_INITIAL_CLUSTER="` and `{name: initial-cluster, value: ` alike.
  private static func endsWithKey(_ text: ArraySlice<UInt8>) -> Bool {
    let lastLine = text.reversed().prefix { $0 != UInt8(ascii: "\n") }
    if lastLine.contains(UInt8(ascii: "#")) { return false }

    // The key may be on an earlier line, so look back by a fixed distance.
    let letters = String(decoding: text.suffix(120).filter(\.isLetter), as: UTF8.self).inLowercase
    return ["initialcluster", "initialclustervalue"].contains(where: letters.hasSuffix)
  }

  /// Returns whether an entry is the list's next one, after a comma or the dash of a YAML item.
  private func isContinued(by entry: Entry) -> Bool {
    let gap = file.bytes[Int(span.end)..<entry.range.lowerBound]
    let separator = gap.filter { !$0.isWhitespace && !$0.isQuote && $0 != UInt8(ascii: "\\") }
    guard separator == Array(",".utf8) || separator == Array("-".utf8) else { return false }

    // In a list of arguments, the next item is another flag, such as `--listen-peer-urls=https://…`.
    let isFlag = entry.name.hasPrefix("-") || entry.name.hasSuffix("-urls")
    return !isFlag
  }

  /// Returns the edits that remove entries, each with the separator after it, or else before it.
  /// For `a,b,c`, they delete `a,` or `,c`. There are no edits if the list would become empty.
  func removal(of indices: [Int]) -> [TextEdit] {
    guard let lastKept = entries.indices.last(where: { !indices.contains($0) }) else { return [] }
    return indices.map { index in
      let range =
        index < lastKept
        ? entries[index].range.lowerBound..<entries[index + 1].range.lowerBound
        : entries[index - 1].range.upperBound..<entries[index].range.upperBound
      return TextEdit(Span(file.id, range.lowerBound, range.upperBound), "")
    }
  }

  /// Returns the edits that append entries, with the list's own separator.
  func addition(of new: [String]) -> [TextEdit] {
    guard !new.isEmpty else { return [] }
    let separator =
      entries.count > 1 ? file.text(entries[0].range.upperBound..<entries[1].range.lowerBound) : ","
    let end = Int(span.end)
    return [TextEdit(Span(file.id, end, end), new.map { separator + $0 }.joined())]
  }
}

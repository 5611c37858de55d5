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
    for sign in bytes.rangesOfSubstring("=http").map(\.lowerBound) {
      let name = bytes[..<sign].reversed().prefix(while: MadeUpValue.isWordPart)
      let text = bytes[(sign + 1)...].prefix {
        !$0.isWhitespace && !$0.isQuote && !",}\\".utf8.contains($0)
      }
      // A bracket closes a flow list, unless the host is an IPv6 address.
      let urlText = text.dropLast(text.last == UInt8(ascii: "]") ? 1 : 0)
      guard let url = EndpointURL.parse(String(decoding: urlText, as: UTF8.self)), !name.isEmpty
      else { continue }
      let start = sign - name.count
      let entry = Entry(name: file.text(start..<sign), url: url, range: start..<urlText.endIndex)
      if let last = lists.last, last.isContinued(by: entry) {
        lists[lists.count - 1].entries.append(entry)
      } else if followsKey(bytes[..<start]) {
        lists.append(InitialClusterList(entries: [entry], file: file))
      }
    }
    return lists
  }

  private static func followsKey(_ before: ArraySlice<UInt8>) -> Bool {
    let line = before.reversed().prefix { $0 != UInt8(ascii: "\n") }
    let letters = String(decoding: before.suffix(120).filter(\.isLetter), as: UTF8.self).inLowercase
    return !line.contains(UInt8(ascii: "#"))
      && ["initialcluster", "initialclustervalue"].contains(where: letters.hasSuffix)
  }

  private func isContinued(by entry: Entry) -> Bool {
    let gap = file.bytes[Int(span.end)..<entry.range.lowerBound]
    let signs = gap.filter { !$0.isWhitespace && !$0.isQuote && $0 != UInt8(ascii: "\\") }
    // In a list of arguments, the next item is another flag.
    return (signs == Array(",".utf8) || signs == Array("-".utf8)) && !entry.name.hasPrefix("-")
      && !entry.name.hasSuffix("-urls")
  }

  /// Returns the edits that remove entries, each with the separator after it, or else before it.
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

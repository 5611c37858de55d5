package import Syntax

extension SourceFile {
  /// Returns the ranges of the whitespace-separated words.
  package func wordRanges(in line: Range<Int>) -> [Range<Int>] {
    var words: [Range<Int>] = []
    var end = line.lowerBound
    while let start = bytes.firstOffset(in: end..<line.upperBound, where: { !$0.isWhitespace }) {
      end = bytes.firstOffset(in: start..<line.upperBound) { $0.isWhitespace } ?? line.upperBound
      words.append(start..<end)
    }
    return words
  }

  /// Returns the host in a shell prompt such as `root@m1:~#` or `[root@m1 ~]#`.
  package func host(inPromptOf line: Range<Int>) -> Located<String>? {
    let rest = bytes[line].prefix(100)
    let prompt = rest.prefix { !"$#%='\"".utf8.contains($0) }
    guard prompt.endIndex < rest.endIndex, "$#%".utf8.contains(rest[prompt.endIndex]),
      let at = prompt.firstIndex(of: UInt8(ascii: "@"))
    else { return nil }
    let name = prompt[(at + 1)...].prefix { $0 != UInt8(ascii: ":") && !$0.isBlank }
    return name.isEmpty ? nil : located(name.startIndex..<name.endIndex)
  }
}

extension [Located<String>] {
  /// Returns the value of an option written as `--option=value` or `--option value`.
  package func value(of option: String) -> Located<String>? {
    for (index, word) in enumerated() {
      if word.value == option, index + 1 < count { return self[index + 1] }
      if word.value.hasPrefix("\(option)=") {
        return word.map { String($0.dropFirst(option.count + 1)) }
      }
    }
    return nil
  }
}

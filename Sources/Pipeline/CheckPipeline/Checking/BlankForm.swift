internal import Syntax

/// Recognizes a config that is invalid only because it has not been filled in yet.
enum BlankForm {
  /// Returns whether a file with these problems has blanks and no address of a real machine.
  static func matches(_ file: SourceFile, problems: [InputProblem]) -> Bool {
    guard !problems.isEmpty else { return false }

    let lines = file.lines.map { withoutComment(file.bytes[$0]) }
    let problemSpans = problems.compactMap(\.span).filter { $0.file == file.id }
    let emptySettingCount = lines.count { isEmptySetting($0, problemSpans: problemSpans) }

    // A single setting without a value is more likely a mistake than a blank.
    let hasBlanks = emptySettingCount > 1 || lines.contains(where: hasPlaceholder)
    return hasBlanks && !lines.contains(where: hasMachineAddress)
  }

  private static func withoutComment(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    line.prefix { $0 != UInt8(ascii: "#") }
  }

  /// Returns whether a line has only one word, such as `server:`, and a problem starts on it.
  private static func isEmptySetting(_ line: ArraySlice<UInt8>, problemSpans: [Span]) -> Bool {
    guard line.split(whereSeparator: \.isWhitespace).count == 1 else { return false }

    // A slice keeps the indices of the file, so they can be compared with spans.
    let offsets = line.startIndex...line.endIndex
    return problemSpans.contains { offsets.contains(Int($0.start)) }
  }

  /// Returns whether a line asks for a value, as `<address>`, `MASTER_IP` and `your token` do.
  private static func hasPlaceholder(_ line: ArraySlice<UInt8>) -> Bool {
    for placeholder in Placeholder.find(in: line) {
      if placeholder.kind == .angle { return true }

      // An uppercase word before `=` or `:` is the name of a setting.
      let nextByte = line[placeholder.range.upperBound...].first
      let isSettingName = nextByte == UInt8(ascii: "=") || nextByte == UInt8(ascii: ":")
      if placeholder.kind == .bareWord, !isSettingName { return true }
    }
    return ByteSearch.contains("your ", in: Array(line))
  }

  /// Returns whether a line has an IPv4 address other than a network, loopback or example address.
  private static func hasMachineAddress(_ line: ArraySlice<UInt8>) -> Bool {
    let numericWords = line.split { !$0.isDigit && $0 != UInt8(ascii: ".") }
    for word in numericWords {
      guard let address = IPAddress.parse(String(decoding: word, as: UTF8.self)) else { continue }

      let isNetwork = address.bytes.last == 0
      if !isNetwork, !address.isLoopback, !address.isDocumentation { return true }
    }
    return false
  }
}

internal import Syntax

/// Recognizes a config that is invalid only because it has not been filled in yet.
enum BlankForm {
  /// Returns whether a file with these problems has blanks and no address of a real machine.
  static func matches(_ file: SourceFile, _ problems: [InputProblem]) -> Bool {
    guard !problems.isEmpty else { return false }
    let lines = file.lines.map { file.bytes[$0].prefix { $0 != UInt8(ascii: "#") } }
    let hasPlaceholder = lines.contains { line in
      Placeholder.find(in: line).contains { placeholder in
        // An uppercase word before `=` or `:` is the name of a setting.
        let next = line[placeholder.range.upperBound...].first
        return placeholder.kind == .angle
          || placeholder.kind == .bareWord && !"=:".utf8.contains(next ?? 0)
      } || ByteSearch.contains("your ", in: Array(line))
    }
    // One setting without a value is more likely a mistake.
    let starts = problems.compactMap(\.span).filter { $0.file == file.id }.map { Int($0.start) }
    let emptyCount = lines.count { line in
      line.split(whereSeparator: \.isWhitespace).count == 1
        && starts.contains { (line.startIndex...line.endIndex).contains($0) }
    }
    return (hasPlaceholder || emptyCount > 1) && !lines.contains(where: hasMachineAddress)
  }

  /// Returns whether a line has an IPv4 address other than a network, loopback or example address.
  private static func hasMachineAddress(_ line: ArraySlice<UInt8>) -> Bool {
    line.split { !$0.isDigit && $0 != UInt8(ascii: ".") }.contains { word in
      guard let address = IPAddress.parse(String(decoding: word, as: UTF8.self)) else {
        return false
      }
      return !address.isLoopback && !address.isDocumentation && address.bytes.last != 0
    }
  }
}

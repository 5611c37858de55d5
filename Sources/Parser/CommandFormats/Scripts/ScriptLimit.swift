internal import ComponentFormats
package import FormatSupport
package import Syntax

/// Limits the text that is parsed as shell commands, since each word takes up to 500 bytes of memory.
package enum ScriptLimit {
  /// The most words in a script. No file with fewer bytes can exceed it.
  package static let maxWords = 500_000
  /// Command output with more words than this is not searched for commands as well.
  private static let mostWordsOfOutput = 50_000

  /// The reason that follows a file name in a message.
  package static let reason = "has more than \(maxWords) words, the limit for a script"

  /// Returns whether the whole file would be parsed as a script, and is too large for that.
  package static func isExceeded(by input: FormatInput) -> Bool {
    guard input.file.bytes.count > maxWords, !input.isPage,
      isScript(input) || !input.contains("```") && !isCommandOutput(input),
      input.mayBe(CommandLineFormat.self) || input.mayBe(ArgumentFileFormat.self)
    else { return false }
    return wordCount(input.file.bytes) > maxWords
  }

  /// Returns whether the file is a large table, log or dump that another format reads.
  static func isLargeOutput(_ input: FormatInput) -> Bool {
    input.file.bytes.count > mostWordsOfOutput && !input.isPage && !isScript(input)
      && !input.contains("```") && isCommandOutput(input)
      && wordCount(input.file.bytes) > (input.hasObjects ? maxWords : mostWordsOfOutput)
  }

  /// Returns a rejection if the texts together exceed the limit.
  static func rejection(of texts: [MappedText], in file: SourceFile) -> ReadResult? {
    guard file.bytes.count > maxWords else { return nil }
    return texts.reduce(0) { $0 + wordCount($1.bytes) } > maxWords ? rejection(of: file) : nil
  }

  /// Returns the result for a file that exceeds the limit.
  package static func rejection(of file: SourceFile) -> ReadResult {
    ReadResult(exceeding: InputProblem("the file \(reason)", nil))
  }

  private static func isScript(_ input: FormatInput) -> Bool {
    input.file.bytes.starts(with: "#!".utf8) || ["sh", "bash"].contains(input.fileExtension)
  }

  private static func isCommandOutput(_ input: FormatInput) -> Bool {
    input.hasObjects || input.formats.detects(input, as: .longOutput)
  }

  /// Counts words, and stops just past the limit. Operators, variables and escapes also start a word.
  private static func wordCount(_ bytes: [UInt8]) -> Int {
    var (count, isInWord) = (0, false)
    for byte in bytes {
      switch Unicode.Scalar(byte) {
      case " ", "\t", "\n", "\r", ";", "|", "&", "(", ")", "<", ">", "$", "\\": isInWord = false
      default:
        if !isInWord { count += 1 }
        if count > maxWords { return count }
        isInWord = true
      }
    }
    return count
  }
}

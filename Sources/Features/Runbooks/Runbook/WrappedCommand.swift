internal import OutputSupport

/// Wraps a shell command across lines with trailing backslashes. It breaks only at unquoted spaces,
/// and prefers the boundaries between commands.
enum WrappedCommand {
  /// Returns the wrapped lines, with any trailing comment moved above them. A command that is short
  /// or cannot be wrapped safely is unchanged.
  static func lines(_ command: String, width: Int) -> [String] {
    guard command.count > width else { return [command] }
    if command.hasPrefix("# ") { return comment(command.dropFirst(2), width) }
    if let remark = command.firstRange(of: "  # "),
      words(String(command[..<remark.lowerBound])) != nil
    {
      return comment(command[remark.upperBound...], width)
        + lines(String(command[..<remark.lowerBound]), width: width)
    }
    guard var words = words(command) else { return [command] }
    // Keep a final `&&` with the word before it.
    if words.count > 1, words.last == "&&" {
      words.removeLast()
      words[words.count - 1] += " &&"
    }
    var lines: [String] = []
    var line: [String] = []
    for word in words {
      // Leave room for the space before the word and the continuation after it.
      if !line.isEmpty, length(line) + 1 + word.count + 2 > width {
        let end = end(of: line, before: word, width)
        lines.append(line[..<end].joined(separator: " ") + " \\")
        line = ["   "] + line[end...]
      }
      line.append(word)
    }
    return lines + [line.joined(separator: " ")]
  }

  private static func length(_ words: [String]) -> Int {
    words.reduce(-1) { $0 + 1 + $1.count }
  }

  /// Returns how many words to keep on a line. It breaks at the last command boundary unless that
  /// leaves the line too short.
  private static func end(of line: [String], before next: String, _ width: Int) -> Int {
    let words = line + [next]
    let ends = words.indices.dropFirst().filter { index in
      words[index - 1].hasSuffix(";") || ["|", "||", "&&"].contains(words[index])
    }
    let last = ends.last { length(Array(line[..<$0])) > width / 3 }
    return last ?? line.count
  }

  private static func comment(_ text: Substring, _ width: Int) -> [String] {
    Terminal.wrapped(String(text), width - 2).map { "# \($0)" }
  }

  /// Splits a command at unquoted spaces. Returns `nil` for an unclosed quote, a comment, a heredoc
  /// or consecutive spaces, which wrapping would corrupt.
  private static func words(_ command: String) -> [String]? {
    guard !command.contains("<<"), !command.contains("\n") else { return nil }
    var words: [String] = []
    var word = ""
    var quote: Character?
    var isEscaped = false
    for character in command {
      if character == " ", quote == nil, !isEscaped {
        if word.isEmpty { return nil }
        words.append(word)
        word = ""
        continue
      }
      if word.isEmpty, character == "#" { return nil }
      if isEscaped {
        isEscaped = false
      } else if character == "\\", quote != "'" {
        isEscaped = true
      } else if let open = quote {
        if character == open { quote = nil }
      } else if character == "'" || character == "\"" {
        quote = character
      }
      word.append(character)
    }
    return quote == nil && !isEscaped && !word.isEmpty ? words + [word] : nil
  }
}

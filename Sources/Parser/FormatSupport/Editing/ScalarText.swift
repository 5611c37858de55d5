internal import Syntax

/// Formats strings as YAML or JSON scalars in the style of the surrounding file.
package enum ScalarText {
  /// The byte `"`.
  package static let doubleQuote = UInt8(ascii: "\"")

  /// Returns the text in the requested quotes. Without `quote`, returns it plain if that is safe,
  /// and otherwise in double quotes. `mustBeText` also quotes text that looks like a number or
  /// Boolean.
  package static func write(_ text: String, mustBeText: Bool, isFlow: Bool, quote: UInt8?) -> String
  {
    let isPlain = isPlain(text, inFlow: isFlow) && !(mustBeText && mayResolveToNonString(text))
    guard let quote else { return isPlain ? text : YAMLText.quoted(text) }
    return quote != doubleQuote && needsNoEscaping(text, in: quote)
      ? "'\(text)'" : YAMLText.quoted(text)
  }

  /// Returns whether the text needs no escaping within the given quotes.
  package static func needsNoEscaping(_ text: String, in quote: UInt8) -> Bool {
    !text.utf8.contains { $0 == quote || $0 == UInt8(ascii: "\\") }
  }

  /// Returns whether the text is safe as a plain scalar. The check is conservative.
  package static func isPlain(_ text: String, inFlow: Bool) -> Bool {
    guard let first = text.utf8.first, text.utf8.last != UInt8(ascii: ":") else { return false }
    guard first.isLetter || first.isDigit || first == UInt8(ascii: "/") || text.hasPrefix("--")
    else {
      return false
    }
    return text.utf8.allSatisfy { byte in
      byte.isLetter || byte.isDigit || "-_./:@=+%".utf8.contains(byte)
        || (!inFlow && byte == UInt8(ascii: ","))
    }
  }

  /// Returns whether YAML 1.1 may resolve the plain text to a type other than string.
  static func mayResolveToNonString(_ text: String) -> Bool {
    guard !YAMLText.words.contains(text.inLowercase), let first = text.utf8.first else {
      return true
    }
    // Text with two dots is an address rather than a number.
    guard text.utf8.count(where: { $0 == UInt8(ascii: ".") }) < 2 else { return false }
    return (first.isDigit || "+-.".utf8.contains(first))
      && text.utf8.allSatisfy { "0123456789abcdefxoABCDEFX_+-.:".utf8.contains($0) }
  }
}

/// Checks text for use as a command-line word.
package enum ShellText {
  /// Returns whether the text is literal in both a unit and a shell, quoted or not.
  package static func isSafe(_ text: String) -> Bool {
    !text.isEmpty
      && text.utf8.allSatisfy { $0.isLetter || $0.isDigit || "-_./:@=+,".utf8.contains($0) }
  }
}

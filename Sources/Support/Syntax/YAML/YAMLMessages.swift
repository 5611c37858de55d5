/// Translates libyaml's errors into user-facing messages.
enum YAMLMessages {
  /// Returns the message for an encoding error.
  static func reader(_ problem: String, byte: UInt8) -> String {
    let hex = "0x" + byte.hex(2).uppercased()
    return problem.hasSubstring("control character")
      ? "a control character (byte \(hex)) is not allowed in YAML"
      : "the byte \(hex) is not valid UTF-8"
  }

  /// Returns the message for a syntax error, and a note for the start of the enclosing construct.
  /// `byte` is the byte at the error, or `nil` at the end of the text.
  static func syntax(
    problem: String, context: String, byte: UInt8?
  ) -> (text: String, note: String?) {
    if let text = knownMessages[problem] { return (text, notes[context]) }
    if problem == "found character that cannot start any token" {
      return (unexpected(byte), nil)
    }
    if problem == "found unexpected end of stream", context.hasSubstring("quoted scalar") {
      return ("unexpected end of input in a quoted string", "this quote is never closed")
    }
    let place = context.isEmpty ? "" : " \(context)"
    return ("invalid YAML: \(problem)\(place)", notes[context])
  }

  private static func unexpected(_ byte: UInt8?) -> String {
    guard let byte, byte > 0x20, byte < 0x7F else {
      return byte == UInt8(ascii: "\t")
        ? "YAML does not allow tabs for indentation" : "a value cannot start here"
    }
    return
      "an unquoted value cannot start with '\(Character(UnicodeScalar(byte)))'; put it in quotes"
  }

  static let missingColon = "missing ':' after the key"

  private static let knownMessages = [
    "did not find expected key":
      "expected a key; check the indentation of this line",
    "did not find expected '-' indicator":
      "expected '-' to start the next list item",
    "mapping values are not allowed in this context":
      "unexpected ':'; quote the value, or fix the indentation of this line",
    "block sequence entries are not allowed in this context": "a list item cannot start here",
    "block mapping entries are not allowed in this context": "a mapping cannot start here",
    "mapping keys are not allowed in this context": "a key cannot start here",
    "did not find expected ',' or ']'": "expected ',' or ']'",
    "did not find expected ',' or '}'": "expected ',' or '}'",
    "did not find expected node content": "expected a value",
    "did not find expected <document start>":
      "unexpected content after the end of the document; start a new one with '---'",
    "found a tab character that violates indentation":
      "YAML does not allow tabs for indentation",
    "found a tab character where an indentation space is expected":
      "YAML does not allow tabs for indentation",
    "found unexpected document indicator": "unexpected document separator in a quoted string",
    "found unknown escape character": "invalid escape sequence in a double-quoted string",
    "found undefined tag handle": "undeclared tag prefix",
    "did not find expected comment or line break":
      "only a comment can follow the '|' or '>' of a block scalar",
  ]

  private static let notes = [
    "while parsing a block mapping": "the mapping starts here",
    "while parsing a block collection": "the list starts here",
    "while parsing a flow mapping": "the opening '{' is here",
    "while parsing a flow sequence": "the opening '[' is here",
    "while scanning a quoted scalar": "the quoted string starts here",
    "while scanning a double-quoted scalar": "the quoted string starts here",
    "while scanning a block scalar": "the block scalar starts here",
  ]
}

internal import FormatSupport
internal import Syntax

/// One word of a command line as the program receives it, with its decoded text cached.
package struct CommandWord {
  let word: Word
  package let text: String

  init(_ word: Word) {
    self.word = word
    text = word.text.string
  }

  /// The span of the word's text, excluding enclosing quotes.
  var span: Span { word.text.isEmpty && word.isQuoted ? word.span : word.text.span }

  /// The span of the whole word, including its quotes or list item.
  var entrySpan: Span { word.useSite ?? word.span }

  /// The reason that the text is not fully known, such as an unset variable, or `nil` if it is
  /// known.
  var unknown: String? {
    word.unknowns.first.map { part in
      let text = word.text.string(part.range).prefix(60)
      // `$(NAME)` is a variable to the kubelet, but a command substitution to a shell.
      guard case .variable = part.kind, text.hasPrefix("$(") else {
        return "`\(PlaceholderWords.written(String(text)))` has no value in the input"
      }
      return "`\(text)` is set when the pod starts"
    }
  }

  /// The word's last path component: `etcd` of `/usr/local/bin/etcd`.
  var baseName: Substring { text.split(separator: "/").last ?? "" }

  /// Whether the word marks omitted flags in documentation: `[other options]`, `...` or `…`.
  package var isEllipsis: Bool { text.hasPrefix("[") || text == "..." || text == "…" }

  /// Whether the word is a unit section header, which a stray backslash turns into an argument.
  var isHeading: Bool { ["[Install]", "[Unit]", "[Service]"].contains(text) }

  /// Whether the word starts with a dash and has more after it.
  package var isFlag: Bool { text.utf8.count > 1 && text.utf8.first == UInt8(ascii: "-") }
}

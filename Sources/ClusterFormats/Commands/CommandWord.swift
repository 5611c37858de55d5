internal import Syntax

/// One word of a command line as its program gets it, its text decoded once.
struct CommandWord {
  let word: Word
  let text: String

  init(_ word: Word) {
    self.word = word
    text = word.text.string
  }

  /// The word's text in the file, without quotes around all of it.
  var span: Span { word.text.isEmpty && word.isQuoted ? word.span : word.text.span }

  /// All of it: with its quotes, or the list item.
  var entrySpan: Span { word.useSite ?? word.span }

  /// Why the text is not all known, such as the variable in it; `nil` where it is.
  var unknown: String? {
    word.unknowns.first.map { part in
      let text = word.text.string(part.range).prefix(60)
      // The kubelet writes variables so; to a shell it is a command's output.
      guard case .variable = part.kind, text.hasPrefix("$(") else {
        return "`\(PlaceholderWords.written(String(text)))` has no value in the input"
      }
      return "`\(text)` is set when the pod starts"
    }
  }

  /// The word's last path component: `etcd` of `/usr/local/bin/etcd`.
  var baseName: Substring { text.split(separator: "/").last ?? "" }

  /// `[other options]`, `...`, `…`: a page leaves flags out.
  var isEllipsis: Bool { text.hasPrefix("[") || text == "..." || text == "…" }

  /// A unit's next heading, which a backslash above it makes an argument.
  var isHeading: Bool { ["[Install]", "[Unit]", "[Service]"].contains(text) }

  var isFlag: Bool { text.utf8.count > 1 && text.utf8.first == UInt8(ascii: "-") }
}

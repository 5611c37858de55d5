internal import Syntax

/// Escapes text for XML and HTML, including the characters that XML forbids.
package enum XMLText {
  /// Returns the text escaped for element content or a double-quoted attribute.
  package static func escaped(_ text: String) -> String {
    Visible.text(text).escaped { escapes[$0] }
  }

  private static let escapes: [Unicode.Scalar: String] = [
    "&": "&amp;", "<": "&lt;", ">": "&gt;", "\"": "&quot;", "'": "&#39;",
    "\u{FFFE}": "\\u{fffe}", "\u{FFFF}": "\\u{ffff}",
  ]
}

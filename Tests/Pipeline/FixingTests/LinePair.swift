/// A line, or a group of lines, before and after a fix; `nil` means that it is absent.
struct LinePair {
  var before: String?
  var after: String?

  /// Whether a comment or a blank line may precede the line.
  var takesAbove = true
  /// Whether the line may have a trailing comment.
  var takesComment = true
  /// Whether the line may have trailing whitespace.
  var takesBlanks = true

  /// A line that does not change.
  init(_ text: String) {
    before = text
    after = text
  }

  init(before: String?, after: String?) {
    self.before = before
    self.after = after
  }
}

/// A fenced code block of a Markdown text.
public struct MarkdownFence: Sendable, Hashable {
  /// The info string after the opening fence, such as `bash` or `yaml`.
  public let info: String
  /// The range of the lines between the fences.
  public let range: Range<Int>
  /// The code with the fence's indentation removed.
  public let content: MappedText
}

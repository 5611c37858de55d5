/// Quotes text for a POSIX shell.
public enum ShellWord {
  /// Returns the text as one shell word, single-quoted unless it is certainly safe.
  public static func quoted(_ text: String) -> String {
    let isPlain =
      !text.isEmpty && text.utf8.allSatisfy { $0.isNamePart || "-./:@=+,%".utf8.contains($0) }
    return isPlain ? text : "'" + text.replacing("'", with: "'\\''") + "'"
  }
}

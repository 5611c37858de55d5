internal import Syntax

/// Recognizes the prompts and commands in text that was copied from a terminal.
package enum ShellPrompt {
  /// The programs that identify a command even without a clear prompt.
  private static let knownPrograms: Set<String> = [
    "kubectl", "oc", "etcdctl", "cat", "cd", "ssh", "export", "talosctl", "k0s", "docker", "crictl",
  ]

  /// Returns the command on a line, with or without a prompt. Returns an empty string for a prompt
  /// at which nothing was typed, and `nil` for a line with neither a prompt nor a command, such as output.
  package static func command(in text: Substring) -> Substring? {
    if let command = commandAfterSymbol(in: text) { return command }
    if let command = commandAfterLabeledPrompt(in: text) { return command }
    return isPromptlessCommand(text) ? text : nil
  }

  /// Returns the command after a prompt that is only a symbol, as in `$ ls`. `set -x` prints `+ ls`.
  private static func commandAfterSymbol(in text: Substring) -> Substring? {
    for symbol in ["$", "%", "❯", "➜", "λ", "+", "++"] where text.hasPrefix(symbol) {
      let rest = text.dropFirst(symbol.count)
      if rest.isEmpty || rest.hasPrefix(" ") { return rest.trimmed }
    }
    return nil
  }

  /// Returns the command after a prompt with a label before its symbol, as in `root@m1:~# ls`.
  private static func commandAfterLabeledPrompt(in text: Substring) -> Substring? {
    guard let symbolIndex = text.utf8.firstIndex(where: "$#%>".utf8.contains),
      symbolIndex > text.startIndex
    else { return nil }
    let label = text[..<symbolIndex]
    let rest = text[text.index(after: symbolIndex)...]

    // In `owner: jo@example.com # on call`, the symbol is part of a line of config.
    if label.hasSubstring(": ") || label.hasSubstring("=") { return nil }

    // Only Windows has no space after the prompt: `C:\Users\jo>dir`.
    let startsWithDrive = label.dropFirst().hasPrefix(":\\")
    if startsWithDrive { return rest.trimmed }
    guard rest.isEmpty || rest.hasPrefix(" ") else { return nil }

    let isPrompt =
      isPromptLabel(label) || (text[symbolIndex] == "$" && isMacOSLabel(label, before: rest))
    return isPrompt ? rest.trimmed : nil
  }

  /// Returns whether a label names a login (`jo@m1`), a shell (`bash-5.1`) or a directory (`~`, or
  /// the root in BusyBox's `/ #`).
  private static func isPromptLabel(_ label: Substring) -> Bool {
    if label.hasSubstring("@") { return true }
    if ["PS ", "bash-", "sh-"].contains(where: { label.hasPrefix($0) }) { return true }
    return label.trimmed.hasSuffix("~") || label == "/ "
  }

  /// Matches the label in `mini:lb jo$ cat nginx.conf`. Two words are weak evidence, so any command
  /// after them must be a known one.
  private static func isMacOSLabel(_ label: Substring, before command: Substring) -> Bool {
    // In nginx's `rewrite ^/old$`, the `$` ends a pattern.
    let isRegularExpression = label.hasSubstring("^")
    guard !isRegularExpression, label.last?.isWhitespace == false,
      label.split(separator: " ").count == 2
    else { return false }

    let program = command.split(separator: " ").first ?? ""
    return command.trimmed.isEmpty || knownPrograms.contains(String(program))
  }

  /// Returns whether a line runs a known program with arguments, as in `sudo crictl ps`.
  private static func isPromptlessCommand(_ text: Substring) -> Bool {
    let words = text.split(separator: " ").drop { $0 == "sudo" || $0.hasPrefix("ETCDCTL_") }
    guard words.count > 1, let program = words.first else { return false }
    return knownPrograms.contains(String(program))
  }
}

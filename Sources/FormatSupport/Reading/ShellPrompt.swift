internal import Syntax

/// Recognizes the prompts and commands in text that was copied from a terminal.
package enum ShellPrompt {
  /// The commands that are recognized without a prompt.
  private static let promptlessCommands: Set<String> = [
    "kubectl", "oc", "etcdctl", "cat", "cd", "ssh", "export", "talosctl", "k0s", "docker", "crictl",
  ]

  /// Returns the command on a line, with or without a prompt. A bare prompt returns an empty string.
  package static func command(in text: Substring) -> Substring? {
    for mark in ["$", "%", "❯", "➜", "λ", "+", "++"] where text.hasPrefix(mark) {
      let rest = text.dropFirst(mark.count)
      if rest.isEmpty || rest.hasPrefix(" ") { return rest.trimmed }
    }
    if let end = text.utf8.firstIndex(where: "$#%>".utf8.contains), end > text.startIndex {
      let head = text[..<end]
      let rest = text[text.index(after: end)...]
      let isOfWindows = head.dropFirst().hasPrefix(":\\")
      let isPrompt =
        head.hasSubstring("@") || head.hasPrefix("PS ") || head.hasPrefix("bash-")
        || head.hasPrefix("sh-")
        || head.trimmed.hasSuffix("~") || head == "/ " || isOfWindows
        // Match the macOS prompt in `mini:lb jo$ cat nginx.conf`, with or without a command.
        || text[end] == "$" && head.last?.isWhitespace == false && !head.hasSubstring("^")
          && head.split(separator: " ").count == 2
          && (rest.trimmed.isEmpty
            || promptlessCommands.contains(String(rest.split(separator: " ").first ?? "")))
      if isPrompt, !head.hasSubstring(": "), !head.hasSubstring("="),
        rest.isEmpty || rest.hasPrefix(" ") || isOfWindows
      {
        return rest.trimmed
      }
    }
    let words = text.split(separator: " ").drop { $0 == "sudo" || $0.hasPrefix("ETCDCTL_") }
    guard words.count > 1, let program = words.first, promptlessCommands.contains(String(program))
    else {
      return nil
    }
    return text
  }
}

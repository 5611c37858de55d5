internal import Syntax

/// Stateless helpers that find documents, units and component commands in a script.
extension ScriptReader {
  /// Returns the YAML that a command such as `cat kubeadm.yaml` printed within a block: from each
  /// `apiVersion` to the next line that is not YAML.
  func printedDocuments(_ text: MappedText) -> [MappedText] {
    guard !ByteSearch.contains("<<", in: text.bytes) else { return [] }
    var found: [MappedText] = []
    var start: Int?
    for line in text.bytes.lines() {
      let bytes = text.bytes[line]
      if bytes.starts(with: "apiVersion:".utf8) {
        start = start ?? line.lowerBound
      } else if let first = start, let mark = bytes.first, !mark.isBlank, !"-#".utf8.contains(mark),
        !bytes.prefix(while: { !$0.isBlank }).contains(UInt8(ascii: ":"))
      {
        found.append(text.slice(first..<line.lowerBound))
        start = nil
      }
    }
    return found + (start.map { [text.slice($0..<text.count)] } ?? [])
  }

  /// Returns the offset of the first `[Unit]` or `[Service]` line.
  func unitStart(_ text: MappedText) -> Int? {
    text.bytes.lines().first { line in
      let bytes = text.bytes[line].drop(while: \.isBlank)
      return bytes.starts(with: "[Unit]".utf8) || bytes.starts(with: "[Service]".utf8)
    }?.lowerBound
  }

  /// Returns whether the command starts the program named after `--`. A container runtime does, but
  /// `kubectl exec` does not.
  static func startsProgram(_ command: ShellCommand) -> Bool {
    containerRuntimes.contains(command.program) || !command.arguments.contains { $0.value == "--" }
  }

  private static let containerRuntimes: Set<String> = ["docker", "podman", "nerdctl", "ctr", "rkt"]
}

internal import Syntax

/// A script command and the host that it runs on. Commands passed to `ssh` or a subshell, as
/// arguments or in a heredoc, are read like the script's own.
struct RemoteCommand {
  let command: ShellCommand
  /// The preceding command, which may be piped into this one.
  let source: ShellCommand?
  let host: Host?
  /// Whether the command is nested in another command.
  let isNested: Bool
  /// Whether the command only wraps the nested commands that follow it in the list.
  var isWrapper = false
  /// The heredocs that it reads.
  let input: [Heredoc]
  /// The command that writes this command's output to a file: itself, or one later in the pipeline.
  let writer: ShellCommand?
  /// The lines directly below the command that start with a flag, and so were meant to continue it.
  let strayLines: [ShellCommand]

  struct Host {
    let located: Located<String>
    /// Whether the host is a single known machine, unlike a loop variable.
    let isKnown: Bool
  }

  /// The maximum nesting depth of shells.
  private static let maxDepth = 4

  /// The programs that run a command on another machine. Their arguments in `nonHostArguments` are not hosts.
  private static let remoteShellPrograms: Set<String> = [
    "ssh", "sshpass", "multipass", "vagrant", "gcloud", "limactl", "lxc", "incus",
  ]
  private static let nonHostArguments: Set<String> = [
    "sudo", "exec", "shell", "compute", "ssh", "sh", "bash", "su", "-", "--",
  ]

  /// Returns a script's commands in order, each followed by its nested commands.
  static func all(
    in script: ShellScript, on host: Host? = nil, reading input: [Heredoc] = [], depth: Int = 0
  ) -> [RemoteCommand] {
    var all: [RemoteCommand] = []
    for (index, command) in script.commands.enumerated() {
      let own = command.heredocs.filter(script.heredocs.indices.contains).map {
        script.heredocs[$0]
      }
      var item = RemoteCommand(
        command: command, source: index > 0 ? script.commands[index - 1] : nil, host: host,
        isNested: depth > 0, input: own.isEmpty ? input : own,
        writer: writer(behind: index, of: script),
        strayLines: command.isStrayLine
          ? [] : Array(script.commands[(index + 1)...].prefix(while: \.isStrayLine)))
      guard depth < maxDepth, command.words.count > 1 || !command.heredocs.isEmpty else {
        all.append(item)
        continue
      }
      let words = Array(command.effectiveWords)
      let isRemote = remoteShellPrograms.contains(command.program)
      let target = isRemote ? self.target(in: words) : nil
      var inner: [ShellScript] = []
      if isRemote, let last = words.last, last.isQuoted, last.text.bytes.contains(0x20) {
        inner.append(ShellScript(last.text))
      } else if let script = ShellScript.inner(of: words) {
        inner.append(script)
      } else if let target, target.rest.count > 1 {
        var text = MappedText(anchor: target.rest[target.rest.startIndex].span)
        for word in target.rest {
          text.append(word.text)
          text.append(0x20, word.span)
        }
        inner.append(ShellScript(text))
      }
      // A heredoc is file content for `cat > FILE`, but commands for a shell.
      let isData = inner.contains { $0.commands.contains { $0.outputFile != nil } }
      if isRemote || ["sh", "bash"].contains(command.program), !isData {
        inner += own.map { ShellScript($0.body) }
      }
      item.isWrapper = (isRemote || isData) && !inner.isEmpty
      all.append(item)
      all += inner.flatMap {
        self.all(in: $0, on: target?.host ?? host, reading: isData ? own : [], depth: depth + 1)
      }
    }
    return all
  }

  private static func writer(behind index: Int, of script: ShellScript) -> ShellCommand? {
    var index = index
    while script.commands[index].outputFile == nil {
      guard script.commands[index].isPiped, index + 1 < script.commands.count else { return nil }
      index += 1
    }
    return script.commands[index]
  }

  /// The ssh options that take a value.
  private static let sshOptionsWithValue = Set("BbcDEeFIiJLlmOopQRSWw")

  /// Returns the host and the remaining words of `ssh -i key core@cp1 …` or `multipass exec cp1 --
  /// …`.
  private static func target(in words: [Word]) -> (host: Host, rest: ArraySlice<Word>)? {
    var rest = words.dropFirst()
    let isSSH = words.first?.program.hasPrefix("ssh") == true
    if isSSH, let place = rest.firstIndex(where: { $0.program == "ssh" }), place < 6 {
      rest = rest[(place + 1)...]
    }
    while let word = rest.first {
      let text = word.text.string
      let isOption = text.hasPrefix("-")
      guard isOption || !isSSH && nonHostArguments.contains(word.program) else { break }
      let isValued = isSSH && text.count == 2 && text.last.map(sshOptionsWithValue.contains) == true
      rest = rest.dropFirst(isValued ? 2 : 1)
    }
    guard let word = rest.first else { return nil }
    let text = word.text.string
    let name = text.split(separator: "@").last.map(String.init) ?? text
    rest = rest.dropFirst().drop { $0.text.string == "--" }
    return (Host(located: Located(name, word.span), isKnown: word.isKnown), rest)
  }
}

internal import ClusterAssembly
internal import ClusterFormats
internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Decides how far the content of a scanned file can be trusted.
extension FileReading {
  /// Returns the highest authority that a file's facts can have. Only scanned files are limited.
  static func authorityLimit(
    of input: FormatInput, _ result: ReadResult, root: String?
  ) -> Authority {
    guard let root else { return .observed }
    let parts = result.parts
    // A script that names neither a machine nor an address only shows how to install.
    let isHowTo =
      parts.first?.format == .commandLine
      && parts.allSatisfy {
        $0.format == .commandLine && $0.topology?.value == .stacked && $0.machineHint == nil
          && $0.endpoint == nil && !$0.isWhole
      }
    // Text that writes files is a how-to, and output that is saved with the docs is a record of the past.
    let isNote =
      PathClassifier.isNote(input.file.name)
      || result.isRecognized && PathClassifier.isPlainText(input.file.path)
        && (input.hasHeredoc || parts.contains { isTyped($0, in: input.file) }
          || PathClassifier.isInGuide(input.file.path, below: root)
          || PathClassifier.isAmongNotes(input.file.path, below: root))
    if isHowTo || input.isPage || definesJobs(input) || isNote
      || hasCommands(input.file) || result.isRecognized && Formats.isTransient(input)
    {
      return .documentation
    }
    let isEmptyInventory =
      result.template == nil && parts.first?.format == .ansibleInventory
      && parts.allSatisfy { $0.format == .ansibleInventory && $0.nodes.isEmpty }
    // `kk create config` writes this name, and people fill the file in.
    let hasDefaultName = parts.first?.format == .kubekey && input.file.name == "config-sample.yaml"
    let path =
      hasDefaultName ? input.file.path.replacing("config-sample", with: "config") : input.file.path
    return isEmptyInventory || PathClassifier.isSample(path, below: root)
      ? .sample : .observed
  }

  /// Returns whether a component's command follows a shell prompt, as it does in a transcript.
  private static func isTyped(_ part: ClusterFragment, in file: SourceFile) -> Bool {
    guard part.format == .commandLine, !part.isLive, part.anchor.file == file.id else {
      return false
    }
    let before = file.bytes.prefix(Int(part.anchor.start))
    return ["$ ", "$ sudo "].contains { before.suffix($0.utf8.count).elementsEqual($0.utf8) }
  }

  /// Returns whether a file without an extension or a shebang holds notes with shell commands.
  private static func hasCommands(_ file: SourceFile) -> Bool {
    !file.name.hasSubstring(".") && !file.bytes.starts(with: "#!".utf8)
      && file.lines.contains { line in
        let text = file.bytes[line]
        return text.first?.isLowercase == true && commands.contains { text.starts(with: $0.utf8) }
      }
  }

  private static let commands = ["systemctl ", "sudo ", "yum ", "dnf ", "apt ", "apt-get ", "vi "]

  /// Returns whether a file defines CI or batch jobs, whose scripts only set up test clusters.
  private static func definesJobs(_ input: FormatInput) -> Bool {
    let kinds = ["Job", "CronJob", "Workflow", "Task", "Pipeline"]
    return PathClassifier.isPipeline(input.file.path)
      || input.hasHeredoc && !input.isShellScript
        && (["jobs", "steps", "stages", "pipelines"].contains(where: input.outline.has(key:))
          || kinds.contains { input.outline.has(kind: $0) })
  }
}

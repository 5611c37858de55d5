internal import ClusterAssembly
internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

extension Authority {
  fileprivate static var highest: Self { .observed }
}

/// Decides how far the content of a scanned file can be trusted.
extension FileReading {
  /// Returns the highest authority (level of trust) that a file's facts can have, so that docs and
  /// samples cannot outrank real config.
  ///
  /// - Parameter root: The scanned directory in which the file was found. It is `nil` if the user
  ///   chose the file, which is then trusted wherever it is.
  static func authorityLimit(
    of input: FormatInput, result: ReadResult, root: String?
  ) -> Authority {
    guard let root else { return .highest }

    if isDocumentation(input, result: result, below: root) { return .documentation }
    return isSample(input.file, result: result, below: root) ? .sample : .highest
  }

  /// Returns whether a file explains, records or tests a setup, rather than configuring a cluster.
  private static func isDocumentation(_ input: FormatInput, result: ReadResult, below root: String)
    -> Bool
  {
    let isProseByName = input.isPage || PathClassifier.isNote(input.file.name)
    if isProseByName { return true }
    if isGenericInstallScript(result.parts) || definesJobs(input) || isCommandCheatSheet(input.file)
    {
      return true
    }

    // The remaining tests tell a record of config from the config itself, so they apply only if a
    // format has found some in the file.
    guard result.isRecognized else { return false }
    if isHowToOrSavedOutput(input, parts: result.parts, below: root) { return true }
    // A log or a Compose file may show a state that no longer exists.
    return Formats.isTransient(input)
  }

  /// Returns whether a script names neither a machine nor an address, and so only shows how to install.
  private static func isGenericInstallScript(_ parts: [ClusterFragment]) -> Bool {
    guard !parts.isEmpty else { return false }
    return parts.allSatisfy { part in
      let installsStackedNode = part.format == .commandLine && part.topology?.value == .stacked
      let namesMachineOrAddress = part.machineHint != nil || part.endpoint != nil
      let describesWholeCluster = part.isWhole
      return installsStackedNode && !namesMachineOrAddress && !describesWholeCluster
    }
  }

  /// Returns whether a `.txt`, `.log` or `.out` file is a how-to, or past output that was saved with the docs.
  private static func isHowToOrSavedOutput(
    _ input: FormatInput, parts: [ClusterFragment], below root: String
  ) -> Bool {
    let path = input.file.path
    guard PathClassifier.isPlainText(path) else { return false }

    let isHowTo = input.hasHeredoc || parts.contains { followsPrompt($0, in: input.file) }
    return isHowTo || hasUnderlinedHeading(input.file)
      || PathClassifier.isInGuide(path, below: root)
      || PathClassifier.isAmongNotes(path, below: root)
  }

  /// Returns whether one of the first lines is underlined with `-` or `=`, as a heading in a report is.
  private static func hasUnderlinedHeading(_ file: SourceFile) -> Bool {
    let lines = file.lines.prefix(200).map { file.bytes[$0] }
    for (heading, underline) in zip(lines, lines.dropFirst()) {
      let hasSimilarLength = abs(underline.count - heading.count) <= 2
      guard underline.count >= 3, hasSimilarLength, underline.allSatisfy({ $0.isOne(of: "-=") })
      else { continue }

      // The header of a table may be underlined too, but it is in capitals.
      if heading.contains(where: \.isLowercase) { return true }
    }
    return false
  }

  /// Returns whether a file is an inventory without hosts, or its path marks it as an example.
  private static func isSample(_ file: SourceFile, result: ReadResult, below root: String) -> Bool {
    let parts = result.parts
    let isTemplate = result.template != nil
    let isEmptyInventory =
      !parts.isEmpty && parts.allSatisfy { $0.format == .ansibleInventory && $0.nodes.isEmpty }
    // A template's hosts may appear only once it is rendered.
    if isEmptyInventory, !isTemplate { return true }

    // KubeKey names every new config `config-sample.yaml`, so that name does not mark an example.
    let hasDefaultName = parts.first?.format == .kubekey && file.name == "config-sample.yaml"
    let path = hasDefaultName ? file.path.replacing("config-sample", with: "config") : file.path
    return PathClassifier.isSample(path, below: root)
  }

  /// Returns whether a component's command follows a shell prompt, as it does in a transcript.
  private static func followsPrompt(_ part: ClusterFragment, in file: SourceFile) -> Bool {
    // A live command line comes from a process listing, so it was not typed at a prompt.
    let isWrittenCommand = part.format == .commandLine && !part.isLive
    guard isWrittenCommand, part.anchor.file == file.id else { return false }

    let textBeforeCommand = file.bytes.prefix(Int(part.anchor.start))
    return ["$ ", "$ sudo "].contains { prompt in
      textBeforeCommand.suffix(prompt.utf8.count).elementsEqual(prompt.utf8)
    }
  }

  /// Returns whether a file lists setup commands for a person to type. It has neither an extension
  /// nor a shebang, so it is not a script.
  private static func isCommandCheatSheet(_ file: SourceFile) -> Bool {
    if file.name.hasSubstring(".") || file.bytes.starts(with: "#!".utf8) { return false }
    return file.lines.contains { line in
      let text = file.bytes[line]
      // Testing the first byte rules out most lines quickly.
      return text.first?.isLowercase == true
        && setupCommands.contains { text.starts(with: $0.utf8) }
    }
  }

  private static let setupCommands = [
    "systemctl ", "sudo ", "yum ", "dnf ", "apt ", "apt-get ", "vi ",
  ]

  /// Returns whether a file defines CI or batch jobs, whose scripts only set up test clusters.
  private static func definesJobs(_ input: FormatInput) -> Bool {
    if PathClassifier.isPipeline(input.file.path) { return true }

    // Elsewhere, a job matters only if it embeds a script that writes config with a heredoc.
    let embedsScript = input.hasHeredoc && !input.isShellScript
    guard embedsScript else { return false }

    let pipelineKeys = ["jobs", "steps", "stages", "pipelines"]
    let jobKinds = ["Job", "CronJob", "Workflow", "Task", "Pipeline"]
    return pipelineKeys.contains(where: input.outline.has(key:))
      || jobKinds.contains { input.outline.has(kind: $0) }
  }
}

internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

extension ShellCommand {
  /// Whether the command starts with a flag, on the line after another command.
  var isStrayLine: Bool {
    guard followsLineBreak, assignments.isEmpty, let first = words.first?.text.bytes else {
      return false
    }
    let dashes = first.prefix { $0 == UInt8(ascii: "-") }.count
    return (1...2).contains(dashes) && first.dropFirst(dashes).first?.isNamePart == true
  }

  /// Returns the last character that was meant to be in the command. After a backslash and a space, the
  /// shell reads a comment as arguments, so that space is the last one.
  fileprivate func lastCharacter(in file: SourceFile) -> Span {
    let escapedSpace = words.map { Int($0.span.start) }.first { start in
      file.bytes.dropFirst(start).starts(with: "\\ #".utf8)
    }
    let end = escapedSpace.map { $0 + 2 } ?? Int(span.end)
    return Span(span.file, max(0, end - 1), end)
  }
}

extension RemoteCommand {
  /// Returns a mark at the end of each line that should continue a supported command, and does not.
  func breaks(in file: SourceFile) -> [TextMark] {
    guard !strayLines.isEmpty else { return [] }
    let lostWords = strayLines.flatMap(\.words)
    guard isSupported(command.appending(lostWords), in: file) else { return [] }

    // Terraform and other tools that embed a script turn a doubled backslash into a single one.
    let lines = [command] + strayLines.dropLast()
    if lines.contains(where: { $0.words.last?.text.bytes.last == UInt8(ascii: "\\") }) { return [] }

    // A short flag is not named, because its value may follow without a separator.
    let lostFlags = lostWords.map(\.text.string).filter { $0.hasPrefix("--") }.map { flag in
      String(flag.prefix { $0 != "=" && !$0.isWhitespace })
    }
    // Only the first mark has the flags, so that comparing the marks of a long command stays cheap.
    return lines.enumerated().map { index, line in
      TextMark(
        kind: .scriptBreak(command: command.span, lostFlags: index == 0 ? lostFlags : []),
        span: line.lastCharacter(in: file), text: "", isInUnitOrManifest: false)
    }
  }

  private func isSupported(_ whole: ShellCommand, in file: SourceFile) -> Bool {
    K3sCommand(in: whole, behind: source, installer: K3sInstallerArguments()) != nil
      || KubeadmCommand.find(in: whole.words, of: file) != nil || K0sCommand(whole.words) != nil
      || ComponentCommand.find(in: whole.words) != nil || InstallCommand(whole) != nil
      || ["manifest", "--controlplane"].allSatisfy(whole.words.map(\.text.string).contains)
  }
}

extension ReadResult {
  /// Adds the commands that end early and the manifests that do not parse, each to the last fragment
  /// that starts before it. Either can leave a script without any fragment, so one may be added.
  mutating func add(breaks: [TextMark], unparsedManifests: [MissingFact]) {
    guard let first = breaks.first?.span ?? unparsedManifests.first?.span else { return }
    if parts.isEmpty {
      parts = [ClusterFragment(format: .commandLine, anchor: first, isWhole: false)]
    }
    isRecognized = true

    let starts = parts.map(\.anchor.start)
    func index(before place: Span) -> Int {
      starts.indices.filter { starts[$0] <= place.end }.max { starts[$0] < starts[$1] } ?? 0
    }
    for mark in breaks.uniqued(by: \.span) {
      parts[index(before: mark.span)].stated.marks.append(mark)
    }
    for fact in unparsedManifests { parts[index(before: fact.span)].missingFacts.append(fact) }
  }
}

extension FormatInput {
  /// Whether the file may have a template's directives between the lines of a command.
  var hasTemplateLines: Bool { contains("<%") || controlFlow != nil }
}

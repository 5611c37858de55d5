package import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
package import Syntax

/// Parses the command lines that `ps`, `systemctl status` and `kubectl describe` print. Words are
/// split on whitespace, without shell quoting.
package enum RunningCommand {
  /// Returns the offset of the command in a line of a process listing, or `nil` for any other line.
  static func start(in line: Range<Int>, of file: SourceFile) -> Int? {
    if let place = startInProcessTree(line, file) { return place }
    let words = file.wordRanges(in: line)
    func isNumber(_ index: Int) -> Bool {
      words.indices.contains(index)
        && file.bytes[words[index]].allSatisfy { $0.isDigit || $0 == 0x2E }
    }
    // `pgrep -a` prints only the PID before the command. `ps ax` and BusyBox add a few columns.
    if words.count > 2, isNumber(0), !isNumber(1) {
      return words.indices.dropFirst().prefix(5).first { index in
        let name = file.text(words[index]).split(separator: "/").last.map(String.init) ?? ""
        let next = index + 1 < words.count ? file.text(words[index + 1]) : ""
        return (Component(rawValue: name) != nil || ["k3s", "rke2"].contains(name))
          && (index == 1 || next.hasPrefix("-") || next == "server")
      }.map { words[$0].lowerBound }
    }
    // The PID is followed by CPU and memory usage in `ps aux`, and by the parent PID in `ps -ef`.
    guard isNumber(1), isNumber(2) else { return nil }
    let hasUsageColumns = isNumber(3) && isNumber(4) && isNumber(5)
    var column = hasUsageColumns ? 10 : 7
    guard words.indices.contains(column) else { return nil }
    // `ps auxf` draws a tree.
    if file.text(words[column]) == "\\_", column + 1 < words.count { column += 1 }
    return words[column].lowerBound
  }

  /// Returns the offset of the command in a line of systemd's process tree: `└─1234 /usr/bin/etcd
  /// …`.
  private static func startInProcessTree(_ line: Range<Int>, _ file: SourceFile) -> Int? {
    let bytes = file.bytes[line]
    guard let first = bytes.firstIndex(where: { !$0.isWhitespace }),
      bytes[first...].starts(with: "└─".utf8) || bytes[first...].starts(with: "├─".utf8)
    else { return nil }
    let rest = (first + "└─".utf8.count..<line.upperBound).drop { file.bytes[$0].isWhitespace }
    let command = rest.drop { file.bytes[$0].isDigit }.drop { file.bytes[$0].isWhitespace }
    return command.first
  }

  /// Returns the words of a stopped unit's last command: `Process: 812 ExecStart=/usr/bin/etcd …
  /// (code=exited)`, or `argv[]=/usr/bin/etcd … ; ignore_errors=no` from `systemctl show`.
  static func exitedCommandWords(in line: Range<Int>, of file: SourceFile) -> [Range<Int>]? {
    let words = file.wordRanges(in: line)
    let mark = words.firstIndex { word in
      file.bytes[word].starts(with: "argv[]=".utf8)
        || file.bytes[word].starts(with: "ExecStart=/".utf8)
          && words.first.map { file.bytes[$0].elementsEqual("Process:".utf8) } == true
    }
    guard let mark, let place = file.bytes[words[mark]].firstIndex(of: UInt8(ascii: "=")) else {
      return nil
    }
    let rest = words[(mark + 1)...].prefix { word in
      file.bytes[word] != [UInt8(ascii: ";")] && !file.bytes[word].starts(with: "(code=".utf8)
    }
    return [place + 1..<words[mark].upperBound] + rest
  }

  /// Returns the node fragment for a line of a process listing that shows a control-plane
  /// component.
  static func running(in line: Range<Int>, of file: SourceFile) -> ClusterFragment? {
    guard let start = start(in: line, of: file),
      // systemd quotes a name that contains spaces.
      var part = Self.part(
        of: file.wordRanges(in: start..<line.upperBound).map { word in
          let isQuote = { (place: Int) in file.bytes[place] == UInt8(ascii: "\"") }
          return word.prefix { !isQuote($0) || $0 == word.lowerBound }.drop(while: isQuote)
        }.filter { !$0.isEmpty }, in: file)
    else { return nil }
    part.flagSets = part.flagSets.map(\.running)
    part.stated.marks = []
    return part
  }

  /// Returns the node fragment for a line that names a component without its flags, such as
  /// `users:(("etcd",pid=812,fd=7))`, `812/etcd`, `etcd.service`, a container that is not named
  /// after a pod, or the role in `k0s status`. Long names may be truncated.
  static func seen(in line: Range<Int>, of file: SourceFile) -> ClusterFragment? {
    let text = file.text(line)
    let isK0s = text == "Role: controller" && !file.bytes.contains("SingleNode: true")
    guard
      isK0s || text.prefix(while: \.isHexDigit).count > 11
        || ["users:((", "LISTEN ", "loaded active running"].contains(where: text.hasSubstring)
    else { return nil }
    let names = text.split { " \t(\"/,".contains($0) }.map { $0.prefix { $0 != "." } }
    let program = Component.allCases.first { component in
      if isK0s { return component == .apiServer }
      let program = component.program
      return !text.hasSubstring("\(program)-")
        && names.contains { $0 == program || $0.count > 9 && program.hasPrefix($0) }
    }
    return program.map { program in
      let set = FlagSet.derived(
        program, format: .commandLine, at: file.span(line), known: [],
        absence: .isUnknown("the listing does not show flags"))
      var part = ComponentFacts.part(of: [set.running], file: file)
      // Assume the local etcd member, which is the installers' default.
      part.endpointPolicy = Located(.local, file.span(line))
      if isK0s { part.stated.distribution = Located(.k0s, file.span(line)) }
      return part
    }
  }

  /// Returns the node fragment for a command, or `nil` if it runs no control-plane component.
  package static func part(of ranges: [Range<Int>], in file: SourceFile) -> ClusterFragment? {
    part(of: ranges.map { Word(file, $0) }, in: file)
  }

  /// Returns the node fragment for a command that is already split into words.
  package static func part(of words: [Word], in file: SourceFile) -> ClusterFragment? {
    let input = FormatInput(parsing: file)
    if let server = K3sCommand(words) { return server.part(in: input, isTitle: true) }
    guard let first = words.first, !["grep", "vi", "vim", "less", "tail"].contains(first.program),
      let found = ComponentCommand.find(in: words), found.arguments.contains(where: \.isFlag)
    else { return nil }
    let facts = FactReader(input, isRunnable: false)
    var set = found.flagSet(style: .derived, format: .commandLine, facts: facts)
    let isMarked = found.arguments.last.map { word in
      word.isEllipsis || ["…", "...", ">"].contains(where: word.text.hasSuffix)
    }
    set = TruncatedCommand.reliableFlags(of: set, isMarked: isMarked == true) ?? set
    return ComponentFacts.part(of: CommandLayers(set, facts: facts))
  }
}

extension Word {
  /// Creates a word from a literal range of a file.
  package init(_ file: SourceFile, _ range: Range<Int>) {
    self.init(MappedText(file, range), span: file.span(range))
  }
}

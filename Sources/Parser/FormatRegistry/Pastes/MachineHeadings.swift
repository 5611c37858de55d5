internal import ClusterModel
internal import CommandFormats
internal import FormatSupport
internal import Syntax

/// The lines of a paste that name the machine that the following text came from: prompts, `ssh`
/// commands, Ansible headers and numbered headings such as `### m1` or `=== m2: haproxy.cfg ===`.
struct MachineHeadings {
  /// The headings by line offset. `kind` is the pattern of a handwritten heading, or else empty.
  private(set) var all: [Int: (name: Located<String>, kind: String)] = [:]

  /// Finds the headings in a file. Pass `areWritten` to keep only handwritten ones.
  init(in file: SourceFile, areWritten: Bool = false) {
    let lines = Array(file.lines.lazy.filter { !$0.isEmpty }.prefix(20_000))
    for (line, next) in zip(lines, lines.dropFirst()) where line.count < 300 {
      let isAbove = file.bytes[line.lowerBound] > 0x20 && file.bytes[next.lowerBound] > 0x20
      let handwrittenHeading = isAbove ? Self.handwrittenHeading(line, file) : nil
      if areWritten, handwrittenHeading == nil { continue }
      all[line.lowerBound] =
        Self.hostInCommandOutput(line, file).map { ($0, "") } ?? handwrittenHeading
    }
    let kinds = Dictionary(grouping: all.values, by: \.kind)
      .mapValues { Set($0.map(\.name.value)).count }
    all = all.filter { kinds[$1.kind, default: 0] > 1 }
  }

  /// Returns the machine named by the nearest heading before an offset.
  func machine(above place: Int) -> Located<String>? {
    all.keys.filter { $0 < place }.max().flatMap { all[$0]?.name }
  }

  /// Assigns each node-scoped fragment to the machine in its heading, unless it already has a name.
  static func note(in parts: inout [ClusterFragment], of input: FormatInput) {
    guard parts.count > 1, !input.isPage, !input.looksLikeScript else { return }
    lazy var headings = MachineHeadings(in: input.file)
    for index in parts.indices where parts[index].isPerMachine {
      let isUnnamed = parts[index].machineHint.map { IPAddress.parse($0.value) != nil } ?? true
      guard isUnnamed, parts[index].explicitMachine == nil else { continue }
      parts[index].explicitMachine = headings.machine(above: Int(parts[index].anchor.start))
    }
  }

  /// Returns the host in `$ ssh root@m1 cat …`, `m1 | CHANGED | rc=0 >>` or `root@m1:~#`.
  private static func hostInCommandOutput(_ line: Range<Int>, _ file: SourceFile) -> Located<
    String
  >? {
    let words = file.wordRanges(in: line).prefix(8).map(file.located)
    if words.count > 3, words[1].value == "|", words.last?.value == ">>" { return words[0] }
    let host = words.drop { $0.value != "ssh" }.dropFirst().first { !$0.value.hasPrefix("-") }
    return host?.map { String($0.split(separator: "@").last ?? "") } ?? file.host(inPromptOf: line)
  }

  /// Parses a handwritten heading: a name with optional punctuation, a label and a file path.
  private static func handwrittenHeading(
    _ line: Range<Int>, _ file: SourceFile
  ) -> (name: Located<String>, kind: String)? {
    // Most lines are sentences.
    guard file.bytes[line].count(where: { $0 == 0x20 }) < 6 else { return nil }
    let text = file.text(line)
    let words = text.split { " #=*<>~_:`,".contains($0) }.filter { $0.contains { $0 != "-" } }
      .drop { MachineCaption.further.contains($0.inLowercase[...]) }
    guard let name = words.first, name.count < text.count, !text.hasPrefix("- "), words.count < 3,
      words.dropFirst().allSatisfy({ $0.hasSubstring(".") && $0.contains(where: \.isLetter) }),
      name.allSatisfy({ $0.isLetter || $0.isNumber || "-.".contains($0) }),
      !MachineCaption.steps.contains(where: name.inLowercase.hasPrefix)
    else { return nil }
    // Names share a stem if they differ only in digits or the last letter (`lb-a`, `lb-b`).
    let bare = name.filter { !$0.isNumber }
    let stem = bare.count == name.count ? String(bare.dropLast()) : bare
    let start = line.lowerBound + text.utf8.distance(from: text.startIndex, to: name.startIndex)
    let span = Span(file.id, start, start + name.utf8.count)
    return (Located(String(name), span), text[..<name.startIndex] + stem)
  }
}

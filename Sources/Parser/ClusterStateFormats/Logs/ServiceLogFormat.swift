internal import ClusterModel
internal import CommandFormats
package import FormatSupport
internal import Syntax

/// The flags that components log at startup, in journal or `kubectl logs` output. Reads etcd's
/// `Running: ` and `starting an etcd server` records and their older forms, `Running kube-apiserver
/// …` from k3s and RKE2, `FLAG: --etcd-servers="[…]"`, and etcd's records of members and
/// unreachable peers. Other lines are ignored.
package enum ServiceLogFormat: Format {
  private static let etcdStartMessage = "starting an etcd server"
  private static let etcdArgumentsMarker = "\"Running: \",\"args\":"
  private static let componentStartMarker = "msg=\"Running kube-"
  /// The text that precedes a flag's value, in a flag dump or in etcd's older log format.
  private static let flagValuePrefixes: [(text: String, flag: String, program: Component)] = [
    ("--etcd-servers=", "etcd-servers", .apiServer),
    ("--advertise-address=", "advertise-address", .apiServer),
    ("--initial-cluster=", "initial-cluster", .etcd),
    (": name = ", "name", .etcd), ("initial cluster = ", "initial-cluster", .etcd),
    ("initial advertise peer URLs = ", "initial-advertise-peer-urls", .etcd),
    ("advertise client URLs = ", "advertise-client-urls", .etcd),
  ]

  private static let messages: Signature = .any(
    "\"starting an etcd server\"", "msg=\"Running kube-", .all("FLAG: --", "etcd-servers"),
    "initial cluster = ", "\"added-peer-id\"", "remote-peer-id\"")
  private static let flags: Signature = .any("--etcd-servers=", "--initial-cluster=")
  package static let signature: Signature = .any(messages, flags)
  package static let traits: [ReaderTrait] = [.neverEmbedded, .longOutput]

  package static func detect(_ input: FormatInput) -> Detection {
    (input.matches(messages) || containsOnlyFlags(input)) && !input.isPage && !input.looksLikeScript
      && !input.mayBe(ProcessListFormat.self) ? .possible : .none
  }

  /// Returns whether the text contains only flags, as when `grep` extracts them from a manifest.
  private static func containsOnlyFlags(_ input: FormatInput) -> Bool {
    input.matches(flags)
      && Component(rawValue: input.file.name) == nil
      && input.file.lines.allSatisfy { line in
        let words = input.file.text(line).split { " \t\r\\".contains($0) }
          .drop { $0 == "-" || $0.hasSuffix(":") }
        return words.allSatisfy { $0.hasPrefix("--") }
      }
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let file = input.file
    // Keyed by host and program, because a journal may record several starts.
    var commands: [String: (host: Located<String>?, words: [Word])] = [:]
    var hostsWithMemberList: Set<String?> = []
    for line in file.lines {
      let text = file.text(line)
      guard
        let mark = [etcdStartMessage, etcdArgumentsMarker, componentStartMarker, "--", " = "].first(
          where: text.hasSubstring)
      else { continue }
      let host = host(of: line, file)
      func add(_ words: [Word], to program: Component, isAll: Bool) {
        let key = "\(host?.value ?? "") \(program.program)"
        let known = isAll ? [] : commands[key]?.words ?? [Word(program.program, at: line, file)]
        commands[key] = (host, known + words)
      }
      switch mark {
      case etcdStartMessage, etcdArgumentsMarker:
        let words = startupMembershipFlags(line, file)
        let tellsMembers = words.contains { word in
          word.text.string.prefix { $0 != "=" } == "--initial-cluster"
        }
        // If the member already has data, only the first of its two records lists the members.
        if tellsMembers || !hostsWithMemberList.contains(host?.value) {
          add([Word("etcd", at: line, file)] + words, to: .etcd, isAll: true)
        }
        if tellsMembers { hostsWithMemberList.insert(host?.value) }
      case componentStartMarker:
        // Search the bytes, because decoding invalid UTF-8 changes the offsets.
        guard let marker = file.bytes[line].rangeOfSubstring(componentStartMarker) else { continue }
        let start = marker.upperBound - "kube-".utf8.count
        let words = file.wordRanges(in: start..<line.upperBound).map { range in
          let isLast = file.bytes[range.upperBound - 1] == UInt8(ascii: "\"")
          return Word(file, range.lowerBound..<(range.upperBound - (isLast ? 1 : 0)))
        }
        let program = words.first.flatMap { Component(rawValue: $0.text.string) }
        if let program { add(words, to: program, isAll: true) }
      default:
        guard let mark = flagValuePrefixes.first(where: { text.hasSubstring($0.text) }) else {
          continue
        }
        guard let prefix = file.bytes[line].rangeOfSubstring(mark.text) else { continue }
        let value = file.text(prefix.upperBound..<line.upperBound).prefix { $0 != " " }
          .filter { !"\"[]".contains($0) }
        if !value.isEmpty {
          add([Word("--\(mark.flag)=\(value)", at: line, file)], to: mark.program, isAll: false)
        }
      }
    }
    let known = commands.sorted { $0.key < $1.key }.map(\.value)
    let parts = known.compactMap { host, words -> ClusterFragment? in
      guard var part = RunningCommand.part(of: words, in: file) else { return nil }
      part.explicitMachine = host
      part.flagSets = part.flagSets.map {
        $0.withAbsence(.isUnknown("the log shows only some of the flags"))
      }
      return part
    }
    return ReadResult(parts: parts + [EtcdPeers(file).part].compactMap(\.self))
  }

  /// Returns the membership flags in etcd's startup record.
  private static func startupMembershipFlags(_ line: Range<Int>, _ file: SourceFile) -> [Word] {
    guard let start = file.bytes[line].firstIndex(of: UInt8(ascii: "{")) else { return [] }
    let root = JSONParser.parse(file.excerpt(start..<line.upperBound)).documents.first?.root
    if let words = root?["args"]?.texts.dropFirst() {
      return words.map { Word($0.value, at: line, file) }
    }
    let names = [
      "name", "initial-cluster", "initial-cluster-state", "initial-advertise-peer-urls",
      "advertise-client-urls",
    ]
    return names.compactMap { name in
      guard let node = root?[name] else { return nil }
      let values = node.kind == .sequence ? node.children.map(\.text) : [node.text]
      let value = values.joined(separator: ",")
      return value.isEmpty ? nil : Word("--\(name)=\(value)", at: line, file)
    }
  }

  /// Returns the host name that journald prints before `etcd[812]:`.
  private static func host(of line: Range<Int>, _ file: SourceFile) -> Located<String>? {
    let words = file.wordRanges(in: line).prefix(6)
    let tag = words.firstIndex { file.bytes[$0].reversed().starts(with: ":]".utf8) }
    return tag.flatMap { $0 > 0 ? file.located(words[$0 - 1]) : nil }
  }
}

extension Word {
  /// Creates a word that is located at a log line.
  fileprivate init(_ text: String, at line: Range<Int>, _ file: SourceFile) {
    let span = file.span(line)
    var mapped = MappedText(anchor: span)
    mapped.append(text.utf8, from: span)
    self.init(mapped, span: span)
  }
}

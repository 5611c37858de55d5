internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Files that are named after a component and hold its flags, one per line, as in MicroK8s's
/// `args/` directory (microk8s-resources/default-args).
package enum ArgumentFileFormat: Format {
  package static let signature: Signature = .any(
    .all(.components, .listedPrograms), .test { Component(rawValue: $0.file.name) != nil })
  package static let traits: [ReaderTrait] = [.neverEmbedded]

  package static func detect(_ input: FormatInput) -> Detection {
    guard Component(rawValue: input.file.name) != nil, !input.looksLikeScript else { return .none }
    let lines = input.file.bytes.dropFirst(input.file.byteOrderMarkLength).split(separator: 0x0A)
    let first = lines.first { $0.first { !$0.isWhitespace } != UInt8(ascii: "#") }
    return first?.starts(with: "--".utf8) == true ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    guard let component = Component(rawValue: input.file.name) else { return ReadResult() }
    let facts = FactReader(input, isRunnable: true)
    let text = MappedText(input.file)
    let words = ShellScript(text).commands.flatMap(\.words).map(CommandWord.init)
    var reader = ArgumentReader(component: component, facts: facts)
    reader.read(words[...])
    let place = Span(input.file.id, input.file.byteOrderMarkLength, input.file.bytes.count)
    // A Unix socket means dqlite instead of etcd. Other files list its members.
    let socket = reader.flags.first {
      $0.name == "etcd-servers" && input.file.text($0.valueSpan).hasSubstring("unix:")
    }
    let set = FlagSet(
      component: component, flags: reader.flags.filter { $0.entrySpan != socket?.entrySpan },
      absence: socket == nil ? .isDefault : .isUnknown("the datastore is dqlite, not etcd"),
      style: .argumentFile, anchor: words.first?.span ?? place, format: .environmentFile)
    var part = ComponentFacts.part(of: [set], file: input.file)
    facts.moveMarksAndMissingFacts(to: &part)
    part.stated.otherDatastore = socket.map { Located("dqlite", $0.valueSpan) }
    var result = ReadResult(parts: [part])
    result.problems = facts.problems
    return result
  }
}

internal import ClusterModel
internal import Syntax

/// Files that hold the arguments of one component, a flag a line, and are called like it: MicroK8s keeps
/// them in `args/` (microk8s-resources/default-args).
package enum ArgumentFileFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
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
    // A socket of dqlite stands in etcd's place: who its members are, others tell.
    let socket = reader.flags.first {
      $0.name == "etcd-servers" && input.file.text($0.valueSpan).contains("unix:")
    }
    let set = FlagSet(
      component: component, flags: reader.flags.filter { $0.entrySpan != socket?.entrySpan },
      absence: socket == nil ? .isDefault : .isUnknown("the datastore is dqlite, not etcd"),
      style: .commandLine, anchor: words.first?.span ?? place, format: .environmentFile)
    var part = ComponentFacts.part(of: [set], file: input.file)
    facts.give(to: &part)
    part.stated.otherDatastore = socket.map { Located("dqlite", $0.valueSpan) }
    var result = ReadResult(parts: [part])
    result.problems = facts.problems
    return result
  }
}

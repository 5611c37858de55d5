internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import Syntax
internal import Testing

/// Properties that hold for every document with flags.
package enum DocumentProperties {
  /// Expects that each edit is read back, and changes no other flag.
  package static func checkEdits(of input: String) {
    let read = Rendering(input)
    for (place, set) in Self.written(read).enumerated() {
      for name in Set(set.flags.map(\.name) + ["x-new"]) {
        for value in ["7", "true", "a,b", "https://10.0.0.1:2379,https://10.0.0.2:2379"] {
          check(
            FlagEditing.set(name, to: value, in: set, file: read.file), place, set, name, value,
            read)
        }
        check(FlagEditing.remove([name], from: set, file: read.file), place, set, name, nil, read)
      }
    }
  }

  /// Returns the flag sets that the document specifies, in order.
  private static func written(_ read: Rendering) -> [FlagSet] {
    read.result.parts.flatMap(\.flagSets).filter { $0.style != .derived }
  }

  private static func check(
    _ edits: [TextEdit]?, _ place: Int, _ set: FlagSet, _ name: String, _ value: String?,
    _ read: Rendering
  ) {
    guard let edits else { return }
    let text = read.file.text(after: edits)
    let again = Rendering(text)
    #expect(again.result.problems.count <= read.result.problems.count, "\(text)")
    let sets = Self.written(again)
    // Removing a set's only flag removes the set.
    if value == nil, set.flags.allSatisfy({ $0.name == name }) { return }
    guard sets.indices.contains(place) else {
      Issue.record("the set is gone: \(text)")
      return
    }
    #expect(
      sets[place].component == set.component && sets[place].flag(name)?.text == value, "\(text)")
    for flag in set.flags where flag.name != name {
      #expect(sets[place].flag(flag.name)?.value == flag.value, "\(text)")
    }
  }

  /// Expects that every prefix of the input is read, with its problems inside the text.
  package static func checkTruncations(of input: String) {
    let bytes = Array(input.utf8)
    for length in 0...bytes.count {
      let file = SourceFile(id: FileID(0), path: "cut", bytes: Array(bytes[..<length]))
      let result = Formats.read(FormatInput(file))
      for span in result.problems.compactMap(\.span) { #expect(Int(span.end) <= length) }
    }
  }
}

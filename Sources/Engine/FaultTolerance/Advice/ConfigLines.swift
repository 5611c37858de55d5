package import ClusterModel
internal import Syntax

/// The lines that set some flags in one of an installer's configs.
package struct ConfigLines: Hashable, Sendable {
  /// The config, as the object of "merge … into".
  package let place: String
  package let lines: [String]

  init(place: String, lines: [String]) { (self.place, self.lines) = (place, lines) }

  /// Creates the lines for the components' own command lines.
  package init(setting flags: [FlagAssignment], on components: [Component]) {
    self.init(
      place: "the flags of every \(Words.listed(components.map(\.program)))",
      lines: flags.map { "--\($0.name)=\($0.value)" })
  }

  /// The imperative that has a user add the lines.
  package var instruction: String { "merge \(Words.listed(lines.map { "`\($0)`" })) into \(place)" }
}

extension Cluster {
  /// Returns the lines that set flags on some components. They come from the sections that a fix edits, so they
  /// show the same keys. There are none if no config has a place for the flags.
  package func configLines(setting flags: [FlagAssignment], on components: [Component])
    -> [ConfigLines]
  {
    let sections = flagSections.filter { section in
      components.contains(section.component) && flags.contains { section.takes($0.name) }
    }
    return sections.grouped(by: { [$0.place, $0.documentKind] }).map { sections in
      ConfigLines(place: sections[0].place, lines: Self.lines(setting: flags, in: sections))
    }
  }

  private static func lines(setting flags: [FlagAssignment], in sections: [FlagSection]) -> [String]
  {
    if sections[0].form == .repeatedArgument {
      return sections.flatMap { section in
        flags.map { "--\(section.keys[0])=\($0.name)=\($0.value)" }
      }
    }

    // Servers that have the same list need its lines once.
    let data = sections.uniqued.reduce(JSONValue.object([])) { $0.merging($1.data(setting: flags)) }
    guard case .object(let entries) = data else { return [] }
    return entries.map { "\($0.key): \($0.value.flowYAML)" }
  }
}

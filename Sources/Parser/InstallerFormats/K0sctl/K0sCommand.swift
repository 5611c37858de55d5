package import ClusterModel
package import FormatSupport
package import Syntax

/// A `k0s controller …` command, or `k0s install controller …`, which writes a unit that runs it.
package struct K0sCommand {
  private let program: Word
  private let arguments: [Located<String>]

  /// Returns `nil` for any other command, including `k0s worker`.
  package init?(_ words: [Word]) {
    guard let place = words.firstIndex(where: { $0.program == "k0s" }),
      words[..<place].allSatisfy({ $0.text.count < 12 })
    else { return nil }
    program = words[place]
    let rest = words[(place + 1)...].drop { $0.text.string == "install" }
    guard rest.first?.text.string == "controller",
      !K3sCommand.isProse(words[..<place], Array(rest.dropFirst()))
    else { return nil }
    arguments = rest.dropFirst().map { Located($0.text.string, $0.span) }
  }

  /// Whether the controller joins an existing cluster.
  var joins: Bool { arguments.value(of: "--token-file") != nil }

  /// Returns the controller's node fragment, including its config file if that is in the input.
  package func part(in input: FormatInput) -> ClusterFragment {
    let path = arguments.value(of: "--config") ?? arguments.value(of: "-c")
    let own = input.environmentFile(path?.value ?? "/etc/k0s/k0s.yaml")
    let single = arguments.first { $0.value.prefix { $0 != "=" } == "--single" }
    let facts = FactReader(own.map { FormatInput(parsing: $0) } ?? input, isRunnable: true)
    let root = own.flatMap { YAMLParser.parse($0).documents.first?.root }
    var part = K0sctlReader.controller(
      root?["spec"], at: program.span, single: single?.span, facts)
    part.flagSets = part.flagSets.map(\.readOnlyCopy)
    part.stated.joined = arguments.value(of: "--token-file")
    part.stated.start = Located(
      joins
        ? .joins(port: nil) : single.map { _ in .isSingle(by: "--single") } ?? .startsNewCluster,
      single?.span ?? program.span)
    if let own, own.id != input.file.id { part.includedFiles = [own.id] }
    facts.moveMarksAndMissingFacts(to: &part)
    return part
  }
}

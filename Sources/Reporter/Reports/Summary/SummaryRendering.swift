internal import ClusterModel
package import FaultTolerance
package import OutputSupport
internal import Syntax

extension Summary {
  /// Creates a summary that has only a headline.
  package init(_ standing: VerdictLevel, _ headline: String) {
    self.init(standing: standing, headline: headline)
  }

  /// `x` for an outage or a single point of failure, `?` when that is not ruled out. The mark has
  /// no color, so that `grep ^x` finds it.
  package var mark: String {
    switch standing {
    case .fatal: "x "
    case .open: "? "
    case .sound: "  "
    }
  }

  /// The title as a sentence. If only config errors make the cluster fail, it adds their number.
  package var sentence: String {
    var text = title
    let failsOnlyForErrors = !errors.isEmpty && standing != .fatal && demands.isEmpty
    if failsOnlyForErrors { text += "; the config has \(Words.counted(errors.count, "error"))" }

    // A present failure starts with a machine's name, which keeps its case.
    let isPresentFailure = now == headline
    return isPresentFailure ? text + "." : text.sentence
  }

  /// Everything that the summary says, for comparing two summaries.
  package var texts: [String] { [mark + title] + lines.map { "\($0.label): \($0.text)" } }

  /// Returns the block for a terminal, one string per line.
  package func text(name: String, on terminal: Terminal) -> [String] {
    let steps =
      confirmation.map { [$0.terminalLine("to confirm the guess, \($0.textWithLine)")] }
      ?? next.map { $0.terminalLine($0.text) }
    var summary = self
    summary.next = []
    return heading(name: name, on: terminal)
      + (summary.lines + (isForReviewer ? [] : steps)).text(indent: 4, on: terminal)
  }

  /// Returns the mark, the cluster's name and the headline for a terminal.
  package func heading(name: String, on terminal: Terminal) -> [String] {
    terminal.fitted(
      "\(name): \(title)", first: mark, rest: "  ",
      standing == .fatal || !demands.isEmpty ? .error : .strong)
  }

  /// Returns the labelled lines as the items of a Markdown list.
  package func markdownItems(indent: String = "") -> [String] {
    lines.map { "\(indent)- **\($0.label):** \(Markdown.prose($0.text))" }
  }

  /// The next steps in words, starting with the command that applies the fix.
  private var nextTexts: [String] {
    let steps = next.map(\.text)
    guard let command else { return steps }
    return ["run `\(command.text)` to apply the fix"] + steps
  }

  /// The JSON form that all reports use.
  package static var form: JSONForm<Summary> {
    .object("The headline, and the evidence behind it.") {
      $0.key("mark", .choice(["x", "?", ""]), "The mark in front of the headline.") {
        $0.mark.trimmedEnd
      }
      $0.key("headline", .text, "The main claim about the cluster.") { $0.headline }
      $0.key("unmet", .texts, "The requirements that are not met.") { $0.unmet }
      $0.key(
        "errors", .texts, "The rule of each error that check reports; empty in its own report."
      ) {
        $0.errors
      }
      $0.key("source", .text, "The origin of a node count that is not declared.") { $0.source }
      $0.optional("readAs", .text, "The topology that was read from a description.") { $0.readAs }
      $0.optional("notRead", .texts, "The keys of a description that were not read.") {
        $0.notRead.isEmpty ? nil : $0.notRead
      }
      $0.optional("found", .text, "The topology that a scan found.") { $0.found }
      $0.key("now", .text, "The components that are unavailable right now.") { $0.now }
      $0.optional("failover", .text, "The failover time, if it meets a stated limit.") {
        $0.failover
      }
      $0.key("onceFixed", .text, "The tolerance once every component starts.") { $0.onceFixed }
      $0.key("hypothetical", .text, "The tolerance of a typical topology.") {
        $0.hypothetical.map { "\($0.label): \($0.text)" }
      }
      $0.key("assumed", .texts, "The assumptions that the headline depends on.") {
        $0.assumed.map(\.text)
      }
      $0.key("unknown", .texts, "The missing facts that limit the headline.") {
        ($0.unknown + $0.unasked).map(\.text)
      }
      $0.key("notChecked", .text, "The checks that lack evidence.") {
        $0.notChecked.isEmpty ? nil : $0.notChecked.map(\.text).joined(separator: "; ")
      }
      $0.key("fix", .text, "The smallest change that removes the fault.") { $0.fix }
      $0.key("next", .texts, "Steps that would provide the missing facts.") { $0.nextTexts }
    }
  }
}

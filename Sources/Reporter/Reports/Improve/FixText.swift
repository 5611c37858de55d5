package import ClusterModel
internal import FaultTolerance
package import OutputSupport
package import Rules
internal import Syntax

/// Renders the outcome of `improve --write` and `check --fix`: the changes, the new verdict, and what is left.
package enum FixText {
  /// One change to a file.
  package struct Edit: Hashable, Sendable {
    package let path: String
    /// The line in the edited file. For a removal, it is where the text was.
    package let line: Int
    package let imperative: String
    /// The cluster that the change is for; `nil` if it is only about the file.
    package let cluster: String?
    let isUnsafe: Bool

    package init(path: String, line: Int, imperative: String, cluster: String?, isUnsafe: Bool) {
      self.isUnsafe = isUnsafe
      self.cluster = cluster
      self.path = path
      self.line = line
      self.imperative = imperative
    }
  }

  /// Something that the user has to do.
  package struct Task: Hashable, Sendable {
    package let place: String
    package let text: String
    /// The lines to paste, which are never wrapped.
    package let lines: [String]
    /// The numbered steps that `text` leads to.
    package var checklist: Checklist?
    /// Whether `--unsafe-fixes` makes those of the steps that have a fix.
    package var isFixable = false

    package init(place: String, text: String, lines: [String] = []) {
      self.place = place
      self.text = text
      self.lines = lines
    }
  }

  static let remainderHeading = "Left for you:"

  /// Returns a block for each changed file. The edits must be in file order.
  package static func changes(_ edits: [Edit], isPreview: Bool = false, on terminal: Terminal)
    -> [String]
  {
    let byPath = Dictionary(grouping: edits, by: \.path)
    return edits.map(\.path).uniqued.map { path in
      let own = byPath[path, default: []]
      let width = String(own.map(\.line).max() ?? 0).count
      let lines = own.flatMap { edit in
        let number = Terminal.padded("", width - String(edit.line).count) + String(edit.line)
        let safetyNote = edit.isUnsafe ? " (unsafe)" : ""
        return terminal.fitted(
          isPreview ? edit.imperative + safetyNote : pastTense(edit.imperative),
          first: "  \(terminal.theme.paint(number, .place))  ",
          rest: Terminal.padded("", width + 4))
      }
      let heading = "\(isPreview ? "Would change" : "Changed") \(terminal.shown(path)):"
      return block([terminal.theme.paint(heading, .strong)] + lines)
    }
  }

  /// Returns the block with a sentence for each cluster. `originals` are the clusters before the changes.
  package static func verdicts(of clusters: [Cluster], originals: [Cluster], on terminal: Terminal)
    -> [String]
  {
    let lines = clusters.flatMap { cluster in
      let assessment = Assessment(cluster)
      let original = originals.first { $0.name == cluster.name }
      let isUnchanged = original.map { Assessment($0).verdict } == assessment.verdict
      let failover = original.map { failoverLines(from: $0, to: cluster, on: terminal) } ?? []
      if isUnchanged, !failover.isEmpty { return failover }

      let headline = Headline(assessment, adverb: isUnchanged ? "still" : "now")
      return terminal.fitted(headline.sentence, first: "", rest: "  ") + failover
    }
    return lines.isEmpty ? [] : [block(lines)]
  }

  /// Returns the block with the failover time before and after, for each cluster that has a limit on it.
  package static func failovers(of clusters: [Cluster], originals: [Cluster], on terminal: Terminal)
    -> [String]
  {
    let lines = clusters.flatMap { cluster in
      originals.first { $0.name == cluster.name }.map {
        failoverLines(from: $0, to: cluster, on: terminal)
      } ?? []
    }
    return lines.isEmpty ? [] : [block(lines)]
  }

  private static func failoverLines(from old: Cluster, to new: Cluster, on terminal: Terminal)
    -> [String]
  {
    guard let change = FailoverChange(from: old, to: new) else { return [] }

    let label = "  Trade-off  "
    let margin = Terminal.padded("", label.count)
    let headline =
      "\(new.name): controller failover \(change.before) s → \(change.after) s (limit: \(change.limit))"
    return terminal.fitted(headline, first: "", rest: "  ")
      + change.tradeOffs.enumerated().flatMap {
        terminal.fitted($1, first: $0 == 0 ? label : margin, rest: margin + "  ")
      }
  }

  /// Returns the block of tasks, if there are any.
  package static func remainder(_ tasks: [Task], on terminal: Terminal) -> [String] {
    let lines = tasks.uniqued.flatMap { task in
      let place = terminal.shown(task.place)
      let wrapped = Terminal.wrapped(
        terminal.shown(task.text), terminal.width - 4,
        firstLine: terminal.width - DisplayWidth.of(place) - 4)
      return ["  \(terminal.theme.paint(place, .place))  \(wrapped[0])"]
        + wrapped.dropFirst().map { "    " + $0 } + task.lines.map { "      " + Visible.text($0) }
        + (task.checklist?.lines(isFixable: task.isFixable, indent: 4, on: terminal) ?? [])
    }
    return lines.isEmpty ? [] : [block([terminal.theme.paint(remainderHeading, .strong)] + lines)]
  }

  private static func block(_ lines: [String]) -> String { lines.joined(separator: "\n") + "\n" }

  /// Returns an imperative in the past tense. A verb starts the text, or follows a comma or an "and".
  package static func pastTense(_ imperative: String) -> String {
    var words = imperative.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
    for index in words.indices {
      let isVerb = index == 0 || words[index - 1] == "and" || words[index - 1].hasSuffix(",")
      if isVerb, let past = pastForms[words[index]] { words[index] = past }
    }
    return words.joined(separator: " ")
  }

  /// The past tense of each verb that the title of a fix may start with.
  package static let pastForms: [String: String] = {
    let regular = """
      add advertise announce change correct delete disable enable end fix list listen lower mark match move \
      place point probe promote quote raise remove rename replace update use
      """
    let others = [
      "set": "set", "let": "let", "put": "put", "spread": "spread", "run": "ran", "make": "made",
      "map": "mapped", "keep": "kept", "write": "wrote", "give": "gave",
    ]
    return regular.split(separator: " ").reduce(into: others) { forms, verb in
      forms[String(verb)] = verb + (verb.hasSuffix("e") ? "d" : "ed")
    }
  }()
}

package import OutputSupport
internal import Rules
internal import Syntax

extension DiffReport {
  /// The way to accept the new findings of one cluster, and no others.
  package enum Acceptance: Sendable {
    case command(SuggestedCommand)
    /// A command would suppress other findings too, so each comment has to go above its `place`.
    case comments([(place: String, text: String)])
    /// The change has a fault to fix, such as a component that will not start.
    case impossible
  }

  /// A sentence, and the lines to copy, which are never wrapped.
  struct Help {
    /// The name of the cluster with which the sentence starts, if it has one.
    var cluster: String?
    let text: String
    var lines: [String] = []

    func sentence(escapingName escaped: (String) -> String = \.self) -> String {
      cluster.map { "\(escaped($0)) \(text)" } ?? text
    }
  }

  /// Whether more than one cluster has a loss, so that a comment has to name the one that it accepts.
  var cutsSeveralClusters: Bool {
    let cut =
      entries.filter { $0.isCluster && !$0.isHarmless }.map(\.name) + decidingChanges.map(\.cluster)
    return Set(cut).count > 1
  }

  /// Returns the comment that accepts a cluster's regression.
  func regressionComment(for cluster: String) -> String {
    let name = SuppressionSubject.name(
      Suppression.regression, cluster: cutsSeveralClusters ? cluster : nil)
    return "# haplan: ignore[\(name)] REASON"
  }

  /// The steps that accept the deliberate regressions.
  var help: [Help] {
    // Accepting a made-up value would leave it in the config.
    let worse = entries.filter { $0.isWorse && $0.failure != .unreplacedValue }
    let replacement =
      entries.contains { $0.failure == .unreplacedValue }
      ? [Help(text: "Replace each marked value with the real one, and delete its comment.")] : []
    var commands: [String] = []
    var comments: [String] = []
    var incomplete: [Entry] = []
    for entry in worse {
      switch entry.acceptance {
      case .command(let command): commands.append(command.text)
      case .comments(let own): comments += own.map { "\($0.place)  \($0.text)" }
      case .impossible, nil: continue
      }
      if entry.hasUnexplainedRegression { incomplete.append(entry) }
    }

    let steps = [
      Help(
        text:
          "If this is deliberate, accept the risk. To let that expire, add `until=YYYY-MM-DD` to your reason:",
        lines: commands),
      Help(text: "If this is deliberate, add each comment above its line:", lines: comments),
    ]
    let others = worse.filter { $0.acceptance == nil }.map {
      $0.help(adding: regressionComment(for: $0.name))
    }.uniqued
    let additions = incomplete.map { entry in
      Help(
        cluster: entry.name,
        text:
          "has another regression, so also add `\(regressionComment(for: entry.name))` to \(entry.placeForComment)."
      )
    }
    let shared =
      hasSharedComment ? [Help(text: "One comment accepts the loss of only one cluster.")] : []
    return replacement + shared + others.map { Help(text: $0) } + steps.filter { !$0.lines.isEmpty }
      + additions + helpForOpenChanges
  }
}

extension DiffReport.Entry {
  /// Returns the help for a regression whose findings are suppressed already, or that has none.
  fileprivate func help(adding comment: String) -> String {
    if let old = newFindings.filter({ $0.severity >= .warning }).firstResult(\.oldSuppression) {
      return old.isInSource
        ? "An earlier suppression does not accept a new risk. If this is deliberate, update its reason."
        : "If this is deliberate, update the baseline: `haplan check --write-baseline`."
    }

    return "If this is deliberate, add `\(comment)` to \(placeForComment)."
  }

  fileprivate var placeForComment: String { fileForComment ?? ".haplan.yaml" }
}

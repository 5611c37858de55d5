internal import ClusterModel
package import OutputSupport

/// The JSON report of `diff`.
package enum DiffJSON {
  /// The encoder and schema (`schema diff-report`).
  package static var form: JSONForm<DiffReport> {
    .report("The output of haplan diff -o json.") {
      $0.key(
        "worse", .boolean,
        "Whether there is a regression or a deciding change that is not accepted."
      ) {
        $0.isWorse
      }
      $0.key("clusters", .list(of: cluster), "The clusters of both sides, by name.") { $0.entries }
      $0.key("notCompared", .list(of: .text), "The changed files whose effect is unknown.") {
        $0.uncompared
      }
      $0.key(
        "decidingChanges", .list(of: decidingChange),
        "The changed lines that may decide the control plane, and that were not compared."
      ) { $0.decidingChanges }
    }
  }

  private static var decidingChange: JSONForm<DiffReport.DecidingChange> {
    .object("A run of changed lines.") {
      $0.key("path", .text, "The file.") { $0.path }
      $0.key("line", .count, "The number of the first old line, or else of the first new one.") {
        ($0.removed + $0.added).first?.number ?? 0
      }
      $0.key("removed", .texts, "The old lines, with possible secrets hidden.") {
        $0.removed.map(\.text)
      }
      $0.key("added", .texts, "The new lines, with possible secrets hidden.") {
        $0.added.map(\.text)
      }
      $0.key("accepted", .boolean, "Whether a suppression accepts the change.") { $0.isAccepted }
    }
  }

  private static var cluster: JSONForm<DiffReport.Entry> {
    .object("The changes to one cluster, or to the findings about files.") {
      $0.key("name", .text, "The cluster name, or `files` for findings about files.") { $0.name }
      $0.key("change", .word, "The type of change to the cluster.") { $0.change }
      $0.key("worse", .boolean, "Whether the cluster has a regression or a new finding.") {
        $0.isWorse
      }
      $0.key(
        "verdict",
        .object("The summary headline; null on a side that does not have the cluster.") {
          $0.key("before", .text, "The old headline.") { $0.before?.headline }
          $0.key("after", .text, "The new headline.") { $0.after?.headline }
        }
      ) { $0 }
      $0.key(
        "summary",
        .object("The whole summary; null on a side that does not have the cluster.") {
          $0.key("before", Summary.form, "The old summary.") { $0.before }
          $0.key("after", Summary.form, "The new summary.") { $0.after }
        }
      ) { $0 }
      $0.key(
        "guarded", .boolean,
        "Whether a file gives the cluster's nodes, so that a cut would be seen."
      ) {
        $0.blindSpot == nil
      }
      $0.optional("toGuard", .text, "The step that would guard the cluster.") {
        $0.blindSpot?.step.text
      }
      $0.key("causes", .texts, "The changes to the config of the cluster.") {
        $0.causes
      }
      $0.key("files", .texts, "The files whose changes cause the worse figures.") { $0.files }
      $0.key("reasons", .texts, "The reasons that new suppressions give.") { $0.reasons }
      $0.key("notices", .texts, "Remarks on the change that do not make it fail.") { $0.notices }
      $0.key("facts", .list(of: fact), "The metrics that changed.") { $0.facts }
      $0.key(
        "findings",
        .object("The findings that changed.") {
          $0.key("new", .list(of: finding), "Findings that are new or worse.") {
            $0.newFindings
          }
          $0.key("gone", .list(of: finding), "Findings that no longer occur.") { $0.gone }
          $0.key("revealed", .list(of: finding), "Findings that a larger fault used to hide.") {
            $0.revealed
          }
          $0.key("suppressed", .list(of: finding), "New findings that are suppressed.") {
            $0.suppressed
          }
        }
      ) { $0 }
    }
  }

  private static var fact: JSONForm<DiffReport.Fact> {
    .object("A metric that changed.") {
      $0.key("name", .text, "The metric name.") { $0.metric.name }
      $0.key("service", .word, "The service; null for a cluster-wide metric.") { $0.service }
      $0.key("class", .text, "The component type or failure-domain type.") { $0.failureClass?.name }
      $0.key("before", .text, "The old value.") { $0.before.text }
      $0.key("after", .text, "The new value.") { $0.after.text }
      $0.key("change", .word, "Whether the new value is better or worse.") { $0.direction }
      $0.optional("causes", .texts, "The settings and waits that moved a time.") {
        $0.causes.isEmpty ? nil : $0.causes
      }
      $0.optional("omits", .texts, "The things that both values leave out.") {
        $0.omissions.isEmpty ? nil : $0.omissions
      }
      $0.key("accepted", .boolean, "Whether a suppression accepts this regression.") {
        $0.isAccepted
      }
    }
  }

  private static var finding: JSONForm<DiffReport.LocatedFinding> {
    .object("A finding.") {
      $0.key("rule", .text, "The rule name.") { $0.rule }
      $0.key("severity", .word, "The severity.") { $0.severity }
      $0.key("message", .text, "The message.") { $0.message }
      $0.optional("remedy", .text, "The fix or help for an error or a warning.") { $0.remedy?.text }
      $0.key("place", .text, "The location, as path:line:column.") { $0.place }
    }
  }
}

internal import ClusterModel
package import OutputSupport
internal import Syntax

/// The JSON report of `inputs`.
package enum InputsJSON {
  /// Returns the encoder and schema (`schema inputs-report`). `files` resolves source locations.
  package static func form(_ files: FileTexts) -> JSONForm<InputsReport> {
    .report("The output of haplan inputs -o json.") {
      $0.key("inputs", .list(of: input(files)), "The input files, sorted by path.") { $0.inputs }
      $0.key("clusters", .list(of: cluster(files)), "The clusters found in the inputs.") {
        $0.clusters
      }
      $0.key("foreign", .count, "The number of scanned files that are not control-plane config.") {
        $0.unrelatedFileCount
      }
    }
  }

  private static func input(_ files: FileTexts) -> JSONForm<InputsReport.Input> {
    .object("An input file.") {
      $0.key("path", .text, "The path as passed, or under the scanned directory.") {
        Visible.text($0.path)
      }
      $0.key("status", .word, "Whether the file was read.") { $0.status }
      $0.key("reason", .text, "The reason the file was skipped, or the files that include it.") {
        $0.reason
      }
      $0.key("disposition", disposition, "The outcome for the file; null if it states no facts.") {
        $0.disposition
      }
      $0.key(
        "formats",
        .list(
          of: .object("A detected format.") {
            $0.key("name", .choice(FormatName.allCases.map(\.rawValue)), "The format.") { $0.name }
            $0.key("reason", .text, "The content that identifies the format.") { $0.reason }
          }), "The formats detected in the file."
      ) { $0.formats }
      $0.key("machines", .texts, "The machines that the file configures.") { $0.machines }
      $0.key("clusters", .texts, "The clusters that the file belongs to.") { $0.clusters }
      $0.key(
        "facts",
        .list(
          of: .object("A fact.") {
            $0.key("fact", .text, "The name of the fact.") { $0.name }
            $0.key("value", .text, "The value as written in the file.") { $0.value }
            $0.key("location", .location(in: files)) { $0.span }
          }), "The facts read from the file."
      ) { $0.facts }
      $0.key("notUnderstood", .list(of: gap(files)), "Content that could not be interpreted.") {
        $0.notUnderstood
      }
      $0.key("missing", .list(of: gap(files)), "Facts that the file omits or defines elsewhere.") {
        $0.missing
      }
      $0.key(
        "problems",
        .list(
          of: .object("A problem.") {
            $0.key("message", .text, "The error message.") { $0.message }
            $0.key("location", .location(in: files), "The source location.") { $0.span }
          }), "Errors in the file."
      ) { $0.problems }
    }
  }

  private static var disposition: JSONForm<InputsReport.Disposition> {
    .object("The outcome for a file.") {
      $0.key("outcome", .word, "The role that the file plays in the result.") { $0.outcome }
      $0.key("rule", .text, "The name of the rule that decided the outcome.") { $0.rule }
      $0.key("reason", .text, "The reason why the rule applies.") { $0.reason }
      $0.key("supersededBy", .text, "The file that is used instead.") {
        $0.supersededBy.map(Visible.text)
      }
    }
  }

  private static func cluster(_ files: FileTexts) -> JSONForm<InputsReport.Cluster> {
    .object("A cluster.") {
      $0.key("name", .text, "The cluster name.") { $0.name }
      $0.key("sources", .texts, "The files that describe the cluster.") {
        $0.sources.map(Visible.text)
      }
      $0.key("verdict", .text, "The failures that the cluster survives, in one line.") {
        $0.verdict
      }
      $0.key("missing", .list(of: gap(files)), "Facts needed for a complete verdict.") {
        $0.missing
      }
    }
  }

  private static func gap(_ files: FileTexts) -> JSONForm<InputsReport.MissingFact> {
    .object("An unknown fact.") {
      $0.key("about", .text, "The subject of the fact.") { $0.about }
      $0.key("fact", .text, "The missing fact.") { $0.fact }
      $0.key("message", .text, "A description of the unknown fact.") { $0.message }
      $0.key("hint", .text, "The step that would provide the fact.") { $0.hint }
      $0.key("location", .location(in: files), "The source location.") { $0.span }
    }
  }
}

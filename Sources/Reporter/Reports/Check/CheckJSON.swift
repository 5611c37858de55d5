package import OutputSupport
internal import Rules
internal import Syntax

/// The JSON report of `check`.
package enum CheckJSON {
  /// Returns the encoder and schema (`schema check-report`). `files` resolves source locations.
  package static func form(_ files: FileTexts) -> JSONForm<CheckReport> {
    .report("The output of haplan check -o json.") {
      $0.key(
        "tool",
        .object("The tool that wrote the report.") {
          $0.key("name", .choice(["haplan"]), "The tool name.") { _ in "haplan" }
          $0.key("version", .text) { $0 }
        }
      ) { $0.version }
      $0.key("clusters", .list(of: cluster), "The clusters.") { $0.clusters }
      $0.key("findings", .list(of: finding(files)), "The findings, by path, offset and rule.") {
        $0.findings
      }
      $0.key("problems", .list(of: problem(files)), "Inputs that could not be read completely.") {
        $0.problems.problems
      }
      $0.key(
        "skipped",
        .list(
          of: .object("A skipped file.") {
            $0.key("path", .text, "The file path.") { Visible.text($0.path) }
            $0.key("reason", .text, "The reason for skipping it.") { $0.reason }
          }), "Files skipped in a directory scan."
      ) { $0.allSkipped }
      $0.key("summary", summary) { $0 }
      $0.optional("fixCommand", .text, "The command that fixes findings.") {
        $0.fixCommand?.command.text
      }
    }
  }

  private static var cluster: JSONForm<ClusterReport> {
    .object("A cluster.") {
      $0.key("name", .text, "The cluster name.") { $0.name }
      $0.key("sources", .texts, "The files that describe the cluster.") {
        $0.sources.map(Visible.text)
      }
      $0.key("profile", .word, "The profile that set the severities.") { $0.profile }
      $0.key("etcd", .etcd) { $0.etcd }
      $0.key("verdict", .text, "The headline of the summary.") { $0.summary.headline }
      $0.key("summary", Summary.form) { $0.summary }
      $0.key("conditions", .conditions) { $0.conditions }
      $0.optional("afterFix", .text, "The headline after the fix.") { $0.outlooks.afterFix }
    }
  }

  private static func finding(_ files: FileTexts) -> JSONForm<Finding> {
    .object("A finding.") {
      $0.key("rule", .text, "The rule name.") { $0.rule }
      $0.key("category", .word, "The rule category.") { $0.category }
      $0.key("severity", .word, "The severity.") { $0.severity }
      $0.key("message", .text, "A description of the fault.") { $0.message }
      $0.key("help", .text, "How to fix the fault.") { $0.help }
      $0.key("notes", .texts, "Additional context.") { $0.allNotes }
      $0.key("cluster", .text, "The cluster name, or null for a finding about a file.") {
        $0.cluster
      }
      $0.key("location", .location(in: files)) { $0.span }
      $0.key(
        "related",
        .list(
          of: .object("A related location.") {
            $0.key("message", .text, "The label of the location.") { $0.message }
            $0.key("location", .location(in: files)) { $0.span }
          }), "Related locations."
      ) { $0.related }
      $0.key("fixes", .list(of: fix(files)), "Automatic fixes.") { $0.fixes }
    }
  }

  private static func fix(_ files: FileTexts) -> JSONForm<Finding.FixEdits> {
    .object("A set of edits that must be applied together.") {
      $0.key("title", .text, "A description of the fix.") { $0.title }
      $0.key("safety", .word, "Whether the fix is safe to apply automatically.") { $0.safety }
      $0.key(
        "edits",
        .list(
          of: .object("A replacement.") {
            $0.key("path", .text, "The file path.") { files.path($0.span.file) }
            $0.key("start", .count, "The offset of the first byte.") { Int($0.span.start) }
            $0.key("end", .count, "The offset after the last byte.") { Int($0.span.end) }
            $0.key("replacement", .text, "The new text.") { $0.replacement }
          }), "The edits, in file order. Empty if they would contain a secret."
      ) { files.publishedEdits(of: $0) }
    }
  }

  private static func problem(_ files: FileTexts) -> JSONForm<ProblemReport.Problem> {
    .object("An error in an input file.") {
      $0.key("path", .text, "The file path.") { Visible.text($0.path) }
      $0.key("message", .text, "A description of the fault.") { $0.problem.message }
      $0.key("location", .location(in: files), "The location, or null for the whole file.") {
        $0.problem.span
      }
    }
  }

  private static var summary: JSONForm<CheckReport> {
    .object("Counts.") { keys in
      let counts: [(String, (CheckReport) -> Int)] = [
        ("files", { $0.fileCount }), ("clusters", { $0.clusters.count }),
        ("errors", { $0.count(.error) }), ("warnings", { $0.count(.warning) }),
        ("notes", { $0.count(.note) }), ("problems", { $0.problems.problems.count }),
        ("skipped", { $0.allSkipped.count }),
      ]
      for (name, count) in counts { keys.key(name, .count, "The number of \(name).", count) }
    }
  }
}

extension JSONForm<[Condition]> {
  /// The encoder for the assumptions behind a verdict.
  static var conditions: Self {
    .list(
      of: .object("A count that no file states.") {
        $0.key("message", .text, "The assumption or missing fact.") { $0.message }
        $0.key("settle", .text, "The input that would confirm it.") { $0.confirmation }
      })
  }
}

extension JSONForm<EtcdFacts> {
  /// The encoder for the `etcd` object that all reports share.
  static var etcd: Self {
    .object("The main etcd cluster. Unknown counts are null.") {
      $0.key("topology", .choice(EtcdFacts.topologies), "Where the members run.") { $0.topology }
      $0.key("members", .count, "The number of members, including learners.") { $0.members }
      $0.key("voters", .count, "The number of voting members.") { $0.voters }
      $0.key("quorum", .count, "The voting members needed for quorum.") { $0.quorum }
      $0.key("tolerates", .count, "The number of member failures tolerated.") { $0.tolerates }
      $0.optional("atLeast", .count, "A lower bound on the number of members.") { $0.atLeast }
      $0.key(
        "basis", .word,
        "The source of the counts: `stated` by a file, `seen` from the machines that the files mention, "
          + "`assumed` from --control-planes, or `unknown`."
      ) { $0.basis }
    }
  }
}

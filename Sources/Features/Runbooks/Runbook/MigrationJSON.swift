package import OutputSupport

/// Renders a migration runbook as JSON.
package enum MigrationJSON {
  /// The JSON form that `schema migration-report` describes.
  package static var form: JSONForm<MigrationReport> {
    .report("The output of haplan migrate -o json.") {
      $0.key("feasible", .boolean, "Whether there is a safe order of steps.") { $0.isFeasible }
      $0.key("optimal", .boolean, "Whether every order was evaluated.") {
        $0.isFeasible && $0.isProven
      }
      $0.key("name", .text, "The cluster name.") { $0.name }
      $0.key("from", .text, "A description of the current topology.") { $0.from }
      $0.key("to", .text, "A description of the target topology.") { $0.to }
      $0.key("changes", .texts, "The change to each machine.") { $0.changes }
      $0.key("remaining", .texts, "The differences that no step covers.") { $0.remainingWork }
      $0.key("tool", .text, "The tool that manages the cluster; null if there is none.") { $0.tool }
      $0.key("toolEvidence", .text, "The evidence for the tool; null if plain etcd is assumed.") {
        $0.toolEvidence
      }
      $0.key("reason", .text, "The reason why there is no safe order.") { $0.reason }
      $0.key("leastChange", .text, "The smallest change that makes the migration possible.") {
        $0.smallestChange
      }
      $0.key("resumeAt", .count, "The step to resume at, based on the live etcd state.") {
        $0.resumeAt
      }
      $0.key("live", .text, "A description of the live etcd state.") { $0.liveSummary }
      $0.key("remarks", .texts, "Notes on how FROM and TO were interpreted.") { $0.notices }
      $0.key("unknown", .texts, "Facts that are missing from the input.") { $0.unknowns }
      $0.key("environment", .texts, "Shell commands to run before the first step.") {
        $0.environment
      }
      $0.key("goNoGo", checks, "Checks that must pass before the first step.") { $0.goNoGo }
      $0.key("freeze", .texts, "Automation to disable during the migration.") { $0.freeze }
      $0.key("stopRule", .text, "The conditions for stopping at any step.") { $0.abortConditions }
      $0.key("steps", .list(of: step), "The steps in order; empty if none are needed or possible.")
      {
        $0.steps.enumerated().map { ($0 + 1, $1) }
      }
      $0.key("afterwards", .texts, "Follow-up tasks.") { $0.afterwards }
      $0.optional("warnings", .texts, "The things to know before starting a repair.") {
        $0.warnings.isEmpty ? nil : $0.warnings
      }
      $0.optional("procedure", procedure) { $0.script }
    }
  }

  private static var procedure: JSONForm<RepairScript> {
    .object("An installer's repair procedure, which takes the place of the steps.") {
      $0.key("state", .word, "The state that it repairs.") { $0.state }
      $0.key("link", .text, "The upstream page that it follows.") { $0.link }
      $0.key("tested", .boolean, "Whether haplan's tests run its commands.") { $0.isTested }
      $0.key("owner", .text, "Who repairs the cluster, if there are no steps.") { $0.owner }
      $0.key("steps", .list(of: repairStep), "The steps in order.") { $0.steps }
    }
  }

  private static var repairStep: JSONForm<RepairScript.Step> {
    .object("A step of a repair.") {
      $0.key("title", .text, "The purpose of the step.") { $0.title }
      $0.key("note", .text, "The things to do or know before the commands.") { $0.note }
      $0.key("machines", .texts, "The machines to run the commands on; empty for your own.") {
        $0.machines
      }
      $0.key("run", .texts, "The shell commands, chained so that a failure stops the rest.") {
        joined($0.commands)
      }
      $0.key("pointOfNoReturn", .boolean, "Whether the step is irreversible.") { $0.isIrreversible }
    }
  }

  private static var step: JSONForm<(number: Int, step: MigrationReport.Step)> {
    .object("A step.") {
      $0.key("n", .count, "The step number, starting at 1.") { $0.number }
      $0.key("title", .text, "The step as a sentence.") { $0.step.headline }
      $0.key("action", .word, "The type of step.") { $0.step.action }
      $0.key("target", .text, "The member or machine that the step changes.") { $0.step.target }
      $0.optional("place", .text, "The failure domains of the target machine.") { $0.step.place }
      $0.optional("machine", .text, "The node that runs the target load balancer.") {
        $0.step.machine
      }
      $0.optional("includes", .list(of: .word), "Other actions that the step's command performs.") {
        $0.step.includes.isEmpty ? nil : $0.step.includes
      }
      $0.key("before", figures) { $0.step.before }
      $0.key(
        "during",
        .object("The state while the step runs.") {
          $0.key("tolerates", margin, "The member failures tolerated at the worst moment.") {
            $0.toleratesDuringStep
          }
          $0.key("note", .text, "The effect of the step while it runs.") { $0.duringNote }
        }
      ) { $0.step }
      $0.key("after", figures) { $0.step.after }
      $0.key("precheck", checks, "Checks to run before the step.") { $0.step.precheck }
      $0.key("run", .texts, "The shell commands to run, chained so that a failure stops the rest.")
      {
        joined($0.step.script(number: $0.number))
      }
      $0.key(
        "wait",
        .object("The condition that completes the step.") {
          $0.key("until", .text, "The condition to wait for.") { $0.waitUntil }
          $0.key("timeout", .text, "The maximum wait, such as 10m.") { $0.timeout }
        }
      ) { $0.step }
      $0.key("verify", checks, "Checks that confirm the step worked.") { $0.step.verify }
      $0.key("ifItFails", .text, "Recovery instructions.") { $0.step.ifItFails }
      $0.key("undo", .texts, "Shell commands that revert the step.") { $0.step.undo }
      $0.key("pointOfNoReturn", .boolean, "Whether the step is irreversible.") {
        $0.step.isPointOfNoReturn
      }
      $0.key("typically", .text, "The typical duration.") { $0.step.typicalDuration }
      $0.key("weakest", .boolean, "Whether the step enters or stays in a highest-risk state.") {
        $0.step.isHighestRisk
      }
    }
  }

  /// Returns a script as one command, so that its parts cannot be run without their checks.
  private static func joined(_ script: [String]) -> [String] {
    script.isEmpty ? [] : [script.joined(separator: "\n")]
  }

  private static var figures: JSONForm<MigrationReport.Figures> {
    .object("The state of etcd and the API servers.") {
      $0.key("voters", .count, "The number of voting members.") { $0.voters }
      $0.key("learners", .count, "The number of learners.") { $0.learners }
      $0.key("quorum", .count, "The number of voting members that must be up.") { $0.quorum }
      $0.key("tolerates", margin, "The member failures tolerated; negative if there is no quorum.")
      {
        $0.tolerates
      }
      $0.key("survives", .map(of: .count, keys: "level")) {
        $0.survives.map { ($0.level, $0.count) }
      }
      $0.key(
        "apiServers", .count,
        "The number of API servers that reach a voting member; null if unknown."
      ) {
        $0.apiServers
      }
    }
  }

  private static var margin: JSONForm<Int> { .integer(from: -64) }

  private static var checks: JSONForm<[MigrationReport.Check]> {
    .list(
      of: .object("A check.") {
        $0.key("run", .text, "The command; null for a manual check.") { $0.run }
        $0.key("expect", .text, "The expected result.") { $0.expect }
      })
  }
}

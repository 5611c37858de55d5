import ClusterModel
import Syntax

struct UnitDoubledBackslash: Rule {
  static let about = RuleMetadata(
    name: "unit-doubled-backslash", category: .input, grades: [.refused],
    summary: "A double backslash cuts off a command in a systemd unit.",
    rationale: """
      systemd continues a line that ends in a single backslash. A double backslash is a literal \
      backslash, so the command ends there, and the flags below it are ignored as unknown unit \
      settings. The component starts without its certificates, endpoints or timeouts, or fails to \
      start. A common cause is writing the unit from a quoted here-document.
      """,
    remedy: """
      End each continued line with a single backslash, then run `systemd-analyze verify` to check \
      the unit.
      """,
    sources: ["systemd.syntax(7): line continuation"],
    stopsComponent: true,
    examples: [
      .bad(
        unit(#"⟦\\⟧"#, #"\\"#),
        file: "kube-scheduler.service",
        fixed: unit(#"\"#, #"\"#)),
      .good(unit(#"\"#, #"\"#), file: "kube-scheduler.service"),
    ])

  private static func unit(_ first: String, _ second: String) -> String {
    UnitCommandEndsEarly.unit(
      first, second: "conf \(second)", third: "  --leader-elect=true\nRestart=on-failure")
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.commandBreaks([.doubledBackslash]).map { command in
      var violation = view.violation(command, "at this double backslash")
      violation.label = "does not continue the line"
      violation.setFix(
        "end each continued line with a single backslash", safety: .safe,
        command.marks.map { .replaceText($0.span, #"\"#) })
      return violation
    }
  }
}

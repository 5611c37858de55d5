import ClusterModel
import Syntax

struct DescriptionKeyUnread: Rule {
  static let about = RuleMetadata(
    name: "description-key-unread", category: .input, grades: [.alwaysWarning],
    summary: "A key in a cluster description could change the verdict, but was not read.",
    rationale: """
      The result does not take the key into account, so it may describe a different cluster than \
      the author meant.
      """,
    remedy: """
      Use the suggested form, or write a spec, whose keys are fixed. If the key does not affect the \
      control plane, start its name with `x-`.
      """,
    sources: ["haplan manual, Describing a cluster"],
    examples: [
      .bad("masters: 3\netcd: stacked\n⟦lease_duraton⟧: 10s\n"),
      .bad("masters: [m1, m2, {name: m3, status: ⟦flaky⟧}]\netcd: stacked\n"),
      .good("masters: 3\netcd: stacked\nlease_duration: 20s\nowner: platform\n"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.marks.compactMap { mark in
      guard case .unreadKey(let concern?) = mark.kind else { return nil }
      var violation = Violation(
        "`\(mark.text)` was not understood, so the result ignores it", at: mark.span)
      violation.help =
        switch concern.hint {
        case .spelling(let word): "did you mean `\(word)`?"
        case nil:
          "state it in a spec (see `haplan explain spec`), or prefix the key with `x-` to ignore it"
        case .form(let form) where mark.text.hasPrefix("-"): "use a form such as `\(form)`"
        case .form(let form):
          "use a form such as `\(form)`, or prefix the key with `x-` to ignore it"
        }
      return violation
    }
  }
}

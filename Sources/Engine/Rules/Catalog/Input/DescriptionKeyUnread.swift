import ClusterModel
import Syntax

struct DescriptionKeyUnread: Rule {
  private static let requirementGrade = Grade.unverified.only("the key is a requirement")

  static let about = RuleMetadata(
    name: "description-key-unread", category: .input, grades: [.alwaysWarning, requirementGrade],
    summary:
      "A key in a file without a header could change the verdict, but was not read as written.",
    rationale: """
      A misspelled or misplaced key of a spec is read as it was probably meant, and any other key is \
      ignored. Either way, the result may describe a different cluster than the author meant.
      """,
    remedy: """
      Correct the key, or use the suggested form. If the key does not affect the control plane, start \
      its name with `x-`.
      """,
    sources: ["haplan manual, Describing a cluster"],
    examples: [
      .bad("masters: 3\netcd: stacked\n⟦lease_duraton⟧: 10s\n"),
      .bad("masters: [m1, m2, {name: m3, status: ⟦flaky⟧}]\netcd: stacked\n"),
      .bad("name: prod\ncontrolPlane: {⟦cuont⟧: 3}\netcd: stacked\n", becomes: "count"),
      .good("masters: 3\netcd: stacked\nlease_duration: 20s\nowner: platform\n"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    var all: [Violation] = []
    for mark in view.marks {
      if case .unreadKey(let concern?) = mark.kind {
        all.append(violation(ofUnread: mark, concern))
      }
      guard case .recoveredKey(let recovery) = mark.kind else { continue }

      // A slip that was copied to several items is one mistake.
      var new = violation(ofRecovered: mark, recovery)
      new.cause = "\(mark.span.file) \(mark.text) \(Self.reading(of: recovery))"
      all.append(new)
    }
    return all
  }

  /// Returns what a key was read as, without the edits that depend on its place.
  private static func reading(of recovery: TextMark.Recovery) -> TextMark.Recovery {
    guard case .moved(let section, _) = recovery else { return recovery }
    return .moved(section: section, indentation: [])
  }

  private func violation(ofUnread mark: TextMark, _ concern: TextMark.Concern) -> Violation {
    let consequence =
      concern.isRequirement ? "this requirement is unproven" : "the result ignores it"
    var violation = Violation("`\(mark.text)` was not understood, so \(consequence)", at: mark.span)
    if concern.isRequirement { violation.grade = Self.requirementGrade }
    violation.help =
      switch concern.hint {
      case .spelling(let word): "did you mean `\(word)`?"
      case .advice(let text): text
      case nil:
        "state it in a spec (see `haplan explain spec`), or prefix the key with `x-` to ignore it"
      case .form(let form) where mark.text.hasPrefix("-"): "use a form such as `\(form)`"
      case .form(let form):
        "use a form such as `\(form)`, or prefix the key with `x-` to ignore it"
      }
    // An unread requirement is unproven itself, and changes no other.
    violation.doubt = Doubt(
      .unreadKey(name: mark.text, value: concern.value),
      reach: concern.isRequirement ? [.headline] : [.headline] + concern.reach,
      "`\(mark.text)` was not understood",
      need: .edit("correct `\(mark.text)`, or prefix it with `x-` to ignore it"), at: mark.span)
    return violation
  }

  /// The fixes write down the reading that the result already has. A key may be valid in another section
  /// for a reason of its own, so a move that decides anything needs a review.
  private func violation(ofRecovered mark: TextMark, _ recovery: TextMark.Recovery) -> Violation {
    switch recovery {
    case .renamed(let key):
      var violation = Violation("unknown key `\(mark.text)` was read as `\(key)`", at: mark.span)
      violation.setFix(
        "rename `\(mark.text)` to `\(key)`", safety: .safe, [.replaceText(mark.span, key)])
      return violation

    case .moved(let section, let indentation):
      let reading = section.map { "`\($0).\(mark.text)`" } ?? "a top-level key"
      let step = "move `\(mark.text)` " + (section.map { "under `\($0)`" } ?? "to the top level")
      var violation = Violation(
        "misplaced key `\(mark.text)` was read as \(reading)", at: mark.span)
      violation.help = step
      if !indentation.isEmpty {
        let changes = indentation.map { Change.replaceText($0.span, $0.value) }
        violation.setFix(step, safety: mark.isIncidental ? .safe : .unsafe, changes)
        violation.fixRisk = "the key's place is a guess, and the verdict may depend on it"
      }
      return violation

    case .ignored(let section):
      var violation = Violation(
        "`\(mark.text)` is under `\(section)`, so it does not apply to the control plane",
        at: mark.span)
      violation.help =
        "if it should, move `\(mark.text)` to the top level; otherwise prefix the key with `x-`"
      return violation
    }
  }
}

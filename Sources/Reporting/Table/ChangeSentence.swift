internal import ClusterModel
internal import FaultTolerance

/// The smallest change that would help, as sentences for a review.
struct ChangeSentence {
  /// What the text is about, without a colon.
  let label: String
  let text: String

  /// `nil` where nothing is missed, or what would help is not known.
  init?(_ assessment: Assessment) {
    if let improvement = assessment.improvement {
      guard var text = Self.sentence(improvement) else { return nil }
      if case .down = assessment.now?.margin, let outages = assessment.cluster.stated.outages {
        let gone = assessment.cluster.spoken(outages)
        text =
          "First restore \(Wording.listed(gone)), because the cluster cannot be changed while "
          + "it is down. \(text)"
      }
      label =
        assessment.mended == nil ? "Smallest change" : "Smallest change once every component starts"
      self.text = text
    } else {
      guard let level = assessment.cluster.mainLevel,
        let further = assessment.furtherMachine(beside: level)
      else { return nil }
      label =
        further.machines == 0
        ? "To survive the loss of any \(level)"
        : "To survive the loss of any \(level) plus 1 machine"
      text = Self.sentence(further, level)
    }
  }

  /// Returns the change as one instruction, for the Fix line of a summary.
  static func fix(_ assessment: Assessment) -> String? {
    guard let improvement = assessment.improvement else { return nil }
    guard let best = improvement.best else { return ImprovementWords.limit(of: improvement) }
    let advice = ImprovementWords(improvement, best).advice
    guard case .down = assessment.now?.margin, let outages = assessment.cluster.stated.outages
    else { return assessment.mended == nil ? advice : "fix the errors, then \(advice)" }
    return "restore \(Wording.listed(assessment.cluster.spoken(outages))), then \(advice)"
  }

  private static func sentence(_ improvement: Improvement) -> String? {
    let limit = ImprovementWords.limit(of: improvement)
    guard let best = improvement.best else { return limit }
    let words = ImprovementWords(improvement, best)
    let spread = words.spread.map { " (\($0))" } ?? ""
    return "\(words.advice.capitalizedFirst)\(spread): \(words.effect)."
      + (limit.map { " \($0)" } ?? "")
  }

  private static func sentence(_ further: FurtherMachine, _ level: String) -> String {
    let options = further.spreads.enumerated().map { place, spread in
      let noun = place > 0 ? "" : further.isStacked ? " control-plane nodes" : " etcd members"
      let list = spread.map { String($0) }.joined(separator: "-")
      return
        "\(spread.reduce(0, +))\(noun) across \(Wording.counted(spread.count, level)) (\(list))"
    }
    let nouns = further.others.map { Wording.plural(Wording.noun(of: $0.kind)) }
    let needed = further.machines + 1
    let lacking = further.others.filter { $0.count < needed }
    let others =
      if !lacking.isEmpty {
        " At least "
          + Wording.listed(lacking.map { Wording.counted(needed, Wording.noun(of: $0.kind)) })
          + " must also remain after the loss of any \(level)."
      } else {
        nouns.isEmpty ? "" : " The \(Wording.listed(nouns)) need no change."
      }
    return "\(Wording.listed(options, "or")).\(others)"
  }
}

extension String {
  var capitalizedFirst: String { prefix(1).uppercased() + dropFirst() }
}

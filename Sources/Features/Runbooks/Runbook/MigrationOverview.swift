extension MigrationReport {
  /// A row of the overview, which stands for one step or for several consecutive ones.
  struct OverviewRow {
    /// The indices of its steps.
    var range: Range<Int>
    /// The step that gives the row its title.
    var main: Step
    /// The state after the row; `nil` if none of its steps changes it.
    var after: Figures?
    /// The number of voting members that can fail at its worst moment.
    var toleratesDuring: Int
    var isRiskiest: Bool
    var isIrreversible: Bool

    var numbers: String {
      range.count == 1 ? "\(range.upperBound)" : "\(range.lowerBound + 1)–\(range.upperBound)"
    }

    /// The title, cut off if it is a long instruction.
    var title: String {
      // Among steps that change no component, none stands for the others.
      if range.count > 2, weight <= 1 {
        return Self.cut(main.headline, at: 32) + ", and \(range.count - 1) more"
      }
      return Self.cut(main.headline, at: 44)
    }

    private static func cut(_ text: String, at width: Int) -> String {
      let words = text.split(separator: " ")
      let count = words.indices.last { words[...$0].joined(separator: " ").count <= width } ?? 0
      return words[...count].joined(separator: " ") + (count + 1 < words.count ? " …" : "")
    }

    /// How much the row says about the migration, which decides the title of a merged row.
    fileprivate var weight: Int {
      (main.before.voters != main.after.voters ? 2 : 0) + (main.changesComponents ? 2 : 0)
        + ([.addLoadBalancer, .removeLoadBalancer, .changeConfig, .provision, .snapshot].contains(
          main.action) ? 1 : 0)
    }
  }

  /// With its heading and the verdict, an overview of this many rows fits a terminal of 24 lines.
  private static let maxOverviewRows = 14

  /// The steps, with routine ones merged into their neighbors until they fit on one screen.
  var overview: [OverviewRow] {
    // Without a state that is riskier than both ends, the change with the least margin is the riskiest.
    let changing = steps.indices.filter { steps[$0].changesComponents }
    let fallback =
      steps.contains(where: \.isHighestRisk)
      ? nil : changing.min { steps[$0].toleratesDuringStep < steps[$1].toleratesDuringStep }
    var rows = steps.enumerated().map { index, step in
      OverviewRow(
        range: index..<index + 1, main: step, after: step.before == step.after ? nil : step.after,
        toleratesDuring: step.toleratesDuringStep,
        isRiskiest: step.isHighestRisk || index == fallback,
        isIrreversible: step.isPointOfNoReturn)
    }
    func cost(_ index: Int) -> (Int, Int, Int) {
      let (left, right) = (rows[index], rows[index + 1])
      return (
        min(left.weight, right.weight), left.main.target == right.main.target ? 0 : 1,
        max(left.weight, right.weight)
      )
    }

    var lastCost: (Int, Int, Int)?
    while let index = rows.indices.dropLast().min(by: { cost($0) < cost($1) }) {
      // Once the steps of one machine are merged, so are the same steps of the others.
      let repeatsLastMerge =
        rows[index].main.target == rows[index + 1].main.target
        && lastCost.map { $0 == cost(index) } == true
      guard rows.count > Self.maxOverviewRows || repeatsLastMerge else { break }
      lastCost = cost(index)

      let (left, right) = (rows[index], rows.remove(at: index + 1))
      rows[index] = OverviewRow(
        range: left.range.lowerBound..<right.range.upperBound,
        main: right.weight > left.weight ? right.main : left.main,
        after: right.after ?? left.after,
        toleratesDuring: min(left.toleratesDuring, right.toleratesDuring),
        isRiskiest: left.isRiskiest || right.isRiskiest,
        isIrreversible: left.isIrreversible || right.isIrreversible)
    }
    return rows
  }
}

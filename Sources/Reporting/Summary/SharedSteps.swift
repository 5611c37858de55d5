internal import ClusterModel
internal import Syntax

/// The steps of several clusters that edit the same file, which text output prints as one `Next` block.
struct SharedSteps {
  private typealias Step = (cluster: String, step: NextStep)

  private let steps: [Step]

  /// Removes such steps from the summaries, and returns them by file.
  static func extract(from entries: inout [SummaryList.Entry]) -> [SharedSteps] {
    let all = entries.flatMap { entry in entry.summary.next.map { Step(entry.name, $0) } }
    let byFile = Dictionary(grouping: all, by: \.step.editedFile).filter { file, steps in
      file != nil && Set(steps.map(\.cluster)).count > 1
    }
    if byFile.isEmpty { return [] }
    for index in entries.indices {
      entries[index].summary.next.removeAll { byFile[$0.editedFile] != nil }
    }
    return all.map(\.step.editedFile).uniqued.compactMap { byFile[$0].map(SharedSteps.init) }
  }

  func lines(on terminal: Terminal) -> [String] {
    let declarations = steps.map(\.step).filter(\.addsEntry)
    var items = declarations.prefix(1).map {
      ($0.instruction, NextStep.lines(declaring: declarations))
    }
    let others = steps.filter { !$0.step.addsEntry }
    let clusters = Dictionary(grouping: others, by: \.step).mapValues { $0.map(\.cluster) }
    items += others.map(\.step).uniqued.map { step in
      ("for \(Words.listed(clusters[step] ?? [])), \(step.instruction)", step.lines)
    }
    let label = "Next  "
    let indent = Terminal.padded("", label.count)
    return items.enumerated().flatMap { index, item in
      terminal.fitted(item.0, first: index == 0 ? label : indent, rest: indent)
        + item.1.map { "\(indent)  \(terminal.shown($0))" }
    }
  }
}

extension NextStep {
  fileprivate var editedFile: String? {
    switch self {
    case .declare(_, let entry): entry.config
    case .editSpec(_, let path, _), .applyByHand(let path), .placeDependencies(_, _, let path): path
    case .placeMachines(_, _, let path): path
    case .applyPatch(let arguments, _): arguments.last
    default: nil
    }
  }

  /// Whether the step adds a new entry to `clusters` in `.haplan.yaml`.
  fileprivate var addsEntry: Bool {
    if case .declare(_, let entry) = self { entry.existing != .entry } else { false }
  }
}

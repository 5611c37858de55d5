internal import ClusterModel
internal import Rendering
internal import Syntax

/// A step that serves several clusters, which text output prints once.
struct SharedSteps {
  private let clusters: [String]
  private let text: String

  /// Removes the steps that several clusters have in common from their summaries, and returns them.
  static func extract(from entries: inout [SummaryList.Entry]) -> [SharedSteps] {
    let all = entries.flatMap { entry in entry.summary.next.map { (name: entry.name, step: $0) } }
    let groups = Dictionary(grouping: all, by: \.step.sharingKey).filter { key, steps in
      key != nil && steps.count > 1
    }
    if groups.isEmpty { return [] }

    for index in entries.indices {
      entries[index].summary.next.removeAll { groups[$0.sharingKey] != nil }
    }

    let keysInOrder = all.map(\.step.sharingKey).uniqued
    return keysInOrder.compactMap { groups[$0] }.map { group in
      SharedSteps(clusters: group.map(\.name), text: NextStep.merging(group.map(\.step)).text)
    }
  }

  func lines(on terminal: Terminal) -> [String] {
    terminal.fitted("for \(Words.few(clusters)), \(text)", first: "Next  ", rest: "      ")
  }
}

extension NextStep {
  /// A key that is equal if one action completes the steps of several clusters: drafting the same
  /// `.haplan.yaml`, or making the same edit to the same spec. It is `nil` for any other step.
  fileprivate var sharingKey: String? {
    switch self {
    case .declare(_, let entry): usesDraft ? entry.config : nil
    case .editSpec, .placeDependencies, .placeMachines(_, _, spec: .some): text
    default: nil
    }
  }

  /// Returns one step for several with the same `sharingKey`.
  fileprivate static func merging(_ steps: [NextStep]) -> NextStep {
    guard case .declare(_, let entry) = steps[0] else { return steps[0] }
    return .declare(steps.flatMap(\.settings), entry)
  }
}

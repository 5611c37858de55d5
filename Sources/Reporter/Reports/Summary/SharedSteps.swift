internal import ClusterModel
internal import OutputSupport
internal import Syntax

/// A step that serves several clusters, or a template that none of them could check. Text output prints it once.
struct SharedSteps {
  private let label: String
  private let clusters: [String]
  private let text: String

  /// Removes the lines that several clusters have in common from their summaries, and returns them.
  static func extract(from entries: inout [SummaryList.Entry]) -> [SharedSteps] {
    extractTemplates(from: &entries) + extractSteps(from: &entries)
  }

  private static func extractTemplates(from entries: inout [SummaryList.Entry]) -> [SharedSteps] {
    var all: [(name: String, template: Unchecked)] = []
    for entry in entries {
      for case .template(let template) in entry.summary.notChecked {
        all.append((entry.name, .template(template)))
      }
    }
    let groups = all.grouped(by: \.template).filter { $0.count > 1 }

    let shared = Set(groups.map { $0[0].template })
    for index in entries.indices {
      entries[index].summary.notChecked.removeAll(where: shared.contains)
    }
    return groups.map {
      SharedSteps(label: "Not checked", clusters: $0.map(\.name), text: $0[0].template.text)
    }
  }

  private static func extractSteps(from entries: inout [SummaryList.Entry]) -> [SharedSteps] {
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
      SharedSteps(
        label: "Next", clusters: group.map(\.name), text: NextStep.merging(group.map(\.step)).text)
    }
  }

  func lines(on terminal: Terminal) -> [String] {
    terminal.fitted(
      "for \(Words.few(clusters)), \(text)", first: "\(label)  ",
      rest: Terminal.padded("", label.count + 2))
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

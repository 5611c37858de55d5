import ClusterModel
import Syntax

extension ClusterView {
  /// Returns the line ends at which systemd truncates a command for one of `causes`, grouped by
  /// command. The marks of each command are in source order.
  func commandBreaks(
    _ causes: [UnitFile.Break.Cause]
  ) -> [(component: Component, marks: [TextMark])] {
    var commands: [[Int]: (component: Component, marks: [TextMark])] = [:]
    for mark in marks {
      guard case .commandBreak(let component, let cause) = mark.kind, causes.contains(cause) else {
        continue
      }
      let command = [Int(mark.span.file.rawValue), mark.group]
      commands[command, default: (component, [])].marks.append(mark)
    }
    return Array(commands.values)
  }

  /// Returns a violation at the first break in a command. The remaining breaks are related locations.
  func violation(_ command: (component: Component, marks: [TextMark]), _ place: String) -> Violation
  {
    let (component, marks) = command
    let end = marks[0].span
    var violation = Violation(
      "systemd ends the command \(place), so later flags are ignored", of: component.program,
      at: end)
    violation.related = marks.dropFirst().map { .init("also here", at: $0.span) }
    violation.failingInvocations = invocations(around: end, of: component).filter { invocation in
      let given = component.neededFlags.compactMap { invocation.flag($0)?.flag.nameSpan }
      return !given.isEmpty
        && given.allSatisfy { $0.file == end.file && end.start < $0.start }
    }
    return violation
  }
}

extension Component {
  /// The flags of which the component needs at least one to start.
  fileprivate var neededFlags: [String] {
    switch self {
    case .apiServer: ["etcd-servers"]
    case .controllerManager, .scheduler: ["kubeconfig", "master", "config"]
    case .etcd: []
    }
  }
}

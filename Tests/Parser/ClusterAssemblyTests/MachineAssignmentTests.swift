import ClusterModel
import Syntax
import Testing

@testable import ClusterAssembly

/// Tests how machines are named for the command lines on one documentation page.
@Suite struct MachineAssignmentTests {
  /// Returns the machine names assigned to fragments with these roles, in order.
  private static func names(_ roles: [Set<Component>]) -> [String?] {
    let documents = roles.map { components in
      var part = ClusterFragment(
        format: .commandLine, anchor: Span(FileID(0), 0, 1), isWhole: false)
      part.flagSets = components.sorted { $0.rawValue < $1.rawValue }.map {
        FlagSet(
          component: $0, machines: .all, flags: [], absence: .isDefault, style: .commandLine,
          anchor: Span(FileID(0), 0, 1), format: .commandLine)
      }
      return Document(part, path: "page.md")
    }
    return MachineAssignment.assign(documents, fallback: "page").map(\.machine)
  }

  @Test func `each fragment gets the first name that its components do not use yet`() {
    #expect(Self.names([[.scheduler], [.controllerManager]]) == ["page", "page"])
    #expect(
      Self.names([[.scheduler], [.scheduler], [.scheduler]]) == ["page", "page-2", "page-3"])
    #expect(
      Self.names([
        [.scheduler, .controllerManager], [.scheduler], [.controllerManager], [.scheduler],
        [.scheduler, .controllerManager], [.controllerManager],
      ]) == ["page", "page-2", "page-2", "page-3", "page-4", "page-3"])
  }
}

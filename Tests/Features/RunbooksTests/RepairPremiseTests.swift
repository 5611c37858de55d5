import ClusterModel
import Testing

@testable import Runbooks

@Suite struct RepairPremiseTests {
  @Test(arguments: ManagingTool.allCases)
  func `every procedure starts with a check`(tool: ManagingTool) {
    for script in tool.exampleScripts {
      guard let first = script.steps.first(where: { !$0.commands.isEmpty }) else { continue }
      #expect(first.commands.joined().contains("|| stop '"), "\(script.state): \(first.title)")
      #expect(!first.isIrreversible)
    }
  }
}

import Foundation
import Reliability
import Testing

/// Constants, empty and repeated input, budgets.
struct LimitTests {
  @Test func `constants and empty operands follow their definitions`() {
    var model = FailureModel()
    let one = model.event(7)
    #expect(model.any(of: []) == .never)
    #expect(model.all(of: []) == .always)
    #expect(model.any(of: [one, .never, one]) == one)
    #expect(model.all(of: [one, .always]) == one)
    #expect(model.any(of: [one, .always]) == .always)
    #expect(model.all(of: [one, .never]) == .never)
    #expect(model.atLeast(0, of: [one]) == .always)
    #expect(model.atLeast(2, of: [one]) == .never)
    #expect(model.atLeast(2, of: [one, .always, .never]) == one)
    #expect(model.atLeast(2, of: [one, one]) == one)
  }

  @Test func anAlwaysDownFormulaHasOneEmptyCut() throws {
    let diagram = try DecisionDiagram(FailureModel(), root: .always, order: [3, 4])
    #expect(diagram.isAlwaysDown)
    #expect(diagram.smallestCut() == 0)
    #expect(diagram.firstSmallestCut() == [])
    #expect(diagram.largestSurvived() == nil)
    #expect(diagram.probability(of: []) == 1)
    let cutSets = try diagram.minimalCutSets()
    #expect(cutSets.count == .one)
    #expect(try cutSets.smallest(limit: 20) == [[]])
  }

  @Test func aNeverDownFormulaHasNoCut() throws {
    let diagram = try DecisionDiagram(FailureModel(), root: .never, order: [3, 4])
    #expect(!diagram.isAlwaysDown)
    #expect(diagram.smallestCut() == nil)
    #expect(diagram.firstSmallestCut() == nil)
    #expect(diagram.largestSurvived() == 2)
    let cutSets = try diagram.minimalCutSets()
    #expect(cutSets.count == .zero)
    #expect(cutSets.count.description == "0")
    #expect(cutSets.countByOrder().isEmpty)
    #expect(try cutSets.smallest(limit: 20).isEmpty)
  }

  /// Uses more events than fit in one word: any 1 of 200, any 2 of 200, and gates that share an
  /// event.
  @Test func singlePointsOfFailureAmongManyEvents() {
    var model = FailureModel()
    let events = (0..<200).map { model.event($0) }
    let any = model.any(of: events)
    #expect(model.singlePointsOfFailure(of: any) == Set(0..<200))
    let two = model.atLeast(2, of: events)
    #expect(model.singlePointsOfFailure(of: two).isEmpty)
    // Event 130 fails four of the five parts.
    let parts = (0..<5).map { model.any(of: $0 < 4 ? [events[$0], events[130]] : [events[$0]]) }
    let four = model.atLeast(4, of: parts)
    #expect(model.singlePointsOfFailure(of: four) == [130])
    let both = model.any(of: [four, events[199]])
    #expect(model.singlePointsOfFailure(of: both) == [130, 199])
    #expect(model.singlePointsOfFailure(of: model.any(of: [both, .always])).isEmpty)
  }

  @Test func equivalentFormulasShareADiagram() throws {
    var model = FailureModel()
    let events = (0..<4).map { model.event($0) }
    let pairs = model.any(of: [model.all(of: [events[0], events[1]]), events[2]])
    let more = model.any(of: [pairs, model.all(of: [pairs, events[3]])])
    #expect(pairs != more)
    var diagrams = FormulaDiagrams(order: [2, 0, 1, 3])
    let number = try diagrams.number(of: more, in: model)
    #expect(try diagrams.number(of: pairs, in: model) == number)
    #expect(diagrams.diagram(number).firstSmallestCut() == [2])
    // Without event 2 and with event 0 failed, event 1 decides alone.
    var others = FormulaDiagrams(order: [1, 3], failed: [0])
    let alone = try others.number(of: more, in: model)
    #expect(try others.number(of: events[1], in: model) == alone)
    #expect(others.diagram(alone).firstSmallestCut() == [1])
  }

  @Test func `a repeated event is one variable`() throws {
    var model = FailureModel()
    let root = model.any(of: [model.event(1), model.event(2)])
    let diagram = try DecisionDiagram(model, root: root, order: [1, 2, 1, 9])
    #expect(diagram.largestSurvived() == 1)
    #expect(diagram.firstSmallestCut(inOrder: [2]) == [2])
  }

  /// 25 of 50 pairs. The halves of each pair are far apart in the order, so the diagram must
  /// remember every first half.
  @Test func aDiagramOverBudgetThrows() {
    var model = FailureModel()
    let pairs = (0..<50).map { model.all(of: [model.event($0), model.event($0 + 50)]) }
    let root = model.atLeast(25, of: pairs)
    #expect(throws: BudgetExceeded.self) {
      try DecisionDiagram(model, root: root, order: Array(0..<100), nodeBudget: 2000)
    }
    let together = (0..<50).flatMap { [$0, $0 + 50] }
    #expect(throws: Never.self) {
      try DecisionDiagram(model, root: root, order: together, nodeBudget: 2000)
    }
  }

  @Test func `cut set enumeration has a budget`() throws {
    var model = FailureModel()
    let root = model.atLeast(10, of: (0..<20).map { model.event($0) })
    let diagram = try DecisionDiagram(model, root: root, order: Array(0..<20))
    #expect(throws: BudgetExceeded.self) {
      try diagram.minimalCutSets(nodeBudget: 50)
    }
  }

  /// All even events or all odd ones: two chains that are merged down to the last variable.
  private func twoChains(events: Int) -> (FailureModel, Formula) {
    var model = FailureModel()
    let chains = [0, 1].map { start in
      let chain = stride(from: start, to: events, by: 2).map { model.event($0) }
      return model.all(of: chain)
    }
    let root = model.any(of: chains)
    return (model, root)
  }

  /// Runs `work` with the 8 MiB of stack that haplan's threads have. A test thread has 512 KiB on macOS.
  private func onLargeStack<Value: Sendable>(
    _ work: @escaping @Sendable () throws -> Value
  ) async throws -> Value {
    try await withCheckedThrowingContinuation { continuation in
      let thread = Thread { continuation.resume(with: Result(catching: work)) }
      thread.stackSize = 8 << 20
      thread.start()
    }
  }

  @Test func theMaximumNumberOfVariablesFitsOnTheStack() async throws {
    let most = BudgetExceeded.maxVariables
    let (smallestCut, cutSets) = try await onLargeStack {
      let (model, root) = twoChains(events: most)
      let diagram = try DecisionDiagram(model, root: root, order: Array(0..<most))
      return (diagram.smallestCut(), try diagram.minimalCutSets().count.asInt)
    }
    #expect(smallestCut == most / 2)
    #expect(cutSets == 2)

    let (larger, top) = twoChains(events: most + 1)
    #expect(throws: BudgetExceeded.self) {
      try DecisionDiagram(larger, root: top, order: Array(0...most))
    }
  }

  @Test func arbitrarilyLargeLimitsAreAccepted() throws {
    var model = FailureModel()
    let root = model.any(of: [model.event(1), model.event(2)])
    let diagram = try DecisionDiagram(model, root: root, order: [1, 2], nodeBudget: .max)
    let cut = try diagram.smallestJointCut(limits: [FailureLimit(atMost: .max, of: [1, 2])])
    #expect(cut == [1])
    #expect(try diagram.smallestJointCut(limits: [FailureLimit(atMost: -1, of: [])]) == nil)
  }

  @Test func `counts compare and print correctly across word boundaries`() {
    let limit = ExactCount(UInt(UInt32.max))
    let next = limit + .one
    #expect(next.description == "4294967296")
    #expect(next.asInt == 4_294_967_296)
    #expect(limit < next && !(next < limit) && ExactCount.zero < .one)
    let large = ExactCount(UInt(Int.max)) + .one
    #expect(large.asInt == nil)
    #expect(large.description == "9223372036854775808")
    #expect((ExactCount(UInt.max) + .one).description == "18446744073709551616")
    #expect(ExactCount(1_000_000_000).description == "1000000000")
  }
}

import Testing

@testable import OutputSupport

@Suite struct TextGridTests {
  private func grid(_ width: Int) -> TextGrid {
    var grid = TextGrid(on: Terminal(width: width))
    grid.add(["step", "what it does to the cluster", "then"])
    grid.add(["1", "adds a member that does not vote yet", "3 voters"])
    grid.add(["2", "promotes it", "4 voters"])
    return grid
  }

  @Test func `no cell wraps if the terminal is wide enough`() {
    #expect(
      grid(80).lines == [
        "  step  what it does to the cluster           then",
        "  1     adds a member that does not vote yet  3 voters",
        "  2     promotes it                           4 voters",
      ])
  }

  /// As few cells as possible wrap, and the columns stay aligned.
  @Test func `as few cells as possible wrap`() {
    #expect(
      grid(48).lines == [
        "  step  what it does to the cluster     then",
        "  1     adds a member that does not     3 voters", "        vote yet",
        "  2     promotes it                     4 voters",
      ])
  }

  @Test func `a grid with an overlong word does not fit`() {
    var grid = TextGrid(on: Terminal(width: 40))
    grid.add(["one", String(repeating: "x", count: 60)])
    #expect(!grid.fits && grid.lines.count == 1)
  }
}

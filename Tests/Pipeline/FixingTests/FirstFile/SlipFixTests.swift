import Testing

/// The fix for a slip in a spec restores the text that was meant.
@Suite struct SlipFixTests {
  private static let spec = """
    name: prod
    controlPlane:
      count: 3
    etcd: stacked
    loadBalancers:
      count: 2
    requirements:
      survive:  # agreed with the DBAs
        - 1 node
      controllerTakeover: 60s

    """

  @Test(arguments: [
    ("survive:", "survie:"), ("controlPlane", "conrolPlane"), ("  count: 3", "count: 3"),
  ])
  func `a key is renamed or indented`(right: String, wrong: String) {
    #expect(TypedFile(Self.spec.replacing(right, with: wrong)).fixed.text == Self.spec)
  }

  @Test func `a takeover limit at the top level is valid, so it is not moved`() {
    let text = Self.spec.replacing("  controllerTakeover", with: "controllerTakeover")
    #expect(TypedFile(text).fixed.text == text)
  }

  @Test func `a section is moved up with its comments`() {
    let lines = Self.spec.split(separator: "\n").enumerated().map {
      ($0 < 6 ? "" : "  ") + $1 + "\n"
    }
    #expect(TypedFile(lines.joined()).fixed.text == Self.spec)
  }
}

import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Writing a file loses no data and leaves no temporary files.
@Suite struct FileWritingTests {
  /// Temporary files of killed runs.
  static let leftOvers = [".haplan-1", ".haplan-18446744073709551615", ".haplan-99/x.yaml"]

  @Test func `leftover temporary files are ignored, and removed by the next write`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.sound)
    for name in Self.leftOvers + [".mine.haplan-x"] { try directory.write(name, Specs.twoMembers) }
    try FileManager.default.removeItem(at: directory.file(".mine.haplan-x"))
    let read = try Haplan.run(["check", "."], cwd: directory.url)
    #expect(read.stdout.hasSuffix("no findings in 1 file\n"))
    #expect(try names(in: directory).count == 4)
    #expect(try Haplan.run(["check", "--fix", "."], cwd: directory.url).status == 0)
    #expect(try names(in: directory) == ["c.yaml"])
  }

  @Test func `a file with several hard links is not edited`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", FixTests.faulty)
    try FileManager.default.linkItem(at: directory.file("c.yaml"), to: directory.file("d.txt"))
    for way in ["--fix", "--add-ignore"] {
      let result = try Haplan.run(["check", way, "c.yaml"], cwd: directory.url)
      #expect(result.status == 2)
      #expect(result.stderr.contains("the file has 2 hard links"))
      #expect(!result.stderr.contains("suppressed ") && !result.stderr.contains("fixed "))
    }
    #expect(try directory.read("c.yaml") == FixTests.faulty)
  }

  /// A baseline with two hard links is written in place. The test prevents files from growing.
  @Test func `a failed write keeps the old baseline`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", Specs.twoMembers)
    let write = ["check", "--write-baseline", "b.json", "."]
    #expect(try Haplan.run(write, cwd: directory.url).status == 0)
    let old = try directory.read("b.json")
    try FileManager.default.linkItem(at: directory.file("b.json"), to: directory.file("other"))
    for number in 0..<20 {
      let text = Specs.twoMembers.replacingOccurrences(of: "pair", with: "pair-\(number)")
      try directory.write("c\(number).yaml", text)
    }
    let script = "trap '' XFSZ; ulimit -f 2; exec \"$0\" \"$@\""
    let full = try Haplan.shell(script, [Haplan.binary.path] + write, cwd: directory.url)
    #expect(full.status == 2)
    #expect(try directory.read("b.json") == old)
    #expect(try Haplan.run(write, cwd: directory.url).status == 0)
    #expect(try directory.read("other").contains("c19.yaml"))
  }

  @Test(.slow) func `a large baseline can be read back`() throws {
    let directory = try TemporaryDirectory()
    let texts = (0..<1001).map { Specs.twoMembers.replacingOccurrences(of: "pair", with: "c\($0)") }
    try directory.write("c.yaml", texts.joined(separator: "---\n"))
    let written = try Haplan.run(["check", "--write-baseline", "b.json", "."], cwd: directory.url)
    #expect(written.stderr == "haplan: wrote 1001 findings to the baseline b.json\n")
    #expect(try Haplan.run(["check", "--baseline", "b.json", "."], cwd: directory.url).status == 0)
  }

  @Test(.slow) func `findings in many files are accepted in one run`() throws {
    let directory = try TemporaryDirectory()
    for number in 0..<300 { try directory.write("c\(number).yaml", Specs.twoMembers) }
    let result = try Haplan.run(["check", "--add-ignore", "."], cwd: directory.url)
    #expect(result.status == 0)
    #expect(result.stderr.matches(of: /haplan: suppressed/).count == 300)
  }

  private func names(in directory: TemporaryDirectory) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: directory.url.path).sorted()
  }
}

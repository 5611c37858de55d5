import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The input files of every example, turned into templates or truncated.
@Suite struct BrokenExampleTests {
  /// The example and path of each input. `.haplan.yaml` is excluded, and so is Terraform, which has
  /// its own template syntax.
  static let files: [(example: Example, path: String)] = Example.all.flatMap { example in
    ((try? example.inputs()) ?? []).map { (example, $0) }
  }.filter { !$0.path.hasSuffix(".tf") && !$0.path.hasSuffix(".haplan.yaml") }

  @Test(.slow) func `a template is reported at its first delimiter`() throws {
    let directory = try TemporaryDirectory()
    #expect(Self.files.count > 100)
    for (example, path) in Self.files.sliced {
      let text = try String(contentsOf: example.url.appendingPathComponent(path), encoding: .utf8)
      let name = (path as NSString).lastPathComponent
      try directory.write(name, "{% if ha %}\n\(text)\n{% endif %}\n")
      let result = try Haplan.run(["check", "-o", "json", name], cwd: directory.url)
      #expect(result.status == 2, "\(example)/\(path)")
      let problems = try result.problems()
      #expect(
        problems.contains { "\($0["message"] ?? "")".contains("template") }, "\(example)/\(path)")
      #expect(problems.allSatisfy(Self.isLocated), "\(example)/\(path): \(problems)")
    }
  }

  @Test(.slow) func `a truncated file is read or gets a located error`() throws {
    let directory = try TemporaryDirectory()
    for (example, path) in Self.files.sliced {
      let bytes = try Data(contentsOf: example.url.appendingPathComponent(path))
      let name = (path as NSString).lastPathComponent
      for part in [3, 5] {
        let cut = bytes.prefix(bytes.count * part / 7)
        try cut.write(to: directory.url.appendingPathComponent(name))
        let result = try Haplan.run(["check", "-o", "json", name], cwd: directory.url)
        #expect((0...2).contains(result.status), "\(example)/\(path) \(part)/7: \(result.stderr)")
        #expect(try result.problems().allSatisfy(Self.isLocated), "\(example)/\(path) \(part)/7")
      }
    }
  }

  private static func isLocated(_ problem: [String: Any]) -> Bool {
    (problem["location"] as? [String: Any])?["start"] != nil
  }
}

import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Each emitted example matches the output of the command in its README.
@Suite struct EmittedExampleTests {
  @Test(arguments: ["planned-kubeadm", "planned-tie-breaker", "planned-kubespray"])
  func `matches the output of its command`(_ name: String) throws {
    let example = Haplan.root.appendingPathComponent("examples/good/\(name)")
    // The example's own README.md has the command, so the generated one is kept under another name.
    let readme = try String(
      contentsOf: example.appendingPathComponent("README.md"), encoding: .utf8)
    let lines = readme.split(separator: "\n").filter { $0.hasPrefix("    ") }
      .map { $0.drop { $0 == " " } }
    let command = lines.joined(separator: " ").replacing("\\ ", with: "")
    #expect(command.hasPrefix("haplan plan "))
    let directory = try TemporaryDirectory()
    let script = command.dropFirst("haplan ".count).replacing(
      "examples/good/\(name)", with: directory.file("out").path)
    let result = try Haplan.shell("exec \"$1\" \(script)", ["sh", Haplan.binary.path])
    #expect(result.status == 0, "\(result.stderr)")
    try FileManager.default.moveItem(
      at: directory.file("out/README.md"), to: directory.file("out/SETUP.md"))
    let written = try FileManager.default.subpathsOfDirectory(atPath: directory.file("out").path)
    let kept = try FileManager.default.subpathsOfDirectory(atPath: example.path).filter {
      $0 != "README.md"
    }
    #expect(written.sorted() == kept.sorted())
    for path in kept where !path.isEmpty {
      let place = example.appendingPathComponent(path).path
      #expect(
        FileManager.default.contentsEqual(
          atPath: place, andPath: directory.file("out/\(path)").path), "\(path)")
    }
  }
}

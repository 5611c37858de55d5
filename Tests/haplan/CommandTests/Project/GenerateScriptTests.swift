import CommandTestSupport
import Foundation
import TestSupport
import Testing

@Suite(.requires("python3")) struct GenerateScriptTests {
  @Test(.slow) func `the interface list gains new entries and keeps lost ones`() throws {
    let checkout = try TemporaryDirectory()
    let list = "Tools/data/interface.txt"
    try checkout.write(list, "# A comment.\nhaplan check --lost\n")
    try checkout.write("examples/README.md", "# Examples\n")
    try checkout.write("docs/ci.md", "# CI\n")
    for kind in ["good", "bad", "stock"] {
      try checkout.write("examples/\(kind)/empty/README.md", "# Empty\n")
    }
    let run = try Haplan.shell(
      #"mkdir bin && cp "$0/bin/generate" bin && cp "$0/README.md" . && cp "$0/Tools/list-interface" "$0/Tools/draw-terminal" Tools && bin/generate"#,
      [Haplan.root.path], env: ["HAPLAN": Haplan.binary.path], cwd: checkout.url)
    #expect(run.status == 0, "\(run.stderr)")
    let entries = try checkout.read(list).components(separatedBy: "\n")
    #expect(entries.first == "# A comment.")
    let expected = [
      "haplan check --lost", "haplan can-drain", "haplan check --fix", "haplan check -o sarif",
      "haplan plan --emit kube-vip", "haplan completions zsh", "rule etcd-two-members",
      "schema check-report .problems[].location.start.line",
      #"schema can-drain-report .answer = "yes""#,
    ]
    #expect(Set(expected).subtracting(entries) == [])
  }
}

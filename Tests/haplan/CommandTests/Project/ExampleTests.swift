import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The output of every example matches its recorded, reviewed copy.
@Suite struct ExampleTests {
  /// The examples that record more than the text of `check`. They differ in kind of input.
  static let detailed: Set<String> = [
    "good/three-zones", "good/external-5", "bad/live-dump", "bad/two-zones", "bad/balancer",
    "bad/apiserver-unit", "bad/description", "bad/terraform-zones", "stock/kubeadm-ha",
    "stock/kubespray",
  ]

  /// The examples that record their pictures too.
  static let drawn: Set<String> = [
    "good/three-zones", "good/external-5", "good/five-zones", "bad/two-zones", "bad/balancer",
  ]

  /// Each recording, with the examples that have it; `nil` stands for all of them.
  static let recordings: [(file: String, words: [String], examples: Set<String>?)] = [
    ("check.txt", ["check"], nil),
    ("check.json", ["check", "-o", "json"], detailed),
    ("table.md", ["table", "-o", "markdown"], detailed),
    ("table.txt", ["table", "-o", "text"], drawn),
    ("diagram.mmd", ["diagram"], drawn),
    ("diagram.svg", ["diagram", "-o", "svg"], drawn),
    ("diagram-narrow.svg", ["diagram", "-o", "svg", "--narrow"], drawn),
    ("report.html", ["report"], drawn),
  ]

  /// The maximum number of notes for each stock example. The default is two.
  static let mostNotes = [
    "cluster-api": 1, "clusterctl-template": 1, "k3s": 1, "kind": 1, "kind-config": 1,
    "kind-config-ha": 1, "kind-ha": 1, "kops": 1, "kubeadm-ha": 1, "kubeadm-manifests": 1,
    "kubeadm-balancers": 1, "kubeadm-single": 1, "rke2": 1, "talhelper": 1, "talos": 1,
    "eks-nodes": 0, "gke-nodes": 0,
  ]

  /// The source and target of each example that records a migration.
  static let migrated: [String: (from: String, to: String)] = [
    "bad/one-to-three": ("from.yaml", "to.yaml"),
    "bad/replace-dead-member": ("live", "wanted"),
  ]

  /// Returns the recorded files of an example, each with the arguments that produce it.
  private static func commands(for example: Example) -> [(file: String, words: [String])] {
    let name = "\(example.kind.rawValue)/\(example.name)"
    let sides = migrated[name].map { sides in
      [
        (
          file: "migrate.md",
          words: ["migrate", "\(example.path)/\(sides.from)", "\(example.path)/\(sides.to)"]
            + ["-o", "markdown"]
        )
      ]
    }
    return recordings.filter { $0.examples?.contains(name) ?? true }
      .map { (file: $0.file, words: $0.words + [example.path]) } + (sides ?? [])
  }

  /// Returns a page without the script and styles that all pages share.
  private static func withoutAssets(_ page: String) -> String {
    page.replacing(/(?s)<(style|script)>.*?<\/\1>/) { "<\($0.1)></\($0.1)>" }
  }

  static let isRecording = ProcessInfo.processInfo.environment["HAPLANTEST_RECORD"] == "1"

  @Test func `there are at least 8 faulty and 4 stock examples`() {
    #expect(Example.all.filter { $0.kind != .stock }.count >= 8)
    #expect(Example.all.filter { $0.kind == .stock }.count >= 4)
  }

  @Test(arguments: Example.all)
  func `has a README and inputs`(_ example: Example) throws {
    #expect(FileManager.default.fileExists(atPath: example.url.path + "/README.md"))
    #expect(try !example.inputs().isEmpty)
  }

  @Test(.slow, arguments: Example.all)
  func `output matches the recording`(_ example: Example) throws {
    for (file, words) in Self.commands(for: example) {
      let printed = try Haplan.run(words, env: ["COLUMNS": "80"]).stdout
      let output = file.hasSuffix(".html") ? Self.withoutAssets(printed) : printed
      let place = example.recordings.appendingPathComponent(file)
      if Self.isRecording {
        try FileManager.default.createDirectory(
          at: place.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(output.utf8).write(to: place)
      }
      RecordedText(try String(contentsOf: place, encoding: .utf8), in: place).expect(
        toMatch: output)
    }
  }

  @Test(arguments: Example.all)
  func `has no recording that is not compared`(_ example: Example) throws {
    let files = try FileManager.default.contentsOfDirectory(atPath: example.recordings.path)
    #expect(Set(files) == Set(Self.commands(for: example).map(\.file)))
  }

  @Test(.slow, arguments: Example.all)
  func `exits with the status for its kind`(_ example: Example) throws {
    // A bad example must produce at least a warning.
    let level = example.kind == .bad ? ["--fail-on", "warning"] : []
    for words in [["check"], ["check", "-o", "json"], ["check", "-o", "concise"]] {
      let result = try Haplan.run(words + level + [example.path])
      #expect(result.status == (example.kind == .bad ? 1 : 0), "\(result.stderr)")
      #expect(result.stderr == "")
    }
    #expect(try Haplan.run(["table", example.path]).status == 0)
  }

  @Test(.slow, arguments: Example.all.sliced)
  func `recorded output is not read as input`(_ example: Example) throws {
    let directory = try TemporaryDirectory()
    try FileManager.default.copyItem(at: example.url, to: directory.file("site"))
    try FileManager.default.copyItem(at: example.recordings, to: directory.file("site/expected"))
    let result = try Haplan.run(["check", "-o", "json", "site"], cwd: directory.url)
    let summary = try #require(try result.json()["summary"] as? [String: Any])
    // Files that another file references do not count as separate inputs.
    let files = try #require(summary["files"] as? Int)
    #expect((1...(try example.inputs().count)).contains(files))
    #expect(!result.stdout.contains("site/expected"))
  }

  @Test(.slow, arguments: Example.all.filter { $0.kind == .stock })
  func `a tool's default config produces few findings`(_ example: Example) throws {
    let standard = try summary(of: ["check", "-o", "json", example.path])
    #expect(standard["errors"] == 0)
    #expect(standard["warnings"] == 0)
    #expect(try #require(standard["notes"]) <= Self.mostNotes[example.name] ?? 2)
    let strict = try summary(of: ["check", "-o", "json", "--profile", "prod", example.path])
    #expect(strict["errors"] == 0)
    #expect(try #require(strict["warnings"]) <= 2)
  }

  private func summary(of words: [String]) throws -> [String: Int] {
    try #require(try Haplan.run(words).json()["summary"] as? [String: Int])
  }
}

import CheckPipeline
import ClusterModel
import Reports
import Rules
import TestSupport
import Testing

/// A key or a keyword that upstream adds after this release of haplan does not break a build.
@Suite struct NextReleaseLawTests {
  /// Returns the text with a made-up setting in each mapping or block.
  private static func variants(of path: String, _ text: String) -> [String] {
    let isYAML = text.contains("apiVersion:") || path.hasSuffix(".yaml") || path.hasSuffix(".yml")
    guard isYAML || path.hasSuffix(".cfg") || path.hasSuffix(".conf") else { return [] }

    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    var indentOfPrevious = -1
    return lines.indices.compactMap { index in
      let indent = lines[index].prefix { $0 == " " }
      let rest = lines[index].dropFirst(indent.count)
      guard rest.first?.isLetter == true else { return nil }

      let startsBlock = indent.count > indentOfPrevious
      indentOfPrevious = indent.count
      guard startsBlock, isYAML ? rest.contains(/^[\w.-]+:( |$)/) : !indent.isEmpty else {
        return nil
      }

      // The lines of this block name scripts, so no release can add a keyword to it.
      if index > 0, lines[index - 1].contains("track_script") { return nil }

      let setting =
        isYAML ? "quantumDrift: steady" : "quantum-drift steady" + (rest.hasSuffix(";") ? ";" : "")
      return (lines[..<index] + [indent + setting] + lines[index...]).joined(separator: "\n")
    }
  }

  @Test func `a made-up setting in a stock example fails only if its version is verified`() throws {
    var count = 0
    for original in LawCorpus.examples
    where original.name.hasPrefix("examples/stock/") && !original.check.fails {
      for (index, file) in original.files.enumerated() {
        for text in Self.variants(of: file.path, file.text).prefix(Sample.isQuick ? 2 : 12) {
          var files = original.files
          files[index].text = text
          let item = try LawCase(original.name, files)
          let errors = item.check.findings.filter { $0.severity == .error }
          let isVerified =
            item.cluster?.version != nil && errors.allSatisfy { $0.rule == "flag-unknown" }
          #expect(
            item.reading.problems.isEmpty && (errors.isEmpty || isVerified), "\(file.path)\n\(text)"
          )
          count += 1
        }
      }
    }
    Sample.expectCases(count, atLeast: 100)
  }

  private static func haproxy(_ line: String) -> (String, String) {
    (
      "haproxy.cfg",
      "listen api\n  bind *:6443\n  mode tcp\n  \(line)\n  server m1 10.0.0.1:6443 check\n"
    )
  }

  private static func nginx(_ parameter: String) -> (String, String) {
    (
      "nginx.conf",
      "stream {\n  upstream api { server 10.0.0.1:6443 \(parameter); }\n  server { listen 6443; proxy_pass api; }\n}\n"
    )
  }

  private static func k0sctl(_ key: String) -> (String, String) {
    (
      "k0sctl.yaml",
      "apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\nspec:\n  hosts:\n    - role: single\n      ssh: {address: 10.0.0.1}\n      \(key): []\n"
    )
  }

  static let unfamiliar = [
    haproxy("warm-standby on"), haproxy("option early-drain"), haproxy("balance fastest"),
    haproxy("default-server weight 500"), haproxy("http-check connect resume"), nginx("warmup=3s"),
    k0sctl("annotations"), k0sctl("unreset"), k0sctl("installFlagsFile"),
  ]

  @Test(arguments: unfamiliar)
  func `an unfamiliar name or value is a warning that a comment suppresses`(
    path: String, text: String
  ) throws {
    let item = try LawCase(path, [(path, text)])
    let findings = item.check.findings.filter { $0.rule == "setting-unrecognized" }
    #expect(item.reading.problems.isEmpty && findings.map(\.severity) == [.warning], item.comment)

    let suppressed = try LawCase(
      path, [(path, "# haplan: ignore-file[setting-unrecognized] new\n" + text)])
    #expect(
      suppressed.check.suppressed.map(\.finding.rule) == ["setting-unrecognized"], item.comment)
  }

  static let mistaken = [
    haproxy("algorithm roundrobin"), haproxy("balance round-robin"), haproxy("option httpcheck"),
    haproxy("default-server fall 0"), haproxy("contimeout 5s"), nginx("max_fail=3"), nginx("check"),
    k0sctl("instalFlags"),
  ]

  @Test(arguments: mistaken)
  func `a typo, a known mistake or a removed name still fails`(path: String, text: String) throws {
    let item = try LawCase(path, [(path, text)])
    #expect(!item.reading.problems.isEmpty, item.comment)
  }
}

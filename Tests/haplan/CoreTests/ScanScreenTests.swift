import CommandTestSupport
import TestSupport
import Testing

/// A scan shows only what the owner must know, and `-v` has the rest.
@Suite struct ScanScreenTests {
  private func screens(_ files: [String: String]) throws -> (short: [Substring], verbose: String) {
    let directory = try TemporaryDirectory(files: files)
    let (short, verbose) = (try directory.haplan("check ."), try directory.haplan("check -v ."))
    return ((short.stderr + short.stdout).split(separator: "\n"), verbose.stderr + verbose.stdout)
  }

  private static func inventory(_ count: Int) -> String {
    "[k3s_servers]\n" + (1...count).map { "m\($0) ansible_host=10.0.0.\($0)\n" }.joined()
  }

  @Test func `a script's list of Flux controllers is not a control plane`() throws {
    let script =
      "controllers=(source-controller helm-controller image-controller)\nkubectl get pods\n"
    let result = try TemporaryDirectory(files: ["flux.sh": script]).haplan("check .")
    #expect(result.stderr.contains("no control-plane config found"), "\(result)")
  }

  @Test func `a lab takes one line`() throws {
    let (short, verbose) = try screens([
      "dev/hosts.ini": Self.inventory(1), "examples/hosts.ini": Self.inventory(3),
    ])
    #expect(short.count == 2 && short[0].hasPrefix("x dev (lab): "), "\(short)")
    #expect(verbose.contains("Profile") && verbose.contains("examples/hosts.ini"))
  }

  @Test func `the origin of a count is part of the topology`() throws {
    let module =
      "variable \"cp_count\" {\n  default = 3\n}\nresource \"talos_machine_secrets\" \"this\" {}\n"
    let (short, verbose) = try screens(["main.tf": module])
    #expect(
      short.contains {
        $0.contains("3 control-plane nodes (cp_count, main.tf:2, a variable's default)")
      }, "\(short)")
    #expect(!short.contains { $0.contains("Source") } && verbose.contains("Source"))
  }

  @Test func `a note takes one line, and one about another release needs -v`() throws {
    let servers = (1...3).map { "  server m\($0) 10.0.0.\($0):6443 check\n" }.joined()
    let proxy =
      "frontend api\n  bind *:8443\n  mode tcp\n  default_backend api\nbackend api\n  mode tcp\n"
      + servers
    let (short, verbose) = try screens(["hosts.ini": Self.inventory(3), "haproxy.cfg": proxy])
    #expect(
      !short.contains { $0.contains("HAProxy 3.3") } && verbose.contains("HAProxy 3.3"), "\(short)")
  }

  @Test func `long YAML is a block that can be pasted`() throws {
    let sample =
      "variable \"cp_count\" {\n  default = 2\n}\nresource \"talos_machine_secrets\" \"this\" {}\n"
    let directory = try TemporaryDirectory(files: [
      "main.tf": sample, "terraform.tfvars.example": "cp_count = 3\n",
    ])
    let lines = try directory.haplan("check .").stdout.split(
      separator: "\n", omittingEmptySubsequences: false)
    let block = lines.drop { !$0.contains("the YAML below") }.dropFirst().prefix { !$0.isEmpty }
    try directory.write(".haplan.yaml", block.joined(separator: "\n") + "\n")

    #expect(block.count > 2, "\(lines)")
    #expect(try directory.haplan("check .").stdout.contains("error[etcd-two-members]"))
  }

  @Test func `a partition shows the takeover that a failure has`() throws {
    let directory = try TemporaryDirectory(files: [
      "a.yaml": "name: a\ncontrolPlane: {zones: {x: 1, y: 1, z: 1}}\n"
    ])
    for (scenario, hasTakeover) in [
      ("--fail x", true), ("--partition 'x|y,z'", true), ("--partition 'x|y|z'", false),
    ] {
      let text = try directory.haplan("what-if a.yaml \(scenario)").stdout.inOneLine
      #expect(text.contains("13–24 s a standby scheduler takes over") == hasTakeover, "\(text)")
    }
  }

  @Test(arguments: [
    ("", "is a standby"),
    (
      "E0312 error retrieving resource lock kube-system/kube-scheduler: EOF\n",
      "cannot read its lease"
    ),
  ])
  func `the line that every log has is explained last`(error: String, meaning: String) throws {
    let log = error + "I0312 attempting to acquire leader lease kube-system/kube-scheduler...\n"
    let result = try TemporaryDirectory(files: ["a.log": log]).haplan("status a.log")
    #expect((result.stdout + result.stderr).inOneLine.contains(meaning), "\(result)")
  }

  @Test(arguments: [
    ("?", "marks:"), ("x", "marks:"), ("lab", "profiles:"), ("accept", "--add-ignore"),
  ])
  func `explain knows the words of the screen`(word: String, text: String) throws {
    #expect(try Haplan.run(["explain", word]).stdout.contains(text))
  }
}

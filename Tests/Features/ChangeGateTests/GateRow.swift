import ChangeGate
import CheckPipeline
import OutputSupport
import PipelineTestSupport
import Reports
import TestSupport
import Testing

/// A change to a repository, and what `diff --rev` must say about it.
struct GateRow: Sendable, CustomTestStringConvertible {
  typealias Files = [String: String]

  let testDescription: String
  private let before: Files
  private let after: Files
  private let fails: Bool
  private let present: [String]
  private let absent: [String]

  init(
    _ title: String, _ before: Files, _ after: Files, fails: Bool, says present: [String] = [],
    omits absent: [String] = []
  ) {
    (testDescription, self.before, self.after) = (title, before, after)
    (self.fails, self.present, self.absent) = (fails, present, absent)
  }

  func check() throws {
    let report = try Self.report(from: before, to: after)
    let text = Self.text(of: report).replacing(/\/\S*\/repo\//, with: "")

    #expect(report.outcome == (fails ? .failed : .passed), "\(text)")
    for phrase in present { #expect(text.contains(phrase), "no \"\(phrase)\" in: \(text)") }
    for phrase in absent { #expect(!text.contains(phrase), "\"\(phrase)\" in: \(text)") }
  }

  /// Compares two revisions of one directory. Without `isHistory`, they stand for two paths that the user passes.
  static func report(
    from before: Files, to after: Files, isHistory: Bool = true, isStrict: Bool = false
  ) throws
    -> DiffReport
  {
    let repository = try TestRepository(before.map { ($0.key, $0.value) })
    var base = RevisionDiff.Side(repository.read(), options: Options(), root: repository.path)
    base.isHistory = isHistory

    for path in before.keys where after[path] == nil { try repository.remove(path) }
    for (path, text) in after { try repository.write(path, text) }
    let head = RevisionDiff.Side(repository.read(), options: Options(), root: repository.path)
    return withExtendedLifetime(repository) {
      RevisionDiff.report(from: base, to: head, isStrict: isStrict)
    }
  }

  /// Returns the text output on one line, so that no expectation depends on where it wraps.
  static func text(of report: DiffReport) -> String {
    let output = String(
      decoding: DiffText.render(report, on: Terminal(theme: .plain), isVerbose: true), as: UTF8.self
    )
    return output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }
}

extension GateRow.Files {
  /// Returns a repository with one spec, which has these lines after its name.
  static func spec(_ lines: String...) -> Self {
    ["shop.yaml": (["name: shop"] + lines).joined(separator: "\n") + "\n"]
  }

  /// Returns a repository with one kubespray inventory, whose control-plane nodes run etcd.
  static func inventory(_ hosts: [String], at path: String = "hosts.ini") -> Self {
    let groups = "[etcd:children]\nkube_control_plane\n[kube_node]\nw1\n"
    return [path: "[kube_control_plane]\n" + hosts.map { $0 + "\n" }.joined() + groups]
  }

  /// Returns the same with the hosts `cp1`, `cp2` and so on.
  static func inventory(nodes: Int, at path: String = "hosts.ini") -> Self {
    inventory((1...nodes).map { "cp\($0) ansible_host=10.5.0.\($0)" }, at: path)
  }

  static func policy(_ text: String) -> Self { [".haplan.yaml": text + "\n"] }

  static func + (files: Self, more: Self) -> Self { files.merging(more) { $1 } }
}

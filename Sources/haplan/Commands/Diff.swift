import ArgumentParser
import HaplanKit
import Reporting

struct Diff: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compare two versions of a cluster's config and report regressions.",
    discussion: """
      EXAMPLES
        haplan diff before.yaml after.yaml
        haplan diff --rev main...HEAD -- clusters/
        haplan diff --rev HEAD -o markdown      compare HEAD with the working tree

      EXIT STATUS
        0  no regressions
        1  fault tolerance regressed, or there is a new error or warning
        2  the command failed, or an input is invalid
      """)

  @Option(name: .output, help: "Output format.")
  var output = PageFormat.text

  @Option(
    help: """
      Compare the given paths between git revisions: A..B, A...B (from their merge base), or a \
      single revision against the working tree.
      """)
  var rev: String?

  @OptionGroup var input: InputOptions
  @OptionGroup(title: "Running clusters") var live: LiveFlags

  func validate() throws {
    if rev == nil, input.paths.count != 2 {
      throw ValidationError("diff requires two paths, BASE and HEAD, or --rev A..B")
    }
    if input.paths.contains("-") {
      throw ValidationError("diff cannot read standard input; pass files or directories")
    }
  }

  func run() throws {
    let request = input.request(live)
    let (base, head) = try rev.map { try sides(of: $0, request) } ?? sides(request)
    // What one side has not is new or gone; what neither has is no comparison.
    if base.reading.fileCount + head.reading.fileCount == 0, !request.options.allowsEmpty {
      throw Refusal("no control-plane config found on either side")
    }
    let report = Comparison.report(from: base, to: head)
    let bytes =
      switch output {
      case .text: DiffText.render(report, on: request.terminal)
      case .markdown: DiffMarkdown.render(report)
      case .json: DiffJSON.form.render(report)
      }
    try Output.deliver(bytes, to: request.outputFile)
    var hasProblems = false
    for side in [base, head] where !side.report.problems.isEmpty {
      hasProblems = true
      Output.say(CheckText.renderProblems(of: side.report.problems))
    }
    if hasProblems { throw ExitStatus.impossible }
    if report.isWorse { throw ExitStatus.found }
  }

  private func sides(
    _ request: InputRequest
  ) throws -> (base: Comparison.Side, head: Comparison.Side) {
    func side(_ path: String) throws -> Comparison.Side {
      var request = request
      request.options.paths = [path]
      return Comparison.Side(try request.read(), options: request.options, root: path)
    }
    return (try side(request.options.paths[0]), try side(request.options.paths[1]))
  }

  private func sides(
    of range: String, _ request: InputRequest
  ) throws -> (base: Comparison.Side, head: Comparison.Side) {
    let ends = try Revision.ends(of: range)
    let base = try side(at: ends.base, request)
    if let head = ends.head { return (base, try side(at: head, request)) }
    let tree = Reading.read(request.options)
    guard tree.faults.isEmpty else { throw Output.tell(tree.faults) }
    for remark in tree.remarks { Output.remark(remark) }
    return (base, Comparison.Side(tree, options: request.options, root: "."))
  }

  private func side(
    at commit: String, _ request: InputRequest
  ) throws(Refusal) -> Comparison.Side {
    let (list, texts) = try Revision.inputs(of: commit, below: request.options.paths)
    let reading = Reading.read(list, options: request.options, texts: texts, isClosed: true)
    for remark in reading.remarks { Output.remark("\(commit.prefix(12)): \(remark)") }
    return Comparison.Side(reading, options: request.options, root: ".")
  }
}

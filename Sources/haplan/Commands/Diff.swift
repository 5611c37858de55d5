import ArgumentParser
import ChangeGate
import CheckPipeline
internal import ClusterModel
import InputLoading
import OutputSupport
import ProjectConfig
import Reports
import Syntax
import SystemCalls

struct Diff: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compare two versions of the config, and report regressions.",
    discussion: """
      EXAMPLES
        haplan diff before.yaml after.yaml
        haplan diff --rev main...HEAD -- clusters/
        haplan diff --rev HEAD -o markdown      compare HEAD with the working tree

      A regression is less fault tolerance, a weaker requirement, or an error or warning that is new \
      or worse. A changed line that haplan cannot evaluate also fails if it can lose machines, zones \
      or the VIP. To accept a deliberate regression, suppress its finding in the same change. If it has no \
      finding, add the comment `# haplan: ignore[regression] REASON` to the cluster's config.

      EXIT STATUS
        0  no regressions, or all are accepted
        1  there is a regression or such a line, or --strict is set and a file was not compared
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

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func validate() throws {
    let isCollected = !live.collectors.isEmpty
    if isCollected, rev?.hasSubstring("..") == true {
      throw ValidationError(
        "--ssh and --from-command show the present; pass a single revision to --rev")
    }
    if rev == nil, !(isCollected ? 1...2 : 2...2).contains(input.paths.count) {
      throw ValidationError("diff requires two paths, BASE and HEAD, or --rev A..B")
    }
    if input.paths.contains("-") {
      throw ValidationError("diff cannot read standard input; pass files or directories")
    }
  }

  func run() throws {
    var request = input.request(live)
    // Here, --strict is about the changed files, so they are read as usual.
    request.options.isStrict = false
    let ends = try rev.map { try Revision.ends(of: $0) }
    let (base, head) = try ends.map { try sides(of: $0, request) } ?? sides(request)
    // One empty side means added or removed clusters, but two leave nothing to compare.
    let hasConfig = [base, head].contains { $0.reading.fileCount + $0.reading.unchecked.count > 0 }
    if !hasConfig, !request.options.allowsEmpty {
      throw Refusal("no control-plane config found on either side")
    }
    let report = RevisionDiff.report(
      from: base, to: head, oldBaseline: try oldBaseline(at: ends?.base, request.options),
      isStrict: input.strict)
    let bytes =
      switch output {
      case .text: DiffText.render(report, on: request.terminal, isVerbose: request.isVerbose)
      case .markdown: DiffMarkdown.render(report, isVerbose: request.isVerbose)
      case .json: DiffJSON.form.render(report)
      }
    if let commit = ends?.base.commit { printRepairs(report.repaired, since: commit) }
    for problems in report.problems { Output.printDiagnostics(problems) }
    try Output.deliver(bytes, to: request.outputFile)

    switch report.outcome {
    case .passed: return
    case .failed: throw ExitStatus.found
    case .incomplete: throw ExitStatus.impossible
    }
  }

  private func printRepairs(_ problems: [ProblemReport.Problem], since commit: String) {
    for item in problems {
      Output.notice(
        "\(commit.prefix(12)): \(item.path) is invalid in this revision (\(item.problem.message)), "
          + "so its cluster was compared only by its size")
    }
  }

  private func sides(
    _ request: InputRequest
  ) throws -> (base: RevisionDiff.Side, head: RevisionDiff.Side) {
    let paths = request.options.paths
    let isBaseLive = paths.map { PathName.liveContext(of: $0) != nil } == [true, false]
    var shown: Set<String> = []
    var hasUnevaluatedFile = false
    func side(_ path: String?, isHead: Bool) throws -> RevisionDiff.Side {
      var request = request
      request.options.paths = path.map { [$0] } ?? []
      // Collected evidence belongs to the running cluster, or else to the newer side.
      if isHead == isBaseLive { request.options.collectors = Collectors() }
      let options = isHead ? try withBaseline(request.options) : request.options

      let reading = Reading.read(request.options)
      // A file that haplan cannot evaluate is still compared by its lines.
      if !reading.unchecked.isEmpty { hasUnevaluatedFile = true }
      if hasUnevaluatedFile { request.options.allowsEmpty = true }
      let prefix = path.map { $0.hasSuffix("/") ? $0 : $0 + "/" } ?? "./"
      try request.requireInputs(reading) { shown.insert($0.replacing(prefix, with: "")).inserted }
      return RevisionDiff.Side(reading, options: options, root: path ?? ".")
    }
    return (try side(paths.first, isHead: false), try side(paths.dropFirst().first, isHead: true))
  }

  private func sides(
    of ends: (base: Revision, head: Revision?), _ request: InputRequest
  ) throws -> (base: RevisionDiff.Side, head: RevisionDiff.Side) {
    let old = try reading(at: ends.base, request)
    // The change under review may be the one that repairs the config.
    for fault in old.faults {
      Output.notice("\(ends.base.commit.prefix(12)): ignored \(fault.file.path), which is invalid")
    }
    let new = try ends.head.map { try reading(at: $0, request) } ?? Reading.read(request.options)
    Output.protect(new)
    try ends.base.requireFiles(of: new)
    try ends.head?.requireFiles(of: old)
    guard new.faults.isEmpty else { throw Output.printDiagnostics(new.faults) }

    let notices = new.notices(isVerbose: request.isVerbose)
    for notice in old.notices(isVerbose: request.isVerbose) where !notices.contains(notice) {
      Output.notice("\(ends.base.commit.prefix(12)): \(notice)")
    }
    for notice in notices { Output.notice(notice) }

    var base = RevisionDiff.Side(old, options: request.options, root: ".")
    base.isHistory = true
    return (base, RevisionDiff.Side(new, options: try withBaseline(request.options), root: "."))
  }

  private func reading(at revision: Revision, _ request: InputRequest) throws(Refusal) -> Reading {
    let reading = try revision.read(request.options)
    Output.protect(reading)
    return reading
  }

  /// Returns the baseline of the base, which is a revision or the first path; `nil` if it has none of its own.
  private func oldBaseline(at revision: Revision?, _ options: Options) throws -> Baseline? {
    var (base, head) = (options, options)
    if revision == nil {
      (base.paths, head.paths) = (Array(options.paths.prefix(1)), Array(options.paths.dropFirst()))
    }
    let shared = revision == nil ? head.configuredBaselines.map(System.realPath) : []

    let baselines = try base.configuredBaselines.filter { !shared.contains(System.realPath($0)) }
      .compactMap { path in
        guard let revision else { return try? Baseline.read(path) }
        return try revision.file(path).flatMap { try? Baseline.read(path, bytes: $0) }
      }
    return baselines.isEmpty ? nil : baselines.reduce(Baseline()) { $1.adding($0) }
  }

  /// Adds the baselines that the configs in the working tree name, as `check` does.
  private func withBaseline(_ options: Options) throws(ExitStatus) -> Options {
    for path in options.configuredBaselines { _ = try Baseline.readOrExit(path) }
    return options.withConfiguredBaseline
  }
}

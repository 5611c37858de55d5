import ArgumentParser
import CheckPipeline
import ClusterModel
import Fixing
import InputLoading
import Planning
import ProjectConfig
import Rules
import Syntax
import SystemCalls

/// The formats of `check`.
enum CheckFormat: String, ExpressibleByArgument, CaseIterable {
  case text, concise, json, sarif, junit, github, gitlab, checkstyle, markdown, html
}

/// The lowest severity that causes exit status 1.
enum FailOn: String, ExpressibleByArgument, CaseIterable {
  case error, warning, note, never

  var severity: Severity? { Severity(rawValue: rawValue) }
}

struct Check: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Find high-availability problems and show how to fix them.",
    discussion: """
      Use check --fix to fix flags and settings only; improve --write also changes the machines.

      EXAMPLES
        haplan check cluster.yaml
        haplan check --survive '1 zone' clusters/
        haplan check --profile prod .
        haplan check --fix cluster.yaml            fix flags and settings
        haplan check --failover 10s cluster.yaml   limit the leader failover time
        haplan table --members 3 --zones 2         check nodes without a file
        haplan table --members 3,5 --survive 2     check a failure in maintenance
        haplan check /etc/systemd/system/kube-apiserver.service
        haplan check --kubernetes-version 1.37 .   check before an upgrade
        haplan check --diff . | git apply
        haplan check -o json kubeadm.yaml | jq '.findings[].rule'
      """)

  @Option(name: .output, help: "Output format.")
  var output = CheckFormat.text

  @Option(help: "Exit 1 on findings of this severity or higher (default: error).")
  var failOn: FailOn?

  @Option(
    help: "Require every cluster to survive these failures: '1 zone + 1 node'. Repeatable.",
    transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @OptionGroup var failover: FailoverOption

  @Option(
    help: "Run only these rules or categories (comma-separated).",
    completion: .list(RuleSelector.names.sorted()))
  var select: String?

  @Option(
    help: "Skip these rules or categories (comma-separated).",
    completion: .list(RuleSelector.names.sorted()))
  var ignore: String?

  @Option(help: "Override the severity of a rule, as RULE=LEVEL. Repeatable.")
  var severity: [String] = []

  @Option(
    help: "Also write a report to a file, as FORMAT=FILE, such as sarif=haplan.sarif. Repeatable.",
    completion: .list(CheckFormat.allCases.map { "\($0.rawValue)=" }))
  var report: [String] = []

  @Option(help: "Check against this Kubernetes version to see what an upgrade would break.")
  var kubernetesVersion: String?

  @Option(help: "Do not report findings listed in this baseline file.", completion: .file())
  var baseline: String?

  @Option(
    help: "Write all findings to this baseline file, keeping existing owners and expiry dates.",
    completion: .file())
  var writeBaseline: String?

  @ArgumentParser.Flag(help: "Show the number of findings per rule instead of the findings.")
  var statistics = false

  @ArgumentParser.Flag(
    help:
      "Suppress findings by adding comments: all, or those of --select with the causes of an unmet requirement."
  )
  var addIgnore = false

  @Option(help: "Reason to include in the comments written by --add-ignore.")
  var reason: String?

  @ArgumentParser.Flag(help: "Check again whenever a file changes, until interrupted.")
  var watch = false

  @ArgumentParser.Flag(help: "Apply safe fixes, then report the remaining findings.")
  var fix = false

  @ArgumentParser.Flag(
    help: "With --fix or --diff, include fixes that may discard a setting or break what works.")
  var unsafeFixes = false

  @ArgumentParser.Flag(help: "Print the changes that --fix would make, without writing files.")
  var diff = false

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func validate() throws {
    if let kubernetesVersion, KubernetesVersion.parse(kubernetesVersion) == nil {
      throw ValidationError("--kubernetes-version must be a version such as 1.37")
    }
    if unsafeFixes, !fix, !diff {
      throw ValidationError("--unsafe-fixes requires --fix or --diff")
    }
    // `--fix --diff` is `--diff`, as with other linters.
    if [fix || diff, addIgnore, writeBaseline != nil].filter({ $0 }).count > 1 {
      throw ValidationError(
        "only one of --fix, --add-ignore and --write-baseline can be used at a time")
    }
    if watch, fix || diff || addIgnore || writeBaseline != nil || input.paths.contains("-") {
      throw ValidationError(
        "--watch cannot be used with standard input, --fix, --diff, --add-ignore or --write-baseline"
      )
    }
    if watch, !live.collectors.isEmpty {
      throw ValidationError("--watch cannot be used with --ssh or --from-command")
    }
    if reason != nil, !addIgnore { throw ValidationError("--reason requires --add-ignore") }
    if reason?.unicodeScalars.contains(where: { $0.value < 0x20 }) == true {
      throw ValidationError("--reason must be one line")
    }
    let today = CalendarDay(daysSince1970: System.daysSince1970)
    if let reason, let fault = Suppression.dateFault(inReason: reason, today: today) {
      throw ValidationError("--reason: \(fault)")
    }
    if statistics, output != .text, output != .json {
      throw ValidationError("--statistics supports only -o text and -o json")
    }
  }

  func run() throws {
    var request = CheckRequest(input: input.request(live))
    if fix || diff {
      request.fix = FixRequest(way: .fix(unsafe: unsafeFixes), isDiff: diff)
    }
    request.output = output
    request.showsStatistics = statistics
    request.isWatching = watch
    request.newBaseline = writeBaseline
    request.input.options.baselinePath = baseline
    request.failOn = failOn
    request.input.options.survive = survive
    request.input.options.takeoverLimit = failover.limit
    request.input.options.kubernetesVersion = kubernetesVersion
    request.reports = try report.map(Self.extraReport)
    if addIgnore {
      // Every rule still runs, so that the report shows what the comments do not cover.
      request.fix = FixRequest(way: .accept(reason: reason ?? "", selected: try Self.names(select)))
    } else {
      request.input.options.selected = try Self.names(select)
    }
    request.input.options.ignored = try Self.names(ignore)
    request.input.options.severities = try Self.severities(severity)
    try request.run()
  }

  private static func names(_ list: String?) throws -> Set<String> {
    var names: Set<String> = []
    for piece in list?.split(separator: ",") ?? [] {
      let name = piece.trimmingBlanks
      try requireKnownRule(name)
      names.insert(name)
    }
    return names
  }

  private static func severities(_ items: [String]) throws -> [String: Severity] {
    var severities: [String: Severity] = [:]
    for item in items {
      let pair = item.split(separator: "=", maxSplits: 1).map(\.trimmingBlanks)
      guard pair.count == 2, let level = Severity(rawValue: pair[1]) else {
        throw ValidationError(
          "invalid --severity `\(item)`; expected RULE=error, RULE=warning or RULE=note")
      }
      try requireKnownRule(pair[0])
      severities[pair[0]] = level
    }
    return severities
  }

  private static func extraReport(_ item: String) throws -> (format: CheckFormat, path: String) {
    let pair = item.split(separator: "=", maxSplits: 1)
    guard pair.count == 2, let format = CheckFormat(rawValue: String(pair[0])) else {
      let formats = CheckFormat.allValueStrings.joined(separator: ", ")
      throw ValidationError(
        "invalid --report `\(item)`; expected FORMAT=FILE, where FORMAT is one of \(formats)")
    }
    return (format, String(pair[1]))
  }

  private static func requireKnownRule(_ name: String) throws {
    if let validationError = RuleSelector.validationError(to: name) {
      throw ValidationError(validationError)
    }
  }
}

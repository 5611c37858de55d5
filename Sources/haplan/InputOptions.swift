import ArgumentParser
import CheckPipeline
import ClusterModel
import InputLoading
import ProjectConfig
import Syntax
import SystemCalls

/// The values of `--color`.
enum ColorChoice: String, ExpressibleByArgument, CaseIterable {
  case auto, always, never
}

/// A profile, or `auto`.
enum ProfileChoice: String, ExpressibleByArgument, CaseIterable {
  case auto, lab, standard, prod
}

/// The output formats of most commands.
enum AnswerFormat: String, ExpressibleByArgument, CaseIterable {
  case text, json
}

/// The output formats of commands whose result can go in a pull request or a runbook.
enum PageFormat: String, ExpressibleByArgument, CaseIterable {
  case text, markdown, json
}

extension NameSpecification {
  /// `-o FORMAT`, `-oFORMAT` or `--output FORMAT`, as in kubectl.
  static var output: NameSpecification { [.customShort("o", allowingJoined: true), .long] }
}

/// Flags of every command that reads inputs.
struct InputOptions: ParsableArguments {
  /// The heading of these options in help.
  static let title = "Input and output"

  @Argument(
    help: """
      Files, directories (scanned recursively), - for standard input, or live: or live:CONTEXT for \
      a running cluster.
      """, completion: .file())
  var paths: [String] = []

  @Option(
    name: .customLong("stdin-filename"),
    help: "File name to display for standard input.")
  var standardInputName: String?

  @Option(
    name: .customLong("output-file"),
    help: "Write to this file instead of standard output.",
    completion: .file())
  var outputFile: String?

  @Option(
    help: "When to use color; auto uses it on a terminal.")
  var color = ColorChoice.auto

  @Option(
    help: "Strictness profile, which sets the severity of findings.")
  var profile: ProfileChoice?

  @Option(
    help: """
      Use this config file instead of HAPLAN_CONFIG or the nearest .haplan.yaml.
      """, completion: .file())
  var config: String?

  @ArgumentParser.Flag(
    help: "Ignore all haplan config files.")
  var isolated = false

  @ArgumentParser.Flag(
    help: "Fail on templates and unsupported files in a directory (in diff, on those that changed)."
  )
  var strict = false

  @ArgumentParser.Flag(
    help: "Do not fail if no control-plane config is found.")
  var allowEmpty = false

  @ArgumentParser.Flag(
    help: "Treat all inputs as a single cluster.")
  var merge = false

  @Option(
    help: """
      Number of control-plane nodes, if no file gives it: a total (3), or per zone (a=1,b=1,c=1).
      """)
  var controlPlanes: String?

  @Option(
    help: "Check certificates as of this day, such as 2027-03-04. (default: now)")
  var asOf: String?

  @Option(
    name: [.customShort("j", allowingJoined: true), .customLong("jobs")],
    help: "Number of files to read in parallel. Does not affect the output.")
  var jobs: Int?

  @ArgumentParser.Flag(
    name: .shortAndLong,
    help: "Show only findings at or above --fail-on.")
  var quiet = false

  @ArgumentParser.Flag(
    name: .shortAndLong,
    help: "Show all details, and list each input and its detected format on standard error.")
  var verbose = false

  mutating func validate() throws {
    if let jobs, jobs < 1 { throw ValidationError("-j must be at least 1") }
    if let controlPlanes, AssumedMachines.parse(controlPlanes) == nil {
      throw ValidationError(
        "--control-planes must be a number such as 3, or counts per zone such as a=1,b=1,c=1")
    }
    if let asOf, Timestamp.seconds(ofDate: asOf) == nil {
      throw ValidationError("--as-of must be a date such as 2027-03-04")
    }
    if isolated, config != nil {
      throw ValidationError("--isolated and --config cannot be used together")
    }
    if profile == nil, let name = System.environment("HAPLAN_PROFILE"), !name.isEmpty {
      guard let choice = ProfileChoice(rawValue: name) else {
        throw ValidationError("HAPLAN_PROFILE must be auto, lab, standard or prod, not `\(name)`")
      }
      profile = choice
    }
  }

  /// Returns the flags as plain values. `LiveFlags` is a sibling group rather than a nested one,
  /// because a debug build revalidates each group once per enclosing group.
  func request(_ live: LiveFlags) -> InputRequest {
    var request = InputRequest()
    request.options.paths = live.paths(paths)
    live.apply(to: &request)
    request.options.standardInputName = standardInputName
    request.options.profile = profile.flatMap { Profile(rawValue: $0.rawValue) }
    request.options.isStrict = strict
    request.options.allowsEmpty = allowEmpty
    request.options.merges = merge
    request.options.jobs = jobs
    // A certificate that expires during the day counts as expired.
    request.options.asOf = asOf.flatMap(Timestamp.seconds(ofDate:)).map { $0 + 86_399 }
    request.options.controlPlanes = controlPlanes.flatMap(AssumedMachines.parse)
    request.options.configuration = isolated ? .none : ConfigurationChoice(asked: config)
    request.outputFile = outputFile
    request.color = color
    request.isQuiet = quiet
    request.isVerbose = verbose
    return request
  }
}

extension ConfigurationChoice {
  /// Selects the given file, then the one in HAPLAN_CONFIG, then the nearest .haplan.yaml.
  init(asked file: String?) {
    let other = System.environment("HAPLAN_CONFIG").flatMap { $0.isEmpty ? nil : $0 }
    self = (file ?? other).map { .file($0) } ?? .nearest
  }
}

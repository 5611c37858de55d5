package import ClusterModel
internal import InputLoading
package import OutputSupport
internal import ProjectConfig
internal import Rules
internal import Syntax

extension Options {
  /// Returns a command that runs with these options. `words` are its name and its own flags.
  package func command(_ words: [String]) -> SuggestedCommand {
    SuggestedCommand(words + checkFlags, input: commandInput)
  }

  /// Returns the words of the command that suppresses the findings of these rules, or of all if there is none.
  package static func wordsToIgnore(_ rules: [String]) -> [String] {
    let selection = rules.isEmpty ? [] : ["--select", rules.joined(separator: ",")]
    return ["check", "--add-ignore"] + selection + ["--reason", "YOUR REASON"]
  }

  /// Returns a `table` or `report` command that has the requirements and the failure rates of this run.
  package func reviewCommand(_ words: [String]) -> SuggestedCommand {
    let assumptions = failureRates.map { type, rate in "\(type)=\(rate.unavailability)" }
    let assumeFlags = assumptions.sorted().flatMap { ["--assume", $0] }
    return SuggestedCommand(words + surviveFlags + assumeFlags, input: commandInput)
  }

  /// The arguments with which another command reads the same input.
  package var commandInput: CommandInput {
    // The order of the paths changes no result, so it must not change the command.
    var input = CommandInput(paths: paths.sorted())
    input.flags = inputFlags
    input.merges = merges
    input.hasCommands = !collectors.commands.isEmpty
    for host in collectors.hosts { input.destinations[host.name] = host.destination }
    return input
  }

  /// The options without those that only `check` accepts.
  package var withoutCheckOptions: Options {
    var options = self
    options.survive = []
    options.kubernetesVersion = nil
    options.selected = []
    options.ignored = []
    options.severities = [:]
    options.baseline = nil
    options.baselinePath = nil
    return options
  }

  /// Whether a flag states a requirement.
  var hasRequirements: Bool { !survive.isEmpty || takeoverLimit != nil }

  /// Whether a second command would read the same inputs from the flags that `command` writes.
  package var isRepeatable: Bool {
    let readsStandardInput = paths.contains("-")
    let hasLiveOptions = live != LiveOptions()
    return !readsStandardInput && collectors.isEmpty && !hasLiveOptions
  }

  /// The flags that decide how the inputs are read, which every command accepts.
  private var inputFlags: [String] {
    var flags: [String] = []
    switch configuration {
    case .nearest: break
    case .none: flags.append("--isolated")
    case .file(let path): flags += ["--config", path]
    }
    if let profile { flags += ["--profile", profile.rawValue] }
    if isStrict { flags.append("--strict") }
    if let controlPlanes { flags += ["--control-planes", controlPlanes.text] }
    if let asOf { flags += ["--as-of", Timestamp.date(asOf)] }
    return flags + live.flags
  }

  private var surviveFlags: [String] { survive.flatMap { ["--survive", $0.failures.described] } }

  /// The flags that reproduce this run's requirements, rule selection and baseline in `check`.
  private var checkFlags: [String] {
    var flags = surviveFlags
    if let takeoverLimit { flags += ["--failover", GoDuration.format(takeoverLimit)] }
    if let kubernetesVersion { flags += ["--kubernetes-version", kubernetesVersion] }
    if !selected.isEmpty { flags += ["--select", selected.sorted().joined(separator: ",")] }
    if !ignored.isEmpty { flags += ["--ignore", ignored.sorted().joined(separator: ",")] }
    let overrides = severities.map { rule, severity in "\(rule)=\(severity.rawValue)" }
    for override in overrides.sorted() { flags += ["--severity", override] }
    if let baselinePath { flags += ["--baseline", baselinePath] }
    return flags
  }
}

import ArgumentParser
import CheckPipeline
import OutputSupport
import Reports
import Syntax
import SystemCalls

struct WhatIf: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "what-if",
    abstract: "Simulate failures or a network partition.",
    discussion: """
      EXAMPLES
        haplan what-if cluster.yaml                       every single failure
        haplan what-if cluster.yaml --fail a,m3           zone a plus node m3
        haplan what-if cluster.yaml --maintain m1         one failure during a drain
        haplan what-if cluster.yaml --partition 'a|b,c'
        haplan what-if cluster.yaml --fail etcd-leader    the worst such instance
        haplan plan --zones a,b,c | haplan what-if - --partition 'a|b,c'  simulate it
        haplan what-if -o json cluster.yaml --all-pairs

      In --fail TYPE=NAME, TYPE is node, etcd-member, api-server, controller-manager, scheduler, \
      load-balancer, machine, or a failure-domain type from the input, such as zone. \
      A TYPE alone fails the instance whose loss is worst.
      """)

  @Option(name: .output, help: "Output format.")
  var output = PageFormat.text

  @Option(
    help: "Machine, failure domain or TYPE=NAME to fail. Comma-separated or repeated.",
    completion: .custom { words, _, _ in WhatIfQuestion.failures(in: words) })
  var fail: [String] = []

  @Option(help: "Node that is down for maintenance. Comma-separated or repeated.")
  var maintain: [String] = []

  @Option(
    help: """
      Network partition to simulate, such as 'a|b,c'. Each side lists zones or nodes; anything not \
      listed is reachable from all sides.
      """)
  var partition: String?

  @ArgumentParser.Flag(
    help: "Simulate every single failure in turn (default, if no other scenario is given).")
  var allSingle = false

  @ArgumentParser.Flag(help: "Simulate every pair of failures.")
  var allPairs = false

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func validate() throws {
    if allSingle, allPairs {
      throw ValidationError("--all-single and --all-pairs cannot be used together")
    }
    try rejectMachinesGivenAsPaths()
  }

  /// Throws if a name was meant for an option. Otherwise, the result would be that of another scenario.
  private func rejectMachinesGivenAsPaths() throws {
    let strays = input.paths.filter(Self.mayBeMachine)
    guard let stray = strays.first else { return }

    let problem = "there is no file `\(Visible.text(stray))`"
    for (flag, names) in [("--fail", fail), ("--maintain", maintain)] {
      guard let last = names.last else { continue }
      let list = Visible.text(([last] + strays).joined(separator: ","))
      throw ValidationError("\(problem); separate several names with commas, as in \(flag) \(list)")
    }

    let list = Visible.text(strays.joined(separator: ","))
    throw ValidationError("\(problem); to simulate a failure, pass --fail \(list)")
  }

  /// Returns whether an argument is not an input, and so may be the name of a machine or a failure domain.
  private static func mayBeMachine(_ path: String) -> Bool {
    let fileSuffixes = [
      ".yaml", ".yml", ".json", ".ini", ".cfg", ".conf", ".service", ".env", ".tf", ".txt", ".csv",
    ]
    let looksLikeFile = path.hasSubstring("/") || fileSuffixes.contains(where: path.hasSuffix)
    return path != "-" && !path.hasPrefix("live:") && !looksLikeFile && System.kind(of: path) == nil
  }

  func run() throws {
    let request = input.request(live)
    let reading = try request.read()
    var question = WhatIfQuestion()
    question.failures = fail
    question.maintained = maintain
    question.partition = partition
    if allSingle {
      question.requestedSweep = .singles
    } else if allPairs {
      question.requestedSweep = .pairs
    }
    question.groupsFailures = output != .json
    let report: WhatIfReport
    do {
      report = try question.report(of: reading)
    } catch {
      Output.printProblems(of: reading)
      throw error
    }
    let bytes =
      switch output {
      case .text: WhatIfText.render(report, on: request.terminal)
      case .markdown: WhatIfText.markdown(report)
      case .json: WhatIfJSON.form.render(report)
      }
    try Output.keep(request.outputFile, afterProblemsIn: reading)
    try Output.deliver(bytes, to: request.outputFile)
    try Output.exitOnProblems(of: reading)
  }
}

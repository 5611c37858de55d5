import ArgumentParser
import CheckPipeline
import InputLoading
import Syntax

/// The flags that select a running cluster, the user to query it as, and further evidence to collect.
struct LiveFlags: ParsableArguments {
  /// The heading of these options in help.
  static let title = "Running clusters"

  @Option(
    help: "The kubeconfig context to query. Without a path, that cluster is the input.")
  var context: String?

  @Option(
    help: "The kubeconfig file to use.", completion: .file())
  var kubeconfig: String?

  @Option(
    help: "The kubeconfig cluster to use.")
  var cluster: String?

  @Option(
    help: "The kubeconfig user to use.")
  var user: String?

  @Option(
    name: .customLong("as"),
    help: "The user to impersonate.")
  var impersonated: String?

  @Option(
    help: "The timeout for each request or command, such as 5s (default: 20s).")
  var requestTimeout: String?

  @Option(
    name: .customLong("from-command"),
    help: ArgumentHelp(
      "Run this shell command and read its output as an input, again on each retry. Repeatable.",
      valueName: "command"))
  var commands: [String] = []

  @Option(
    name: .customLong("ssh"),
    help: ArgumentHelp(
      """
      Read config, certificates and etcd's status from these machines with your own ssh. \
      `haplan explain ssh` prints the read-only script.
      """, valueName: "host,..."))
  var hostLists: [String] = []

  private var hosts: [String] {
    hostLists.flatMap { $0.split(separator: ",", omittingEmptySubsequences: false) }.map(
      String.init)
  }

  func validate() throws {
    if let host = hosts.first(where: { SSHHost($0) == nil }) {
      throw ValidationError("--ssh requires HOST or USER@HOST, not `\(host)`")
    }
    if hosts.count > SSHHost.maxCount {
      throw ValidationError("--ssh accepts at most \(SSHHost.maxCount) hosts")
    }
  }

  /// The programs to run for further inputs.
  var collectors: Collectors {
    var collectors = Collectors()
    collectors.commands = commands
    collectors.hosts = hosts.compactMap(SSHHost.init).uniqued(by: \.name)
    collectors.progress = LeaseProgress.show
    return collectors
  }

  /// The flags to pass on to kubectl.
  var flags: [String] {
    let all = [
      ("kubeconfig", kubeconfig), ("cluster", cluster), ("user", user), ("as", impersonated),
      ("request-timeout", requestTimeout),
    ]
    return all.compactMap { name, value in value.map { "--\(name)=\($0)" } }
  }

  /// haplan's own timeout. It is a second longer than kubectl's, whose error is more specific.
  var seconds: Int? {
    requestTimeout.flatMap { Self.seconds(in: $0) ?? Int($0) }.flatMap { $0 > 0 ? $0 + 1 : nil }
  }

  /// Sets how a request queries clusters and machines.
  func apply(to request: inout InputRequest) {
    request.options.live.flags = flags
    request.options.live.seconds = seconds ?? request.options.live.seconds
    request.options.collectors = collectors
  }

  /// Parses a Go duration such as `10m` into whole seconds. Returns `nil` if it is invalid.
  static func seconds(in text: String) -> Int? {
    GoDuration.parse(text).map { Int($0 / 1_000_000_000) }
  }

  /// Returns the inputs. A context without a path is one, and so is the current context for the plugin.
  /// `--context` applies to each bare `live:`.
  func paths(_ paths: [String]) -> [String] {
    let live = PathName.live(context: context ?? "")
    if paths.isEmpty { return context != nil || Plugin.isActive ? [live] : [] }
    return paths.map { PathName.liveContext(of: $0) == "" ? live : $0 }
  }

  /// Returns the inputs of a command that is about the present, where `--context` always adds its cluster.
  /// The default is the current context.
  func presentPaths(_ paths: [String]) throws(ValidationError) -> [String] {
    let paths = self.paths(paths)
    let contexts = paths.compactMap(PathName.liveContext)
    guard let context else { return paths.isEmpty ? [PathName.live(context: "")] : paths }
    if contexts.isEmpty { return [PathName.live(context: context)] + paths }
    guard contexts.contains(context) else {
      throw ValidationError(
        "--context \(context) conflicts with live:\(contexts[0]); pass only one")
    }
    return paths
  }
}

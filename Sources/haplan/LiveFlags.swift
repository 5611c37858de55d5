import ArgumentParser
import Syntax

/// kubectl's own flags: which cluster is asked, and as whom.
struct LiveFlags: ParsableArguments {
  @Option(help: "The kubeconfig context to query. Without a path, that cluster is the input.")
  var context: String?

  @Option(help: "The kubeconfig file to use.", completion: .file())
  var kubeconfig: String?

  @Option(help: "The kubeconfig cluster to use.")
  var cluster: String?

  @Option(help: "The kubeconfig user to use.")
  var user: String?

  @Option(name: .customLong("as"), help: "The user to impersonate.")
  var impersonated: String?

  @Option(help: "The timeout for each request, such as 5s (default: 20s).")
  var requestTimeout: String?

  /// The flags as kubectl takes them.
  var flags: [String] {
    let all = [
      ("kubeconfig", kubeconfig), ("cluster", cluster), ("user", user), ("as", impersonated),
      ("request-timeout", requestTimeout),
    ]
    return all.compactMap { name, value in value.map { "--\(name)=\($0)" } }
  }

  /// How long haplan itself waits: a second more than kubectl does, which tells more of the cause.
  var seconds: Int? {
    requestTimeout.flatMap { Self.seconds(in: $0) ?? Int($0) }.flatMap { $0 > 0 ? $0 + 1 : nil }
  }

  /// The whole seconds of a time such as `10m`; `nil` for what is none.
  static func seconds(in text: String) -> Int? {
    (try? GoDuration.parse(text).get()).map { Int($0 / 1_000_000_000) }
  }

  /// The inputs: a context without a path is one, and so is the current context for the plugin.
  func paths(_ paths: [String]) -> [String] {
    if let context { return paths.isEmpty ? ["live:\(context)"] : paths }
    return paths.isEmpty && Plugin.isOn ? ["live:"] : paths
  }
}

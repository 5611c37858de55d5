internal import ClusterModel
internal import Syntax
internal import SystemCalls

/// Runs the user's kubectl against one context.
struct Kubectl {
  typealias Response = Result<[LiveObject], System.Failure>

  private let prefix: [String]
  private let options: LiveOptions

  /// An empty `context` means the current one.
  init(context: String, options: LiveOptions) {
    prefix = ["kubectl"] + options.flags + (context.isEmpty ? [] : ["--context=\(context)"])
    self.options = options
  }

  /// The name of the current context; empty if the kubeconfig has none, as inside a pod.
  var currentContext: String { configuration(["current-context"]) }

  /// The URL of the context's API server or load balancer; empty if the kubeconfig has none.
  var server: String {
    configuration(["view", "--minify", "--output=jsonpath={.clusters[0].cluster.server}"])
  }

  /// The URLs of all clusters in the kubeconfig, starting with `server`.
  var allServers: [String] {
    let all = configuration([
      "view", "--output=jsonpath={range .clusters[*]}{.cluster.server},{end}",
    ])
    return ([server] + all.words(separatedBy: ",")).filter {
      $0.hasPrefix("https://") && !$0.hasSubstring("@")
    }
  }

  private func configuration(_ arguments: [String]) -> String {
    let results = options.host.run([prefix + ["config"] + arguments], timeout(options.seconds))
    guard case .success(let result)? = results.first, result.status == 0 else { return "" }
    return String(decoding: result.output, as: UTF8.self).filter { !$0.isWhitespace }
  }

  /// Sends the requests in parallel, and returns their responses in the same order.
  func get(_ requests: [LiveRequest], seconds: Int = .max) -> [Response] {
    let limit = min(seconds, options.seconds)
    let seconds = timeout(limit)
    let results = options.host.run(requests.map { prefix + $0.kubectlArguments }, seconds)
    return zip(results, requests).map {
      response($0, to: $1, seconds: seconds, isAtDeadline: seconds < limit)
    }
  }

  /// Returns whether a request was sent and got no response in time.
  static func isTimeout(_ failure: System.Failure) -> Bool {
    ["timed out", "timeout", "deadline exceeded"].contains(
      where: failure.message.inLowercase.hasSubstring)
  }

  /// Returns the timeout, shortened to the deadline if there is one.
  private func timeout(_ seconds: Int) -> Int {
    options.deadline.map { min(seconds, max(1, ($0 - options.host.milliseconds() + 999) / 1000)) }
      ?? seconds
  }

  private func response(
    _ result: Result<System.ProcessResult, System.Failure>, to request: LiveRequest, seconds: Int,
    isAtDeadline: Bool
  )
    -> Response
  {
    func failure(_ message: String) -> Response { .failure(System.Failure(message: message)) }
    switch result {
    case .success(let result) where result.status == 0:
      return request.objects(in: result.output).map { .success($0) }
        ?? failure("kubectl's output is truncated")
    case .success(let result):
      let lines = String(decoding: result.errors, as: UTF8.self).split(separator: "\n")
      let error = lines.last { !$0.hasPrefix("Warning") } ?? "exited with status \(result.status)"
      let advice = KnownError.first(in: String(error)).map {
        " (\($0.meaning); \($0.next(hasHosts: options.hasHosts)))"
      }
      return failure("kubectl: \(error)\(advice ?? "")")
    case .failure(let error) where error.isTimeout && isAtDeadline:
      return failure("kubectl timed out after \(seconds) s, at the end of --wait")
    case .failure(let error) where error.isTimeout:
      return failure(
        "kubectl timed out after \(seconds) s (if it needs a login, run `kubectl get nodes` first"
          + (options.hasHosts ? ")" : "; if the API is down, pass --ssh)")
      )
    case .failure:
      let message = "kubectl was not found on the PATH; haplan needs it to query a running cluster"
      return .failure(System.Failure(message: message, isProgramMissing: true))
    }
  }
}

internal import Syntax

/// Which running cluster is asked, in kubectl's own words, and for what.
package struct LiveOptions: Sendable {
  /// Flags that are handed on as they are: `--kubeconfig=…`, `--as=…`.
  package var flags: [String] = []
  /// Machines that are asked about, also where they run nothing of the control plane.
  package var machines: [String] = []
  /// After so long a request is given up.
  package var seconds = 20

  package init() {}
}

/// A running cluster as an input, `live:` or `live:CONTEXT`: what the user's own `kubectl` gives, in one
/// file. Only `get` is asked, and only for the control plane's own objects, so that a cluster of
/// thousands of workers costs no more than a small one.
enum LiveCluster {
  /// One request, and what its answer tells.
  private struct Request {
    let fact: String
    let words: [String]
    /// Whether some clusters have no such objects, or do not know them.
    var isOptional = false
  }

  private static let system = ["--namespace", "kube-system"]

  private static let requests = [
    Request(
      fact: "control-plane nodes",
      words: ["get", "nodes", "--selector", "node-role.kubernetes.io/control-plane"]),
    Request(
      fact: "etcd nodes",
      words: [
        "get", "nodes", "--selector",
        "node-role.kubernetes.io/etcd,!node-role.kubernetes.io/control-plane",
      ]),
    Request(
      fact: "control-plane pods",
      words: system + ["get", "pods", "--selector", "tier=control-plane"]),
    Request(
      fact: "control-plane pods",
      words: system + [
        "get", "pods", "--selector",
        "k8s-app in (kube-apiserver,kube-controller-manager,kube-scheduler,etcd-manager-main),"
          + "tier!=control-plane",
      ], isOptional: true),
    Request(
      fact: "API server health",
      words: system + [
        "get", "leases", "--selector", "apiserver.kubernetes.io/identity=kube-apiserver",
      ]),
    Request(
      fact: "API server health",
      words: [
        "--namespace", "default", "get", "endpointslices", "--selector",
        "kubernetes.io/service-name=kubernetes",
      ]),
    Request(
      fact: "the kubeadm config",
      words: system + ["get", "configmap", "kubeadm-config", "--ignore-not-found"],
      isOptional: true),
  ]

  /// Where no machine has today's role: older releases, RKE, and services that show workers alone.
  private static let older = [
    Request(
      fact: "control-plane nodes",
      words: ["get", "nodes", "--selector", "node-role.kubernetes.io/master"]),
    Request(
      fact: "control-plane nodes",
      words: ["get", "nodes", "--selector", "node-role.kubernetes.io/controlplane"]),
    Request(fact: "nodes", words: ["get", "--raw", "/api/v1/nodes?limit=1"]),
  ]

  /// What only some distributions have, where an answer before names them: k0s and OpenShift list etcd's
  /// members as objects.
  private static let distributions: [(StaticString, [Request])] = [
    ("+k0s", [Request(fact: "etcd members", words: ["get", "etcdmembers.etcd.k0sproject.io"])]),
    (
      "openshift",
      [
        Request(
          fact: "etcd members",
          words: ["--namespace", "openshift-etcd", "get", "configmap", "etcd-endpoints"]),
        Request(
          fact: "etcd members",
          words: ["--namespace", "openshift-etcd", "get", "pods", "--selector", "k8s-app=etcd"]),
      ]
    ),
  ]

  /// Asks the cluster of a context, or of the current one. The file is called by the context; `remarks`
  /// say what could not be had.
  static func read(
    _ path: String, _ options: LiveOptions
  ) throws(System.Failure) -> (path: String, bytes: [UInt8], remarks: [String]) {
    let context = PathName.liveContext(of: path) ?? ""
    let flags = options.flags + (context.isEmpty ? [] : ["--context=\(context)"])
    let machines = options.machines.map {
      Request(fact: "node \($0)", words: ["get", "node", $0, "--ignore-not-found"])
    }
    var asked = requests + machines
    let name = ["kubectl"] + flags + ["config", "current-context"]
    let words = asked.map { command($0, flags) } + (context.isEmpty ? [name] : [])
    var answers = System.run(sideBySide: words, seconds: options.seconds)
    var title = context
    if context.isEmpty, case .ended(let result)? = answers.popLast(), result.status == 0 {
      title = String(decoding: result.output, as: UTF8.self).filter { !$0.isWhitespace }
    }
    if let failure = refusal(answers[0], options) { throw failure }
    func ask(_ further: [Request]) {
      asked += further
      answers += System.run(
        sideBySide: further.map { command($0, flags) }, seconds: options.seconds)
    }
    if case .ended(let result) = answers[0] {
      guard isWhole(result.output) else {
        throw System.Failure(message: "kubectl's output is truncated")
      }
      if isEmpty(result.output) { ask(older) }
    }
    let known = distributions.filter { name, _ in
      answers.contains { answer in
        guard case .ended(let result) = answer else { return false }
        return ByteSearch.contains(name, in: result.output)
      }
    }
    ask(known.flatMap(\.1))
    var bytes: [UInt8] = []
    var missing: [String: String] = [:]
    for (request, answer) in zip(asked, answers) {
      if case .ended(let result) = answer, result.status == 0 {
        guard isWhole(result.output) else {
          missing[request.fact] = "kubectl's output is truncated"
          continue
        }
        if !isEmpty(result.output) { bytes += result.output + [0x0A] }
      } else if !request.isOptional, let failure = refusal(answer, options) {
        missing[request.fact] = failure.message
      }
    }
    return (
      PathName.live(context: title), bytes,
      missing.sorted { $0.key < $1.key }.map { "could not read \($0.key): \($0.value)" }
    )
  }

  private static func command(_ request: Request, _ flags: [String]) -> [String] {
    let format = request.words.contains("--raw") ? [] : ["--output", "json"]
    return ["kubectl"] + flags + request.words + format
  }

  /// Whether nothing is missing at the end: kubectl closes what it prints on a line of its own.
  private static func isWhole(_ answer: [UInt8]) -> Bool {
    guard let end = answer.lastIndex(where: { $0 > 0x20 }) else { return true }
    let isOneLine = answer.firstIndex(of: 0x0A).map { $0 > end } ?? true
    return answer[end] == UInt8(ascii: "}") && (isOneLine || answer[end - 1] == 0x0A)
  }

  /// A list without items.
  private static func isEmpty(_ answer: [UInt8]) -> Bool {
    answer.allSatisfy { $0 <= 0x20 } || ByteSearch.contains("\"items\": []", in: answer)
  }

  /// Why there is no answer, in one line; `nil` where there is one.
  private static func refusal(
    _ answer: System.TimedResult, _ options: LiveOptions
  ) -> System.Failure? {
    switch answer {
    case .ended(let result):
      if result.status == 0 { return nil }
      let lines = String(decoding: result.errors, as: UTF8.self).split(separator: "\n")
      let told = lines.last { !$0.hasPrefix("Warning") } ?? "exited with status \(result.status)"
      return System.Failure(message: "kubectl: \(told)")
    case .tooLate:
      return System.Failure(message: "kubectl timed out after \(options.seconds) s")
    case .failed:
      return System.Failure(
        message: "kubectl was not found on the PATH; haplan needs it to query a running cluster")
    }
  }
}

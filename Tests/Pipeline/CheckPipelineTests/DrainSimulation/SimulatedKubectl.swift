import Foundation
import InputLoading
import Syntax
import TestSupport

@testable import SystemCalls

/// Answers haplan's kubectl commands from a simulated cluster, on a simulated clock. It starts no
/// process. One thread uses it at a time.
final class SimulatedKubectl: @unchecked Sendable {
  /// The failure of every request that contains some words.
  struct Fault {
    enum Kind: CaseIterable { case forbidden, connectionLost, timeout, truncated, noDiscovery }

    let words: String
    let kind: Kind

    private static let required = [
      "get nodes", "role.kubernetes.io/master", "get node ", "get pods", "kube-system get leases",
      "service-name=kubernetes", "service-name=hook", "service-name=hook", "service-name=hook",
      "kubeadm-config", "get services", "--raw /api/v1/nodes/",
    ]
    private static let optional = [
      "webhookconfigurations", "webhookconfigurations", "get namespaces", "--raw /api ",
      "kube-node-lease get leases",
    ]

    init(_ random: inout SeededRandom) {
      words = random.pick(Self.required + Self.optional)
      kind = random.pick(Kind.allCases)
    }

    /// Whether the fault is a role that leaves out an optional rule.
    var isOmittedRule: Bool { kind == .forbidden && Self.optional.contains(words) }
  }

  private let cluster: SimulatedCluster
  private let objects: [SimulatedObject]
  private let routes: [Int]
  private let fault: Fault?
  private var milliseconds = 0
  private var turn = 0

  init(_ cluster: SimulatedCluster, fault: Fault?) {
    (self.cluster, self.fault) = (cluster, fault)
    (objects, routes) = (cluster.objects, cluster.routes())
  }

  var host: LiveHost {
    var host = LiveHost.system
    host.run = { commands, _ in commands.map { self.run(Array($0.dropFirst())) } }
    host.runScript = { commands, _, _, _ in
      commands.map { command in
        let report = self.cluster.report(ofHost: command[command.count - 2])
        return .success(System.ProcessResult(status: 0, output: Array(report.utf8), errors: []))
      }
    }
    host.milliseconds = { self.milliseconds }
    // Longer pauses than haplan asks for save polls, and change no result.
    host.sleep = { self.milliseconds += max($0, 5000) }
    return host
  }

  private func run(_ words: [String]) -> Result<System.ProcessResult, System.Failure> {
    if words.contains("current-context") { return output("simulated") }
    if words.contains("config") { return output("https://10.0.0.100:6443") }
    guard !routes.isEmpty else { return error("Unable to connect to the server: EOF") }
    if let fault, words.joined(separator: " ").hasSubstring(fault.words) {
      return switch fault.kind {
      case .forbidden: error("Error from server (Forbidden): the request is forbidden")
      case .connectionLost: error("Unable to connect to the server: EOF")
      case .timeout: .failure(System.Failure(message: "timed out", code: ETIMEDOUT))
      case .truncated: output("{'apiVersion': 'v1', 'items': [")
      case .noDiscovery: error("error: the server doesn't have a resource type 'things'")
      }
    }
    if let index = words.firstIndex(of: "--raw") { return raw(words[index + 1]) }
    let all = words.contains("leases") ? cluster.leases(at: milliseconds / 1000) : objects
    return words.contains("--field-selector")
      ? Self.get(words, from: []) : Self.get(words, from: all)
  }

  /// Answers `kubectl get` with the objects that the arguments select.
  static func get(_ words: [String], from objects: [SimulatedObject]) -> Result<
    System.ProcessResult, System.Failure
  > {
    func value(of flag: String) -> String? { words.firstIndex(of: flag).map { words[$0 + 1] } }
    let arguments = words.drop { $0 != "get" }.dropFirst()
    let resource = arguments.first?.prefix { $0 != "," } ?? ""
    let names = arguments.dropFirst().prefix { !$0.hasPrefix("-") }
    let node = value(of: "--field-selector")?.split(separator: "=").last
    let found = objects.filter { object in
      object.resource.hasPrefix(resource)
        && (words.contains("--all-namespaces") || object.namespace == value(of: "--namespace"))
        && (names.isEmpty || names.contains(object.name))
        && node.map { object.body.hasSubstring("'nodeName': '\($0)'") } ?? true
        && value(of: "--selector").map { matches($0, object.labels) } ?? true
    }.map(\.json)
    return output(
      names.count == 1
        ? found.joined()
        : "{'apiVersion': 'v1', 'items': [\(found.joined(separator: ", "))], 'kind': 'List'}")
  }

  /// The load balancer uses its backends in turn, and so does an API server with its etcd endpoints.
  private func raw(_ path: String) -> Result<System.ProcessResult, System.Failure> {
    turn += 1
    if path == "/api" {
      let address = cluster.address(ofNode: routes[turn % routes.count])
      return output(
        "{'kind': 'APIVersions', 'serverAddressByClientCIDRs': [{'serverAddress': '\(address):6443'}]}"
      )
    }
    guard path.hasPrefix("/api/v1/nodes") else {
      return error("Error from server (NotFound): the server could not find the resource")
    }
    let hangs = !cluster.usesLocalMember && cluster.members[turn % cluster.members.count] == .frozen
    return hangs
      ? error("Unable to connect to the server: context deadline exceeded")
      : output(objects[0].json)
  }

  private static func matches(_ selector: String, _ labels: [String: String]) -> Bool {
    let halves = selector.split(separator: "(")
    if halves.count == 2 {
      let values = halves[1].prefix { $0 != ")" }.split(separator: ",").map(String.init)
      return labels[String(selector.prefix { $0 != " " })].map(values.contains) ?? false
    }
    return selector.split(separator: ",").allSatisfy { term in
      let pair = term.split(separator: "=").map(String.init)
      if pair.count == 2 { return labels[pair[0]] == pair[1] }
      return term.hasPrefix("!") ? labels[String(term.dropFirst())] == nil : labels[pair[0]] != nil
    }
  }

  private func output(_ text: String) -> Result<System.ProcessResult, System.Failure> {
    Self.output(text)
  }

  /// Returns a successful result with the text, in which single quotes stand for double ones.
  static func output(_ text: String) -> Result<System.ProcessResult, System.Failure> {
    var bytes = Array(text.utf8)
    var index = 0
    while index < bytes.count {
      if bytes[index] == UInt8(ascii: "'") { bytes[index] = UInt8(ascii: "\"") }
      index += 1
    }
    return .success(System.ProcessResult(status: 0, output: bytes, errors: []))
  }

  private func error(_ text: String) -> Result<System.ProcessResult, System.Failure> {
    .success(System.ProcessResult(status: 1, output: [], errors: Array(text.utf8)))
  }
}

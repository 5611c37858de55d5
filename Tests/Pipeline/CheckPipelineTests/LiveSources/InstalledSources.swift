import CheckPipeline
import Foundation
import InputLoading
import PipelineTestSupport
import ProjectConfig

@testable import SystemCalls

/// The ways in which haplan can read an installed cluster. No program opens a connection.
struct InstalledSources {
  enum Source: Hashable { case disk, ssh, dump, live }

  private let cluster: InstalledCluster
  private let directory: TestRepository
  /// The output of the real script on each machine's files.
  let reports: [String: [UInt8]]

  init(_ cluster: InstalledCluster) throws {
    self.cluster = cluster
    let items = cluster.objects.map(\.json).joined(separator: ",\n").replacing("'", with: "\"")
    let dump = #"{"apiVersion": "v1", "kind": "List", "items": [\#(items)]}"#
    directory = try TestRepository([("dump.json", dump)])
    var reports: [String: [UInt8]] = [:]
    for (host, files) in cluster.files {
      // Only the script can tell that an RKE2 agent's server unit is unused, so the scan skips agents.
      let root = (cluster.isRancher && host == "w1" ? "agents/" : "hosts/") + host
      for (path, text) in files { try directory.write(root + path, text) }
      let clients = try Self.addEtcdAnswers(of: cluster, on: host, to: directory)
      reports[host] = try HostScriptRunner.run(
        on: "\(directory.path)/\(root)", named: host, standIns: clients)
    }
    self.reports = reports
  }

  /// Saves etcd's answers next to a machine's files, and returns the client that the layout has
  /// there. With `listen-client-http-urls`, only that port has the gateway (etcd server/embed/serve.go).
  private static func addEtcdAnswers(
    of cluster: InstalledCluster, on host: String, to directory: TestRepository
  ) throws -> String {
    guard let own = cluster.etcdHosts.firstIndex(of: host).map({ $0 + 1 }) else { return "" }
    let statuses = (cluster.layout == .k3s ? [own] : [1, 2, 3]).map {
      #"{"Endpoint":"\#(cluster.url(ofMember: $0))","Status":\#(cluster.status(ofMember: $0))}"#
    }
    let all = "[\(statuses.joined(separator: ","))]"
    try directory.write("hosts/\(host)/etcdctl/member-list", cluster.memberList + "\n")
    try directory.write("hosts/\(host)/etcdctl/endpoint-status", all + "\n")
    guard cluster.layout == .k3s else {
      return """
        etcdctl() {
          case $* in *--key=/*) ;; *) return 1 ;; esac
          case $1 in member) echo '\(cluster.memberList)' ;; *) echo '\(all)' ;; esac
        }
        """
    }
    return """
      curl() {
        case $* in
        *--key*127.0.0.1:2382/v3/cluster/member/list) echo '\(cluster.memberList)' ;;
        *--key*127.0.0.1:2382/v3/maintenance/status) echo '\(cluster.status(ofMember: own))' ;;
        *) return 22 ;;
        esac
      }
      """
  }

  func options(_ sources: Set<Source>) -> Options {
    var options = Options()
    (options.jobs, options.configuration, options.asOf) = (1, .none, SampleCertificate.now)
    if sources.contains(.live) { options.paths.append("live:") }
    if sources.contains(.dump) { options.paths.append("\(directory.path)/dump.json") }
    if sources.contains(.disk) {
      options.paths.append("\(directory.path)/hosts")
      options.merges = true
    }
    if sources.contains(.ssh) { options.collectors.hosts = cluster.hosts.compactMap(SSHHost.init) }
    options.live.host.runScript = { [reports] commands, _, _, _ in
      commands.map {
        .success(
          System.ProcessResult(status: 0, output: reports[$0[$0.count - 2]] ?? [], errors: []))
      }
    }
    options.live.host.run = {
      [objects = cluster.objects, size = cluster.databaseSize] commands, _ in
      commands.map { words in
        if words.contains("current-context") { return SimulatedKubectl.output("site") }
        if words.contains("/metrics") {
          return SimulatedKubectl.output(
            "apiserver_storage_size_bytes{storage_cluster_id='etcd-0'} \(size)\n")
        }
        return words.contains("config")
          ? SimulatedKubectl.output("") : SimulatedKubectl.get(words, from: objects)
      }
    }
    return options
  }
}

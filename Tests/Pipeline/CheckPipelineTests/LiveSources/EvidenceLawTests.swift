import CheckPipeline
import ClusterModel
import FaultTolerance
import InputLoading
import PipelineTestSupport
import ProjectConfig
import Reports
import Rules
import Syntax
import TestSupport
import Testing

@testable import SystemCalls

/// The laws on sources of evidence, over the layouts that installers write.
@Suite struct EvidenceLawTests {
  /// The result of `check` and `can-drain --quick` for one choice of sources.
  private struct Result {
    let report: CheckReport
    /// The machines that may be drained.
    let yeses: Set<String>

    init(_ options: Options) {
      let reading = Reading.read(options)
      report = Checking.report(of: reading, options: options)
      yeses = Set(
        ["m1", "m2", "lb1"].filter { machine in
          var question = DrainQuestion(machines: [machine])
          question.query.isQuick = true
          return question.report(of: reading).status == .yes
        })
    }

    /// The rules with findings. Once every worker is known, that of one kubelet is about all of them.
    var rules: Set<String> {
      Set(
        report.findings.map {
          $0.rule == "workers-on-one-api-server" ? "client-on-one-api-server" : $0.rule
        })
    }

    var summaries: [Summary] { report.clusters.map(\.summary) }

    /// The findings, problems and verdicts, without their locations.
    var answer: [String] {
      report.findings.map { "\($0.severity) \($0.rule): \($0.message)" }.sorted()
        + report.problems.problems.map(\.problem.message) + summaries.map(\.headline)
    }

    /// Returns whether the summary says that it had no evidence of this kind.
    func admitsGap(in place: InstalledFault.Place) -> Bool {
      let gaps = summaries.flatMap { $0.notChecked.map(\.text) + $0.unknown.map(\.text) }
      let words =
        switch place {
        case .api: "live:"
        case .certificates: "certificates"
        case .etcd: "etcd space"
        case .etcdConfig, .kubeconfigs, .loadBalancers: "config files"
        }
      return gaps.contains {
        $0.contains(words) || place == .loadBalancers && $0 == "the load balancer"
      }
    }
  }

  private func check(_ cluster: InstalledCluster, fault: InstalledFault?) throws {
    let sources = try InstalledSources(cluster)
    let name = "\(cluster.layout), \(fault?.rule ?? "healthy")"
    let (ssh, live) = (Result(sources.options([.ssh])), Result(sources.options([.live])))
    let both = Result(sources.options([.live, .ssh]))
    #expect(ssh.answer == Result(sources.options([.disk])).answer, "\(name)")
    // A dump has no metrics.
    #expect(
      fault?.place == .etcd || live.answer == Result(sources.options([.dump])).answer, "\(name)")
    for (host, report) in sources.reports {
      let text = String(decoding: report, as: UTF8.self)
      #expect(!text.hasSubstring("Tr0ub4d") && !text.hasSubstring("intranet"), "\(name): \(host)")
    }
    #expect(both.rules.isSuperset(of: ssh.rules.union(live.rules)), "\(name)")
    guard let fault else {
      for result in [ssh, live, both] {
        #expect(result.report.problems.isEmpty, "\(name): \(result.answer)")
        #expect(
          !result.report.findings.contains { $0.severity == .error }
            && result.summaries.count == 1 && result.summaries[0].standing != .fatal,
          "\(name): \(result.answer)")
      }
      #expect(both.yeses.isSuperset(of: ["m1", "m2"]), "\(name)")
      return
    }
    #expect(both.rules.contains(fault.rule), "\(name): \(both.answer)")
    for result in [ssh, live] where !result.rules.contains(fault.rule) {
      // The hosts alone do not show the endpoint.
      let needsBoth = fault.rule == "certificate-lacks-endpoint" && result.admitsGap(in: .api)
      #expect(result.admitsGap(in: fault.place) || needsBoth, "\(name): \(result.answer)")
    }
    // A refusal that is due to the fault must survive more evidence.
    let healthy = try Self.healthyYeses(cluster.layout)
    #expect(both.yeses.isDisjoint(with: healthy.subtracting(live.yeses)), "\(name)")
  }

  private static func healthyYeses(_ layout: InstalledCluster.Layout) throws -> Set<String> {
    var cluster = InstalledCluster(layout)
    cluster.files = [:]
    return Result(try InstalledSources(cluster).options([.live])).yeses
  }

  @Test(arguments: InstalledCluster.Layout.allCases.sampled)
  func `a healthy cluster is clean from every source`(_ layout: InstalledCluster.Layout) throws {
    try check(InstalledCluster(layout), fault: nil)
  }

  @Test(arguments: InstalledCluster.Layout.allCases.sampled)
  func `sources agree on each fault, and more evidence loses nothing`(
    _ layout: InstalledCluster.Layout
  ) throws {
    var count = 0
    for fault in InstalledFault.all.sampled(every: 37).sliced {
      var cluster = InstalledCluster(layout)
      guard fault.inject(&cluster) else { continue }
      count += 1
      try check(cluster, fault: fault)
    }
    Sample.expectCases(count, atLeast: 12)
  }

  /// Returns the path at which a machine has a file of this name, if the script reads it.
  private static func installedPath(_ name: String) -> String? {
    let programs = Component.allCases.map(\.program)
    if (programs + ["k3s", "rke2-server"]).contains(where: { name == "\($0).service" }) {
      return "/etc/systemd/system/\(name)"
    }
    if (programs + ["kube-vip"]).contains(where: { name == "\($0).yaml" }) {
      return "/etc/kubernetes/manifests/\(name)"
    }
    return ["haproxy.cfg", "nginx.conf", "keepalived.conf"].contains(name)
      ? "/etc/\(PathName.stem(name))/\(name)" : nil
  }

  @Test func `every rule finds the same in a collected file as on disk`() throws {
    var rules: Set<String> = []
    for about in Catalog.rules.map({ $0.about }).sliced {
      if Sample.hasEnough(rules.count) { break }
      for example in about.examples where example.verdict == .bad {
        let all = example.beside.merging([example.fileName: example.text]) { $1 }
        let repository = try TestRepository([])
        var (hosts, others): (Set<String>, [String]) = ([], [])
        for (path, text) in all {
          let host = PathName.directory(of: path).map { String($0.prefix { $0 != "/" }) } ?? "h1"
          let installed = Self.installedPath(PathName.base(path)).map { "hosts/\(host)\($0)" }
          try repository.write(installed ?? path, text.filter { !"⟦⟧".contains($0) })
          if installed == nil { others.append(path) } else { hosts.insert(host) }
        }
        // No machine has a file with the pods of several machines.
        guard !hosts.isEmpty, !example.text.contains("\n---"),
          others.allSatisfy({ $0 == "cluster.yaml" })
        else { continue }
        var ssh = Options()
        (ssh.jobs, ssh.configuration) = (1, .none)
        ssh.paths = others.map { "\(repository.path)/\($0)" }
        var disk = ssh
        (disk.paths, disk.merges) = (ssh.paths + ["\(repository.path)/hosts"], true)
        ssh.collectors.hosts = hosts.sorted().compactMap(SSHHost.init)
        let reports = try hosts.sorted().map {
          try HostScriptRunner.run(on: "\(repository.path)/hosts/\($0)", named: $0)
        }
        ssh.live.host.runScript = { _, _, _, _ in
          reports.map { .success(System.ProcessResult(status: 0, output: $0, errors: [])) }
        }
        let (collected, saved) = (Result(ssh), Result(disk))
        #expect(collected.rules == saved.rules, "\(about.name): \(collected.answer)")
        rules.formUnion(saved.rules)
      }
    }
    if !Sample.isPartial { print("rules compared between --ssh and disk: \(rules.count)") }
    Sample.expectCases(rules.count, atLeast: 40)
  }
}

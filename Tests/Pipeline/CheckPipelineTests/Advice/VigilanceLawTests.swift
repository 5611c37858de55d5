import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import PipelineTestSupport
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Following haplan's advice never switches a check off.
@Suite struct VigilanceLawTests {
  private typealias Files = [(path: String, text: String)]

  /// Returns the files without a machine: its own files, its items in lists, and its other lines.
  private func removing(_ words: [String], from files: Files) -> Files {
    func mentions(_ text: String) -> Bool {
      text.split { !$0.isLetter && !$0.isNumber && !".-_".contains($0) }.contains {
        words.contains(String($0))
      }
    }
    return files.filter { !mentions($0.path) }.map { path, text in
      guard !path.hasSuffix(".haplan.yaml") else { return (path, text) }
      let shortened = words.reduce(text) { $0.replacingOccurrences(of: ", \"\($1)\"", with: "") }
      return (
        path,
        shortened.components(separatedBy: "\n").filter { !mentions($0) }.joined(separator: "\n")
      )
    }
  }

  @Test func `a removal that is noticed without the next step is noticed with it`() throws {
    var noticed = 0
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(noticed) { break }
      guard let cluster = item.cluster, item.reading.faults.isEmpty else { continue }
      let summary = Assessment(cluster).summaryWithoutFix
      // The other steps add to the very files that list the machines.
      let step = (summary.next + summary.furtherSteps).first {
        if case .declare = $0 { true } else { false }
      }
      var taker = StepTaker(item, cluster, options: Options())
      guard let step, taker.take(step) else { continue }
      let declared = try LawCase(item.name, taker.files)
      let machines = [
        cluster.controlPlaneNodes.dropFirst().last.map { [$0.name] + $0.addresses.map(\.value) },
        cluster.balancers.dropFirst().last.map { [$0.program?.name ?? $0.name] },
      ]
      for words in machines.compactMap(\.self) {
        let plain = try LawCase(item.name, removing(words, from: item.files))
        guard plain.cluster != nil, plain.isWorse(than: item) else { continue }
        noticed += 1
        let after = try LawCase(item.name, removing(words, from: taker.files))
        // A declared path that is gone fails the run.
        guard after.reading.faults.isEmpty, after.reading.problems.isEmpty else { continue }
        #expect(after.isWorse(than: declared), "diff, without \(words): \(declared.comment)")
        let warns = [plain, after].map { $0.check.findings.contains { $0.severity >= .warning } }
        #expect(!warns[0] || warns[1], "check, without \(words): \(declared.comment)")
      }
    }
    Sample.expectCases(noticed, atLeast: 30)
  }

  @Test func `a typo does not hide a file from a scan`() throws {
    let item = try LawCase("typo", [("prod.yaml", "masters: 2\nectd: stacked\n")])
    #expect(item.check.findings.contains { $0.message.contains("`ectd` was read as `etcd`") })
    #expect(item.check.findings.contains { $0.rule == "etcd-two-members" })
  }

  @Test(arguments: [
    ("Vagrantfile", "config.vm.provision 'shell', inline: 'curl -sfL https://get.k3s.io | sh -'\n"),
    ("extra.yml", "loadbalancer_apiserver: {address: 10.6.0.9, port: 6443}\n"),
    ("patches/vip.yaml", "machine:\n  network:\n    interfaces:\n    - vip: {ip: 10.6.0.9}\n"),
  ])
  func `a scan names the config that it cannot evaluate`(path: String, text: String) throws {
    let item = try LawCase(path, [(path, text)])
    #expect(item.reading.models.isEmpty && item.check.uncheckedPaths.count == 1)
  }

  @Test(arguments: [
    ("chart/values.yaml", "masters: 2\netcd: stacked\nimage: {repository: shop}\n"),
    ("group_vars/all.yml", "masters: 2\netcd: stacked\n"),
    ("prod.yaml", "kind: Tenant\nmasters: 2\netcd: stacked\n"),
  ])
  func `another tool's file is checked once it is passed by name`(path: String, text: String) throws
  {
    let repository = try TestRepository([(path, text)])
    #expect(repository.read().unchecked.contains { $0.reason.contains("pass it by name") })

    let report = Checking.report(of: repository.read([path]), options: Options())
    #expect(report.findings.contains { $0.rule == "etcd-two-members" })
  }

  @Test(arguments: [
    ("prod.yaml", "masters: 2\n"),
    ("hosts.ini", "[kube_heads]\na ansible_host=10.0.0.1\nb ansible_host=10.0.0.2\n"),
  ])
  func `the advice for an unchecked file gets it checked`(path: String, text: String) throws {
    let before = try LawCase(path, [(path, text)])
    let notice = try #require(
      (before.reading.unchecked.map(\.1) + before.reading.notices(isVerbose: false)).first {
        $0.contains("add `")
      })
    let pasted = String(notice.components(separatedBy: "add `")[1].prefix { $0 != "`" }) + "\n"
    let isEntry = pasted.contains("clusters")
    #expect(isEntry || before.check.uncheckedPaths.count == 1)
    let after = try LawCase(
      path,
      isEntry
        ? [(path, text), (".haplan.yaml", pasted.replacing(before.directory + "/", with: ""))]
        : [(path, pasted + text)])
    #expect(after.check.findings.contains { $0.rule == "etcd-two-members" }, after.comment)
  }
}

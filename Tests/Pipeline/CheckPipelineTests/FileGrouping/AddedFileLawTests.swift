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

/// A cluster's faults depend neither on a load balancer's config nor on how its files are passed.
@Suite struct AddedFileLawTests {
  private typealias Files = [(path: String, text: String)]

  private static func flagRules(in item: LawCase) -> Set<String> {
    let rules = item.check.findings.filter { $0.severity > .note }.map(\.rule)
    return Set(
      rules.filter { ["etcd-servers", "leader-elect"].contains(where: $0.hasPrefix) })
  }

  private static func haproxy(routingTo hosts: [String]) -> String {
    "listen kube-apiserver\n  bind :8443\n  mode tcp\n"
      + hosts.enumerated().map { "  server api\($0) \($1):6443 check\n" }.joined()
  }

  /// Returns the usual ways to keep one faulty config for all nodes.
  private static func layouts(of hosts: [String], listing member: String) -> [Files] {
    let peers = hosts.enumerated().map { "api\($0)=http://\($1):2380" }.joined(separator: ",")
    let commands = [
      ("etcd", "--name=${NAME} --initial-cluster=\(peers)"),
      ("kube-apiserver", "--advertise-address=${IP} --etcd-servers=http://\(member):2379"),
      ("kube-scheduler", "--leader-elect-lease-duration=5s"),
    ]
    let script = "#!/bin/sh\n" + commands.map { "\($0) \($1) &\n" }.joined()
    let scripts: [Files] = ["up.sh", "scripts/04-up.sh", "controllers/up.sh"].map { [($0, script)] }
    return scripts
      + ["", "units/", "master/", "roles/master/files/"].map { directory in
        commands.map {
          ("\(directory)\($0).service", "[Service]\nExecStart=/usr/bin/\($0) \($1)\n")
        }
      }
  }

  @Test(arguments: ["haproxy.cfg", "lb/haproxy.cfg"])
  func `a load balancer hides no fault in config for all nodes`(path: String) throws {
    let hosts = (1...3).map { "10.2.0.\($0)" }
    for files in hosts.flatMap({ Self.layouts(of: hosts, listing: $0) }).sampled.sliced {
      let before = Self.flagRules(in: try LawCase("before", files))
      let after = try LawCase("after", files + [(path, Self.haproxy(routingTo: hosts))])
      #expect(before.count > 1 && before.isSubset(of: Self.flagRules(in: after)), after.comment)
    }
  }

  @Test func `adding a load balancer removes no finding about --etcd-servers or leases`() throws {
    var count = 0
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(count) { break }
      guard let cluster = item.cluster, cluster.balancers.isEmpty else { continue }
      let nodes = cluster.controlPlaneNodes.compactMap(\.address?.value)
      let members = cluster.etcd.members.compactMap {
        $0.peerURLs.first.flatMap { EndpointURL.parse($0.value)?.host }
      }
      let hosts = [nodes, members].first { $0.count > 1 } ?? (1...3).map { "10.2.0.\($0)" }
      let before = Self.flagRules(in: item)
      // Any real config takes the place of pages, samples and templates.
      let isConfig = !item.files.contains { PathName.isPage($0.path) || $0.path.hasSuffix(".j2") }
      guard !before.isEmpty, isConfig else { continue }

      let after = try LawCase(
        item.name, item.files + [("haproxy.cfg", Self.haproxy(routingTo: hosts))])
      #expect(before.isSubset(of: Self.flagRules(in: after)), after.comment)
      count += 1
    }
    Sample.expectCases(count, atLeast: 25)
  }

  @Test func `the files of one cluster give the same answer by name as by directory`() throws {
    func answer(_ reading: Reading) -> [String] {
      let findings = Checking.report(of: reading, options: Options()).findings
      // A placeholder is meant to be more severe in a file that was passed by name.
      return reading.describedClusters.map { Assessment($0).verdict }
        + findings.map { $0.rule == "placeholder-left" ? $0.rule : "\($0.severity) \($0.rule)" }
        .sorted()
    }

    var count = 0
    for item in LawCorpus.examples where item.cluster != nil && item.files.count > 1 {
      let repository = try TestRepository(item.files)
      let names = item.files.map(\.path).filter {
        !$0.hasSuffix(".haplan.yaml") && !PathName.isPage($0)
      }
      let expected = answer(repository.read())
      #expect(answer(repository.read(names)) == expected, "\(item.name)")
      #expect(answer(repository.read(names.reversed())) == expected, "\(item.name)")
      count += 1
    }
    Sample.expectCases(count, atLeast: 15)
  }

  @Test func `specs, and two versions of one file, stay separate`() throws {
    let spec = "masters: 3\netcd: stacked\n"
    let unit = "[Service]\nExecStart=/usr/bin/kube-apiserver --advertise-address=10.2.0.1\n"
    let inputs: [Files] = [
      [("a.yaml", spec), ("b.yaml", spec)], [("a.service", unit), ("b.service", unit)],
    ]
    for files in inputs {
      #expect(try TestRepository(files).read(files.map(\.path)).describedClusters.count == 2)
    }
  }
}

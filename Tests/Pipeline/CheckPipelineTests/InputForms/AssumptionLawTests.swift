import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// An answer rests on the facts, not on how they are divided into files or on which of them are assumed.
@Suite struct AssumptionLawTests {
  private typealias Files = [(path: String, text: String)]

  /// Returns the verdicts, and the rules of the errors and warnings.
  private func answer(_ item: LawCase, withSeverities: Bool = true) -> [String] {
    let report = item.check
    let rules = report.findings.filter { $0.severity > .note }.map {
      $0.rule + (withSeverities ? " \($0.severity)" : "")
    }
    return report.clusters.map(\.verdict).sorted() + Set(rules).sorted()
      + ["\(item.reading.problems.count) problems"]
  }

  // MARK: Files

  /// Whether a file has only objects that tools accept in any grouping. kubeadm and k0sctl read one file,
  /// a component names its config files, and the kubelet skips some manifests by name.
  private static func hasObjects(_ file: (path: String, text: String)) -> Bool {
    let groups = ["kops", "cluster.x-k8s.io", "haplan.dev", "v1\nkind: Node\n", "v1\nkind: List\n"]
    return file.path.hasSuffix(".yaml") && !file.text.contains("{{")
      && documents(in: file.text).allSatisfy { document in
        document.firstMatch(of: /(?m)^apiVersion: (.*\n.*\n)/).map { match in
          groups.contains { match.1.contains($0) }
        } ?? false
      }
  }

  private static func documents(in text: String) -> [String] {
    ("\n" + text).components(separatedBy: "\n---\n").filter { !$0.allSatisfy(\.isWhitespace) }
      .map { $0.trimmingCharacters(in: .newlines) + "\n" }
  }

  private static func split(_ files: Files) -> Files {
    files.flatMap { file in
      guard hasObjects(file) else { return [file] }
      return documents(in: file.text).enumerated().map { index, text in
        let suffix = index == 0 ? "" : "." + String(repeating: "x", count: index)
        return (path: "\(file.path.dropLast(5))\(suffix).yaml", text: text)
      }
    }
  }

  private static func joined(_ files: Files) -> Files {
    var result: Files = []
    for file in files {
      let directory = PathName.directory(of: file.path)
      let first = result.firstIndex {
        hasObjects($0) && PathName.directory(of: $0.path) == directory
      }
      if let first, hasObjects(file) {
        result[first].text += "---\n" + file.text
      } else {
        result.append(file)
      }
    }
    return result
  }

  @Test func `splitting or joining objects changes no answer`() throws {
    let inputs =
      AnswerTests.cases.sliced.map { ($0.title, $0.files) }
      + LawCorpus.examples.map { ($0.name, $0.files) }
    let variants = inputs.flatMap { name, files in
      // A declaration and a kustomization list files by name.
      let isListed = files.contains { $0.path.contains(/\.haplan\.yaml|kustomization/) }
      let others = isListed ? [] : [Self.split(files), Self.joined(files)]
      return others.filter { $0.count != files.count }.map { (name, files, $0) }
    }
    for (name, files, variant) in variants.sampled(every: 47) {
      let other = try LawCase(name, variant)
      #expect(answer(other) == answer(try LawCase(name, files)), other.comment)
    }
    Sample.expectCases(variants.count, atLeast: 20)
  }

  @Test(arguments: (0..<40 as Range<UInt64>).sampled.sliced)
  func `etcd statuses give one answer in one file or in several`(seed: UInt64) throws {
    var random = SeededRandom(seed)
    let isSplit = random.oneIn(3)
    let leader = random.pick([0, 1, 1, 2])
    let rows = (1...3).map { number in
      let applied = random.oneIn(4) && number != leader ? 20_000 : 90_000
      return """
        [{"Endpoint":"https://10.3.0.\(number):2379","Status":{"header":{"cluster_id":\
        \(isSplit ? number : 7),"member_id":\(number),"revision":5,"raft_term":4},"version":"3.5.21",\
        "dbSize":20480,"leader":\(isSplit ? number : leader),"raftIndex":\(applied),"raftTerm":4,\
        "raftAppliedIndex":\(applied)}}]

        """
    }
    let whole = "[" + rows.map { $0.dropFirst().dropLast(2) }.joined(separator: ",") + "]\n"
    let inputs = [
      [("status.json", whole)], [("status.txt", rows.joined())],
      rows.enumerated().map { ("status-\($0).json", $1) },
    ]
    let answers = try inputs.map { files in
      let item = try LawCase("seed \(seed)", files)
      return answer(item) + item.check.clusters.compactMap(\.summary.now)
    }
    #expect(answers[1] == answers[0] && answers[2] == answers[0])
    #expect(answers[0].joined().contains("split into 3") == isSplit)
  }

  // MARK: Assumptions

  /// Returns the case with an assumption stated as a fact; `nil` if this test cannot state it.
  private func stating(_ assumption: Assumption, in item: LawCase, _ cluster: Cluster) throws
    -> LawCase?
  {
    var taker = StepTaker(item, cluster, options: Options())
    let path = item.reading.file(cluster.anchor.file)?.path ?? ""
    switch assumption {
    case .nodesFound(let count): _ = taker.take(.passNodeCount(count))
    case .allEtcdEndpoints:
      _ = taker.take(.addAPIServerConfig(nodes: [], config: nil))
      var files = taker.files
      files[files.count - 1].text = files[files.count - 1].text.replacing(
        "--etcd-servers=",
        with: "--etcd-cafile=/a --etcd-certfile=/b --etcd-keyfile=/c --etcd-servers=")
      return try LawCase(item.name, files)
    case .etcdTopology(let topology):
      let files = item.files.map {
        (path: $0.path, text: $0.text + (path.hasSuffix($0.path) ? "topology: \(topology)\n" : ""))
      }
      return try LawCase(item.name, files)
    default: return nil
    }
    return try LawCase(item.name, taker.files, options: taker.options)
  }

  /// A finding about machines that were only found is at most a warning, so its severity may rise. A
  /// requirement that rested on the assumption may become proven.
  @Test func `stating an assumed fact changes only the assumptions`() throws {
    var compared = 0
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(compared) { break }
      guard let cluster = item.cluster, cluster.stated.declaration == nil else { continue }
      for assumption in Assessment(cluster).summaryWithoutFix.assumed {
        guard let stated = try stating(assumption, in: item, cluster) else { continue }
        let answers = [item, stated].map { answer($0, withSeverities: false) }
        let onceProven = answers[0].filter { $0 != "requirement-unproven" }
        #expect(answers[1] == answers[0] || answers[1] == onceProven, stated.comment)
        let left = stated.cluster.map { Assessment($0).summaryWithoutFix.assumed }
        #expect(left?.contains(assumption) == false, stated.comment)
        compared += 1
      }
    }
    Sample.expectCases(compared, atLeast: 190)
  }

  @Test func `a declaration that is pasted unchanged adds no machine and no zone`() throws {
    func counts(_ cluster: Cluster) -> [Int] {
      let shared = cluster.balancers.filter { $0.kind != .nodeLocal && $0.node == nil }
      let zones = cluster.places.filter { $0.level == "zone" }.flatMap(\.names)
      return [
        cluster.controlPlaneNodes.count, Set(shared.map { $0.program?.name ?? $0.name }).count,
        Set(zones).count,
      ]
    }
    var pasted = 0
    for item in LawCorpus.examples + LawCorpus.recorded {
      if Sample.hasEnough(pasted) { break }
      guard let cluster = item.cluster, item.reading.faults.isEmpty else { continue }
      for step in Assessment(cluster).summaryWithoutFix.next {
        var taker = StepTaker(item, cluster, options: Options())
        guard !step.settings.isEmpty, taker.take(step) else { continue }
        pasted += 1
        // A placeholder that is pasted as it is makes the input invalid, and so claims nothing.
        let result = try LawCase(item.name, taker.files, options: taker.options)
        guard result.reading.faults.isEmpty, let after = result.cluster else { continue }
        // The taker fills in the least number of nodes and zones.
        #expect(
          zip(counts(cluster), counts(after)).allSatisfy { $1 <= max(1, $0) },
          "\(counts(cluster)) became \(counts(after)): \(step.yaml ?? "") \(item.comment)")
      }
    }
    Sample.expectCases(pasted, atLeast: 100)
  }

  @Test(arguments: [
    ("a named endpoint", Assumption.forwardedEndpoint("api.example:6443", ports: [9443])),
    ("No etcd member has", .etcdNetwork(memberAddress: "10.5.0.1", nodeAddress: "10.6.0.1")),
  ])
  func `a default that raises a tolerance is stated`(title: String, assumption: Assumption) throws {
    let recorded = try #require(AnswerTests.cases.first { $0.title.contains(title) })
    let cluster = try #require(try LawCase(title, recorded.files).cluster)
    #expect(Assessment(cluster).summaryWithoutFix.assumed.contains(assumption))
  }
}

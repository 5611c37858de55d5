import CheckPipeline
import ClusterModel
import FaultTolerance
import Foundation
import PipelineTestSupport
import Reports
import Syntax
import TestSupport
import Testing

/// Properties of cluster assembly that hold for every recorded case.
@Suite struct AssemblyLawTests {
  /// Every fourth recorded case, or all of them if HAPLAN_LONG_TESTS is set.
  static let cases = AnswerTests.cases.enumerated().filter { index, _ in
    ProcessInfo.processInfo.environment["HAPLAN_LONG_TESTS"] != nil || index.isMultiple(of: 4)
  }.map(\.element)

  private static let neighbor = "zother/hosts.ini"
  private static let inventory = """
    [kube_control_plane]
    zq1 ansible_host=172.29.201.1
    zq2 ansible_host=172.29.201.2
    zq3 ansible_host=172.29.201.3

    [etcd:children]
    kube_control_plane

    """

  /// Returns the files and the verdict of each cluster and fragment, except for the neighbor's.
  private static func models(in reading: Reading) -> [String] {
    reading.models.compactMap { cluster in
      let paths = cluster.files.compactMap { reading.file($0)?.path }
      if paths.count == 1, paths[0].hasSuffix(neighbor) { return nil }
      return "\(paths): \(Assessment(cluster).verdict)"
    }
  }

  @Test(arguments: cases.sampled(every: 97).sliced)
  func `an unrelated cluster changes nothing unless a rule is named`(_ item: AnswerTests.Case)
    throws
  {
    let repository = try TestRepository(item.files.map { ("site/\($0)", $1) })
    let alone = repository.read()
    Self.checkMachineNames(in: alone)
    try repository.write(Self.neighbor, Self.inventory)
    let together = repository.read()
    let (before, after) = (repository.outcomes(of: alone), repository.outcomes(of: together))
    #expect(after[Self.neighbor] == "member [primary]")
    let files = together.models.map { $0.files.compactMap { together.file($0)?.path } }
    #expect(files.contains(["\(repository.path)/\(Self.neighbor)"]), "nothing joins the neighbor")
    let changed = before.filter { after[$0.key] != $0.value }
    if changed.isEmpty { #expect(Self.models(in: alone) == Self.models(in: together)) }
    for path in changed.keys where after[path]?.hasSuffix("[included]") != true {
      // The tables of a README are read only if no config file has any facts.
      if path == "site/README.md", after[path] == nil { continue }
      let rule = try #require(after[path]?.split(separator: " ").last, "\(path) has no outcome")
      #expect(
        together.notices(isVerbose: true).contains { $0.contains(rule.dropFirst().dropLast()) },
        "\(path) \(rule)")
    }
  }

  @Test(arguments: AnswerTests.cases.filter { $0.files.count > 1 }.sampled(every: 97).sliced)
  func `the order of paths changes nothing`(_ item: AnswerTests.Case) throws {
    let repository = try TestRepository(item.files.reversed())
    let paths = Set(item.files.map { String($0.path.prefix { $0 != "/" }) }).sorted()
    let (forward, backward) = (repository.read(paths), repository.read(paths.reversed()))
    #expect(Self.models(in: forward) == Self.models(in: backward))
    #expect(forward.notices(isVerbose: true) == backward.notices(isVerbose: true))
  }

  /// No machine is named after a variable, a command substitution or a documentation directory.
  private static func checkMachineNames(in reading: Reading) {
    for name in reading.describedClusters.flatMap(\.nodes).map(\.name) {
      #expect(!name.contains { "$`{<".contains($0) } && name != "docs", "\(name)")
    }
  }
}

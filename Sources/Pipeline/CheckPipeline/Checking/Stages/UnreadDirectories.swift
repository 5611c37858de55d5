internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import Syntax

/// The directories that a scan did not read, because they hold test data or an installer's own code and samples.
struct UnreadDirectories: Sendable {
  let testData: [String]
  let installerSources: [String]

  init(_ list: InputList) {
    testData = list.testData.sorted(by: ByteSearch.isOrdered)
    installerSources = list.installerSources.sorted(by: ByteSearch.isOrdered)
  }

  /// Each directory, with the rule that accounts for it.
  var all: [(path: String, rule: AssemblyRule)] {
    testData.map { ($0, .testData) } + installerSources.map { ($0, .example) }
  }

  /// Returns the notices, given the files that the clusters use. If there are any, most are only details.
  func notices(besides clusterPaths: [String]) -> [Notice] {
    func notices(for paths: [String], isNamed: (String) -> Bool, _ notice: (String) -> Notice)
      -> [Notice]
    {
      let named = paths.filter { clusterPaths.isEmpty || isNamed($0) }
      let others = paths.filter { !named.contains($0) }
      return (named.isEmpty ? [] : [notice(Notices.list(named))])
        + (others.isEmpty ? [] : [notice(Notices.fullList(others)).asDetail(counting: others)])
    }

    let tests = notices(
      for: testData, isNamed: { Self.mayBeEnvironment($0, besides: clusterPaths) }
    ) {
      Notice("ignored \($0): \(AssemblyRule.testData.reason)", rules: [.testData])
    }
    let sources = notices(for: installerSources, isNamed: { _ in false }) {
      Notice("skipped \($0): kubespray's own code and samples; pass a path explicitly to check it")
    }
    return tests + sources
  }

  /// Returns whether a directory may be one more cluster, as `envs/tests` may be beside `envs/prod`.
  private static func mayBeEnvironment(_ path: String, besides clusterPaths: [String]) -> Bool {
    guard PathName.base(path) == "tests", let parent = PathName.directory(of: path), parent != "."
    else {
      return false
    }
    return clusterPaths.contains {
      PathName.directory(of: $0).flatMap(PathName.directory) == parent
    }
  }
}

package import ClusterModel
package import Rules
package import Syntax

/// Applies `Elision` to the excerpts of a report, with the names that the report has for each file.
package final class ExcerptFilter {
  private let problems: [InputProblem]
  private var findings: [Finding] = []
  private var clusters: [Cluster] = []

  /// The problems and findings must already be redacted.
  package init(problems: [InputProblem]) { self.problems = problems }

  /// Adds findings whose excerpts may be shown, and the clusters that they are about.
  package func add(_ findings: [Finding], of clusters: [Cluster]) {
    self.findings += findings
    self.clusters += clusters
  }

  private lazy var faults: Set<Span> = Set(problems.flatMap(\.spans))

  /// The texts that mention the names in each file. Words in messages are safe to show.
  private lazy var texts: [FileID: [[String]]] = {
    var texts: [FileID: [[String]]] = [:]
    func add(_ new: [String], to files: [FileID]) {
      for file in files.uniqued { texts[file, default: []].append(new) }
    }
    for problem in problems { add([problem.message], to: problem.spans.map(\.file)) }
    for finding in findings {
      let remedies = finding.fixes.map(\.title) + [finding.help].compactMap(\.self)
      add(
        [finding.message] + finding.marks.map(\.label) + remedies,
        to: finding.marks.map(\.span.file))
    }
    for cluster in clusters { add(cluster.names, to: cluster.files) }
    return texts
  }()

  private lazy var clustersByFile: [FileID: [Cluster]] = clusters.reduce(into: [:]) {
    result, cluster in
    for file in cluster.files { result[file, default: []].append(cluster) }
  }

  private var contexts: [FileID: Elision.Context] = [:]

  /// Returns a line of `file` as it may be printed. Each mark has its range in `line`, and its span
  /// if it is a mark of a finding or problem.
  func printable(
    _ line: [UInt8], of file: SourceFile, marks: [(range: Range<Int>, span: Span?)]
  ) -> [UInt8] {
    var context = contexts[file.id] ?? makeContext(for: file)
    for (range, span) in marks {
      // A part of a mark that spans several lines is not a value by itself.
      if let span, faults.contains(span) || span.range.count != range.count {
        context.faults.append(range)
      } else {
        context.subjects.append(range)
      }
    }
    return Elision.apply(to: line, context)
  }

  private func makeContext(for file: SourceFile) -> Elision.Context {
    var context = Elision.Context(path: file.path)
    for text in Set((texts[file.id] ?? []).joined()) {
      context.names.formUnion(Array(text.utf8).split(whereSeparator: \.isNameSeparator))
    }
    for value in clustersByFile[file.id, default: []].flatMap(\.parsedValues) {
      context.parsed.insert(Array(value.utf8)[...])
    }
    contexts[file.id] = context
    return context
  }
}

extension InputProblem {
  fileprivate var spans: [Span] { [span].compactMap(\.self) + related.map(\.span) }
}

extension Cluster {
  /// The durations in flags, and each address and its host unless the address has credentials or a path.
  fileprivate var parsedValues: [String] {
    var addresses = nodes.flatMap(\.addresses) + [endpoint].compactMap(\.self)
    for server in apiServers + [commonAPIServer].compactMap(\.self) {
      addresses += server.servers.endpoints.map(\.text)
    }
    for member in etcdClusters.flatMap(\.members) {
      addresses += member.clientURLs + member.peerURLs + member.listenURLs
    }
    for balancer in balancers {
      addresses += [balancer.address, balancer.vip].compactMap(\.self)
      addresses += balancer.listenAddresses + balancer.listedBackends.map(\.text)
    }
    let hosts = (addresses.map(\.value) + nodes.map(\.name)).flatMap { text -> [String] in
      let isPlain = !text.replacing("://", with: "").utf8.contains { $0.isOne(of: "@/?#") }
      return isPlain ? EndpointURL.parse(text).map { [text, $0.host] } ?? [] : []
    }
    let durations = flagSets.flatMap(\.flags).filter { Vocabulary.isHarmless(key: $0.name.utf8) }
      .compactMap(\.text).filter { GoDuration.parse($0) != nil }
    return hosts + durations
  }

  /// The names and addresses of the machines, etcd members, load balancers and failure domains.
  fileprivate var names: [String] {
    var names = [name] + stated.workerNames + machineGroups.map(\.name.value)
    for node in nodes {
      names += [node.name] + node.addresses.map(\.value) + node.domains.flatMap(\.names)
    }
    for member in etcdClusters.flatMap(\.members) {
      names += [member.name, member.id ?? ""] + member.domains.flatMap(\.names)
    }
    for balancer in balancers { names += [balancer.name] + balancer.domains.flatMap(\.names) }
    return names
  }
}

internal import CheckPipeline
internal import ClusterModel
internal import Reports
internal import Syntax

/// The figures in the lines of `TableFacts`.
struct RecordedFigures {
  /// Identifies one value: a figure and its item, such as a failure class or the name of a time.
  struct Key: Hashable {
    let figure: ComparableFigure
    var item = ""
  }

  /// The values in the order of the lines. One that only records that its item exists is empty.
  private(set) var values: [(key: Key, value: String)] = []
  /// The parts, which tables before layout 22 lack.
  private(set) var parts: ClusterParts?

  /// The endpoint, if the cluster's name does not identify it. Tables before layout 23 lack it.
  private(set) var endpoint: String?

  /// Parses the lines after the first, which only names the cluster.
  init(_ lines: [String]) {
    for line in lines.dropFirst() where !line.hasPrefix(TableFacts.printed) { parse(line) }
  }

  private mutating func add(
    _ figure: ComparableFigure, _ item: some StringProtocol, _ value: String = ""
  ) {
    values.append((Key(figure: figure, item: String(item)), value))
  }

  /// Parses one line, whose first word determines its form.
  private mutating func parse(_ line: String) {
    let words = line.split(separator: " ").map { String($0) }
    guard let first = words.first, let last = words.last, words.count > 1 else { return }
    let middle = words.dropFirst().dropLast().joined(separator: " ")

    if let service = Service(rawValue: first) {
      // control-plane works, machine 1 of 3, stopped by zone:a
      add(.status(service), "", words[1].filter { $0 != "," })
      for clause in line.split(separator: ", ").dropFirst() { parse(clause, of: service) }
      return
    }

    switch first + " " {
    case TableFacts.parts: parts = Self.parts(in: line.dropFirst(TableFacts.parts.count))
    case TableFacts.endpoint: endpoint = last
    case TableFacts.unknown: add(.missingFacts, line.dropFirst(TableFacts.unknown.count))
    // requirement control-plane/zone=1 met
    case TableFacts.requirement: add(.requirements, middle, last)
    // replicas api-server 3
    case TableFacts.replicas: add(.replicas, middle, last)
    // etcd stacked members 3 voters 3 quorum 2
    case "etcd ":
      add(.etcd, "topology", words[1])
      for index in stride(from: 2, to: words.count - 1, by: 2) {
        add(.etcd, words[index], words[index + 1])
      }
    // etcdElection 1.0 to 2.0
    default: add(.times, first, words.dropFirst().joined(separator: " "))
    }
  }

  private mutating func parse(_ clause: Substring, of service: Service) {
    if clause.hasPrefix(TableFacts.stoppedBy) {
      return add(.singlePoints(service), clause.dropFirst(TableFacts.stoppedBy.count))
    }
    if clause.hasPrefix(TableFacts.unavailability) {
      return add(
        .availability(service), "", String(clause.dropFirst(TableFacts.unavailability.count)))
    }

    let failureClass = clause.prefix { $0 != " " }
    add(.tolerance(service), failureClass, String(clause.dropFirst(failureClass.count + 1)))
  }

  private static func parts(in clauses: Substring) -> ClusterParts {
    var parts = ClusterParts()
    for clause in clauses.split(separator: ", ") {
      let words = clause.split(separator: " ").map { String($0) }
      let count = words.last.flatMap { Int($0) } ?? 0
      switch words.first {
      case "nodes": parts.nodes = count
      case "etcd-members": parts.etcdMembers = count
      case "load-balancers": parts.loadBalancers = count
      case "kube-vip": parts.hasKubeVIP = true
      case "vip": parts.vips.append(words.dropFirst().joined(separator: " "))
      case "domain": parts.domains[words.dropFirst().dropLast().joined(separator: " ")] = count
      default: continue
      }
    }
    return parts
  }
}

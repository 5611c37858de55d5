internal import ClusterModel
internal import ClusterStateFormats
package import FormatSupport
package import Syntax

/// Tables of machines and their roles, in a spreadsheet or in documentation. Like a list of nodes, such a
/// table joins the config beside it.
package enum ServerTableFormat: Format {
  package static let signature: Signature = .all(
    .test { detect($0) != .none }, RoleWords.listSignature,
    .test { !ServerTable.tables(in: $0, needsRoles: true).isEmpty })

  package static func detect(_ input: FormatInput) -> Detection {
    (!input.isData || input.isNamed) && !input.looksLikeJSON && !input.hasObjects
      && !input.looksLikeScript && input.fileExtension != "tf" ? .possible : .none
  }

  /// Returns whether a file that a scan would skip as data is a spreadsheet of control-plane machines.
  package static func isSpreadsheet(_ file: SourceFile) -> Bool {
    !tables(in: FormatInput(parsing: file)).isEmpty
  }

  private static func tables(in input: FormatInput) -> [ServerTable] {
    ServerTable.tables(in: input, needsRoles: true).filter(\.listsControlPlane)
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    for table in tables(in: input) {
      guard let description = Description(rows: table.rows, in: input, for: .check) else {
        continue
      }
      if let excess = description.excess { return ReadResult(exceeding: excess) }
      let readings = description.separatedByCluster.map { DescriptionReading($0, in: input) }
      let unnamed = description.lists.flatMap(\.machines).filter { $0.label == nil }.map(\.span)
        .uniqued
      let problems =
        description.garbledValue(in: input.file).map { [$0] } ?? table.problems
        + readings.flatMap(\.doubts).uniqued
        + unnamed.map(ServerList.problem(ofUnnamedAt:))
      result.isRecognized = true
      result.template = result.template ?? template(around: table, in: input)
      result.problems += problems
      if problems.isEmpty { result.parts += readings.compactMap(fragment) }
    }
    return result
  }

  /// Returns the problem with Jinja's control flow above a table, unless a code block only quotes it.
  private static func template(around table: ServerTable, in input: FormatInput) -> InputProblem? {
    guard let problem = input.template, let start = problem.span?.start, let row = table.rows.first,
      start < row.span.start
    else { return nil }
    let isQuoted = input.file.bytes[..<Int(start)].contains(UInt8(ascii: "`"))
    return isQuoted ? nil : problem
  }

  /// Returns the machines as a list of nodes, which leaves it to other files to say where etcd runs.
  private static func fragment(of reading: DescriptionReading) -> ClusterFragment? {
    let lists = reading.cluster.lists
    let members = Set((lists[.members]?.machines ?? []).compactMap(\.label?.value))
    let nodes = Set(reading.part.nodes.map(\.name))
    let machines =
      [.nodes, .members].flatMap { lists[$0]?.machines ?? [] }
      + reading.cluster.description.namedWorkers
    let records = machines.uniqued(by: \.label?.value).compactMap { machine -> NodeRecord? in
      guard let name = machine.label else { return nil }
      var record = NodeRecord(name: name)
      record.isControlPlane = nodes.contains(name.value)
      record.etcdRole = members.contains(name.value) ? name.span : nil
      record.isLearner = machine.isLearner?.value == true
      record.addresses = [machine.host].compactMap(\.self)
      record.domains = machine.domains
      return record
    }
    guard var part = ClusterFragment.nodes(records, isList: true) else { return nil }
    for machine in lists[.nodes]?.machines ?? [] where !machine.missingComponents.isEmpty {
      guard let index = part.nodes.firstIndex(where: { $0.name == machine.label?.value }) else {
        continue
      }
      part.nodes[index].components.subtract(machine.missingComponents)
    }

    part.name = reading.cluster.description.clusterName
    part.balancers = reading.part.balancers
    part.stated.balancersStatedAt = reading.part.stated.balancersStatedAt
    part.stated.outages = reading.part.stated.outages
    part.stated.marks = reading.marks
    part.stated.guesses =
      reading.cluster.description.guesses
      + reading.cluster.uncounted.compactMap(\.absence).uniqued(by: \.value)
    part.stated.serverTable = part.anchor.file
    if members.isEmpty { part.stated.omittedEtcd = Located(.noEtcdRole, part.anchor) }
    return part
  }
}

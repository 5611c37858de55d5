internal import ClusterModel
internal import Syntax

extension ReadResult {
  /// Removes credentials from the names and addresses of machines, and rejects a fragment in which
  /// one has a control character. Names end up in runbooks, where a line break would start a command.
  package mutating func checkMachineNames() {
    var rejected: [Span] = []
    func check(_ text: inout String, at span: Span) {
      if text.utf8.contains(where: { $0 < 0x20 || $0 == 0x7F }) { rejected.append(span) }
      text = text.withoutCredentials
    }
    func check(_ text: inout Located<String>?) {
      guard let span = text?.span, var value = text?.value else { return }
      check(&value, at: span)
      text = Located(value, span)
    }
    func check(_ nodes: inout [NodeFact]) {
      for index in nodes.indices {
        check(&nodes[index].name, at: nodes[index].span)
        check(&nodes[index].address)
      }
    }
    for part in parts.indices.reversed() {
      let count = rejected.count
      check(&parts[part].explicitMachine)
      check(&parts[part].machineHint)
      check(&parts[part].nodes)
      check(&parts[part].etcdHosts)
      for index in parts[part].members.indices {
        check(&parts[part].members[index].name)
        check(&parts[part].members[index].node)
      }
      for index in parts[part].balancers.indices {
        check(&parts[part].balancers[index].name, at: parts[part].balancers[index].span)
        check(&parts[part].balancers[index].node)
        check(&parts[part].balancers[index].address)
      }
      if rejected.count > count { parts.remove(at: part) }
    }
    for span in rejected.uniqued.sorted() {
      problems.report("a machine's name or address cannot contain a control character", span)
    }
  }
}

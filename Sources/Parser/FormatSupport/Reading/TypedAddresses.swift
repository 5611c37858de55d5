internal import ClusterModel
package import Syntax

extension ReadResult {
  /// Reads `10.0.0.1/24` as the address `10.0.0.1` and its network, and reports an address with a typographic
  /// character. Either would match no other address, and so hide findings.
  package mutating func readTypedAddresses(of file: SourceFile) {
    var found: [InputProblem] = []
    var networks: [IPNetwork] = []
    func read(_ text: inout Located<String>) {
      if text.value.utf8.contains(where: { $0 >= 0x80 }), text.span.file == file.id {
        found += [LookalikeCharacters.problem(in: file, text.span.range)].compactMap(\.self)
      }
      guard let network = IPNetwork(text.value) else { return }
      networks.append(network)
      text = text.map { String($0.prefix { $0 != "/" }) }
    }
    func read(_ text: inout Located<String>?) {
      guard var value = text.take() else { return }
      read(&value)
      text = value
    }
    func read(_ nodes: inout [NodeFact]) {
      for index in nodes.indices { read(&nodes[index].address) }
    }
    for index in parts.indices {
      read(&parts[index].endpoint)
      read(&parts[index].nodes)
      read(&parts[index].etcdHosts)
      for place in parts[index].balancers.indices {
        read(&parts[index].balancers[place].vip)
        read(&parts[index].balancers[place].address)
      }
      if !networks.isEmpty { parts[index].stated.networks += networks }
      networks = []
    }
    problems += found.uniqued.filter { !problems.contains($0) }
  }
}

internal import ClusterModel
package import Syntax

extension ReadResult {
  /// Reports invalid node and load balancer addresses such as 10.0.0.300. kubeadm and keepalived
  /// files have their own checks.
  package func invalidAddresses(in file: FileID) -> [InputProblem] {
    var others: [Located<String>] = []
    func add(_ text: Located<String>?) {
      guard let text, text.span.file == file, IPAddress.parse(text.value) == nil else { return }
      others.append(text)
    }
    let unchecked = parts.indices.filter { !parts[$0].format.has(.checksAddresses) }
    for part in unchecked {
      let nodes = parts[part].nodes
      for index in nodes.indices {
        add(nodes[index].address)
        for address in nodes[index].otherAddresses { add(address) }
      }
    }
    for part in unchecked {
      let balancers = parts[part].balancers
      for index in balancers.indices {
        add(balancers[index].vip)
        add(balancers[index].address)
      }
    }
    if others.isEmpty { return [] }
    return others.uniqued(by: \.span)
      .compactMap { InputProblem(noAddress: $0.value.prefix { $0 != ":" }, $0.span) }
  }
}

internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// The `spec` of a k0s `ClusterConfig`, which may be spread over several documents.
struct K0sConfig {
  /// The documents' `spec` mappings. A later one overrides an earlier one.
  let layers: [DataNode]

  init(_ layers: [DataNode?]) { self.layers = layers.compactMap(\.self) }

  static func isDocument(_ root: DataNode) -> Bool {
    root["apiVersion"]?.text.hasPrefix(K0sctlFormat.k0sConfigGroup) == true
      && root["kind"]?.text == "ClusterConfig"
  }

  subscript(path: String...) -> DataNode? { entry(at: path)?.value }

  func entry(_ path: String...) -> (key: DataNode, value: DataNode)? { entry(at: path) }

  private func entry(at path: [String]) -> (key: DataNode, value: DataNode)? {
    layers.reversed().firstResult { layer in
      path.dropLast().reduce(layer) { $0?[$1] }?.entry(path[path.count - 1])
    }
  }

  /// Adds each component's `rawArgs`, which k0s appends to its command line unchanged.
  func addRawArguments(to part: inout ClusterFragment, _ facts: FactReader) {
    let sections: [(Component, [String])] = [
      (.apiServer, ["api"]), (.controllerManager, ["controllerManager"]),
      (.scheduler, ["scheduler"]),
      (.etcd, ["storage", "etcd"]),
    ]
    for (component, path) in sections {
      part.add(arguments: entry(at: path + ["rawArgs"]), of: component, by: "k0s", facts)
    }
  }

  /// Adds keepalived on every controller, and returns the first VIP (pkg/apis/k0s/v1beta1/cplb.go).
  @discardableResult
  func addVIP(to part: inout ClusterFragment, _ facts: FactReader) -> Located<String>? {
    guard let entry = entry("network", "controlPlaneLoadBalancing"),
      self["network", "controlPlaneLoadBalancing", "enabled"]?.bool() == true
    else { return nil }

    let keepalived = self["network", "controlPlaneLoadBalancing", "keepalived"]
    let servers = keepalived?["virtualServers"]?.children.compactMap { $0.located("ipAddress") }
    let instances = keepalived?["vrrpInstances"]?.children.flatMap { $0["virtualIPs"]?.texts ?? [] }
    guard let first = instances?.first ?? servers?.first, !facts.isUnknown(first) else {
      return nil
    }

    let address = first.map { text in String(text.prefix { $0 != "/" }) }
    part.addVIP(address, heldBy: .keepalived, at: entry.key.span)
    return servers?.first { !Placeholder.isUnknown($0.value) } ?? address
  }
}

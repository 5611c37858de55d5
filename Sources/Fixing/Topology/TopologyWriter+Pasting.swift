internal import ClusterFormats
internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

extension TopologyWriter {
  /// The lines that the user can paste if the option cannot be written: each new or moved machine, the
  /// endpoint, and the etcd endpoints.
  var linesToPaste: [String] {
    var lines = netChanges.compactMap { change -> String? in
      if case .remove = change { return nil }
      guard isAboutDocument(change) else { return nil }
      return change.machine.map {
        line(for: $0.name, in: newDomains(of: $0, target: change.target))
      }
    }
    if let line = option.cluster.sharedEndpoint.flatMap(endpointLine) { lines.append(line) }
    let old = cluster.apiServers.map { $0.servers.endpoints.map(\.text.value) }
    let lists = option.cluster.apiServers.filter(\.servers.isStated).compactMap(urls)
    lines += lists.uniqued.filter { !old.contains($0) }.map {
      "--etcd-servers=" + $0.map(\.withoutCredentials).joined(separator: ",")
    }
    let addresses = addedMachines.compactMap { machine in
      address(of: machine.name).map {
        MadeUpValue(address: $0, of: machine.name)
      }
    }
    let madeUp =
      improvement.madeUpHosts(of: option) + madeUpMemberAddresses + addresses
      + improvement.madeUpValues(of: option)
    return lines.map { line in
      let own = madeUp.filter { !$0.ranges(in: ArraySlice(line.utf8)).isEmpty }
      return line + MadeUpValue.comment(on: own)
    }
  }

  private func line(for name: String, in domains: [MachineEdit.Domain]) -> String {
    var fields = domains.map { "\($0.level): \(YAMLText.scalar($0.name))" }
    if !document.isSpec {
      let isYAML = [".yml", ".yaml"].contains(where: file.name.hasSuffix)
      if isYAML { return "\(YAMLText.scalar(name)): {\(fields.joined(separator: ", "))}" }
      return ([name] + domains.map { "\($0.level)=\(ShellWord.quoted($0.name))" }).joined(
        separator: " ")
    }

    if !fields.isEmpty, !editor.isDescription(at: document.anchor) {
      fields = ["domains: {\(fields.joined(separator: ", "))}"]
    }
    return "- {\((["name: \(YAMLText.scalar(name))"] + fields).joined(separator: ", "))}"
  }

  /// Returns `nil` for an inventory whose playbooks have their own variable for the endpoint.
  private func endpointLine(_ endpoint: SharedEndpoint) -> String? {
    if cluster.managingTool == .kubespray {
      let port = endpoint.address.port ?? StandardPort.apiServer
      return
        "loadbalancer_apiserver: {address: \(YAMLText.scalar(endpoint.address.host)), port: \(port)}"
    }
    guard document.isSpec, isAboutDocument(.shareEndpoint) else { return nil }
    return "endpoint: \(YAMLText.scalar(endpoint.text))"
  }
}

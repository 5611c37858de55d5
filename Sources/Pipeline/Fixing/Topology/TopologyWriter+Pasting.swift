internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

extension TopologyWriter {
  /// The lines that the user can paste if the option cannot be written: each new or moved machine, the
  /// endpoint, and the etcd endpoints.
  var linesToPaste: [String] {
    var lines = netChanges.compactMap { change -> String? in
      if case .remove = change { return nil }
      guard isAboutDocument(change), let machine = change.machine else { return nil }
      return line(for: machine.name, in: newDomains(of: machine, target: change.target))
    }
    if let line = option.cluster.sharedEndpoint.flatMap(endpointLine) { lines.append(line) }
    lines += etcdServersLines

    let madeUp = allMadeUpValues
    return lines.map { line in
      let valuesInLine = madeUp.filter { !$0.ranges(in: ArraySlice(line.utf8)).isEmpty }
      return line + MadeUpValue.comment(on: valuesInLine)
    }
  }

  /// An `--etcd-servers` flag for each list that no API server has yet.
  private var etcdServersLines: [String] {
    let oldLists = cluster.apiServers.map { $0.servers.endpoints.map(\.text.value) }
    let newLists = option.cluster.apiServers.filter(\.servers.isStated).compactMap(urls)
    return newLists.uniqued.filter { !oldLists.contains($0) }.map { urls in
      "--etcd-servers=" + urls.map(\.withoutCredentials).joined(separator: ",")
    }
  }

  private var allMadeUpValues: [MadeUpValue] {
    let newAddresses = addedMachines.compactMap { machine in
      madeUpAddress(of: machine.name).map { MadeUpValue(address: $0, of: machine.name) }
    }
    return improvement.madeUpHosts(of: option) + madeUpMemberAddresses + newAddresses
      + improvement.madeUpValues(of: option)
  }

  /// Returns a machine's entry in the document's notation:
  ///
  ///     m3: {zone: c}                      # YAML inventory
  ///     m3 zone=c                          # INI inventory
  ///     - {name: m3, zone: c}              # description
  ///     - {name: m3, domains: {zone: c}}   # spec
  private func line(for name: String, in domains: [MachineEdit.Domain]) -> String {
    var fields = domains.map { "\($0.level): \(YAMLText.scalar($0.name))" }
    if !document.isSpec {
      let isYAML = [".yml", ".yaml"].contains(where: file.name.hasSuffix)
      if isYAML { return "\(YAMLText.scalar(name)): {\(fields.joined(separator: ", "))}" }

      let variables = domains.map { "\($0.level)=\(ShellWord.quoted($0.name))" }
      return ([name] + variables).joined(separator: " ")
    }

    if !fields.isEmpty, !editor.isDescription(at: document.anchor) {
      fields = ["domains: {\(fields.joined(separator: ", "))}"]
    }
    fields.insert("name: \(YAMLText.scalar(name))", at: 0)
    return "- {\(fields.joined(separator: ", "))}"
  }

  /// Returns the line that sets the endpoint in a spec or for kubespray. It is `nil` if another
  /// file sets the endpoint, and for other inventories, whose variable for it is unknown.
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

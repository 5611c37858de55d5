internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The attributes that say where a machine is.
extension TerraformMachines {
  /// Returns the address of a machine that is given as an address, or as an object with one.
  static func address(of machine: HCLValue, _ fields: [Setting]) -> Located<String>? {
    let named = fields.filter { ServerColumn(heading: $0.key.value) == .address }.map(\.value)
    // An address may have the length of its network's prefix.
    return ([machine] + named).compactMap { $0.text?.map { String($0.prefix { $0 != "/" }) } }
      .first { IPAddress.parse($0.value) != nil }
  }

  /// Returns whether `node_name` is the Proxmox host, as in the bpg/proxmox provider.
  func isHypervisorNodeName(_ fields: [Setting]) -> Bool {
    words.usesProxmox
      && !fields.contains { DomainType.stated(by: $0.key.value).first?.name == "hypervisor" }
  }

  /// Returns the attributes that have a literal value.
  package static func cells(_ fields: [Setting]) -> [MachineRow.Cell] {
    fields.compactMap { key, value in
      if case .bool(let isOn) = value { return (key, isOn.map { String($0) }) }
      return value.text.map { (key, $0) }
    }
  }

  /// Returns the failure domains and the status in the attributes of a machine.
  func row(_ fields: [Setting], name: Located<String>? = nil, at span: Span) -> MachineRow {
    // A location is a zone at Hetzner, but a region in Azure.
    let isRegion = words.usesAzure || fields.contains { $0.key.value.hasSuffix("zone") }
    let meanings = [
      "location": isRegion ? "region" : "zone",
      "node_name": isHypervisorNodeName(fields) ? "hypervisor" : "name",
    ]
    let cells = Self.cells(fields).map { (key: $0.key.map { meanings[$0] ?? $0 }, value: $0.value) }
    return .init(
      name: name, address: Self.address(of: .unknown(span), fields), cells: cells, at: span)
  }
}

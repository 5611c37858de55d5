internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The attributes that say where a machine is.
extension TerraformMachines {
  /// Returns the address of a machine that is given as an address, or as an object with one.
  static func address(of machine: HCLValue, _ fields: [Setting]) -> Located<String>? {
    ipAddress(in: machine) ?? address(in: fields)
  }

  private static func address(in fields: [Setting]) -> Located<String>? {
    let addressFields = fields.filter { ServerColumn(heading: $0.key.value) == .address }
    return addressFields.firstResult { ipAddress(in: $0.value) }
  }

  /// Returns the IP address in a value such as `10.0.0.1` or `10.0.0.1/24`.
  private static func ipAddress(in value: HCLValue) -> Located<String>? {
    guard let written = value.text else { return nil }
    let address = written.map { text in String(text.prefix { $0 != "/" }) }
    return IPAddress.parse(address.value) != nil ? address : nil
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
    // A location is a zone at Hetzner, but a region in Azure or next to a zone attribute.
    let isLocationARegion = words.usesAzure || fields.contains { $0.key.value.hasSuffix("zone") }
    let standardKeys = [
      "location": isLocationARegion ? "region" : "zone",
      "node_name": isHypervisorNodeName(fields) ? "hypervisor" : "name",
    ]
    let cells = Self.cells(fields).map { key, value in
      (key: key.map { standardKeys[$0] ?? $0 }, value: value)
    }
    return MachineRow(name: name, address: Self.address(in: fields), cells: cells, at: span)
  }
}

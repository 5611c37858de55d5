internal import ClusterModel
internal import Syntax

/// The fact that a column, a key or a host variable of a server list holds.
enum ServerColumn: Equatable {
  case name, address, status, role
  case domain(String)

  /// The headings of each fact without case or punctuation, the most trusted first.
  private static let table: [(column: ServerColumn, headings: String)] = [
    (
      .name,
      "name hostname servername devicename vmname nodename vm server machine device node host fqdn"
    ),
    (
      .address,
      "privateip internalip ip ipaddress ipaddr ipv4 ipv4address primaryip primaryip4 primaryipv4 primaryipaddress lanip address addr ansiblehost ipv6 ipv6address primaryip6 primaryipv6"
    ),
    (.status, "status state lifecycle powerstate"), (.role, "role devicerole purpose"),
    (
      .domain("host"),
      "esxi esxihost esxhost pve pvehost pvenode proxmoxhost proxmoxnode targetnode kvmhost vmhost physicalhost"
    ),
    (.domain("power"), "power powerfeed feed powerfeeds feeds powercircuit circuit pdu"),
    (.domain("site"), "site"), (.domain("rack"), "rack cabinet"),
    (.domain("hypervisor"), "hypervisor"), (.domain("chassis"), "chassis enclosure"),
    (.domain("region"), "region"), (.domain("building"), "building"),
  ]

  private static let byHeading = Dictionary(
    uniqueKeysWithValues: table.flatMap { column, headings in
      headings.split(separator: " ").map { (String($0), column) }
    }
    .enumerated().map { ($1.0, (column: $1.1, rank: $0)) })

  static func normalized(_ text: String) -> String {
    String(decoding: text.inLowercase.utf8.filter { $0.isLetter || $0.isDigit }, as: UTF8.self)
  }

  init?(heading: String) {
    guard
      let column = Self.byHeading[Self.normalized(heading)]?.column
        ?? (Self.namesHostAddress(heading) ? .address : nil)
    else { return nil }
    self = column
  }

  var level: String? { if case .domain(let level) = self { level } else { nil } }

  /// Returns whether a heading such as `Prod IP` is for an address on which a node could serve.
  private static func namesHostAddress(_ heading: String) -> Bool {
    let networks = [
      "prod", "production", "node", "host", "server", "data", "os", "k8s", "static", "private",
      "internal", "lan",
    ]
    let text = normalized(heading)
    return ["ip", "ipaddress", "address"].contains {
      text.hasSuffix($0) && networks.contains(String(text.dropLast($0.count)))
    }
  }

  /// Returns the position of a heading in the order in which a row's cells are read.
  static func rank(ofHeading heading: String) -> Int {
    byHeading[normalized(heading)]?.rank ?? .max
  }

  /// Returns whether a role or a type is that of a device that cannot run Kubernetes.
  static func namesEquipment(_ text: String) -> Bool {
    RoleWords.mentions(
      [
        "switch", "switche", "router", "firewall", "pdu", "panel", "console", "leaf", "spine",
        "tor", "vip",
      ], in: text)
      || ["ups", "nas"].contains(text.inLowercase)
  }
}

/// Reads one row of a server list.
extension MachineItem {
  /// The states of a server that is ready for use, besides those of one in service.
  private static let availableStates = [
    "available", "free", "idle", "unused", "new", "ok", "on", "poweredon", "production", "deployed",
  ]

  /// The value with which each Boolean column rules a server out.
  private static let stateFlags = [
    "maintenance": true, "inmaintenance": true, "offline": true, "reserved": true, "active": false,
    "online": false, "available": false,
  ]

  /// Reads the cells of the known columns, and returns the others.
  mutating func readColumns(of row: DataNode) -> [Entry] {
    let fields = row.entries.map { (field: $0, rank: ServerColumn.rank(ofHeading: $0.key.text)) }
      .sorted { $0.rank < $1.rank }
    var rest: [Entry] = []
    var otherNames: [Entry] = []
    for ((key, cell), _) in fields {
      let column = ServerColumn(heading: key.text)
      let isKnown = column != nil || key.text.inLowercase == "zone"
      // NetBox's API has an object in place of each value.
      let value =
        cell.kind == .mapping && isKnown
        ? ["address", "value", "name"].firstResult { cell[$0] } ?? cell : cell
      if value != cell { machine.evidence.append(cell.span) }
      if column == .name, machine.name != nil || IPAddress.parse(value.text) != nil {
        otherNames.append((key, value))
      } else if let isOn = value.boolean,
        let rulesOut = Self.stateFlags[ServerColumn.normalized(key.text)]
      {
        if isOn == rulesOut { exclusion = "\(key.text): \(isOn)" }
        machine.evidence.append(value.span)
      } else if !read(value, as: column, heading: key), value["name"] == nil {
        // A nested object with a name is another thing, such as the VM's cluster or tenant.
        rest.append((key, value))
      }
    }
    for field in otherNames {
      // Beside the machine's own name, `host` is the hypervisor, unless it is the only address.
      guard ["host", "node", "device", "server"].contains(field.key.text.inLowercase),
        let text = field.value.located,
        machine.name != nil, !machine.isSame(as: .init(address: text, span: text.span)),
        machine.address != nil || !text.value.hasSubstring(".")
      else {
        rest.append(field)
        continue
      }
      _ = read(field.value, as: .domain("host"), heading: field.key)
    }
    return rest
  }

  private mutating func read(_ value: DataNode, as column: ServerColumn?, heading: DataNode) -> Bool
  {
    guard let text = value.oneOrMore.first else { return false }
    if column == .role || heading.text.inLowercase == "type",
      ServerColumn.namesEquipment(text.value)
    {
      exclusion = text.value
      return true
    }
    switch column {
    case .name: machine.name = text
    case .address where machine.address == nil: machine.address = text.withoutCredentials
    case .status:
      let state = ServerColumn.normalized(text.value)
      if Self.states[state] != true, !Self.availableStates.contains(state) {
        exclusion = exclusion ?? text.value
      }
      machine.evidence.append(value.span)
    case .role where roleText != nil: return false
    case .role where (Self.availableStates + ["spare"]).contains(text.value.inLowercase):
      machine.evidence.append(value.span)
    case .role:
      roleText = text.value
      readRoles(value)
      machine.evidence.append(value.span)
    case .domain(let level):
      let isWattage =
        level == "power" && text.value.first?.isNumber == true
        && text.value.inLowercase.hasSuffix("w")
      guard !isWattage, !["on", "off", "true", "false"].contains(text.value.inLowercase),
        !machine.domains.contains(where: { $0.level == level })
      else { return false }
      // A server on `A+B` has two feeds, and needs only one of them.
      let names = value.oneOrMore.flatMap {
        $0.value.split { level == "power" && "+&,/".contains($0) }.map { String($0.trimmed) }
      }
      guard !names.isEmpty else { return false }
      machine.domains.append(FailureDomain(level: level, names: names, span: value.span))
    case .address, nil: return false
    }
    return true
  }
}

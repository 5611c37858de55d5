internal import ClusterModel
internal import Syntax

/// The fact that a column, a key or a host variable of a server list holds.
enum ServerColumn: Hashable {
  case name, address, role, count, cpus, memory, status, domain

  /// The headings of each fact as `Words.normalized` writes them, the most trusted first.
  private static let table: [(column: ServerColumn, headings: String)] = [
    (
      .name,
      "name hostname servername devicename vmname nodename assetname vm server machine device node host fqdn "
        + "domain knoten rechner nodo nœud serveur servidor 主机名 主机 节点"
    ),
    (
      .address,
      "privateip internalip ip ipaddress ipaddr ipv4 ipv4address primaryip primaryip4 primaryipv4 primaryipaddress "
        + "lanip address addr ansiblehost ipv6 ipv6address primaryip6 primaryipv6 ipadresse adresse ip地址 地址"
    ),
    (
      .role,
      "role roles devicerole noderole rolle rollen rol rôle 角色 purpose function funktion 用途 components 组件 type"
    ),
    (.count, "count quantity qty amount replicas names hosts nodes machines servers vms anzahl 数量"),
    (.cpus, "cpu cpus vcpu vcpus cores cpucores"),
    (
      .memory,
      ["ram", "memory", "mem"].map { "\($0) \($0)gb \($0)gib \($0)mb \($0)mib" }.joined(
        separator: " ")
    ),
  ]

  private static let byHeading = Dictionary(
    uniqueKeysWithValues: table.flatMap { column, headings in
      headings.split(separator: " ").map { (String($0), column) }
    }
    .enumerated().map { ($1.0, (column: $1.1, rank: $0)) })

  /// The words that may precede `IP` in the heading of an address on which a node could serve.
  private static let networks = [
    "prod", "production", "node", "host", "server", "data", "os", "k8s", "static", "private",
    "internal", "lan",
  ]

  init?(heading: String) {
    let text = Words.normalized(heading)
    let isAddress = ["ip", "ipaddress", "address"].contains {
      text.hasSuffix($0) && Self.networks.contains(String(text.dropLast($0.count)))
    }
    guard
      let column = Self.byHeading[text]?.column
        ?? (isAddress ? .address : MachineState.isKey(text) ? .status : nil)
        ?? (Description.Machine.types(of: heading).isEmpty ? nil : .domain)
    else { return nil }
    self = column
  }

  /// Returns the position of a heading in the order in which a row's cells are read.
  static func rank(ofHeading heading: String) -> Int {
    byHeading[Words.normalized(heading)]?.rank ?? .max
  }

  private static let packedRoles = packedHeadings(of: [.role])
  /// The headings for roles that are not ASCII.
  private static let otherRoles = byHeading.filter { $1.column == .role }.keys.filter {
    !$0.allSatisfy(\.isASCII)
  }
  .flatMap { [Array($0.utf8), Array(($0.prefix(1).uppercased() + $0.dropFirst()).utf8)] }.uniqued
  private static let packedNames = packedHeadings(of: [.name, .address, .count])

  /// Returns the last eight letters of each heading as one number.
  private static func packedHeadings(of columns: [ServerColumn]) -> PackedWords {
    PackedWords(
      byHeading.filter { columns.contains($1.column) }.keys.map {
        $0.utf8.reduce(0) { $0 << 8 | UInt64($1) }
      })
  }

  /// The last eight letters of some words. Most lookups fail, and need only the mask.
  private struct PackedWords {
    private let words: [UInt64]
    private let mask: UInt64

    init(_ words: [UInt64]) {
      self.words = words
      mask = words.reduce(0) { $0 | Self.bit(of: $1) }
    }

    private static func bit(of word: UInt64) -> UInt64 {
      1 &<< ((word &* 0x9E37_79B9_7F4A_7C15) &>> 58)
    }

    func contains(_ word: UInt64) -> Bool { mask & Self.bit(of: word) != 0 && words.contains(word) }
  }

  /// Shifts a byte into a trigram, which packs three letters into five bits each and ignores case.
  private static func trigram(_ last: Int, _ byte: UInt8) -> Int {
    last >> 5 | Int(byte & 31) << 10
  }

  /// A lookup table with a 1 at the first trigram of each word in `packedRoles`.
  private static let roleTrigrams = byHeading.filter { $1.column == .role }.keys
    .reduce(into: [UInt8](repeating: 0, count: 1 << 15)) { marks, heading in
      marks[heading.utf8.suffix(8).prefix(3).reduce(0, trigram)] = 1
    }

  /// Returns whether a line cannot have a role heading. Lines with non-ASCII text or color codes might.
  private static func lacksRoles(_ line: UnsafeBufferPointer<UInt8>) -> Bool {
    roleTrigrams.withUnsafeBufferPointer { marks in
      var last = 0
      var found: UInt8 = 0
      for byte in line {
        last = trigram(last, byte)
        found |= marks[last] | byte >> 7 | (byte == 0x1B ? 1 : 0)
      }
      return found == 0
    }
  }

  /// Returns whether a line may have headings for roles and for machines. A scan asks this of most lines,
  /// so it does not split them.
  static func mayNameRoles(_ line: UnsafeBufferPointer<UInt8>) -> Bool {
    if lacksRoles(line) { return false }
    func has(_ words: PackedWords) -> Bool {
      var word: UInt64 = 0
      for byte in line {
        if (byte | 0x20) &- UInt8(ascii: "a") < 26 {
          word = word << 8 | UInt64(byte | 0x20)
        } else if word != 0 {
          if words.contains(word) { return true }
          word = 0
        }
      }
      return word != 0 && words.contains(word)
    }
    guard line.contains(where: { $0 >= 0x80 || $0 == 0x1B }) else {
      return has(packedRoles) && has(packedNames)
    }
    return has(packedRoles) || line.contains(0x1B)
      || otherRoles.contains { line.firstRange(of: $0) != nil }
  }
}

/// Reads one row of a server list.
extension MachineItem {
  /// Reads the name, the address, the roles and the size, and returns the cells that may say more.
  mutating func readColumns(of row: DataNode) -> [Entry] {
    let fields = row.entries.map { (field: $0, rank: ServerColumn.rank(ofHeading: $0.key.text)) }
      .sorted { $0.rank < $1.rank }
    var rest: [Entry] = []
    for ((key, cell), _) in fields {
      let column = ServerColumn(heading: key.text)
      // NetBox's API has an object in place of each value.
      let value =
        cell.kind == .mapping && column != nil
        ? ["address", "value", "name"].firstResult { cell[$0] } ?? cell : cell
      if value != cell { machine.evidence.append(cell.span) }
      // A nested object with a name is another thing, such as the VM's cluster or tenant.
      guard !read(value, as: column, heading: key.text), value["name"] == nil else { continue }
      if column.map({ ![.role, .cpus, .memory].contains($0) }) ?? Self.mayMatter((key, value)) {
        rest.append((key, value))
      } else {
        unused.append((key, value))
        machine.evidence.append(value.span)
      }
    }
    return rest
  }

  /// Returns whether an unknown column may affect a verdict. A row's number is not a count of machines.
  private static func mayMatter(_ cell: Entry) -> Bool {
    let key = cell.key.text
    return KeyTerms(key).map { !$0.hasOnly(.count, .version) || $0.subject != nil } == true
      || MachineState(key: key, value: cell.value.text) != nil
      || [.down, .removed].contains(MachineState(word: cell.value.text))
      || UnreadPart.suggestedType(ofKey: key) != nil
      || DescriptionReader.knownFlags[Words.normalized(key)] != nil
  }

  private mutating func read(_ value: DataNode, as column: ServerColumn?, heading: String) -> Bool {
    guard let column, let text = value.oneOrMore.first else { return false }
    let digits = text.value.prefix { $0.isNumber || $0 == "." }
    let unit = Words.normalized(heading + text.value.dropFirst(digits.count))
    switch column {
    case .count, .status, .domain: return false
    case _ where Description.Machine.isUnknown(text.value): break
    case .name, .address: return identify(text, as: column)
    case .role: return readRoleCell(value, heading: heading)
    case .cpus:
      guard let count = Int(text.value) else { return false }
      machine.cpus = max(machine.cpus ?? 0, count)
    case .memory:
      guard let amount = Double(digits), amount < 1e15,
        digits.count == text.value.count
          || ["g", "gb", "gi", "gib", "m", "mb", "mi", "mib"].contains(where: unit.hasSuffix)
      else { return false }
      // A value of 1,000 or more without a unit is in megabytes.
      let isInMegabytes =
        ["mb", "mi", "mib"].contains(where: unit.hasSuffix) || text.value.inLowercase.hasSuffix("m")
        || amount >= 1000
      machine.megabytes = Int(isInMegabytes ? amount : amount * 1024)
    }
    machine.evidence.append(value.span)
    return true
  }

  private mutating func identify(_ text: Located<String>, as column: ServerColumn) -> Bool {
    if column == .address, machine.address == nil {
      machine.address = text.withoutCredentials
    } else if column == .name, machine.name == nil, IPAddress.parse(text.value) == nil {
      let isStruck = text.value.hasPrefix("~~") && text.value.hasSuffix("~~")
      machine.name = isStruck ? text.map { $0.filter { !"~`*".contains($0) } } : text
      if isStruck { machine.status = (.removed, text.map { _ in "struck through" }) }
    } else {
      return false
    }
    return true
  }

  /// Reads a role in the user's own words. A second role column, or `type`, can only add a
  /// known role.
  private mutating func readRoleCell(_ value: DataNode, heading: String) -> Bool {
    let text = value.oneOrMore.map(\.value).joined(separator: ", ")
    let isFirst = roleText == nil && heading.inLowercase != "type"
    let found = RoleWords.roles(inCell: text, skipsOtherWords: roleText == nil)
    if found.isEmpty, RoleWords.namesEquipment(text), roleText == nil {
      equipment = text
    } else if !isFirst, found.isEmpty || RoleWords.isGeneric(text) {
      return false
    } else if MachineState(word: text) != .inService, text.inLowercase != "spare" {
      let earlier = roles
      readRoles(value)
      roles = (earlier + found).uniqued
      hasUnknownRole = roles.isEmpty
      machine.balancer.kinds += value.oneOrMore.flatMap(DescriptionReader.balancerKinds)
    }
    machine.evidence.append(value.span)
    return true
  }
}

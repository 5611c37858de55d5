internal import ClusterModel
internal import FormatSupport
internal import Syntax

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
      if column == nil, readDisks(value, heading: key.text) { continue }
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
      || ComponentList(cell)?.components.isEmpty == false
      || DescriptionReader.knownFlags[Words.normalized(key)] != nil
  }

  private mutating func read(_ value: DataNode, as column: ServerColumn?, heading: String) -> Bool {
    guard let column, let text = value.oneOrMore.first else { return false }
    let digits = text.value.prefix { $0.isNumber || $0 == "." || $0 == "," }
    let unit = Words.normalized(heading + text.value.dropFirst(digits.count))
    switch column {
    case .count, .status, .domain, .cluster: return false
    case _ where Placeholder.isUnfilled(text.value): break
    case .name, .address: return identify(text, as: column)
    case .role: return readRoleCell(value, heading: heading)
    case .cpus:
      guard let count = Self.number(text.value[...]).flatMap(Int.init(exactly:)) else {
        return false
      }
      machine.cpus = max(machine.cpus ?? 0, count)
    case .memory:
      guard let amount = Self.number(digits), amount < 1e15,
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

  /// Reads the kind of disk from a column such as `disk` or `Storage Type`.
  private mutating func readDisks(_ value: DataNode, heading: String) -> Bool {
    guard ["disk", "storage", "drive"].contains(where: Words.normalized(heading).hasSubstring)
    else { return false }

    let text = value.oneOrMore.map(\.value).joined(separator: " ").inLowercase
    let hasSSD = ["ssd", "nvme", "flash"].contains(where: text.hasSubstring)
    let hardDiskWords = ["hdd", "hard", "spinning", "rpm", "5400", "7200", "7.2k", "10k", "15k"]
    let hasHardDisk = hardDiskWords.contains(where: text.hasSubstring)
    guard hasSSD || hasHardDisk else { return false }

    machine.hasSSD = hasSSD || machine.hasSSD == true
    machine.evidence.append(value.span)
    return true
  }

  /// Reads a number as a spreadsheet writes it. A comma before three digits separates thousands, as in
  /// `16,384`, and any other is a decimal comma.
  private static func number(_ text: Substring) -> Double? {
    let groups = text.split(separator: ",", omittingEmptySubsequences: false)
    let hasThousands = groups.dropFirst().allSatisfy { $0.prefix(while: \.isNumber).count == 3 }
    return Double(groups.joined(separator: hasThousands ? "" : "."))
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
    let isFirst = roleText == nil && !heading.inLowercase.hasSuffix("type")
    let found = RoleWords.roles(inCell: text, skipsOtherWords: roleText == nil)
    if found.isEmpty, RoleWords.namesEquipment(text), roleText == nil {
      equipment = text
    } else if !isFirst, found.isEmpty || RoleWords.isGeneric(text) {
      return false
    } else if MachineState(word: text) != .inService, text.inLowercase != "spare" {
      let earlier = roles
      readRoles(value, key: heading)
      roles = (earlier + found).uniqued
      hasUnknownRole = roles.isEmpty
      machine.balancer.kinds += value.oneOrMore.flatMap(DescriptionReader.balancerKinds)
    }
    machine.evidence.append(value.span)
    return true
  }
}

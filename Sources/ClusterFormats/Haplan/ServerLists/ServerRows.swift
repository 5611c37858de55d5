internal import Syntax

/// Reads the rows of a spreadsheet or an Ansible inventory, so that they can be read like a YAML list.
enum ServerRows {
  /// The headings must be within this many lines, which leaves room for a title.
  private static let maxTitleLines = 10

  /// The inventory groups whose hosts cannot be used.
  private static let inactiveGroups = [
    "maintenance", "offline", "reserved", "retired", "decommissioned", "disabled", "broken",
  ]

  /// Returns the rows below the first line that has a heading for names or addresses.
  static func ofSpreadsheet(_ file: SourceFile) -> [DataTree.Row]? {
    let lines = records(of: file)
    for index in lines.indices.prefix(maxTitleLines) {
      let line = file.bytes[lines[index]]
      let mark = ",;\t|".utf8.max { one, other in
        line.count { $0 == one } < line.count { $0 == other }
      }
      let headings = TextTable.cells(of: lines[index], in: file, by: mark)
      guard headings.count(where: { !$0.value.isEmpty }) > 1,
        headings.contains(where: { [.name, .address].contains(ServerColumn(heading: $0.value)) })
      else { continue }
      return lines[(index + 1)...].compactMap { line in
        let cells = zip(headings, TextTable.cells(of: line, in: file, by: mark))
          .filter { !$0.value.isEmpty && !$1.value.allSatisfy("-—:".contains) }.map {
            (key: $0, value: $1)
          }
        return cells.isEmpty || file.bytes[line].first == UInt8(ascii: "#")
          ? nil : (file.span(line), cells.uniqued(by: \.key.value))
      }
    }
    return nil
  }

  /// Splits a file at the line breaks that are outside quoted cells.
  private static func records(of file: SourceFile) -> [Range<Int>] {
    var isQuoted = false
    var previous: UInt8 = 0x0A
    return (file.byteOrderMarkLength..<file.bytes.count).split { place in
      let byte = file.bytes[place]
      defer { previous = byte }
      // A quote inside a cell, as in `19" rack`, opens nothing.
      if byte == UInt8(ascii: "\""), isQuoted || ",;\t\n\"".utf8.contains(previous) {
        isQuoted.toggle()
      }
      return !isQuoted && (byte == 0x0A || byte == 0x0D)
    }
  }

  /// Returns a row for each host of an inventory, with its effective variables and the role of its group.
  static func of(_ inventory: Inventory, in input: FormatInput) -> [DataTree.Row] {
    let files = VariableFiles(input)
    let variables = InventoryVariables(inventory, files: files)
    let graph = InventoryGraph(inventory)
    let hosts = inventory.groups.flatMap(\.hosts).sorted { $0.span < $1.span }.uniqued(by: \.value)
      .prefix(MachineLimit.most + 1)
    let names = inventory.variableNames(files).union(["ansible_host", "ip", "rack", "zone"])
      .sorted().filter {
        $0 == "ansible_host" || !$0.hasPrefix("ansible_")
      }
    return hosts.map { host in
      let groups = graph.groups(of: host.value).map(\.name)
      let group = groups.last {
        KeyTerms($0)?.subject != nil || ServerColumn.namesEquipment($0)
      }
      // A group such as `rack1` or `zone_a` is a failure domain, unless a variable says otherwise.
      let places = ["rack", "zone", "site"].map { level in
        (
          level,
          groups.last { $0.hasPrefix(level) && $0.dropFirst(level.count).first?.isLetter == false }
        )
      }
      let fromGroups =
        (places + [("role", group), ("status", groups.last(where: inactiveGroups.contains))])
        .compactMap { key, name in
          name.map { (key: Located(key, host.span), value: Located($0, host.span)) }
        }
      let cells: [(key: Located<String>, value: Located<String>)] =
        [(host.map { _ in "name" }, host)]
        + names.compactMap { name in
          variables.variable(name, of: host.value)?.text.map { ($0.map { _ in name }, $0) }
        }
        + fromGroups
      return (
        input.file.span(input.file.line(at: Int(host.span.start))), cells.uniqued(by: \.key.value)
      )
    }
  }
}

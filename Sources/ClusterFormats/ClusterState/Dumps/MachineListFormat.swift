internal import ClusterModel
internal import Syntax

/// Hand-maintained tables of machines and roles, in documentation or a spreadsheet.
package enum MachineListFormat: Format {
  package static let signature: Signature = .all(
    .any("etcd", "ontrol", "aster", "orker"), .line(mayBeHeader))

  package static func detect(_ input: FormatInput) -> Detection {
    !input.looksLikeJSON && !input.looksLikeScript && !input.hasObjects
      && !input.contains(oneOf: "lave", "eplica") ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let file = input.file
    let lines = Array(file.lines)
    let parts = lines.indices.prefix(400).compactMap { start -> ClusterFragment? in
      guard let (names, mark) = headings(in: lines[start], file) else { return nil }
      let rows = lines[(start + 1)...].prefix { file.bytes[$0].contains { $0 > 0x20 } }
      var part = ClusterFragment.nodes(
        rows.flatMap { nodes(zip(names, TextTable.cells(of: $0, in: file, by: mark))) },
        isList: true)
      // Without a status column, the table says nothing about which machines are up.
      if !names.contains("STATUS") { part?.stated.outages = nil }
      return part
    }
    return ReadResult(parts: parts)
  }

  /// Returns a header's columns, translated to kubectl's names, and its separator. Returns `nil`
  /// for kubectl's own tables and for any other line.
  private static func headings(
    in line: Range<Int>, _ file: SourceFile
  ) -> (names: [String], mark: UInt8?)? {
    guard (9..<300).contains(line.count), file.bytes[line].withUnsafeBufferPointer(mayBeHeader)
    else { return nil }
    let marks = "|;,".utf8.filter(file.bytes[line].contains)
    return (marks + [nil]).lazy.map { mark in
      let cells = TextTable.cells(of: line, in: file, by: mark).map(\.value)
      return (cells.map(column), cells.contains("NAME") ? 0 : mark)
    }.first { names, mark in
      // In a sentence, most words are not column names.
      mark != 0 && (names.contains("NAME") || names.contains("COUNT")) && names.contains("ROLES")
        && (mark != nil || names.count(where: \.isEmpty) * 2 <= names.count)
    }
  }

  /// The failure-domain types that are read from the same columns as in a server list.
  private static let domainTypes = ["rack", "chassis", "hypervisor", "host"]

  /// Returns kubectl's name for a column, or its failure-domain type, or else an empty string.
  private static func column(headed heading: String) -> String {
    columns[heading.inLowercase] ?? ServerColumn(heading: heading)?.level.flatMap {
      domainTypes.contains($0) ? $0 : nil
    } ?? ""
  }

  /// Returns whether a line has a word that starts a role column, and one that starts a name or count
  /// column. Only plain ASCII is ruled out.
  private static func mayBeHeader(_ line: UnsafeBufferPointer<UInt8>) -> Bool {
    func has(_ words: [UInt64]) -> Bool {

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
    return has(roleWords) && has(nameWords) || line.contains { $0 >= 0x80 || $0 == 0x1B }
  }

  private static let roleWords = firstWords(of: ["ROLES"])
  private static let nameWords = firstWords(of: ["NAME", "COUNT"])

  /// Returns the first word of each of these columns' spellings, with its last eight letters packed.
  private static func firstWords(of names: [String]) -> [UInt64] {
    columns.filter { names.contains($1) }.keys.map {
      $0.utf8.prefix(while: \.isLetter).reduce(0) { $0 << 8 | UInt64($1) }
    }
  }

  private static let columns = Dictionary(
    uniqueKeysWithValues: [
      "NAME":
        "name|hostname|host|host name|domain|fqdn|node|machine|server|vm|knoten|rechner|nodo|nœud|serveur|servidor"
        + "|主机名|主机|节点",
      "ROLES":
        "role|roles|type|rolle|rollen|function|funktion|purpose|components|rol|rôle|角色|用途|组件",
      "COUNT":
        "count|quantity|qty|amount|replicas|names|hosts|nodes|machines|servers|vms|anzahl|数量",
      "INTERNAL-IP": "ip|ip address|private ip|internal ip|address|ip-adresse|adresse|ip地址|地址",
      "ZONE": "zone|az|availability zone|site|location|datacenter|dc|standort|rz|可用区|机房",
      "STATUS": "status|state|状态",
    ].flatMap { column, words in words.split(separator: "|").map { (String($0), column) } })

  private static let roles = [
    ("control-plane", RoleWords.controlPlane + ["apiserver", "主节点"]), ("etcd", ["etcd"]),
    ("worker", RoleWords.worker + ["node", "kubelet", "节点"]),
  ]

  /// Returns the machines in a row, which may give a count or several names. `Control Plane + etcd`
  /// is two roles. Rows without a Kubernetes role, such as a load balancer or a MySQL master, are
  /// skipped.
  private static func nodes(_ cells: some Sequence<(String, Located<String>)>) -> [NodeRecord] {
    let told = cells.filter { !$1.value.isEmpty }.map { ($0, $1) }
    let words = told.filter { $0.0 == "ROLES" }.map { $1.value.inLowercase }.joined(separator: " ")
    var row = Dictionary(told) { first, _ in first }
    // A short word such as `cp` must stand alone, or `dhcp` would match.
    let found = roles.filter { _, role in
      RoleWords.mentions(role, in: words)
        || role.contains { $0.utf8.count > 3 && words.hasSubstring($0) }
    }.map(\.0)
    row["ROLES"] = row["ROLES"]?.map { _ in found.joined(separator: ",") }
    // `object({…})` is a Terraform type.
    guard let role = found.first, let cell = row["NAME"] ?? row["COUNT"],
      !["sql", "({"].contains(where: words.hasSubstring)
    else { return [] }
    let count = row["COUNT"].flatMap { Int($0.value) }.map { min($0, NodeTableFormat.maxReplicas) }
    let base = (row["NAME"] ?? row["ZONE"])?.value ?? role
    let counted = count.map { count in
      (0..<max(count, 0)).map { number in cell.map { _ in "\(base)-\(number + 1)" } }
    }
    return (counted ?? cell.pieces).compactMap { name in
      row["NAME"] = name.map { String($0.drop { $0 == " " }) }
      var node = NodeTableFormat.node(row)
      // In a row for several machines, a cell does not say which of them is where.
      if (counted ?? cell.pieces).count == 1 {
        node?.domains += domainTypes.compactMap { type in row[type].map { FailureDomain(type, $0) }
        }
      }
      return node
    }
  }
}

internal import ClusterModel
internal import Syntax

/// The fact that a column, a key or a host variable of a server list holds.
package enum ServerColumn: Hashable {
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

  package init?(heading: String) {
    let text = Words.normalized(heading)
    let isAddress = ["ip", "ipaddress", "address"].contains {
      text.hasSuffix($0) && Self.networks.contains(String(text.dropLast($0.count)))
    }
    guard
      let column = Self.byHeading[text]?.column
        ?? (isAddress ? .address : MachineState.isKey(text) ? .status : nil)
        ?? (MachineRow.types(of: heading).isEmpty ? nil : .domain)
    else { return nil }
    self = column
  }

  /// Returns the position of a heading in the order in which a row's cells are read.
  package static func rank(ofHeading heading: String) -> Int {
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
  package static func mayNameRoles(_ line: UnsafeBufferPointer<UInt8>) -> Bool {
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

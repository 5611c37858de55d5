internal import Syntax

/// The fact that a column, a key or a host variable of a server list holds.
package enum ServerColumn: Hashable {
  case name, address, role, count, cpus, memory, status, domain, cluster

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
    (
      .cluster,
      "cluster clustername k8scluster kubernetescluster environment env stage umgebung 环境 集群"
    ),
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
  private static let networks =
    [
      "prod", "production", "node", "host", "server", "data", "os", "k8s", "static", "private",
      "internal", "lan",
    ] + managementNetworks

  /// A node may serve on such a network too, but any other address comes first.
  private static let managementNetworks = ["mgmt", "management"]

  package init?(heading: String) {
    let text = Words.normalized(heading)
    let isAddress = ["ip", "ipaddress", "address"].contains {
      text.hasSuffix($0) && Self.networks.contains(String(text.dropLast($0.count)))
    }
    if let column = Self.byHeading[text]?.column {
      self = column
    } else if isAddress {
      self = .address
    } else if MachineState.isKey(text) {
      self = .status
    } else if Self.isRole(heading) {
      self = .role
    } else if !MachineRow.types(of: heading).isEmpty {
      self = .domain
    } else {
      return nil
    }
  }

  /// Returns whether a heading such as `Server Role` or `Node Type` is that of the roles.
  private static func isRole(_ heading: String) -> Bool {
    guard let terms = KeyTerms(heading), terms.subject == nil else { return false }
    return terms.has(.role) && terms.hasOnly(.role, .machines, .name)
      || heading.inLowercase.hasSuffix("type") && terms.hasOnly(.layout, .machines)
  }

  /// Returns `false` if no part of a line can be the heading of the roles. This is much faster than
  /// splitting the line and reading each cell.
  package static func mayHaveRoles(inHeadings line: String) -> Bool {
    roleWords.contains(where: Words.normalized(line).hasSubstring)
  }

  /// Every heading of the roles contains one of these words.
  private static let roleWords: [String] = {
    let all = byHeading.filter { $0.value.column == .role }.keys + KeyTerms.words(meaning: .role)
    return all.filter { word in !all.contains { $0 != word && word.hasSubstring($0) } }
  }()

  /// Returns the position of a heading in the order in which a row's cells are read.
  package static func rank(ofHeading heading: String) -> Int {
    let text = Words.normalized(heading)
    return byHeading[text]?.rank
      ?? (managementNetworks.contains(where: text.hasPrefix) ? .max : .max - 1)
  }
}

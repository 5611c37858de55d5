internal import ClusterModel
internal import Syntax

/// Names the machines of documents whose directory or file does not identify a single machine.
enum MachineAssignment {
  /// Assigns each document to a machine.
  ///
  /// If no role occurs twice, all belong to one machine, which is named by a hint or by `fallback`.
  /// Otherwise, each is named by the label in its file name, by its own hint, or by its file.
  static func assign(_ documents: [Document], fallback: String) -> [Document] {
    var result = documents
    let open = documents.indices.filter {
      documents[$0].part.isPerMachine && documents[$0].part.explicitMachine == nil
    }
    let parts = open.map { documents[$0] }
    guard spansMultipleMachines(parts) else {
      let hint = parts.firstResult(\.machineHintName)
      let name = hint ?? proxyName(of: parts) ?? fallback
      for index in open {
        let own = separateProxyAddress(of: documents[index], among: parts)
        result[index].machine = own ?? name
        result[index].isMachineGuessed = hint == nil && own == nil
      }
      return result
    }
    var used = UsedNames()
    var others: [Int] = []
    for (index, label) in zip(open, labels(of: parts)) {
      guard let name = label ?? documents[index].part.machineHint?.value else {
        others.append(index)
        continue
      }
      result[index].machine = used.reserve(name, roles: roles(of: documents[index]))
    }
    // An unnamed component applies to all machines if it occurs once, and to each in turn
    // otherwise.
    let machines = used.names
    let counts = Dictionary(
      others.flatMap { roles(of: documents[$0]) }.map { ($0, 1) }, uniquingKeysWith: +)
    for index in others {
      let part = documents[index].part
      let roles = roles(of: documents[index])
      // A bare command line gets a machine of its own.
      let isElector =
        part.balancers.isEmpty && part.members.isEmpty && !machines.isEmpty
        && part.format != .commandLine
      if isElector, roles.allSatisfy({ counts[$0] == 1 }) { continue }
      let free = isElector ? machines.first { used.isFree($0, of: roles) } : nil
      result[index].machine = used.reserve(free ?? fileName(of: documents[index]), roles: roles)
      result[index].isMachineGuessed = free == nil
      // A script that names the other machines runs on one machine itself.
      let namesOthers = open.contains {
        !others.contains($0) && documents[$0].file == documents[index].file
      }
      if free == nil, !namesOthers, documents[index].runsAnywhere {
        result[index] = result[index].withOpenCount
      }
    }
    return result
  }

  /// Returns the name of a document's file, or only `lb1` for `keepalived-lb1.conf`, as a list of hosts has it.
  private static func fileName(of document: Document) -> String {
    let label = document.part.format == .keepalived ? label(of: document.path) : nil
    return label.flatMap { PathClassifier.hasMachineNumber($0) ? $0 : nil }
      ?? PathName.stem(document.path)
  }

  /// Returns the address of a proxy that shares a file with the components, but not their machine: it binds
  /// an address that no backend has, and nothing moves a VIP there.
  private static func separateProxyAddress(of proxy: Document, among all: [Document]) -> String? {
    guard proxy.isLoadBalancerOnly,
      all.contains(where: { $0.file == proxy.file && $0.configures(.apiServer) }),
      all.flatMap(\.part.balancers).allSatisfy({ $0.vrrp.isEmpty && $0.vip == nil })
    else { return nil }
    let known = MemberLists(proxy).backends.union(all.compactMap(\.part.machineHint?.value))
    return proxy.part.balancers.flatMap(\.listenAddresses).compactMap {
      HostPort.parse($0.value)?.host
    }.first { host in
      !known.contains(host)
        && IPAddress.parse(host).map { !$0.isLoopback && !$0.isUnspecified } == true
    }
  }

  /// The machine names assigned so far, with their roles.
  private struct UsedNames {
    private var rolesByName: [String: Set<String>] = [:]
    /// The names in order of assignment.
    private(set) var names: [String] = []
    /// The lowest suffix that may be free, keyed by hint and role. It keeps the search linear.
    private var nextFreeSuffix: [String: [String: Int]] = [:]

    func isFree(_ name: String, of roles: Set<String>) -> Bool {
      rolesByName[name]?.isDisjoint(with: roles) ?? true
    }

    /// Reserves and returns the first of `hint`, `hint-2`, `hint-3`, … that has none of the roles yet.
    mutating func reserve(_ hint: String, roles: Set<String>) -> String {
      // Each role has taken every suffix below its cached one, so the search can skip those.
      var suffix = roles.compactMap { nextFreeSuffix[hint]?[$0] }.max() ?? 1
      while !isFree(Self.name(hint, suffix), of: roles) { suffix += 1 }

      // The name may already belong to a machine with other roles.
      let name = Self.name(hint, suffix)
      if rolesByName[name] == nil { names.append(name) }
      rolesByName[name, default: []].formUnion(roles)

      for role in roles { advanceNextFreeSuffix(of: hint, for: role) }
      return name
    }

    /// Moves the cached suffix of a hint and a role past the names that have that role.
    private mutating func advanceNextFreeSuffix(of hint: String, for role: String) {
      var suffix = nextFreeSuffix[hint]?[role] ?? 1
      while rolesByName[Self.name(hint, suffix)]?.contains(role) == true { suffix += 1 }
      nextFreeSuffix[hint, default: [:]][role] = suffix
    }

    private static func name(_ hint: String, _ number: Int) -> String {
      number == 1 ? hint : "\(hint)-\(number)"
    }
  }

  /// Returns each document's file name label, if several documents share it and can be on one
  /// machine.
  private static func labels(of documents: [Document]) -> [String?] {
    let labels = documents.map { label(of: $0.path) }
    let groups = Dictionary(grouping: zip(labels, documents), by: \.0).mapValues { $0.map(\.1) }
    let machines = groups.filter { $1.count > 1 && !spansMultipleMachines($1) }
    return labels.map { label in
      guard let label, let parts = machines[label] else { return nil }
      // A bare number is a poor name, so prefer a hint.
      let hint = Int(label) == nil ? nil : parts.firstResult(\.part.machineHint?.value)
      return hint ?? label
    }
  }

  private static func label(of path: String) -> String? {
    let stem = PathName.stem(path)
    for component in PathClassifier.componentNames {
      for place in stem.ranges(of: component) {
        let (before, after) = (stem[..<place.lowerBound], stem[place.upperBound...])
        guard before.last.map(PathClassifier.separators.contains) ?? true,
          after.first.map(PathClassifier.separators.contains) ?? true
        else { continue }
        let label = before.isEmpty ? after.dropFirst() : before.dropLast() + after
        return label.isEmpty ? nil : String(label)
      }
    }
    return stem
  }

  /// Returns the proxy config's file name if there are only load balancer configs, because then the
  /// directory is not known to be a machine.
  private static func proxyName(of documents: [Document]) -> String? {
    let areBalancers = documents.allSatisfy {
      !$0.part.balancers.isEmpty && $0.part.flagSets.isEmpty
        && $0.part.nodes.isEmpty
    }
    guard areBalancers else { return nil }
    let proxy = documents.first { !$0.part.balancers.contains { $0.kind == .keepalived } }
    return (proxy ?? documents.first).map { PathName.stem($0.path) }
  }

  /// Returns a document's roles. RKE2 and k3s generate their component manifests from their config,
  /// so they count as a single role. So does a kubeadm command beside the manifests that it generates.
  private static func roles(of document: Document) -> Set<String> {
    let part = document.part
    if part.stated.kubeadmCommand != nil {
      let componentRoles = document.mayRunOnConfiguredNode ? [] : part.roles
      return componentRoles.union([FormatName.kubeadm.rawValue])
    }
    return part.format == .k3s && !part.roles.isEmpty ? [FormatName.k3s.rawValue] : part.roles
  }

  /// Returns whether the documents must belong to several machines, such as when a role occurs
  /// twice.
  static func spansMultipleMachines(_ documents: [Document]) -> Bool {
    let allRoles = documents.flatMap { roles(of: $0) }
    if Set(allRoles).count < allRoles.count { return true }
    // A process and its config on one machine have the same address.
    func hints(_ isRunning: Bool) -> Set<String> {
      let own = documents.filter { $0.part.flagSets.contains(where: \.isRunning) == isRunning }
      return Set(own.compactMap(\.part.machineHint?.value))
    }
    let (running, configured) = (hints(true), hints(false))
    let addressesDiffer =
      !running.isEmpty && !configured.isEmpty && running.isDisjoint(with: configured)
    let names = documents.compactMap(\.statedNodeName)
    return addressesDiffer || !names.allSatisfy(HostTable(names.prefix(1)).contains)
  }
}

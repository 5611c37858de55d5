internal import ClusterModel
internal import Syntax

/// The names that the cluster itself uses. haplan's own may be an address, a directory or a position.
extension Cluster {
  /// Returns the name of a node's Node object; `nil` if no input shows it.
  func kubernetesName(of node: Node, tool: ManagingTool?) -> String? {
    let member = etcd.members.first { $0.node.map { nodes[$0].name } == node.name }
    // A member list is newer than the config, but a list of nodes is the best evidence.
    let isNewer = tool == .kubeadm && member?.id != nil && !formats.contains(.nodeDump)
    let shown = member.flatMap { kubernetesName(shownBy: $0, tool: tool) }
    if node.isNameInferred { return shown }
    if isNewer, let shown { return shown }
    return node.name
  }

  /// Returns the node name from which an installer has derived a member's name.
  func kubernetesName(shownBy member: Member, tool: ManagingTool?) -> String? {
    let isDerived = tool == .kubespray ? stated.delegatesEtcdToKubeadm : !hasUnit(of: .etcd)
    // A member without a name of its own may have taken its node's.
    let isOwn =
      member.isNameStated
      && (member.id != nil || member.node.map { nodes[$0].name } != member.name)
    guard isDerived, let name = configuredName(of: member) ?? (isOwn ? member.name : nil),
      IPAddress.parse(name) == nil
    else { return nil }
    return tool == .k3s || tool == .rke2 ? Member.nodeNames(of: name).last : name
  }

  /// Returns the name that etcd's own config has for a member's peer URL.
  func configuredName(of member: Member) -> String? {
    let urls = Set(member.peerURLs.map { HostName.urlKey($0.value) })
    let names = invocations(of: .etcd).flatMap { etcd -> [String] in
      if let own = etcd.flag("initial-advertise-peer-urls")?.flag.text,
        urls.contains(HostName.urlKey(own)), let name = etcd.flag("name")?.flag.text
      {
        return [name]
      }
      let listed = etcd.flag(InitialCluster.flag).flatMap { InitialCluster($0.flag, in: nil) }
      return (listed?.members ?? [:]).filter { !$0.value.isDisjoint(with: urls) }.keys.sorted()
    }
    return member.isNameStated ? names.first { $0 == member.name } : names.first
  }

  /// Returns the address at which ssh reaches a machine.
  func sshHost(for host: String) -> String {
    stated.setups[host]?.sshHost.map(Visible.text) ?? host
  }
}

extension MigrationElement {
  /// Returns a shell word for the name of its Node, after a prefix. An unknown name is looked up by address,
  /// and kubectl rejects the empty result of a failed lookup.
  func nodeWord(after prefix: String = "", kubectl: String = "kubectl") -> String {
    if let kubernetesName { return ShellWord.quoted(prefix + kubernetesName) }
    return "\"\(prefix)$(\(kubectl) get nodes -o wide | awk -v host=\(ShellWord.quoted(host)) "
      + "'$1 == host || $6 == host { print $1 }')\""
  }

  /// The member's name in etcd's flags and commands.
  var etcdName: String { namePlaceholder ?? label }
}

extension [MigrationElement] {
  /// The request for the member names that the commands lack.
  var nameRequest: [String] {
    let pairs = compactMap { member in member.namePlaceholder.map { "\($0) (\(member.peerURL))" } }
    guard !pairs.isEmpty else { return [] }
    return [
      "The input does not name every etcd member. Take the names from `etcdctl member list` or etcd's config, "
        + "and use them in place of \(Words.listed(pairs.uniqued))."
    ]
  }
}

extension MigrationReport {
  /// Explains the addresses that the commands use in place of shared ones.
  mutating func explainSharedAddresses(of machines: [MigrationElement]) {
    let placeholders = machines.filter(\.isHostPlaceholder).map { "\($0.host) (\($0.label))" }
    if !placeholders.isEmpty {
      warnings.append(
        "The input has only a shared address for some machines, and that may lead to a healthy one. Use each "
          + "machine's own address in place of \(Words.listed(placeholders.uniqued)).")
    }

    if let url = machines.firstResult(\.sharedClientURL) {
      warnings.append(
        "Several members advertise \(url), so the commands use each member's own address, which its certificate "
          + "must include. If clients need the shared address, make a new member listen on 0.0.0.0."
      )
    }
    warnings = warnings.uniqued
  }
}

import ClusterModel
import Syntax

struct DuplicateHostIdentity: Rule {
  private static let mergedEntriesGrade = Grade.warning.only(
    "the tool merges the entries into one host")
  private static let inferredListGrade = Grade.warning.only(
    "the duplicate is not in an explicit host list")

  static let about = RuleMetadata(
    name: "duplicate-host-identity", category: .failureDomain,
    grades: [.refused, mergedEntriesGrade, inferredListGrade],
    summary: "A host list contains the same name or address twice.",
    rationale: """
      If two entries are the same machine, the cluster has one host fewer than the list suggests: \
      three etcd entries are really two members, which tolerate no failures. Some tools reject \
      such a list, but Ansible silently merges entries with the same name. If two machines do \
      share an address, traffic for one can reach the other.
      """,
    remedy: "List each machine once, with a unique name and address.",
    sources: [
      "k0sproject/k0sctl phase/validate_hosts.go, validateUniqueHostname and "
        + "validateUniquePrivateAddress",
      "rancher/rke cluster/validation.go, validateDuplicateNodes",
      "ansible/ansible lib/ansible/inventory/data.py, add_host",
    ],
    outages: [.etcdMachine, .otherMachine],
    examples: [
      .bad(
        """
        [kube_control_plane]
        m1 ip=10.0.0.1
        m2 ip=10.0.0.2
        m3 ip=⟦10.0.0.2⟧

        [etcd]
        m1
        m2
        ⟦m2⟧

        """, file: "hosts.ini"),
      .bad(
        """
        nodes:
          - {address: 10.0.0.1, role: [controlplane, etcd]}
          - {address: 10.0.0.2, role: [controlplane, etcd]}
          - {address: ⟦10.0.0.2⟧, role: [controlplane, etcd]}

        """, file: "cluster.yml"),
      .bad(kubeadm("m2", "⟦10.0.0.1⟧"), file: "kubeadm.yaml"),
      .bad(
        ExampleCluster.spec(
          "controlPlane:", "  nodes:", "    - {name: m1, address: 10.0.0.1}",
          "    - {name: m2, address: ⟦10.0.0.1⟧}", "etcd: {topology: external, count: 3}")),
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  members:",
          "    - {name: e1, clientURL: 10.0.0.1}", "    - {name: e2, clientURL: 10.0.0.2}",
          "    - {name: e3, clientURL: ⟦10.0.0.2⟧}")),
      .good(kubeadm("m2", "10.0.0.2"), file: "kubeadm.yaml"),
      .good(
        """
        [kube_control_plane]
        m1 ansible_host=192.168.0.5 ansible_port=2201
        m2 ansible_host=192.168.0.5 ansible_port=2202
        m3 ansible_host=192.168.0.5 ansible_port=2203

        [etcd:children]
        kube_control_plane

        """, file: "hosts.ini"),
    ])

  /// Returns kubeadm configs for three nodes, where the second has this name and address.
  private static func kubeadm(_ name: String, _ address: String) -> String {
    """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    controlPlaneEndpoint: api.prod.internal:6443
    ---
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: InitConfiguration
    nodeRegistration: {name: m1}
    localAPIEndpoint: {advertiseAddress: 10.0.0.1}
    ---
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: JoinConfiguration
    nodeRegistration: {name: \(name)}
    discovery: {bootstrapToken: {apiServerEndpoint: "api.prod.internal:6443"}}
    controlPlane: {localAPIEndpoint: {advertiseAddress: \(address)}}
    ---
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: JoinConfiguration
    nodeRegistration: {name: m3}
    discovery: {bootstrapToken: {apiServerEndpoint: "api.prod.internal:6443"}}
    controlPlane: {localAPIEndpoint: {advertiseAddress: 10.0.0.3}}

    """
  }

  func violations(in view: ClusterView) -> [Violation] {
    let hosts = view.cluster.stated.hosts
    var listed =
      hosts.count > 1
      ? hostLists(hosts).flatMap(duplicateNameViolations)
        + duplicateAddressViolations(hosts, in: view.cluster) : []
    if view.cluster.formats == [.haplan] {
      listed += memberHosts(view.cluster).flatMap {
        duplicateAddressViolations($0, in: view.cluster, Self.inferredListGrade)
      }
    }
    let addresses = view.cluster.nodes.flatMap(\.addresses).map { HostName.key($0.value) }
    guard addresses.uniqued.count < addresses.count else { return listed }
    return listed
      + duplicateAddressViolations(
        unlistedHosts(view.cluster), in: view.cluster, Self.inferredListGrade)
  }

  /// Returns the etcd members on machines of their own, grouped by their client port. Members with
  /// different ports may share a machine on purpose.
  private func memberHosts(_ cluster: Cluster) -> [[HostFact]] {
    var hosts: [Int: [HostFact]] = [:]
    for member in cluster.etcd.members
    where member.node.map({ cluster.nodes[$0].isControlPlane }) != true {
      guard let text = member.clientURLs.first, let url = EndpointURL.parse(text.value),
        !url.isLoopback
      else { continue }
      var host = HostFact(list: "members", span: member.span)
      host.name = Located(member.name, member.span)
      host.addresses = [Located(url.host, text.span)]
      hosts[url.port, default: []].append(host)
    }
    return hosts.sorted { $0.key < $1.key }.map(\.value)
  }

  /// Returns the control-plane nodes whose IP address is in no host list and in no
  /// --advertise-address flag, which another rule checks.
  private func unlistedHosts(_ cluster: Cluster) -> [HostFact] {
    let hosts = cluster.stated.hosts
    let listed = Set((hosts.flatMap(\.addresses) + hosts.compactMap(\.name)).map(\.value))
    let told = Set(
      cluster.apiServers.filter { server in
        server.invocation.flag("advertise-address")?.flag.text.flatMap { IPAddress.parse($0) }
          != nil
      }.compactMap(\.node))
    return cluster.nodes.indices.compactMap { index in
      let node = cluster.nodes[index]
      guard node.isControlPlane, !told.contains(index),
        let address = node.addresses.first(where: { IPAddress.parse($0.value) != nil }),
        IPAddress.parse(address.value)?.isLoopback == false, !listed.contains(address.value),
        !listed.contains(node.name)
      else { return nil }
      var host = HostFact(list: "nodes", span: node.span)
      (host.name, host.addresses) = (Located(node.name, node.span), [address])
      return host
    }
  }

  /// Groups the hosts by file and list.
  private func hostLists(_ hosts: [HostFact]) -> [[HostFact]] {
    Dictionary(grouping: hosts) { "\($0.span.file.rawValue) \($0.list)" }
      .sorted { $0.key < $1.key }.map(\.value)
  }

  /// Finds host names that appear twice in a list.
  private func duplicateNameViolations(in list: [HostFact]) -> [Violation] {
    var first: [String: Located<String>] = [:]
    var found: [Violation] = []
    let names = list.compactMap(\.name)
    let count = Set(names.map(\.value)).count
    for host in list {
      guard let name = host.name else { continue }
      guard let place = first[name.value] else {
        first[name.value] = name
        continue
      }
      let effect =
        host.mergesDuplicates
        ? "the list really has \(Words.counted(count, "host")), not \(names.count)"
        : "both entries are the same machine, or one overrides the other"
      var violation = Violation(
        "\(name.value) is listed twice in \(host.list), so \(effect)", at: name.span)
      violation.label = "duplicate"
      violation.related = [.init("first listed here", at: place.span)]
      violation.help = "remove the duplicate, or replace it with another host"
      violation.grade = host.mergesDuplicates ? Self.mergedEntriesGrade : .refused
      violation.subject = "host \(name.value)"
      found.append(violation)
    }
    return found
  }

  /// Finds addresses shared by two hosts. Entries with the same name count as one host.
  private func duplicateAddressViolations(
    _ hosts: [HostFact], in cluster: Cluster, _ grade: Grade? = nil
  ) -> [Violation] {
    var first: [String: (host: HostFact, place: Located<String>)] = [:]
    var found: [Violation] = []
    lazy var listPositions = self.listPositions(hosts)
    for host in hosts {
      for address in host.addresses {
        let key = IPAddress.parse(address.value)?.description ?? address.value.inLowercase
        guard let other = first[key] else {
          first[key] = (host, address)
          continue
        }
        let isSame = host.name != nil && host.name?.value == other.host.name?.value
        // Different tools may use different names for the same machine.
        let isOneTool =
          (host.list == HostFact.localEndpoints) == (other.host.list == HostFact.localEndpoints)
        guard !isSame, isOneTool, other.place.span != address.span else { continue }
        var violation = Violation(
          "\(title(other.host, listPositions)) and \(title(host, listPositions)) share the address "
            + "\(address.value), so they are the same machine or one is unreachable",
          at: address.span)
        violation.label = "duplicate"
        violation.related = [.init("first used here", at: other.place.span)]
        violation.help = "list each machine once, with a unique address"
        violation.grade = grade
        if [host, other.host].allSatisfy({ isInControlPlane($0, of: cluster) }) {
          violation.doubt = Doubt(
            reaching: [.sharedFailure(.machine)], "two machines have the address \(address.value)",
            step: "give each machine its own address", at: address.span)
        }
        found.append(violation)
      }
    }
    return found
  }

  /// Returns whether the model counts a host as a machine of its own. A worker changes no result.
  private func isInControlPlane(_ host: HostFact, of cluster: Cluster) -> Bool {
    let names =
      cluster.nodes.map(\.name) + cluster.etcd.members.map(\.name)
      + cluster.balancers.map(\.machineName)
    guard let name = host.name ?? host.addresses.first else { return false }
    return names.contains(name.value)
  }

  /// Returns each host's 1-based position in its list, keyed by its location.
  private func listPositions(_ hosts: [HostFact]) -> [Span: Int] {
    var listPositions: [Span: Int] = [:]
    for list in hostLists(hosts) {
      for (index, host) in list.enumerated() { listPositions[host.span] = index + 1 }
    }
    return listPositions
  }

  /// Returns the host's name, or its position in the list if it has none.
  private func title(_ host: HostFact, _ listPositions: [Span: Int]) -> String {
    host.name?.value ?? "entry \(listPositions[host.span] ?? 0) of \(host.list)"
  }
}

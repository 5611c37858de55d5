import ClusterModel
import Syntax

struct EtcdDuplicatePeerURL: Rule {
  static let about = RuleMetadata(
    name: "etcd-duplicate-peer-url", category: .quorum, grades: [.refused],
    summary: "Two etcd members have the same peer URL or listen address.",
    rationale: """
      etcd rejects a member whose peer URL is already in use, and exits if it cannot bind its \
      listen address. The second member does not start, but it still counts toward quorum.
      """,
    remedy: "Use each member's own address in its peer URL and listen URLs.",
    sources: ["etcd server/etcdserver/api/membership/cluster.go ErrPeerURLexists"],
    stopsComponent: true,
    examples: [
      .bad(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  members:",
          "    - {name: e1, peerURL: \"https://10.0.0.1:2380\"}",
          "    - {name: e2, peerURL: \"⟦https://10.0.0.1:2380/⟧\"}",
          "    - {name: e3, peerURL: \"https://10.0.0.3:2380\"}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  members:",
          "    - {name: e1, peerURL: \"https://10.0.0.1:2380\"}",
          "    - {name: e2, peerURL: \"https://10.0.0.2:2380\"}",
          "    - {name: e3, peerURL: \"https://10.0.0.3:2380\"}")),
      .good(
        ExampleCluster.spec(
          "controlPlane: {count: 3}", "etcd:", "  topology: external", "  members:",
          "    - {name: e1, peerURL: \"https://10.0.0.1:2380\"}",
          "    - {name: e2, peerURL: \"https://10.0.0.1:12380\"}")),
      .bad(
        ExampleText.etcdPods(
          ["--name=e1", initialCluster, "--initial-advertise-peer-urls=http://10.0.0.1:2380"],
          ["--name=e1", initialCluster, "--initial-advertise-peer-urls=⟦http://10.0.0.1:2380⟧"]),
        file: "etcd.yaml"),
      .bad(
        ExampleText.etcdPods(
          ["--name=e1", "--listen-peer-urls=http://10.0.0.1:2380"],
          [
            "--name=e2", "--initial-advertise-peer-urls=http://10.0.0.2:2380",
            "--listen-peer-urls=⟦http://10.0.0.1:2380⟧",
          ]), file: "etcd.yaml"),
    ])

  private static let initialCluster =
    "--initial-cluster=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380,e3=http://10.0.0.3:2380"

  func violations(in view: ClusterView) -> [Violation] {
    let copiedConfigs = copiedConfigViolations(in: view)

    // A copied config often has the wrong listen address too, which needs no second finding.
    let reportedMembers = copiedConfigs.flatMap(\.failingInvocations)
    func isReported(_ invocation: Invocation) -> Bool {
      reportedMembers.contains { $0 === invocation }
    }
    let listenerConflicts = listenerViolations(in: view).filter {
      !$0.failingInvocations.contains(where: isReported)
    }

    return memberListViolations(in: view) + copiedConfigs + listenerConflicts
  }

  /// An address and port that etcd listens on.
  private struct Listener {
    let invocation: Invocation
    let machine: String
    let url: Located<EndpointURL>
    let isForPeers: Bool
    /// The strength of the evidence that this machine owns the address: its other URLs use the
    /// address, and the member is named after the machine.
    let ownershipScore: Int

    var key: String { HostName.endpointKey(url.value) }

    /// Returns a member's listeners, except those on loopback or in flags that machines share.
    static func all(of invocation: Invocation, _ view: ClusterView) -> [Listener] {
      guard let machine = invocation.machine else { return [] }

      let listenFlags = ["listen-peer-urls", "listen-client-urls"]
      let urlFlags = ["advertise-client-urls", "initial-advertise-peer-urls"] + listenFlags
      let hostsByFlag = urlFlags.map { Set(view.urls(of: $0, invocation).map(\.value.host)) }
      let isNamedAfterMachine = invocation.flag("name")?.flag.text == machine

      return listenFlags.flatMap { name -> [Listener] in
        guard let set = invocation.flag(name)?.flagSet, !view.isShared(flagSet: set) else {
          return []
        }
        return view.urls(of: name, invocation).filter { !$0.value.isLoopback }.map { url in
          // Each flag counts double, so that the member's name only breaks a tie.
          let flagsUsingHost = hostsByFlag.count { $0.contains(url.value.host) }
          return Listener(
            invocation: invocation, machine: machine, url: url,
            isForPeers: name == "listen-peer-urls",
            ownershipScore: 2 * flagsUsingHost + (isNamedAfterMachine ? 1 : 0))
        }
      }
    }

    /// Returns whether both listeners are on one machine. A machine that is named after the address,
    /// such as `10.0.0.1-2`, is the owner listed again.
    func isOnMachine(of owner: Listener) -> Bool {
      let host = url.value.host
      return machine == owner.machine || machine == host || machine.hasPrefix("\(host)-")
    }
  }

  /// Finds members that fail to start because they listen on another machine's address, or use one
  /// port for both clients and peers.
  private func listenerViolations(in view: ClusterView) -> [Violation] {
    // If the cluster's live state is known, it takes precedence over what the flags suggest.
    guard view.cluster.stated.outages == nil else { return [] }

    let listeners = view.cluster.invocations(of: .etcd).flatMap { Listener.all(of: $0, view) }
    let listenersByEndpoint = Dictionary(grouping: listeners, by: \.key).sorted { $0.key < $1.key }

    var violations: [Violation] = []
    var reportedMembers: [Invocation] = []
    for (_, group) in listenersByEndpoint {
      // The likeliest owner keeps the address, and any other machine is at fault. Each member is
      // reported at most once.
      let owner = group.max { $0.ownershipScore < $1.ownershipScore } ?? group[0]
      for listener in group {
        let conflict =
          listener.isOnMachine(of: owner)
          ? sharedPortViolation(of: listener, among: group)
          : foreignAddressViolation(of: listener, owner: owner)
        guard let conflict, !reportedMembers.contains(where: { $0 === listener.invocation }) else {
          continue
        }

        reportedMembers.append(listener.invocation)
        violations.append(conflict)
      }
    }
    return violations
  }

  /// Reports a listener on the IP address of `owner`, which is on another machine.
  private func foreignAddressViolation(of listener: Listener, owner: Listener) -> Violation? {
    // Every machine can listen on a wildcard address such as 0.0.0.0.
    guard let address = IPAddress.parse(owner.url.value.host), !address.isUnspecified,
      listener.url.span != owner.url.span
    else { return nil }

    var violation = Violation(
      "etcd on \(listener.machine) will not start: its listen address "
        + "\(listener.url.value.host) belongs to \(owner.machine)", at: listener.url.span)
    violation.related = [.init("\(owner.machine) listens here", at: owner.url.span)]
    violation.help = "listen on an address of \(listener.machine)"
    violation.failingInvocations = [listener.invocation]
    return violation
  }

  /// Reports a client listener if its member also has a peer listener in `group`, the listeners with
  /// the same address and port.
  private func sharedPortViolation(of listener: Listener, among group: [Listener]) -> Violation? {
    let peerListener = group.first { $0.invocation === listener.invocation && $0.isForPeers }
    guard !listener.isForPeers, let peerListener else { return nil }

    var violation = Violation(
      "etcd on \(listener.machine) will not start: it uses port "
        + "\(listener.url.value.port) for both clients and peers", at: listener.url.span)
    violation.related = [.init("peer listen URL", at: peerListener.url.span)]
    violation.help = "use port 2379 in --listen-client-urls and 2380 in --listen-peer-urls"
    violation.failingInvocations = [listener.invocation]
    return violation
  }

  /// The member name and peer URL with which a machine runs etcd.
  private struct Identity {
    let invocation: Invocation
    let machine: String
    let name: String
    let url: Located<EndpointURL>
  }

  /// Returns a member's identity if it has peers, and if its own flags advertise an IP address other
  /// than loopback.
  private func identity(of invocation: Invocation, _ view: ClusterView) -> Identity? {
    guard let machine = invocation.machine, let name = invocation.flag("name")?.flag.text,
      let (flag, set) = invocation.flag("initial-advertise-peer-urls"),
      !view.isShared(flagSet: set), let url = view.urls(of: flag.name, invocation).first,
      IPAddress.parse(url.value.host) != nil, !url.value.isLoopback
    else { return nil }

    let initialCluster = invocation.flag(InitialCluster.flag)?.flag.text ?? ""
    let hasPeers = initialCluster.hasSubstring(",")
    guard hasPeers else { return nil }
    return Identity(invocation: invocation, machine: machine, name: name, url: url)
  }

  /// Returns the one of several equal identities that the others were most likely copied from.
  private func original(among identities: [Identity], in cluster: Cluster) -> Identity {
    func matchesMachineName(_ identity: Identity) -> Bool {
      identity.machine == identity.name || identity.machine == identity.url.value.host
    }
    func matchesMachineAddress(_ identity: Identity) -> Bool {
      cluster.nodes.contains { node in
        node.name == identity.machine
          && node.addresses.contains { $0.value == identity.url.value.host }
      }
    }
    return identities.first(where: matchesMachineName)
      ?? identities.first(where: matchesMachineAddress)
      ?? identities[0]
  }

  /// Finds machines that run etcd with a copy of another machine's name and peer URL.
  private func copiedConfigViolations(in view: ClusterView) -> [Violation] {
    let identities = view.cluster.invocations(of: .etcd).compactMap { identity(of: $0, view) }
    let byNameAndURL = Dictionary(grouping: identities) { "\($0.name) \($0.url.value)" }

    return byNameAndURL.values.compactMap { group in
      let owner = original(among: group, in: view.cluster)
      let copies = group.filter { $0.machine != owner.machine && $0.url.span != owner.url.span }
      guard let first = copies.first else { return nil }

      let names = copies.map(\.machine).joined(separator: ", ")
      var violation = Violation(
        "\(names) \(copies.count == 1 ? "uses" : "use") the same member name and peer URL as "
          + "\(owner.machine), so only one of them can join", of: "etcd", at: first.url.span)
      violation.related = [.init("peer URL of \(owner.machine)", at: owner.url.span)]
      violation.related += copies.dropFirst().map { .init("also used here", at: $0.url.span) }
      violation.help = "set a unique --name and --initial-advertise-peer-urls on each machine"
      violation.failingInvocations = copies.map(\.invocation)
      return violation
    }.sorted { $0.span < $1.span }
  }

  private func memberListViolations(in view: ClusterView) -> [Violation] {
    // Members that each bootstrap alone are not in one cluster, so their peer URLs do not collide.
    let commands = view.cluster.invocations(of: .etcd)
    if commands.count > 1, commands.allSatisfy(\.hasNoPeers) { return [] }

    return view.cluster.etcdClusters.flatMap { repeatedPeerURLViolations(in: $0) }
  }

  /// Reports each peer URL that an earlier member of the list already has.
  private func repeatedPeerURLViolations(in etcd: EtcdCluster) -> [Violation] {
    var violations: [Violation] = []
    var owners: [String: (member: Member, span: Span)] = [:]
    for member in etcd.members {
      for url in member.peerURLs where EndpointURL.parse(url.value) != nil {
        let key = HostName.urlKey(url.value)
        guard let owner = owners[key], owner.member !== member else {
          owners[key] = (member, url.span)
          continue
        }

        var violation = Violation(
          "\(member.name) has the same peer URL as \(owner.member.name), so etcd rejects it",
          of: etcd.title, at: url.span)
        violation.related = [.init("peer URL of \(owner.member.name)", at: owner.span)]
        violation.help = "use \(member.name)'s own address in its peer URL"
        violation.subject = key
        violations.append(violation)
      }
    }
    return violations
  }
}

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
    let copiedMembers = Set(copiedConfigs.flatMap(\.failingInvocations).map(ObjectIdentifier.init))
    let listenerConflicts = listenerViolations(in: view).filter { conflict in
      let failingMembers = conflict.failingInvocations.map(ObjectIdentifier.init)
      return copiedMembers.isDisjoint(with: failingMembers)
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

    /// The normalized address and port, which are equal for listeners that conflict.
    var endpointKey: String { HostName.endpointKey(url.value) }

    /// Returns a member's listeners whose address can belong to one particular machine. That
    /// excludes loopback, which every machine has, and flags that apply to all machines.
    static func all(of invocation: Invocation, _ view: ClusterView) -> [Listener] {
      guard let machine = invocation.machine else { return [] }

      let listenFlags = ["listen-peer-urls", "listen-client-urls"]
      let urlFlags = ["advertise-client-urls", "initial-advertise-peer-urls"] + listenFlags
      let hostsByFlag = urlFlags.map { flagName in
        Set(view.urls(of: flagName, invocation).map(\.value.host))
      }
      let isNamedAfterMachine = invocation.flag("name")?.flag.text == machine

      var listeners: [Listener] = []
      for flagName in listenFlags {
        guard let flagSet = invocation.flag(flagName)?.flagSet, !view.isShared(flagSet: flagSet)
        else { continue }

        for url in view.urls(of: flagName, invocation) where !url.value.isLoopback {
          // Each flag counts double, so that the member's name only breaks a tie.
          let flagsUsingHost = hostsByFlag.count { hosts in hosts.contains(url.value.host) }
          let ownershipScore = 2 * flagsUsingHost + (isNamedAfterMachine ? 1 : 0)
          listeners.append(
            Listener(
              invocation: invocation, machine: machine, url: url,
              isForPeers: flagName == "listen-peer-urls", ownershipScore: ownershipScore))
        }
      }
      return listeners
    }

    /// Returns whether this listener is on the same machine as `owner`, which has the same address.
    func isOnMachine(of owner: Listener) -> Bool {
      if machine == owner.machine { return true }

      // A machine that is named after the address, such as `10.0.0.1` or `10.0.0.1-2`, is the
      // owner's machine under another name.
      let host = url.value.host
      return machine == host || machine.hasPrefix("\(host)-")
    }
  }

  /// Finds members that fail to start because they listen on another machine's address, or use one
  /// port for both clients and peers.
  private func listenerViolations(in view: ClusterView) -> [Violation] {
    // If the cluster's live state is known, it takes precedence over what the flags suggest.
    let hasLiveState = view.cluster.stated.outages != nil
    guard !hasLiveState else { return [] }

    let listeners = view.cluster.invocations(of: .etcd).flatMap { Listener.all(of: $0, view) }
    let listenersByEndpoint = Dictionary(grouping: listeners, by: \.endpointKey)

    var violations: [Violation] = []
    var reportedMembers: [Invocation] = []
    for (_, group) in listenersByEndpoint.sorted(by: { $0.key < $1.key }) {
      // The likeliest owner keeps the address, and any other machine is at fault.
      let owner = group.max { $0.ownershipScore < $1.ownershipScore } ?? group[0]
      for listener in group {
        let conflict =
          if listener.isOnMachine(of: owner) {
            sharedPortViolation(of: listener, among: group)
          } else {
            foreignAddressViolation(of: listener, owner: owner)
          }
        guard let conflict else { continue }

        // etcd exits at the first address that it cannot bind, so one finding per member is enough.
        let isAlreadyReported = reportedMembers.contains { $0 === listener.invocation }
        if isAlreadyReported { continue }

        reportedMembers.append(listener.invocation)
        violations.append(conflict)
      }
    }
    return violations
  }

  /// Reports a listener on the IP address of `owner`, which is on another machine.
  private func foreignAddressViolation(of listener: Listener, owner: Listener) -> Violation? {
    // Only a specific IP address belongs to one machine. A hostname can resolve differently on each
    // machine, and every machine can listen on a wildcard address such as 0.0.0.0.
    guard let address = IPAddress.parse(owner.url.value.host), !address.isUnspecified else {
      return nil
    }
    // A URL that is written once for both machines does not show which of them is wrong.
    guard listener.url.span != owner.url.span else { return nil }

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
    guard let machine = invocation.machine, let name = invocation.flag("name")?.flag.text else {
      return nil
    }

    // Shared flags are the same on every machine by design, so they are not evidence of a copy.
    guard let (flag, flagSet) = invocation.flag("initial-advertise-peer-urls"),
      !view.isShared(flagSet: flagSet), let url = view.urls(of: flag.name, invocation).first
    else { return nil }

    // A hostname or a loopback address can lead to a different member on each machine.
    let isIPAddress = IPAddress.parse(url.value.host) != nil
    guard isIPAddress, !url.value.isLoopback else { return nil }

    // A member without peers forms its own cluster, where its identity collides with no other.
    // Commas separate the entries of --initial-cluster.
    let initialCluster = invocation.flag(InitialCluster.flag)?.flag.text ?? ""
    let hasPeers = initialCluster.hasSubstring(",")
    guard hasPeers else { return nil }

    return Identity(invocation: invocation, machine: machine, name: name, url: url)
  }

  /// Returns the one of several equal identities that the others were most likely copied from.
  /// That is the one whose member name or peer URL fits its own machine, or else the first.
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
    let identitiesByNameAndURL = Dictionary(grouping: identities) { "\($0.name) \($0.url.value)" }

    let violations = identitiesByNameAndURL.values.compactMap { equalIdentities in
      copiedConfigViolation(among: equalIdentities, in: view.cluster)
    }
    // A dictionary has no stable order.
    return violations.sorted { $0.span < $1.span }
  }

  /// Reports the copies among `identities`, which all have the same member name and peer URL.
  private func copiedConfigViolation(among identities: [Identity], in cluster: Cluster)
    -> Violation?
  {
    let owner = original(among: identities, in: cluster)
    // A copy is on another machine. A URL that is written once for both machines does not show
    // which of them is wrong.
    let copies = identities.filter { identity in
      identity.machine != owner.machine && identity.url.span != owner.url.span
    }
    guard let firstCopy = copies.first else { return nil }

    let machineNames = copies.map(\.machine).joined(separator: ", ")
    let verb = copies.count == 1 ? "uses" : "use"
    var violation = Violation(
      "\(machineNames) \(verb) the same member name and peer URL as "
        + "\(owner.machine), so only one of them can join", of: "etcd", at: firstCopy.url.span)
    violation.related = [.init("peer URL of \(owner.machine)", at: owner.url.span)]
    violation.related += copies.dropFirst().map { .init("also used here", at: $0.url.span) }
    violation.help = "set a unique --name and --initial-advertise-peer-urls on each machine"
    violation.failingInvocations = copies.map(\.invocation)
    return violation
  }

  /// Finds peer URLs that occur twice in the member list of an etcd cluster.
  private func memberListViolations(in view: ClusterView) -> [Violation] {
    // Members that each bootstrap alone are not in one cluster, so their peer URLs do not collide.
    let invocations = view.cluster.invocations(of: .etcd)
    if invocations.count > 1, invocations.allSatisfy(\.hasNoPeers) { return [] }

    return view.cluster.etcdClusters.flatMap { repeatedPeerURLViolations(in: $0) }
  }

  /// Reports each peer URL that an earlier member of the list already has.
  private func repeatedPeerURLViolations(in etcd: EtcdCluster) -> [Violation] {
    var violations: [Violation] = []
    var ownersByURL: [String: (member: Member, span: Span)] = [:]
    for member in etcd.members {
      // A malformed URL has no address to compare.
      for url in member.peerURLs where EndpointURL.parse(url.value) != nil {
        let normalizedURL = HostName.urlKey(url.value)
        // The first member with a URL owns it, and may repeat it without a conflict.
        guard let owner = ownersByURL[normalizedURL], owner.member !== member else {
          ownersByURL[normalizedURL] = (member, url.span)
          continue
        }

        var violation = Violation(
          "\(member.name) has the same peer URL as \(owner.member.name), so etcd rejects it",
          of: etcd.title, at: url.span)
        violation.related = [.init("peer URL of \(owner.member.name)", at: owner.span)]
        violation.help = "use \(member.name)'s own address in its peer URL"
        // etcd-initial-cluster-mismatch supersedes this finding if it reports the same URL.
        violation.subject = normalizedURL
        violations.append(violation)
      }
    }
    return violations
  }
}

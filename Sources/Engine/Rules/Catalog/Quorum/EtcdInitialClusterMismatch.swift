import ClusterModel
import Syntax

struct EtcdInitialClusterMismatch: Rule {
  /// The rule's only warning grade, for any fault that is not certain to stop a member.
  private static let joiningMemberGrade = Grade.alwaysWarning.only(
    "a member that joins or may have data, after which it ignores the list")

  static let about = RuleMetadata(
    name: "etcd-initial-cluster-mismatch", category: .quorum,
    grades: [.refused, joiningMemberGrade],
    summary:
      "An etcd member is missing from its --initial-cluster, or the members' lists differ.",
    rationale: """
      A member exits at startup if its name is not in --initial-cluster, or if the peer URL listed \
      there differs from the one it advertises. Members that bootstrap with different lists compute \
      different cluster IDs and reject each other. That includes a first member that lists only \
      itself, unless the others join it with the state `existing`.
      """,
    remedy: """
      Set the same --initial-cluster on all members of a new cluster, listing each member's name \
      and --initial-advertise-peer-urls. A member that already has data ignores the list.
      """,
    sources: [
      "etcd server/config/config.go VerifyBootstrap, hasLocalMember, advertiseMatchesCluster",
      "etcd.io docs op-guide/clustering", "etcd-io/etcd#8847, #13697",
    ],
    supersedes: [
      "conflicting-facts", "etcd-duplicate-peer-url", "etcd-two-members", "flag-value-invalid",
    ],
    stopsComponent: true,
    fixRisk: "it assumes that the most common value is the intended one",
    examples: [
      .bad(
        ExampleText.unit(
          "/usr/bin/etcd", "--name=⟦etcd1⟧", "--initial-cluster-state=existing",
          "--initial-cluster=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380"),
        file: "etcd.service"),
      .bad(
        """
        name: e1
        initial-advertise-peer-urls: ⟦http://10.0.0.9:2380⟧
        initial-cluster: e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380

        """, file: "etcd.conf.yml"),
      .bad(
        ExampleText.etcdPods(
          ["--name=e1", "--initial-cluster=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380"],
          ["--name=e2", "--initial-cluster=⟦e2=http://10.0.0.2:2380,e1=http://10.0.0.7:2380⟧"]),
        file: "etcd.yaml", becomes: "e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380"),
      .bad(
        ExampleText.etcdPods(
          ["--name=e1", list(1)], ["--name=e2", list(1, 2, 3), "--initial-cluster-state=⟦new⟧"]),
        file: "etcd.yaml"),
      .good(
        ExampleText.etcdPods(
          ["--name=e1", list(1, 2, 3)], ["--name=e2", list(2, 1, 3)], ["--name=e3", list(3, 1, 2)]),
        file: "etcd.yaml"),
      .good(
        ExampleText.etcdPods(
          ["--name=e1", "--initial-cluster=e1=http://10.0.0.1:2380"],
          [
            "--name=e2", "--initial-cluster-state=existing",
            "--initial-cluster=e1=http://10.0.0.1:2380,e2=http://10.0.0.2:2380",
          ]), file: "etcd.yaml"),
    ])

  /// Returns an --initial-cluster flag for the examples, in which member 1 is `e1` at 10.0.0.1.
  private static func list(_ members: Int...) -> String {
    "--initial-cluster=" + members.map { "e\($0)=http://10.0.0.\($0):2380" }.joined(separator: ",")
  }

  /// Reports the first fault in each member's own flags, then compares the other members' lists.
  func violations(in view: ClusterView) -> [Violation] {
    // Flags that are not tied to a machine do not describe one particular member.
    let machineInvocations = view.cluster.invocations(of: .etcd).filter { $0.machine != nil }
    let configuredMembers = machineInvocations.compactMap { ConfiguredMember($0, view) }

    var violations: [Violation] = []
    var validMembers: [ConfiguredMember] = []
    for member in configuredMembers {
      if let violation = firstViolation(of: member, view) {
        violations.append(violation)
      } else {
        validMembers.append(member)
      }
    }

    // A member with a fault in its own entry would otherwise be reported again as differing.
    let listViolation =
      InitialClusterComparison().violation(among: validMembers)
      ?? loneFirstMemberViolation(among: validMembers)
    if var listViolation {
      listViolation.doubt = Doubt(
        reaching: [.topology], "the etcd members may not form one cluster",
        step:
          "give all members the same --initial-cluster and token, or suppress \(Self.about.name) if they already have data",
        at: listViolation.span)
      violations.append(listViolation)
    }
    return violations
  }

  /// Returns the first fault in one member's flags, without comparing its list with the others.
  private func firstViolation(of member: ConfiguredMember, _ view: ClusterView) -> Violation? {
    let firstFault =
      missingOwnEntryViolation(member, view)
      ?? copiedNameViolation(member, view)
      ?? peerURLMismatchViolation(member, view)
      ?? omittedMembersViolation(member, view)
    guard var violation = firstFault else { return nil }

    // The subject, such as "etcd on m1", lets etcd-peer-url-client-port supersede this finding.
    violation.subject = ElectingComponent.subject(of: member.invocation)

    // Only an error, which is the default grade, supersedes other rules' findings on the list.
    let isError = violation.grade == nil
    if isError {
      violation.additionalSubjects += [member.subject, InitialClusterComparison.subject]
    }
    return violation
  }

  /// Returns a violation for a fault that etcd detects when a member starts without data. It is an
  /// error, unless the member has already started or `joiningConsequence` applies.
  ///
  /// - Parameters:
  ///   - messageStart: The message without its consequence, such as "the name is wrong, so etcd".
  ///   - joiningConsequence: The consequence for a member that joins an existing cluster, or `nil`
  ///     if the fault also prevents such a member from starting.
  private func startupViolation(
    _ messageStart: String, of configured: ConfiguredMember, at span: Span,
    ifJoining joiningConsequence: String? = nil
  ) -> Violation {
    func violation(consequence: String) -> Violation {
      Violation("\(messageStart) \(consequence)", of: configured.title, at: span)
    }

    if let joiningConsequence, !configured.bootstrapsNewCluster {
      var warning = violation(consequence: joiningConsequence)
      warning.grade = Self.joiningMemberGrade
      return warning
    }

    // A member that has started has data, so it ignores --initial-cluster.
    if configured.hasStarted {
      var warning = violation(consequence: "will not start if it loses its data")
      warning.grade = Self.joiningMemberGrade
      return warning
    }

    var error = violation(consequence: "will not start")
    // The cluster loses nothing if a machine that is not yet a member fails to join it.
    let isNotYetMember = configured.member == nil && !configured.bootstrapsNewCluster
    if !isNotYetMember { error.failingInvocations = [configured.invocation] }
    return error
  }

  /// Reports a member whose --name is not in its own --initial-cluster.
  private func missingOwnEntryViolation(_ configured: ConfiguredMember, _ view: ClusterView)
    -> Violation?
  {
    guard let name = configured.name.value, configured.ownEntry == nil else { return nil }

    let names = configured.list.entries.map(\.name.value).joined(separator: ", ")
    var violation = startupViolation(
      "member name \(name) is not in --initial-cluster (\(names)), so etcd", of: configured,
      at: configured.name.span ?? configured.list.span)
    // Without a --name flag, the violation already points at the list.
    if configured.name.isStated {
      violation.related = [.init("--initial-cluster set here", at: configured.list.span)]
    }
    violation.help = "set --name to a name in --initial-cluster, or add \(name) to that list"
    // With the cluster as a subject, this finding supersedes that of etcd-two-members.
    violation.additionalSubjects = [view.cluster.etcd.subject]
    return violation
  }

  /// Reports a name that the list gives to two hosts, as in `e1=A,e1=B,e3=C`. If every name has
  /// several hosts, the members may simply have several addresses.
  private func copiedNameViolation(_ configured: ConfiguredMember, _ view: ClusterView)
    -> Violation?
  {
    func hostCount(of entry: InitialCluster.Entry) -> Int {
      Set(entry.urls.compactMap { EndpointURL.parse($0.value)?.host }).count
    }
    let entries = configured.list.entries
    let ownEntryFirst = [configured.ownEntry].compactMap(\.self) + entries
    guard let copied = ownEntryFirst.first(where: { hostCount(of: $0) > 1 }) else { return nil }
    let hasSingleHostEntry = entries.contains { hostCount(of: $0) == 1 }
    guard hasSingleHostEntry else { return nil }

    let fault = "--initial-cluster uses the name \(copied.name.value) twice"
    var violation: Violation
    if copied.name.value == configured.name.value,
      advertisesFewerURLs(configured, than: copied, view)
    {
      violation = startupViolation(
        "\(fault), but that member does not advertise both peer URLs, so it", of: configured,
        at: copied.span, ifJoining: "cannot join")
    } else {
      // etcd reads a repeated name as one member with several peer URLs, so the list itself is valid.
      violation = Violation(
        "\(fault), so etcd merges the two members", of: configured.title, at: copied.span)
      violation.grade = Self.joiningMemberGrade
    }
    violation.related = copied.urls.dropFirst().map { .init("same name used here", at: $0.span) }
    violation.help = "give each member a unique name in --initial-cluster"
    // The merged members count as one, so this finding supersedes that of etcd-two-members.
    violation.additionalSubjects = [view.cluster.etcd.subject]
    return violation
  }

  /// Returns whether a member advertises fewer peer URLs than its entry has. etcd compares their numbers before it
  /// resolves any host name.
  private func advertisesFewerURLs(
    _ configured: ConfiguredMember, than entry: InitialCluster.Entry, _ view: ClusterView
  ) -> Bool {
    guard let (flag, _) = configured.invocation.flag("initial-advertise-peer-urls") else {
      return false
    }
    let advertised = view.items(of: flag)
    return !advertised.isEmpty && advertised.allSatisfy { FlagKind.isEtcdURL($0.value) }
      && advertised.count < entry.urls.count
  }

  /// Reports an advertised peer URL that differs from the member's entry. Only IP addresses are
  /// compared, because a hostname may resolve to the other URL's address. If the advertised URLs
  /// are those of an entry that no other member uses, reports the member's --name instead.
  private func peerURLMismatchViolation(_ configured: ConfiguredMember, _ view: ClusterView)
    -> Violation?
  {
    guard let entry = configured.ownEntry, entry.urls.allSatisfy(isValidURLWithIPAddress),
      let (flag, flagSet) = configured.invocation.flag("initial-advertise-peer-urls")
    else { return nil }

    let advertised = view.items(of: flag)
    guard !advertised.isEmpty, advertised.allSatisfy(isValidURLWithIPAddress) else { return nil }

    let advertisedKeys = advertised.urlKeys
    guard advertisedKeys != entry.urls.urlKeys else { return nil }

    var violation = startupViolation(
      "\(entry.name.value)'s advertised peer URL differs from --initial-cluster, so it",
      of: configured, at: flag.valueSpan, ifJoining: "cannot join or be reached")
    violation.related = entry.urls.map { .init("peer URL of \(entry.name.value)", at: $0.span) }
    violation.help = "use the same URLs in --initial-advertise-peer-urls and --initial-cluster"
    // With the URLs as subjects, this finding supersedes those of etcd-duplicate-peer-url.
    violation.additionalSubjects = entry.urls.map { HostName.urlKey($0.value) }

    // If another entry has the advertised URLs, either the name or the URLs were copied.
    let matchingEntry = configured.list.members.first { _, urlKeys in urlKeys == advertisedKeys }
    guard let urlOwner = matchingEntry?.key, let nameFlag = configured.invocation.flag("name")
    else { return violation }

    // If no other member runs under that entry's name, this member was meant to.
    if !isName(urlOwner, usedByMemberOtherThan: configured, in: view.cluster) {
      var wrongName = wrongNameViolation(
        configured, nameFlag: nameFlag, currentName: entry.name.value, correctName: urlOwner, view)
      wrongName.related = [.init("peer URL of \(urlOwner)", at: flag.valueSpan)]
      return wrongName
    }

    // Otherwise the name is correct, and the advertised URLs must change.
    let urls = entry.urls.map(\.value).joined(separator: ",")
    violation.help = "set --\(flag.name) to \(urls); the current URL belongs to \(urlOwner)"
    // Editing a shared flag would change the other members' URLs too.
    if !view.isShared(flagSet: flagSet) {
      violation.setFix(
        "set --\(flag.name) to \(urls)", safety: .safe,
        [.setFlag(flagSet: flagSet, name: flag.name, value: urls)])
    }
    return violation
  }

  /// Returns whether an etcd process other than `configured` has `name` as its --name.
  private func isName(
    _ name: String, usedByMemberOtherThan configured: ConfiguredMember, in cluster: Cluster
  ) -> Bool {
    cluster.invocations(of: .etcd).contains { other in
      other !== configured.invocation && other.flag("name")?.flag.text == name
    }
  }

  /// Reports a member that advertises the URLs of the entry `correctName`, which no member uses.
  private func wrongNameViolation(
    _ configured: ConfiguredMember, nameFlag: (flag: Flag, flagSet: Int),
    currentName: String, correctName: String, _ view: ClusterView
  ) -> Violation {
    var violation = startupViolation(
      "the member is named \(currentName) but has the peer URL of \(correctName), so it",
      of: configured, at: nameFlag.flag.valueSpan, ifJoining: "cannot join")
    violation.help = "set --name to \(correctName)"

    // A member that joins may already be registered under its current name, and editing a shared
    // flag would rename the other members too.
    if configured.bootstrapsNewCluster, !view.isShared(flagSet: nameFlag.flagSet) {
      violation.setFix(
        "set --name to \(correctName)", safety: .safe,
        [.setFlag(flagSet: nameFlag.flagSet, name: "name", value: correctName)])
    }
    return violation
  }

  /// Reports a member that was added but never started, and whose list omits existing members.
  private func omittedMembersViolation(_ configured: ConfiguredMember, _ view: ClusterView)
    -> Violation?
  {
    // Only a member that joins is compared with an existing cluster.
    guard !configured.bootstrapsNewCluster, let ownEntry = configured.ownEntry else { return nil }

    // Only the member list of a running cluster has IDs, and shows which members have started.
    let members = view.cluster.etcd.members
    guard members.allSatisfy({ $0.id != nil }) else { return nil }

    // A member has no name until it starts, so members are matched by peer URL.
    func hasPeerURL(_ member: Member, in urlKeys: Set<String>) -> Bool {
      member.peerURLs.contains { urlKeys.contains(HostName.urlKey($0.value)) }
    }

    let ownURLKeys = ownEntry.urls.urlKeys
    let isWaitingToJoin = members.contains { !$0.isStarted && hasPeerURL($0, in: ownURLKeys) }
    guard isWaitingToJoin else { return nil }

    // etcd compares a joining member's list with the cluster's, and exits if they differ.
    let listedURLKeys = Set(configured.list.members.values.joined())
    let missing = members.filter { !hasPeerURL($0, in: listedURLKeys) }
    guard let firstMissing = missing.first else { return nil }

    let names = missing.map(\.name).joined(separator: ", ")
    var violation = Violation(
      "--initial-cluster omits existing \(Words.noun("member", for: missing.count)) \(names), so "
        + "the new member cannot join",
      of: configured.title, at: configured.list.span)
    violation.related = [.init("existing member", at: firstMissing.span)]
    violation.help = "add every member from `etcdctl member list` to --initial-cluster"
    return violation
  }

  /// Reports the members that bootstrap a new cluster with a peer that has formed one on its own.
  private func loneFirstMemberViolation(among members: [ConfiguredMember]) -> Violation? {
    let bootstrapping = members.filter(\.bootstrapsNewCluster)
    for loneMember in bootstrapping {
      guard loneMember.list.entries.count == 1, let loneEntry = loneMember.ownEntry else {
        continue
      }
      let loneName = loneEntry.name.value

      // The cluster ID derives from the list, so the lone member rejects a peer with a longer one.
      // A peer that has started has data, and ignores its list.
      let rejectedPeers = bootstrapping.filter { peer in
        guard !peer.hasStarted, peer.list.entries.count > 1 else { return false }
        let listsLoneMember = peer.list.members[loneName] == loneEntry.urls.urlKeys
        return listsLoneMember
      }
      guard let firstPeer = rejectedPeers.first else { continue }

      let peerNames = Words.few(rejectedPeers.map { $0.name.value ?? $0.title.description })
      let verb = rejectedPeers.count == 1 ? "starts" : "start"
      let pronoun = rejectedPeers.count == 1 ? "it" : "them"
      var violation = Violation(
        "\(peerNames) \(verb) a new etcd cluster, but \(loneName) lists only itself, so it rejects "
          + "\(pronoun) with a cluster ID mismatch",
        at: firstPeer.state.span ?? firstPeer.list.span)
      // The peers may have data that the input does not show, so this is only a warning.
      violation.grade = Self.joiningMemberGrade
      violation.related = [.init("the list of \(loneName)", at: loneMember.list.span)]
      violation.notes = ["a member that already has data is not affected"]
      violation.help =
        "set the same --initial-cluster on all members, or add \(peerNames) with "
        + "`etcdctl member add` and start \(pronoun) with --initial-cluster-state=existing"
      return violation
    }
    return nil
  }

  /// Returns whether etcd accepts the URL, and its host is an IP address rather than a hostname.
  private func isValidURLWithIPAddress(_ url: Located<String>) -> Bool {
    guard FlagKind.isEtcdURL(url.value), let parsed = EndpointURL.parse(url.value) else {
      return false
    }
    return IPAddress.parse(parsed.host) != nil
  }
}

import ClusterModel
import Syntax

struct EtcdInitialClusterMismatch: Rule {
  private static let joiningMemberGrade = Grade.alwaysWarning.only(
    "a joining member, which uses the list only until it has data")

  static let about = RuleMetadata(
    name: "etcd-initial-cluster-mismatch", category: .quorum,
    grades: [.refused, joiningMemberGrade],
    summary:
      "An etcd member is missing from its --initial-cluster, or the members' lists differ.",
    rationale: """
      A member exits at startup if its name is not in --initial-cluster, or if the peer URL listed \
      there differs from the one it advertises. Members that bootstrap with different lists compute \
      different cluster IDs and reject each other.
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

  /// An etcd member that has an --initial-cluster flag.
  private struct ConfiguredMember {
    let title: String
    let invocation: Invocation
    let list: InitialCluster
    let flagSet: Int
    /// The member's --name, which may be unknown.
    let name: Fact<String>

    init?(_ invocation: Invocation, _ view: ClusterView) {
      guard let (flag, set) = invocation.flag(InitialCluster.flag),
        let list = InitialCluster(flag, in: view.file(flag.valueSpan.file))
      else { return nil }
      title = view.title(ofFlagSet: set)
      self.invocation = invocation
      self.list = list
      flagSet = set
      // The default is `DefaultName` in etcd server/embed/config.go.
      name = invocation.text("name", default: "default")
    }

    /// Whether the member is known to bootstrap a new cluster.
    var bootstrapsNewCluster: Bool {
      invocation.text("initial-cluster-state", default: "new").value == "new"
    }

    /// The subject of findings on this member's --initial-cluster flag.
    var subject: String { FlagKind.subject(flagSet: flagSet, name: InitialCluster.flag) }

    /// The member's own entry in the list.
    var ownEntry: InitialCluster.Entry? {
      list.entries.first { $0.name.value == name.value }
    }
  }

  private static func list(_ members: Int...) -> String {
    "--initial-cluster=" + members.map { "e\($0)=http://10.0.0.\($0):2380" }.joined(separator: ",")
  }

  /// The subject of findings that compare the lists of all members.
  private static let listComparisonSubject = "etcd members"

  func violations(in view: ClusterView) -> [Violation] {
    let configured = view.cluster.invocations(of: .etcd).filter { $0.machine != nil }
      .compactMap { ConfiguredMember($0, view) }

    var violations: [Violation] = []
    var validMembers: [ConfiguredMember] = []
    for member in configured {
      if let violation = firstViolation(of: member, view) {
        violations.append(violation)
      } else {
        validMembers.append(member)
      }
    }

    // A member with a fault in its own entry would otherwise be reported again as differing.
    if let violation = differingListsViolation(validMembers) { violations.append(violation) }
    return violations
  }

  /// Returns the first fault in one member's flags, without comparing its list with the others.
  private func firstViolation(of member: ConfiguredMember, _ view: ClusterView) -> Violation? {
    let firstFault =
      missingOwnEntryViolation(member, view) ?? copiedNameViolation(member, view)
      ?? peerURLMismatchViolation(member, view)
      ?? omittedMembersViolation(member, view)
    guard var violation = firstFault else { return nil }

    violation.subject = ElectingComponent.subject(of: member.invocation)
    // Only an error, which is the default grade, supersedes other rules' findings on the list.
    if violation.grade == nil {
      violation.additionalSubjects += [member.subject, Self.listComparisonSubject]
    }
    return violation
  }

  private func missingOwnEntryViolation(_ configured: ConfiguredMember, _ view: ClusterView)
    -> Violation?
  {
    guard let name = configured.name.value, configured.ownEntry == nil else { return nil }

    let names = configured.list.entries.map(\.name.value).joined(separator: ", ")
    var violation = Violation(
      "member name \(name) is not in --initial-cluster (\(names)), so etcd will not start",
      of: configured.title, at: configured.name.span ?? configured.list.span)
    if configured.name.isStated {
      violation.related = [.init("--initial-cluster set here", at: configured.list.span)]
    }
    violation.help = "set --name to a name in --initial-cluster, or add \(name) to that list"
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
    guard let copied = configured.list.entries.first(where: { hostCount(of: $0) > 1 }),
      configured.list.entries.contains(where: { hostCount(of: $0) == 1 })
    else { return nil }

    var violation = Violation(
      "--initial-cluster uses the name \(copied.name.value) twice, so etcd merges the two members",
      of: configured.title, at: copied.span)
    violation.related = copied.urls.dropFirst().map { .init("same name used here", at: $0.span) }
    violation.help = "give each member a unique name in --initial-cluster"
    violation.grade = Self.joiningMemberGrade
    violation.additionalSubjects = [view.cluster.etcd.subject]
    return violation
  }

  /// Reports an advertised peer URL that differs from the member's entry. Only IP addresses are
  /// compared, because a hostname could resolve to either.
  private func peerURLMismatchViolation(_ configured: ConfiguredMember, _ view: ClusterView)
    -> Violation?
  {
    guard let entry = configured.ownEntry, entry.urls.allSatisfy(isComparable),
      let (flag, set) = configured.invocation.flag("initial-advertise-peer-urls")
    else { return nil }

    let advertised = view.items(of: flag)
    guard !advertised.isEmpty, advertised.allSatisfy(isComparable) else { return nil }

    let advertisedKeys = urlKeys(advertised)
    guard advertisedKeys != urlKeys(entry.urls) else { return nil }

    var violation = Violation(
      "\(entry.name.value)'s advertised peer URL differs from --initial-cluster, so it "
        + (configured.bootstrapsNewCluster ? "will not start" : "cannot join or be reached"),
      of: configured.title, at: flag.valueSpan)
    violation.grade = configured.bootstrapsNewCluster ? nil : Self.joiningMemberGrade
    violation.related = entry.urls.map { .init("peer URL of \(entry.name.value)", at: $0.span) }
    violation.help = "use the same URLs in --initial-advertise-peer-urls and --initial-cluster"
    violation.additionalSubjects = entry.urls.map { HostName.urlKey($0.value) }

    // If another entry has the advertised URLs, either the name or the URLs were copied.
    guard let urlOwner = configured.list.members.first(where: { $0.value == advertisedKeys })?.key,
      let nameFlag = configured.invocation.flag("name")
    else { return violation }

    let isOwnerNameInUse = view.cluster.invocations(of: .etcd).contains { other in
      other !== configured.invocation && other.flag("name")?.flag.text == urlOwner
    }
    // If no other member runs under that entry's name, the name is wrong. Otherwise the URLs are.
    guard isOwnerNameInUse else {
      var wrongName = wrongNameViolation(
        configured, nameFlag, from: entry.name.value, to: urlOwner, view)
      wrongName.related = [.init("peer URL of \(urlOwner)", at: flag.valueSpan)]
      return wrongName
    }

    let urls = entry.urls.map(\.value).joined(separator: ",")
    violation.help = "set --\(flag.name) to \(urls); the current URL belongs to \(urlOwner)"
    if !view.isShared(flagSet: set) {
      violation.setFix(
        "set --\(flag.name) to \(urls)", safety: .safe,
        [.setFlag(flagSet: set, name: flag.name, value: urls)])
    }
    return violation
  }

  /// Reports a member that advertises the URLs of the entry `correctName`, which no member uses.
  private func wrongNameViolation(
    _ configured: ConfiguredMember, _ nameFlag: (flag: Flag, flagSet: Int),
    from currentName: String, to correctName: String, _ view: ClusterView
  ) -> Violation {
    var violation = Violation(
      "the member is named \(currentName) but has the peer URL of \(correctName), so it "
        + (configured.bootstrapsNewCluster ? "will not start" : "cannot join"),
      of: configured.title, at: nameFlag.flag.valueSpan)
    violation.grade = configured.bootstrapsNewCluster ? nil : Self.joiningMemberGrade
    violation.help = "set --name to \(correctName)"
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
    let members = view.cluster.etcd.members
    // Only the member list of a running cluster has IDs, and shows which members have started.
    guard !configured.bootstrapsNewCluster, let ownEntry = configured.ownEntry,
      members.allSatisfy({ $0.id != nil })
    else { return nil }

    func hasPeerURL(_ member: Member, in keys: Set<String>) -> Bool {
      member.peerURLs.contains { keys.contains(HostName.urlKey($0.value)) }
    }
    let ownKeys = urlKeys(ownEntry.urls)
    let isWaitingToJoin = members.contains { !$0.isStarted && hasPeerURL($0, in: ownKeys) }
    let listedKeys = Set(configured.list.members.values.joined())
    let missing = members.filter { !hasPeerURL($0, in: listedKeys) }
    guard isWaitingToJoin, let first = missing.first else { return nil }

    let names = missing.map(\.name).joined(separator: ", ")
    var violation = Violation(
      "--initial-cluster omits existing \(Words.noun("member", for: missing.count)) \(names), so "
        + "the new member cannot join",
      of: configured.title, at: configured.list.span)
    violation.related = [.init("existing member", at: first.span)]
    violation.help = "add every member from `etcdctl member list` to --initial-cluster"
    return violation
  }

  /// Returns whether a peer URL is valid and has an IP address as its host.
  private func isComparable(_ url: Located<String>) -> Bool {
    guard FlagKind.isEtcdURL(url.value), let parsed = EndpointURL.parse(url.value) else {
      return false
    }
    return IPAddress.parse(parsed.host) != nil
  }

  /// Returns the URLs in a normalized form for comparison.
  private func urlKeys(_ urls: [Located<String>]) -> Set<String> {
    Set(urls.map { HostName.urlKey($0.value) })
  }

  /// Reports members of a new cluster whose lists differ. Single-entry lists are skipped, because
  /// the first member of a growing cluster has one.
  private func differingListsViolation(_ configured: [ConfiguredMember]) -> Violation? {
    let members = configured.filter { $0.bootstrapsNewCluster && $0.list.entries.count > 1 }

    // Each member is assumed to be right about itself, so the own entries form the expected list.
    let ownEntries = ownEntriesByName(of: members)
    let expected = ownEntries.mapValues { urlKeys($0.urls) }
    guard let reference = members.first(where: { $0.list.members == expected }) ?? members.first,
      let other = members.first(where: { $0.list.members != reference.list.members })
    else {
      // The lists agree, but different tokens have the same effect.
      return tokenMismatchViolation(members)
    }

    let referenceName = reference.invocation.machine ?? "another member"
    var violation = Violation(
      "--initial-cluster differs from the list on \(referenceName), "
        + "so the members reject each other at bootstrap", of: other.title, at: other.list.span)
    violation.related = [.init("the other list", at: reference.list.span)]
    violation.notes = differences(of: other.list.members, from: reference.list.members)
    violation.help = "set the same --initial-cluster on all members"
    violation.fix = fix(members, ownEntries: ownEntries, expected: expected)
    violation.subject = Self.listComparisonSubject
    violation.additionalSubjects = [other.subject]
    return violation
  }

  /// Reports a member whose token differs from the majority's. The cluster ID derives from the
  /// token.
  private func tokenMismatchViolation(_ members: [ConfiguredMember]) -> Violation? {
    let tokens = members.map { member in
      ReplicaFlag(
        name: member.invocation.machine ?? "etcd", invocation: member.invocation,
        flag: "initial-cluster-token",
        fact: member.invocation.text("initial-cluster-token", default: "etcd-cluster"))
    }
    guard let drift = ReplicaDrift(tokens) else { return nil }

    var violation = Violation(
      "etcd's cluster token is `\(drift.other.text)` on \(drift.other.name) but "
        + "`\(drift.usual.text)` on \(drift.usual.name), so the members reject each other at bootstrap",
      at: drift.span)
    violation.related = drift.related { "`\($0)`" }
    violation.help = "set the same --initial-cluster-token on all members"
    violation.fix = drift.fix(to: drift.usual.text)
    return violation
  }

  /// Returns each member's own entry by name, or nothing if an entry is missing or a name is
  /// reused.
  private func ownEntriesByName(of members: [ConfiguredMember]) -> [String: InitialCluster.Entry] {
    let entries = members.compactMap(\.ownEntry)
    let entriesByName = Dictionary(entries.map { ($0.name.value, $0) }) { first, _ in first }
    return entriesByName.count == members.count ? entriesByName : [:]
  }

  /// Returns a fix that gives all members the list built from their own entries. Requires that
  /// every listed member is in the input, so that the membership does not change, and that no wrong
  /// list already has a working quorum.
  private func fix(
    _ configured: [ConfiguredMember], ownEntries: [String: InitialCluster.Entry],
    expected: [String: Set<String>]
  ) -> Fix? {
    let listedNames = configured.flatMap { $0.list.entries.map(\.name.value) }
    guard Set(listedNames) == Set(ownEntries.keys) else { return nil }

    let items = listedNames.uniqued.flatMap { name -> [String] in
      let urls = ownEntries[name]?.urls ?? []
      return urls.map { "\(name)=\($0.value)" }
    }
    let text = items.joined(separator: ",")

    var changes: [Change] = []
    for member in configured where member.list.members != expected {
      let agreeingCount = configured.count { $0.list.members == member.list.members }
      let quorum = EtcdCluster.quorum(of: member.list.members.count)
      if agreeingCount >= quorum, agreeingCount > 1 { return nil }

      let change = Change.setFlag(
        flagSet: member.flagSet, name: InitialCluster.flag, value: text)
      if !changes.contains(change) { changes.append(change) }
    }
    guard !changes.isEmpty else { return nil }
    return Fix(
      "list each member's own name and peer URL in --initial-cluster", safety: .safe, changes)
  }

  /// Returns notes such as "missing from this list: e3". Both lists map member names to peer URLs.
  private func differences(of list: [String: Set<String>], from reference: [String: Set<String>])
    -> [String]
  {
    let missing = reference.keys.filter { list[$0] == nil }.sorted()
    let extra = list.keys.filter { reference[$0] == nil }.sorted()
    let moved = reference.keys.filter { list[$0] != nil && list[$0] != reference[$0] }.sorted()

    let groups: [(label: String, names: [String])] = [
      ("missing from this list", missing), ("only in this list", extra), ("URLs differ", moved),
    ]
    return groups.filter { !$0.names.isEmpty }
      .map { "\($0.label): \($0.names.joined(separator: ", "))" }
  }
}

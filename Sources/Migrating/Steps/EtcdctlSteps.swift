internal import Syntax

/// Steps for manually managed etcd members, using etcdctl and systemd.
extension MigrationContext {
  // MARK: Adding

  /// Returns the step that prepares a new member's certificates, before the cluster depends on it.
  func certificates(_ index: Int, _ state: MigrationState) -> Step {
    let member = member(index)
    var step = step(.issueCertificates, member, state, state)
    step.duringNote = "the cluster is not affected"
    if member.peerURL.hasPrefix("https") {
      let host = EndpointURL.parse(member.peerURL)?.host ?? member.peerURL
      step.run = [
        "# first issue a server and peer certificate for \(host), signed by the etcd CA, "
          + "and install it at the paths below",
        on(member.host, "sudo ls -l \"$ETCD_CA\" \"$ETCD_CERT\" \"$ETCD_KEY\""),
      ]
    }
    step.waitUntil = "the machine is ready to start etcd"
    step.timeout = "30m"
    step.verify = [
      Check(on(member.host, "etcd --version"), expect: "the same version as the other members")
    ]
    if !isReplaced(index) {
      step.verify.append(
        Check(
          on(member.host, "'test -z \"$(sudo ls -A /var/lib/etcd 2>/dev/null)\" && echo empty'"),
          expect: "empty (no data from another cluster)"))
    }
    step.ifItFails =
      "stop here; nothing has changed. If the old data is no longer needed, move it aside with "
      + "`\(on(member.host, Self.moveDataCommand))`"
    step.typicalDuration = "minutes"
    return step
  }

  /// Returns whether a member is re-created on the same machine, whose old data must be moved
  /// aside.
  private func isReplaced(_ index: Int) -> Bool { sides.problem.members[index].before != nil }

  private static let moveDataCommand = "sudo mv /var/lib/etcd /var/lib/etcd.removed"

  func addMember(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let member = member(index)
    var add = step(.addLearner, member, before, after)
    add.duringNote =
      "a learner does not vote, so quorum stays at \(add.after.quorum); no member restarts"
    add.precheck = [health(before), memberList(before)]
    add.run = [
      "again etcdctl member add \(ShellWord.quoted(member.label)) --learner "
        + "--peer-urls=\(ShellWord.quoted(member.peerURL))"
    ]
    add.waitUntil = "etcd lists an unstarted learner at \(member.peerURL)"
    add.timeout = "1m"
    add.verify = [
      Check("etcdctl member list", expect: "a line with unstarted, …, \(member.peerURL), …, true")
    ]
    add.ifItFails =
      "nothing has changed. If \"unhealthy cluster\" persists for more than ten seconds, a member is "
      + "unreachable; fix that first. "
      + "On \"too many learner members\", remove or promote the existing learner"
    add.undo = ["etcdctl member remove \(id(index))"]
    add.typicalDuration = "seconds"
    return [add, start(index, after)]
  }

  private func start(_ index: Int, _ state: MigrationState) -> Step {
    let member = member(index)
    var step = step(.startMember, member, state, state)
    step.duringNote = "the learner copies the database and does not count toward quorum"
    if isReplaced(index) {
      step.run = [
        requireMembers(state), on(member.host, "sudo systemctl disable --now etcd"),
        on(member.host, "'test ! -e /var/lib/etcd || \(Self.moveDataCommand)'"),
      ]
    }
    step.run += [
      on(member.host, "\"sudo tee $ETCD_FILE >/dev/null\" <<'EOF'")
        + "\n" + environmentLines(index, state).joined(separator: "\n") + "\nEOF",
      on(member.host, "sudo systemctl enable etcd"),
      on(member.host, "sudo systemctl restart etcd"),
    ]
    step.waitUntil =
      "\(member.label) has started and its RAFT APPLIED INDEX is within 10% of the leader's"
    step.timeout = "10m"
    step.verify = [
      Check("etcdctl member list", expect: "\(member.label) is started and still a learner"),
      Check(
        "etcdctl endpoint status --cluster -w table",
        expect: "\(member.label) has a row with IS LEARNER true and no error"),
    ]
    step.ifItFails =
      "read `\(on(member.host, "sudo journalctl -u etcd -n 50"))`. \"member count is "
      + "unequal\" means that ETCD_INITIAL_CLUSTER does not list every member. After fixing the cause, empty "
      + "/var/lib/etcd on \(member.host) and restart etcd there"
    step.undo = [
      on(member.host, "sudo systemctl disable --now etcd"),
      "etcdctl member remove \(id(index))",
    ]
    step.typicalDuration = "1 to 10 min, depending on database size"
    return step
  }

  /// Returns the literal lines of the new member's environment file.
  private func environmentLines(_ index: Int, _ state: MigrationState) -> [String] {
    let member = member(index)
    let cluster = present(state).map { other in
      "\(self.member(other).label)=\(self.member(other).peerURL)"
    }
    var lines = [
      "ETCD_NAME=\(member.label)", "ETCD_DATA_DIR=/var/lib/etcd",
      "ETCD_LISTEN_PEER_URLS=\(Self.listenURL(member.peerURL))",
      "ETCD_LISTEN_CLIENT_URLS=\(Self.listenURL(member.clientURL))",
      "ETCD_INITIAL_ADVERTISE_PEER_URLS=\(member.peerURL)",
      "ETCD_ADVERTISE_CLIENT_URLS=\(member.clientURL)",
      "ETCD_INITIAL_CLUSTER=\(cluster.joined(separator: ","))",
      "ETCD_INITIAL_CLUSTER_STATE=existing",
    ]
    if member.peerURL.hasPrefix("https") {
      let files = certificateFiles
      for prefix in ["ETCD", "ETCD_PEER"] {
        lines += [
          "\(prefix)_TRUSTED_CA_FILE=\(files.ca)", "\(prefix)_CERT_FILE=\(files.server)",
          "\(prefix)_KEY_FILE=\(files.serverKey)", "\(prefix)_CLIENT_CERT_AUTH=true",
        ]
      }
    }
    return lines
  }

  /// Returns the listen URL. etcd binds only to IP addresses, so a DNS name becomes `0.0.0.0`.
  private static func listenURL(_ url: String) -> String {
    guard let parsed = EndpointURL.parse(url), IPAddress.parse(parsed.host) == nil else {
      return url
    }
    return "\(parsed.scheme ?? "https")://0.0.0.0:\(parsed.port)"
  }

  func promote(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> Step {
    let member = member(index)
    var step = step(.promote, member, before, after)
    step.duringNote = "no member restarts; \(MigrationWords.quorumPhrase(step.after))"
    step.precheck = [health(before)]
    step.run = ["again etcdctl member promote \(id(index))"]
    step.waitUntil = "\(MigrationWords.listed(step.after)), all started"
    step.timeout = "2m"
    step.verify = [health(after), memberList(after)]
    step.ifItFails =
      "on \"can only promote a learner member which is in sync with leader\", run the command again; "
      + "there is nothing to undo"
    step.undo = ["etcdctl member remove \(id(index))"]
    step.typicalDuration = "seconds"
    return step
  }

  // MARK: Removing

  func removeMember(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let isAlive =
      migration.liveVoters(before).contains(index)
      || (before.learners.hasBit(index) && isAlive(index))
    var steps: [Step] = []
    if isAlive, !before.learners.hasBit(index), let successor = migration.liveVoters(after).first {
      steps.append(moveLeader(index, to: successor, before))
    }
    steps.append(removal(index, isAlive, before, after))
    if isAlive { steps.append(reset(index, after)) }
    return steps
  }

  private func moveLeader(_ index: Int, to successor: Int, _ state: MigrationState) -> Step {
    let member = member(index)
    var step = step(.moveLeader, member, state, state)
    step.duringNote =
      "writes pause for a few milliseconds, instead of about a second for an election"
    let key = key(index)
    step.run = [
      "if [ \"$(leads \(key))\" = yes ]; then ETCDCTL_ENDPOINTS="
        + "\(ShellWord.quoted(member.clientURL)) etcdctl move-leader \(id(successor)); fi"
    ]
    step.waitUntil = "another member is the leader"
    step.timeout = "1m"
    step.verify = [
      Check("[ \"$(leads \(key))\" = no ] && echo moved", expect: "moved")
    ]
    step.ifItFails =
      "do not continue until `etcdctl endpoint status --cluster -w table` shows the leader, because "
      + "removing the leader forces an election"
    step.typicalDuration = "under a second"
    return step
  }

  private func removal(
    _ index: Int, _ isAlive: Bool, _ before: MigrationState, _ after: MigrationState
  ) -> Step {
    let member = member(index)
    var step = step(.removeMember, member, before, after)
    step.duringNote = MigrationWords.quorumPhrase(step.after)
    step.precheck = [health(before)]
    step.run = [requireMembers(before)] + (isAlive ? ["require_follower \(key(index))"] : [])
    step.run.append("again etcdctl member remove \(oldID(index))")
    step.waitUntil = MigrationWords.listed(step.after)
    step.timeout = "1m"
    step.verify = [health(after), memberList(after)]
    step.ifItFails =
      isAlive
      ? "if \"unhealthy cluster\" persists for more than ten seconds, another member is "
        + "unreachable; stop and fix that first"
      : "etcd cannot remove a member without quorum, so bring a member back first"
    step.undo =
      isAlive
      ? [
        "# no direct undo: add the member again as a learner with an empty /var/lib/etcd, then promote it"
      ] : []
    step.isPointOfNoReturn = true
    step.typicalDuration = "seconds"
    return step
  }

  private func reset(_ index: Int, _ state: MigrationState) -> Step {
    let member = member(index)
    var step = step(.resetNode, member, state, state)
    step.duringNote = "\(member.label) is no longer an etcd member"
    let isPod = isStackedByKubeadm(index)
    let manifest = "/etc/kubernetes/manifests/etcd.yaml"
    step.run = [
      requireMembers(state),
      on(
        member.host,
        isPod
          ? "sudo mv \(manifest) /etc/kubernetes/etcd.yaml.removed"
          : "sudo systemctl disable --now etcd"),
      on(member.host, Self.moveDataCommand),
    ]
    step.waitUntil = "etcd on \(member.host) is stopped"
    step.timeout = "1m"
    step.verify = [
      isPod
        ? Check(on(member.host, "sudo crictl ps --name etcd -q"), expect: "no output")
        : Check(on(member.host, "systemctl is-active etcd"), expect: "inactive")
    ]
    step.ifItFails = "a removed member that keeps running is harmless, because its peers reject it"
    step.typicalDuration = "seconds"
    return step
  }
}

internal import ClusterModel
internal import Syntax

/// Steps for manually managed etcd members, using etcdctl and systemd.
extension MigrationContext {
  // MARK: Adding

  /// Returns the step that prepares a new member's certificates, before the cluster depends on it.
  func certificates(_ index: Int, _ state: MigrationState) -> Step {
    let member = member(index)
    var step = step(.issueCertificates, member, state, state)
    step.duringNote = "the cluster is not affected"
    let rebuild = MachineRebuild(machine: member, cluster: isReplaced(index) ? from : to)
    if isReplaced(index), let stage = rebuild.stage(.etcd) {
      step.run = build(stage, on: member)
    } else {
      step.run = ["# \(MachineStage.etcd.prerequisites) Install an etcd unit, but do not start it."]
    }
    if setup(index).source == .environmentFile {
      step.run.append(
        RepairProcedure.check(
          on(member.host, "\"systemctl show -p EnvironmentFiles etcd | grep -qF $ETCD_FILE\""),
          else: "the unit does not read ETCD_FILE; pass the unit to haplan"))
    }
    if member.peerURL.hasPrefix("https") {
      let host = EndpointURL.parse(member.peerURL)?.host ?? member.peerURL
      step.run += [
        "# the machine needs a server and peer certificate for \(host), signed by the etcd CA, at these paths:",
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
          on(
            member.host,
            ShellWord.quoted("test -z \"$(sudo ls -A \(data(index)) 2>/dev/null)\" && echo empty")),
          expect: "empty (no data from another cluster)"))
    }
    step.ifItFails =
      "stop here; nothing has changed. If the old data is no longer needed, move it aside with "
      + "`\(on(member.host, moveData(index)))`"
    step.typicalDuration = "minutes"
    return step
  }

  /// Returns whether a member is re-created on the same machine, whose old data must be moved
  /// aside.
  private func isReplaced(_ index: Int) -> Bool { sides.problem.members[index].before != nil }

  private func setup(_ index: Int) -> MemberSetup {
    MemberSetup(of: member(index), in: isReplaced(index) ? from : to, tool: .etcd)
  }

  /// Returns a member's data directory, quoted for the remote shell.
  private func data(_ index: Int) -> String { ShellWord.quoted(setup(index).dataDirectory) }

  private func moveData(_ index: Int) -> String {
    let directory = ShellWord.quoted(data(index))
    return "sudo mv \(directory) \(directory).removed"
  }

  func addMember(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let member = member(index)
    var add = step(.addLearner, member, before, after)
    add.duringNote =
      "a learner does not vote, so quorum stays at \(add.after.quorum); no member restarts"
    add.precheck = [health(before), memberList(before)]
    add.run = [
      "again etcdctl member add \(ShellWord.quoted(member.etcdName)) --learner "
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
    step.run = isReplaced(index) ? [requireMembers(state)] : []
    step.run += startCommands(index, state)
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
      + "\(data(index)) on \(member.host) and restart etcd there"
    step.undo = [
      on(member.host, "sudo systemctl disable --now etcd"),
      "etcdctl member remove \(id(index))",
    ]
    step.typicalDuration = "1 to 10 min, depending on database size"
    return step
  }

  /// Returns the commands that start a member without data, configured where it reads its settings.
  private func startCommands(_ index: Int, _ state: MigrationState) -> [String] {
    let host = member(index).host
    func send(_ lines: [String], to command: String) -> String {
      on(host, "\(command) <<'EOF'") + "\n" + lines.joined(separator: "\n") + "\nEOF"
    }
    let data = data(index)
    let move = "test ! -e \(data) || sudo mv \(data) \(data).removed"
    let source = setup(index).source
    if source == .staticPod, isReplaced(index) {
      let wait = "test ! -e \(data)/member || flock -w 60 \(data)/member/snap/db true"
      let lines = MemberSetup.stopPod + MemberSetup.podEdit(initialCluster: initialCluster(state))
      return [
        "# we have not run these commands on a static pod",
        send(lines + [wait, move, MemberSetup.startPod], to: "sudo sh -e"),
      ]
    }
    let config =
      source == .unitFlags
      ? send(MemberSetup.unitEdit(initialCluster: initialCluster(state)), to: "sudo sh -e")
      : send(environmentLines(index, state), to: "\"sudo tee $ETCD_FILE >/dev/null\"")
    let stop = [on(host, "sudo systemctl disable --now etcd"), on(host, ShellWord.quoted(move))]
    return (isReplaced(index) ? stop : [])
      + [config, on(host, "sudo systemctl enable etcd"), on(host, "sudo systemctl restart etcd")]
  }

  private func initialCluster(_ state: MigrationState) -> String {
    present(state).map { "\(member($0).etcdName)=\(member($0).peerURL)" }.joined(separator: ",")
  }

  /// Returns the literal lines of the new member's environment file.
  private func environmentLines(_ index: Int, _ state: MigrationState) -> [String] {
    let member = member(index)
    var lines = [
      "ETCD_NAME=\(member.etcdName)", "ETCD_DATA_DIR=\(setup(index).dataDirectory)",
      "ETCD_LISTEN_PEER_URLS=\(Self.listenURL(member.peerURL))",
      "ETCD_LISTEN_CLIENT_URLS=\(Self.listenURL(member.clientURL))",
      "ETCD_INITIAL_ADVERTISE_PEER_URLS=\(member.peerURL)",
      "ETCD_ADVERTISE_CLIENT_URLS=\(member.clientURL)",
      "ETCD_INITIAL_CLUSTER=\(initialCluster(state))",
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
      + "removing the leader forces an election; if etcdctl reports a conflicting environment variable, "
      + "use at least version 3.4.21 or 3.5.5"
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
    if !isAlive, tool == .etcdctl, let witness = migration.liveVoters(before).first {
      step.run += [on(self.member(witness).host, "sudo true"), requireManualEtcd(on: witness)]
    }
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
        "# no direct undo: add the member again as a learner with an empty \(data(index)), then promote it"
      ] : []
    step.isPointOfNoReturn = true
    step.typicalDuration = "seconds"
    return step
  }

  /// Returns a command that fails unless a member runs in the way that the later steps assume.
  private func requireManualEtcd(on index: Int) -> String {
    let runs =
      setup(index).source == .staticPod
      ? "sudo test -f \(RepairProcedure.manifests)/etcd.yaml" : "systemctl is-active -q etcd"
    return RepairProcedure.check(
      on(member(index).host, ShellWord.quoted("\(runs) && sudo test -d \(data(index))/member")),
      else: "etcd is set up differently; pass its config or --tool")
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
      on(member.host, moveData(index)),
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

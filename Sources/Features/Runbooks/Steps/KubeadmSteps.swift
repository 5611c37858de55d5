internal import ClusterModel
internal import Syntax

/// Steps for kubeadm control-plane nodes, whose etcd member and API server change together.
extension MigrationContext {
  private func kubeadm(on server: MigrationElement) -> KubeadmJoin {
    KubeadmJoin(machine: server, clusters: [from, to])
  }

  /// Returns the commands that join a node.
  ///
  /// A replacement is reset first and gets its labels and load balancer back. A new machine's load balancer has a
  /// step of its own.
  func joinCommands(_ server: MigrationElement, isReplacement: Bool = false) -> [String] {
    let join = kubeadm(on: server).stage(resets: isReplacement)
    let rebuild = isReplacement ? MachineRebuild(machine: server, cluster: from) : nil
    let balancer = rebuild?.stage(.balancer)
    let printJoin = on(retainedHost(besides: server), "sudo sh -e <<'EOF'")
    // Everything is checked first, because the step cannot be repeated once the node has joined.
    var commands = build(.preparation(for: [join, balancer].compactMap(\.self)), on: server)
    commands += [
      (["join_command() { \(printJoin); }"] + KubeadmNode.printJoinCommand() + ["EOF"]).joined(
        separator: "\n"), "JOIN=$(join_command)",
      asRoot(join.start, on: server, passing: "env \"JOIN='$JOIN'\" "),
    ]
    commands += (balancer?.start ?? []).map { on(server.host, "sudo " + $0) }
    if isReplacement { commands.append(NodeLabels(machine: server).restoration) }
    return commands + (rebuild?.stage(.kubeVIP).map { build($0, on: server) } ?? [])
  }

  func resetCommand(_ server: MigrationElement) -> String {
    on(server.host, "sudo " + kubeadm(on: server).node.reset)
  }

  /// Returns the commands that remove a reachable node.
  func leaveCommands(_ server: MigrationElement) -> [String] {
    let name = server.nodeWord()
    return [
      "kubectl drain \(name) --ignore-daemonsets --delete-emptydir-data --timeout=5m",
      resetCommand(server), "kubectl delete node \(name)",
    ]
  }

  /// Returns a serving control-plane host, preferring one that remains after the migration.
  private func retainedHost(besides server: MigrationElement) -> String {
    let problem = sides.problem
    let serving = migration.serving(migration.start)
    let retained = serving.first { problem.servers[$0].after != nil }
    return (retained ?? serving.first).map { self.server($0).host } ?? server.host
  }

  // MARK: Joining

  func joinMachine(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    let server = server(index)
    var step = step(.addAPIServer, server.name, before, after)
    let isLearner = tool.addsLearners(version: version)
    step.includes =
      isLearner
      ? [.issueCertificates, .addLearner, .startMember, .promote]
      : [.issueCertificates, .startMember]
    step.duringNote =
      isLearner
      ? "kubeadm adds the member as a learner, promotes it when it has caught up, and starts the API "
        + "server; \(MigrationWords.quorumPhrase(step.after))"
      : "kubeadm before 1.29 adds a voting member before starting it; until it starts, quorum needs "
        + "\(step.after.quorum) members and only \(before.voterCount) can be up"
    step.toleratesDuringStep = lowestTolerance([before, after])
    step.precheck = [
      health(before), memberList(before),
      Check(
        on(server.host, "kubeadm version -o short"),
        expect: version.map { "v\($0.major).\($0.minor), the same as the cluster" }
          ?? "the same version as the cluster"),
    ]
    if sides.problem.servers[index].before == nil {
      step.precheck.append(
        Check(
          on(server.host, "'sudo ls -A /var/lib/etcd /etc/kubernetes/manifests 2>/dev/null'"),
          expect: "only the directory names"))
    } else {
      step.run = [requireMembers(before)]
    }
    step.run += joinCommands(server, isReplacement: sides.problem.servers[index].before != nil)
    step.waitUntil = "\(server.name) is Ready and \(MigrationWords.listed(step.after))"
    step.timeout = "10m"
    step.verify = [memberList(after), health(after), readyz(server)]
    step.ifItFails =
      "check `etcdctl member list`. If the new member is a learner, undo the step and join again. If it is an "
      + "unstarted voting member, start or remove it immediately, because it counts toward quorum"
    step.undo = [
      resetCommand(server), "kubectl delete node \(server.nodeWord()) --ignore-not-found",
    ]
    if let member = sides.problem.servers[index].companion {
      step.undo.append("ID=\(id(member)); [ -z \"$ID\" ] || etcdctl member remove \"$ID\"")
    }
    step.typicalDuration = "2 to 10 min"
    return [step] + backend(.addBackend, index, after)
  }

  // MARK: Leaving

  func leaveMachine(_ index: Int, _ before: MigrationState, _ after: MigrationState) -> [Step] {
    guard let member = sides.problem.servers[index].companion else { return [] }
    let isAlive = migration.liveVoters(before).contains(member)
    let steps = [
      isAlive
        ? removeReachable(index, member, before, after)
        : removeUnreachable(index, member, before, after)
    ]
    return backend(.removeBackend, index, before) + steps
  }

  private func removeReachable(
    _ index: Int, _ member: Int, _ before: MigrationState, _ after: MigrationState
  ) -> Step {
    let server = server(index)
    var step = step(.removeAPIServer, server.name, before, after)
    step.includes = [.removeMember, .resetNode]
    step.duringNote =
      "kubeadm removes the etcd member first, then the other components; \(MigrationWords.quorumPhrase(step.after))"
    step.precheck = [health(before), memberList(before)]
    let voters = migration.liveVoters(after)
    let successor = voters.first { sides.problem.members[$0].after == .voter } ?? voters.first
    step.run = (successor.map(switchEtcdctl) ?? []) + [requireMembers(before)]
    if let successor {
      step.includes = [.moveLeader] + step.includes
      step.run += [moveLeader(member, to: successor), "require_follower \(key(member))"]
    }
    step.run += leaveCommands(server)
    step.waitUntil = "\(MigrationWords.listed(step.after)), none on \(server.name)"
    step.timeout = "10m"
    // kubernetes/kubeadm#1300: reset does not always remove the member.
    step.verify = [memberList(after), health(after)]
    step.ifItFails =
      "if the member is still listed after the reset, it is down but counts toward quorum; run "
      + "`etcdctl member remove \(oldID(member))` immediately"
    step.undo = ["# no direct undo: join the machine again as a new control-plane node"]
    step.isPointOfNoReturn = true
    step.typicalDuration = "2 to 5 min"
    return step
  }

  /// Returns the command that transfers leadership. It must go to the leader, so it runs in that
  /// member's pod.
  private func moveLeader(_ member: Int, to successor: Int) -> String {
    "if [ \"$(leads \(key(member)))\" = yes ]; then kubectl -n kube-system exec "
      + "\(self.member(member).nodeWord(after: "etcd-")) -- \(MigrationContext.etcdctlInPod) "
      + "move-leader \(id(successor)); fi"
  }

  private func removeUnreachable(
    _ index: Int, _ member: Int, _ before: MigrationState, _ after: MigrationState
  ) -> Step {
    let server = server(index)
    var step = step(.removeMember, server.name, before, after)
    step.includes = [.removeAPIServer]
    step.duringNote = "\(server.name) is already down; \(MigrationWords.quorumPhrase(step.after))"
    step.precheck = [health(before)]
    step.run =
      [requireMembers(before), "again etcdctl member remove \(oldID(member))"]
      + NodeLabels(machine: server).deletion
    step.waitUntil = MigrationWords.listed(step.after)
    step.timeout = "1m"
    step.verify = [memberList(after), health(after)]
    step.ifItFails = "etcd cannot remove a member without quorum, so bring a member back first"
    step.isPointOfNoReturn = true
    step.typicalDuration =
      "seconds; keep the machine off, or run `kubeadm reset -f` on it when it returns"
    return step
  }
}

internal import ClusterModel
internal import Syntax

typealias Step = MigrationReport.Step
typealias Check = MigrationReport.Check

/// The shared inputs for generating runbook steps.
struct MigrationContext {
  let migration: Migration
  let sides: MigrationSides
  let balancers: BalancerChanges
  let tool: Installer.Runbook
  let from: Cluster
  let to: Cluster
  /// Changes to settings that no other step makes, as imperatives.
  let configChanges: [String]
  let endpoint: EndpointChange?
  /// The path of TO, if it is a file or a directory.
  let targetPath: String?

  /// The Kubernetes version, if either side specifies it.
  var version: KubernetesVersion? {
    (from.kubernetesVersion ?? to.kubernetesVersion).flatMap { KubernetesVersion.parse($0.value) }
  }

  func member(_ index: Int) -> MigrationElement { sides.members[index] }

  func server(_ index: Int) -> MigrationElement { sides.servers[index] }

  /// Returns the port of the API server on a machine.
  func port(of machine: MigrationElement) -> Int { [from, to].apiServerPort(on: machine) }

  /// Creates a step between two states.
  func step(
    _ action: MigrationReport.Action, _ target: String, _ before: MigrationState,
    _ after: MigrationState
  ) -> Step {
    Step(action, target, before: migration.figures(before), after: migration.figures(after))
  }

  /// Creates a step that changes a member.
  func step(
    _ action: MigrationReport.Action, _ member: MigrationElement, _ before: MigrationState,
    _ after: MigrationState
  ) -> Step {
    var step = step(action, member.name, before, after)
    step.label = member.label
    return step
  }

  /// Returns whether a member is up before the migration.
  func isAlive(_ index: Int) -> Bool { sides.problem.members[index].isAlive }

  /// Returns the indices of the members that exist in a state.
  func present(_ state: MigrationState) -> [Int] { (state.voters | state.learners).bits }

  // MARK: Shell snippets

  func sshHost(for host: String) -> String {
    (from.stated.setups[host] == nil ? to : from).sshHost(for: host)
  }

  /// Returns an ssh command that runs `command` on a host.
  func on(_ host: String, _ command: String) -> String {
    let host = sshHost(for: host)
    // Keep ssh from parsing a hostname as an option.
    return host.hasPrefix("-")
      ? "ssh -- \(ShellWord.quoted(host)) \(command)"
      : "ssh \(ShellWord.quoted(host)) -- \(command)"
  }

  /// Returns the instructions of a stage, and the command that runs it on a machine.
  func build(_ stage: MachineStage, on machine: MigrationElement) -> [String] {
    let note = "Prepare \(machine.machine). \(stage.restoreNote)"
    guard !stage.restoreCommands.isEmpty else {
      return Shell.manual(note, until: "\(machine.machine) is prepared")
    }
    return ["# " + note, asRoot([Shell.stop] + stage.restoreCommands, on: machine)]
  }

  /// Returns one command that runs a script on a machine, and stops at its first failure.
  func asRoot(_ script: [String], on machine: MigrationElement, passing variables: String = "")
    -> String
  {
    ([on(machine.host, "sudo \(variables)sh -e <<'EOF'")] + script + ["EOF"]).joined(
      separator: "\n")
  }

  /// Returns a shell expression that looks up a member's ID at run time.
  func id(_ index: Int) -> String { "\"$(member_id \(key(index)))\"" }

  /// Returns the ID of an existing member. A known ID is written literally, so that the command
  /// cannot affect the member's replacement.
  func oldID(_ index: Int) -> String { member(index).id ?? id(index) }

  /// Returns the key for looking up a member's ID: its peer URL, or its name if that is more
  /// reliable.
  func key(_ index: Int) -> String {
    let member = member(index)
    if isStackedByKubeadm(index), let node = member.kubernetesName { return ShellWord.quoted(node) }
    return ShellWord.quoted(
      member.hasAddress || !member.isNameStated ? member.peerURL : member.name)
  }

  /// kubeadm names a stacked member after its node.
  func isStackedByKubeadm(_ index: Int) -> Bool {
    (tool == .kubeadm || tool == .clusterAPI) && member(index).isStacked
  }

  /// Returns the etcd health check. A learner fails `endpoint health`, so `endpoint status` is used
  /// while there is one.
  func health(_ state: MigrationState) -> Check {
    if state.learnerCount > 0 {
      return Check(
        "etcdctl endpoint status --cluster -w table",
        expect: "every member has a row and no error; exactly one IS LEADER")
    }

    let unhealthy = membersStillDown(in: state).map { member($0).label }
    return Check(
      "etcdctl endpoint health --cluster",
      expect: unhealthy.isEmpty
        ? "every member is healthy"
        : "every member except \(unhealthy.joined(separator: ", ")) is healthy")
  }

  /// Returns the members that were down before the migration, and that no step has removed or revived yet.
  private func membersStillDown(in state: MigrationState) -> [Int] {
    let live = Set(migration.liveVoters(state))
    return present(state).filter { !isAlive($0) && !live.contains($0) }
  }

  /// Returns a command that fails unless etcd has the voting members of a state, and the live ones
  /// are healthy.
  func requireMembers(_ state: MigrationState) -> String {
    "require_etcd \(state.voterCount) \(migration.liveVoters(state).count)"
  }

  /// Returns the check of `etcdctl member list`.
  func memberList(_ state: MigrationState) -> Check {
    let voters = Words.counted(state.voterCount, "voting member")
    let learners =
      state.learnerCount == 0 ? "no learner" : Words.counted(state.learnerCount, "learner")
    return Check("etcdctl member list -w table", expect: "\(voters), \(learners), all started")
  }

  /// The live members that vote both before and after the migration.
  var retained: [Int] {
    sides.members.indices.filter { index in
      let member = sides.problem.members[index]
      return member.before == .voter && member.after == .voter && member.isAlive
    }
  }

  /// The members that etcdctl connects to: those that stay, or else the initial live voting
  /// members.
  var endpointMembers: [Int] { retained.isEmpty ? migration.liveVoters(migration.start) : retained }
}

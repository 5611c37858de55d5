internal import ClusterModel
internal import Syntax

/// Steps for clusters that kubespray, kOps or Cluster API manages declaratively.
extension MigrationContext {
  /// Returns one step that adds the named machines, passing through `states`.
  func join(_ names: [String], _ states: [MigrationState]) -> Step {
    var step = step(.startMember, withServers: .addAPIServer, names, states)
    step.includes = [.issueCertificates, .startMember]
    switch tool {
    case .kubespray:
      step.intermediateStates = []
      kubespray(&step, joining: names, states[0])
    case .kops: kops(&step, joining: names)
    case .clusterAPI: scale(&step, states)
    case .kubeadm, .etcdctl: break
    }
    return step
  }

  func leave(_ names: [String], _ states: [MigrationState]) -> Step {
    var step = step(.removeMember, withServers: .removeAPIServer, names, states)
    step.includes = [.removeMember, .resetNode]
    step.isPointOfNoReturn = true
    switch tool {
    case .kubespray:
      kubespray(&step, leaving: names, states)
      let final = migration.liveVoters(states[0]).first { sides.problem.members[$0].after != nil }
      step.run = (final.map(switchEtcdctl) ?? []) + [requireMembers(states[0])] + step.run
    case .kops: kops(&step, leaving: names)
    case .clusterAPI: scale(&step, states)
    case .kubeadm, .etcdctl: break
    }
    return step
  }

  private func step(
    _ action: MigrationReport.Action, withServers: MigrationReport.Action, _ names: [String],
    _ states: [MigrationState]
  ) -> Step {
    let (first, last) = (states[0], states[states.count - 1])
    var step = step(
      first.servers == last.servers ? action : withServers, names.joined(separator: ", "), first,
      last)
    step.toleratesDuringStep = lowestTolerance(states)
    step.intermediateStates = states.dropFirst().dropLast().map(migration.figures)
    step.waitUntil = "\(MigrationWords.listed(step.after)), all started"
    step.timeout = "30m"
    step.typicalDuration = "5 to 20 min"
    return step
  }

  /// Returns the number of voting members that can fail at the worst moment of these states.
  func lowestTolerance(_ states: [MigrationState]) -> Int {
    let isJoin = (states.last?.voterCount ?? 0) > (states.first?.voterCount ?? 0)
    let settled = states.map(migration.tolerates).min() ?? 0
    guard isJoin, !tool.addsLearners(version: version) else { return settled }
    // An unstarted voting member counts toward quorum but cannot vote.
    let joining = states.dropLast().map { state in
      migration.liveVoters(state).count - EtcdCluster.quorum(of: state.voterCount + 1)
    }
    return min(settled, joining.min() ?? settled)
  }

  // MARK: kubespray

  /// Follows kubespray's docs/operations/nodes.md. Its etcd role adds voting members one at a time.
  private func kubespray(_ step: inout Step, joining names: [String], _ before: MigrationState) {
    let listed = names.joined(separator: ", ")
    step.duringNote =
      "kubespray adds a voting member before starting it, so it counts toward quorum while still down"
    step.precheck = [
      health(before),
      Check(
        "ansible -i \"$INVENTORY\" \(names.map(ShellWord.quoted).joined(separator: ":")) -b -m ping",
        expect: "SUCCESS for \(listed)"),
    ]
    let join = MachineStage.kubespray(joining: listed)
    // kubespray installs no load balancer on a control-plane node.
    let replaced = sides.members.indices.filter { !isAlive($0) }.map(member)
    step.run = replaced.filter { names.contains($0.machine) }.flatMap { machine in
      MachineRebuild(machine: machine, cluster: from).stage(.balancer).map {
        build($0, on: machine)
      } ?? []
    }
    step.run += Shell.manual(join.change, until: "the inventory is changed") + join.commands
    step.verify = [Check("etcdctl member list -w table", expect: "\(step.after.voters) started")]
    step.ifItFails =
      "an unstarted member counts toward quorum, so run the playbook again or "
      + "remove the member immediately with `etcdctl member remove`"
    step.undo = [
      removal(names), "# then remove \(listed) from \"$INVENTORY\"",
    ]
  }

  private func kubespray(_ step: inout Step, leaving names: [String], _ states: [MigrationState]) {
    let listed = names.joined(separator: ", ")
    let last = states[states.count - 1]
    let dead = present(states[0]).first { !isAlive($0) && !present(last).contains($0) }.map(member)
    step.duringNote = MigrationWords.quorumPhrase(step.after)
    step.precheck = [
      Check(
        "ansible -i \"$INVENTORY\" etcd --list-hosts",
        expect:
          "\(listed) is not listed first, because kubespray cannot remove the first host of a group. If it is, move "
          + "it down in etcd and kube_control_plane"
          + (dead == nil ? ", and run cluster.yml before this step" : ""))
    ]
    step.run = names.map { "require_not_first \(ShellWord.quoted($0))" }
    step.run.append(removal(names, dead: dead))
    // The playbook passes even if no member has that address.
    if dead != nil { step.run.append(requireMembers(last)) }
    step.run += Shell.manual(
      "remove \(listed) from \"$INVENTORY\"", until: "the inventory is changed")
    if let first = sides.servers.first, names.contains(first.name) {
      step.run += [
        "# if `server` has the address of \(first.name), replace it with that of the new first control-plane node",
        "kubectl -n kube-public edit configmap cluster-info",
      ]
    }
    step.run += Self.updateProxiesCommands
    // cluster.yml does not rewrite the manifests of existing nodes.
    if step.before.voters != step.after.voters, listsAllMembers {
      step.run += Shell.manual(
        "on one control-plane node at a time, remove \(listed) from --etcd-servers in "
          + "/etc/kubernetes/manifests/kube-apiserver.yaml", until: "every API server has restarted"
      )
    }
    step.verify =
      [Check("etcdctl member list -w table", expect: "\(step.after.voters) started")]
      + self.listed(step.after.voters)
    step.ifItFails =
      "check `etcdctl member list`, because every voting member listed counts toward quorum"
      + (listsAllMembers ? ". If an API server still lists \(listed), edit its manifest" : "")
    step.undo = ["# no direct undo: add the host again as a new one"]
  }

  /// Returns the playbook run that removes hosts. `dead` is the member of one that does not respond.
  func removal(_ names: [String], dead: MigrationElement? = nil) -> String {
    MachineStage.kubespray(
      removing: names.map(ShellWord.quoted).joined(separator: ","), isAlive: dead == nil,
      peerAddress: dead.map { EndpointURL.parse($0.peerURL)?.host ?? $0.host })
  }

  /// If kubeadm runs etcd, each API server lists only its own member.
  private var listsAllMembers: Bool { !from.stated.delegatesEtcdToKubeadm }

  /// Updates and restarts the nginx proxy through which each worker reaches the API servers. Its backend
  /// list is written only on the hosts in a run, and read only at startup (docs/operations/nodes.md).
  private static let updateProxiesCommands = [
    "ansible-playbook -i \"$INVENTORY\" -b cluster.yml -e ignore_assert_errors=yes",
    "ansible -i \"$INVENTORY\" k8s_cluster -b -m shell -a "
      + "'PATH=$PATH:/usr/local/bin; crictl ps --name nginx-proxy -q | xargs -r crictl stop'",
  ]

  /// Returns the step in which kubespray rewrites `--etcd-servers` on all API servers and adds the
  /// new control-plane nodes to the workers' proxies.
  func listMembers(_ state: MigrationState) -> Step {
    let names = migration.serving(state).map { server($0).name }
    var step = step(
      listsAllMembers ? .setEtcdServers : .changeConfig, names.joined(separator: ", "), state, state
    )
    step.duringNote = "the nginx proxy on each worker restarts"
    step.precheck = [Check("kubectl get --raw=/readyz", expect: "ok")]
    step.run = Self.updateProxiesCommands
    step.waitUntil = "every API server is ready and every node is Ready"
    step.timeout = "30m"
    step.verify =
      listed(state.voterCount) + [
        Check(
          "ansible -i \"$INVENTORY\" kube_node -b -m shell -a "
            + "'grep -h server /etc/nginx/nginx.conf || true'",
          expect:
            "each worker lists every control-plane node, including new ones; no output on workers without nginx"
        ),
        Check("kubectl get nodes", expect: "every node is Ready"),
      ]
    step.typicalDuration = "10 to 30 min"
    guard listsAllMembers else {
      step.title = "Update the workers' proxies"
      step.ifItFails = "run the step again; the workers keep using the other API servers"
      return step
    }
    step.includes = [.restartAPIServer]
    step.duringNote =
      "the API servers restart one at a time, followed by the nginx proxy on each worker"
    step.run.insert(
      "ansible-playbook -i \"$INVENTORY\" -b upgrade-cluster.yml --limit=etcd,kube_control_plane "
        + "-e ignore_assert_errors=yes", at: 0)
    step.ifItFails =
      "if an API server does not list every member, edit --etcd-servers in its "
      + "/etc/kubernetes/manifests/kube-apiserver.yaml, one API server at a time"
    return step
  }

  private func listed(_ voters: Int) -> [Check] {
    let check = Check(
      "kubectl -n kube-system get pods -l component=kube-apiserver -o yaml | grep -e --etcd-servers=",
      expect: "each line lists exactly the \(Words.counted(voters, "voting member"))")
    return listsAllMembers ? [check] : []
  }

  // MARK: kOps

  /// Follows kOps's docs/single-to-multi-master.md: the spec declares members and instance groups,
  /// and etcd-manager reconciles them.
  private func kops(_ step: inout Step, joining names: [String]) {
    step.duringNote =
      "etcd-manager adds each voting member and then starts it; the API may be down for a few seconds"
    step.precheck = [Check("kops validate cluster", expect: "ready")]
    step.run =
      Self.kopsEdit(
        "add a member to every etcd cluster (main and events) for each of "
          + "\(names.joined(separator: ", ")), with its new instance group")
      + [
        "# create a one-machine instance group for each new member, in its subnet:",
        "kops create instancegroup NEW --name \"$NAME\" --role control-plane --subnet SUBNET "
          + "--edit=false  # replace: NEW and SUBNET",
      ] + Self.kopsUpdateCommands
    step.verify = [Check("kops validate cluster --wait 15m", expect: "ready")]
    step.ifItFails =
      "read the etcd-manager-main log on the first machine; do not change members with etcdctl"
    step.undo = Shell.chained(
      Shell.manual(
        "revert cluster.yaml, apply it with `kops replace`, and delete the new instance groups",
        until: "the change is reverted") + Self.kopsUpdateCommands)
  }

  private func kops(_ step: inout Step, leaving names: [String]) {
    kops(&step, joining: names)
    step.duringNote = MigrationWords.quorumPhrase(step.after)
    step.run =
      Self.kopsEdit(
        "remove the members on \(names.joined(separator: ", ")) from every etcd cluster")
      + [
        "# delete their instance groups; kOps rejects a control-plane group without etcd members:",
        "kops delete instancegroup OLD --name \"$NAME\" --yes  # replace: OLD",
      ] + Self.kopsUpdateCommands
    step.undo = ["# no direct undo: add the machines again as new ones"]
  }

  /// Returns the commands that change the spec of a valid cluster.
  private static func kopsEdit(_ change: String) -> [String] {
    ["kops validate cluster", "kops get cluster \"$NAME\" -o yaml > cluster.yaml"]
      + Shell.manual("in cluster.yaml, \(change)", until: "cluster.yaml is changed")
      + ["kops replace -f cluster.yaml"]
  }

  private static let kopsUpdateCommands = [
    "kops update cluster \"$NAME\" --yes",
    "kops rolling-update cluster \"$NAME\" --instance-group-roles control-plane --yes",
  ]

  // MARK: Cluster API

  /// Scales the KubeadmControlPlane. It changes one machine at a time, and rejects an even replica
  /// count with stacked etcd (webhooks/admission/kubeadmcontrolplane.go).
  private func scale(_ step: inout Step, _ states: [MigrationState]) {
    let replicas = states.last?.servers.nonzeroBitCount ?? step.after.voters
    let passed = states.map { String($0.voterCount) }.joined(separator: ", ")
    step.duringNote =
      "Cluster API adds or removes one machine at a time with kubeadm; the number of voting members goes through \(passed)"
    func ready(_ count: Int) -> Check {
      Check(
        Shell.replicaCounts,
        expect: "\(count) \(count) \(count) (desired, current and ready replicas)")
    }
    func patch(_ count: Int) -> String {
      "kubectl patch kubeadmcontrolplane \"$KCP\" --type merge "
        + "-p '{\"spec\":{\"replicas\":\(count)}}'"
    }
    let present = states.first?.servers.nonzeroBitCount ?? 1
    step.precheck = [ready(present)]
    step.run = ["require_replicas \(present)", patch(replicas)]
    step.verify = [ready(replicas)]
    step.ifItFails =
      "check the KubeadmControlPlane's conditions; it proceeds only while every member is healthy"
    step.undo = [patch(present)]
    step.isPointOfNoReturn = false
  }
}

internal import ClusterModel
internal import Syntax

/// The checks and steps that precede and follow the membership changes.
extension MigrationContext {
  // MARK: Before

  /// Whether kubeadm has to join a control-plane node through the endpoint that the cluster already has.
  private var joinsThroughExistingEndpoint: Bool {
    tool == .kubeadm && endpoint == nil && sides.problem.servers.contains { $0.before == nil }
  }

  /// Whether kubeadm has to join a control-plane node, although no input shows the endpoint that it needs.
  var joinsWithoutEndpoint: Bool {
    joinsThroughExistingEndpoint && !from.showsSharedEndpoint && !to.showsSharedEndpoint
  }

  var goNoGo: [Check] {
    let start = migration.start
    var checks: [Check] = []
    switch etcdAccess {
    case .described:
      checks = [Check("kops validate cluster", expect: "ready, with no validation errors")]
    default:
      checks = [
        health(start), memberList(start),
        Check("etcdctl alarm list", expect: "no output"),
        Check(
          "etcdctl endpoint status --cluster -w table",
          expect:
            "reachable members have the same VERSION, a similar RAFT INDEX and no ERRORS; exactly one IS LEADER"
        ),
        Check(
          "etcdctl endpoint hashkv --cluster -w table",
          expect: "the same HASH on every reachable member (retry if a write happened in between)"),
      ]
    }
    if joinsThroughExistingEndpoint {
      checks.append(
        Check(
          "kubectl -n kube-system get configmap kubeadm-config -o yaml | grep controlPlaneEndpoint",
          expect:
            "a shared address, not that of one machine; without it, kubeadm cannot join "
            + "control-plane nodes"))
    }
    return checks + [
      Check(nil, expect: "the cluster's certificates and keys are backed up"),
      Check(nil, expect: "nobody else will change this cluster during the migration"),
    ]
  }

  /// The automation to disable because it could restart machines or revert the changes.
  var automationToDisable: [String] {
    var list = [
      "automatic restarts: unattended-upgrades, kured, cloud maintenance windows",
      "automation that reverts files: scheduled Ansible or Puppet runs, GitOps for the control plane",
      "upgrades, node replacements and restores from backup",
    ]
    if tool == .clusterAPI {
      list.insert("control-plane MachineHealthChecks and autoscalers", at: 0)
    }
    return list
  }

  func snapshot(_ state: MigrationState) -> Step {
    var step = step(.snapshot, "etcd", state, state)
    step.duringNote = "this step is read-only"
    step.waitUntil = "the snapshot is verified and copied to a machine outside the cluster"
    step.timeout = "10m"
    step.ifItFails = "stop; you cannot recover without a snapshot"
    step.typicalDuration = "seconds to minutes, depending on database size"
    // Fall back to etcdctl, which has `snapshot status` up to 3.5. Later versions print their help
    // and exit successfully, hence the grep.
    let status = ["etcdutl", "etcdctl"].map {
      "\($0) snapshot status \"$SNAPSHOT\" -w json | grep totalKey"
    }.joined(separator: " || ")
    let expected = "a hash and a nonzero totalKey; no output means that the snapshot failed"
    switch etcdAccess {
    case .directAccess:
      let first = migration.liveVoters(state).first.map { member($0).clientURL }
      step.run = [
        "ETCDCTL_ENDPOINTS=\(ShellWord.quoted(first ?? "")) etcdctl snapshot save \"$SNAPSHOT\"",
        "{ \(status); }",
      ]
      step.verify = [Check(status, expect: expected)]
    case .pod, .ssh, .managed:
      step.run = ["etcdctl snapshot save \"$SNAPSHOT\"", "{ \(status); }"]
      step.verify = [Check(status, expect: expected)]
    case .described:
      step.verify = [
        Check(
          nil,
          expect: "etcd-manager backups of main and events from the last 15 minutes exist "
            + "under backups/etcd/ in the state store")
      ]
    }
    if let host = snapshotHost {
      // The snapshot contains every Secret.
      step.run.append("(umask 077 && \(on(host, "sudo cat \"$SNAPSHOT\"")) > before-migration.db)")
      step.verify.append(
        Check("ls -l before-migration.db", expect: "the same size as the snapshot"))
    }
    return step
  }

  /// The machine on which the snapshot is saved, if it has to be copied from there.
  private var snapshotHost: String? {
    guard tool != .clusterAPI, tool != .kops else { return nil }
    if case .directAccess = etcdAccess { return etcdctlHost }
    let endpointMembers = endpointMembers
    return (endpointMembers.first { member($0).isStacked } ?? endpointMembers.first).map {
      member($0).host
    }
  }

  func freeze(_ state: MigrationState) -> Step {
    var step = step(.freeze, "the cluster", state, state)
    step.duringNote = "nothing restarts"
    if tool == .clusterAPI {
      step.run = [
        "kubectl annotate machinehealthcheck --all cluster.x-k8s.io/paused=true --overwrite"
      ]
      step.undo = ["kubectl annotate machinehealthcheck --all cluster.x-k8s.io/paused-"]
    } else if tool != .kops {
      let hosts = reachableHosts.map { ShellWord.quoted(sshHost(for: $0)) }.joined(separator: " ")
      let units = "unattended-upgrades.service apt-daily-upgrade.timer"
      func each(_ verb: String) -> String {
        "for host in \(hosts); do ssh -n -- \"$host\" sudo systemctl \(verb) \(units) || true; done"
      }
      // A machine without these units prints an error, and the loop continues.
      step.run = [each("stop")]
      step.undo = [each("start")]
    }
    step.waitUntil = "everything under \"Freeze\" is disabled"
    step.timeout = "10m"
    step.verify = [Check(nil, expect: "every item under \"Freeze\" is checked off")]
    step.ifItFails = "do not continue until everything that restarts machines is disabled"
    step.typicalDuration = "minutes"
    return step
  }

  /// The reachable control-plane and etcd hosts.
  private var reachableHosts: [String] {
    let (members, servers) = (sides.members, sides.servers.map(\.host))
    let silent = members.indices.filter { !isAlive($0) }.map { members[$0].host }
    let live = members.indices.filter(isAlive).map { members[$0].host }
    return (live + servers.filter { !silent.contains($0) }).uniqued
  }

  // MARK: After

  func closing(_ state: MigrationState) -> [Step] {
    var update = step(.updateInventory, "the config files", state, state)
    update.duringNote = "nothing restarts"
    update.waitUntil = "every config matches the running cluster"
    update.timeout = "1h"
    update.verify = [Check(nil, expect: "every item under \"Follow-up\" is checked off")]
    update.ifItFails = "the next run of your provisioning tool may revert the migration"
    update.typicalDuration = "minutes"
    var unfreeze = step(.unfreeze, "the cluster", state, state)
    unfreeze.duringNote = "the disabled automation resumes"
    unfreeze.run = freeze(state).undo
    unfreeze.waitUntil = "everything under \"Freeze\" is enabled again"
    unfreeze.timeout = "10m"
    if case .described = etcdAccess {
      unfreeze.verify = [Check("kops validate cluster", expect: "ready")]
    } else {
      unfreeze.verify = [health(state), memberList(state)]
    }
    if !sides.members.indices.allSatisfy(isAlive), !to.controlPlaneNodes.isEmpty {
      unfreeze.verify.append(to.toleranceCheck)
    }
    unfreeze.ifItFails = "investigate any unhealthy member before anything restarts"
    unfreeze.typicalDuration = "minutes"
    return [update, unfreeze]
  }

  var afterwards: [String] {
    var list: [String] = []
    switch tool {
    case .etcdctl:
      list += [
        "update ETCD_INITIAL_CLUSTER on every member (etcd reads it only if its data directory is empty)",
        "update the inventory, Terraform or any other config that describes the machines",
      ]
    case .kubeadm:
      list.append("update your inventory or cluster spec with the new list of machines")
    case .kubespray: list.append("commit the inventory, keeping the first host of each group first")
    case .kops, .clusterAPI:
      list.append("update the manifest in your repository to match the cluster")
    }
    let dead = sides.members.indices.filter { !isAlive($0) }
    if !dead.isEmpty, tool == .etcdctl {
      let names = dead.map { member($0).label }.joined(separator: ", ")
      list.insert(
        "\(names): if the old machine comes back, move /var/lib/etcd aside before starting etcd",
        at: 0)
    }
    return list + [
      from.etcd.members.count == to.etcd.members.count
        ? "update monitoring targets"
        : "update monitoring targets, and the member count that alerts expect",
      "update the backup job's endpoints, and test a restore",
      "run `haplan check` on the new config",
    ]
  }

  /// The conditions for stopping at any step.
  var abortConditions: String {
    "Stop if a voting member becomes unhealthy unexpectedly. If two are unhealthy, do not add or "
      + "remove any member until one is back, because quorum counts every listed voting member. "
      + "Tell the team before anyone continues."
  }
}

extension Cluster {
  /// Whether the input has a load balancer, a VIP, or an endpoint that is not the address of one node.
  fileprivate var showsSharedEndpoint: Bool {
    balancers.contains { $0.kind != .nodeLocal } || endpoint != nil && endpointNode == nil
  }
}

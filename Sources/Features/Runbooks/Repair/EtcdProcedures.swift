/// The repairs of clusters whose etcd is managed with etcdctl: plain etcd, kubeadm and kubespray.
extension RepairProcedure {
  static let etcd: [State: RepairProcedure] = [
    .lostQuorum: .init(
      steps: recovery(
        then: rejoin.repeated(for: .rejoining) + [restoreControlPlane].repeated(for: .dead)),
      link: recoveryPage, isTested: true),
    .deadNode: manualNode,
    .noSpace: freeSpace,
    .expiredCertificates: .init(
      steps: [
        .init(
          "Reissue the expired certificates", on: .workstation,
          note:
            "Sign them with the same CA, and restart the components that use them, one machine at a time."
        )
      ], link: "https://kubernetes.io/docs/setup/best-practices/certificates/"),
  ]

  static let kubeadm: [State: RepairProcedure] = [
    .lostQuorum: .init(
      steps: staticPodRecovery(then: [printJoinCommand] + kubeadmJoin.repeated(for: .rejoining)),
      link: "https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/",
      isTested: true),
    .deadNode: kubeadmNode, .noSpace: freeSpace, .expiredCertificates: renewal,
  ]

  /// kubespray's own recovery playbook deletes the survivor's data, and then restores it with a command
  /// that etcd 3.6 lacks.
  static let kubespray: [State: RepairProcedure] = [
    .lostQuorum: .init(
      steps: recovery(then: rejoin.repeated(for: .others) + kubesprayInstall), link: recoveryPage),
    .deadNode: kubesprayNode,
    .staleMember: .init(
      steps: guarded(
        [
          .init(
            "Remove member {member}", on: .survivor,
            note: "remove-node.yml skips a member that matches no host.",
            ["etcdctl member remove {id}"], isIrreversible: true)
        ].repeated(for: .dead), on: .survivor,
        by: reachesEtcd), link: "https://etcd.io/docs/v3.6/op-guide/runtime-configuration/"),
    .noSpace: freeSpace, .expiredCertificates: renewal,
  ]

  // MARK: Shared steps

  static let manifests = "/etc/kubernetes/manifests"
  /// The directory in which static pod manifests wait while their pods are stopped.
  static let stopped = "/etc/kubernetes/stopped"
  static let controlPlanePods =
    "kube-apiserver.yaml kube-controller-manager.yaml kube-scheduler.yaml"
  private static let recoveryPage = "https://etcd.io/docs/v3.6/op-guide/recovery/"
  static let kubesprayPage =
    "https://github.com/kubernetes-sigs/kubespray/blob/master/docs/operations/nodes.md"
  private static let moveData = "mv {data}/member {data}.removed-$(date +%s)"

  /// Returns the recovery of an etcd that runs apart from the API servers.
  private static func recovery(then rejoining: [Step]) -> [Step] {
    let start: [Step] = [
      .init("Start etcd", on: .survivor, ["{start-etcd}", "again etcdctl endpoint health"]),
      .init(
        "Start the API servers", on: .controlPlane,
        note:
          "The cluster accepts writes from here on, so you cannot go back to another member's data.",
        ["{start-api}"], isIrreversible: true), restartClients,
    ]
    return guarded(
      [snapshot, powerOff, stopAPIServers, stopEtcd, restore] + start + rejoining, on: .live,
      by: ["{runs-etcd}"] + holdsData(in: "{data}") + lacksQuorum)
  }

  /// Returns the recovery of an etcd that kubeadm runs on the control-plane nodes.
  private static func staticPodRecovery(then rejoining: [Step]) -> [Step] {
    guarded(
      [snapshot, powerOff] + [
        .init(
          "Stop the control plane, and copy etcd's data", on: .live,
          [
            "mkdir -p \(stopped)",
            "(cd \(manifests) && mv etcd.yaml \(controlPlanePods) \(stopped)/)",
          ] + ["kube-apiserver", "etcd"].flatMap(waitUntilStopped) + copy("{data}")), restore,
        .init(
          "Start the control plane", on: .survivor,
          note:
            "The cluster accepts writes from here on, so you cannot go back to another member's data.",
          [
            "mv \(stopped)/*.yaml \(manifests)/", "again etcdctl endpoint health",
            "export KUBECONFIG=/etc/kubernetes/admin.conf", "again kubectl get --raw=/readyz",
          ], isIrreversible: true),
        .init(
          "Restart the kubelets", on: .workstation,
          note: "Run `systemctl restart kubelet` on {survivor} and on every worker."),
      ] + [deleteNode].repeated(for: .rejoining) + rejoining, on: .live,
      by: ["etcd", "kube-apiserver"].map(hasStaticPod) + hasTools("kubeadm")
        + holdsData(in: "{data}")
        + lacksQuorum + isAPIDown("kubectl --kubeconfig=/etc/kubernetes/admin.conf"))
  }

  /// kubespray writes files of its own on each node, so it has to do the joining even if kubeadm runs etcd.
  static let kubesprayStaticPodRecovery = RepairProcedure(
    steps: staticPodRecovery(
      then: [Step("Reset {node}", on: .node, [hasCopy, "kubeadm reset -f"], isIrreversible: true)]
        .repeated(for: .others) + kubesprayInstall + [restoreLabels].repeated(for: .rejoining)),
    link: kubesprayPage)

  static let printJoinCommand = Step(
    "Print a join command", on: .survivor, note: "It is valid for two hours.",
    KubeadmNode.printJoinCommand())

  static let deleteNode = Step(
    "Save the labels of {node}, and delete the node", on: .survivor, ["{delete-node}"],
    isIrreversible: true)

  static let restoreLabels = Step(
    "Restore the labels of {node}", on: .survivor, ["{restore-labels}"])

  static let kubeadmJoin: [Step] = [
    .init(
      "Join {node} again", on: .node,
      note:
        "Set JOIN to the join command, in quotes. Bring up one machine at a time, and wait until its node "
        + "is Ready. The reset deletes its etcd data and static pod manifests.",
      [check("echo \"${JOIN:-}\" | grep -q '^kubeadm join'", else: "set JOIN")],
      building: .kubeadm, isIrreversible: true),
    restoreBalancer, .init("Restore kube-vip on {node}", on: .node, building: .kubeVIP),
    restoreLabels,
  ]

  private static let restoreControlPlane = Step(
    "Restore the control plane on {node}", on: .node, building: .stackedControlPlane)

  static let restoreBalancer = Step(
    "Restore the load balancer on {node}", on: .node, building: .balancer)

  private static let kubesprayJoin = MachineStage.kubespray(joining: "the new machines")

  /// The last run has no limit, so that the workers' proxies learn of the new machines. If the first host
  /// has no kubelet config, the playbook runs `kubeadm init` on it (kubeadm-setup.yml).
  static let kubesprayInstall =
    [restoreBalancer].repeated(for: .dead) + [
      Step(
        "Install clean machines in place of {dead}", on: .workstation,
        note:
          "Delete their old Node objects, and set INVENTORY to the inventory's path. Make {survivor} the first host of "
          + "its groups, or the playbook may start a second cluster. Then \(kubesprayJoin.change).",
        [Shell.stop, Shell.requireNotFirst] + hasInventory + ["require_not_first {rejoining}"]
          + kubesprayJoin.commands + [MachineStage.kubesprayCommand])
    ]

  static let hasInventory =
    hasTools("ansible", "ansible-playbook") + [
      check("[ -e \"${INVENTORY:-}\" ]", else: "set INVENTORY to the path of the inventory")
    ]

  static let powerOff = Step(
    "Power off {dead}", on: .workstation,
    note:
      "Not responding is not enough, because an old member that comes back can form a second cluster."
  )

  /// A member that was restarted without quorum never answers, hence the timeout.
  private static let snapshot = Step(
    "Save a snapshot before anything restarts", on: .survivor,
    note:
      "If the snapshot times out, go on: the restore then uses the database file.",
    [
      "SNAPSHOT={data}.snapshot-$(date +%s)",
      "etcdctl snapshot save \"$SNAPSHOT\" --command-timeout=2m",
    ])

  private static let stopAPIServers = Step(
    "Stop the API servers", on: .controlPlane, ["{stop-api}"])
  private static let stopEtcd = Step(
    "Stop etcd, and copy its data", on: .live,
    ["{stop-etcd}", hasStopped(in: "{data}")] + copy("{data}"))

  /// The revision bump keeps Kubernetes' caches valid, and needs etcd 3.4.27 or 3.5.10.
  private static let restore = Step(
    "Restore the snapshot as a cluster of one member", on: .survivor,
    [
      hasCopy, hasStopped(in: "{data}"),
      "if [ -s \"${SNAPSHOT:?}\" ]; then set -- \"$SNAPSHOT\"; else set -- {data}/member/snap/db --skip-hash-check; fi",
      "if \"$TOOL\" snapshot restore --help | grep -q bump-revision; then set -- \"$@\" --bump-revision=1000000000 --mark-compacted; else echo 'WARNING: this etcd cannot bump the revision, so restart every controller afterwards'; fi",
      "\"$TOOL\" snapshot restore \"$@\" --data-dir=\"$SNAPSHOT.restored\" --name={survivor-member} "
        + "--initial-cluster={survivor-member}={survivor-peer-url} --initial-advertise-peer-urls={survivor-peer-url} "
        + "--initial-cluster-token=recovery-$(date +%s)",
      moveData, "mv \"$SNAPSHOT.restored/member\" {data}/",
      "chown -R --reference={data} {data}/member",
    ])

  private static let restartClients = Step(
    "Restart the kubelets", on: .workstation,
    note:
      "Run `systemctl restart kubelet` on every node, because their caches can be newer than the restored data."
  )

  /// A voting member that failed to start would cost the quorum again, so each joins as a learner.
  private static let rejoin: [Step] = [
    .init(
      "Prepare {node}", on: .node, building: .etcd),
    .init(
      "Add {node} as a learner", on: .survivor,
      ["again etcdctl member add {member} --learner --peer-urls={peer-url}"]),
    .init(
      "Start {node} without its old data", on: .node,
      [
        Shell.stop, "{stop-etcd}", "{join-config}",
        "if [ -e {data}/member ]; then \(hasStopped(in: "{data}")) && \(moveData); fi",
        "{start-etcd}",
      ]),
    .init(
      "Promote {node}", on: .survivor,
      [
        "ID=$(etcdctl member list -w simple | grep ', true$' | cut -d, -f1)",
        "again etcdctl member promote \"$ID\"", "again etcdctl endpoint health --cluster",
      ]), restoreBalancer,
  ]

  static let compaction = Step(
    "Compact the history", on: .survivor,
    [
      "REVISION=$(etcdctl endpoint status -w json | sed 's/.*\"revision\":\\([0-9]*\\).*/\\1/')",
      "etcdctl compact \"$REVISION\"",
    ], isIrreversible: true)

  static let disarm = Step(
    "Disarm the alarm", on: .survivor,
    note:
      "If the alarm returns, live data fills the quota: raise --quota-backend-bytes on every member.",
    ["etcdctl alarm disarm"])

  static let maintenancePage = "https://etcd.io/docs/v3.6/op-guide/maintenance/"

  private static let freeSpace = RepairProcedure(
    steps: guarded(
      [compaction]
        + [
          .init(
            "Defragment {node}", on: .survivor,
            note: "The member does not respond while this runs.",
            ["ETCDCTL_ENDPOINTS={client-url} etcdctl defrag --command-timeout=5m"])
        ].repeated(for: .live) + [disarm], on: .survivor, by: hasNoSpace), link: maintenancePage,
    isTested: true)

  private static let renewal = RepairProcedure(
    steps: [
      .init(
        "Renew the certificates, and restart the static pods", on: .controlPlane,
        note: "The kubelet checks its manifests every 20 seconds.",
        [
          Shell.stop, hasStaticPod("kube-apiserver"),
        ] + hasTools("kubeadm", "pgrep") + [
          "kubeadm certs renew all", "mkdir -p \(stopped)", "mv \(manifests)/*.yaml \(stopped)/",
        ] + ["sleep 20"] + waitUntilStopped("kube-apiserver") + [
          "mv \(stopped)/*.yaml \(manifests)/"
        ]),
      .init(
        "Copy the renewed admin.conf", on: .workstation,
        note:
          "Replace every copy of /etc/kubernetes/admin.conf, such as ~/.kube/config. kubectl reports Unauthorized "
          + "with the old one."),
    ], link: "https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/")
}

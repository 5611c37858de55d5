internal import ClusterModel

/// The repairs of distributions that manage etcd themselves, from their manuals and sources.
extension RepairProcedure {
  // MARK: k3s and RKE2

  static func rancher(isRKE2: Bool) -> [State: RepairProcedure] {
    let (program, unit, port) = isRKE2 ? ("rke2", "rke2-server", 9345) : ("k3s", "k3s", 6443)
    let site = "https://docs.\(program).io"
    let backups = site + (isRKE2 ? "/datastore/backup_restore" : "/cli/etcd-snapshot")
    let server = "`server: https://{survivor-address}:\(port)`"
    let save = "\(program) etcd-snapshot save --name before-repair{data-flag}"
    let (db, tls) = ("{data}/server/db", "{data}/server/tls/etcd")
    let runsHere = [
      hasUnit(unit), check("[ -d \(db)/etcd/member ]", else: "no etcd data in this directory"),
    ]
    let hasLostQuorum =
      [hasUnit(unit)] + holdsData(in: "\(db)/etcd", if: "systemctl is-active -q \(unit)")
      + isAPIDown("{kubectl}") + metricsShowNoLeader(at: "http://127.0.0.1:2381")
    let stop =
      ["systemctl stop \(unit)"] + (isRKE2 ? ["RKE2_DATA_DIR={data} rke2-killall.sh"] : [])
      + [hasStopped(in: "\(db)/etcd")]
    let restartEmpty = ["mv \(db) \(db).removed-$(date +%s)", "systemctl start \(unit)"]
    let isSafeToChange = [hasCopy, hasStopped(in: "\(db)/etcd")]
    let replace: [Step] = [
      .init(
        deleteNode.title, on: .survivor, note: "This also removes any etcd member on it.",
        deleteNode.commands, isIrreversible: true),
      .init(
        "Join a clean machine in place of {node}", on: .node,
        note:
          "Its config needs the same settings, but with \(server) and without cluster-init. Unless it has the `token`, "
          + "copy {data}/server/token from {survivor} to /etc/rancher/\(program)/token, and set `token-file` to that path.",
        building: .rancher(isRKE2 ? .rke2 : .k3s)), restoreBalancer, restoreLabels,
    ]
    let reset: [Step] = [
      .init(
        "Save a snapshot", on: .survivor,
        note: "If this fails without quorum, go on: the copy below takes its place.", [save]),
      powerOff,
      .init(
        "Stop \(program), and copy its database", on: .live,
        note: isRKE2 ? "Stopping the unit alone leaves the etcd container running." : "",
        stop + copy(db)),
      .init(
        "Reset the cluster to one member", on: .survivor,
        note:
          "The reset fails while `server` is set, so remove that setting first. Keep cluster-reset out of the "
          + "config file, add any other flags in the unit's ExecStart, and wait until the command asks for a restart.",
        isSafeToChange + ["\(program) server --cluster-reset{flags}"], isIrreversible: true),
      .init("Start \(program)", on: .survivor, ["systemctl start \(unit)"]),
    ]
    let rejoin = Step(
      "Join {node} again", on: .node,
      note: "First set \(server) in its config, or it starts a new cluster.",
      isSafeToChange + restartEmpty)
    let rejoinMoved = Step(
      "Join {node} again at {address}", on: .node,
      note:
        "First set \(server) in its config, or it starts a new cluster. Also update any node-ip.",
      [Shell.stop] + runsHere + hasTools("flock") + stop + restartEmpty)
    let restart = Step(
      "Restart {node}", on: .node, note: "Wait until it is Ready.", ["systemctl restart \(unit)"])
    return [
      .deadMember: .init(
        steps: guarded(
          [.init("Save a snapshot", on: .survivor, [save])] + replace.repeated(for: .dead),
          on: .survivor, by: runsHere),
        link: site + (isRKE2 ? "/install/ha" : "/datastore/ha-embedded")),
      .deadNode: .init(
        steps: guarded(replace.repeated(for: .dead), on: .survivor, by: [hasUnit(unit)]),
        link: site + (isRKE2 ? "/install/ha" : "/datastore/ha")),
      .staleMember: .init(
        steps: guarded(
          [.init("Save a snapshot", on: .survivor, [save])]
            + [
              .init(
                "Remove member {member}", on: .survivor,
                [
                  "etcdctl --cacert=\(tls)/server-ca.crt --cert=\(tls)/client.crt --key=\(tls)/client.key "
                    + "--endpoints=https://127.0.0.1:2379 member remove {id}"
                ], isIrreversible: true)
            ].repeated(for: .dead) + [rejoinMoved].repeated(for: .moved), on: .survivor,
          by: runsHere + hasTools("etcdctl")), link: site + "/advanced"),
      .lostQuorum: .init(
        steps: guarded(
          reset + [rejoin].repeated(for: .others) + replace.repeated(for: .dead), on: .live,
          by: hasLostQuorum), link: backups
      ),
      .noSpace: .init(
        steps: guarded([restart].repeated(for: .live), on: .live, by: runsHere) + [
          .init(
            "Check that writes work", on: .workstation,
            note:
              "Each start defragments the member and clears the alarm, but does not compact. If the alarm "
              + "returns, follow `haplan explain recovery-etcd` with the certificates in \(tls).")
        ], link: maintenancePage),
      .expiredCertificates: .init(
        steps: guarded([restart].repeated(for: .live), on: .live, by: [hasUnit(unit)]),
        link: site + (isRKE2 ? "/security/certificates" : "/cli/certificate")),
    ]
  }

  // MARK: Talos

  private static let talosPages =
    "https://docs.siderolabs.com/talos/v1.13/build-and-extend-talos/cluster-operations-and-maintenance/"

  private static let talosRemoval = Step(
    "Remove member {member}", on: .workstation,
    [
      "talosctl -n {survivor-address} etcd members",
      "talosctl -n {survivor-address} etcd remove-member {id}",
      "kubectl delete node {node-name} --ignore-not-found",
    ], isIrreversible: true)

  private static let talosReplacement = Step(
    "Join a clean machine in place of {node}", on: .workstation,
    note:
      "Boot it into maintenance mode, and pass the address that it has there. Use this machine's own config or patch, which has its hostname, labels and VIP. Never run `talosctl bootstrap` on this machine.",
    [
      MachineStage.talosCommand(node: "{node}", address: "{address}").joined(separator: " ")
        + "  # replace: your files"
    ])

  private static let talosSnapshot = Step(
    "Save a snapshot", on: .workstation,
    ["umask 077", "talosctl -n {survivor-address} etcd snapshot db.snapshot"])

  private static let runsTalos =
    hasTools("talosctl", "kubectl") + [
      check(
        "talosctl -n {survivor-address} service etcd",
        else: "talosctl cannot reach the etcd service; check TALOSCONFIG and --tool")
    ]

  private static let talosWipe =
    "talosctl -n {address} reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL"

  private static let talosRejoin = Step(
    "Wipe {node}, so that it joins etcd again", on: .workstation,
    note:
      "This destroys its EPHEMERAL partition, so back up any workload data there first. If the machine is gone, apply its config to a clean one instead.",
    [
      "MEMBERS=$(talosctl -n {survivor-address} etcd members)",
      check(
        "! echo \"$MEMBERS\" | grep -wF -e {node} -e {address}",
        else: "this node is an etcd member"), talosWipe,
    ], isIrreversible: true)

  static let talos: [State: RepairProcedure] = [
    .deadNode: .init(
      steps: guarded(
        [talosSnapshot] + [talosRejoin].repeated(for: .dead), on: .workstation, by: runsTalos),
      link: talosPages + "etcd-maintenance"),
    .deadMember: .init(
      steps: guarded(
        [talosSnapshot] + [talosRemoval, talosReplacement].repeated(for: .dead), on: .workstation,
        by: runsTalos),
      link: talosPages + "etcd-maintenance"),
    .staleMember: .init(
      steps: guarded(
        [talosSnapshot] + [talosRemoval].repeated(for: .dead) + [talosRejoin].repeated(for: .moved),
        on: .workstation, by: runsTalos),
      link: talosPages + "etcd-maintenance"),
    .lostQuorum: .init(
      steps: guarded(
        [talosSnapshot]
          + [
            .init(
              "Copy the database of {node}", on: .workstation,
              note:
                "If the snapshot failed, recover from the copy of {survivor}, with --recover-skip-hash-check.",
              [
                "mkdir -m 700 {node}.etcd",
                "talosctl -n {address} cp /var/lib/etcd/member/snap/db {node}.etcd",
              ])
          ].repeated(for: .live) + [powerOff]
          + [
            .init(
              "Wipe etcd on {node}", on: .workstation,
              note:
                "This destroys everything on the EPHEMERAL partition. That can include workload data, such as the last "
                + "replica of a Longhorn volume, which no etcd snapshot contains: back it up first. If etcd has its "
                + "own partition, wipe ETCD instead. Change a machine of type init to controlplane beforehand.",
              [
                check("[ -s {node}.etcd/db ]", else: "the database has not been copied"),
                talosWipe,
              ],
              isIrreversible: true)
          ].repeated(for: .live) + [
            .init(
              "Restore the snapshot", on: .workstation,
              note:
                "Wait until `talosctl service etcd` shows Preparing on every control-plane node. Run this once; "
                + "the other nodes join by themselves.",
              ["talosctl -n {survivor-address} bootstrap --recover-from=db.snapshot"])
          ] + [talosReplacement].repeated(for: .dead), on: .workstation,
        by: runsTalos + isAPIDown("kubectl")
          + reportsNoLeader("talosctl -n {survivor-address} etcd status")),
      link: talosPages + "disaster-recovery"),
    .noSpace: .init(
      steps: guarded(
        [.init("Defragment {node}", on: .workstation, ["talosctl -n {address} etcd defrag"])]
          .repeated(for: .live) + [
            .init(
              "Disarm the alarm", on: .workstation,
              note:
                "If the alarm returns, raise quota-backend-bytes in cluster.etcd.extraArgs, and reboot the nodes in turn.",
              ["talosctl -n {survivor-address} etcd alarm disarm"])
          ], on: .workstation, by: runsTalos), link: talosPages + "etcd-maintenance"),
    .expiredCertificates: .init(
      steps: [], link: "https://docs.siderolabs.com/talos/v1.13/security/cert-management",
      owner: "Talos rotates its server certificates itself"),
  ]

  // MARK: k0s

  private static let k0sRemoval = Step(
    "Remove member {member}", on: .survivor,
    note: "Without --peer-address, `k0s etcd leave` removes the controller that it runs on.",
    [
      "k0s etcd member-list", "k0s etcd leave --peer-address {peer-address}",
      "k0s kubectl delete controlnode,node {node-name} --ignore-not-found",
    ], isIrreversible: true)

  private static let k0sToken = Step(
    "Create a join token for {node}", on: .survivor, note: "Copy the file to {node}.",
    ["k0s token create --role=controller >controller.token"])

  private static let k0sJoin = [
    "k0s install controller --token-file \"$PWD/controller.token\" -c /etc/k0s/k0s.yaml{flags}",
    "k0s start",
  ]

  private static let k0sReplacement = Step(
    "Join a clean machine in place of {node}", on: .node,
    note: "Without the token, it starts a new cluster. \(k0sFlags)", k0sJoin)

  private static let k0sBackup = "k0s backup --save-path=/root{data-flag}"
  private static let k0sFlags =
    "Add the old unit's other flags. With k0sctl, run `k0sctl apply` afterwards, which restores the installFlags."
  private static let runsK0s = hasUnit("k0scontroller")
  private static let k0sPages = "https://docs.k0sproject.io/stable/"

  static let k0s: [State: RepairProcedure] = [
    .deadMember: .init(
      steps: guarded(
        [.init("Save a backup", on: .survivor, [k0sBackup])]
          + [k0sRemoval, k0sToken, k0sReplacement].repeated(for: .dead), on: .survivor,
        by: [runsK0s]),
      link: k0sPages + "remove_controller/"),
    .staleMember: .init(
      steps: guarded(
        [.init("Save a backup", on: .survivor, [k0sBackup])]
          + [k0sRemoval].repeated(for: .dead), on: .survivor, by: [runsK0s]),
      link: k0sPages + "remove_controller/"),
    .deadNode: .init(
      steps: guarded(
        [k0sToken, k0sReplacement].repeated(for: .dead), on: .survivor, by: [runsK0s]),
      link: k0sPages + "remove_controller/"),
    .lostQuorum: .init(
      steps: guarded(
        [
          .init(
            "Save a backup", on: .survivor,
            note:
              "k0s has no supported way to force a new cluster. If the backup fails without quorum, use your latest "
              + "one from this controller, because a backup has its peer address. Stop here if there is none.",
            [k0sBackup]), powerOff,
          .init(
            "Stop k0s, and copy its data", on: .live,
            [
              "(umask 077 && systemctl cat k0scontroller >{data}-unit.copy)", "k0s stop",
              hasStopped(in: "{data}/etcd"),
              "cp -a {data}/pki {data}-pki.copy-$(date +%s)",
            ]
              + copy("{data}/etcd", to: "{data}-etcd")),
          .init(
            "Restore the backup on a clean controller", on: .survivor,
            note:
              "The reset empties {data}. The cluster's externalAddress must not change. \(k0sFlags)",
            [
              hasCopy, "ARCHIVE=/root/k0s_backup.tar.gz  # replace: the backup file",
              check("tar -tzf \"$ARCHIVE\" >/dev/null", else: "the backup cannot be read"),
              "k0s reset{data-flag}", "k0s restore \"$ARCHIVE\"{data-flag}",
              "k0s install controller -c /etc/k0s/k0s.yaml{flags}", "k0s start",
            ], isIrreversible: true),
        ]
          + [
            k0sToken,
            .init(
              "Join {node} again", on: .node,
              [
                hasCopy, check("[ -s controller.token ]", else: "copy the token here"),
                "k0s reset{data-flag}",
              ] + k0sJoin, isIrreversible: true),
          ].repeated(for: .others)
          + [k0sToken, k0sReplacement].repeated(for: .dead), on: .live,
        by: [runsK0s] + holdsData(in: "{data}/etcd") + isAPIDown("k0s kubectl{data-flag}")
          + metricsShowNoLeader(
            at:
              "--cacert {data}/pki/etcd/ca.crt --cert {data}/pki/apiserver-etcd-client.crt --key {data}/pki/apiserver-etcd-client.key https://127.0.0.1:2379"
          )),
      link: k0sPages + "backup/"),
    .noSpace: .init(
      steps: guarded(
        [compaction]
          + [
            .init(
              "Defragment {node}", on: .node, note: "etcd accepts clients only on 127.0.0.1.",
              ["etcdctl defrag --command-timeout=5m"])
          ].repeated(for: .live) + [disarm], on: .live, by: [runsK0s] + hasNoSpace),
      link: maintenancePage),
    .expiredCertificates: .init(
      steps: guarded(
        [
          .init(
            "Restart {node}", on: .node, note: "k0s reissues its certificates when it starts.",
            ["k0s stop", "k0s start"])
        ]
        .repeated(for: .live), on: .live, by: [runsK0s]),
      link: k0sPages + "troubleshooting/certificate-authorities/"),
  ]
}

/// The repairs of distributions that manage etcd themselves, from their manuals and sources.
extension RepairProcedure {
  // MARK: k3s and RKE2

  static func rancher(isRKE2: Bool) -> [State: RepairProcedure] {
    let (program, unit, port) = isRKE2 ? ("rke2", "rke2-server", 9345) : ("k3s", "k3s", 6443)
    let site = "https://docs.\(program).io"
    let backups = site + (isRKE2 ? "/datastore/backup_restore" : "/cli/etcd-snapshot")
    let server = "`server: https://{survivor-address}:\(port)`"
    let save = "\(program) etcd-snapshot save --name before-repair"
    let (db, tls) = ("{data}/server/db", "{data}/server/tls/etcd")
    let replace: [Step] = [
      .init(
        "Delete node {node}", on: .survivor, note: "This also removes its etcd member.",
        ["kubectl delete node {node}"], isIrreversible: true),
      .init(
        "Join a clean machine in place of {node}", on: .node,
        note:
          "Install it with the same token and settings, but with \(server) and without cluster-init.",
        ["systemctl enable --now \(unit)"]),
    ]
    let reset: [Step] = [
      .init(
        "Save a snapshot", on: .survivor,
        note: "If this fails without quorum, go on: the copy below takes its place.", [save]),
      powerOff,
      .init(
        "Stop \(program), and copy its database", on: .live,
        note: isRKE2 ? "Stopping the unit alone leaves the etcd container running." : "",
        ["systemctl stop \(unit)"] + (isRKE2 ? ["rke2-killall.sh"] : []) + [
          "cp -a \(db) \(db).copy-$(date +%s)"
        ]),
      .init(
        "Reset the cluster to one member", on: .survivor,
        note:
          "The reset fails while `server` is set, so remove that setting first. Keep cluster-reset out of the "
          + "config file, and wait until the command asks for a restart.",
        ["\(program) server --cluster-reset{data-flag}"], isIrreversible: true),
      .init("Start \(program)", on: .survivor, ["systemctl start \(unit)"]),
    ]
    let rejoin = Step(
      "Join {node} again", on: .node,
      note: "First set \(server) in its config, or it starts a new cluster.",
      ["mv \(db) \(db).removed-$(date +%s)", "systemctl start \(unit)"])
    let restart = Step(
      "Restart {node}", on: .node, note: "Wait until it is Ready.", ["systemctl restart \(unit)"])
    return [
      .deadMember: .init(
        steps: [.init("Save a snapshot", on: .survivor, [save])] + replace.repeated(for: .dead),
        link: site + (isRKE2 ? "/install/ha" : "/datastore/ha-embedded")),
      .staleMember: .init(
        steps: [.init("Save a snapshot", on: .survivor, [save])]
          + [
            .init(
              "Remove member {member}", on: .survivor,
              note: "Install etcdctl, which \(program) does not include.",
              [
                "etcdctl --cacert=\(tls)/server-ca.crt --cert=\(tls)/client.crt --key=\(tls)/client.key "
                  + "--endpoints=https://127.0.0.1:2379 member remove {id}"
              ], isIrreversible: true)
          ].repeated(for: .dead), link: site + "/advanced"),
      .lostQuorum: .init(
        steps: reset + [rejoin].repeated(for: .others) + replace.repeated(for: .dead), link: backups
      ),
      .noSpace: .init(
        steps: [restart].repeated(for: .live) + [
          .init(
            "Check that writes work", on: .workstation,
            note:
              "Each start defragments the member and clears the alarm, but does not compact. If the alarm "
              + "returns, follow `haplan explain recovery-etcd` with the certificates in \(tls).")
        ], link: maintenancePage),
      .expiredCertificates: .init(
        steps: [restart].repeated(for: .live),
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
      "kubectl delete node {node} --ignore-not-found",
    ], isIrreversible: true)

  private static let talosReplacement = Step(
    "Join a clean machine in place of {node}", on: .workstation,
    note: "Use the same control-plane config. Never run `talosctl bootstrap` on this machine.",
    ["talosctl -n {address} apply-config --insecure --file controlplane.yaml"])

  private static let talosSnapshot = Step(
    "Save a snapshot", on: .workstation,
    ["talosctl -n {survivor-address} etcd snapshot db.snapshot"])

  static let talos: [State: RepairProcedure] = [
    .deadMember: .init(
      steps: [talosSnapshot] + [talosRemoval, talosReplacement].repeated(for: .dead),
      link: talosPages + "etcd-maintenance"),
    .staleMember: .init(
      steps: [talosSnapshot] + [talosRemoval].repeated(for: .dead),
      link: talosPages + "etcd-maintenance"),
    .lostQuorum: .init(
      steps: [talosSnapshot]
        + [
          .init(
            "Copy the database of {node}", on: .workstation,
            note:
              "If the snapshot failed, recover from the copy of {survivor}, with --recover-skip-hash-check.",
            ["mkdir {node}", "talosctl -n {address} cp /var/lib/etcd/member/snap/db {node}"])
        ].repeated(for: .live) + [powerOff]
        + [
          .init(
            "Wipe etcd on {node}", on: .workstation,
            note:
              "Check the snapshot first, because this destroys everything on the EPHEMERAL volume. If etcd has its "
              + "own partition, wipe ETCD instead. Change a machine of type init to controlplane beforehand.",
            [
              "talosctl -n {address} reset --graceful=false --reboot --system-labels-to-wipe=EPHEMERAL"
            ],
            isIrreversible: true)
        ].repeated(for: .live) + [
          .init(
            "Restore the snapshot", on: .workstation,
            note:
              "Wait until `talosctl service etcd` shows Preparing on every control-plane node. Run this once; "
              + "the other nodes join by themselves.",
            ["talosctl -n {survivor-address} bootstrap --recover-from=db.snapshot"])
        ] + [talosReplacement].repeated(for: .dead), link: talosPages + "disaster-recovery"),
    .noSpace: .init(
      steps: [.init("Defragment {node}", on: .workstation, ["talosctl -n {address} etcd defrag"])]
        .repeated(for: .live) + [
          .init(
            "Disarm the alarm", on: .workstation,
            note:
              "If the alarm returns, raise quota-backend-bytes in cluster.etcd.extraArgs, and reboot the nodes in turn.",
            ["talosctl -n {survivor-address} etcd alarm disarm"])
        ], link: talosPages + "etcd-maintenance"),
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
      "k0s kubectl delete controlnode,node {node} --ignore-not-found",
    ], isIrreversible: true)

  private static let k0sToken = Step(
    "Create a join token for {node}", on: .survivor, note: "Copy the file to {node}.",
    ["k0s token create --role=controller >controller.token"])

  private static let k0sJoin = [
    "k0s install controller --token-file \"$PWD/controller.token\" -c /etc/k0s/k0s.yaml",
    "k0s start",
  ]

  private static let k0sReplacement = Step(
    "Join a clean machine in place of {node}", on: .node,
    note: "Without the token, it starts a new cluster.", k0sJoin)

  private static let k0sBackup = "k0s backup --save-path=/root"
  private static let k0sPages = "https://docs.k0sproject.io/stable/"

  static let k0s: [State: RepairProcedure] = [
    .deadMember: .init(
      steps: [.init("Save a backup", on: .survivor, [k0sBackup])]
        + [k0sRemoval, k0sToken, k0sReplacement].repeated(for: .dead),
      link: k0sPages + "remove_controller/"),
    .staleMember: .init(
      steps: [.init("Save a backup", on: .survivor, [k0sBackup])]
        + [k0sRemoval].repeated(for: .dead),
      link: k0sPages + "remove_controller/"),
    .lostQuorum: .init(
      steps: [
        .init(
          "Save a backup", on: .survivor,
          note:
            "k0s has no supported way to force a new cluster. If the backup fails without quorum, use your latest "
            + "one, and stop here if there is none.", [k0sBackup]), powerOff,
        .init(
          "Stop k0s, and copy its data", on: .live,
          ["k0s stop", "cp -a /var/lib/k0s /var/lib/k0s.copy-$(date +%s)"]),
        .init(
          "Restore the backup on a clean controller", on: .survivor,
          note: "The reset empties /var/lib/k0s. The cluster's externalAddress must not change.",
          [
            "k0s reset", "k0s restore ARCHIVE  # replace: the backup file",
            "k0s install controller -c /etc/k0s/k0s.yaml", "k0s start",
          ], isIrreversible: true),
      ]
        + [
          k0sToken,
          .init("Join {node} again", on: .node, ["k0s reset"] + k0sJoin, isIrreversible: true),
        ].repeated(for: .others)
        + [k0sToken, k0sReplacement].repeated(for: .dead), link: k0sPages + "backup/"),
    .noSpace: .init(
      steps: [compaction]
        + [
          .init(
            "Defragment {node}", on: .node, note: "etcd accepts clients only on 127.0.0.1.",
            ["{etcdctl-setup}", "etcdctl defrag --command-timeout=5m"])
        ].repeated(for: .live) + [disarm], link: maintenancePage),
    .expiredCertificates: .init(
      steps: [
        .init(
          "Restart {node}", on: .node, note: "k0s reissues its certificates when it starts.",
          ["k0s stop", "k0s start"])
      ]
      .repeated(for: .live), link: k0sPages + "troubleshooting/certificate-authorities/"),
  ]
}

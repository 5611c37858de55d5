import CommandTestSupport
import TestSupport
import Testing

/// A Talos node's config is the base, the shared patches and its own, however the patches arrive.
@Suite struct TalosPatchTests {
  @Test func `each node may have a directory of patches`() throws {
    var files = ["cp1", "cp2", "cp3"].reduce(into: [String: String]()) {
      $0["nodes/\($1)/network.yaml"] = "machine:\n  network:\n    hostname: \($1)\n"
    }
    files["nodes/cp2/lease.yaml"] =
      "[{op: add, path: /cluster/scheduler/extraArgs, value: {leader-elect-lease-duration: 5s}}]\n"

    let text = try TemporaryDirectory(files: files).haplan("check .").stdout
    #expect(
      text.contains("3 control-plane nodes") && text.contains("kube-scheduler on cp2: lease 5s"),
      "\(text)")
  }
  @Test func `a script's lists give the roles, and the directory gives the name`() throws {
    var files = ["odin", "thor", "loki"].reduce(into: [String: String]()) {
      $0["asgard/nodes/\($1).yaml"] = "machine:\n  network:\n    hostname: \($1)\n"
    }
    files["asgard/apply.sh"] = """
      CONTROL_PLANES=(odin thor)
      WORKERS=(loki)
      talosctl machineconfig patch base.yaml --patch "@nodes/${node}.yaml"

      """

    let result = try TemporaryDirectory(files: files).haplan("check .")
    #expect(result.status == 1 && result.stdout.contains("error[etcd-two-members]"), "\(result)")
    #expect(result.stdout.contains("x asgard:"), "\(result)")
  }
  typealias Row = CertaintyTests.Row

  private static let vip =
    "machine:\n  network: {interfaces: [{interface: eth0, vip: {ip: 10.0.0.9}}]}\n"
  private static let covered = "3 control-plane nodes, stacked etcd, VIP 10.0.0.9"
  private static let badLease = "error[leader-elect-lease-not-greater-than-renew]"
  private static let base =
    "version: v1alpha1\nmachine:\n  type: controlplane\ncluster:\n  controlPlane: {endpoint: 'https://10.0.0.9:6443'}\n"

  private static func lease(_ duration: String) -> String {
    "cluster:\n  scheduler: {extraArgs: {leader-elect-lease-duration: \(duration)}}\n"
  }

  private static func nodes(
    _ names: [String] = ["cp1", "cp2", "cp3", "worker1"], _ others: [String: String]
  ) -> [String: String] {
    others.merging(
      names.map { ("talos/nodes/\($0).yaml", "machine:\n  network: {hostname: \($0)}\n") }
    ) { own, _ in own }
  }

  private static func nodes(with others: [String: String]) -> [String: String] {
    nodes(["cp1", "cp2", "cp3", "worker1"], others)
  }

  private static func script(_ options: String) -> String {
    "#!/bin/sh\ntalosctl gen config shop https://10.0.0.9:6443 \(options)\n"
  }

  @Test(arguments: [
    Row("a shared VIP", nodes(with: ["talos/patches/vip.yaml": vip]), exits: 0, says: covered),
    Row(
      "a VIP in the base",
      nodes(with: ["talos/controlplane.yaml": base.replacing("machine:\n", with: vip)]), exits: 0,
      says: covered),
    Row(
      "two nodes and a base", nodes(["cp1", "cp2"], ["talos/controlplane.yaml": base]), exits: 1,
      says: "error[etcd-two-members]"),
    Row(
      "a shared lease", nodes(with: ["talos/patches/lease.yaml": lease("5s")]), exits: 1,
      says: badLease),
    Row(
      "a workers' patch", nodes(with: ["talos/patches/worker.yaml": lease("5s")]), exits: 0,
      says: "no findings"),
    Row(
      "an operation",
      nodes(with: [
        "talos/patches/a.yaml":
          "- {op: add, path: /cluster/scheduler/extraArgs/leader-elect-lease-duration, value: 5s}\n"
      ]),
      exits: 1, says: badLease),
    Row(
      "a node's own file without a host name",
      nodes(
        ["ash", "elm", "oak"],
        Dictionary(
          uniqueKeysWithValues: ["ash", "elm", "oak"].map {
            (
              "talos/nodes/\($0)-patch.yaml",
              "machine:\n  type: controlplane\n  nodeLabels: {topology.kubernetes.io/zone: \($0)}\n"
            )
          })), exits: 0, says: "3 control-plane nodes in 3 zones"),
    Row(
      "an unknown order",
      nodes(with: ["talos/patches/a.yaml": lease("20s"), "talos/patches/b.yaml": lease("30s")]),
      exits: 0, says: "patches/b.yaml, which conflicts with a.yaml"),
    Row(
      "a script's order",
      nodes(with: [
        "talos/patches/a.yaml": lease("20s"), "talos/patches/b.yaml": lease("5s"),
        "talos/gen.sh": script("--config-patch @patches/b.yaml --config-patch @patches/a.yaml"),
      ]), exits: 0, says: "no findings"),
    Row(
      "a patch that the script leaves out",
      nodes(with: [
        "talos/patches/a.yaml": vip, "talos/patches/b.yaml": lease("5s"),
        "talos/gen.sh": script("--config-patch @patches/a.yaml"),
      ]),
      exits: 0, says: "patches/b.yaml, which no script applies"),
    Row(
      "a patch that does not parse", nodes(with: ["talos/patches/a.yaml": "cluster:\n  etcd: [\n"]),
      exits: 2, says: "patches/a.yaml"),
    Row(
      "a script alone",
      ["gen.sh": script("--config-patch-control-plane @a.yaml"), "a.yaml": lease("5s")],
      flags: "--control-planes 3", exits: 1, says: badLease),
    Row(
      "topf",
      [
        "topf.yaml": "clusterEndpoint: https://10.0.0.9:6443\nnodes:\n"
          + (1...3).map { "- {host: cp\($0), role: control-plane}\n" }.joined(),
        "control-plane/vip.yaml": vip,
      ], exits: 0, says: covered),
  ])
  func `patches give the nodes, the VIP and the flags`(row: Row) throws { try row.check() }

  private static func terraform(_ patch: String, _ others: [String: String] = [:]) -> [String:
    String]
  {
    let module = """
      locals { vip = "10.0.0.9" }
      resource "proxmox_vm_qemu" "control_plane" { count = 3 }
      data "talos_machine_configuration" "this" {
        machine_type   = "controlplane"
        config_patches = [
          \(patch),
        ]
      }

      """
    return others.merging(["main.tf": module]) { $1 }
  }

  private static let encoded =
    "yamlencode({ machine = { network = { interfaces = [{ vip = { ip = local.vip } }] } } })"

  @Test(arguments: [
    Row(
      "file", terraform("file(\"${path.module}/vip.yaml\")", ["vip.yaml": vip]), exits: 0,
      says: covered),
    Row(
      "templatefile",
      terraform(
        "templatefile(\"vip.tftpl\", { a = local.vip })",
        ["vip.tftpl": vip.replacing("10.0.0.9", with: "\"${a}\"")]),
      exits: 0, says: covered),
    Row("yamlencode", terraform(encoded), exits: 0, says: covered),
    Row(
      "for the control plane", terraform("each.value.role != \"worker\" ? \(encoded) : \"\""),
      exits: 0, says: covered),
    Row(
      "for workers", terraform("each.value.role == \"worker\" ? \(encoded) : \"\""), exits: 0,
      says: "Unknown the load balancer"),
    Row(
      "under another condition", terraform("var.on ? \(encoded) : \"\""), exits: 0,
      says: "which cannot be evaluated"),
  ])
  func `Terraform's patches are applied`(row: Row) throws { try row.check() }

  @Test(arguments: [("other", false), ("classroom", true)])
  func `an image's script configures only the machines that use the image`(
    image: String, isUsed: Bool
  ) throws {
    let directory = try TemporaryDirectory(files: [
      "images/classroom/a.pkr.hcl": "build {\n  provisioner \"shell\" { script = \"k3s.sh\" }\n}\n",
      "images/classroom/k3s.sh": "#!/bin/sh\ncurl -sfL https://get.k3s.io | sh -\n",
      "vms/main.tf":
        "resource \"libvirt_domain\" \"control_plane\" {\n  count = 3\n  image = \"\(image)\"\n}\n",
    ])

    #expect(
      try directory.haplan("inputs .").stdout.contains("does not start the control plane") != isUsed
    )
  }
}

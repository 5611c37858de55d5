import ClusterModel
import FaultTolerance
import Fixing
import OutputSupport
import Reports
import Rules
import TestSupport
import Testing

/// A fix stays out of the keys and the files that it is not about.
@Suite struct FixReachTests {
  private static let kubeadm =
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.test:6443\n"
  private static let inventory =
    "[kube_control_plane]\nm1\nm2\nm3\n[etcd:children]\nkube_control_plane\n[kube_node]\nw1\n"
  private static let quickEtcd =
    "kube_version: 1.34.3\netcd_deployment_type: kubeadm\netcd_heartbeat_interval: 100\netcd_election_timeout: 1000\n"

  @discardableResult private func fix(_ files: AdvisedFiles, within seconds: Int64) -> FixResult {
    files.failoverLimit = seconds
    return files.run(.fix(unsafe: true))
  }

  @Test func `a host moves although two groups share it`() throws {
    let hosts = zip(1...3, ["a", "b", "a"]).map { "        n\($0): {zone: \($1)}\n" }.joined()
    let files = try AdvisedFiles([
      "hosts.yaml":
        "all:\n  children:\n    kube_control_plane:\n      hosts: &servers\n\(hosts)    etcd:\n      hosts: *servers\n"
    ])
    files.run(.improve(surviving: [], unsafe: false))
    #expect(try files.assessment.tolerance(against: .domain("zone")).proven == 1)
    #expect(try files.read("hosts.yaml").contains("hosts: *servers"))
  }

  @Test func `the key that has the anchor gets no flags of its aliases`() throws {
    let text =
      Self.kubeadm + """
        apiServer:
          extraArgs: &common
            - {name: profiling, value: "false"}
        controllerManager: {extraArgs: *common}
        scheduler: {extraArgs: *common}

        """
    let files = try AdvisedFiles(text)
    // `check` offers the edits that `--fix` makes.
    files.failoverLimit = 20
    #expect(files.check.findings.flatMap(\.fixes).flatMap(\.edits).count == 2)

    fix(files, within: 20)
    let lines = try files.text.split(separator: "\n")
    #expect(files.faults.isEmpty && lines.dropLast(2) == text.split(separator: "\n").dropLast(2))
    #expect(
      lines.suffix(2).allSatisfy { $0.contains("profiling") && $0.contains("lease-duration") })
  }

  @Test func `a value with a tag is not copied`() throws {
    let text = "cluster-init: true\nkubelet-arg: &all [!!str v=2]\nkube-scheduler-arg: *all\n"
    let files = try AdvisedFiles(["config.yaml": text])
    let result = fix(files, within: 30)
    #expect(result.changes.isEmpty)
    #expect(result.obstacles.contains { $0.text.contains("`kubelet-arg`") })
  }

  @Test(arguments: [
    "controllerManager:\n  extraArgs: &common\n    - {name: profiling, value: \"false\"}\nscheduler:\n  extraArgs: *common\n",
    "controllerManager:\n  extraArgs:  # none yet\n",
  ])
  func `a shared or empty list gets each flag once`(sections: String) throws {
    let files = try AdvisedFiles(Self.kubeadm + sections)
    fix(files, within: 20)
    let ownSection = try files.text.split(separator: "\nscheduler")[0]
    #expect(
      files.faults.isEmpty && ownSection.ranges(of: "lease-duration").count == 1, "\(ownSection)")
  }

  @Test func `an encrypted file is left alone, and a plain one takes the timings`() throws {
    let sealed =
      "token: ENC[AES256_GCM,data:ab,type:str]\nsops:\n  mac: ENC[AES256_GCM,data:cd,type:str]\n"
    let files = try AdvisedFiles([
      "hosts.ini": Self.inventory, "group_vars/all/bin.yml": "bin_dir: /opt\n",
      "group_vars/all/vault.yml": sealed,
    ])
    fix(files, within: 42)
    #expect(try files.read("group_vars/all/vault.yml") == sealed)
    #expect(try files.read("group_vars/all/bin.yml").contains("lease_duration"))
  }

  @Test func `a setting in an encrypted file is not fixed`() throws {
    let text =
      Self.quickEtcd
      + "kube_scheduler_leader_elect_lease_duration: 5s\nsops:\n  mac: ENC[AES256_GCM,data:cd]\n"
    let files = try AdvisedFiles(["hosts.ini": Self.inventory, "group_vars/all.yml": text])
    let result = files.run(.fix(unsafe: true))
    #expect(
      result.changes.isEmpty
        && result.obstacles.contains { $0.text.hasPrefix("the file is encrypted") })
  }

  @Test(.requires("git")) func `a file that Git ignores is not edited`() throws {
    let files = try AdvisedFiles([
      "hosts.ini": Self.inventory, "group_vars/all/local.yml": Self.quickEtcd,
      ".gitignore": "local.yml\n",
    ])
    _ = try ChildProcess(["/bin/sh", "-c", "git init -q \"$0\"", files.path(of: ".")]).run()
    let result = fix(files, within: 20)
    #expect(
      result.changes.isEmpty && result.obstacles.contains { $0.text.hasPrefix("Git ignores") })
  }

  @Test func `a retry period in kubespray's arguments draws no second lease there`() throws {
    let variables =
      Self.quickEtcd + "kube_kubeadm_controller_extra_args:\n  leader-elect-retry-period: 4s\n"
    let files = try AdvisedFiles(["hosts.ini": Self.inventory, "group_vars/all.yml": variables])
    fix(files, within: 20)
    let text = try files.read("group_vars/all.yml")
    #expect(files.faults.isEmpty && !text.contains("leader-elect-lease-duration"), "\(text)")
  }

  @Test(arguments: [
    "", "  kubeScheduler: {logLevel: 2}\n",
    "  kubeScheduler:\n    leaderElection: {leaderElectLeaseDuration: 30s}\n",
  ])
  func `a kOps Cluster takes the timings`(settings: String) throws {
    let groups = ["a", "b", "c"].map {
      "---\napiVersion: kops.k8s.io/v1alpha2\nkind: InstanceGroup\nmetadata: {name: \($0), labels: {kops.k8s.io/cluster: shop}}\n"
        + "spec: {role: Master, minSize: 1, maxSize: 1, zones: [\($0)]}\n"
    }
    let members = ["a", "b", "c"].map { "{name: \($0), instanceGroup: \($0)}" }.joined(
      separator: ", ")
    let files = try AdvisedFiles(
      "apiVersion: kops.k8s.io/v1alpha2\nkind: Cluster\nmetadata: {name: shop}\nspec:\n"
        + "  api: {loadBalancer: {type: Internal}}\n  etcdClusters: [{name: main, etcdMembers: [\(members)]}]\n"
        + settings + groups.joined())
    fix(files, within: 20)
    let text = try files.text
    #expect(
      files.faults.isEmpty && text.ranges(of: "leaderElectRenewDeadlineDuration: 8s").count == 2,
      "\(text)")
  }

  @Test(arguments: [false, true]) func `an edited template needs a new name`(isTemplate: Bool)
    throws
  {
    let config =
      "kubeadmConfigSpec: {clusterConfiguration: {scheduler: {extraArgs: {leader-elect-lease-duration: 5s}}}}"
    let header =
      "apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nmetadata: {name: shop}\nkind: KubeadmControlPlane"
    let withClass = """
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: Cluster
      metadata: {name: shop}
      spec: {topology: {class: small, version: v1.33.0, controlPlane: {replicas: 3}}}
      ---
      apiVersion: cluster.x-k8s.io/v1beta1
      kind: ClusterClass
      metadata: {name: small}
      spec: {controlPlane: {ref: {kind: KubeadmControlPlaneTemplate, name: shop}}}
      ---
      \(header)Template
      spec: {template: {spec: {\(config)}}}

      """
    let files = try AdvisedFiles(
      isTemplate ? withClass : "\(header)\nspec: {replicas: 3, \(config)}\n")
    let notes: [String] = files.faults.flatMap { $0.notes }
    #expect(notes.contains { $0.contains("immutable") } == isTemplate)
    #expect(files.run(.fix(unsafe: true)).templateTasks.count == (isTemplate ? 1 : 0))
  }

  @Test(.slow, .requires("sops")) func `sops still opens a file beside an edited one`() throws {
    let files = try AdvisedFiles([
      "hosts.ini": Self.inventory, "group_vars/all/bin.yml": "bin_dir: /opt\n",
      "group_vars/all/secret.yml": "kube_version: 1.35.0\ntoken: sesame\n",
    ])
    func shell(_ script: String) throws -> String {
      let start = "cd \"$0\" && export SOPS_AGE_KEY_FILE=.key SOPS_DISABLE_VERSION_CHECK=1 && "
      return try ChildProcess(["/bin/sh", "-c", start + script, files.path(of: ".")]).run().output
    }
    _ = try shell(
      "age-keygen -o .key && sops -e -i -a \"$(age-keygen -y .key)\" --encrypted-regex token group_vars/all/secret.yml"
    )

    #expect(!fix(files, within: 20).changes.isEmpty && files.faults.isEmpty)
    #expect(try !files.read("group_vars/all/secret.yml").contains("sesame"))
    #expect(try shell("sops -d group_vars/all/secret.yml").contains("token: sesame"))
  }

  @Test func `an inventory keeps a host that etcd has to lose first`() throws {
    let files = try AdvisedFiles(["hosts.ini": Self.inventory.replacing("m3\n", with: "m3\nm4\n")])
    let result = files.run(.improve(surviving: [], unsafe: true))
    let tasks = FixText.remainder(result.tasks, on: Terminal(theme: .plain)).joined()
    #expect(result.changes.isEmpty && tasks.contains("m4") && tasks.contains("migrate"), "\(tasks)")
  }

  @Test func `a spec loses a node without settings, and names the runbook`() throws {
    let files = try AdvisedFiles(
      "name: shop\netcd: stacked\ncontrolPlane:\n  nodes:\n    - {name: a}\n    - {name: b}\n    - {name: c}\n"
        + "    - {name: d, apiServer: {flags: {v: 4}}}\n")
    let result = files.run(.improve(surviving: [], unsafe: false))
    let tasks = FixText.remainder(result.tasks, on: Terminal(theme: .plain)).joined()
    let text = try files.text
    #expect(
      text.contains("name: d") && !text.contains("name: c") && tasks.contains("migrate"),
      "\(text)\(tasks)")
  }
}

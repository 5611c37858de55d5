import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// A kubeadm node's replacement gets the settings and files that the machine had, under the cluster's own names.
@Suite struct ReplacementTests {
  private static let cluster = """
    ---
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    kubernetesVersion: v1.33.1
    controlPlaneEndpoint: 10.3.0.9:6443
    apiServer:
      extraArgs:
        - {name: encryption-provider-config, value: /enc/keys.yaml}
        - {name: audit-policy-file, value: /etc/kubernetes/pki/audit.yaml}
        - {name: audit-log-path, value: /var/log/audit.log}
        - {name: etcd-prefix, value: /registry}
      extraVolumes: [{name: enc, hostPath: /srv/enc, mountPath: /enc}]

    """

  /// Returns three nodes' kubeadm configs, with settings that are not kubeadm's defaults.
  private static func configs(for numbers: [Int] = [1, 2, 3]) -> [String: String] {
    var files = ["members.txt": ManagingToolLawTests.members]
    for number in numbers {
      let own = """
        patches: {directory: /srv/patches}
        nodeRegistration:
          name: n\(number)
          criSocket: unix:///run/cri-dockerd.sock
          kubeletExtraArgs: [{name: provider-id, value: "metal://`n\(number)`"}, {name: root-dir, value: "${ROOT}"}, {name: node-labels, value: team=a}]

        """
      let endpoint = "localAPIEndpoint: {advertiseAddress: 10.3.0.\(number), bindPort: 6444}"
      files["n\(number)/kubeadm.yaml"] =
        "apiVersion: kubeadm.k8s.io/v1beta4\n"
        + (number == 1
          ? "kind: InitConfiguration\n\(own)\(endpoint)\n\(cluster)"
          : "kind: JoinConfiguration\n\(own)controlPlane: {\(endpoint)}\n"
            + "discovery: {bootstrapToken: {apiServerEndpoint: '10.3.0.9:6443'}}\n")
    }
    return files
  }

  private static let failures = [["--dead", "n2"], ["--dead", "n2,n3", "--recover"]]

  @Test func `the snapshot goes into the directory that etcd's pod shares with the host`() throws {
    let files = Self.configs().mapValues {
      $0.replacing(
        "kubernetesVersion:", with: "etcd: {local: {dataDir: /srv/etcd}}\nkubernetesVersion:")
    }
    #expect(try steps(["--dead", "n2"], files).contains("SNAPSHOT=/srv/etcd/before-migration.db"))
  }

  private func steps(_ options: [String], _ files: [String: String]) throws -> String {
    try ManagingToolLawTests.run(["migrate", "--merge", ".", "-o", "markdown"] + options, files)
      .output
  }

  @Test(arguments: failures)
  func `the join writes the machine's own settings`(options: [String]) throws {
    let text = try steps(options, Self.configs())
    let document = try #require(text.firstMatch(of: /(?s)<<END[^\n]*\n(.*?\nEND)\n/)).1
    let config = try Haplan.shell("cat <<END\n\(document)", []).stdout
    for setting in [
      "name: n2", "bindPort: 6444", "criSocket: unix:///run/cri-dockerd.sock",
      "patches:\n  directory: /srv/patches", "value: \"metal://`n2`\"", "value: \"team=a\"",
    ] {
      #expect(config.contains(setting), "\(setting): \(config)")
    }
    #expect(!config.contains("root-dir") && text.contains("a placeholder for root-dir"))
    #expect(text.contains("kubeadm reset -f --cri-socket unix:///run/cri-dockerd.sock"))
    #expect(!text.contains("127.0.0.1:6443") && !text.contains("The input lacks"))
  }

  @Test(arguments: failures)
  func `every file that a flag names is checked before the reset and the join`(options: [String])
    throws
  {
    let text = try steps(options, Self.configs())
    let reset = try #require(text.firstRange(of: "kubeadm reset -f --cri-socket"))
    let checked = text[..<reset.lowerBound].matches(of: /\[ -s (\/\S+) \]/).map { String($0.1) }
    #expect(checked == ["/srv/enc/keys.yaml", "/etc/kubernetes/pki/audit.yaml", "/srv/patches"])
    // The reset would delete this one.
    #expect(text[..<reset.lowerBound].contains("tar -cPf \"$KEPT\" /etc/kubernetes/pki/audit.yaml"))
  }

  @Test(arguments: failures)
  func `the labels are saved before the node is deleted`(options: [String]) throws {
    let text = try steps(options, Self.configs())
    let order = try [">>./n2.labels", "delete node n2", "kubeadm join --config", "label node n2"]
      .map {
        try #require(text.firstRange(of: $0), "\($0)").lowerBound
      }
    #expect(order == order.sorted())
  }

  @Test(arguments: failures)
  func `the steps name what the input does not show`(options: [String]) throws {
    let text = try steps(options, Self.configs(for: [1]))
    for phrase in [
      "assumes the CRI socket and patches of the other nodes", "bindPort: 6444",
      "does not show what serves 10.3.0.9:6443", "ssh-keygen -R 10.3.0.2",
    ] {
      #expect(text.contains(phrase), "\(phrase)")
    }
    #expect(!text.contains("provider-id"))
  }

  @Test func `a proxy in front of another port is restored, with that port in its backend`() throws
  {
    var files = Self.configs()
    for number in 1...3 {
      files["n\(number)/nginx.conf"] =
        "stream {\n  upstream kube-apiserver {\n"
        + ManagingToolLawTests.rows("    server 10.3.0.§:6444;")
        + "  }\n  server { listen 8443; proxy_pass kube-apiserver; }\n}\n"
    }
    let text = try steps(["--dead", "n2"], files)
    #expect(
      text.contains("systemctl restart nginx") && text.contains("add backend 10.3.0.2:6444 "),
      "\(text)")
  }

  // MARK: Names

  private static func manifests() -> [String: String] {
    let peers = (1...3).map { "boss\($0)=https://10.3.0.\($0):2380" }.joined(separator: ",")
    var files: [String: String] = [:]
    for number in 1...3 {
      let commands = [
        "etcd":
          "--name=boss\(number), '--initial-advertise-peer-urls=https://10.3.0.\(number):2380', "
          + "'--advertise-client-urls=https://10.3.0.\(number):2379', '--initial-cluster=\(peers)'",
        "kube-apiserver":
          "--advertise-address=10.3.0.\(number), '--etcd-servers=https://127.0.0.1:2379'",
      ]
      for (program, flags) in commands {
        files["backup\(number)/manifests/\(program).yaml"] =
          "apiVersion: v1\nkind: Pod\nmetadata: {name: \(program)}\n"
          + "spec: {containers: [{name: \(program), command: [\(program), \(flags)]}]}\n"
      }
    }
    return files
  }

  @Test func `a directory is not a node name`() throws {
    let text = try steps(["--tool", "kubeadm", "--dead", "10.3.0.2"], Self.manifests())
    for command in ["exec etcd-boss1 ", "delete node boss2 ", "member_id boss2)", "  name: boss2"] {
      #expect(text.contains(command), "\(command)")
    }
    #expect(!text.contains(/(etcd-|node |name: )backup/))
  }

  @Test func `a node that is known only by its address is looked up`() throws {
    let files = [
      "cluster.yaml": "installer: kubeadm\nmasters: [10.3.0.1, 10.3.0.2, 10.3.0.3]\netcd: stacked\n"
    ]
    let text = try steps(["--dead", "10.3.0.2"], files)
    let deletion = try #require(text.firstMatch(of: /kubectl delete node [^\n]*ignore-not-found/)).0
    let nodes = ManagingToolLawTests.nodes("v1.33.1")
    let kubectl = "kubectl() { if [ $1 = get ]; then echo '\(nodes)'; else echo \"$*\"; fi; }"
    #expect(try Haplan.shell("\(kubectl)\n\(deletion)", []).stdout.hasPrefix("delete node n2 "))
    #expect(!text.contains(/etcd-10|name: "?10\./))
  }

  @Test func `a k3s member's suffix is not part of its node's name`() throws {
    let members = ManagingToolLawTests.members.replacing(/, n(\d),/) {
      ", n\($0.1)-4f1a9c0\($0.1),"
    }
    let text = try steps(["--tool", "k3s", "--dead", "10.3.0.2"], ["members.txt": members])
    #expect(text.contains("k3s kubectl delete node n2 "), "\(text)")
  }

  @Test(arguments: [true, false])
  func `a row of componentstatuses is not a member name`(hasUnit: Bool) throws {
    var files = [
      "hosts":
        "[etcd]\n10.3.0.1\n10.3.0.2\n10.3.0.3\n[kube_master:children]\netcd\n[kube_node]\nw1\n",
      "cs.txt":
        "NAME     STATUS      MESSAGE   ERROR\netcd-0   Healthy     ok\netcd-1   Healthy     ok\n"
        + "etcd-2   Unhealthy   refused\n",
    ]
    let peers = (1...3).map { "db\($0)=https://10.3.0.\($0):2380" }.joined(separator: ",")
    files["10.3.0.1/etcd.service"] =
      hasUnit
      ? "[Service]\nExecStart=/bin/etcd --name=db1 --initial-advertise-peer-urls=https://10.3.0.1:2380 "
        + "--initial-cluster=\(peers)\n" : nil
    let text = try steps(["--dead", "10.3.0.3"], files)
    #expect(text.contains("member add \(hasUnit ? "db3" : "MEMBER_3") "), "\(text)")
    #expect(text.contains("does not name every etcd member") != hasUnit)
    #expect(!text.contains(/(etcd-\d|10\.3\.0\.\d)=https/))
  }

  @Test func `a runbook says so if it guesses the address of the dead member`() throws {
    let servers = "[https://10.3.0.1:2379, https://10.3.0.2:2379, https://10.3.0.3:2379]"
    let guess = "fir is assumed to be https://10.3.0.3:2379"
    for (last, isGuessed) in [("fir", true), ("{name: fir, ip: 10.3.0.3}", false)] {
      let directory = try TemporaryDirectory()
      try directory.write(
        "cluster.yaml", "masters: [ash, elm, \(last)]\netcd: stacked\netcd_servers: \(servers)\n")
      let result = try Haplan.run(["migrate", "--dead", "fir", "cluster.yaml"], cwd: directory.url)
      #expect(result.stdout.contains(guess) == isGuessed, "\(result.stdout)\(result.stderr)")
    }
  }
}

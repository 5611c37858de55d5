import CommandTestSupport
import TestSupport
import Testing

/// `diff` never calls something unchanged that it did not read.
@Suite struct UncomparedFileTests {
  private func diff(_ options: String..., of files: (_ isNew: Bool) -> [String: String]) throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    for (side, isNew) in [("old", false), ("new", true)] {
      for (path, text) in files(isNew) { try directory.write("\(side)/\(path)", text) }
    }
    return try Haplan.run(["diff", "old", "new"] + options, cwd: directory.url)
  }

  private func terraform(isNew: Bool) -> [String: String] {
    [
      "main.tf":
        "resource \"aws_instance\" \"control_plane\" {\n  count = var.size - \(isNew ? 2 : 1)\n}\n"
    ]
  }

  @Test func `a changed count that is not evaluated fails`() throws {
    let result = try diff(of: terraform)
    #expect(
      result.stdout.hasSuffix("\nfailed: 1 change could not be compared\n") && result.status == 1)
  }

  @Test func `another change in such a file is named, and fails with --strict`() throws {
    func files(isNew: Bool) -> [String: String] {
      terraform(isNew: false).mapValues { $0.replacing("}", with: "  ami = \"\(isNew)\"\n}") }
        .merging(["app.yaml": "kind: Service\n"]) { $1 }
    }
    let result = try diff(of: files)
    #expect(
      result.stdout.hasSuffix(
        "\npassed: no regressions; 1 cluster not guarded; not compared: main.tf\n")
        && result.status == 0)
    #expect(try diff("--strict", of: files).status == 1)
    #expect(try diff("--strict") { _ in files(isNew: false) }.status == 0)
  }

  @Test func `a repository with only patches is compared by their lines`() throws {
    let result = try diff { isNew in
      let vip = isNew ? "" : "        vip: {ip: 10.6.0.10}\n"
      return [
        "patches/controlplane.yaml":
          "machine:\n  network:\n    interfaces:\n      - interface: eth0\n" + vip
      ]
    }
    #expect(result.status == 1 && result.stdout.contains("- vip: {ip: 10.6.0.10}"), "\(result)")
  }

  @Test func `a comment in such a file is no change`() throws {
    let result = try diff("--strict") { isNew in
      terraform(isNew: false).mapValues { $0 + (isNew ? "# note\n" : "") }
    }
    #expect(!result.stdout.contains("not compared") && result.status == 0)
  }

  @Test func `a file for which a declaration stands in is named`() throws {
    let result = try diff { isNew in
      [
        ".haplan.yaml": "clusters: [{name: shop, paths: [.], control-planes: 3}]\n",
        "kubeadm.yaml":
          "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: shop\n",
        "vms.tf": "resource \"aws_instance\" \"vm\" {\n  count = \(isNew ? 2 : 3)\n}\n",
      ]
    }
    let expected = """
      cannot compare vms.tf, which may decide the control plane:
        2 - count = 3
        2 + count = 2
      shop: vms.tf changed; not guarded
      If this is harmless, add `# haplan: ignore[regression] REASON` above that line.
      failed: 1 change could not be compared

      """
    #expect(result.stdout == expected)
  }

  @Test func `a change that leaves one backend names the others`() throws {
    let result = try diff { isNew in
      let servers = (1...(isNew ? 1 : 3)).map { "  server cp\($0) 10.0.0.\($0):6443 check\n" }
      return [
        "haproxy.cfg": "listen api\n  bind :6443\n  mode tcp\n" + servers.joined(),
        "kubeadm.yaml":
          "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: api.test:6443\n",
      ]
    }
    #expect(
      result.stdout.contains("cp1, cp2 and cp3 → cp1") && result.status == 1, "\(result.stdout)")
  }

  @Test func `dropping a backend is a regression if no other file lists the nodes`() throws {
    let result = try diff { isNew in
      let servers = (1...(isNew ? 2 : 3)).map { "  server cp\($0) 10.0.0.\($0):6443 check\n" }
      return [
        "haproxy.cfg": "listen kube-apiserver\n  bind :6443\n  mode tcp\n" + servers.joined(),
        "kubeadm.yaml": """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        etcd: {external: {endpoints: ["https://10.0.1.1:2379", "https://10.0.1.2:2379", "https://10.0.1.3:2379"]}}
        """,
      ]
    }
    #expect(result.status == 1, "\(result.stdout)")
  }
}

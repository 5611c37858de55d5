import Fixing
import Foundation
import Rules
import Syntax
import TestSupport
import Testing

private var hasPyYAML: Bool {
  (try? ChildProcess(["/usr/bin/env", "python3", "-c", "import yaml"]).run())?.status == 0
}

/// However an installer's config is written, its fixes change only the timings. PyYAML resolves the documents.
@Suite(.slow, .requires("PyYAML", hasPyYAML)) struct RestyledFixLawTests {
  typealias Node = RestyledConfig.Node

  /// A file of an example, and the keys of its lists of flags. The first list is that of a bystander.
  struct Example: CustomTestStringConvertible, Sendable {
    let directory: String
    let file: String
    var kind: String?
    let prefix: String
    let lists: [String]
    let flags: String

    var testDescription: String { directory }
  }

  private static let mapping = "{v: '2'}"
  private static let assignments = "[v=2]"
  private static let extraArgs = ["controllerManager.extraArgs", "scheduler.extraArgs"]
  private static let rancher = [
    "kubelet-arg", "kube-controller-manager-arg", "kube-scheduler-arg", "kube-apiserver-arg",
  ]

  private static let examples = [
    Example(
      directory: "stock/kubeadm-ha", file: "kubeadm-config.yaml", kind: "ClusterConfiguration",
      prefix: "",
      lists: ["apiServer.extraArgs"] + extraArgs, flags: "[{name: v, value: '2'}]"),
    Example(
      directory: "stock/cluster-api", file: "cluster.yaml", kind: "KubeadmControlPlane",
      prefix: "spec.kubeadmConfigSpec.clusterConfiguration.",
      lists: ["apiServer.extraArgs"] + extraArgs,
      flags: mapping),
    Example(
      directory: "stock/k3s", file: "server-1/config.yaml", prefix: "", lists: rancher,
      flags: assignments),
    Example(
      directory: "stock/rke2", file: "server-2/config.yaml", prefix: "", lists: rancher,
      flags: assignments),
    Example(
      directory: "stock/talos", file: "controlplane.yaml", prefix: "cluster.",
      lists: ["apiServer.extraArgs"] + extraArgs,
      flags: mapping),
    Example(
      directory: "stock/talhelper", file: "talconfig.yaml", prefix: "",
      lists: ["worker.patches", "controlPlane.patches"], flags: "['machine: {}']"),
    Example(
      directory: "stock/k0sctl", file: "k0sctl.yaml", prefix: "spec.k0s.config.spec.",
      lists: ["api.extraArgs"] + extraArgs,
      flags: mapping),
    Example(
      directory: "stock/kops", file: "cluster.yaml", kind: "Cluster", prefix: "spec.",
      lists: [
        "cloudControllerManager.leaderElection", "kubeControllerManager.leaderElection",
        "kubeScheduler.leaderElection",
      ],
      flags: "{leaderElect: true}"),
    Example(
      directory: "stock/kubespray", file: "group_vars/k8s_cluster/k8s-cluster.yml",
      prefix: "kube_kubeadm_",
      lists: ["scheduler_extra_args", "controller_extra_args", "apiserver_extra_args"],
      flags: mapping),
    Example(
      directory: "good/kubekey", file: "config-sample.yaml", prefix: "spec.kubernetes.",
      lists: ["kubeletArgs", "controllerManagerArgs", "schedulerArgs", "apiserverArgs"],
      flags: assignments),
    Example(
      directory: "bad/rke-hosts", file: "cluster.yml", prefix: "services.",
      lists: ["kubelet.extra_args", "kube-controller.extra_args", "scheduler.extra_args"],
      flags: mapping),
  ]

  /// Prints each value with its keys. A `{name: …, value: …}` pair is one value.
  private static let flatten = """
    import sys, yaml
    def show(path, node):
        if isinstance(node, dict) and set(node) != {"name", "value"}:
            for key, value in node.items(): show(f"{path}.{key}", value)
        elif isinstance(node, list):
            for item in node: show(path, item)
        elif node is not None: print(path, repr(node))
    for document in yaml.safe_load_all(open(sys.argv[1])): show("", document)
    """

  private func values(in path: String) throws -> [String] {
    let result = try ChildProcess(["/usr/bin/env", "python3", "-c", Self.flatten, path]).run()
    try #require(result.status == 0, "\(result.output)")
    return result.output.split(separator: "\n").map(String.init)
  }

  private func isTiming(_ value: String) -> Bool {
    let patterns = [
      "^(?!.cloud|.spec.cloud|.worker).*(controller|scheduler).*(lease.?duration|renew.?deadline|retry.?period)",
      "etcd.*(heartbeat.?interval|election.?timeout)", "api.*etcd-servers",
    ]
    return patterns.contains {
      value.range(of: $0, options: [.regularExpression, .caseInsensitive]) != nil
    }
  }

  private func documents(_ text: String) -> [DataNode] {
    YAMLParser.parse(SourceFile(id: FileID(0), path: "any.yaml", bytes: Array(text.utf8))).documents
      .map(\.root)
  }

  private func restyled(_ example: Example, seed: UInt64, mayShare: Bool) throws -> AdvisedFiles {
    let root = URL(filePath: #filePath).appending(
      path: "../../../../../examples/\(example.directory)"
    )
    .standardized
    var texts: [String: String] = [:]
    for name in try FileManager.default.subpathsOfDirectory(atPath: root.path)
    where name != "README.md" {
      texts[name] = try? String(contentsOf: root.appending(path: name), encoding: .utf8)
    }

    var style = RestyledConfig(seed: seed)
    let roots = documents(try #require(texts[example.file]))
    var nodes = roots.map(Node.init)
    let index = try #require(
      roots.firstIndex { example.kind == nil || $0["kind"]?.text == example.kind })
    let flags = Node(documents(example.flags)[0])
    for list in example.lists {
      let value = style.random.pick(
        Array(repeating: .shared(flags), count: mayShare ? 3 : 0) + [flags, .empty])
      let keys = (example.prefix + list).split(separator: ".").map(String.init)
      nodes[index] = nodes[index].setting(value, at: keys[...], &style.random)
    }
    texts[example.file] = style.text(of: nodes)
    return try AdvisedFiles(texts)
  }

  @Test(arguments: examples.sliced)
  func `only the timings differ after every fix`(example: Example) throws {
    var (sharedFixCount, plainFixCount) = (0, 0)
    for seed in UInt64(0)..<11 {
      let mayShare = seed < 8
      let files = try restyled(example, seed: seed, mayShare: mayShare)
      let text = try files.read(example.file)
      let before = try values(in: files.path(of: example.file))

      (files.failoverLimit, files.selected) = (
        example.directory == "bad/rke-hosts" ? 40 : 20, ["requirements"]
      )
      let result = files.run(.fix(unsafe: true))
      let after = try values(in: files.path(of: example.file))
      let comment: Comment = "seed \(seed)\n\(text)\n\(try files.read(example.file))"

      #expect(after.filter { !isTiming($0) } == before.filter { !isTiming($0) }, comment)
      #expect(Set(after.filter(isTiming)).count == after.count(where: isTiming), comment)
      let isFixed = !result.changes.isEmpty && files.faults.isEmpty
      if isFixed, !mayShare { plainFixCount += 1 }
      if isFixed, mayShare { sharedFixCount += 1 }
    }
    #expect(plainFixCount >= 2)
    // kubespray's three lists each need another value, so sharing any two of them leaves only help.
    #expect(sharedFixCount >= 2 || example.directory == "stock/kubespray")
  }
}

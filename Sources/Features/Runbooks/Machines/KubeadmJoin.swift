internal import ClusterModel
internal import Syntax

/// Finds the settings and files that one machine needs to join a running kubeadm cluster.
struct KubeadmJoin {
  let machine: MigrationElement
  /// The cluster as it is, and then as it will be. The manual has none.
  let clusters: [Cluster]

  private static let pki = "/etc/kubernetes/pki/"
  /// The files that `kubeadm join` downloads or creates.
  private static let ownFiles =
    ["controller-manager", "scheduler"].map { "/etc/kubernetes/\($0).conf" }
    + [
      "ca", "sa", "apiserver", "apiserver-kubelet-client", "apiserver-etcd-client",
      "front-proxy-ca",
      "front-proxy-client", "etcd/ca", "etcd/server", "etcd/peer",
    ].flatMap { name in ["crt", "key", "pub"].map { "\(pki)\(name).\($0)" } }

  var node: KubeadmNode {
    let version = clusters.firstResult(\.kubernetesVersion)
    var node = KubeadmNode(
      name: machine.kubernetesName, address: clusters.last?.address(of: machine) ?? machine.host,
      domains: machine.domains, version: version.flatMap { KubernetesVersion.parse($0.value) })
    node.port = clusters.apiServerPort(on: machine)
    node.settings = (ownSettings ?? commonSettings)?.withoutPlaceholders
    return node
  }

  /// Returns the stage that joins. With `resets`, it first clears what the machine has left of the cluster.
  func stage(resets: Bool) -> MachineStage {
    let (node, files) = (node, files)
    var stage = node.joining
    let paths = files + [node.settings?.patches].compactMap { $0.map(Visible.text) }
    if !paths.isEmpty {
      stage.prerequisites +=
        " kubeadm does not copy \(Words.listed(paths)), so restore \(paths.count == 1 ? "that" : "those") "
        + "from a backup or another control-plane node."
    }
    stage.prerequisites += unseen.map { " " + $0 }.joined()
    stage.checks += paths.map {
      RepairProcedure.check("[ -s \(ShellWord.quoted($0)) ]", else: "restore \($0)")
    }
    guard resets else { return stage }
    let kept = files.filter { $0.hasPrefix(Self.pki) }.map(ShellWord.quoted).joined(separator: " ")
    let reset =
      kept.isEmpty
      ? [node.reset]
      : [
        "# the reset empties \(Self.pki)", "KEPT=$(mktemp)", "tar -cPf \"$KEPT\" \(kept)",
        node.reset,
        "tar -xPf \"$KEPT\"", "rm \"$KEPT\"",
      ]
    stage.start = reset + stage.start
    return stage
  }

  private var ownSettings: MachineSetup.Registration? {
    clusters.firstResult { $0.setup(of: machine).registration }
  }

  /// The CRI socket and the patches on which all other nodes agree. Kubelet flags often differ by node.
  private var commonSettings: MachineSetup.Registration? {
    let all = clusters.flatMap(\.stated.setups.values).compactMap(\.registration).map {
      MachineSetup.Registration(criSocket: $0.criSocket, patches: $0.patches, kubeletFlags: [:])
    }
    return Set(all).count == 1 ? all.first : nil
  }

  /// The host paths of the files that the control plane's flags name, and that kubeadm does not provide.
  private var files: [String] {
    let mounts =
      clusters.flatMap { $0.setup(of: machine).hostPaths }
      + clusters.flatMap { $0.stated.setups.sorted { $0.key < $1.key }.flatMap(\.value.hostPaths) }
    let flags = clusters.flatMap { cluster in
      [Component.apiServer, .controllerManager, .scheduler].flatMap {
        cluster.invocations(of: $0, like: machine).flatMap(\.flags)
      }
    }
    // kubeadm also copies the certificates of an external etcd, wherever they are.
    return flags.filter { !$0.name.hasPrefix("etcd-") }.compactMap(\.inputFile)
      .filter { !Self.ownFiles.contains($0) }.map { path in
        let mount = mounts.filter {
          "\(path)/".hasPrefix($0.key.hasSuffix("/") ? $0.key : "\($0.key)/")
        }
        .max { $0.key.count < $1.key.count }
        let parts = mount.map { "\($0.value)/\(path.dropFirst($0.key.count))" } ?? path
        return Visible.text("/" + parts.words(separatedBy: "/").joined(separator: "/"))
      }.uniqued
  }

  /// The sentences on what the input does not show, so that the join may lack it.
  private var unseen: [String] {
    guard !clusters.isEmpty else {
      return [
        "Restore any file that the API server's flags name, and add your own settings to join.yaml."
      ]
    }
    let hasAllFlags = clusters.contains { cluster in
      cluster.formats.contains(.kubeadm)
        || cluster.invocations(of: .apiServer).flatMap(\.layers).contains {
          cluster.flagSets[$0].isCommandLine
        }
    }
    let settings =
      commonSettings == nil
      ? "the default CRI socket, and no patches or extra kubelet flags"
      : "the CRI socket and patches of the other nodes, and no extra kubelet flags"
    let placeholders = (ownSettings ?? commonSettings)?.placeholders ?? []
    return [
      hasAllFlags
        ? nil : "The input may lack API server flags, so also restore any file that they name.",
      ownSettings == nil
        ? "The input lacks this machine's kubeadm config, so the join assumes \(settings)." : nil,
      placeholders.isEmpty
        ? nil
        : "The input has a placeholder for \(Words.listed(placeholders)), so add the value to join.yaml.",
      "Your own taints are not set.",
    ].compactMap(\.self)
  }
}

extension MachineSetup.Registration {
  /// The names of the settings whose values are template variables or examples.
  fileprivate var placeholders: [String] {
    let all =
      [("criSocket", criSocket), ("patches", patches)] + kubeletFlags.sorted(by: <).map { ($0, $1) }
    return all.filter { $1.map { Placeholder.isUnknown($0) } == true }.map { Visible.text($0.0) }
  }

  fileprivate var withoutPlaceholders: Self {
    func known(_ value: String?) -> String? {
      value.flatMap { Placeholder.isUnknown($0) ? nil : $0 }
    }
    return Self(
      criSocket: known(criSocket), patches: known(patches),
      kubeletFlags: kubeletFlags.compactMapValues(known))
  }
}

extension Flag {
  /// The path of the file that a Kubernetes server reads because of this flag, such as `--audit-policy-file`.
  var inputFile: String? {
    let isInput =
      ["file", "config", "-key", "-certificate", "-authority"].contains(where: name.hasSuffix)
      && name != "log-file"
    return isInput && text?.hasPrefix("/") == true ? text : nil
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The patches beside a control-plane machine config, or in a `patches` directory near it, and the
/// `talosctl` command that applies them.
struct NearbyTalosPatches {
  /// The most files of one directory that are searched for patches.
  private static let maxFiles = 64

  private let config: LooseTalosPatch
  /// The patches that may be meant for the config.
  private let patches: [LooseTalosPatch]
  private let hasWorkers: Bool

  init(beside input: FormatInput) {
    let config = LooseTalosPatch(input.file)
    let nearby = Self.files(near: input).map(LooseTalosPatch.init)
    let all = nearby.filter { !$0.documents.contains(where: TalosDocument.startsMachineConfig) }
    input.note(companions: Set(all.filter(\.matters).map(\.file.id)))

    self.config = config
    hasWorkers = nearby.contains(where: \.isForWorkers)
    patches = all.filter { patch in
      let isForAnotherNode =
        config.hostname != nil && patch.hostname != nil && patch.hostname != config.hostname
      return !patch.isForWorkers && !isForAnotherNode
    }
  }

  private static func files(near input: FormatInput) -> [SourceFile] {
    let paths = ["", "patches/", "patch/", "../patches/"].flatMap { place in
      let directory = PathName.normalized(input.directory + place)
      let names = input.companionNames(inDirectory: directory).files.filter {
        PathName.isYAML($0) || $0.hasSuffix(".patch")
      }
      return names.prefix(maxFiles).map { PathName.normalized("\(directory)/\($0)") }
    }
    return paths.uniqued.compactMap(input.peek).filter {
      $0.id != input.file.id && $0.bytes.count < 1 << 16
    }
  }

  /// A missing fact for each patch whose values the config does not have.
  var missingFacts: [MissingFact] {
    let pending = patches.filter { $0.changes(config.documents) }
    guard !pending.isEmpty else { return [] }

    let shared = pending.filter { $0.node == nil }
    let perNode = patches.filter { $0.node != nil }
    let evaluation: MissingFact.Evaluation =
      isCommandReliable(shared: shared, perNode: perNode)
      ? .command(command(shared: shared, perNode: perNode))
      : .output("the patched machine config of each control-plane node")
    return pending.map { $0.missingFact(evaluation: evaluation) }
  }

  /// Returns whether it is clear which patches each control-plane node gets, and talosctl accepts them.
  private func isCommandReliable(shared: [LooseTalosPatch], perNode: [LooseTalosPatch]) -> Bool {
    // Without any sign of a role, all nodes are assumed to be control-plane nodes.
    let rolesDiffer = hasWorkers || perNode.contains(where: \.isForControlPlane)
    if rolesDiffer, !perNode.allSatisfy(\.isForControlPlane) { return false }

    let hostnames = perNode.compactMap(\.hostname)
    let hasOnePatchPerNode =
      Set(perNode.map(\.node)).count == perNode.count
      && [0, perNode.count].contains(hostnames.count)
      && !shared.contains { patch in hostnames.contains { patch.file.name.hasSubstring($0) } }
    let hasAlternatives = shared.count { $0.mentions(["topology.kubernetes.io/zone"]) } > 1
    let isJSONPatchRejected =
      config.documents.count > 1 && shared.flatMap(\.documents).contains { $0.kind == .sequence }
    return hasOnePatchPerNode && !hasAlternatives && !isJSONPatchRejected
  }

  private func command(shared: [LooseTalosPatch], perNode: [LooseTalosPatch]) -> String {
    func applying(_ patches: [LooseTalosPatch]) -> String {
      "talosctl machineconfig patch \(ShellWord.quoted(config.file.path))"
        + patches.map { " --patch " + ShellWord.quoted("@" + $0.file.path) }.joined()
    }
    guard perNode.count > 1 else { return "\(applying(shared + perNode)) | haplan check -" }

    let paths = perNode.map { ShellWord.quoted($0.file.path) }.joined(separator: " ")
    // A plain pipe would check the remaining nodes if talosctl rejected the patch of one.
    let loop = "for p in \(paths); do \(applying(shared)) --patch \"@$p\" || exit; echo ---; done"
    return "(c=$(\(loop)) && printf %s \"$c\" | haplan check -)"
  }
}

extension LooseTalosPatch {
  /// Whether the patch is named after the control plane, or has a setting that workers cannot use.
  fileprivate var isForControlPlane: Bool {
    isNamed(after: RoleWords.controlPlane)
      || mentions(
        ["vip:", "VIPConfig", "etcd:", "apiServer:", "controllerManager:", "scheduler:"]
          + TalosDocument.componentKinds)
  }

  var isForWorkers: Bool {
    documents.contains { $0["machine"]?["type"]?.text == "worker" }
      || isNamed(after: RoleWords.worker) && !isForControlPlane
  }

  private func isNamed(after role: [String]) -> Bool {
    [PathName.stem(file.name), hostname ?? ""].contains { RoleWords.mentions(role, in: $0) }
  }
}

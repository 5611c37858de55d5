internal import ClusterModel
package import FormatSupport
package import Syntax

/// The machine configs and the patches of one cluster's directory, and the machines that each patch is for.
package struct TalosDirectory {
  /// A machine that has patches of its own.
  struct Machine {
    let name: Located<String>
    var files: [TalosFile]
    /// The role under which a script lists the machine.
    var listedRole: Bool?

    var address: Located<String>? { files.firstResult(\.address) }

    /// The role that a type, a script or a name gives.
    var statedRole: Bool? {
      files.firstResult(\.hasControlPlaneType) ?? listedRole
        ?? files.firstResult(\.hasControlPlaneName)
    }

    var isControlPlane: Bool { statedRole ?? files.contains(where: \.hasControlPlaneSetting) }
  }

  private static let maxFilesPerDirectory = 128
  private static let partNames: Set = [
    "patches", "patch", "nodes", "node", "hosts", "machines", "common", "all", "global", "shared",
    "controlplane",
    "control-plane", "controlplanes", "controller", "controllers", "worker", "workers",
  ]

  private var files: [TalosFile] = []
  private var machines: [Machine] = []
  /// The patches for every control-plane node.
  private var shared: [TalosFile] = []
  private let options: TalosPatchOptions

  /// Returns `nil` if the config of talhelper, topf or Terraform decides which patches apply.
  package init?(around file: SourceFile, _ input: FormatInput) {
    let directories = PathName.ancestorDirectories(from: PathName.directory(of: file.path) ?? ".")
    let root =
      directories.prefix(4).first { !Self.isPart($0) } ?? directories[0]
    guard !Self.hasListingTool(in: root, input),
      !Self.hasListingTool(in: PathName.normalized(root + "/.."), input)
    else { return nil }

    options = input.shared(for: root) { TalosPatchOptions(near: root, input) }
    files = input.shared(for: root) { Self.files(in: root, input) }
    if !files.contains(where: { $0.file.id == file.id }) {
      files += [TalosFile(file)].compactMap(\.self)
    }
    assignPatches()

    // Several clusters may share a directory of patches beside their own.
    let known = Set(files.map(\.file.id))
    shared =
      Self.files(in: PathName.normalized(root + "/../patches"), input, depth: 0).filter {
        !known.contains($0.file.id) && !$0.isConfig && $0.hostname == nil && $0.address == nil
      } + shared
    shared = shared.filter(isForControlPlane)
  }

  /// Returns whether a directory only sorts one cluster's patches, as `patches` and `nodes/cp1` do.
  private static func isPart(_ directory: String) -> Bool {
    let parent = PathName.base(PathName.directory(of: directory) ?? "")
    return partNames.contains(PathName.base(directory))
      || ["nodes", "hosts", "machines"].contains(parent)
  }

  private static func hasListingTool(in directory: String, _ input: FormatInput) -> Bool {
    input.companionNames(inDirectory: directory).files.contains { name in
      ["talconfig", "topf"].contains(PathName.stem(name))
        || name.hasSuffix(".tf")
          && input.peek(PathName.normalized("\(directory)/\(name)"))?.bytes.contains(
            "config_patches") == true
    }
  }

  private static func files(in directory: String, _ input: FormatInput, depth: Int = 3)
    -> [TalosFile]
  {
    let entries = input.companionNames(inDirectory: directory)
    let own = entries.files.filter { PathName.isYAML($0) || $0.hasSuffix(".patch") }.prefix(
      maxFilesPerDirectory
    )
    .compactMap { input.peek(PathName.normalized("\(directory)/\($0)")) }.filter {
      $0.bytes.count < 1 << 18
    }
    let below = depth == 0 ? [] : entries.directories.filter { isPart("\(directory)/\($0)") }
    return own.compactMap(TalosFile.init)
      + below.flatMap {
        files(in: PathName.normalized("\(directory)/\($0)"), input, depth: depth - 1)
      }
  }

  // MARK: Owners

  /// Gives each patch to the machine whose host name, address or file name it has. Any other patch is shared.
  private mutating func assignPatches() {
    let patches = files.filter { !$0.isConfig }
    for file in patches.filter({ $0.hostname != nil }) + patches.filter({ $0.hostname == nil }) {
      let owner = machines.firstIndex { machine in
        if let hostname = file.hostname { return machine.name.value == hostname.value }
        return machine.name.value.prefix { $0 != "." } == file.stem
          || machine.name.value == file.directoryName
          || machine.files[0].stem == file.stem
            && machine.files[0].directoryName != machine.name.value
          || file.address != nil && file.address?.value == machine.address?.value
      }
      let isOwnConfig =
        file.hasControlPlaneType != nil
        && !TalosFile.isForMachineType(file.file)
      if let owner {
        machines[owner].files.append(file)
      } else if let name = file.hostname ?? file.address
        ?? (isOwnConfig ? Located(file.stem, file.patch.span) : nil)
      {
        machines.append(
          Machine(name: name, files: [file], listedRole: options.isForControlPlane(file)))
      } else {
        shared.append(file)
      }
    }
  }

  private func isForControlPlane(_ file: TalosFile) -> Bool {
    options.isForControlPlane(file) ?? file.hasControlPlaneType
      ?? file.hasControlPlaneName ?? true
  }

  private var controlPlaneConfigs: [TalosFile] {
    files.filter { $0.isConfig && $0.hasControlPlaneType == true }
  }

  /// The generated config to which each node's patches are applied.
  private var base: TalosFile? {
    controlPlaneConfigs.first {
      $0.hostname == nil && $0.address == nil && TalosFile.isNamedAsShared($0.file)
    }
  }

  /// The control-plane nodes that exist only as patches. There are none if a node has a complete config.
  var patchedNodes: [Machine] {
    let hasNodeConfig = controlPlaneConfigs.count > (base == nil ? 0 : 1)
    // One patch without a role is too little to call a cluster. One with a type is read as a machine's config.
    let isLonePatch =
      base == nil && machines.count == 1
      && (machines[0].statedRole == nil || machines[0].files[0].hasControlPlaneType != nil)
    return hasNodeConfig || isLonePatch ? [] : machines.filter(\.isControlPlane)
  }

  /// The file whose result has the cluster of `patchedNodes`.
  var mainFile: FileID? { patchedNodes.first.map { (base ?? $0.files[0]).file.id } }

  var fileIDs: Set<FileID> { Set((files + shared).filter { !$0.isConfig }.map(\.file.id)) }

  /// Whether the directory has a control-plane node to which its shared patches are applied.
  package var hasControlPlane: Bool { mainFile != nil || !controlPlaneConfigs.isEmpty }

  /// Returns the patches of the machine with a complete config.
  func patches(for config: TalosFile) -> [TalosPatch] {
    let own = machines.first {
      [config.hostname?.value, config.address?.value, config.stem].contains($0.name.value)
    }
    return patches(with: own?.files ?? []).filter { $0.span.file != config.file.id }
  }

  /// Returns the shared patches and a machine's own: in a script's order if it lists them all, and else the own ones last.
  func patches(with own: [TalosFile]) -> [TalosPatch] {
    let all = (shared.filter { !isLeftOut($0) } + own).filter(\.patch.matters)
    let positions = all.compactMap { options.option(listing: $0.file)?.offset }
    guard positions.count == all.count else { return all.map(\.patch) }
    return zip(all, positions).sorted { $0.1 < $1.1 }.map(\.0.patch)
  }

  /// Returns whether a script lists other shared patches, but not this one.
  private func isLeftOut(_ file: TalosFile) -> Bool {
    options.option(listing: file.file) == nil
      && shared.contains { options.option(listing: $0.file) != nil }
  }

  // MARK: Doubts

  var syntaxErrors: [InputProblem] { shared.filter(\.patch.matters).flatMap(\.patch.syntaxErrors) }

  /// The doubts about the patches whose owner or order could change the verdict.
  var missingFacts: [MissingFact] {
    let unlisted = shared.filter { $0.patch.matters && options.option(listing: $0.file) == nil }
    let doubts = unlisted.enumerated().compactMap { index, file -> MissingFact? in
      if isLeftOut(file) { return file.patch.missingFact(because: "no script applies") }

      return unlisted[..<index].first { $0.patch.conflicts(with: file.patch) }.map {
        file.patch.missingFact(because: "conflicts with \($0.file.name)")
      }
    }
    return doubts
      + machinesOfUnknownRole.flatMap(\.files).map(\.patch).filter(\.matters).map {
        $0.missingFact(because: "may be for a worker")
      }
  }

  /// The machines without a sign of their role, unless the others are named or typed as the control plane.
  var machinesOfUnknownRole: [Machine] {
    machines.contains { $0.statedRole == true }
      ? [] : machines.filter { $0.statedRole == nil && !$0.isControlPlane }
  }

  var workerNames: [String] { machines.filter { !$0.isControlPlane }.map(\.name.value) }
}

extension TalosPatch {
  /// Returns whether the order of two patches decides a flag, the VIP or a failure domain.
  fileprivate func conflicts(with other: TalosPatch) -> Bool {
    Self.effect(of: [self, other]) != Self.effect(of: [other, self])
  }
}

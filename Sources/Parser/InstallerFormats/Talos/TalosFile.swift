internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// A machine config or a patch that no tool's config lists, with the signs of the machines that it is for.
struct TalosFile {
  let file: SourceFile
  let patch: TalosPatch
  let hostname: Located<String>?
  /// The first static address, unless it is the VIP.
  let address: Located<String>?
  /// The file's name without its extension and the word `patch`.
  let stem: String

  /// Returns `nil` for a file of another program.
  init?(_ file: SourceFile) {
    let starts = ["machine:", "cluster:", "apiVersion: \(TalosDocument.version)"]
    let hasTalosKey = file.lines.contains { line in
      starts.contains { file.bytes[line].starts(with: $0.utf8) }
    }
    guard hasTalosKey || file.bytes.contains("/machine/") || file.bytes.contains("/cluster/") else {
      return nil
    }

    self.file = file
    patch = TalosPatch(file)
    let keys: Set = ["version", "debug", "persist", "machine", "cluster", "sops"]
    let isTalos = patch.documents.allSatisfy { root in
      TalosDocument.isAdditionalDocument(root)
        || root.entries.allSatisfy { keys.contains($0.key.text) }
    }
    guard isTalos, patch.matters || !patch.documents.isEmpty else { return nil }

    (hostname, address) = (Self.hostname(in: patch), Self.address(in: patch))
    stem = Self.stem(of: file)
  }

  var directoryName: String { PathName.base(PathName.directory(of: file.path) ?? "") }

  /// Whether the file is a complete config, as talosctl generates it.
  var isConfig: Bool { patch.documents.contains { $0["kind"] == nil && $0["version"] != nil } }

  private static func hostname(in patch: TalosPatch) -> Located<String>? {
    patch.documents.firstResult {
      ($0["kind"]?.text == "HostnameConfig" ? $0 : $0["machine"]?["network"])?.known("hostname")
    }
  }

  private static func address(in patch: TalosPatch) -> Located<String>? {
    let vip = TalosSettings(patch.documents).vip?.value
    let addresses = patch.documents.flatMap { root in
      (root["machine"]?["network"]?["interfaces"]?.children ?? []).filter {
        !TalosDocument.isVirtual(interface: $0)
      }
      .compactMap { $0["addresses"]?.item(0) }
        + (root["kind"]?.text == "DummyLinkConfig"
          ? [] : [root["addresses"]?.item(0)?["address"]].compactMap(\.self))
    }
    return addresses.compactMap { $0.located?.map { String($0.prefix { $0 != "/" }) } }.first {
      $0.value != vip && IPAddress.parse($0.value) != nil
    }
  }

  private static func stem(of file: SourceFile) -> String {
    let stem = PathName.stem(file.name)
    return stem.hasSubstring("patch") ? stem.replacing(/^patch[-_.]|[-_.]patch$/, with: "") : stem
  }

  /// Returns whether a file is named after a machine type, and not after one machine.
  static func isNamedAsShared(_ file: SourceFile) -> Bool {
    let name = stem(of: file).inLowercase.filter { !"-_".contains($0) }
    return (RoleWords.controlPlane + RoleWords.worker + ["base", "common", "all"]).contains {
      name == $0 || name == $0 + "s"
    }
  }

  /// Returns whether a file is for every machine of a type: it has the type's name, and is not in a directory such as `cp1`.
  static func isForMachineType(_ file: SourceFile) -> Bool {
    isNamedAsShared(file)
      && PathName.base(PathName.directory(of: file.path) ?? "").last?.isNumber != true
  }

  /// Whether `machine.type` is that of a control-plane node; `nil` if the file has none.
  var hasControlPlaneType: Bool? {
    patch.documents.firstResult { $0["machine"]?.known("type") }.map {
      !["worker", "join"].contains($0.value)
    }
  }

  /// Whether the file, its directory or its host is named after the control plane, or else after the workers.
  var hasControlPlaneName: Bool? {
    [hostname?.value ?? "", stem, directoryName].firstResult(Self.isControlPlane)
  }

  /// Returns whether a name mentions the control plane, or else the workers.
  static func isControlPlane(name: String) -> Bool? {
    if RoleWords.mentions(RoleWords.controlPlane, in: name) { return true }
    return RoleWords.mentions(RoleWords.worker + ["wk"], in: name) ? false : nil
  }

  var isForWorkers: Bool { (hasControlPlaneType ?? hasControlPlaneName) == false }

  /// Whether the file has a setting that workers cannot use.
  var hasControlPlaneSetting: Bool {
    TalosSettings(patch.documents).vip != nil || !patch.fragment.flagSets.isEmpty
  }
}

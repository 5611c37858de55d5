internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import ProvisioningFormats
internal import Syntax

/// An Ansible inventory in which no group is named like a control plane.
struct UngroupedInventory {
  let file: SourceFile
  /// The groups that have hosts.
  let groups: [(name: String, hostCount: Int)]
  /// The path as a `.haplan.yaml` in the scanned directory would list it.
  private let listedPath: String

  init?(_ input: FileReading) {
    let path = input.file.path
    // Other programs have .ini files too.
    guard input.status == .unrelated || input.isUnsupported, input.limit >= .sample,
      input.notes.isEmpty, PathClassifier.isInventory(path),
      ByteSearch.contains("ansible_", in: input.file.withoutComments.bytes)
        || PathClassifier.isInventory(PathName.stem(path))
        || PathClassifier.isInventory(PathName.directory(of: path) ?? "")
    else { return nil }
    file = input.file
    groups = AnsibleInventoryFormat.groups(in: file).filter { $0.hostCount > 0 && $0.name != "all" }
    listedPath = input.origin.root.map { String(path.trimmingPrefix("\($0)/")) } ?? path
    if groups.isEmpty { return nil }
  }

  /// The groups with their sizes, such as `k8s (3), db (1)`.
  var groupList: String {
    groups.prefix(8).map { "\($0.name) (\($0.hostCount))" }.joined(separator: ", ")
      + (groups.count > 8 ? ", …" : "")
  }

  /// The line for `.haplan.yaml` that declares the likeliest group.
  var declaration: String {
    let likely = ["control", "k8s", "kube"].firstResult { word in
      groups.first { $0.name.inLowercase.hasSubstring(word) }?.name
    }
    return "clusters: [{name: prod, paths: [\(listedPath)], "
      + "control-plane-group: \(likely ?? "GROUP")}]"
  }

  /// Returns the inventories of this kind that no other input uses.
  static func all(in inputs: [FileReading]) -> [UngroupedInventory] {
    let companions = Set(inputs.flatMap { $0.readWith })
    // An example counts only if no other file describes anything.
    let needsExamples = inputs.allSatisfy {
      $0.documents.allSatisfy { $0.part.authority <= .documentation }
    }
    let open = inputs.filter { !companions.contains($0.file.id) }
    let inUse = open.filter { $0.limit > .sample }.compactMap(UngroupedInventory.init)
    return inUse.isEmpty && needsExamples ? open.compactMap(UngroupedInventory.init) : inUse
  }
}

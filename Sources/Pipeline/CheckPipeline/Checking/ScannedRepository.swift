internal import ClusterAssembly
internal import FormatSupport
internal import ProvisioningFormats
internal import Syntax

/// An index of the playbooks and installer configs among the inputs, by the inventories that they may belong to.
struct ScannedRepository: InventorySurroundings {
  /// A playbook's project is the closest directory above it that contains an inventory, at any depth.
  private var playbooksByProject: [String: [SourceFile]] = [:]
  private let yamlFilesByDirectory: [String: [SourceFile]]

  /// The text that identifies the config of kubeadm, k0sctl, KubeOne, KubeKey or talhelper.
  private static let installerMarkers: [StaticString] = [
    "kind: ClusterConfiguration", "apiVersion: k0sctl.", "kind: KubeOneCluster",
    "apiVersion: kubekey.",
    "\ntalosVersion:",
  ]
  /// In a directory with more YAML files than this, being side by side shows nothing.
  private static let maxNeighbors = 64

  init(_ inputs: [SourceFile]) {
    let yamlFiles = inputs.filter { PathName.isYAML($0.name) }
    yamlFilesByDirectory = Dictionary(grouping: yamlFiles, by: Self.directory)

    let playbooks = yamlFiles.filter(Self.mayBePlaybook)
    guard !playbooks.isEmpty else { return }

    // The path alone can also match a template or a playbook, and neither one makes a project.
    let inventories = inputs.filter { file in
      PathClassifier.isInventory(file.path) && !PathClassifier.isInTemplateDirectory(file.path)
        && !Self.mayBePlaybook(file)
    }
    let inventoryDirectories = Set(inventories.flatMap(Self.enclosingDirectories))
    for playbook in playbooks {
      guard let project = Self.project(of: playbook, among: inventoryDirectories) else { continue }
      playbooksByProject[project, default: []].append(playbook)
    }
  }

  /// Returns the closest of the `inventoryDirectories` above a playbook. Returns `nil` if there is none,
  /// or if the playbook is archived or an example, and so configures no real cluster.
  private static func project(of playbook: SourceFile, among inventoryDirectories: Set<String>)
    -> String?
  {
    let directories = enclosingDirectories(of: playbook)
    guard let projectIndex = directories.firstIndex(where: inventoryDirectories.contains) else {
      return nil
    }

    let project = directories[projectIndex]
    let directoriesInProject = directories[..<projectIndex]
    let isArchived = directoriesInProject.contains { PathClassifier.isArchive(PathName.base($0)) }
    if isArchived || PathClassifier.isSample(playbook.path, below: project) { return nil }
    return project
  }

  /// Returns the playbooks of the closest project above an inventory, except those for another environment.
  func playbooks(near inventory: SourceFile) -> [SourceFile] {
    for directory in Self.enclosingDirectories(of: inventory) {
      guard let playbooks = playbooksByProject[directory] else { continue }
      return playbooks.filter { !PathClassifier.areInOtherEnvironments($0.path, inventory.path) }
    }
    return []
  }

  /// Returns whether an inventory's directory has the config of an installer such as kubeadm.
  func hasInstallerConfig(beside inventory: SourceFile) -> Bool {
    func hasMarker(_ file: SourceFile) -> Bool {
      Self.installerMarkers.contains(where: file.bytes.contains)
    }

    let neighbors = yamlFilesByDirectory[Self.directory(of: inventory)] ?? []
    guard neighbors.count <= Self.maxNeighbors else { return false }

    // Removing comments is slow, so it only confirms a match. A playbook may merely embed such a config.
    return neighbors.filter(hasMarker).contains { file in
      hasMarker(file.withoutComments) && !Self.mayBePlaybook(file)
        && !PathClassifier.areInOtherEnvironments(file.path, inventory.path)
    }
  }

  /// Returns whether a file is a list that has the key `hosts`.
  private static func mayBePlaybook(_ file: SourceFile) -> Bool {
    guard file.bytes.contains(" hosts:") else { return false }

    let firstLine = file.lines.firstResult { line -> ArraySlice<UInt8>? in
      let text = file.bytes[line].drop(while: \.isWhitespace)
      let isPreamble = text.isEmpty || text.starts(with: "#".utf8) || text.starts(with: "---".utf8)
      return isPreamble ? nil : text
    }
    return firstLine?.first == UInt8(ascii: "-")
  }

  private static func directory(of file: SourceFile) -> String {
    PathName.directory(of: file.path) ?? "."
  }

  /// Returns the directories above a file, the closest first.
  private static func enclosingDirectories(of file: SourceFile) -> [String] {
    PathName.ancestorDirectories(from: directory(of: file))
  }
}

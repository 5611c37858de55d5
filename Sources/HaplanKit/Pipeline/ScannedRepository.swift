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

    let inventories = inputs.filter { file in
      PathClassifier.isInventory(file.path) && !PathClassifier.isInTemplateDirectory(file.path)
        && !Self.mayBePlaybook(file)
    }
    let projects = Set(inventories.flatMap(Self.enclosingDirectories))
    for playbook in playbooks {
      let directories = Self.enclosingDirectories(of: playbook)
      guard let depth = directories.firstIndex(where: projects.contains) else { continue }

      let isArchived = directories[..<depth].contains {
        PathClassifier.isArchive(PathName.base($0))
      }
      if isArchived || PathClassifier.isSample(playbook.path, below: directories[depth]) {
        continue
      }
      playbooksByProject[directories[depth], default: []].append(playbook)
    }
  }

  func playbooks(near inventory: SourceFile) -> [SourceFile] {
    let closest = Self.enclosingDirectories(of: inventory).firstResult { playbooksByProject[$0] }
    return (closest ?? []).filter {
      !PathClassifier.areInOtherEnvironments($0.path, inventory.path)
    }
  }

  func hasInstallerConfig(beside inventory: SourceFile) -> Bool {
    func hasMarker(_ file: SourceFile) -> Bool {
      Self.installerMarkers.contains(where: file.bytes.contains)
    }

    let neighbors = yamlFilesByDirectory[Self.directory(of: inventory)] ?? []
    guard neighbors.count <= Self.maxNeighbors else { return false }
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

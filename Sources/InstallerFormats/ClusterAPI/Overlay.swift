internal import FormatSupport
internal import Syntax

/// The kustomization in a directory, with the files that it lists.
struct Overlay {
  /// The directory, with a trailing slash unless it is the current one.
  private let directory: String
  private let file: SourceFile
  private let root: DataNode

  private init?(directory: String, _ input: FormatInput) {
    guard
      let file = input.peek(directory + "kustomization.yaml")
        ?? input.peek(directory + "kustomization.yml"),
      let root = YAMLParser.parse(file).documents.first?.root
    else { return nil }
    self.directory = directory
    self.file = file
    self.root = root
  }

  /// Returns the overlay in the directory of a file, or else in the one above.
  static func containing(_ input: FormatInput) -> Overlay? {
    let steps = input.file.path.split(separator: "/", omittingEmptySubsequences: false)
    return (1...min(2, steps.count)).firstResult { depth in
      Overlay(directory: steps.dropLast(depth).map { "\($0)/" }.joined(), input)
    }
  }

  /// Returns the paths that the keys list, as they are in the run.
  private func paths(under keys: String...) -> [String] {
    keys.flatMap { root[$0]?.children ?? [] }.map {
      directory + ($0["path"] ?? $0).text.trimmingPrefix("./")
    }
  }

  /// The files that are listed as patches.
  var patches: [String] { paths(under: "patches", "patchesStrategicMerge") }

  /// The entries for bases outside the directory, such as `../../base`.
  private var bases: Set<String> {
    let entries = ["resources", "bases"].flatMap { root[$0]?.children ?? [] }.map(\.text)
    return Set(
      entries.filter { $0.hasPrefix("../") }.map { $0.fields(at: "/").joined(separator: "/") })
  }

  /// Returns whether a file is in the directory of an overlay that has a base but does not list the file.
  func omits(_ other: SourceFile) -> Bool {
    !bases.isEmpty && other.path == directory + other.name && other.path != file.path
      && !paths(under: "resources", "patches", "patchesStrategicMerge", "patchesJson6902").contains(
        other.path)
  }

  /// Returns whether an overlay beside this one uses the same base, and patches no control plane.
  func hasPlainSibling(_ input: FormatInput) -> Bool {
    guard !directory.isEmpty else { return false }
    let parent = PathName.directory(of: String(directory.dropLast()))
    return input.companionNames(inDirectory: parent ?? ".").directories.contains { name in
      guard let other = Overlay(directory: (parent.map { "\($0)/" } ?? "") + name + "/", input),
        !other.bases.isDisjoint(with: bases), other.root["components"] == nil
      else { return false }
      let files = [other.file] + other.patches.compactMap(input.peek)
      return !files.contains {
        $0.bytes.contains("ControlPlane") || $0.bytes.contains("cluster.x-k8s.io")
      }
    }
  }
}

internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The kustomization in a directory, with the files that it lists.
struct Overlay {
  /// The directory, with a trailing slash unless it is the current one.
  let directory: String
  let file: SourceFile
  let root: DataNode

  init?(directory: String, _ input: FormatInput) {
    let directory = directory == "./" ? "" : directory
    guard
      let file = Kustomization.fileNames.firstResult({ input.peek(directory + $0) }),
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

  /// Whether the kustomization applies only as a part of those that list it.
  var isComponent: Bool { root["kind"]?.text == "Component" }

  /// Returns the path of a listed file or directory, as it is in the run.
  func path(of name: String) -> String { PathName.normalized(directory + name) }

  /// Returns the paths that the keys list.
  func paths(under keys: String...) -> [String] {
    keys.flatMap { root[$0]?.children ?? [] }.map { path(of: ($0["path"] ?? $0).text) }
  }

  /// The files that are listed as patches.
  var patches: [String] { paths(under: "patches", "patchesStrategicMerge", "patchesJson6902") }

  /// The bases outside the directory, such as `../../base`.
  private var bases: Set<String> {
    let entries = ["resources", "bases"].flatMap { root[$0]?.children ?? [] }.map(\.text)
    return Set(entries.filter { $0.hasPrefix("../") }.map(path))
  }

  /// Returns whether a file is in the directory of an overlay that has a base but does not list the file.
  func omits(_ other: SourceFile) -> Bool {
    !bases.isEmpty && other.path == directory + other.name && other.path != file.path
      && !(patches + paths(under: "resources")).contains(PathName.normalized(other.path))
  }

  /// Returns whether an overlay beside this one uses the same base, and changes no control plane.
  func hasPlainSibling(_ input: FormatInput) -> Bool {
    guard !directory.isEmpty else { return false }
    let parent = PathName.directory(of: String(directory.dropLast()))
    return input.companionNames(inDirectory: parent ?? ".").directories.contains { name in
      guard let other = Overlay(directory: (parent.map { "\($0)/" } ?? "") + name + "/", input)
      else { return false }
      let changes = OverlayChanges(of: other, input)
      let isPlain = changes.objects.isEmpty ? other.patches.isEmpty : changes.changes.isEmpty
      return isPlain && !other.bases.isDisjoint(with: bases)
    }
  }

  /// Returns the fragment that stands for the overlay, if haplan cannot evaluate one of its entries.
  func unevaluatedPart(_ input: FormatInput) -> ClusterFragment? {
    let changes = OverlayChanges(of: self, input)
    guard !isComponent, let place = changes.unevaluated else { return nil }
    let span =
      place.file == file.id
      ? place : (root.entry("components") ?? root.entry("resources"))?.key.span ?? root.span
    let line = LineMap(file.bytes).position(of: Int(span.start)).line
    let target = ShellWord.quoted(directory.isEmpty ? "." : String(directory.dropLast()))
    // The message is the same wherever the repository is checked out.
    let name = file.path.fields(at: "/").suffix(2).joined(separator: "/")
    var part = ClusterFragment(format: .clusterAPI, anchor: span, isWhole: true)
    part.isPatch = true
    part.keepsBase = hasPlainSibling(input)
    part.patchedFiles = changes.changes.flatMap(\.objects).map(\.file).uniqued
    part.missingFacts = [
      MissingFact(
        unevaluated: .overlay,
        "a Kustomize entry is not evaluated (\(name):\(line))",
        at: span,
        evaluation: .command("kustomize build \(target) | haplan check -"))
    ]
    return part
  }
}

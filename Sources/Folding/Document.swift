package import ClusterModel
package import Syntax

/// What one document says of one cluster, on its way into that cluster: where it stands, and what its
/// place among the others tells. What it says is large, and shared.
package struct Document: Sendable {
  private final class Content: Sendable {
    let part: ClusterPart
    let path: String
    let root: String?
    let file: FileID

    init(_ part: ClusterPart, _ path: String, _ root: String?, _ file: FileID) {
      self.part = part
      self.file = file
      self.path = path
      self.root = root
    }
  }

  private var content: Content
  /// The machine whose part it is.
  package var machine: String?
  /// Whether nothing but the place of its file tells the machine.
  var isMachineGuessed = false
  /// Its own, and those that its place among the other documents leaves.
  var gaps: [Gap]
  /// The documents of the files that its `sources` name.
  var attached: [Document] = []
  /// The rule through which the document joined its cluster.
  var link = AssemblyRule.primary
  /// The number of control-plane machines that Terraform creates for this document's cluster.
  var provisionedCount: Int?
  /// The origin of `provisionedCount`.
  var provisionedSource: CountSource?
  /// The index of the only declared cluster that may use the document, if it was read for that one.
  package var declaredOwner: Int?

  /// `path` is that of its file, `root` the folder that was given and walked, `file` its file where the
  /// part's place is in another, which it includes.
  package init(
    _ part: ClusterPart, path: String = "", root: String? = nil, file: FileID? = nil
  ) {
    var part = part
    part.provenance.medium = PathClassifier.medium(of: path)
    part.provenance.isExplicit = root == nil
    if part.isLive, PathClassifier.isShellSource(path) { part.provenance.lower(to: .inferred) }
    content = Content(part, path, root, file ?? part.anchor.file)
    machine = part.machineStated?.value
    gaps = part.gaps
  }

  /// The same, of a cluster whose control planes have been upgraded to this version of Kubernetes.
  package func upgraded(to version: String) -> Document {
    changed { part in
      let version = Located(version, part.kubernetesVersion?.span ?? part.anchor)
      part.kubernetesVersion = version
      let masters = Set(part.nodes.map(\.name))
      part.stated.versions.removeAll {
        $0.program == .apiServer || $0.program == .kubelet && masters.contains($0.machine)
      }
      if part.stated.versions.contains(where: { $0.program == .kubelet }) {
        part.stated.versions.append(RunningVersion(.apiServer, of: "the upgraded cluster", version))
      }
      part.flagSets = part.flagSets.map { $0.version == nil ? $0 : $0.of(version: nil) }
    }
  }

  /// The same, saying something else.
  func changed(_ change: (inout ClusterPart) -> Void) -> Document {
    var part = part
    change(&part)
    var other = self
    other.content = Content(part, path, root, file)
    return other
  }

  /// What it says.
  package var part: ClusterPart { content.part }
  /// The path of its file.
  package var path: String { content.path }
  /// The number of its file.
  package var file: FileID { content.file }
  /// The folder that was given and walked; `nil` for a file given by name.
  var root: String? { content.root }
  /// Whether its file is a page, which shows a cluster to its readers.
  var isPage: Bool { part.provenance.medium == .page }
  /// Whether its file is a shell script.
  var isScript: Bool { part.provenance.medium == .script }
  /// The machine that the document names, unless that name is a variable or a command substitution.
  var machineHintName: String? {
    part.machineHint.flatMap { $0.value.contains { "$`{<".contains($0) } ? nil : $0.value }
  }
  /// The folder of its file.
  var folder: String { PathName.folder(of: path) ?? "." }
}

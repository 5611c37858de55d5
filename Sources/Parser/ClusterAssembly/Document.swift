package import ClusterModel
package import Syntax

/// A `ClusterFragment` with its path, and the facts that assembly derives from that path. The
/// fragment is large, so copies share it.
package struct Document: Sendable {
  private final class Content: Sendable {
    let part: ClusterFragment
    let path: String
    let root: String?
    let file: FileID
    /// These are stored because computing them in a loop would copy the whole fragment.
    let locatesEtcd: Bool
    let determinesMemberPlacement: Bool

    init(_ part: ClusterFragment, _ path: String, _ root: String?, _ file: FileID) {
      locatesEtcd = part.locatesEtcd
      determinesMemberPlacement = part.determinesMemberPlacement
      self.part = part
      self.file = file
      self.path = path
      self.root = root
    }
  }

  private var content: Content
  /// The machine that the document configures.
  package var machine: String?
  /// The machine from which `--ssh` read the file.
  package var host: String?
  /// The processes and addresses of `host`.
  package var hostState: HostState?
  /// The state of the collected hosts that have no config, for the load balancers that the document lists.
  package var blankHosts: [String: HostState] = [:]
  /// Whether the document was collected in this run, and so shows the present.
  package var isFresh = false
  /// The kubeconfig context of the running cluster that the document was read from.
  package var context: String?
  /// Whether `machine` is only a guess based on the path.
  var isMachineGuessed = false
  /// Whether a spec's `sources` entry says which machine the file configures.
  var isMachineDeclared = false
  /// Whether other files show that the directory of this kubeadm config is a node's.
  var isInNodeDirectory = false
  /// Whether the document is a kubeadm command, and other files may configure the API server that it starts.
  var mayRunOnConfiguredNode = false
  /// Whether a file nearby describes etcd, and may or may not belong to the document's cluster.
  var hasEtcdNearby = false
  /// The fragment's missing facts, and those found during assembly.
  var missingFacts: [MissingFact]
  /// The documents of the files that its `sources` list.
  var attached: [Document] = []
  /// The rule through which the document joined its cluster.
  var link = AssemblyRule.primary
  /// The Terraform that creates the machines of this document's cluster.
  var provisioners: [Provisioner] = []
  /// The index of the only declared cluster that may use the document, if it was read for that one.
  package var declaredOwner: Int?

  /// Creates a document. `root` is the scanned directory. Pass `file` if the fragment's anchor is
  /// in an included file rather than in the file at `path`.
  package init(
    _ part: ClusterFragment, path: String = "", root: String? = nil, file: FileID? = nil
  ) {
    var part = part
    part.provenance.medium = PathClassifier.medium(of: path)
    if part.isLive, PathClassifier.isShellSource(path) { part.provenance.lower(to: .inferred) }
    content = Content(part, path, root, file ?? part.anchor.file)
    machine = part.explicitMachine?.value
    missingFacts = part.missingFacts
  }

  /// Returns a copy in which the control plane has been upgraded to a Kubernetes version.
  package func upgraded(to version: String) -> Document {
    changed { part in
      let version = Located(version, part.kubernetesVersion?.span ?? part.anchor)
      part.kubernetesVersion = version
      part.stated.presence.awaitsUpgrade = true
      let controlPlaneNames = Set(part.nodes.map(\.name))
      part.stated.versions.removeAll {
        $0.program == .apiServer || $0.program == .kubelet && controlPlaneNames.contains($0.machine)
      }
      if part.stated.versions.contains(where: { $0.program == .kubelet }) {
        part.stated.versions.append(RunningVersion(.apiServer, of: "the upgraded cluster", version))
      }
      part.flagSets = part.flagSets.map { $0.version == nil ? $0 : $0.of(version: nil) }
    }
  }

  /// Returns a copy with a modified fragment.
  func changed(_ change: (inout ClusterFragment) -> Void) -> Document {
    var part = part
    change(&part)
    var other = self
    other.content = Content(part, path, root, file)
    return other
  }

  /// Returns a copy that a scan of `root` has found, or that was passed by name for `nil`.
  func found(in root: String?) -> Document {
    var other = self
    other.content = Content(part, path, root, file)
    return other
  }

  /// The facts in the document.
  package var part: ClusterFragment { content.part }
  /// Whether the fragment says where etcd runs.
  var locatesEtcd: Bool { content.locatesEtcd }
  /// Whether the fragment's topology determines where the etcd members run.
  var determinesMemberPlacement: Bool { content.determinesMemberPlacement }
  /// The path of its file.
  package var path: String { content.path }
  /// The ID of its file.
  package var file: FileID { content.file }
  /// The scanned directory; `nil` if the file was passed by name.
  var root: String? { content.root }
  /// Whether its file is a documentation page.
  var isPage: Bool { part.provenance.medium == .page }
  /// Whether its file is a shell script.
  var isScript: Bool { part.provenance.medium == .script }
  /// The machine that the document names, unless that name is a variable or a command substitution.
  var machineHintName: String? {
    part.machineHint.flatMap { $0.value.contains { "$`{<".contains($0) } ? nil : $0.value }
  }
  /// The directory of its file.
  var directory: String { PathName.directory(of: path) ?? "." }
}

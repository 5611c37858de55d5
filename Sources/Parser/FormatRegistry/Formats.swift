internal import ClusterStateFormats
internal import CommandFormats
internal import ComponentFormats
package import FormatSupport
internal import InstallerFormats
internal import LoadBalancerFormats
internal import ProvisioningFormats
internal import SpecFormats
package import Syntax

/// The formats that haplan reads, and the choice of those that apply to a file.
package enum Formats: FormatCatalog {
  /// The kind of file that a format applies to. Files of other kinds skip its detection entirely.
  enum FileCategory {
    /// Documents with a top-level `kind` or `apiVersion`. In the API groups under `checking`, a
    /// misspelled or missing `kind` is a problem.
    case objects(checking: [String] = [])
    /// Plain text and other data, plus scripts and documentation pages with any content.
    case others
    /// Both kinds.
    case all
    /// Files that no other format recognizes. `Formats.read` tries such a format last.
    case unclaimed
  }

  /// The formats that read a single file, in the order in which their fragments are returned.
  static let all: [(format: any Format.Type, category: FileCategory)] = [
    (HAProxyFormat.self, .all), (NginxFormat.self, .all), (KeepalivedFormat.self, .all),
    (KubeVIPFormat.self, .all), (EnvoyFormat.self, .all), (AWSFormat.self, .all),
    (TerraformFormat.self, .all), (HaplanFormat.self, .objects()),
    (KubeadmFormat.self, .objects(checking: [KubeadmKind.group])),
    (StaticPodFormat.self, .all), (SystemdUnitFormat.self, .others),
    (CommandLineFormat.self, .others), (CloudInitFormat.self, .others),
    (KopsFormat.self, .objects(checking: KopsFormat.groups)),
    (
      ClusterAPIFormat.self,
      .objects(checking: [ClusterAPIObject.group, ClusterAPIObject.controlPlaneGroup])
    ), (KindFormat.self, .objects()), (K3sFormat.self, .others),
    (TalosFormat.self, .all), (OpenShiftFormat.self, .objects(checking: [OpenShiftFormat.group])),
    (EtcdConfigFormat.self, .others),
    (EnvironmentFileFormat.self, .others), (ArgumentFileFormat.self, .others),
    (ComponentConfigFormat.self, .objects()), (AnsibleInventoryFormat.self, .others),
    (K0sctlFormat.self, .objects(checking: [K0sctlFormat.group])), (RKEFormat.self, .others),
    (KubeKeyFormat.self, .objects(checking: [KubeKeyFormat.group])),
    (KubeOneFormat.self, .objects(checking: KubeOneFormat.groups)), (SealosFormat.self, .objects()),
    (MachinePoolFormat.self, .all),
    (ManagedFormat.self, .objects()), (NodeDumpFormat.self, .all), (NodeTableFormat.self, .others),
    (DescribeFormat.self, .others), (PresenceFormat.self, .objects()),
    (EtcdObjectsFormat.self, .objects()), (EtcdOperatorFormat.self, .all),
    (EtcdMembersFormat.self, .others),
    (ProcessListFormat.self, .others), (ServiceLogFormat.self, .others),
    (InspectFormat.self, .others), (DqliteFormat.self, .others), (ComposeFormat.self, .others),
    (ServerTableFormat.self, .others), (ShellListFormat.self, .others),
    (KubeVIPCommandFormat.self, .others),
    (CertificateReportFormat.self, .all), (SnapshotFormat.self, .objects()),
    (DescriptionFormat.self, .unclaimed),
  ]

  /// The signatures of the formats, and of everything else that reads a file.
  package static let signatures = Signature(
    all.map { $0.format.signature } + [
      TerraformScripts.signature, ObjectReader.signature, ClientReader.signature,
      KindSpelling.signature, OutputCleaner.signature,
    ])

  /// The scanner for the words of `signatures`.
  package static let scanner = WordScanner(signatures.words)

  /// Returns the formats that apply to this kind of file and detect it.
  package static func detected(in input: FormatInput) -> [any Format.Type] {
    input.hasOnlySpecs ? [HaplanFormat.self] : detected(in: input, among: all)
  }

  static func detected(
    in input: FormatInput, among entries: [(format: any Format.Type, category: FileCategory)]
  ) -> [any Format.Type] {
    entries.filter { $0.category.includes(input) && input.mayBe($0.format) }.map { $0.format }
  }

  /// Returns whether a format with this trait detects the file.
  package static func detects(_ input: FormatInput, as trait: ReaderTrait) -> Bool {
    all.contains { $0.format.traits.contains(trait) && input.mayBe($0.format) }
  }

  /// Whether the file may describe a transient state, as logs and Compose files do.
  package static func isTransient(_ input: FormatInput) -> Bool {
    input.mayBe(ServiceLogFormat.self) || input.mayBe(ComposeFormat.self)
  }

  /// Whether any format detects the file with certainty, regardless of what reading it yields.
  package static func isCertain(_ input: FormatInput) -> Bool {
    !input.isPage && detected(in: input).contains { $0.detect(input) == .certain }
      && !input.looksLikeScript
  }
}

extension Formats.FileCategory {
  func includes(_ input: FormatInput) -> Bool {
    switch self {
    case .all: !input.isShellScript
    case .objects:
      (input.hasObjects || input.matches(Kustomization.signature)) && !input.isShellScript
    case .others: !input.hasObjects || input.looksLikeScript
    case .unclaimed: false
    }
  }
}

extension FormatInput {
  /// Creates an input that every format may read. `companions` provides access to nearby files.
  package convenience init(_ file: SourceFile, companions: (any Companions)? = nil) {
    self.init(file, formats: Formats.self, companions: companions)
  }
}

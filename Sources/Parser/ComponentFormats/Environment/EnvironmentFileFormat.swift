internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Environment files that hold etcd variables or a Kubernetes component's flags. If the input
/// includes the unit that uses the file, the unit's reader reads it instead.
package enum EnvironmentFileFormat: Format {
  package static let signature: Signature = .any("ETCD_", "KUBE_")
  package static let traits: [ReaderTrait] = [.embeddedOnlyAsFile]

  package static func detect(_ input: FormatInput) -> Detection {
    guard !input.looksLikeJSON, !input.outline.hasObjects,
      !["yaml", "yml"].contains(input.fileExtension),
      !input.looksLikeScript,
      // A `.env` file usually belongs to an application, which may have its own etcd.
      !input.file.name.hasPrefix(".env") || input.contains("ETCD_INITIAL_CLUSTER=")
    else { return .none }
    return EnvironmentVariables(input.file).hasDistinctiveContent ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let variables = EnvironmentVariables(input.file)
    guard variables.hasDistinctiveContent else { return result }
    result.isRecognized = true
    result.template = input.controlFlow
    let facts = FactReader(input, isRunnable: true)
    result.parts = variables.flagSets(facts: facts).map {
      ComponentFacts.part(of: [$0], file: input.file)
    }
    if !result.parts.isEmpty {
      facts.moveMarksAndMissingFacts(to: &result.parts[0])
    }
    return result
  }
}

/// The variables of an environment file, and the components that they are for.
struct EnvironmentVariables {
  /// The variables that each identify an etcd environment file.
  private static let identifyingVariables: Set<String> = [
    "ETCD_INITIAL_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE", "ETCD_LISTEN_PEER_URLS",
    "ETCD_LISTEN_CLIENT_URLS", "ETCD_ADVERTISE_CLIENT_URLS", "ETCD_INITIAL_ADVERTISE_PEER_URLS",
    "ETCD_HEARTBEAT_INTERVAL", "ETCD_ELECTION_TIMEOUT", "ETCD_CONFIG_FILE",
  ]

  private let assignments: [EnvironmentAssignment]

  init(_ file: SourceFile) { assignments = EnvironmentAssignment.read(file: MappedText(file)) }

  /// Whether the file configures a control-plane component.
  var hasDistinctiveContent: Bool {
    assignments.contains { Self.identifyingVariables.contains($0.name) || Self.containsFlags($0) }
  }

  /// Returns whether a `KUBE_…` variable holds flags or is an empty `_ARGS`, as in the RPM
  /// packages.
  private static func containsFlags(_ assignment: EnvironmentAssignment) -> Bool {
    guard assignment.name.hasPrefix("KUBE_") else { return false }
    let text = assignment.value.string.drop { $0 == " " || $0 == "\n" || $0 == "\\" }
    return text.hasPrefix("--") || (text.isEmpty && assignment.name.hasSuffix("_ARGS"))
  }

  /// Returns each component's flags. The unit may set more.
  func flagSets(facts: FactReader) -> [FlagSet] {
    let absence = FlagSet.Absence.isUnknown("the unit that reads this file may set more flags")
    var sets: [FlagSet] = []
    if assignments.contains(where: { Self.identifyingVariables.contains($0.name) }),
      let set = EtcdEnvironment.flagSet(of: assignments, facts: facts)
    {
      sets.append(set.withAbsence(absence))
    }
    for component in Component.allCases {
      let own = assignments.filter { Self.component(of: $0.name) == component }
      guard let first = own.first else { continue }
      var reader = ArgumentReader(component: component, facts: facts)
      for assignment in own where Self.containsFlags(assignment) {
        reader.read(Self.words(assignment)[...])
      }
      sets.append(
        FlagSet(
          component: component, flags: reader.flags, absence: absence, style: .commandLine,
          anchor: first.nameSpan, format: .environmentFile))
    }
    return sets
  }

  /// Splits a value into words as systemd splits `$NAME`, with shell-style quoting.
  private static func words(_ assignment: EnvironmentAssignment) -> [CommandWord] {
    (ShellScript(assignment.value).commands.first?.words ?? []).map(CommandWord.init)
  }

  /// Returns the component that a variable configures, going by the names in the RPM packages and
  /// common guides. Returns `nil` for a shared variable, such as `KUBE_LOGTOSTDERR`.
  private static func component(of name: String) -> Component? {
    guard name.hasPrefix("KUBE_") else { return nil }
    if name.hasSubstring("CONTROLLER") { return .controllerManager }
    if name.hasSubstring("SCHEDULER") { return .scheduler }
    let isServer =
      name.hasPrefix("KUBE_API") || name == "KUBE_ETCD_SERVERS" || name == "KUBE_SERVICE_ADDRESSES"
      || name == "KUBE_ADMISSION_CONTROL"
    return isServer ? .apiServer : nil
  }
}

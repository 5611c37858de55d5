internal import ClusterModel
internal import Syntax

/// Environment files of control-plane units, given without the unit: variables that etcd reads, and
/// variables that hold flags of a Kubernetes component. Where their unit is given too, it reads
/// them.
package enum EnvironmentFileFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
    guard !input.looksLikeJSON, !input.outline.hasObjects, !["yaml", "yml"].contains(input.ending),
      input.contains("ETCD_") || input.contains("KUBE_"), !input.looksLikeScript,
      // An application's containers read such a file, and may have an etcd among them.
      !input.file.name.hasPrefix(".env") || input.contains("ETCD_INITIAL_CLUSTER=")
    else { return .none }
    return EnvironmentVariables(input.file).isTelling ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let variables = EnvironmentVariables(input.file)
    guard variables.isTelling else { return result }
    result.isRecognised = true
    result.template = input.controlFlow
    let facts = FactReader(input, isRunnable: true)
    result.parts = variables.flagSets(facts: facts).map {
      ComponentFacts.part(of: [$0], file: input.file)
    }
    if !result.parts.isEmpty {
      facts.give(to: &result.parts[0])
    }
    return result
  }
}

/// The variables of an environment file, and the components that they are for.
struct EnvironmentVariables {
  /// Variables of which one is enough to tell that a file is etcd's.
  private static let telling: Set<String> = [
    "ETCD_INITIAL_CLUSTER", "ETCD_INITIAL_CLUSTER_STATE", "ETCD_LISTEN_PEER_URLS",
    "ETCD_LISTEN_CLIENT_URLS", "ETCD_ADVERTISE_CLIENT_URLS", "ETCD_INITIAL_ADVERTISE_PEER_URLS",
    "ETCD_HEARTBEAT_INTERVAL", "ETCD_ELECTION_TIMEOUT", "ETCD_CONFIG_FILE",
  ]

  private let assignments: [EnvironmentAssignment]

  init(_ file: SourceFile) { assignments = EnvironmentAssignment.read(file: MappedText(file)) }

  /// Whether a control-plane unit reads such a file.
  var isTelling: Bool {
    assignments.contains { Self.telling.contains($0.name) || Self.holdsFlags($0) }
  }

  /// `KUBE_…` with flags in it, or empty: the files of the RPM packages and their likes.
  private static func holdsFlags(_ assignment: EnvironmentAssignment) -> Bool {
    guard assignment.name.hasPrefix("KUBE_") else { return false }
    let text = assignment.value.string.drop { $0 == " " || $0 == "\n" || $0 == "\\" }
    return text.hasPrefix("--") || (text.isEmpty && assignment.name.hasSuffix("_ARGS"))
  }

  /// The flags of each component. What else the unit gives is not known.
  func flagSets(facts: FactReader) -> [FlagSet] {
    let absence = FlagSet.Absence.isUnknown("the unit that reads this file may set more flags")
    var sets: [FlagSet] = []
    if assignments.contains(where: { Self.telling.contains($0.name) }),
      let set = EtcdEnvironment.flagSet(of: assignments, facts: facts)
    {
      sets.append(set.withAbsence(absence))
    }
    for component in Component.allCases {
      let own = assignments.filter { Self.component(of: $0.name) == component }
      guard let first = own.first else { continue }
      var reader = ArgumentReader(component: component, facts: facts)
      for assignment in own where Self.holdsFlags(assignment) {
        reader.read(Self.words(assignment)[...])
      }
      sets.append(
        FlagSet(
          component: component, flags: reader.flags, absence: absence, style: .commandLine,
          anchor: first.nameSpan, format: .environmentFile))
    }
    return sets
  }

  /// The words as systemd splits a variable that stands alone, quotes inside it as a shell's.
  private static func words(_ assignment: EnvironmentAssignment) -> [CommandWord] {
    (ShellScript(assignment.value).commands.first?.words ?? []).map(CommandWord.init)
  }

  /// The component whose flags a variable holds, by the names that the RPM packages and the common
  /// guides use; `nil` for what several share, such as KUBE_LOGTOSTDERR.
  private static func component(of name: String) -> Component? {
    guard name.hasPrefix("KUBE_") else { return nil }
    if name.contains("CONTROLLER") { return .controllerManager }
    if name.contains("SCHEDULER") { return .scheduler }
    let isServer =
      name.hasPrefix("KUBE_API") || name == "KUBE_ETCD_SERVERS" || name == "KUBE_SERVICE_ADDRESSES"
      || name == "KUBE_ADMISSION_CONTROL"
    return isServer ? .apiServer : nil
  }
}

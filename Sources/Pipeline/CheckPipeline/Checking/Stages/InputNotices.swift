internal import ClusterAssembly
internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// The notices that account for the files without a verdict.
extension FileOutcomes {
  /// Returns the notices on how the files were used: those that were left out, placed on a guess or skipped,
  /// and those with slips.
  func notices(of assembly: Assembly, skipped: SkippedFiles) -> [Notice] {
    var notices = assembly.objects.notices
    notices += ignoredFileNotices
    notices += Notices.lines(forCounts: exclusions.filter(\.keepsCount))
    notices += exclusionNotices(of: assembly, skipped: skipped)
    notices += assembly.notices
    notices += lintedOnlyNotices(hasClusters: !assembly.clusters.isEmpty)

    if !unplacedClients.isEmpty {
      let paths = Notices.list(unplacedClients.map(\.path))
      notices.append(Notice("ignored \(paths): the client's address is in no single cluster"))
    }

    // Skipped files, and unused examples and backups, are not worth a format's notices.
    let formatMessages = inputs.filter(\.isInUse).flatMap(\.notices)
    notices += formatMessages.uniqued.map { Notice($0) }

    if lacksFacts {
      // Without this notice, the run would pass with no verdict and no explanation.
      let paths = Notices.list(inputs.filter(\.isRecognized).map(\.file.path))
      notices.append(
        Notice(
          "found no cluster in \(paths), so fault tolerance was not "
            + "checked; declare the cluster under `clusters` in .haplan.yaml"))
    }
    return notices + skippedFileNotices(skipped)
  }

  /// The notices about the named files that were ignored: one for each that holds a known error message,
  /// and one for all others.
  private var ignoredFileNotices: [Notice] {
    var notices: [Notice] = []
    var unrelatedNames: [String] = []
    for file in ignored {
      let mayBeSavedOutput = PathClassifier.isPlainText(file.path) || file.name.hasSuffix(".log")
      if mayBeSavedOutput, let error = file.knownError()?.value {
        notices.append(
          Notice("the error in \(file.name) means that \(error.meaning); \(error.next())"))
      } else {
        unrelatedNames.append(file.name)
      }
    }

    if !unrelatedNames.isEmpty {
      let names = Notices.list(unrelatedNames)
      notices.append(Notice("ignored \(names): \(AssemblyRule.unrecognized.reason)"))
    }
    return notices
  }

  /// Returns a notice and a detail for each rule that excluded facts, unless it has no files for them.
  private func exclusionNotices(of assembly: Assembly, skipped: SkippedFiles) -> [Notice] {
    let relevant = exclusions.filter {
      !$0.documents.isEmpty && !$0.disposition.rule.isLossless && !$0.keepsCount
    }
    let byRule = Dictionary(grouping: relevant, by: \.disposition.rule)

    return AssemblyRule.allCases.flatMap { rule in
      skipped.notices(for: byRule[rule] ?? [], file: { ($0.file, $0.path) }) { exclusions, list in
        // If assembly gave a file a role, the notice says that only part of it was ignored.
        Notices.line(
          for: exclusions, rule: rule, isUsed: { assembly.dispositions[$0] != nil }, list: list)
      }
    }
  }

  /// Returns the notices for the skipped templates and the encrypted files.
  private func skippedFileNotices(_ skipped: SkippedFiles) -> [Notice] {
    [AssemblyRule.template, .encrypted].flatMap { rule in
      let files = inputs.filter { $0.skipRule == rule }.map(\.file)
      return skipped.notices(for: files, file: { ($0.id, $0.path) }) { files, list in
        Notice("skipped \(list(files.map(\.path))): \(rule.reason)", rules: [rule])
      }
    }
  }

  /// Returns the notices for the files that were checked without a verdict. Beside a cluster, only a load balancer
  /// or a script is worth one, because it may belong to that cluster or to another.
  private func lintedOnlyNotices(hasClusters: Bool) -> [Notice] {
    func isDetail(_ file: (path: String, rule: AssemblyRule)) -> Bool {
      hasClusters && ![.loadBalancerOnly, .script].contains(file.rule)
    }
    return [
      Notices.line(forLintedOnly: lintedOnly.filter { !isDetail($0) }),
      Notices.line(forLintedOnly: lintedOnly.filter(isDetail))?.asDetail(),
    ].compactMap(\.self)
  }

  /// Returns one notice for the files that `.haplan.yaml` lists under `clusters`, but that were not
  /// recognized as control-plane config.
  func notices(forListed declarations: Declarations) -> [Notice] {
    // A companion is read with another input, as group_vars are with an inventory. It is not
    // recognized on its own, but is in use, so it is correct to list it.
    let companions = Set(inputs.flatMap(\.readWith))
    let unrecognized = inputs.filter { input in
      let isListed = declarations.uses[input.file.id]?.isListed == true
      return isListed && !input.isRecognized && !companions.contains(input.file.id)
    }
    guard !unrecognized.isEmpty else { return [] }

    let paths = Notices.list(unrecognized.map(\.file.path))
    return [Notice("found no control-plane config in \(paths), listed under `clusters`")]
  }

  /// Returns the notices about files that may describe more than was read from them.
  func hints(besides models: ClusterModels) -> [Notice] {
    var hints: [String] = []
    let hasModels = !models.clusters.isEmpty || !models.incompleteClusters.isEmpty
    if hasModels {
      // A possible agent may be missing from the node count of a model.
      let isCountOpen = models.all.contains { $0.controlPlaneBasis != .stated }
      if let agentHint, isCountOpen { hints.append(agentHint) }
    } else if let input = inputs.first(where: { !$0.notes.isEmpty }) {
      // A note about skipped content may explain why nothing was found.
      hints.append("\(input.file.path): \(input.notes[0])")
    }

    // An inventory may explain why there is no verdict. Certificates need a cluster to belong to.
    if models.clusters.isEmpty {
      if let inventoryHint { hints.append(inventoryHint) }
    } else if let certificateHint {
      hints.append(certificateHint)
    }

    hints += inputs.compactMap(Self.damageHint)
    return hints.map { Notice($0) }
  }

  /// The scanned files that were not checked, although they may describe a cluster.
  var possibleClusters: [FileReading] {
    // `nearMiss` is the reason why such a file was not checked.
    let nearMisses = inputs.filter { $0.nearMiss != nil && $0.isInUse }
    if nearMisses.isEmpty { return [] }

    // A companion was checked as part of the file that refers to it.
    let companions = inputs.companions
    return nearMisses.filter { !companions.contains($0.file.id) }
  }

  /// Names the certificates whose file name appears in a flag, but that were read neither on their own
  /// nor as a companion of another input.
  private var certificateHint: String? {
    let certificates = inputs.filter { input in
      !input.isRecognized && input.isInUse
        && input.file.bytes.starts(with: "-----BEGIN CERTIFICATE".utf8)
    }
    guard !certificates.isEmpty else { return nil }

    // A flag has the path on the machine, so only the file names can be compared.
    let flags = inputs.flatMap(\.documents).flatMap(\.part.flagSets).flatMap(\.flags)
    let fileNamesInFlags = Set(flags.compactMap(\.text).map { PathName.base($0) })
    let companions = inputs.companions
    let unused = certificates.filter { certificate in
      fileNamesInFlags.contains(certificate.file.name) && !companions.contains(certificate.file.id)
    }
    guard !unused.isEmpty else { return nil }

    let paths = Notices.list(unused.map(\.file.path))
    return "ignored \(paths): no file says which machine has this certificate; "
      + "to check the installed ones, pass --ssh"
  }

  /// Names the k3s and RKE2 configs that only join a server, because they may belong to servers too.
  private var agentHint: String? {
    let agents = inputs.filter { $0.skipCause == .possibleAgent }
    guard !agents.isEmpty else { return nil }
    let paths = Words.truncated(agents.map(\.file.path), after: 1)
    return "did not count \(paths) as a server, because such a config may belong to an agent; "
      + "to confirm, add the output of `kubectl get nodes`"
  }

  /// Names the Ansible inventories that have no known control-plane group, and says how to declare one.
  private var inventoryHint: String? {
    let inventories = UngroupedInventory.all(in: inputs)
    guard let first = inventories.first else { return nil }

    let paths = Notices.list(inventories.map(\.file.path))
    if inventories.count > 1 {
      return "found no known control-plane group in the Ansible inventories "
        + "\(paths); to declare one, run `haplan init --clusters`"
    }
    return "found no known control-plane group in the Ansible inventory "
      + "\(paths), which has \(first.groupList); to declare one, add "
      + "`\(first.declaration)` to .haplan.yaml"
  }

  /// Returns a hint if a file mentions a `…WebhookConfiguration` or an `EncryptionConfiguration`, but
  /// was passed over because its syntax is damaged.
  private static func damageHint(for reading: FileReading) -> String? {
    // A recognized file reports its own problems, and examples and docs are never deployed.
    let isExampleOrDocs = reading.limit <= .sample
    guard !reading.isRecognized, !isExampleOrDocs else { return nil }

    // This runs for most files of a scan, so one search for the suffix of the two kinds comes first.
    guard reading.file.bytes.contains("Configuration") else { return nil }
    let input = FormatInput(reading.file)
    guard input.contains("WebhookConfiguration") || input.contains("EncryptionConfiguration") else {
      return nil
    }

    // Only a YAML or JSON file that is neither a backup nor a template is expected to parse.
    let isYAMLOrJSON = [".yaml", ".yml", ".json"].contains(where: reading.file.name.hasSuffix)
    guard isYAMLOrJSON, reading.backup == nil, !input.contains("{{") else { return nil }

    if let problem = FileReading.problemOfUnsupported(input) {
      return "skipped \(reading.file.path): \(problem.message)"
    }
    // YAML does not treat a no-break space as whitespace, so the file can parse and lose its keys.
    // If any webhook was read, the file was not skipped. Encryption providers get no such test.
    if input.contains("\u{A0}"), reading.objects.webhooks.isEmpty {
      return "skipped \(reading.file.path): it contains a no-break space (U+00A0)"
    }
    return nil
  }
}

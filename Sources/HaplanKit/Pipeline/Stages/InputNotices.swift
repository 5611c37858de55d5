internal import ClusterAssembly
internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// The notices that account for the files without a verdict.
extension FileOutcomes {
  /// Returns the notices about the files that assembly left out or placed on a guess, and about skipped ones.
  func notices(of assembly: Assembly) -> [Notice] {
    func list(_ readings: [FileReading]) -> String { Notices.list(readings.map(\.file.path)) }
    var notices = assembly.objects.notices
    var unrelated: [String] = []
    for file in ignored {
      if PathClassifier.isPlainText(file.path) || file.name.hasSuffix(".log"),
        let error = file.knownError()?.value
      {
        notices.append(
          Notice("the error in \(file.name) means that \(error.meaning); \(error.next())"))
      } else {
        unrelated.append(file.name)
      }
    }
    if !unrelated.isEmpty {
      let names = Notices.list(unrelated)
      notices.append(Notice("ignored \(names): \(AssemblyRule.unrecognized.reason)"))
    }
    notices += Notices.lines(for: exclusions) { assembly.dispositions[$0] != nil }
    notices += assembly.notices + [Notices.line(forLintedOnly: lintedOnly)].compactMap(\.self)
    if !unplacedClients.isEmpty {
      let paths = Notices.list(unplacedClients.map(\.path))
      notices.append(Notice("ignored \(paths): the client's address is in no single cluster"))
    }
    notices += inputs.filter(\.isInUse).flatMap(\.notices).uniqued.map { Notice($0) }
    if lacksFacts {
      // Without this notice, the run would pass with no verdict and no explanation.
      notices.append(
        Notice(
          "found no cluster in \(list(inputs.filter(\.isRecognized))), so fault tolerance was not "
            + "checked; declare the cluster under `clusters` in .haplan.yaml"))
    }
    for rule in [AssemblyRule.template, .encrypted] {
      let skipped = inputs.filter { $0.skipRule == rule }
      guard !skipped.isEmpty else { continue }
      notices.append(Notice("skipped \(list(skipped)): \(rule.reason)", rules: [rule]))
    }
    return notices
  }

  /// Returns the notice for the files that `clusters` lists and that have no facts.
  func notices(forListed declarations: Declarations) -> [Notice] {
    let companions = Set(inputs.flatMap(\.readWith))
    let unread = inputs.filter {
      declarations.uses[$0.file.id]?.isListed == true && !$0.isRecognized
        && !companions.contains($0.file.id)
    }
    guard !unread.isEmpty else { return [] }
    let paths = Notices.list(unread.map(\.file.path))
    return [Notice("found no control-plane config in \(paths), listed under `clusters`")]
  }

  /// Returns the notices about files that may describe more than was read from them.
  func hints(besides models: ClusterModels) -> [Notice] {
    let hasModels = !models.clusters.isEmpty || !models.incompleteClusters.isEmpty
    let open = hasModels ? nil : inputs.first { !$0.notes.isEmpty }
    let lines =
      [
        open.map { "\($0.file.path): \($0.notes[0])" }, hasModels ? agentHint : nil,
        models.clusters.isEmpty ? inventoryHint : certificateHint,
      ] + inputs.map(Self.damageHint)
    return lines.compactMap { $0.map { Notice($0) } }
  }

  /// The scanned files that were not checked, although they may describe a cluster.
  var possibleClusters: [FileReading] {
    let all = inputs.filter { $0.nearMiss != nil && $0.isInUse }
    let companions = all.isEmpty ? [] : inputs.companions
    return all.filter { !companions.contains($0.file.id) }
  }

  /// Names the unused certificates whose file name appears in a flag.
  private var certificateHint: String? {
    let unused = inputs.filter {
      !$0.isRecognized && $0.isInUse && $0.file.bytes.starts(with: "-----BEGIN CERTIFICATE".utf8)
    }
    guard !unused.isEmpty else { return nil }
    let flags = inputs.flatMap(\.documents).flatMap(\.part.flagSets).flatMap(\.flags)
    let names = Set(flags.compactMap(\.text).map { PathName.base($0) })
    let companions = inputs.companions
    let paths = unused.filter { names.contains($0.file.name) && !companions.contains($0.file.id) }
      .map(\.file.path)
    guard !paths.isEmpty else { return nil }
    return "ignored \(Notices.list(paths)): no file says which machine has this certificate; "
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

  /// Names the Ansible inventories that have no known control-plane group, with the line that declares one.
  private var inventoryHint: String? {
    let all = UngroupedInventory.all(in: inputs)
    guard let first = all.first else { return nil }
    guard all.count == 1 else {
      return "found no known control-plane group in the Ansible inventories "
        + "\(Notices.list(all.map(\.file.path))); to declare one, run `haplan init --clusters`"
    }
    return "found no known control-plane group in the Ansible inventory "
      + "\(Notices.list(all.map(\.file.path))), which has \(first.groupList); to declare one, add "
      + "`\(first.declaration)` to .haplan.yaml"
  }

  /// Names a scanned file whose webhooks or encryption providers are lost to a damaged syntax.
  private static func damageHint(for reading: FileReading) -> String? {
    guard !reading.isRecognized, reading.limit > .sample,
      reading.file.bytes.contains("Configuration")
    else { return nil }
    let input = FormatInput(reading.file)
    guard input.contains("WebhookConfiguration") || input.contains("EncryptionConfiguration"),
      reading.backup == nil, !input.contains("{{"),
      [".yaml", ".yml", ".json"].contains(where: reading.file.name.hasSuffix),
      let reason = FileReading.problemOfUnsupported(input)?.message
        ?? (input.contains("\u{A0}") && reading.objects.webhooks.isEmpty
          ? "it contains a no-break space (U+00A0)" : nil)
    else { return nil }
    return "skipped \(reading.file.path): \(reason)"
  }
}

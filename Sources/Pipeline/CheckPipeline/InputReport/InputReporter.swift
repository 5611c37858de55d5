internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
package import Reports
internal import Syntax

/// Reports which files were read, their formats, and which facts are missing.
package enum InputReporter {
  /// Returns the report for `inputs`.
  package static func report(of reading: Reading) -> InputsReport {
    let index = FragmentIndex(reading)
    // A playbook is not a description, but an inventory may have been read with it.
    let companions = Set(reading.inputs.flatMap(\.readWith))
    let ours = reading.inputs.filter {
      $0.isRecognized || index.includingFiles[$0.file.id] != nil
        || !$0.outcomes.isEmpty && !companions.contains($0.file.id)
    }
    let inputs = ours.map { input($0, index, reading) }
    let known = Set(inputs.map(\.path))
    let unreadable = reading.problems.filter { !known.contains($0.path) }.map { problem in
      var input = InputsReport.Input(path: problem.path, status: .problem)
      input.problems = [problem.problem]
      return input
    }
    return InputsReport(
      inputs: (inputs + unreadable + skipped(reading)).sorted {
        ByteSearch.isOrdered($0.path, $1.path)
      },
      clusters: reading.describedClusters.map { cluster in self.cluster(cluster, reading) },
      unrelatedFileCount: reading.inputs.count - companions.union(ours.map(\.file.id)).count,
      files: reading.files)
  }

  /// Returns the files that were removed from the inputs, and the directories that were not read.
  private static func skipped(_ reading: Reading) -> [InputsReport.Input] {
    let used = Set(reading.inputs.map(\.file.id))
    let files = reading.dispositions.compactMap { id, disposition in
      used.contains(id) ? nil : reading.file(id).map { ($0.path, disposition) }
    }
    return (files + reading.unreadDirectories.all.map { ($0.path, Disposition(.ignored, $0.rule)) })
      .map {
        var input = InputsReport.Input(path: $0, status: .skipped)
        input.reason = $1.rule.reason
        input.disposition = reported($1)
        return input
      }
  }

  private static func reported(_ disposition: Disposition) -> InputsReport.Disposition {
    InputsReport.Disposition(
      outcome: InputsReport.Outcome(rawValue: disposition.outcome.rawValue) ?? .ignored,
      rule: disposition.rule.rawValue, reason: disposition.rule.reason,
      supersededBy: disposition.supersededBy)
  }

  private static func cluster(_ cluster: Cluster, _ reading: Reading) -> InputsReport.Cluster {
    let assessment = Assessment(cluster)
    return (
      cluster.name, cluster.files.compactMap { reading.file($0)?.path }, assessment.verdict,
      assessment.unknowns.map { missingFactEntry($0, step: assessment.step(providing: $0)) }
    )
  }

  private static func missingFactEntry(_ missing: MissingFact, step: NextStep?)
    -> InputsReport.MissingFact
  {
    InputsReport.MissingFact(
      about: missing.about, fact: missing.fact, message: missing.message,
      hint: step?.textWithLine, span: missing.span)
  }

  private static func input(
    _ read: FileReading, _ index: FragmentIndex, _ reading: Reading
  ) -> InputsReport.Input {
    let includingFiles = index.includingFiles[read.file.id] ?? []
    var status = InputsReport.Status.read
    if !read.problems.isEmpty { status = .problem }
    if read.skipReason != nil { status = .skipped }
    if status == .read, !includingFiles.isEmpty { status = .readWith }
    var input = InputsReport.Input(path: read.file.path, status: status)
    input.reason = read.skipReason
    if status == .readWith {
      let names = includingFiles.compactMap { reading.file($0)?.path }
      input.reason = "read with \(names.joined(separator: ", "))"
    }
    // A file that is read with another one shares its outcome.
    let own = reading.dispositions[read.file.id]
    let inherited = includingFiles.first.flatMap { reading.dispositions[$0] }
      .map { Disposition($0.outcome, .included, supersededBy: $0.supersededBy) }
    input.disposition = (own == nil || own?.rule == .included ? inherited ?? own : own).map(
      reported)
    input.problems = read.problems
    input.clusters = index.clusters[read.file.id] ?? []
    input.machines = reading.machines[read.file.id] ?? []
    if !read.isRecognized, includingFiles.isEmpty, let outcome = read.outcomes.first {
      input = InputsReport.Input(path: read.file.path, status: .skipped)
      input.reason = read.nearMiss ?? AssemblyRule.unrecognized.reason
      input.disposition = InputsReport.Disposition(
        outcome: .ignored, rule: AssemblyRule.unrecognized.rawValue,
        reason: outcome.evidence + (read.nearMiss.map { ". It \($0)" } ?? ""), supersededBy: nil)
      return input
    }
    describe(&input, index.parts[read.file.id] ?? [], read)
    return input
  }

  private static func describe(
    _ input: inout InputsReport.Input, _ parts: [ClusterFragment], _ read: FileReading
  ) {
    let kinds = kinds(of: read.file)
    input.formats = parts.map(\.format).uniqued.map { format in
      let own = parts.filter { $0.format == format }
      let evidence =
        own.contains(where: \.stated.isDescription)
        ? read.outcomes.first { $0.kind == .used }?.evidence : nil
      return (
        format.rawValue, evidence.map { "a description of a cluster: \($0)" } ?? reason(own, kinds)
      )
    }
    let machine = input.machines.count == 1 ? input.machines.first : nil
    for part in parts {
      input.facts += FragmentFactList(part, machine: machine).facts
      input.missing += part.missingFacts.map { missingFactEntry($0, step: nil) }
      input.notUnderstood +=
        part.stated.marks.compactMap(notUnderstood) + part.flagSets.flatMap(unknownFlags)
    }
    let otherDocument = parts.isEmpty ? nil : read.nearMiss.map { "another document \($0)" }
    input.notUnderstood += (read.notes + [otherDocument].compactMap(\.self)).map {
      note in
      .init(about: "file", fact: "note", message: note, hint: nil, span: nil)
    }
    (input.facts, input.missing) = (input.facts.uniqued, input.missing.uniqued)
    var places: Set<Span> = []
    input.notUnderstood = input.notUnderstood.filter { entry in
      entry.span.map { places.insert($0).inserted } ?? true
    }
  }

  private static func notUnderstood(_ mark: TextMark) -> InputsReport.MissingFact? {
    let what: String
    switch mark.kind {
    case .placeholder, .madeUp: what = "`\(mark.text.prefix(60))` looks like a placeholder"
    case .commandBreak(let component, let cause):
      what =
        "\(cause == .doubledBackslash ? "`\\\\`" : "this line") ends the \(component.program) "
        + "command, so the arguments after it are not passed"
    case .scriptBreak: what = "this line ends the command, so the arguments after it are not passed"
    case .configurationVersion, .kubeadmGate, .manifestCopy, .kubeletFlag, .kubeletGate,
      .serverSetting, .recoveredKey:
      return nil
    case .refusedValue: what = "kubeadm rejects `\(mark.text.prefix(60))`"
    case .misspelledFlag(let program, _):
      what = "`\(mark.text.prefix(60))` is not a flag of \(program)"
    case .ignoredSetting(let why, _), .upgradeBlocker(let why), .unfamiliar(let why): what = why
    case .overruledFlag: what = "--\(mark.text) is ignored because a config file is used"
    case .ignoredKey, .keyOfOtherVersion: what = "`\(mark.text.prefix(60))` is not a valid key here"
    case .unreadKey: what = "`\(mark.text)` was not read"
    case .ignoredPatch: what = "the patch and the config use different API versions"
    case .refusedArgument(let component, _):
      what = "`\(mark.text.prefix(60))` is not a flag of \(component.program)"
    }
    return .init(about: "file", fact: "value", message: what, hint: nil, span: mark.span)
  }

  /// Returns the flags whose values are unknown, and an entry if the flag set may be incomplete.
  private static func unknownFlags(_ set: FlagSet) -> [InputsReport.MissingFact] {
    var missingFacts = set.flags.compactMap { flag -> InputsReport.MissingFact? in
      guard case .unknown(let reason) = flag.value, set.style != .derived else { return nil }
      return .init(
        about: set.component.program, fact: flag.name, message: "--\(flag.name): \(reason)",
        hint: nil, span: flag.valueSpan)
    }
    if case .isUnknown(let reason) = set.absence, set.style != .derived {
      missingFacts.append(
        .init(
          about: set.component.program, fact: "flags",
          message: "\(set.component.program) may have more flags: \(reason)", hint: nil,
          span: set.anchor))
    }
    return missingFacts
  }

  // MARK: Detection reasons

  /// Returns up to four distinct object kinds, such as `Cluster in kops.k8s.io/v1alpha2`.
  private static func kinds(of file: SourceFile) -> [String] {
    let documents = FormatInput(file).outline.documents.filter { !$0.kind.isEmpty }
    let kinds = documents.map { document in
      document.apiVersion.isEmpty ? document.kind : "\(document.kind) in \(document.apiVersion)"
    }
    return Array(kinds.uniqued.prefix(4))
  }

  private static func reason(_ parts: [ClusterFragment], _ kinds: [String]) -> String {
    if !kinds.isEmpty { return "kind \(kinds.joined(separator: ", "))" }
    let programs = parts.flatMap(\.flagSets).map(\.component.program).uniqued
    if !programs.isEmpty { return "runs \(programs.joined(separator: ", "))" }
    let listed = parts.flatMap(\.balancers).flatMap { $0.backends?.value ?? [] }
    let backends = Set(listed.map(\.text.value)).count
    if backends > 0 { return "routes to \(Words.counted(backends, "API server"))" }
    let nodes = Set(parts.flatMap(\.nodes).map(\.name)).count
    return nodes > 0 ? "lists \(Words.counted(nodes, "control-plane node"))" : ""
  }
}

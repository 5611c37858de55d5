internal import ClusterModel
internal import Syntax

/// The formats haplan reads.
package enum Formats {
  /// The kind of file that a format applies to. Files of other kinds skip its detection entirely.
  enum FileCategory {
    /// Documents with a top-level `kind` or `apiVersion`.
    case objects
    /// Plain text and other data, plus scripts and documentation pages with any content.
    case others
    /// Both kinds.
    case all
  }

  /// The formats that read a single file, in the order in which their fragments are returned.
  static let all: [(format: any Format.Type, material: FileCategory)] = [
    (HAProxyFormat.self, .all), (NginxFormat.self, .all), (KeepalivedFormat.self, .all),
    (KubeVIPFormat.self, .all), (EnvoyFormat.self, .all), (AWSFormat.self, .all),
    (TerraformFormat.self, .all), (HaplanFormat.self, .objects), (KubeadmFormat.self, .objects),
    (StaticPodFormat.self, .all), (SystemdUnitFormat.self, .others),
    (CommandLineFormat.self, .others), (CloudInitFormat.self, .others), (KopsFormat.self, .objects),
    (ClusterAPIFormat.self, .objects), (KindFormat.self, .objects), (K3sFormat.self, .others),
    (TalosFormat.self, .all), (OpenShiftFormat.self, .objects), (EtcdConfigFormat.self, .others),
    (EnvironmentFileFormat.self, .others), (ArgumentFileFormat.self, .others),
    (ComponentConfigFormat.self, .objects), (AnsibleInventoryFormat.self, .others),
    (K0sctlFormat.self, .objects), (RKEFormat.self, .others), (KubeKeyFormat.self, .objects),
    (KubeOneFormat.self, .objects), (SealosFormat.self, .objects), (MachinePoolFormat.self, .all),
    (ManagedFormat.self, .objects), (NodeDumpFormat.self, .all), (NodeTableFormat.self, .others),
    (DescribeFormat.self, .others), (PresenceFormat.self, .objects),
    (EtcdObjectsFormat.self, .objects), (EtcdOperatorFormat.self, .all),
    (EtcdMembersFormat.self, .others),
    (ProcessListFormat.self, .others), (ServiceLogFormat.self, .others),
    (InspectFormat.self, .others), (DqliteFormat.self, .others), (ComposeFormat.self, .others),
    (MachineListFormat.self, .others), (ShellListFormat.self, .others),
    (KubeVIPCommandFormat.self, .others),
    (CertificateReportFormat.self, .all), (SnapshotFormat.self, .objects),
  ]

  /// Returns the formats that apply to this kind of file.
  static func applicableFormats(about input: FormatInput) -> [any Format.Type] {
    all.filter { _, material in
      switch material {
      case .all: !input.isShellScript
      case .objects:
        (input.hasObjects || Kustomization.isKustomization(input)) && !input.isShellScript
      case .others: !input.hasObjects || input.looksLikeScript
      }
    }.map { $0.format }
  }

  /// Reads a file with every applicable format. Syntax errors are reported only if a format
  /// recognizes the file. Otherwise they remain available in `input.documents`.
  package static func read(_ input: FormatInput) -> ReadResult {
    if ScriptLimit.isExceeded(by: input) { return ScriptLimit.rejection(of: input.file) }
    var result = readText(input)
    if !input.isPage { addCodeBlocks(to: &result, of: input) }
    MachineHeadings.note(in: &result.parts, of: input)
    MaintenanceReader.add(to: &result, of: input)
    PastedCommand.note(in: &result.parts, of: input.file)
    return result
  }

  private static func readText(_ input: FormatInput) -> ReadResult {
    if !input.isPage, let conflict = MergeConflict(in: input.file) {
      var result = readWholeFile(input.with(conflict.oneSide))
      if result.isRecognized { result.problems = [conflict.problem] }
      return result
    }
    if let plain = LookalikeCharacters.removingByteOrderMarks(input.file)
      ?? PlaceholderWords.joined(input)
      ?? OutputCleaner.withoutSopsMetadata(input.file)
      ?? TerraformScripts.maskingTemplateExpressions(input)
    {
      return readText(input.with(plain))
    }
    if let text = PastedText.newSideOfDiff(input.file) { return readText(input.with(text)) }
    if !input.isPage,
      let text = PastedText.quotedEmailText(in: input.file, isAll: false)
        ?? PastedText.removingTitleAndTrailer(input.file)
    {
      let text = input.with(text)
      var plain = readWholeFile(text)
      if !plain.isValid { plain = readPastedText(text, insteadOf: plain) ?? plain }
      if plain.isValid { return plain }
    }
    var result = readWholeFile(input)
    if result.exceedsLimit { return result }
    if !input.isPage, let text = OutputCleaner.of(input.file, insteadOf: result) {
      let plain = readText(input.with(text))
      if plain.isLiveOutput { return plain }
    }
    if !result.problems.isEmpty, let answers = readObjects(input) { return answers }
    guard !input.isPage, result.template == nil, !result.isValid else {
      let problem = input.isPage ? nil : LookalikeCharacters.indentation(in: input.file)
      if result.isRecognized { result.problems += [problem].compactMap(\.self) }
      return result
    }
    return readPastedText(input, insteadOf: result)
      ?? LookalikeCharacters.explain(result, of: input)
  }

  /// Reads the concatenated output of several `kubectl get -o yaml` commands.
  private static func readObjects(_ input: FormatInput) -> ReadResult? {
    let starts = input.file.lines.filter {
      input.file.bytes[$0].starts(with: "apiVersion: v1".utf8)
    }.map(\.lowerBound)
    guard (2...maxObjects).contains(starts.count), starts[0] == input.file.byteOrderMarkLength,
      !input.contains("\n---")
    else { return nil }
    var result = ReadResult()
    for (start, end) in zip(starts, starts.dropFirst() + [input.file.bytes.count]) {
      result.merge(readWholeFile(input.with(input.file.excerpt(start..<end))))
    }
    return result.isLiveOutput ? result : nil
  }

  private static let maxObjects = 64

  /// Adds the pasted content of a documentation page that the user passed explicitly. In other
  /// pages, such content is assumed to be an example.
  package static func readPage(_ input: FormatInput, _ result: ReadResult) -> ReadResult {
    var result = result
    if result.isRecognized {
      addCodeBlocks(to: &result, of: input)
    } else if let paste = readPastedText(input, insteadOf: ReadResult()) {
      result = paste
    }
    PastedCommand.note(in: &result.parts, of: input.file)
    return result
  }

  /// Adds fragments from code blocks that have not been read yet, since a text can mix commands and
  /// files with output from a running cluster.
  private static func addCodeBlocks(to result: inout ReadResult, of input: FormatInput) {
    guard result.isRecognized, !result.exceedsLimit, input.contains("```"),
      !input.file.bytes.starts(with: "#!".utf8)
    else { return }
    for text in PastedText.texts(of: input.file) {
      let range = (text.file.bytes.firstIndex { $0 > 0x20 } ?? 0)..<text.file.bytes.count
      if result.parts.contains(where: { range.contains(Int($0.anchor.start)) }) { continue }
      let found = readWholeFile(input.with(text.file, printedBy: text.command))
      if found.problems.isEmpty { result.parts += found.parts.filter { $0.isLive || $0.isWhole } }
    }
  }

  /// Reads the texts between the prompts, fences and titles of a paste. Returns `nil` for scripts,
  /// and if the result is no better than reading the file as a whole.
  private static func readPastedText(
    _ input: FormatInput, insteadOf whole: ReadResult
  ) -> ReadResult? {
    guard !input.file.bytes.starts(with: "#!".utf8), !input.isShellScript,
      RelevanceKeywords.appear(in: input.file, input.file.bytes.indices)
    else { return nil }
    if let quotedEmailText = PastedText.quotedEmailText(in: input.file) {
      let input = input.with(quotedEmailText)
      let quoted = readWholeFile(input)
      return quoted.isValid ? quoted : readPastedText(input, insteadOf: whole)
    }
    var texts = PastedText.texts(of: input.file)
    if texts.isEmpty, input.isPage, let text = PastedText.page(input.file) { texts = [(text, nil)] }
    var result = ReadResult()
    if !texts.isEmpty || whole.isRecognized, isWellFormed(input.documents) { return nil }
    if texts.isEmpty { result = readDocument(in: input) ?? result }
    for text in texts {
      let text = input.with(text.file, printedBy: text.command)
      var part = readWholeFile(text)
      if !part.isValid { part = readDocument(in: text) ?? part }
      if part.isRecognized { result.merge(part) }
    }
    let isBetter = result.problems.count < whole.problems.count || !whole.isRecognized
    return result.isRecognized && isBetter ? result : nil
  }

  /// Reads a well-formed document that is surrounded by other text, if there is one.
  private static func readDocument(in input: FormatInput) -> ReadResult? {
    PastedDocument.ranges(in: input.file).lazy.compactMap { range in
      let excerpt = input.file.excerpt(range)
      let block = PastedText.withoutIndentation(excerpt)
      let text = input.with(block ?? excerpt)
      let result = readWholeFile(text)
      let isWhole = isWellFormed(text.documents) || block != nil && result.problems.isEmpty
      return result.isRecognized && isWhole ? result : nil
    }.first
  }

  /// Whether the text parses cleanly into mappings or playbooks, which rules out a paste.
  private static func isWellFormed(_ documents: ParsedDocuments) -> Bool {
    documents.problems.isEmpty && !documents.documents.isEmpty
      && documents.documents.allSatisfy { $0.root.kind == .mapping || $0.root.isPlaybook }
  }

  private static func readWholeFile(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    var formats = applicableFormats(about: input).filter { $0.detect(input) != .none }
    if formats.contains(where: { $0 == CloudInitFormat.self }) {
      result = CloudInitFormat.read(input)
      // A cloud-init file embeds other files, so no other format should read it directly.
      formats = result.isRecognized ? [] : formats.filter { $0 != CloudInitFormat.self }
    }
    if let texts = TerraformScripts.read(input) {
      result = texts
      formats.removeAll { $0 == CommandLineFormat.self }
    }
    for format in formats {
      // A documentation page is read only through its code blocks.
      if input.isPage, format != CommandLineFormat.self { continue }
      result.merge(format.read(input))
      if result.exceedsLimit { return result }
      if let rejection = MachineLimit.rejection(of: result.parts) { return rejection }
    }
    for index in result.parts.indices {
      ConfigurationVersions.mark(filesOf: &result.parts[index], besides: input)
      result.parts[index].markKubelet(besides: input)
    }
    cutShort(&result, input)
    result.problems += FlagListLimit.problems(in: result.parts)
    result.problems += addresses(in: result, of: input.file.id)
    let misspelt = KindSpelling.problems(in: input)
    result.problems += misspelt.filter { !result.problems.contains($0) }
    if result.isRecognized, result.problems.isEmpty, input.outline.contains(where: \.isCut) {
      let place = input.documents.documents.first?.root["apiVersion"]?.valueSpan
      result.problems.append(
        InputProblem("this list has no `kind` and appears to be truncated", place))
    }
    result.isRecognized = result.isRecognized || !misspelt.isEmpty
    return result
  }

  /// Reports invalid node and load balancer addresses such as 10.0.0.300. kubeadm and keepalived
  /// files have their own checks.
  private static func addresses(in result: ReadResult, of file: FileID) -> [InputProblem] {
    var others: [Located<String>] = []
    func add(_ text: Located<String>?) {
      guard let text, text.span.file == file, IPAddress.parse(text.value) == nil else { return }
      others.append(text)
    }
    let parts = result.parts.indices.filter {
      ![.kubeadm, .keepalived].contains(result.parts[$0].format)
    }
    for node in parts.flatMap({ result.parts[$0].nodes }) {
      add(node.address)
      for address in node.otherAddresses { add(address) }
    }
    for balancer in parts.flatMap({ result.parts[$0].balancers }) {
      add(balancer.vip)
      add(balancer.address)
    }
    if others.isEmpty { return [] }
    return others.uniqued(by: \.span)
      .compactMap { InputProblem(noAddress: $0.value.prefix { $0 != ":" }, $0.span) }
  }

  /// Marks the fragments of a truncated document, and those linked to others, as incomplete.
  private static func cutShort(_ result: inout ReadResult, _ input: FormatInput) {
    guard !result.problems.isEmpty, input.documents.isCut,
      let fault = input.documents.problems.last, result.problems.contains(fault),
      let last = input.documents.documents.last?.root.span
    else { return }
    result.parts = result.parts.map { part in
      let isTied = !part.identities.isEmpty || !part.refersTo.isEmpty
      return part.anchor.start >= last.start || isTied ? part.cutShort : part
    }
  }

  /// Whether the file may describe a transient state, as logs and Compose files do.
  package static func isTransient(_ input: FormatInput) -> Bool {
    ServiceLogFormat.detect(input) != .none || ComposeFormat.detect(input) != .none
  }

  /// Whether any format detects the file with certainty, regardless of what reading it yields.
  package static func isCertain(_ input: FormatInput) -> Bool {
    !input.isPage && !input.looksLikeScript
      && applicableFormats(about: input).contains { $0.detect(input) == .certain }
  }
}

extension DataNode {
  /// Whether it is a list of mappings, as Ansible's plays and tasks are.
  fileprivate var isPlaybook: Bool {
    kind == .sequence && !children.isEmpty && children.allSatisfy { $0.kind == .mapping }
  }
}
